// Dialog for adding a node or replacing the selected one. Previews the share of keys that would move.
import { type FormEvent, useState } from 'react';
import { type NodeId, nodeId } from '../../../../base/ids';
import type { AddNodeOptions } from '../../../../lab/api/lab-api';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { Input, Labelled, Select } from '../../../components/fields';
import { useActions, useLab, useView } from '../../../context/lab-context';
import { useNodes } from '../../../context/nodes';
import { useCanAct } from '../../../context/page-context';
import { datacenterNames } from '../../../selectors/datacenters';
import { describeKeyMovement, nextNodeName } from '../../../selectors/ring-change-summary';

interface AddNodeDialogProps {
  readonly replaces: NodeId | undefined;
  readonly onClose: () => void;
}

interface Fields {
  readonly id: string;
  readonly capacity: string;
  readonly rack: string;
  readonly dc: string | undefined;
  readonly seed: string;
}

export function AddNodeDialog({ replaces, onClose }: AddNodeDialogProps) {
  const { addNode, replaceNode } = useActions();
  const { view } = useView();
  const datacenters = datacenterNames(useLab().config);
  const canAct = useCanAct();
  const replaced = replaces === undefined ? undefined : view.nodes.get(replaces);
  const [fields, setFields] = useState<Fields>({
    id: '',
    capacity: String(replaced?.capacity ?? 1),
    rack: replaced?.rack ?? '',
    dc: replaced?.dc ?? datacenters[0],
    seed: '',
  });

  const submit = (event: FormEvent) => {
    event.preventDefault();
    const options = toAddNodeOptions(fields);
    onClose();
    void (replaces === undefined ? addNode(options) : replaceNode(replaces, options));
  };

  return (
    <DialogFrame
      title={replaces === undefined ? 'Add a node' : `Replace ${replaces}`}
      description={
        replaces === undefined
          ? 'A new node with an empty disk joins through an existing node. It streams in the ranges it will own and accepts writes for them immediately.'
          : `A new node with an empty disk takes over the ranges of ${replaces}, which then leaves the ring. This also works if the old node is down.`
      }
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" form="add-node" disabled={!canAct}>
            {replaces === undefined ? 'Add the node' : `Replace ${replaces}`}
          </Button>
        </>
      }
    >
      <form id="add-node" onSubmit={submit} className="space-y-3">
        <NodeFieldGrid fields={fields} onChange={(part) => setFields({ ...fields, ...part })} />
        {fields.dc !== undefined && (
          <Labelled label="Datacenter">
            <Select
              value={fields.dc}
              options={datacenters}
              disabled={replaces !== undefined}
              onChange={(dc) => setFields({ ...fields, dc })}
            />
          </Labelled>
        )}
        <KeyMovementLine fields={fields} replaces={replaces} />
      </form>
    </DialogFrame>
  );
}

const parseCapacity = ({ capacity }: Fields): number => Math.max(1, Math.floor(Number(capacity)) || 1);

const toAddNodeOptions = (fields: Fields): AddNodeOptions => ({
  ...(fields.id.trim() === '' ? {} : { id: fields.id.trim() }),
  capacity: parseCapacity(fields),
  ...(fields.rack.trim() === '' ? {} : { rack: fields.rack.trim() }),
  ...(fields.dc === undefined ? {} : { dc: fields.dc }),
  ...(fields.seed === '' ? {} : { seed: fields.seed }),
});

interface NodeFieldGridProps {
  readonly fields: Fields;
  readonly onChange: (part: Partial<Fields>) => void;
}

function NodeFieldGrid({ fields, onChange }: NodeFieldGridProps) {
  const { view } = useView();
  const live = useNodes().filter((node) => view.nodes.get(node)?.state === 'live');
  return (
    <div className="grid grid-cols-2 gap-3">
      <Labelled label="Name">
        <Input value={fields.id} placeholder={nextNodeName(view)} maxLength={32} onChange={(id) => onChange({ id })} />
      </Labelled>
      <Labelled label="Capacity, 1 to 64">
        <Input type="number" min={1} max={64} value={fields.capacity} onChange={(capacity) => onChange({ capacity })} />
      </Labelled>
      <Labelled label="Rack">
        <Input value={fields.rack} placeholder="none" maxLength={32} onChange={(rack) => onChange({ rack })} />
      </Labelled>
      <Labelled label="Joins through">
        <Select options={live} value={fields.seed} onChange={(seed) => onChange({ seed })}>
          <option value="">the first live node</option>
        </Select>
      </Labelled>
    </div>
  );
}

/** Shows the share of keys that would move. Renders nothing if the node name is already in use. */
function KeyMovementLine({ fields, replaces }: { readonly fields: Fields; readonly replaces: NodeId | undefined }) {
  const { config } = useLab();
  const { view } = useView();
  const { changes, members } = view.ring;
  const id = nodeId(fields.id.trim() === '' ? nextNodeName(view) : fields.id.trim());
  if (members.some((member) => member.id === id)) return null;
  const member = { rack: undefined, ...toAddNodeOptions(fields), id, capacity: parseCapacity(fields) };
  const change =
    replaces === undefined
      ? ({ kind: 'add', member } as const)
      : ({ kind: 'replace', node: replaces, member } as const);
  return <p className="text-ink-2">{describeKeyMovement(config, changes, change)}</p>;
}
