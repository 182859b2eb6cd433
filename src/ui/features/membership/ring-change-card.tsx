// Card above the ring during a membership change: who joins or leaves, streaming progress and what blocks it.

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
