// The open runs: the user's main cluster and any replays or branches. One of them is displayed. This module switches
// between them and closes them, and open-run.ts adds to them.

import { create } from 'zustand';
import { type LabTime, labTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { exposeDisplayedRun } from '#simulator/lab/browser-session/page-lab.ts';
import type { PageRun } from '#simulator/lab/browser-session/page-run.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import type { AutosaveRecord } from '#simulator/lab/runs/saved-runs.ts';
import { firstKeyOfLoad } from '#simulator/trace/views/load-views.ts';
import { currentHash } from '../browser/address';
import { clearLastResponses } from './clients';
import { setKey } from './selected-key';
import { DEFAULT_KEY, type KeyState, type UiState, useUiStore, type ViewPosition } from './ui-store';

/** Run id of the main cluster. */
export const MAIN_RUN = 'own';

/** The `safeCommands` of a run that has no other copy, and so must be saved even if it has no commands. */
export const NOTHING_SAFE = -1;

/** A branch's parent run and branch time. */
export interface Fork {
  readonly run: string;
  readonly at: LabTime;
}

/** Where the user was when a run opened. Its strip leads back there. */
export interface Origin {
  readonly run: string;
  /** Set if the run opened from an answer to "why?". */
  readonly answer?:
    | Pick<UiState, 'question' | 'viewPosition' | 'stage' | 'selectedKey' | 'selectedRequest'>
    | undefined;
  /** Set if it opened from another page, whose `name` completes "Back to …". */
  readonly page?: { readonly hash: string; readonly name: string } | undefined;
}

/** The kind of course content that a run shows. Opening any activity closes the runs of the previous activity. */
export type Activity = 'lesson' | 'exercise' | 'coding';

export interface OpenRun extends PageRun {
  readonly id: string;
  /** Untrusted user text. */
  readonly name: string;
  readonly fork: Fork | undefined;
  /** Descriptions of the parent's commands that could not be applied in this branch. */
  readonly skippedCommands: readonly string[];
  readonly activity: Activity | undefined;
  /** The URL fragment that reopens this run, or '' if there is none. */
  readonly route: string;
  /** For a replay from the conflict debugger: what the merge got wrong. */
  readonly mergeConclusion?: string | undefined;
  /** For such a replay: a label for each part that the merged value loses or brings back. */
  readonly mergeMarks?: readonly string[] | undefined;
  /** The run as it was opened, without the commands that were given or undone since. */
  readonly source: Run;
  /** Set by an Undo: `source` with its undone commands, which a Redo brings back. */
  readonly wholeSource?: Run;
  readonly origin: Origin;
  /** Whether the commands given to this run are saved. Those of a lesson's steps, exercises, their branches and embeds are not. */
  readonly isAutosaved: boolean;
  /** How many of its commands were written to `record`, or else are in its source. See also `isSafeToClose`. */
  readonly safeCommands: number;
  readonly record: AutosaveRecord | undefined;
  /** Whether the user may have named `record`. An Undo then leaves it whole, and the run goes on in another. */
  readonly isRecordKept?: boolean;
  /** Why the last autosave failed. */
  readonly saveError?: string | undefined;
}

interface Opening {
  readonly name: string;
  readonly activity: Activity | undefined;
  readonly isRerun: boolean;
  /** Whether the page stays as it is, and shows no progress. */
  readonly isQuiet: boolean;
  /** Replay progress, from 0 to 1. */
  readonly done: number;
  /** The lab time that long work has reached, in words. */
  readonly reached?: string | undefined;
  /** Set while long work waits for the user's consent. */
  readonly question?: { readonly warning: string; readonly start: () => void } | undefined;
  readonly cancel: () => void;
}

export interface Runs {
  /** The main cluster's lab, once it is open. */
  readonly mainLab: ObservableLab | undefined;
  readonly runs: readonly OpenRun[];
  /** Id of the displayed run. */
  readonly shown: string;
  /** Id of the run in which the user last worked. Undefined until they have switched to one. */
  readonly own: string | undefined;
  /** The run that is being opened. Opening another run, or navigating to another URL, cancels it. */
  readonly opening: Opening | undefined;
  /** The ids of the open runs' records that `checkRecords` did not find in the database. */
  readonly missingRecords: readonly number[];
  /** How often Undo or Redo has replaced a lab. */
  readonly rewinds: number;
}

export const useRuns = create<Runs>()(() => ({
  mainLab: undefined,
  runs: [],
  shown: MAIN_RUN,
  own: undefined,
  opening: undefined,
  missingRecords: [],
  rewinds: 0,
}));

/** Returns the displayed run, or undefined if it is the main cluster. */
export const shownRun = ({ runs, shown }: Runs): OpenRun | undefined => runs.find(({ id }) => id === shown);

/** Lessons, links, and the experiments of Why? and Compare are detours themselves. */
const isOwnWork = ({ isAutosaved, route, fork, record, origin }: OpenRun): boolean =>
  isAutosaved && route === '' && (fork ?? record) !== undefined && (origin.page ?? origin.answer) === undefined;

useRuns.subscribe((now, before) => {
  const run = shownRun(now);
  const isOwn = run === undefined ? now.shown !== before.shown : isOwnWork(run);
  if (isOwn && now.own !== now.shown) useRuns.setState({ own: now.shown });
});

/** Returns the run to which a detour returns, or undefined if that is the main cluster. */
export const ownRun = ({ runs, own }: Runs): OpenRun | undefined => runs.find(({ id }) => id === own);

/** Returns the run that `run` leads back to. After a reload, a lesson opens before the run that it was opened from. */
export const originRun = (state: Runs, { origin, activity }: OpenRun): OpenRun | undefined =>
  state.runs.find(({ id }) => id === origin.run) ?? (activity && ownRun(state));

/** An action would go to the run that is about to be left. Lessons and exercises handle their own restarts. */
export const isOpeningOtherRun = ({ opening }: Runs): boolean =>
  opening !== undefined && opening.activity === undefined;

export const runName = ({ runs }: Runs, id: string): string => runs.find((run) => run.id === id)?.name ?? 'my cluster';

/** Sets or replaces the main lab. Branches of the previous main lab lose their parent. */
export function setMainLab(mainLab: ObservableLab): void {
  // A dialog that was requested while the first lab started is meant for it.
  const dialog = useRuns.getState().mainLab === undefined ? useUiStore.getState().dialog : undefined;

  useRuns.setState(({ runs }) => ({
    mainLab,
    runs: runs.map((run) => (run.fork?.run === MAIN_RUN ? { ...run, fork: undefined } : run)),
  }));
  if (useRuns.getState().shown !== MAIN_RUN) savedStates.delete(MAIN_RUN);
  else {
    useUiStore.getState().clearSelection();
    useUiStore.setState({ viewPosition: 'live', dialog });
    clearLastResponses();
  }
}

type ReplacementListener = (old: ObservableLab, lab: ObservableLab) => void;

const replacementListeners = new Set<ReplacementListener>();

/** Calls the listener just before each Undo or Redo replaces a lab, until the page closes. */
export const onLabReplacement = (listener: ReplacementListener): void => void replacementListeners.add(listener);

/**
 * Gives a run the lab of an Undo or a Redo. Its branches from a later moment lose their parent, and no run leads back to
 * an answer about the old lab.
 */
export function replaceLab(id: string, change: Partial<OpenRun> & Pick<OpenRun, 'lab'>): void {
  const { lab } = change;
  const old = labOf(id);
  if (old !== undefined) for (const listener of replacementListeners) listener(old, lab);

  const changed = (run: OpenRun): OpenRun => {
    const { fork, origin, source, wholeSource = source } = run;
    if (run.id === id) {
      const sources = { wholeSource, source: partPlayedBy(lab, wholeSource) };
      return { ...run, ...change, ...sources, fork: fork && { ...fork, at: labTime(Math.min(fork.at, lab.now())) } };
    }

    return {
      ...run,
      fork: fork?.run === id && fork.at >= lab.now() ? undefined : fork,
      origin: origin.run === id ? { ...origin, answer: undefined } : origin,
    };
  };

  useRuns.setState(({ mainLab, runs, rewinds }) => ({
    mainLab: id === MAIN_RUN ? lab : mainLab,
    runs: runs.map(changed),
    rewinds: rewinds + 1,
  }));
  if (id !== MAIN_RUN && useRuns.getState().shown === id) exposeDisplayedRun(lab);
}

/** Returns the run up to the first of its commands that the lab lacks. */
function partPlayedBy(lab: ObservableLab, run: Run): Run {
  const log = lab.commandLog();
  const count = run.commands.findIndex(({ at, command }, i) => {
    const logged = log[i];
    return logged?.at !== at || commandText(logged.command) !== commandText(command);
  });
  const until = run.commands[count]?.at;
  if (until === undefined) return run;

  const views = run.shown?.views?.filter(({ at }, i) => i === 0 || at < until);
  const keys = run.shown?.keys?.filter(({ at }) => at < until);
  const shown = run.shown && { ...run.shown, views, keys };
  return { ...run, commands: run.commands.slice(0, count), until, trace: undefined, shown };
}

export const hasUnsavedCommands = ({ lab, safeCommands }: OpenRun): boolean => lab.commandLog().length > safeCommands;

export const isRecordMissing = ({ record }: OpenRun, { missingRecords } = useRuns.getState()): boolean =>
  record !== undefined && missingRecords.includes(record.id);

/** Call `checkRecords` first, because any tab can delete a record. */
export const isSafeToClose = (run: OpenRun): boolean => !hasUnsavedCommands(run) && !isRecordMissing(run);

/** Returns why the run has work that is not being saved, or undefined if it has none. */
export function unsavedReason(run: OpenRun, state = useRuns.getState()): string | undefined {
  if (isRecordMissing(run, state)) return run.saveError ?? 'Its saved copy was deleted.';
  return hasUnsavedCommands(run) ? run.saveError : undefined;
}

/** Looks up the open runs' records in the database. If it cannot be read, all are missing. */
export async function checkRecords(): Promise<void> {
  const ids = useRuns.getState().runs.flatMap(({ record }) => record?.id ?? []);
  if (ids.length === 0) return;

  const stored = await import('#simulator/lab/runs/saved-runs.ts')
    .then(({ listSavedRuns }) => listSavedRuns())
    .catch(() => []);
  useRuns.setState({ missingRecords: ids.filter((id) => !stored.some((saved) => saved.id === id)) });
}

/** Returns the progress of a lab whose run is still being replayed. */
export const replayProgressOf = (lab: ObservableLab, { runs } = useRuns.getState()) =>
  runs.find((run) => run.lab === lab)?.rest?.progress;

/** Resolves once `read` returns a value. `store` must notify whenever that may have changed. */
export function waitFor<Value>(store: { subscribe(listener: () => void): () => void }, read: () => Value | undefined) {
  return new Promise<Value>((resolve) => {
    const check = (): void => {
      const value = read();
      if (value === undefined) return;
      unsubscribe();
      resolve(value);
    };
    const unsubscribe = store.subscribe(check);
    check();
  });
}

export const waitUntilNoRunOpening = (): Promise<true> =>
  waitFor(useRuns, () => useRuns.getState().opening === undefined || undefined);

/** Displays a run, keeping the playhead position if the run has reached that time. */
export function showRun(id: string): void {
  const { viewPosition } = useUiStore.getState();
  const now = labOf(id)?.now() ?? 0;
  const isPast = viewPosition !== 'live' && viewPosition.at < now;
  switchToRun(id, isPast ? { at: viewPosition.at } : 'live');
}

/** Stops runs and deletes their disks. If one was displayed, switches to where it was opened from. */
export function closeRun(...ids: readonly string[]): void {
  const { runs } = useRuns.getState();
  const closed = runs.filter(({ id }) => ids.includes(id));
  const kept = runs.filter(({ id }) => !ids.includes(id));
  const shown = shownRun(useRuns.getState());
  if (shown !== undefined && closed.includes(shown))
    switchToRun(originRun({ ...useRuns.getState(), runs: kept }, shown)?.id ?? MAIN_RUN, 'live');
  useRuns.setState({ runs: kept.map((run) => closed.reduceRight(withoutAncestor, run)) });
  for (const run of closed) {
    savedStates.delete(run.id);
    void run.close();
  }
}

/** Links a run to the ancestors of a closed run, in place of that run. */
function withoutAncestor(run: OpenRun, closed: OpenRun): OpenRun {
  const origin = run.origin.run === closed.id ? { run: closed.origin.run, page: run.origin.page } : run.origin;
  const hasGrandparent = run.fork?.run === closed.id && closed.fork !== undefined;
  const fork = hasGrandparent ? { run: closed.fork.run, at: run.fork.at } : run.fork;
  return origin === run.origin && fork === run.fork ? run : { ...run, origin, fork };
}

const routeOf = (id: string): string => useRuns.getState().runs.find((run) => run.id === id)?.route ?? '';

/** A change of the displayed run's route, while the browser is at `address`. */
export interface RouteChange {
  readonly cause: 'shown' | 'moved' | 'link-failed';
  readonly from: string;
  readonly to: string;
  readonly address: string;
}

let routeListener: ((change: RouteChange) => void) | undefined;

/** Sets the only listener: the session, which writes the address. */
export function onRouteChange(listener: (change: RouteChange) => void): void {
  routeListener = listener;
}

const reportRoute = (cause: RouteChange['cause'], to: string): void =>
  routeListener?.({ cause, from: routeOf(useRuns.getState().shown), to, address: currentHash() });

/** Resets the URL to that of the displayed run, after a link failed to open. */
export const restoreRunUrl = (): void => reportRoute('link-failed', routeOf(useRuns.getState().shown));

/** Changes the URL hash that reopens a run. */
export function setRunRoute(id: string, route: string): void {
  if (useRuns.getState().shown === id) reportRoute('moved', route);
  changeRun(id, { route });
}

export const changeRun = (id: string, change: Partial<OpenRun>): void =>
  useRuns.setState(({ runs }) => ({ runs: runs.map((run) => (run.id === id ? { ...run, ...change } : run)) }));

export function labOf(id: string): ObservableLab | undefined {
  const { mainLab, runs } = useRuns.getState();
  return id === MAIN_RUN ? mainLab : runs.find((run) => run.id === id)?.lab;
}

/** Follows branch parents up to the original run. */
export function rootRunId(id: string): string {
  const parent = useRuns.getState().runs.find((run) => run.id === id)?.fork?.run;
  return parent === undefined ? id : rootRunId(parent);
}

/** Returns the main cluster's key and client forms, whichever run is displayed. */
export function mainRunState(): Pick<UiState, 'selectedKey' | 'forms'> {
  if (rootRunId(useRuns.getState().shown) === MAIN_RUN) return useUiStore.getState();
  return savedStates.get(MAIN_RUN) ?? INITIAL_STATE;
}

export function switchToRun(id: string, viewPosition: ViewPosition): void {
  const { shown } = useRuns.getState();
  reportRoute('shown', routeOf(id));
  if (id === shown) return;
  const from = rootRunId(shown);
  const to = rootRunId(id);
  exposeDisplayedRun(id === MAIN_RUN ? undefined : labOf(id));
  useRuns.setState({ shown: id });
  const isFirstVisit = from !== to && !savedStates.has(to);
  if (from !== to) swapRunUiState(from, to);
  useUiStore
    .getState()
    .select({ selectedMessage: undefined, selectedRequest: undefined, selectedEventIndex: undefined });
  useUiStore.setState({ viewPosition, dialog: undefined });
  clearLastResponses();

  const source = isFirstVisit ? shownRun(useRuns.getState())?.source : undefined;
  const key = source && lastKeyOf(source, viewPosition === 'live' ? undefined : viewPosition.at);
  if (key !== undefined) setKey(key, 'move');
}

/** Returns the key of the run's last request up to a time, or else of its first one, or else its traffic's first key. */
export function lastKeyOf(
  { commands, sessions = [] }: Pick<Run, 'commands' | 'sessions'>,
  until = Number.POSITIVE_INFINITY,
): string | undefined {
  const all = [...sessions.flatMap((session) => session.commands), ...commands];
  const requests = all.flatMap(({ at, command }) => (command.kind === 'Request' ? { at, ...command.request } : []));
  const request = requests.findLast(({ at }) => at <= until) ?? requests[0];
  if (request !== undefined) return request.key;

  const [load] = all.flatMap(({ command }) => (command.kind === 'Load' ? command.plan : []));
  return load && firstKeyOfLoad(load);
}

type RunUiState = Pick<
  UiState,
  keyof KeyState | 'selectedNode' | 'explained' | 'stage' | 'keptFigure' | 'phoneTab' | 'forms' | 'sideTab'
>;

const INITIAL_STATE: Omit<RunUiState, 'sideTab'> = {
  ...DEFAULT_KEY,
  selectedNode: undefined,
  explained: undefined,
  stage: 'ring',
  keptFigure: undefined,
  phoneTab: 'ring',
  forms: new Map(),
};

/** The saved UI state of runs that are not displayed, by root run id. Branches share the state of their root. */
const savedStates = new Map<string, RunUiState>();

/** Saves the UI state of run `from` and restores that of `to`. A new run inherits the main run's side tab. */
function swapRunUiState(from: string, to: string): void {
  const { selectedKey, keyCause, narratedKey, ...ui } = useUiStore.getState();
  const { selectedNode, explained, stage, keptFigure, phoneTab, forms, sideTab } = ui;
  const key = { selectedKey, keyCause, narratedKey };
  savedStates.set(from, { ...key, selectedNode, explained, stage, keptFigure, phoneTab, forms, sideTab });
  const initial = { ...INITIAL_STATE, sideTab: savedStates.get(MAIN_RUN)?.sideTab ?? sideTab };
  useUiStore.setState(savedStates.get(to) ?? initial);
}

/** Whether the user has acted in the main cluster, or has data in it from an earlier visit. */
export const hasUsedOwnCluster = ({ mainLab }: Runs): boolean =>
  mainLab !== undefined && (mainLab.commandLog().length > 0 || mainLab.view('versions').size > 0);
