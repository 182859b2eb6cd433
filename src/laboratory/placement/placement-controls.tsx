// Controls for the hypothetical cluster in the placement comparison. They do not affect the running cluster.
import { ChevronDown, Plus, Undo2 } from 'lucide-react';
import {
  type HypotheticalCluster,
  MAX_HYPOTHETICAL_NODES,
  type PlacementStep,
} from '#simulator/analysis/placement/hypothetical-cluster.ts';
import { Button } from '../components/button';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { nodeColour } from '../format/node-colours';

const CAPACITIES = [1, 2, 3, 4];
const TOKENS = [1, 4, 16, 64, 256];
const PARTITIONS = [16, 64, 256, 1024];

interface PlacementControlsProps {
  readonly cluster: HypotheticalCluster;
  readonly canUndo: boolean;
  readonly onStep: (step: PlacementStep) => void;
  readonly onUndo: () => void;
}

export function PlacementControls({ cluster, canUndo, onStep, onUndo }: PlacementControlsProps) {
  const { members, everyNode, tokensPerNode, partitions } = cluster;

  return (
    <div role="toolbar" aria-label="Change the compared cluster" className="flex flex-wrap items-center gap-2">
      <Button look="primary" disabled={members.length >= MAX_HYPOTHETICAL_NODES} onClick={() => onStep({ do: 'add' })}>
        <Plus aria-hidden size="0.875rem" /> node
      </Button>
      {members.map(({ id, capacity }) => (
        <Menu
          key={id}
          align="start"
          trigger={
            <Button size="narrow">
              <span
                aria-hidden
                className="size-2 rounded-sm"
                style={{ background: nodeColour(everyNode.indexOf(id)) }}
              />
              {id}
              {capacity > 1 && ` ${capacity}×`}
              <ChevronDown aria-hidden size="0.75rem" />
            </Button>
          }
        >
          {CAPACITIES.map((each) => (
            <MenuItem
              key={each}
              checked={each === capacity}
              onSelect={() => each !== capacity && onStep({ do: 'weigh', node: id, capacity: each })}
            >
              Capacity {each}
            </MenuItem>
          ))}
          <MenuItem disabled={members.length === 1} onSelect={() => onStep({ do: 'remove', node: id })}>
            Remove {id}
          </MenuItem>
        </Menu>
      ))}
      <NumberChoiceMenu
        label="Tokens per node"
        values={TOKENS}
        value={tokensPerNode}
        onChange={(perNode) => onStep({ do: 'tokens', perNode })}
      />
      <NumberChoiceMenu
        label="Partitions"
        values={PARTITIONS}
        value={partitions}
        onChange={(count) => onStep({ do: 'partitions', count })}
      />
      <Button disabled={!canUndo} onClick={onUndo}>
        <Undo2 aria-hidden size="0.875rem" /> Undo
      </Button>
    </div>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly values: readonly number[];
  readonly value: number;
  readonly onChange: (value: number) => void;
}

function NumberChoiceMenu({ label, values, value, onChange }: ChoiceProps) {
  const all = [...new Set([value, ...values])].sort((a, b) => a - b);
  return (
    <Menu
      align="start"
      trigger={
        <Button>
          {label}: {value} <ChevronDown aria-hidden size="0.75rem" />
        </Button>
      }
    >
      {all.map((each) => (
        <MenuItem key={each} checked={each === value} onSelect={() => each !== value && onChange(each)}>
          {each}
        </MenuItem>
      ))}
    </Menu>
  );
}
