// Results for one placement strategy: keys moved, the ring, and keys per node.
import { useId } from 'react';
import type { PlacementComparison, PlacementStats } from '../../../../analysis/placement/compare-placements';
import { nodeColour } from '../../../format/node-colours';
import { PlacementRing } from './placement-ring';
import { movementAndBalanceText, placementTitle } from './placement-text';

interface PlacementCardProps {
  readonly facts: PlacementStats;
  readonly comparison: PlacementComparison;
}

export function PlacementCard({ facts, comparison }: PlacementCardProps) {
  const id = useId();
  const { everyNode } = comparison.cluster;
  const title = placementTitle(facts, comparison);
  const maxKeys = Math.max(1, ...facts.loads.map(({ keys }) => keys));

  return (
    <section
      aria-labelledby={id}
      data-placement={facts.placement}
      className="flex min-w-0 flex-col rounded-xl border border-line bg-panel p-2.5 @md:p-3.5"
    >
      <h3 id={id} className="font-semibold">
        {title}
      </h3>
      <p className="mt-1 text-xl font-semibold @md:text-2xl tracking-tight tabular-nums">{facts.moved} moved</p>
      <p className="min-h-[2.8em] text-xs text-ink-2">{movementAndBalanceText(facts)}</p>
      <div className="mx-auto my-2.5 w-full max-w-[max(9rem,min(15rem,29dvh))]">
        <PlacementRing facts={facts} everyNode={everyNode} label={`${title}: ${facts.moved} keys moved`} />
      </div>
      <ul aria-label={`Keys per node, ${title}`} className="space-y-1 text-xs">
        {facts.loads.map(({ node, keys, capacity }) => (
          <li
            key={node}
            className="grid grid-cols-[2.25rem_1fr_1.75rem] items-center gap-1.5 @md:grid-cols-[3.5rem_1fr_2.25rem] @md:gap-2"
          >
            <span className="truncate" title={node}>
              {node}
              {capacity > 1 && <span className="text-ink-2"> {capacity}×</span>}
            </span>
            <span aria-hidden className="h-2 overflow-hidden rounded-full bg-raised">
              <span
                className="block h-full rounded-full"
                style={{ width: `${(100 * keys) / maxKeys}%`, background: nodeColour(everyNode.indexOf(node)) }}
              />
            </span>
            <span className="text-right text-ink-2 tabular-nums">{keys}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
