// Describes ring changes: the current one in a card above the ring, and the last completed one below the node list.

import { useLab, useView } from '../../context/lab-context';
import { describeKeyMovement, describeRingChange, describeTransfers } from '../../selectors/ring-change-summary';

export function RingChangeCard() {
  const { config } = useLab();
  const { view } = useView();
  const { change, queue, waits, joining, changes } = view.ring;
  const next = change ?? queue[0];
  if (next === undefined && joining.length === 0) return null;
  const title = next === undefined ? `${joining.join(', ')} asked to join the ring` : describeRingChange(next);
  // Until the next change starts, `view` still holds the previous change's data transfers.
  const streams = change === undefined ? [] : describeTransfers(view);
  const queued = change === undefined ? queue.slice(1) : queue;
  return (
    <aside
      aria-label="Ring membership change"
      className="mx-4 mt-3 max-h-28 shrink-0 overflow-auto rounded-xl border border-line bg-panel px-4 py-2 shadow-raised"
    >
      <p>
        <strong className="font-semibold">{title}.</strong>{' '}
        {next !== undefined && <span className="text-ink-2">{describeKeyMovement(config, changes, next)}</span>}
      </p>
      {streams.length > 0 && <p className="mt-0.5 text-xs break-words text-ink-2">{streams.join(' · ')}</p>}
      {waits !== undefined && <p className="mt-0.5 text-xs break-words text-warn">Waiting: {waits}</p>}
      {queued.length > 0 && (
        <p className="mt-0.5 text-xs text-ink-2">
          Queued: {queued.map((each) => describeRingChange(each)).join(', ')}.
        </p>
      )}
    </aside>
  );
}

export function LastRingChange() {
  const { config } = useLab();
  const { changes, moves } = useView().view.ring;
  const last = changes.at(-1);
  if (last === undefined) return null;
  // `moves` counts the keys moved by the latest change to start, which may be later than `last`.
  const movesMatchLastChange = JSON.stringify(moves?.change) === JSON.stringify(last);
  return (
    <p className="pb-1 text-xs break-words text-ink-2">
      Last change: {describeRingChange(last, true)}. {describeKeyMovement(config, changes.slice(0, -1), last)}
      {moves !== undefined &&
        movesMatchLastChange &&
        ` ${moves.keysStreamed} ${moves.keysStreamed === 1 ? 'key' : 'keys'} streamed, ${moves.keysHandedOff} handed off.`}
    </p>
  );
}
