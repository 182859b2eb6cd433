// The transitions of What if: trying a change, flipping between the two endings, and closing.

import { thrownMessage } from '#base/lab-error.ts';
import { isSame } from '#simulator/analysis/comparison/designs.ts';
import { baselineOf, type Changes, planFor } from '#simulator/analysis/what-if/plan.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { pendingHistory } from '#simulator/lab/browser-session/restore-history.ts';
import { announce } from '../announcer/announcer';
import { replacedActions } from '../context/lab-context';
import { currentChoices } from '../context/use-narration';
import { narrated, partsOnDisplay } from '../playback/narrated';
import { holdClock, playbackOf } from '../playback/store';
import { useScreen } from '../screen/use-screen';
import { labOf, useRuns, waitFor } from '../state/runs';
import { type Dialog, useUiStore } from '../state/ui-store';
import {
  displayedLab,
  endingIn,
  type KeptPicture,
  type OtherEnding,
  useWhatIf,
  type WhatIfMode,
} from '../state/what-if';
import { otherEndingActions } from './ending-actions';
import { canCatchUp, catchUp, type Progress, replayEnding, stopReplayWorker } from './other-ending';

/** A replay shows its progress after this long. */
const QUIET_MS = 1000;
const MAX_TRIED = 3;
const IMPOSSIBLE = 'No cluster can have these settings together.';

let running: AbortController | undefined;

/** The labs of endings that a cancelled `catchUp` has left ahead of their basis. */
const outdated = new WeakSet<ObservableLab>();

const ownLab = (): ObservableLab | undefined => labOf(useRuns.getState().shown);

/** Shows the ending with these changes. Without any, the user's cluster is shown again. */
export async function tryChanges(changes: Changes): Promise<void> {
  const own = ownLab();
  if (own === undefined) return;

  const plan = planFor(baselineOf(own.config, own.view('requests')), changes);
  if (plan === undefined) return useWhatIf.setState({ error: IMPOSSIBLE, isPanelOpen: true });
  if (plan.changed.length === 0) return discardEnding();

  await showWhenReady(own, plan.asked, (progress) => replayEnding(own, plan, endingIn(useWhatIf.getState()), progress));
}

/** Shows the other ending, brought up to date. */
export async function showOther(): Promise<void> {
  const { mode, replay } = useWhatIf.getState();
  const own = ownLab();
  if (mode.is !== 'mine' || replay !== undefined || own === undefined) return;

  const { ending } = mode;
  if (outdated.has(ending.lab) || !canCatchUp(ending, own)) return tryChanges(ending.plan.asked);

  await showWhenReady(own, ending.plan.asked, async (progress) => {
    if (!canCatchUp(ending, own)) return replayEnding(own, ending.plan, ending, progress); // its clock had yet to stop

    outdated.add(ending.lab);
    const current = await catchUp(ending, progress);
    if (!progress.signal.aborted) outdated.delete(ending.lab);
    return current;
  });
}

function showMine(): void {
  cancelReplay();
  const { mode } = useWhatIf.getState();
  if (mode.is !== 'other') return;

  display({ is: 'mine', ending: mode.ending });
  announce('My cluster', 'verdict');
}

export function flip(): void {
  if (useWhatIf.getState().mode.is === 'other') returnToMine();
  else void showOther();
}

export function cancelReplay(): void {
  running?.abort();
}

export function closeWhatIf(): void {
  discardEnding();
  stopReplayWorker();
  useWhatIf.setState({ isPanelOpen: false });
}

function discardEnding(): void {
  const ending = endingIn(useWhatIf.getState());
  showMine();
  useWhatIf.setState({ mode: { is: 'off' }, error: undefined });
  void ending?.lab.close();
}

/** Stops the user's clock while `prepare` works, so that both endings are compared at the same moment. */
async function showWhenReady(
  own: ObservableLab,
  changes: Changes,
  prepare: (progress: Progress) => Promise<OtherEnding>,
): Promise<void> {
  const release = holdClock(own, 'opening');
  const { progress, finish } = beginReplay(changes);
  progress.signal.addEventListener('abort', release);

  try {
    const { store } = playbackOf(own);
    await waitFor(store, () => store.getState().clock.pendingCalls === 0 || undefined);
    await pendingHistory(own);
    progress.signal.throwIfAborted();
    followCommands(own);

    const ending = await prepare(progress);
    if (!progress.signal.aborted) present(ending);
    else if (ending.lab !== endingIn(useWhatIf.getState())?.lab) void ending.lab.close();
  } catch (thrown) {
    const error = `This run could not be replayed. ${thrownMessage(thrown)}`;
    if (!progress.signal.aborted) useWhatIf.setState({ error, isPanelOpen: true });
  } finally {
    finish();
    release();
  }
}

/** Takes the place of any replay that is under way. */
function beginReplay(changes: Changes) {
  cancelReplay();
  const controller = new AbortController();
  running = controller;

  let done = 0;
  let isSlow = false;
  const publish = () => useWhatIf.setState({ replay: { changes, done: isSlow ? done : undefined }, error: undefined });
  const timer = setTimeout(() => {
    isSlow = true;
    publish();
  }, QUIET_MS);
  const report = (share: number): void => {
    done = share;
    if (isSlow && running === controller) publish();
  };
  const finish = (): void => {
    clearTimeout(timer);
    if (running !== controller) return;
    running = undefined;
    useWhatIf.setState({ replay: undefined });
  };

  controller.signal.addEventListener('abort', finish);
  publish();
  return { progress: { signal: controller.signal, report }, finish };
}

function present(ending: OtherEnding): void {
  const state = useWhatIf.getState();
  const previous = endingIn(state);
  replacedActions.set(ending.lab, (slots) => otherEndingActions(ending, slots, returnToMine));

  const { asked } = ending.plan;
  const tried = [...state.tried.filter((each) => !isSame(each, asked)), asked].slice(-MAX_TRIED);
  // As a sheet, the panel covers the caption.
  const isSheet = useScreen.getState().shows['story-tab'];
  useWhatIf.setState({ tried, isPanelOpen: state.isPanelOpen && !isSheet });

  display({ is: 'other', ending, kept: pictureOnDisplay() });
  if (previous?.lab !== ending.lab) void previous?.lab.close();
}

/** Shows the user's cluster, and the form in place of the panel. */
export function returnToMine(): void {
  showMine();
  useWhatIf.setState({ isPanelOpen: false });
}

/** The endings have different times, messages and events, so a flip shows the present and forgets those. */
function display(mode: WhatIfMode): void {
  useUiStore.setState({
    viewPosition: 'live',
    selectedMessage: undefined,
    selectedEventIndex: undefined,
    question: undefined,
    watched: undefined,
  });
  useWhatIf.setState({ mode });
}

function pictureOnDisplay(): KeptPicture {
  const lab = displayedLab();
  if (lab === undefined) return { figure: 'ring', subject: {} };

  const { state } = playbackOf(lab);
  const choices = currentChoices();
  const { node, peer, range, pair } = partsOnDisplay(state, choices);
  const subject = Object.fromEntries(Object.entries({ node, peer, range, pair }).filter(([, part]) => part));
  return { figure: narrated(state, choices, lab.trace.latest()).figure, subject };
}

let stopFollowing: (() => void) | undefined;

/** A command that reaches the user's lab in any way, such as from a program, ends the replay and shows that lab. */
function followCommands(own: ObservableLab): void {
  const commands = own.commandLog().length;
  const check = (): void => {
    if (own.commandLog().length === commands) return;
    stopFollowing?.();
    showMine();
  };

  stopFollowing?.();
  const stops = [own.on('events', check), own.on('status', check)];
  stopFollowing = () => {
    for (const stop of stops) stop();
  };
}

/** These dialogs change nothing. Any other is about the user's cluster. */
const READING_DIALOGS: readonly Dialog[] = ['help', 'glossary', 'palette', 'settings', 'what-if'];

useUiStore.subscribe(({ dialog }, before) => {
  if (dialog !== before.dialog && dialog !== undefined && !READING_DIALOGS.includes(dialog)) returnToMine();
});

useRuns.subscribe(({ shown, mainLab, rewinds }, before) => {
  if (rewinds !== before.rewinds) showMine();
  else if (shown !== before.shown || mainLab !== before.mainLab) {
    closeWhatIf();
    useWhatIf.setState({ tried: [] });
  }
});

useScreen.subscribe(({ shows }, before) => {
  if (before.shows['what-if'] && !shows['what-if']) closeWhatIf();
});
