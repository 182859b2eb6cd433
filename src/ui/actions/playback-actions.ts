// Playback actions: play, pause, step, seek and speed. Unlike other actions, these also work while viewing history.
import type { ObservableLab, Speed } from '../../lab/api/lab-api';
import type { LabEvent } from '../../trace/events/event';
import { toast, withErrorToast } from '../browser/toast';
import type { HistoryPlayer } from '../state/history-player';
import { findNextStep, findPreviousStep, type StepMode, stepStopsAt } from '../state/step-modes';
import { useUiStore } from '../state/ui-store';
import { nextStepIndex, positionAfter, previousStepIndex, traceIndexOf } from '../state/view-at';

/** Id of toasts about the paused lab. Playing or stepping dismisses them. */
export const PAUSED_TOAST = 'paused';

export function playbackActions(lab: ObservableLab, player: HistoryPlayer) {
  const currentViewPosition = () => useUiStore.getState().viewPosition;
  const goTo = useUiStore.getState().goTo;
  const createStepEndPredicate = (stride: Exclude<StepMode, 'event'>) => {
    const { selectedKey } = useUiStore.getState();
    return (event: LabEvent) => stepStopsAt(event, stride, selectedKey);
  };
  const seekToStart = async (playing?: true): Promise<void> => {
    if (lab.status().transport === 'playing') await withErrorToast(() => lab.pause());
    goTo({ at: lab.trace.beginsAt, ...(playing && { playing }) });
  };
  return {
    /** Plays or pauses the lab, or the replay while viewing history. */
    togglePlay: async () => {
      toast.dismiss(PAUSED_TOAST);
      const shown = currentViewPosition();
      if (shown === 'live')
        await withErrorToast(() => (lab.status().transport === 'playing' ? lab.pause() : lab.play()));
      else if (shown.playing === true) player.pause();
      else player.play();
    },
    /** Steps forward by the selected step size. In the live view this advances the cluster. */
    step: async () => {
      toast.dismiss(PAUSED_TOAST);
      const { stride } = useUiStore.getState();
      const shown = currentViewPosition();
      if (shown !== 'live') {
        const index = traceIndexOf(lab, shown);
        const next =
          stride === 'event'
            ? nextStepIndex(lab, index)
            : findNextStep(lab.trace, index, createStepEndPredicate(stride));
        goTo(next === undefined ? 'live' : positionAfter(lab, next));
      } else if (stride === 'event') await withErrorToast(() => stepUntilTraceGrows(lab));
      else await withErrorToast(() => stepUntil(lab, createStepEndPredicate(stride)));
    },
    /** Pauses the lab and steps back by the selected step size. */
    back: async () => {
      const { stride } = useUiStore.getState();
      if (lab.status().transport === 'playing') await withErrorToast(() => lab.pause());
      const index = traceIndexOf(lab, currentViewPosition());
      const before =
        stride === 'event'
          ? previousStepIndex(lab, index)
          : findPreviousStep(lab.trace, index, createStepEndPredicate(stride));
      if (before === undefined) toast('No earlier event matches the selected step size.', { id: PAUSED_TOAST });
      else goTo(positionAfter(lab, before));
    },
    setSpeed: (speed: Speed) => withErrorToast(() => lab.speed(speed)),
    backToNow: () => player.backToNow(),
    /** Pauses the lab and seeks to the start of the retained trace. */
    toStart: () => seekToStart(),
    playFromStart: () => seekToStart(true),
  };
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

/** Steps until an event matches `ends`. Shows a toast if none does within the limits. */
async function stepUntil(lab: ObservableLab, ends: (event: LabEvent) => boolean): Promise<void> {
  const until = lab.now() + MAX_STEP_SEARCH_US;
  let from = lab.trace.length;
  for (let i = 0; i < MAX_STEPS && lab.now() < until; i++) {
    await lab.step();
    if (findNextStep(lab.trace, from, ends) !== undefined) return;
    from = lab.trace.length;
  }
  toast('No upcoming event matches the selected step size. Send a request, inject a fault, or step by event.', {
    id: PAUSED_TOAST,
  });
}
