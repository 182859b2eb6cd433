// Dialog that compares placement strategies on the cluster's nodes, using synthetic keys or the cluster's own.

import { useId, useMemo, useState } from 'react';
import {
  comparePlacements,
  type PlacementComparison,
  type PlacementStats,
} from '#simulator/analysis/placement/compare-placements.ts';
import {
  MAX_HYPOTHETICAL_NODES,
  MAX_PLACED_KEYS,
  type PlacementStart,
  type PlacementStep,
} from '#simulator/analysis/placement/hypothetical-cluster.ts';
import { DialogFrame } from '../components/dialog-frame';
import { SegmentedControl } from '../components/segmented-control';
import { useLab, useView } from '../context/lab-context';
import { nodeColour } from '../format/node-colours';
import { SaveImageButtons } from '../image-export/save-image-buttons';
import { initialComparison } from './initial-comparison';
import { PlacementControls } from './placement-controls';
import { PlacementRing } from './placement-ring';
import { describePlacementChange, movementAndBalanceText, placementTitle } from './placement-text';

const SYNTHETIC_KEYS = 600;

export function PlacementDialog({ onClose }: { readonly onClose: () => void }) {
  const { config } = useLab();
  const { view } = useView();
  const [{ nodes, steps, ownKeys }] = useState(() => ({
    ...initialComparison(config, view.ring),
    ownKeys: [...view.versions.keys()].slice(0, MAX_PLACED_KEYS),
  }));
  const [keySource, setKeySource] = useState<'made-up' | 'own'>('made-up');

  const start = useMemo<PlacementStart>(
    () => ({
      nodes,
      tokensPerNode: config.tokensPerNode,
      partitions: config.partitions,
      keys: keySource === 'own' ? ownKeys : SYNTHETIC_KEYS,
    }),
    [nodes, config, keySource, ownKeys],
  );
  const count = keySource === 'own' ? ownKeys.length : SYNTHETIC_KEYS;
  const omittedNodes = nodes.length - MAX_HYPOTHETICAL_NODES;

  return (
    <DialogFrame
      wide="full"
      title={`The same ${count === 1 ? 'key' : `${count} keys`} under four placement strategies`}
      description={`Starts from the ${omittedNodes > 0 ? `first ${MAX_HYPOTHETICAL_NODES} ` : ''}nodes of this cluster. Changes here do not affect the cluster.`}
      onClose={onClose}
      footer={
        <>
          {ownKeys.length > 0 && (
            <SegmentedControl
              label="Keys"
              value={keySource}
              onChange={setKeySource}
              options={[
                { value: 'made-up', label: `${SYNTHETIC_KEYS} sample keys` },
                {
                  value: 'own',
                  label: `${ownKeys.length} from this cluster`,
                  title: 'The keys stored in this cluster',
                },
              ]}
            />
          )}
          <SaveImageButtons diagram="placement" name="placements" />
        </>
      }
    >
      <PlacementBoard start={start} initialSteps={steps} />
    </DialogFrame>
  );
}

interface PlacementBoardProps {
  readonly start: PlacementStart;
  /** The hypothetical cluster changes that are already applied on mount. */
  readonly initialSteps: readonly PlacementStep[];
}

function PlacementBoard({ start, initialSteps }: PlacementBoardProps) {
  const [steps, setSteps] = useState(initialSteps);
  const comparison = useMemo(() => comparePlacements(start, steps), [start, steps]);
  return (
    <div className="@container">
      <PlacementControls
        cluster={comparison.cluster}
        canUndo={steps.length > 0}
        onStep={(step) => setSteps([...steps, step])}
        onUndo={() => setSteps(steps.slice(0, -1))}
      />
      <p aria-live="polite" className="my-3 text-ink-2">
        {describePlacementChange(steps.at(-1), comparison)}
      </p>
      <div data-diagram="placement" className="grid grid-cols-2 gap-2 @md:gap-3 @4xl:grid-cols-4">
        {comparison.placements.map((facts) => (
          <PlacementCard key={facts.placement} facts={facts} comparison={comparison} />
        ))}
      </div>
    </div>
  );
}

interface PlacementCardProps {
  readonly facts: PlacementStats;
  readonly comparison: PlacementComparison;
}

/** Results for one placement strategy: keys moved, the ring, and keys per node. */
function PlacementCard({ facts, comparison }: PlacementCardProps) {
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
