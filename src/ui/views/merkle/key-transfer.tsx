// Draws a repaired key's value on its way from the replica that has it to the stale one.
import { useRef } from 'react';
import type { NodeId } from '../../../base/ids';
import type { MerkleRoundView } from '../../../trace/views/views';
import { useFrame } from '../../browser/frame-clock';
import { useViewSelector } from '../../context/lab-context';
import { countText } from '../../format/numbers';
import { heldBy, type KeyRepair, valuesText } from './key-repair';

interface KeyTransferProps {
  readonly round: MerkleRoundView;
  readonly repair: KeyRepair;
}

const PILL = 'block max-w-full truncate rounded-full border px-2.5 py-0.5 font-mono font-medium';
const CURRENT = 'border-ok bg-ok-soft text-ok';
const STALE = 'border-warn bg-warn-soft text-warn';

export function KeyTransfer({ round, repair: { key, from, to, sent, before } }: KeyTransferProps) {
  const stored = useViewSelector(({ view }) =>
    (view.versions.get(key)?.holders.get(to)?.since ?? 0) > round.startedAt
      ? valuesText(heldBy(view, key, to))
      : undefined,
  );
  const isStored = stored !== undefined;
  const message = useViewSelector(({ view: { messages } }) => {
    if (isStored) return undefined;
    const type = from === round.node ? 'ExchangeCopies' : 'ReturnCopies';
    return [...messages.ended.slice(-RECENT_MESSAGES), ...messages.inFlight.values()].findLast(
      (each) => each.type === type && each.from === from && each.to === to && each.sentAt > round.startedAt,
    );
  });
  const others = round.keysDiffering - 1;
  return (
    <section
      data-part="keys"
      data-key={key}
      aria-label={`Repair of ${key}`}
      className={`rounded-lg border bg-panel px-2.5 py-1.5 ${isStored ? 'border-ok' : 'border-warn'}`}
    >
      <h3 className="mb-1 flex justify-between gap-2">
        <b className="truncate font-mono font-semibold">{key}</b>
        <span className={`shrink-0 font-medium ${isStored ? 'text-ok' : 'text-warn'}`}>
          {to} {isStored ? 'is repaired' : 'is stale'}
        </span>
      </h3>
      <div className="relative grid grid-cols-[auto_minmax(0,1fr)] items-center gap-x-2 text-[1.15em]">
        <Replica node={from} value={sent} look={CURRENT} />
        <span aria-hidden className="flex h-[2.2em] flex-col items-center text-ink-2">
          <span className="w-px grow bg-current" />
          <span className="border-x-4 border-t-6 border-x-transparent border-t-current" />
        </span>
        <span className="truncate text-[0.87em] text-ink-2">{isStored && `${to} had ${before}`}</span>
        <Replica node={to} value={stored ?? before} look={isStored ? CURRENT : STALE} />
        {message !== undefined && <MovingValue value={sent} sentAt={message.sentAt} due={message.due} />}
      </div>
      {others > 0 && <p className="mt-1 text-ink-2">and {countText(others, 'more differing key')}</p>}
    </section>
  );
}

/** A delivered message stays on screen until its value is stored, which takes a few disk accesses. */
const RECENT_MESSAGES = 50;

const Replica = ({ node, value, look }: { readonly node: NodeId; readonly value: string; readonly look: string }) => (
  <>
    <b className="font-semibold">{node}</b>
    <span className={`w-fit ${PILL} ${look}`}>{value}</span>
  </>
);

function MovingValue({
  value,
  sentAt,
  due,
}: {
  readonly value: string;
  readonly sentAt: number;
  readonly due: number;
}) {
  const ref = useRef<HTMLSpanElement>(null);
  useFrame((at) => {
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const done = isStill ? 0.5 : Math.max(0, Math.min(1, (at - sentAt) / Math.max(1, due - sentAt)));
    if (ref.current !== null)
      Object.assign(ref.current.style, { top: `${100 * done}%`, translate: `0 ${-100 * done}%` });
    return isStill || at >= due ? Number.POSITIVE_INFINITY : at;
  });
  return (
    <span
      ref={ref}
      data-moving=""
      className={`absolute col-start-2 border-accent bg-accent text-accent-ink shadow-md ${PILL}`}
    >
      {value}
    </span>
  );
}
