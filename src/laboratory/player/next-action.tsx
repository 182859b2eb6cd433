// Says which action is waiting and what for. While the clock is stopped, it offers not to wait.
import { useEffect, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { PAUSED_TOAST } from '../actions/playback-actions';
import { ignoreDoubleClick } from '../browser/single-click';
import { toast } from '../browser/toast';
import { Button } from '../components/button';
import { useLab } from '../context/lab-context';
import { isRunning, modeOf } from '../playback/clock';
import type { Playback } from '../playback/playback';
import { actionText, queuedActions, requestBefore } from '../playback/queue';
import { playbackOf, usePlayback } from '../playback/store';

/** A wait is too short to read about, so one that may have spoilt an intended race is mentioned for this long. */
const NOTE_MS = 4000;

const LOOK =
  'flex flex-wrap items-center gap-x-2 gap-y-1 rounded-lg border border-accent bg-panel px-3 py-1 [overflow-wrap:anywhere] small:px-2 small:py-0.5 small:text-xs';

function describeWait({ queue, clock, page }: Playback) {
  if (queue.wait === undefined || page.position !== 'live') return undefined;

  const { action, after, phase } = queue.wait;
  const mode = modeOf(clock);
  const later = queuedActions(queue).filter(({ id }) => id !== action.id);
  const cause = after === 'repair' ? 'the repair' : actionText({ ...after, name: after.shortName ?? after.name });
  const ownRequest = requestBefore(queue, action);
  const canRace = ownRequest === undefined && (after === 'repair' || after.kind === 'request');
  const isRequest = action.kind === 'request';
  // With Wait between actions, a request waits for a repair only if the user has chosen that.
  const isChosen = isRequest && after === 'repair' && page.waitsBetweenActions;

  return {
    action: actionText(action),
    cause: phase === 'stuck' ? `${cause}, which waits for a paused node` : cause,
    later: later.map(actionText).join(', '),
    isRequest,
    nowTitle:
      ownRequest === undefined ? 'Does not wait, so that the two race' : `Gives up on ${actionText(ownRequest)}`,
    isRepair: after === 'repair',
    // A running clock ends such a wait before anyone could read about it.
    isBrief: isRunning(clock) && phase === 'hurrying' && after !== 'repair' && after.kind !== 'batch',
    offersNow: !isRunning(clock) || page.waitsBetweenActions,
    isStopped: mode === 'paused' || mode === 'between-actions',
    maySpoilRace: canRace && mode === 'playing' && !isChosen && action.kind !== 'batch',
  };
}

/** A client has one request in flight, so it gives up on that to send its next one now. */
function actNow(lab: ObservableLab): void {
  const playback = playbackOf(lab);
  const action = playback.state.queue.wait?.action;
  if (action?.client !== undefined) playback.dispatch({ kind: 'GiveUp', client: action.client });
  if (playback.state.queue.wait?.action.id === action?.id) playback.dispatch({ kind: 'ActNow' });
}

export function NextAction() {
  const lab = useLab();
  const wait = usePlayback(lab, useShallow(describeWait));
  const note = useNoteAfter(wait);

  // That toast would cover the buttons.
  useEffect(() => void (wait?.isStopped && toast.dismiss(PAUSED_TOAST)), [wait]);

  if (wait === undefined || wait.isBrief)
    return note === undefined ? null : <p className={`${LOOK} text-ink-2`}>{note}</p>;

  const asksAboutRepair = wait.isStopped && wait.isRepair;
  return (
    <div data-testid="next-action" className={LOOK}>
      <p role="status" className="grow basis-44">
        <strong className="font-semibold">Next: {wait.action}</strong>
        {asksAboutRepair ? '. The nodes are still catching up.' : `, after ${wait.cause}.`}
        {wait.later !== '' && ` Then: ${wait.later}.`}
      </p>
      <span className="pointer-events-auto flex gap-2 empty:hidden">
        {wait.offersNow && (
          <Button size="small" title={wait.nowTitle} onClick={ignoreDoubleClick(() => actNow(lab))}>
            Now
          </Button>
        )}
        {asksAboutRepair && (
          <Button
            size="small"
            look="primary"
            title="Runs until the nodes have noticed each other and the hints have arrived"
            onClick={ignoreDoubleClick(() => playbackOf(lab).dispatch({ kind: 'AwaitRepair' }))}
          >
            After the repair
          </Button>
        )}
      </span>
    </div>
  );
}

/** Recalls that a fault has waited for a request, or a request for a repair. */
function useNoteAfter(wait: ReturnType<typeof describeWait>): string | undefined {
  const [note, setNote] = useState<string>();

  useEffect(() => {
    if (wait === undefined) {
      const timer = setTimeout(() => setNote(undefined), NOTE_MS);
      return () => clearTimeout(timer);
    }

    const isNoted = wait.maySpoilRace && wait.isRequest === wait.isRepair;
    setNote(
      isNoted ? `“${wait.action}” waited for ${wait.cause}. To make them overlap, pause the lab first.` : undefined,
    );
    return undefined;
  }, [wait]);

  return note;
}
