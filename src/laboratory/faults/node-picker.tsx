// Selects one or several nodes: with a button for each, or in a large cluster by typing their names.
import { ToggleGroup } from 'radix-ui';
import { useState } from 'react';
import { isLargeCluster } from '#base/cluster-size.ts';
import type { NodeId } from '#base/ids.ts';
import { Input, Labelled } from '../components/fields';
import { NodeName } from '../components/node-name';
import { findNodes } from '../views/grid/find-nodes';

interface NodePickerProps {
  readonly label: string;
  readonly nodes: readonly NodeId[];
  readonly chosen: readonly NodeId[];
  readonly multiple?: boolean;
  /** A node that cannot be selected. */
  readonly without?: NodeId | undefined;
  /** Marked as the replicas of a key. */
  readonly replicas?: readonly NodeId[];
  /** Receives focus when the dialog opens. */
  readonly focusFirst?: boolean;
  readonly onChoose: (nodes: readonly NodeId[]) => void;
}

export const NodePicker = (props: NodePickerProps) =>
  isLargeCluster(props.nodes.length) ? <NodeField {...props} /> : <NodeButtons {...props} />;

function NodeField({ label, nodes, chosen, multiple, onChoose }: NodePickerProps) {
  const [typed, setTyped] = useState(chosen.join(', '));
  const example = multiple ? `${nodes[0]}, ${nodes[6]}-${nodes[19]}` : nodes[6];
  const isInvalid = typed.trim() !== '' && chosen.length === 0;

  const choose = (text: string) => {
    const parts = text.split(',').filter((part) => part.trim() !== '');
    const matches = parts.map((part) => findNodes(nodes, part));
    const found = [...new Set(matches.flat())];
    const isValid = matches.every(({ length }) => length > 0) && (multiple || found.length === 1);

    setTyped(text);
    onChoose(isValid ? found : []);
  };

  return (
    <div>
      <Labelled label={label}>
        <Input value={typed} aria-invalid={isInvalid} onChange={choose} />
      </Labelled>
      <p className={`mt-1 text-xs ${isInvalid ? 'text-bad' : 'text-ink-2'}`}>
        Type {multiple ? 'names or ranges of this cluster’s nodes' : 'the name of one node'}, such as {example}.
      </p>
    </div>
  );
}

function NodeButtons({ label, nodes, chosen, multiple, without, replicas, focusFirst, onChoose }: NodePickerProps) {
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
            {replicas?.includes(node) && (
              <span aria-hidden data-replica-mark="" className="ml-1 text-accent">
                ●
              </span>
            )}
          </ToggleGroup.Item>
        ))}
      </ToggleGroup.Root>
    </div>
  );
}
