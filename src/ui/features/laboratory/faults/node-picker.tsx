// Toggle groups for selecting one or several nodes, navigable with the arrow keys.
import { ToggleGroup } from 'radix-ui';
import type { NodeId } from '../../../../base/ids';
import { NodeName } from '../../../components/node-name';

interface NodePickerProps {
  readonly label: string;
  readonly nodes: readonly NodeId[];
  readonly chosen: readonly NodeId[];
  readonly multiple?: boolean;
  /** A node that cannot be selected. */
  readonly without?: NodeId | undefined;
  /** Receives focus when the dialog opens. */
  readonly focusFirst?: boolean;
  readonly onChoose: (nodes: readonly NodeId[]) => void;
}

export function NodePicker({ label, nodes, chosen, multiple, without, focusFirst, onChoose }: NodePickerProps) {
  const onValueChange = (values: string | string[]) => onChoose(nodes.filter((node) => [values].flat().includes(node)));
  const selection = multiple
    ? { type: 'multiple' as const, value: [...chosen] }
    : { type: 'single' as const, value: chosen[0] ?? '' };
  return (
    <div data-focus-first={focusFirst ? '' : undefined}>
      <p className="mb-1 text-ink-2">{label}</p>
      <ToggleGroup.Root
        {...selection}
        aria-label={label}
        onValueChange={onValueChange}
        className="-m-1 flex max-h-32 flex-wrap gap-1.5 overflow-auto p-1"
      >
        {nodes.map((node) => (
          <ToggleGroup.Item
            key={node}
            value={node}
            disabled={node === without}
            className="h-8 min-w-10 rounded-md border border-line px-2 text-xs disabled:opacity-45 data-[state=on]:border-accent data-[state=on]:bg-raised"
          >
            <NodeName node={node} />
          </ToggleGroup.Item>
        ))}
      </ToggleGroup.Root>
    </div>
  );
}
