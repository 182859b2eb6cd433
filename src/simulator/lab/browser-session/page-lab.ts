// Manages the page's lab. Only one tab at a time may run a cluster, so this module holds a lock on it. It also resumes
// the cluster after a reload, relays events to read-only tabs and sets `window.ringside`.

import { LabError, thrownMessage } from '#base/lab-error.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { whenDisksReleased } from '#store/storage/indexeddb/disk-locks.ts';
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import { realClock } from '../../cluster/wall-clock';
import { nodeResourceName } from '../../cluster/wire/worker-messages';
import { parseExecutor, parseSeed } from '../api/arguments';
import type { CreateOptions, ObservableLab, Speed } from '../api/lab-api';
import { preloadConductorWorker } from '../conductor-client/preload-conductor';
import { openWorkerConductor, type StartControl } from '../conductor-client/worker-conductor';
import { ClusterLab } from '../facade/cluster-lab';
import { FEW_TOKENS } from '../settings/page-tokens';
import { announceRewind, relayLab } from '../tabs/relay';
import { isTabLockFree, lockTab, type TabLock, whenLockReleased, whenVisible } from '../tabs/tab-lock';
import { rejectMisplacedOptions, warnOnSetupOptions } from '../warnings/warnings';
import { handleForPrograms } from './global-lab';
import { loadResumeState, removeLegacyRecord, saveClock } from './local-storage';
import { onPageHidden } from './page-hidden';
import { continueHistory, pendingHistory, restoreHistory } from './restore-history';

const FIRST_CLUSTER: SettingsInput = { tokensPerNode: FEW_TOKENS };

export type PageLab =
  | { readonly state: 'open'; readonly lab: ObservableLab; readonly notice: string | undefined }
  | {
      readonly state: 'taken';
      /** `onRewound` is called when an Undo in the other tab has ended this lab, so that the new one can be watched. */
      watch(onRewound?: () => void): Promise<ObservableLab>;
      takeOver(): Promise<PageLab>;
      /** Resolves to true once the cluster is unlocked and this tab is visible, or to false if `signal` aborts. */
      freed(signal: AbortSignal): Promise<boolean>;
    }
  /** This tab owns the cluster, but a frozen tab still has its disks open. `next` resolves once it has closed them. */
  | { readonly state: 'waiting'; readonly next: Promise<PageLab> }
  | { readonly state: 'refused'; readonly code: string; readonly message: string };

/** How a resumed cluster runs. */
export interface Playback {
  readonly speed: Speed;
  readonly isPaused: boolean;
}

const AUTOPLAY: Playback = { speed: 'auto', isPaused: false };
const DEFAULT_NAME = 'demo';
const DEFAULT_SEED = 1;
/** Another tab that has not responded after this long is taken to be frozen. */
const OTHER_TAB_TIMEOUT_MS = 3000;
const RELOAD_GRACE_MS = 1500;
/** Delays deleting the disks left over from replayed runs, so that it does not slow start-up. */
const CLEANUP_DELAY_MS = 1000;

const INSECURE_NOTICE =
  'Over plain http, browsers have no Web Locks, so the cluster runs as a Simulation and is lost on reload. Open the page over https or from localhost to keep it.';

const REPLACED = 'The cluster was closed so that another could replace it.';
const REWOUND = 'Undo or Redo has replaced this lab. Use window.ringside again, or reload the page.';
const TAKEN_OVER = 'Another tab has taken over this cluster. Reload this page to watch it, or to take it back.';

const sleep = (ms: number): Promise<void> => new Promise((resolve) => realClock.after(ms, resolve));

interface OwnedLab {
  readonly lab: ClusterLab;
  /** The stored cluster's name. Undefined for a stand-in, which stores nothing. */
  readonly name: string | undefined;
  /** Why a stand-in runs, unless the user chose it. */
  readonly standInReason?: string | undefined;
  /** Watching tabs are not notified if the lab `isRewound`, because they will get the new one. */
  readonly detach: (isRewound: boolean) => void;
}

type ReplacedListener = (lab: ObservableLab, isRewound?: boolean) => void;

let owned: OwnedLab | undefined;
/** A replayed run that is displayed instead of the page's own cluster. */
let displayedRun: ObservableLab | undefined;
let lock: { readonly name: string; readonly lock: TabLock } | undefined;
const replacedListeners = new Set<ReplacedListener>();

/** Calls the listener whenever the page's lab is replaced. Returns a function that unsubscribes. */
export function onLabReplaced(listener: ReplacedListener): () => void {
  replacedListeners.add(listener);
  return () => replacedListeners.delete(listener);
}

/** Whether the lab is a Simulation that runs in place of the stored cluster. */
export const isStandIn = (lab: ObservableLab | undefined): boolean =>
  owned !== undefined && owned.lab === lab && owned.name === undefined;

/** Says why the stored cluster is not open, if the lab has taken its place although the user did not ask for that. */
export const standInReasonOf = (lab: ObservableLab): string | undefined =>
  owned?.lab === lab ? owned.standInReason : undefined;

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
      const lab = await startPlayback(await inTurn(() => replaceWithStandIn({}, DEFAULT_SEED)), AUTOPLAY);
      return { state: 'open', lab, notice: INSECURE_NOTICE };
    }
    if (!(await takeLock(name, false))) return ownedByOtherTab(name);

    const reopening = resumeOrWait(name, playback);
    onOpening?.();
    return await reopening;
  } catch (thrown) {
    return refusal(thrown);
  } finally {
    realClock.after(CLEANUP_DELAY_MS, () => void cleanUpOrphanedRunDisks());
  }
}

const refusal = (thrown: unknown): PageLab => ({
  state: 'refused',
  code: thrown instanceof LabError ? thrown.code : 'unexpected',
  message: thrownMessage(thrown),
});

function ownedByOtherTab(name: string): PageLab {
  let watched: ObservableLab | undefined;
  return {
    state: 'taken',
    watch: async (onRewound) => {
      const { watchLab } = await import('../tabs/watched-lab');
      watched = await watchLab(name, sleep(OTHER_TAB_TIMEOUT_MS), onRewound);
      return watched;
    },
    takeOver: async () => {
      await watched?.close();
      await takeLock(name, true);

      // The disks' locks are never stolen: a frozen tab's workers would go on writing when it wakes.
      const released = whenDisksReleased(nodeResourceName(name, ''));
      const isAwake = await Promise.race([released.then(() => true), sleep(OTHER_TAB_TIMEOUT_MS)]);
      return isAwake ? resumeOrWait(name) : waitForDisks(name, released);
    },
    freed: (signal) => waitUntilFree(name, signal),
  };
}

function waitForDisks(name: string, released: Promise<void>, playback?: Playback): PageLab {
  return { state: 'waiting', next: released.then(() => resumeOrWait(name, playback)).catch(refusal) };
}

/** The disks can be locked although the cluster is not, if a tab that was waiting for them has reloaded or closed. */
function resumeOrWait(name: string, playback?: Playback): Promise<PageLab> {
  return inTurn(async () => {
    if (lock?.name !== name) return ownedByOtherTab(name); // a third tab has taken over meanwhile
    try {
      return { state: 'open', lab: await resumeSavedCluster(name, playback), notice: undefined };
    } catch (thrown) {
      if (!(thrown instanceof LabError && thrown.code === 'disk-locked')) throw thrown;
      return waitForDisks(name, whenDisksReleased(nodeResourceName(name, '')), playback);
    }
  });
}

async function cleanUpOrphanedRunDisks(): Promise<void> {
  const runDisks = await import('./run-disks').catch(() => undefined); // on failure, the next run or visit cleans up
  await runDisks?.removeOrphanedRunDisks();
}

let lastTurn: Promise<unknown> = Promise.resolve();

/** Opens and closes the page's labs one at a time, because two concurrent clusters would share disks. */
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const done = lastTurn.then(work);
  lastTurn = done.catch(() => undefined);
  return done;
}

/**
 * Runs a Simulation in place of the page's cluster. Nothing stored is changed, so a reload brings that cluster back,
 * and another tab may open it meanwhile.
 */
export function openStandIn(config = FIRST_CLUSTER, seed = DEFAULT_SEED): Promise<ObservableLab> {
  return inTurn(async () => {
    const lab = await replaceWithStandIn(config, seed);
    announceReplacement(lab);
    return lab;
  });
}

async function replaceWithStandIn(config: SettingsInput, seed: number, reason?: string): Promise<ClusterLab> {
  const cluster = { settings: settingsFrom(config, 'in-process'), seed, executor: 'in-process' } as const;
  const lab = await ClusterLab.open({ name: DEFAULT_NAME, cluster, transient: true }, openWorkerConductor);

  await closeOwnedLab(REPLACED);
  return ownStandIn(lab, reason);
}

/** Releases the stored cluster, so that another tab can open it. */
function ownStandIn(lab: ClusterLab, standInReason?: string): ClusterLab {
  lock?.lock.release();
  lock = undefined;

  owned = { lab, name: undefined, standInReason, detach: () => undefined };
  if (displayedRun === undefined) exposeGlobally(lab);
  return lab;
}

export const storedClusterName = (): string => owned?.name ?? DEFAULT_NAME;

export interface RewindFailure {
  readonly message: string;
  /** The state that storage has. If it is `unknown`, the cluster could not be opened, and a stand-in runs. */
  readonly stored: 'old' | 'new' | 'unknown';
}

export interface Rewound {
  readonly lab: ObservableLab;
  /** Set if the commit or the hand-over failed. `lab` was then resumed from storage. */
  readonly failure?: RewindFailure;
}

/** Closes `old`, and commits the rewind that `lab` has prepared. Rejects with a LabError if `old` is no longer open. */
export function replaceWithRewound(old: ClusterLab, lab: ClusterLab): Promise<Rewound> {
  return inTurn(async () => {
    if (old.status().phase === 'closed') {
      await lab.close();
      throw new LabError('closed', old.status().problem ?? REPLACED);
    }

    const { name, standInReason } = owned ?? {};
    const wasPending = pendingHistory(old) !== undefined;
    await closeOwnedLab(REWOUND, true);
    try {
      const rewound =
        name === undefined
          ? { lab: ownStandIn(lab, standInReason) }
          : await commitOrResume(name, old, lab, () => continueHistory(lab, old, wasPending));
      for (const listener of replacedListeners) listener(rewound.lab, true);
      return rewound;
    } finally {
      if (name !== undefined) announceRewind(name);
    }
  });
}

async function commitOrResume(
  name: string,
  old: ClusterLab,
  lab: ClusterLab,
  startHistory: () => () => void,
): Promise<Rewound> {
  try {
    if (lab.executor === 'workers') await lab.commitRewind();
  } catch (thrown) {
    await lab.close();

    const resumed = await resumeOrStandIn(name);
    const { created } = resumed.opened;
    const states = { [old.opened.created]: 'old', [lab.opened.created]: 'new' } as const;
    return { lab: resumed, failure: { message: thrownMessage(thrown), stored: states[created] ?? 'unknown' } };
  }
  return { lab: own(name, lab, startHistory()) };
}

/** The old lab is closed already, so the page gets a Simulation if the stored cluster does not open. */
async function resumeOrStandIn(name: string): Promise<ClusterLab> {
  const paused: Playback = { speed: 'auto', isPaused: true };
  try {
    if (lock?.name !== name) throw new LabError('taken', TAKEN_OVER);
    return await resumeSavedCluster(name, paused);
  } catch (thrown) {
    const reason = `The saved cluster could not be opened. ${thrownMessage(thrown)}`;
    return startPlayback(await replaceWithStandIn(FIRST_CLUSTER, DEFAULT_SEED, reason), paused);
  }
}

function announceReplacement(lab: ObservableLab): void {
  exposeDisplayedRun(undefined);
  for (const listener of replacedListeners) listener(lab);
}

/**
 * Replaces the page's cluster with a new one on empty disks. Invalid settings throw LabError `bad-config` and leave the
 * old cluster running. So does aborting `control` while an in-process cluster starts, which throws LabError `closed`.
 */
export function createPageLab(
  config: SettingsInput = {},
  options: CreateOptions = {},
  control?: StartControl,
): Promise<ObservableLab> {
  return inTurn(() => replaceLab(config, options, control));
}

async function replaceLab(
  config: SettingsInput,
  options: CreateOptions,
  control?: StartControl,
): Promise<ObservableLab> {
  warnOnSetupOptions('create', options);
  rejectMisplacedOptions(config);
  const { name = DEFAULT_NAME } = options;
  const seed = parseSeed(options.seed ?? DEFAULT_SEED);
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
  const closeOld = () => closeOwnedLab(REPLACED);
  let started: ClusterLab | undefined;
  if (control === undefined || executor === 'workers') await closeOld();
  else started = await (await import('./cancellable-start')).startBeforeClosing(opening, control, closeOld);
  const lab = await openOwnedLab(opening, started);
  announceReplacement(lab);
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

  // A cluster that is still starting is closed once it has started, or the other tab would wait for ever.
  const wasClosed = await inTurn(async () => {
    if (owned?.name !== name || lock?.name === name) return false;
    await closeOwnedLab(TAKEN_OVER);
    return true;
  });
  if (!wasClosed) return;

  await whenVisible();
  await inTurn(async () => {
    if (owned !== undefined || !(await takeLock(name, false))) return;
    const lab = await resumeSavedCluster(name);
    for (const listener of replacedListeners) listener(lab);
  });
}

async function startPlayback(lab: ClusterLab, { speed, isPaused }: Playback): Promise<ClusterLab> {
  await lab.speed(speed);
  await (isPaused ? lab.pause() : lab.play());
  return lab;
}

/** Resolves to a stand-in if the stored cluster must be left alone. */
async function resumeSavedCluster(name: string, playback = AUTOPLAY): Promise<ClusterLab> {
  const settings = settingsFrom(FIRST_CLUSTER, 'workers');
  const cluster = { settings, seed: DEFAULT_SEED, executor: 'workers' } as const;
  const lab = await openOwnedLab({ name, cluster, resume: loadResumeState(name) });
  return startPlayback(lab, lab.opened.session > 1 ? playback : AUTOPLAY);
}

async function openOwnedLab(options: OpenOptions, started?: ClusterLab): Promise<ClusterLab> {
  const lab = started ?? (await ClusterLab.open(options, openWorkerConductor));
  if (lab.opened.standInReason !== undefined) return ownStandIn(lab, lab.opened.standInReason);

  removeLegacyRecord(options.name);
  return own(options.name, lab, restoreHistory(lab));
}

function own(name: string, lab: ClusterLab, cancelRestore: () => void): ClusterLab {
  const offRelay = relayLab(name, lab);
  const offHidden = onPageHidden(() => saveClock(name, lab));
  // A tab that crashes is not hidden first, and a response writes nothing to the disks.
  const offResponses = lab.on('events', (events) => {
    if (events.some(({ kind }) => kind === 'RequestAnswered')) saveClock(name, lab);
  });
  owned = {
    lab,
    name,
    detach: (isRewound) => {
      cancelRestore();
      offRelay(isRewound);
      offHidden();
      offResponses();
    },
  };
  if (displayedRun === undefined) exposeGlobally(lab);
  return lab;
}

async function closeOwnedLab(problem: string, isRewound = false): Promise<void> {
  const was = owned;
  owned = undefined;
  was?.detach(isRewound);
  await was?.lab.close(problem);
}
