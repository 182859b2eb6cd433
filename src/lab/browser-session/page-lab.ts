// Manages the page's lab. Only one tab at a time may run a cluster, so this module holds a lock on it. It also resumes
// the cluster after a reload, relays events to read-only tabs and sets `window.ringside`.

import { LabError, thrownMessage } from '../../base/lab-error';
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import { realClock } from '../../cluster/wall-clock';
import { type SettingsInput, settingsFrom } from '../../protocol/settings';
import { parseExecutor, parseSeed } from '../api/arguments';
import type { CreateOptions, ExecutorName, ObservableLab, Speed } from '../api/lab-api';
import { preloadConductorWorker } from '../conductor-client/preload-conductor';
import { openWorkerConductor, type StartControl } from '../conductor-client/worker-conductor';
import { RingLab } from '../facade/ring-lab';
import { relayLab } from '../tabs/relay';
import { isTabLockFree, lockTab, type TabLock, whenLockReleased, whenVisible } from '../tabs/tab-lock';
import { rejectMisplacedOptions, warnOnSetupOptions } from '../warnings/warnings';
import { handleForPrograms } from './global-lab';
import { loadResumeState, removeLegacyRecord, saveClock } from './local-storage';
import { onPageHidden } from './page-hidden';
import { restoreHistory } from './restore-history';

export type PageLab =
  | { readonly state: 'open'; readonly lab: ObservableLab; readonly notice: string | undefined }
  | {
      readonly state: 'taken';
      watch(): Promise<ObservableLab>;
      takeOver(): Promise<ObservableLab>;
      /** Resolves to true once the cluster is unlocked and this tab is visible, or to false if `signal` aborts. */
      freed(signal: AbortSignal): Promise<boolean>;
    }
  | { readonly state: 'refused'; readonly code: string; readonly message: string };

/** How a resumed cluster runs. */
export interface Playback {
  readonly speed: Speed;
  readonly isPaused: boolean;
}

const AUTOPLAY: Playback = { speed: 'auto', isPaused: false };
const DEFAULT_NAME = 'demo';
const WATCH_TIMEOUT_MS = 3000;
const RELOAD_GRACE_MS = 1500;
/** Delays deleting the disks left over from replayed runs, so that it does not slow start-up. */
const CLEANUP_DELAY_MS = 1000;

const INSECURE_NOTICE =
  'Over plain http, browsers have no Web Locks, so the cluster runs as a Simulation and is lost on reload. Open the page over https or from localhost to keep it.';

const sleep = (ms: number): Promise<void> => new Promise((resolve) => realClock.after(ms, resolve));

interface OwnedLab {
  readonly lab: RingLab;
  readonly name: string;
  readonly detach: () => void;
}

let owned: OwnedLab | undefined;
/** A replayed run that is displayed instead of the page's own cluster. */
let displayedRun: ObservableLab | undefined;
let lock: { readonly name: string; readonly lock: TabLock } | undefined;
const replacedListeners = new Set<(lab: ObservableLab) => void>();

/** Calls the listener whenever the page's lab is replaced. Returns a function that unsubscribes. */
export function onLabReplaced(listener: (lab: ObservableLab) => void): () => void {
  replacedListeners.add(listener);
  return () => replacedListeners.delete(listener);
}

/** Points `window.ringside` at the displayed run, or back at the page's own cluster. */
export function exposeDisplayedRun(run: ObservableLab | undefined): void {
  displayedRun = run;
  exposeGlobally(run ?? owned?.lab);
}

function exposeGlobally(lab: ObservableLab | undefined): void {
  if (lab === undefined) delete window.ringside;
  else window.ringside = handleForPrograms(Object.assign(lab, { create: createForProgram }));
}

const createForProgram: typeof createPageLab = async (...given) => handleForPrograms(await createPageLab(...given));

/** Resumes the page's cluster or creates the default one, and plays it. Calls `onOpening` once opening has begun. */
export async function openPageLab(
  name: string = DEFAULT_NAME,
  onOpening?: () => void,
  playback?: Playback,
): Promise<PageLab> {
  try {
    if (!isSecureContext) {
      onOpening?.();
      // An in-process cluster has no disks, so it needs no lock.
      return { state: 'open', lab: await playDefaultCluster(name, 'in-process'), notice: INSECURE_NOTICE };
    }
    if (!(await takeLock(name, false))) {
      let watched: ObservableLab | undefined;
      return {
        state: 'taken',
        watch: async () => {
          const { watchLab } = await import('../tabs/watched-lab');
          watched = await watchLab(name, sleep(WATCH_TIMEOUT_MS));
          return watched;
        },
        takeOver: async () => {
          await watched?.close();
          await takeLock(name, true);
          return (await resumeSavedCluster(name)).lab;
        },
        freed: (signal) => waitUntilFree(name, signal),
      };
    }
    const reopening = resumeSavedCluster(name, playback);
    onOpening?.();
    return { state: 'open', ...(await reopening) };
  } catch (thrown) {
    return {
      state: 'refused',
      code: thrown instanceof LabError ? thrown.code : 'unexpected',
      message: thrownMessage(thrown),
    };
  } finally {
    realClock.after(CLEANUP_DELAY_MS, () => void cleanUpOrphanedRunDisks());
  }
}

async function cleanUpOrphanedRunDisks(): Promise<void> {
  const runDisks = await import('./run-disks').catch(() => undefined); // on failure, the next run or visit cleans up
  await runDisks?.removeOrphanedRunDisks();
}

/** Makes `createPageLab` calls run one at a time, because two concurrent clusters would share disks. */
let replacing: Promise<unknown> = Promise.resolve();

/**
 * Replaces the page's cluster with a new one on empty disks. Invalid settings throw LabError `bad-config` and leave the
 * old cluster running. So does aborting `control` while an in-process cluster starts, which throws LabError `closed`.
 */
export function createPageLab(
  config: SettingsInput = {},
  options: CreateOptions = {},
  control?: StartControl,
): Promise<ObservableLab> {
  const replaced = replacing.then(() => replaceLab(config, options, control));
  replacing = replaced.catch(() => undefined);
  return replaced;
}

async function replaceLab(
  config: SettingsInput,
  options: CreateOptions,
  control?: StartControl,
): Promise<ObservableLab> {
  warnOnSetupOptions('create', options);
  rejectMisplacedOptions(config);
  const { name = DEFAULT_NAME } = options;
  const seed = parseSeed(options.seed ?? 1);
  const executor = parseExecutor(options.executor ?? 'workers');
  if (!/^[A-Za-z0-9_-]{1,40}$/.test(name))
    throw new LabError('bad-name', 'A cluster name must have 1–40 letters, digits, - or _.');
  const settings = settingsFrom(config, executor);
  if (settings.mergeFunction !== undefined) {
    const { validateMergeFunction } = await import('../settings/validate-merge-function');
    await validateMergeFunction(settings);
  }
  const isAvailable = await takeLock(name, false).catch((thrown: unknown) => {
    // An in-process cluster has no persistent state, so it can run without a lock.
    if (executor === 'in-process' && thrown instanceof LabError && thrown.code === 'no-locks') return true;
    throw thrown;
  });
  if (!isAvailable) {
    throw new LabError(
      'taken',
      `The cluster '${name}' is open in another tab: close it there, or choose another name.`,
    );
  }
  preloadConductorWorker(); // load the new worker while the old cluster shuts down
  const opening = { name, cluster: { settings, seed, executor } };
  const closeOld = () => closeOwnedLab('The cluster was closed so that another could replace it.');
  let started: RingLab | undefined;
  if (control === undefined || executor === 'workers') await closeOld();
  else started = await (await import('./cancellable-start')).startBeforeClosing(opening, control, closeOld);
  displayedRun = undefined;
  const lab = await openOwnedLab(opening, started);
  for (const listener of replacedListeners) listener(lab);
  return lab;
}

async function takeLock(name: string, steal: boolean): Promise<boolean> {
  if (lock?.name === name) return true;
  const taken = await lockTab(name, { steal, onStolen: () => void handleLockLost(name) });
  if (taken === undefined) return false;
  lock?.lock.release();
  lock = { name, lock: taken };
  return true;
}

// After the lock is released, waits briefly and checks again, because the owning tab may only be reloading.
async function waitUntilFree(name: string, signal: AbortSignal): Promise<boolean> {
  for (;;) {
    if ((await whenLockReleased(name, signal)) === 'aborted') return false;
    await sleep(RELOAD_GRACE_MS);
    await whenVisible();
    if (signal.aborted) return false;
    if (await isTabLockFree(name)) return true;
  }
}

// Stops all nodes when the tab lock is lost; the other tab waits on the nodes' own locks before it uses the disks.
// Safari also revokes the tab lock when a page enters the back/forward cache. If that lock is free when the page is
// visible again, the cluster is reopened from disk, since another tab may have written to it meanwhile.
async function handleLockLost(name: string): Promise<void> {
  if (lock?.name === name) lock = undefined;
  if (owned?.name !== name) return;
  await closeOwnedLab('Another tab has taken over this cluster. Reload this page to watch it, or to take it back.');
  await whenVisible();
  if (owned !== undefined || !(await takeLock(name, false))) return;
  const { lab } = await resumeSavedCluster(name);
  for (const listener of replacedListeners) listener(lab);
}

async function playDefaultCluster(
  name: string,
  executor: ExecutorName,
  saved?: Pick<OpenOptions, 'resume'>,
  playback = AUTOPLAY,
) {
  const lab = await openOwnedLab({
    name,
    cluster: { settings: settingsFrom({}, executor), seed: 1, executor },
    ...saved,
  });
  const { speed, isPaused } = lab.opened.session > 1 ? playback : AUTOPLAY;
  await lab.speed(speed);
  await (isPaused ? lab.pause() : lab.play());
  return lab;
}

async function resumeSavedCluster(
  name: string,
  playback?: Playback,
): Promise<{ lab: ObservableLab; notice: string | undefined }> {
  const lab = await playDefaultCluster(name, 'workers', { resume: loadResumeState(name) }, playback);
  const { unreadable } = lab.opened;
  const notice =
    unreadable === undefined
      ? undefined
      : `The saved cluster state cannot be read (${unreadable}). The default cluster is running on the existing disks.`;
  return { lab, notice };
}

async function openOwnedLab(options: OpenOptions, started?: RingLab): Promise<RingLab> {
  const lab = started ?? (await RingLab.open(options, openWorkerConductor));
  const { name } = options;
  removeLegacyRecord(name);
  const offRelay = relayLab(name, lab);
  const offPersistence = requestPersistence(lab);
  const cancelRestore = restoreHistory(lab);
  const offHidden = onPageHidden(() => saveClock(name, lab));
  // A tab that crashes is not hidden first, and a response writes nothing to the disks.
  const offResponses = lab.on('events', (events) => {
    if (events.some(({ kind }) => kind === 'RequestAnswered')) saveClock(name, lab);
  });
  owned = {
    lab,
    name,
    detach: () => {
      offPersistence();
      cancelRestore();
      offRelay();
      offHidden();
      offResponses();
    },
  };
  if (displayedRun === undefined) exposeGlobally(lab);
  return lab;
}

async function closeOwnedLab(problem: string): Promise<void> {
  const was = owned;
  owned = undefined;
  was?.detach();
  await was?.lab.close(problem);
}

/**
 * Asks the browser not to evict the cluster's data. This may prompt the user, so it is deferred until the first write.
 * Returns a function that cancels the deferred request.
 */
function requestPersistence(lab: ObservableLab): () => void {
  if (lab.executor !== 'workers') return () => undefined;
  const off = lab.on('events', (events) => {
    if (!events.some(({ kind }) => kind === 'VersionMinted')) return;
    off();
    // If persistence is denied or unsupported, the data is kept on a best-effort basis.
    void navigator.storage?.persist?.().catch(() => undefined);
  });
  return off;
}
