// Dialog that compares placement strategies on the cluster's nodes, using synthetic keys or the cluster's own.
import { useMemo, useState } from 'react';
import { comparePlacements } from '../../../../analysis/placement/compare-placements';
import {
  MAX_HYPOTHETICAL_NODES,
  MAX_PLACED_KEYS,
  type PlacementStart,
  type PlacementStep,
} from '../../../../analysis/placement/hypothetical-cluster';
import { DialogFrame } from '../../../components/dialog-frame';
import { SegmentedControl } from '../../../components/segmented-control';
import { useLab, useView } from '../../../context/lab-context';
import { SaveImageButtons } from '../image-export/save-image-buttons';
import { initialComparison } from './initial-comparison';
import { PlacementCard } from './placement-card';
import { PlacementControls } from './placement-controls';
import { describePlacementChange } from './placement-text';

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
