// Carries out Undo and Redo: rebuilds another state of the displayed run in a new lab, and puts that in the old one's
// place. Until then the old lab stays on the screen, with its clock held.

import { type LabTime, labTime } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import {
  captureLabState,
  isSlowToRebuild,
  type LabState,
  refuseCommands,
  rewindSourceOf,
  stateBefore,
} from '#simulator/lab/browser-session/lab-state.ts';
import type { RewindFailure } from '#simulator/lab/browser-session/page-lab.ts';
import { openPageRun } from '#simulator/lab/browser-session/page-run.ts';
import { pendingHistory } from '#simulator/lab/browser-session/restore-history.ts';
import { type RewindControl, rewindPageLab } from '#simulator/lab/browser-session/rewind-page-lab.ts';
import { matchesParent } from '#simulator/lab/runs/branch.ts';
import { buildThumbnail } from '#simulator/lab/runs/run-thumbnail.ts';
import { saveRunBeforeUndo } from '#simulator/lab/runs/saved-runs.ts';
import { onHashChange } from '../browser/address';
import { IS_EMBED } from '../browser/embedding';
import { ask } from '../browser/question-toast';
import { toast } from '../browser/toast';
import { useGuidance } from '../guidance/guidance';
import { holdClock, playbackOf } from '../playback/store';
import {
  classEndOf,
  type History,
  historyOf,
  historyUntil,
  latestActions,
  type PastAction,
  setHistory,
  undoneAction,
  useUndoState,
  whenLastActionLogged,
} from '../state/action-history';
import { clearLastResponses } from '../state/clients';
import { unplugFromMissingNodes } from '../state/plugs';
import { labOf, MAIN_RUN, NOTHING_SAFE, type OpenRun, replaceLab, useRuns } from '../state/runs';
import { setKey } from '../state/selected-key';
import { makeChoice, useUiStore } from '../state/ui-store';
import { chooseUndo, DURING_CLASS, notify, REWINDING, UNDO_TOAST, type UndoFollower } from './undo-choice';

const QUESTION_TOAST = 'undo-question';
const FAILURE_TOAST = 'undo-failure';
const FAILURE_MS = 20_000;
const PROGRESS_DELAY_MS = 1000;
const PROGRESS_STEPS = 10;

interface Target {
  readonly state: LabState;
  readonly action: PastAction;
  readonly history: History;
  /** Is awaited just before the lab is replaced. If it rejects, nothing changes. */
  readonly save?: () => Promise<void>;
  /** Is called just before the page gets the lab that has this state. */
  readonly onReached?: (() => void) | undefined;
}

const openRunOf = (lab: ObservableLab): OpenRun | undefined => useRuns.getState().runs.find((run) => run.lab === lab);

const isStored = (lab: ObservableLab): boolean => lab === useRuns.getState().mainLab && lab.executor === 'workers';

/** If the Undo would take long and `confirm` is given, only asks, and calls `confirm` if the user agrees. */
export async function undo(
  lab: ObservableLab,
  confirm: (() => void) | undefined,
  follower: UndoFollower | undefined,
): Promise<void> {
  await whenLastActionLogged(lab);
  const choice = chooseUndo(lab);
  if ('whyNot' in choice) return notify(choice.whyNot);

  let description: string | undefined;
  let followerNote: string | undefined;
  const action = await changeState(lab, 'Undo', async () => {
    // This waits for the commands that are on their way to the log, so the last action is known only afterwards.
    const present = await captureLabState(lab, isStored(lab));
    const action = await lastActionOf(lab);
    const state = stateBefore(present, action);

    if (confirm !== undefined && isSlowToRebuild(state)) {
      const text = 'Undo replays the run up to that action, which can take more than ten seconds.';
      askAbout(lab, `Undo ${action.label}?`, text, { label: 'Undo', choose: confirm });
      return undefined;
    }

    const follow = await follower?.planUndo(present, action);
    const onReached = (): void => {
      followerNote = follow?.();
    };

    // Consecutive Undos need only the first one's record.
    const isSaved = undoneAction(lab) !== undefined;
    const save = async (): Promise<void> => {
      if (!isSaved && (await savePresent(lab, present, action))) description = 'The earlier state is under Runs.';
    };
    const undone = { action, commands: action.from, before: { state: present, history: historyOf(lab) } };
    const history = { ...historyUntil(historyOf(lab), { session: action.session, index: action.from }), undone };
    return { state, action, history, save, onReached };
  });
  if (action !== undefined)
    notify(`Undone: ${action.label}`, [description, followerNote].join(' ').trim() || undefined);
}

export async function redo(lab: ObservableLab, follower: UndoFollower | undefined): Promise<void> {
  const action = await changeState(lab, 'Redo', async () => {
    await lab.traceHash(); // waits for the commands that are on their way to the log
    const undone = undoneAction(lab);
    return (
      undone && { ...undone.before, action: undone.action, onReached: () => follower?.onRedo(undone.before.state) }
    );
  });
  if (action !== undefined) notify(`Redone: ${action.label}`);
}

/** Resolves to why an action that began now could not be undone, or to undefined if it could. */
export async function whyNextActionIsFinal(lab: ObservableLab): Promise<string | undefined> {
  if (useGuidance.getState().hasGuests) return DURING_CLASS;
  return isStored(lab) ? rewindSourceOf(lab).then(() => undefined, thrownMessage) : undefined;
}

/** The question is withdrawn when another command is given or another run or page is displayed, which would outdate it. */
export function askAbout(lab: ObservableLab, title: string, text: string, choice: { label: string; choose(): void }) {
  ask(QUESTION_TOAST, title, text, [{ label: 'Cancel' }, choice]);

  const commands = lab.commandLog().length;
  const withdraw = (): void => {
    toast.dismiss(QUESTION_TOAST);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
  const check = (): void => {
    if (labOf(useRuns.getState().shown) !== lab || lab.commandLog().length !== commands) withdraw();
  };
  const subscriptions = [lab.on('status', check), useRuns.subscribe(check), onHashChange(withdraw)];
}

/** Whether an action from before a reload can be undone is known once that history has been replayed. */
async function lastActionOf(lab: ObservableLab): Promise<PastAction> {
  if (lab.commandLog().length === 0) await pendingHistory(lab);

  const choice = chooseUndo(lab);
  if ('whyNot' in choice) throw new LabError('not-allowed', choice.whyNot);
  return choice.action;
}

/** Resolves to false if the state stays in memory only: in an exercise or an embed, or in a browser without storage. */
async function savePresent(lab: ObservableLab, { run }: LabState, { label, key }: PastAction): Promise<boolean> {
  if (IS_EMBED || openRunOf(lab)?.isAutosaved === false) return false;

  try {
    await saveRunBeforeUndo({ ...run, name: `Before Undo of ${label}`, shown: { key } }, buildThumbnail(lab));
    return true;
  } catch (thrown) {
    if (thrown instanceof LabError && thrown.code === 'no-saved-runs' && lab.executor === 'in-process') return false;
    throw new LabError('not-written', `The present state could not be saved under Runs. ${thrownMessage(thrown)}`);
  }
}

/** Resolves to the target's action if the lab was replaced. Otherwise it has said why not. */
async function changeState(
  lab: ObservableLab,
  verb: 'Undo' | 'Redo',
  findTarget: () => Promise<Target | undefined>,
): Promise<PastAction | undefined> {
  const id = openRunOf(lab)?.id ?? MAIN_RUN;
  const release = holdClock(lab, 'opening');
  const allowCommands = refuseCommands(lab, REWINDING);
  const progress = reportProgress(verb);
  useUndoState.setState({ isRewinding: true });

  try {
    const target = await findTarget();
    if (target === undefined) return void toast.dismiss(UNDO_TOAST);

    const beforeCommit = async (): Promise<void> => {
      await target.save?.();
      progress.endCancelling();
    };
    const control = { signal: progress.signal, onProgress: progress.report, beforeCommit };
    const failure = await (id === MAIN_RUN ? replaceMainLab : replaceRun)(lab, target, control);
    if (failure === undefined) return target.action;

    toast.dismiss(UNDO_TOAST);
    const shown = { id: FAILURE_TOAST, description: failure.message, duration: FAILURE_MS, closeButton: true };
    toast.error(failureTitle(verb, target.action, failure), shown);
    return undefined;
  } catch (thrown) {
    const description = thrownMessage(thrown);
    toast.dismiss(UNDO_TOAST);
    if (!progress.signal.aborted) toast.error(`${verb} has changed nothing.`, { id: FAILURE_TOAST, description });
    return undefined;
  } finally {
    progress.end();
    useUndoState.setState({ isRewinding: false });
    allowCommands();
    release();
  }
}

function failureTitle(verb: 'Undo' | 'Redo', { label }: PastAction, { stored }: RewindFailure): string {
  if (stored === 'unknown') return `${verb} was interrupted. Reload the page to see whether it was saved.`;
  if (stored === 'new') return `${verb === 'Undo' ? 'Undone' : 'Redone'}: ${label}. The nodes had to restart.`;
  return `${verb} of ${label} failed. The nodes have restarted with the data that they had.`;
}

/** Shows the progress, with a button that cancels, once the work has taken a while. The result takes its place. */
function reportProgress(verb: string) {
  const controller = new AbortController();
  let action: { label: string; onClick(): void } | undefined = { label: 'Cancel', onClick: () => controller.abort() };
  let isShown = false;
  let steps = 0;

  const show = (): void => {
    const description = `${(100 * steps) / PROGRESS_STEPS} %`;
    isShown = true;
    toast(`${verb}: replaying the run…`, { id: UNDO_TOAST, description, duration: Number.POSITIVE_INFINITY, action });
  };
  const timer = setTimeout(show, PROGRESS_DELAY_MS);

  return {
    signal: controller.signal,
    report(done: number): void {
      const reached = Math.floor(done * PROGRESS_STEPS);
      if (reached <= steps) return;
      steps = reached;
      if (isShown) show();
    },
    endCancelling(): void {
      action = undefined;
      if (isShown) show();
    },
    end(): void {
      clearTimeout(timer);
      isShown = false;
    },
  };
}

/** Resolves to what failed, if the cluster had to be reopened as after a reload. */
async function replaceMainLab(old: ObservableLab, target: Target, control: RewindControl) {
  const { lab, failure } = await rewindPageLab(old, target.state, control);

  const history = failure === undefined ? target.history : historyAfter(failure, old, target);
  const onReached = failure === undefined || failure.stored === 'new' ? target.onReached : undefined;
  continueWith(old, lab, { ...target, history, onReached }, () => replaceLab(MAIN_RUN, { lab }));
  return failure;
}

/** As after a reload, the actions remain, but none can be redone. */
function historyAfter({ stored }: RewindFailure, old: ObservableLab, { action, history }: Target): History {
  if (stored === 'unknown') return { actions: [] };
  if (stored === 'old') return { actions: latestActions(old), classEnd: classEndOf(old) };

  const isUndone = history.undone?.action === action;
  const actions = isUndone ? latestActions(old).slice(0, -1) : [...latestActions(old), action];
  return { actions, classEnd: history.classEnd };
}

async function replaceRun(old: ObservableLab, target: Target, control: RewindControl): Promise<undefined> {
  const { signal, onProgress, beforeCommit } = control;
  const { run } = target.state;
  const { refusalOf } = openRunOf(old) ?? {};
  const report = (at: LabTime, until: LabTime) => onProgress(at / Math.max(1, until));
  const { lab, close, isSame } = await openPageRun(run, {
    executor: old.executor,
    signal,
    refusalOf,
    onProgress: report,
  });

  try {
    const isRedo = run.trace !== undefined;
    if (isRedo ? !isSame : !matchesParent(old, lab, labTime(target.action.at - 1)))
      throw new LabError('replay-differs', 'The run replays differently, so that state cannot be rebuilt.');
    await beforeCommit();
    if (openRunOf(old) === undefined) throw new LabError('closed', 'The run was closed meanwhile.');
  } catch (thrown) {
    await close();
    throw thrown;
  }

  const { id, record, isRecordKept, close: closeOld } = openRunOf(old) as OpenRun;
  const saving = { record: isRecordKept ? undefined : record, isRecordKept: false, safeCommands: NOTHING_SAFE };
  continueWith(old, lab, target, () => replaceLab(id, { lab, close, ...saving }));
  void closeOld();
  return undefined;
}

/** Gives the new lab the history and the playback of the old one, and shows the key of the action. */
function continueWith(
  old: ObservableLab,
  lab: ObservableLab,
  { history, action, onReached }: Target,
  replace: () => void,
): void {
  const { speed } = old.status();
  const isPlaying = playbackOf(old).state.clock.choice === 'playing';
  setHistory(lab, history);
  makeChoice(); // a shared run goes on in the view on display
  onReached?.();
  replace();

  // The lab opens paused. It now plays, or with Wait between actions, waits for the next action.
  playbackOf(lab).dispatch({ kind: 'SetSpeed', speed });
  playbackOf(lab).dispatch({ kind: 'Restore', saved: { speed, isPaused: true, isAutoPaused: isPlaying } });
  if (labOf(useRuns.getState().shown) !== lab) return;

  // In the Overview, a selected node has a card or a menu. In the other views, it chooses the picture.
  const { selectedNode, nodeSelectedIn, showsNodeDetails, stage, select } = useUiStore.getState();
  const isPicture = showsNodeDetails && stage !== 'ring' && nodeSelectedIn === stage;
  const keepsNode = isPicture && selectedNode !== undefined && lab.view('nodes').has(selectedNode);
  const nothing = { selectedMessage: undefined, selectedRequest: undefined, selectedEventIndex: undefined };
  select({ ...nothing, ...(!keepsNode && { selectedNode: undefined }) });
  useUiStore.setState({ viewPosition: 'live', question: undefined });
  clearLastResponses();
  unplugFromMissingNodes(lab);
  if (action.key !== undefined) setKey(keyToShow(lab, action.key));
}

/** A key that does not exist, such as a mistyped one, gives way to that of the latest remaining request. */
function keyToShow(lab: ObservableLab, key: string): string {
  if (lab.view('versions').has(key)) return key;
  return latestActions(lab).findLast((action) => action.key !== undefined)?.key ?? key;
}
