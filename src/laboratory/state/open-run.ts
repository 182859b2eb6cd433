// Opens runs: replays them with progress and cancellation, and closes old ones to make room.

import type { LabTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { ExecutorName } from '#simulator/lab/api/lab-api.ts';
import type { PageRun, PageRunOptions } from '#simulator/lab/browser-session/page-run.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import type { AutosaveRecord } from '#simulator/lab/runs/saved-runs.ts';
import type { WorkControl } from '#simulator/lab/runs/work-control.ts';
import { currentHash, onEntryChange } from '../browser/address';
import { withChunkRetry } from '../browser/chunk-retry';
import { IS_EMBED } from '../browser/embedding';
import {
  type Activity,
  changeRun,
  checkRecords,
  closeRun,
  type Fork,
  isSafeToClose,
  labOf,
  MAIN_RUN,
  type OpenRun,
  type Origin,
  switchToRun,
  useRuns,
} from './runs';
import { useUiStore } from './ui-store';

/** The number of open runs is limited because each has a worker per node. */
const MAX_RUNS = 4;

interface ReplayOptions extends Pick<PageRunOptions, 'refusalOf' | 'executor' | 'opensEarly'> {
  /** Defaults to the run's own name. */
  readonly name?: string;
  readonly fork?: Fork;
  readonly route?: string;
  readonly mergeConclusion?: string;
  readonly mergeMarks?: readonly string[];
  readonly fromPage?: Origin['page'];
  /** The automatic record that the run comes from, and continues. */
  readonly record?: AutosaveRecord | undefined;
  /** By default, all of the run's commands. */
  readonly safeCommands?: number;
  /** Returns the result of `preloadRun`, if that is still open. It replaces the replay. */
  readonly takePreloaded?: (() => PageRun | undefined) | undefined;
}

interface OpeningOptions {
  readonly activity?: Activity;
  /** Whether the open lesson is replacing its own run. The page shows no progress for that. */
  readonly isRerun?: boolean;
  /** Whether the run should open at once. The page then shows progress only if it does not. */
  readonly isPreloaded?: boolean;
  /** Cancels opening the run when aborted. */
  readonly signal?: AbortSignal;
}

interface ShowOptions {
  /** Initial playhead position. Defaults to the end of the run. */
  readonly at?: LabTime | undefined;
  /** Called synchronously after the run is displayed, so that the caller can set its own state before React renders. */
  readonly onShow?: ((id: string) => void) | undefined;
}

export type OpenRunOptions = ReplayOptions & OpeningOptions & ShowOptions;

/** A branch uses its parent's executor, and any other run that of the user's own cluster. */
const executorFor = (fork: Fork | undefined): ExecutorName => labOf(fork?.run ?? MAIN_RUN)?.executor ?? 'workers';

let count = 0;

/** Replays and displays a run. Resolves to false if it is cancelled. Rejects with a LabError, e.g. `too-many-runs`. */
export const openRun = (run: Run, options: OpenRunOptions = {}): Promise<boolean> =>
  openRuns(options.name ?? run.name ?? `run ${count + 1}`, options, async (replay) => {
    await replay(run, options);
    return options;
  });

type Replay = (run: Run, options: ReplayOptions) => Promise<OpenRun>;

/**
 * Like `openRun`, but `prepare` can load content and replay several runs. The runs appear together, and the first is
 * displayed. If `prepare` fails or is cancelled, its runs are closed and the page does not change.
 */
export async function openRuns(
  name: string,
  opening: OpeningOptions,
  prepare: (replay: Replay, signal: AbortSignal, control: WorkControl) => Promise<ShowOptions>,
): Promise<boolean> {
  const { activity } = opening;
  const { signal, report, confirm, end } = beginOpeningRun(name, opening);
  const willBeReplaced = (run: OpenRun): boolean => activity !== undefined && run.activity !== undefined;
  const opened: OpenRun[] = [];
  const origin = currentOrigin();
  const findSurplus = (count: number) => runsToClose(count, willBeReplaced);
  let shown: ShowOptions;
  try {
    shown = await prepare(
      async (run, options) => {
        await checkRecords();
        signal.throwIfAborted();
        if (findSurplus(opened.length + 1) === undefined)
          throw new LabError(
            'too-many-runs',
            `${MAX_RUNS} runs are already open besides your cluster, which is the limit, and none of them could be saved. Close one first.`,
          );
        const parent = useRuns.getState().runs.find(({ id }) => id === options.fork?.run);
        const replayed = {
          ...(await replayRun(run, options, signal, report, options.fork || opening.isRerun ? undefined : confirm)),
          activity,
          origin: { ...origin, page: options.fromPage },
          isAutosaved: !IS_EMBED && activity === undefined && parent?.isAutosaved !== false,
        };
        opened.push(replayed);
        return replayed;
      },
      signal,
      { signal, report, confirm },
    );
    await checkRecords();
    signal.throwIfAborted();
  } catch (thrown) {
    for (const run of opened) void run.close();
    if (signal.aborted) return false;
    end();
    throw thrown;
  }
  const [first] = opened;
  const replaced = useRuns.getState().runs.filter(willBeReplaced);
  const surplus = findSurplus(opened.length) ?? [];
  useRuns.setState(({ runs }) => ({ runs: [...runs, ...opened] }));
  for (const run of opened) void awaitRest(run);
  if (first !== undefined) {
    switchToRun(first.id, shown.at === undefined || shown.at >= first.lab.now() ? 'live' : { at: shown.at });
    shown.onShow?.(first.id); // first, because closing the run of the session's activity would end it
    for (const run of surplus) surplusListener?.(run);
    closeRun(...[...replaced, ...surplus].map(({ id }) => id));
  }
  end();
  return true;
}

function currentOrigin(): Origin {
  const { question, viewPosition, stage, selectedKey, selectedRequest } = useUiStore.getState();
  const answer = question && { question, viewPosition, stage, selectedKey, selectedRequest };
  return { run: useRuns.getState().shown, answer };
}

/**
 * Returns the oldest runs that must close before `count` more can open, or undefined if too few can close without loss.
 * The displayed run stays, because the user will return to it.
 */
function runsToClose(count: number, willBeReplaced: (run: OpenRun) => boolean): readonly OpenRun[] | undefined {
  const { runs, shown } = useRuns.getState();
  const staying = runs.filter((run) => !willBeReplaced(run));
  const excess = Math.max(0, staying.length + count - MAX_RUNS);

  const closable = staying.filter((run) => run.isAutosaved && run.id !== shown && isSafeToClose(run));
  return closable.length < excess ? undefined : closable.slice(0, excess);
}

let surplusListener: ((run: OpenRun) => void) | undefined;

/** Sets the only listener, which is called just before a run closes to make room for another. */
export function onSurplusRun(listener: (run: OpenRun) => void): void {
  surplusListener = listener;
}

/** Each step of the progress bar costs a layout and a frame. */
const PROGRESS_STEPS = 25;
/** How long a preloaded run may take to open before the page shows its progress. */
const QUIET_MS = 1500;

/** Sets `opening` to a new run and cancels the previous one. The returned `end` clears it and aborts `signal`. */
function beginOpeningRun(name: string, options: OpeningOptions) {
  const { activity, isRerun = false, isPreloaded = false, signal: outerSignal } = options;
  let isQuiet = isRerun || isPreloaded;
  const previous = useRuns.getState().opening;
  const controller = new AbortController();
  const { signal } = controller;
  const report = (exact: number, reached?: string): void => {
    const done = Math.floor(exact * PROGRESS_STEPS) / PROGRESS_STEPS;
    const { opening } = useRuns.getState();
    if (signal.aborted || (opening?.cancel === end && opening.done === done && opening.reached === reached)) return;
    useRuns.setState({ opening: { name, activity, isRerun, isQuiet, done, reached, cancel: end } });
  };
  const end = (): void => {
    controller.abort();
    if (useRuns.getState().opening?.cancel === end) useRuns.setState({ opening: undefined });
  };
  let consent: Promise<void> | undefined;
  const confirm = (warning: string): Promise<void> => {
    consent ??= new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', () => reject(signal.reason));
      const opening = { name, activity, isRerun, isQuiet: isRerun, done: 0, cancel: end };
      const start = (): void => {
        useRuns.setState({ opening });
        resolve();
      };
      useRuns.setState({ opening: { ...opening, question: { warning, start } } });
    });
    return consent;
  };
  const showProgress = (): void => {
    const { opening } = useRuns.getState();
    isQuiet = false;
    if (opening?.cancel === end) useRuns.setState({ opening: { ...opening, isQuiet } });
  };
  if (isPreloaded) setTimeout(showProgress, QUIET_MS);
  report(0);
  previous?.cancel(); // must follow `report`, or `waitUntilNoRunOpening` would see `opening` unset and resolve
  const hash = currentHash();
  const stopListening = onEntryChange(() => currentHash() !== hash && end()); // `hashchange` would come too late
  signal.addEventListener('abort', stopListening);
  outerSignal?.addEventListener('abort', end, { signal });
  if (outerSignal?.aborted === true) end();
  return { signal, report, confirm, end };
}

const importReplayCode = () =>
  Promise.all([import('#simulator/lab/browser-session/page-run.ts'), import('#simulator/lab/runs/branch.ts')]);

/** Replays a run without displaying it. The caller must close it, or pass it on as `takePreloaded`. */
export async function preloadRun(run: Run): Promise<PageRun> {
  const [{ openPageRun }] = await importReplayCode();
  return openPageRun(run, { executor: executorFor(undefined) });
}

async function replayRun(
  run: Run,
  {
    name = run.name,
    fork,
    refusalOf,
    opensEarly,
    executor = executorFor(fork),
    route = '',
    mergeConclusion,
    mergeMarks,
    record,
    safeCommands = run.commands.length,
    takePreloaded,
  }: ReplayOptions,
  signal: AbortSignal,
  report: WorkControl['report'],
  confirm?: WorkControl['confirm'],
): Promise<Omit<OpenRun, 'activity' | 'origin' | 'isAutosaved'>> {
  count += 1;
  const id = `run ${count}`;
  const [{ openPageRun }, { matchesParent, describeUnappliedChanges }] = await withChunkRetry(importReplayCode, {
    signal,
  });
  const parent = fork === undefined ? undefined : labOf(fork.run);
  const played = await withChunkRetry(
    async () =>
      takePreloaded?.() ??
      openPageRun(run, {
        executor: IS_EMBED ? 'in-process' : executor, // node workers need IndexedDB
        signal,
        refusalOf,
        opensEarly,
        confirm,
        onProgress: (now, until, reached) => report(now / until, reached),
      }),
    { signal },
  );
  const skippedCommands = parent === undefined ? [] : describeUnappliedChanges(played.lab, parent);
  const isSame = played.isSame && (parent === undefined || fork?.at === 0 || matchesParent(parent, played.lab));
  return {
    ...played,
    isSame,
    id,
    name: name ?? id,
    fork,
    skippedCommands,
    route,
    mergeConclusion,
    mergeMarks,
    source: run,
    safeCommands,
    record,
    isRecordKept: record !== undefined,
  };
}

/** Records how the replay of a run that opened early has ended. A lab that fails shows that in its status. */
async function awaitRest({ id, rest }: OpenRun): Promise<void> {
  if (rest === undefined) return;

  const outcome = await rest.outcome.catch(() => undefined);
  changeRun(id, { rest: undefined, ...(outcome?.isSame === false && outcome) });
}

/** Replays a run that was open before a reload, and displays it if `isShown`. Rejects with a LabError. */
export async function reopenRun(
  run: Run,
  options: Pick<ReplayOptions, 'executor' | 'opensEarly'>,
  was: Pick<
    OpenRun,
    'name' | 'fork' | 'route' | 'isSame' | 'mismatch' | 'skippedCommands' | 'origin' | 'record' | 'safeCommands'
  >,
  isShown: boolean,
): Promise<OpenRun> {
  const opening = isShown ? beginOpeningRun(was.name, {}) : undefined;
  try {
    const signal = opening?.signal ?? new AbortController().signal;
    const replayed = await replayRun(run, options, signal, (done) => opening?.report(done));
    const reopened = {
      ...replayed,
      ...was,
      isRecordKept: was.record !== undefined,
      activity: undefined,
      isAutosaved: true,
    };
    useRuns.setState(({ runs }) => ({ runs: [...runs, reopened] }));
    void awaitRest(reopened);
    if (isShown && !signal.aborted) switchToRun(reopened.id, 'live');
    return reopened;
  } finally {
    opening?.end();
  }
}
