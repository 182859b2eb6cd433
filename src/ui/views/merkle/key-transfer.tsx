// Draws a key's value on both replicas. When the stale one stores the newer value, that value slides over to it.

import { type OtherValues, shortKey } from '../../../trace/text/short-value';
import type { MerkleRoundView } from '../../../trace/views/views';
import { useViewSelector, useViewSource } from '../../context/lab-context';
import { countText } from '../../format/numbers';
import { HeldValues } from './held-values';
import { heldBy, type KeyRepair } from './key-repair';

interface KeyTransferProps {
  readonly round: MerkleRoundView;
  readonly repair: KeyRepair;
}

const PILL = 'block max-w-full truncate rounded-full border px-2.5 py-0.5 font-mono font-medium';
const CURRENT = 'border-ok bg-ok-soft text-ok';
const STALE = 'border-warn bg-warn-soft text-warn';

export function KeyTransfer({ round, repair: { key, from, to, sent, before } }: KeyTransferProps) {
  const holder = useViewSelector(({ view }) => view.versions.get(key)?.holders.get(to));
  const { view } = useViewSource().snapshot();
  const isStored = (holder?.since ?? 0) > round.startedAt;
  const stored = heldBy(view, key, to).map(({ value }) => value);
  const show = (values: OtherValues) => <HeldValues name={key} values={values} others={[...before, ...sent]} />;
  const others = round.keysDiffering - 1;

  return (
    <section
      data-part="keys"
      data-key={key}
      aria-label={`Repair of ${key}`}
      className={`rounded-lg border bg-panel px-2.5 py-1.5 ${isStored ? 'border-ok' : 'border-warn'}`}
    >
      <h3 className="mb-1 flex justify-between gap-2">
        <b className="truncate font-mono font-semibold" title={key}>
          {shortKey(key, view.versions.keys(), 20).text}
        </b>
        <span className={`shrink-0 font-medium ${isStored ? 'text-ok' : 'text-warn'}`}>
          {to} {isStored ? 'is repaired' : 'is stale'}
        </span>
      </h3>
      <div className="grid grid-cols-[auto_minmax(0,1fr)] items-center gap-x-2 text-[1.15em]">
        <b className="font-semibold">{from}</b>
        <span className={`w-fit ${PILL} ${CURRENT}`}>{show(sent)}</span>
        <span aria-hidden className="flex h-[2.6em] flex-col items-center text-ink-2">
          <span className="w-px grow bg-current" />
          <span className="border-x-4 border-t-6 border-x-transparent border-t-current" />
        </span>
        <span className="truncate text-right text-[0.87em] text-ink-2">
          {isStored && (
            <>
              {to} had {show(before)}
            </>
          )}
        </span>
        <b className="font-semibold">{to}</b>
        <span className="grid justify-items-start *:col-start-1 *:row-start-1">
          <span
            inert={isStored}
            className={`${PILL} ${STALE} ${isStored ? 'invisible motion-safe:transition-[visibility] motion-safe:duration-1500' : ''}`}
          >
            {show(before)}
          </span>
          {isStored && (
            <span
              className={`${PILL} ${CURRENT} z-10 motion-safe:transition-transform motion-safe:duration-1500 motion-safe:ease-in-out motion-safe:starting:translate-y-[calc(-100%-2.6em)]`}
            >
              {show(stored)}
            </span>
          )}
        </span>
      </div>
      {others > 0 && <p className="mt-1 text-ink-2">and {countText(others, 'more differing key')}</p>}
    </section>
  );
}
