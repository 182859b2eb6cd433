// Describes a blocked or queued ring change.

import { usFromMs } from '#base/ids.ts';
import { ringWaitCause } from '#simulator/trace/facts/ring-wait.ts';
import { ringWaitCauseText } from '#simulator/trace/text/ring-text.ts';
import { useLab, useView } from '../context/lab-context';
import { describeRingChange } from '../selectors/ring-change-summary';

const NEEDS_MAJORITY = 'a majority of the nodes must agree to the change, and too few can be reached.';

/** The usual reasons, by their codes, without the terms of the protocol. */
const PLAIN_WAITS: Readonly<Record<string, string>> = {
  'awaiting-transfer': 'some keys have yet to be copied from the nodes that store them now.',
  'awaiting-majority': NEEDS_MAJORITY,
  'awaiting-votes': NEEDS_MAJORITY,
  'awaiting-contact': 'the other nodes have not yet agreed to let the new node in.',
};

/** A change that is simply running needs no card, because the ring shows it. */
export function RingChangeCard() {
  const { at, view } = useView();
  const { ring } = view;
  const { change, queue, waitsSince = at } = ring;
  const waits = at - waitsSince > usFromMs(useLab().config.gossipIntervalMs) ? ring.waits : undefined;
  const [next, ...queued] = change === undefined ? queue : [change, ...queue];
  if (next === undefined || (waits === undefined && queued.length === 0)) return null;

  const cause = waits === undefined ? undefined : ringWaitCause(view);
  return (
    <aside
      aria-label="Ring membership change"
      className="rounded-lg border border-warn bg-panel px-3 py-1.5 small:px-2 small:py-0.5"
    >
      <p className="font-semibold">
        {describeRingChange(next)}
        {cause && `, but ${ringWaitCauseText(cause)}`}.
      </p>
      {waits !== undefined && (
        <p className="mt-0.5 text-xs break-words text-warn">
          Waiting: {PLAIN_WAITS[ring.wait?.reason.code ?? ''] ?? waits}
        </p>
      )}
      {queued.length > 0 && (
        <p className="mt-0.5 text-xs text-ink-2">
          Queued: {queued.map((each) => describeRingChange(each)).join(', ')}.
        </p>
      )}
    </aside>
  );
}
