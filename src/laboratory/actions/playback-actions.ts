// Playback actions: play, pause, step, seek and speed. Unlike other actions, these also work while viewing history.

import { labTime, type NodeId, usFromMs } from '#base/ids.ts';
import type { ObservableLab, Speed } from '#simulator/lab/api/lab-api.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { type Beat, trailOf } from '#simulator/trace/story/beat.ts';
import { toast, withErrorToast } from '../browser/toast';
import { neighbour } from '../playback/caption';
import { flightTimes } from '../playback/caption-time';
import { isPausedRecording, useReplay } from '../playback/rerun-playback';
import { playbackOf } from '../playback/store';
import { labOf, useRuns } from '../state/runs';
import { findStep, type StepMode, stepStopsAt } from '../state/step-modes';
import { makeChoice, useUiStore, type ViewPosition } from '../state/ui-store';
import { mainEventBefore, nextStepIndex, positionAfter, previousStepIndex, traceIndexOf } from '../state/view-at';
import { openBranch } from './branch-actions';
import { moveTo, takeCaptionKey } from './key-moves';

/** Id of toasts about the paused lab. Playing or stepping dismisses them. */
export const PAUSED_TOAST = 'paused';

export function playbackActions(lab: ObservableLab) {
  const playback = playbackOf(lab);
  const pause = () => playback.dispatch({ kind: 'Pause' });
  const currentViewPosition = () => useUiStore.getState().viewPosition;
  const goTo = (position: ViewPosition) => moveTo(lab, position);
  // Steps through the events of one key must not change it.
  const stepTo = (position: ViewPosition) => {
    const ui = useUiStore.getState();
    (ui.stride === 'key' ? ui.goTo : goTo)(position);
  };
  const createStepEndPredicate = (stride: Exclude<StepMode, 'event'>) => {
    const key = useUiStore.getState().selectedKey || undefined;
    return (event: LabEvent) => stepStopsAt(event, stride, key);
  };
  const seekToStart = async (playing?: true): Promise<void> => {
    pause();
    goTo({ at: lab.trace.beginsAt, ...(playing && { playing }) });
  };
  /** Returns false if nothing is narrated, as in a comparison of runs. */
  const moveByBeat = async (direction: -1 | 1): Promise<boolean> => {
    if (playback.state.story === undefined) return false;
    toast.dismiss(PAUSED_TOAST);
    const hasSummary = useReplay.getState() === 'summary'; // it follows the last caption, and ends a recording
    if (hasSummary && direction === 1) return true;
    if (hasSummary) playback.dispatch({ kind: 'Tick' }); // the story can lag behind a clock that is not paced
    const beats = playback.state.story?.beats ?? [];
    const { current } = playback.state.caption;
    const beat = hasSummary ? beats.at(-1) : neighbour(beats, current, direction);
    if (direction === 1 && beat === undefined && useReplay.getState() === undefined) continueGossip(lab, current);
    if (direction === 1 && currentViewPosition() === 'live') await showNextCaption(lab);
    else if (beat === undefined && direction === -1) toast('This is the start of the story.', { id: PAUSED_TOAST });
    else {
      pause();
      if (beat === undefined || (beat === beats.at(-1) && isFreshTrailEnd(lab, beat))) goTo('live');
      else goToBeat(lab, beat);
    }
    return true;
  };
  const actions = {
    nextBeat: async (): Promise<void> => void ((await moveByBeat(1)) || (await actions.step())),
    previousBeat: async (): Promise<void> => void ((await moveByBeat(-1)) || (await actions.back())),

    /** Plays or pauses the lab, or the replay while viewing history. */
    togglePlay: async () => {
      toast.dismiss(PAUSED_TOAST);
      makeChoice();
      playback.dispatch({ kind: 'Toggle' });
    },
    /** Steps forward by the selected step size. In the live view this advances the cluster. */
    step: async () => {
      toast.dismiss(PAUSED_TOAST);
      const { stride } = useUiStore.getState();

      const shown = currentViewPosition();
      const index = traceIndexOf(lab, shown);
      if (shown !== 'live') {
        const next =
          stride === 'event'
            ? nextStepIndex(lab, index)
            : findStep(lab.trace, index, 1, createStepEndPredicate(stride));
        pause();
        stepTo(next === undefined ? 'live' : positionAfter(lab, next));
      } else if (stride === 'event') await withErrorToast(() => stepUntilTraceGrows(lab));
      else {
        const ends = createStepEndPredicate(stride);
        await withErrorToast(() =>
          stepUntil(lab, (from) => findStep(lab.trace, from, 1, ends) !== undefined, NO_NEXT_EVENT),
        );
      }
      if (shown === 'live' && lab.trace.length > index) {
        const events = lab.trace.events({ from: lab.trace.lastAt });
        const matched = stride === 'event' ? undefined : events.findLast(createStepEndPredicate(stride));
        playback.dispatch({ kind: 'Stepped', event: matched ?? mainEventBefore(lab, lab.trace.length) });
      }
    },
    /** Pauses the lab and steps back by the selected step size. */
    back: async () => {
      const { stride } = useUiStore.getState();

      pause();
      const index = traceIndexOf(lab, currentViewPosition());
      const before =
        stride === 'event'
          ? previousStepIndex(lab, index)
          : findStep(lab.trace, index, -1, createStepEndPredicate(stride));
      if (before === undefined) toast('No earlier event matches the selected step size.', { id: PAUSED_TOAST });
      else stepTo(positionAfter(lab, before));
    },
    setSpeed: (speed: Speed) => playback.dispatch({ kind: 'SetSpeed', speed }),
    goToBeat: (beat: Beat) => goToBeat(lab, beat),
    backToNow: () => goTo('live'),
    /** Leaves a recording for its cluster, and lets that run: from the moment at which it is paused, or else from its end. */
    takeOver: async () => {
      makeChoice();
      if (!isPausedRecording(useReplay.getState(), currentViewPosition())) goTo('live');
      else if (!(await openBranch(lab, {}))) return;

      makeChoice();
      playbackOf(labOf(useRuns.getState().shown) ?? lab).dispatch({ kind: 'Play' });
    },
    /** Pauses the lab and seeks to the start of the retained trace. */
    toStart: () => seekToStart(),
    playFromStart: () => seekToStart(true),
  };
  return actions;
}

const endsTrail = ({ subject }: Beat): boolean => subject?.view === 'gossip' && subject.isLast === true;

/** A click on a counter has rewound the run by a moment. The trail then ends in the present, where links can be cut. */
const isFreshTrailEnd = (lab: ObservableLab, beat: Beat): boolean =>
  endsTrail(beat) && lab.now() - beat.at < 2 * usFromMs(lab.config.gossipIntervalMs);

/** Returns the node whose next heartbeat continues the story, if it has no failure to detect. */
function nextHeartbeatAfter(lab: ObservableLab, last: Beat): NodeId | undefined {
  const { nodes, links } = lab.trace.latest();
  const trail = trailOf(last);
  if ([...nodes.values()].some(({ state, paused }) => state !== 'live' || paused)) return undefined;
  if (trail !== undefined) return endsTrail(last) && trail.unreached.length === 0 ? trail.node : undefined;
  return last.statement.kind === 'gossip-merged' && last.kind === 'gossip-continues' && links.cut.size === 0
    ? last.statement.from
    : undefined;
}

/** After the last caption about gossip, Next goes on with the same heartbeat or the next, in place of skipping rounds. */
function continueGossip(lab: ObservableLab, last: Beat | undefined): void {
  const { goTo, select, choose } = useUiStore.getState();
  if (last?.topic !== 'gossip') return;

  const node = nextHeartbeatAfter(lab, last);
  if (trailOf(last) === undefined && node === undefined) return;

  playbackOf(lab).dispatch({ kind: 'Pause' });
  goTo('live');
  if (node === undefined) return;
  select({ selectedNode: node });
  choose({ gossip: { node, since: labTime(lab.now() + 1), stoppedAt: lab.now() } });
}

function goToBeat(lab: ObservableLab, beat: Beat): void {
  showBeat(lab, beat);
  takeCaptionKey(lab);
}

/** Moves the playhead to a still of the beat, with its messages on their way. The key stays. */
export function showBeat(lab: ObservableLab, beat: Beat): void {
  const playback = playbackOf(lab);
  const next = playback.state.story?.steps.find(({ at }) => at > beat.at)?.at ?? lab.now();
  const flights = flightTimes(beat, lab.trace).filter((us) => us > 0);
  const halfway = flights.length === 0 ? 0 : Math.floor(Math.min(...flights, next - beat.at) / 2);

  const position = { at: labTime(beat.at + halfway), index: beat.index };
  playback.dispatch({ kind: 'Pin', position, beat });
  useUiStore.getState().goTo(position);
}

/** Shows the live lab's next beat, and steps the lab first if that has not happened yet. */
async function showNextCaption(lab: ObservableLab): Promise<void> {
  const playback = playbackOf(lab);
  const hasCaption = () => playback.hasUnreadCaption();

  playback.dispatch({ kind: 'SeekCaption' });
  if (!hasCaption()) await withErrorToast(() => stepUntil(lab, hasCaption, NO_NEXT_BEAT));
  const before = playback.state.caption.current;
  playback.dispatch({ kind: 'ShowNextCaption' });
  if (playback.state.caption.current !== before) takeCaptionKey(lab);
}

const MAX_SILENT_STEPS = 50;

/** Steps the lab until it emits an event. Some steps emit none, such as the firing of an obsolete timer. */
async function stepUntilTraceGrows(lab: ObservableLab): Promise<void> {
  const before = lab.trace.length;
  for (let i = 0; i < MAX_SILENT_STEPS && lab.trace.length === before; i++) await lab.step();
}

/** Maximum lab time to advance while looking for a matching event. */
const MAX_STEP_SEARCH_US = 10_000_000;
const MAX_STEPS = 5000;

const NO_NEXT_EVENT =
  'No upcoming event matches the selected step size. Send a request, inject a fault, or step by event.';
const NO_NEXT_BEAT = 'Nothing more happened in the next 10 seconds. Send a request or inject a fault.';

/** Steps until `isDone` accepts the events from the given index on. Shows `failure` if that exceeds the limits. */
async function stepUntil(lab: ObservableLab, isDone: (from: number) => boolean, failure: string): Promise<void> {
  const until = lab.now() + MAX_STEP_SEARCH_US;
  for (let i = 0; i < MAX_STEPS && lab.now() < until; i++) {
    const from = lab.trace.length;
    await lab.step();
    if (isDone(from)) return;
  }
  toast(failure, { id: PAUSED_TOAST });
}
