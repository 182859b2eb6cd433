// One side of a partition: its nodes, and read and write availability by the number of a key's replicas on that side.

import { Check, CircleSlash, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Availability, KeyGroup, Side } from '#simulator/analysis/quorum-calculator/partition-availability.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { GlossaryText } from '../components/glossary-text';
import { percentText, responseCountText } from './calculator-text';

const MAX_KEYS = 3;

interface SideCardProps {
  readonly side: Side;
  readonly copies: number;
  /** The menu buttons for this side's nodes. */
  readonly children: ReactNode;
}

export function SideCard({ side: { nodes, groups }, copies, children }: SideCardProps) {
  return (
    <section aria-label={`Side of ${nodes.join(', ')}`} className="rounded-xl border border-line p-3.5">
      <div className="flex flex-wrap gap-1.5">{children}</div>
      <table className="mt-2.5 w-full text-left">
        <thead className="text-xs text-ink-2">
          <tr>
            <th scope="col" className="pr-2 font-normal">
              <GlossaryText text="replicas here" />
            </th>
            <th scope="col" className="pr-2 font-normal">
              write
            </th>
            <th scope="col" className="font-normal">
              read
            </th>
          </tr>
        </thead>
        <tbody>
          {groups.map((group) => (
            <KeyGroupRow
              key={`${group.replicasHere} ${group.put.through} ${group.get.through}`}
              group={group}
              copies={copies}
            />
          ))}
        </tbody>
      </table>
    </section>
  );
}

function KeyGroupRow({
  group: { replicasHere, share, keys, put, get },
  copies,
}: {
  readonly group: KeyGroup;
  readonly copies: number;
}) {
  return (
    <tr className="border-t border-line align-top">
      <th scope="row" className="w-2/5 py-1.5 pr-2 font-normal">
        <span className="font-medium">
          {replicasHere} of {copies}
        </span>{' '}
        <span className="text-xs text-ink-2">{percentText(share)} of keys</span>
        {keys.length > 0 && (
          <span className="block font-mono text-xs break-all text-ink-2" title={keys.slice(0, 50).join(', ')}>
            {keys
              .slice(0, MAX_KEYS)
              .map((key) => shortKey(key, keys, 18).text)
              .join(', ')}
            {keys.length > MAX_KEYS && ` +${keys.length - MAX_KEYS}`}
          </span>
        )}
      </th>
      <td className="py-1.5 pr-2">
        <AvailabilityMark reach={put} />
      </td>
      <td className="py-1.5">
        <AvailabilityMark reach={get} />
        {get.through !== 'none' && replicasHere === 0 && (
          <span className="block text-xs text-warn">sees only writes made on this side during the fault</span>
        )}
      </td>
    </tr>
  );
}

const MARKS = {
  all: { icon: Check, word: 'yes', ink: 'text-ok' },
  some: { icon: CircleSlash, word: 'partly', ink: 'text-warn' },
  none: { icon: X, word: 'no', ink: 'text-bad' },
} as const;

function AvailabilityMark({ reach }: { readonly reach: Availability }) {
  const { icon: Icon, word, ink } = MARKS[reach.through];
  return (
    <>
      <span className={`inline-flex items-center gap-1 font-medium ${ink}`}>
        <Icon aria-hidden size="0.875rem" />
        {word}
      </span>
      <span className="block text-xs text-ink-2">{responseCountText(reach)}</span>
    </>
  );
}
