// Dialog for adding a node or replacing the selected one. Previews the share of keys that would move.
import { type FormEvent, useId, useState } from 'react';
import { type NodeId, nodeId } from '#base/ids.ts';
import type { AddNodeOptions } from '#simulator/lab/api/lab-api.ts';
import { NODE_NAME } from '#simulator/lab/settings/ring-queries.ts';
import { isResponsive } from '#simulator/trace/facts/faults.ts';
import { nodesText } from '#simulator/trace/story/statements/wording.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Input, Labelled, Select } from '../components/fields';
import { useActions, useLab, useView } from '../context/lab-context';
import { useNodes } from '../context/nodes';
import { useCanAct } from '../context/page-context';
import { useAllows } from '../screen/use-screen';
import { datacenterNames } from '../selectors/datacenters';
import { nextNodeName } from '../selectors/next-node-name';
import { describeKeyMovement, describeKeysCopied } from '../selectors/ring-change-summary';
import { listStoredKeys } from '../views/network/scene/keys-held';
import { partitionSides } from '../views/network/scene/partition-sides';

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
  /** The name of the side of a partition, once the user has chosen one. */
  readonly side?: string;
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

  const change = (part: Partial<Fields>) => setFields({ ...fields, ...part });
  const { sides, side, seeds, unreachable } = useSideToJoin(fields, replaces);

  const nameError = nameErrorOf(fields.id.trim(), view);
  const errorId = useId();

  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (nameError !== undefined) return;

    const firstOfSide = side && seeds.find((node) => node !== replaces);
    const seed = seeds.find((node) => node === fields.seed) ?? firstOfSide ?? '';
    const options = toAddNodeOptions({ ...fields, seed });
    onClose();
    void (replaces === undefined ? addNode(options, unreachable) : replaceNode(replaces, options, unreachable));
  };

  return (
    <DialogFrame
      title={replaces === undefined ? 'Add a node' : `Replace ${replaces}`}
      description={
        replaces === undefined
          ? 'The new node starts with an empty disk, and copies its share of the keys from the other nodes.'
          : `A new node with an empty disk takes over the ranges of ${replaces}, which then leaves the ring. This also works if the old node is down.`
      }
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" form="add-node" disabled={!canAct || nameError !== undefined}>
            {replaces === undefined ? 'Add the node' : `Replace ${replaces}`}
          </Button>
        </>
      }
    >
      <form id="add-node" onSubmit={submit} className="space-y-3">
        <Labelled label="Name">
          <Input
            value={fields.id}
            placeholder={nextNodeName(view)}
            maxLength={32}
            aria-invalid={nameError !== undefined}
            aria-describedby={errorId}
            onChange={(id) => change({ id })}
          />
        </Labelled>
        <p id={errorId} role="status" className="text-xs text-bad empty:sr-only">
          {nameError}
        </p>
        {side !== undefined && (
          <Labelled label="Side of the partition">
            <Select value={side.name} options={[]} onChange={(name) => change({ side: name })}>
              {sides.map(({ name, nodes }) => (
                <option key={name} value={name}>
                  {name}: {nodesText(nodes)}
                </option>
              ))}
            </Select>
          </Labelled>
        )}
        {fields.dc !== undefined && (
          <Labelled label="Datacenter">
            <Select
              value={fields.dc}
              options={datacenters}
              disabled={replaces !== undefined}
              onChange={(dc) => change({ dc })}
            />
          </Labelled>
        )}
        {nameError === undefined && <KeyMovementLine fields={fields} replaces={replaces} />}
        <details>
          <summary className="cursor-pointer text-ink-2 hover:text-ink">More options</summary>
          <div className="mt-2 grid grid-cols-2 gap-3">
            <Labelled label="Capacity, 1 to 64">
              <Input
                type="number"
                min={1}
                max={64}
                value={fields.capacity}
                onChange={(capacity) => change({ capacity })}
              />
            </Labelled>
            <Labelled label="Rack">
              <Input value={fields.rack} placeholder="none" maxLength={32} onChange={(rack) => change({ rack })} />
            </Labelled>
            <Labelled label="Joins through">
              <Select options={seeds} value={fields.seed} onChange={(seed) => change({ seed })}>
                <option value="">the first live node</option>
              </Select>
            </Labelled>
          </div>
        </details>
      </form>
    </DialogFrame>
  );
}

/** Without a name, the node gets the next free one. */
function nameErrorOf(name: string, view: ClusterView): string | undefined {
  if (name === '') return undefined;
  if (!NODE_NAME.test(name)) return 'Use only the letters a to z, digits, - and _, and start with a letter or digit.';
  if (!view.cluster.everyNode.includes(nodeId(name))) return undefined;

  return `The name ${name} has been used in this cluster. Choose a new one, such as ${nextNodeName(view)}.`;
}

/** By default, the node joins the side of the node that it replaces, that of its datacenter, or else the largest. */
function useSideToJoin({ side: chosen, dc }: Fields, replaces: NodeId | undefined) {
  const { view } = useView();
  const nodes = useNodes();
  const sides = useAllows('cut') ? partitionSides(nodes, view) : [];

  const isNeighbour = (node: NodeId) => (replaces === undefined ? view.nodes.get(node)?.dc === dc : node === replaces);
  const side =
    sides.find(({ name }) => name === chosen) ??
    sides.toSorted((a, b) => b.nodes.length - a.nodes.length).find((each) => each.nodes.some(isNeighbour));

  const reachable = side?.nodes ?? nodes;
  return {
    sides,
    side,
    seeds: reachable.filter((node) => isResponsive(view, node)),
    unreachable: sides.flatMap((other) => (other === side ? [] : other.nodes)),
  };
}

const parseCapacity = ({ capacity }: Fields): number => Math.max(1, Math.floor(Number(capacity)) || 1);

const toAddNodeOptions = (fields: Fields): AddNodeOptions => ({
  ...(fields.id.trim() === '' ? {} : { id: fields.id.trim() }),
  capacity: parseCapacity(fields),
  ...(fields.rack.trim() === '' ? {} : { rack: fields.rack.trim() }),
  ...(fields.dc === undefined ? {} : { dc: fields.dc }),
  ...(fields.seed === '' ? {} : { seed: fields.seed }),
});

const MAX_COUNTED_KEYS = 2000;

/** Shows the share of keys that would move. */
function KeyMovementLine({ fields, replaces }: { readonly fields: Fields; readonly replaces: NodeId | undefined }) {
  const { config } = useLab();
  const { view } = useView();
  const { changes } = view.ring;
  const id = nodeId(fields.id.trim() === '' ? nextNodeName(view) : fields.id.trim());
  const member = { rack: undefined, ...toAddNodeOptions(fields), id, capacity: parseCapacity(fields) };
  const change =
    replaces === undefined
      ? ({ kind: 'add', member } as const)
      : ({ kind: 'replace', node: replaces, member } as const);

  // Modulo placement also moves keys between the old nodes, and a load's keys may be missing from the trace.
  const isCountable =
    config.placement !== 'modulo' &&
    [...view.loads.all.values()].every(({ plan }) => plan.trace === 'all') &&
    view.versions.size <= MAX_COUNTED_KEYS;
  const keys = isCountable ? listStoredKeys(view).map(({ key }) => key) : [];
  return (
    <>
      {keys.length > 0 && <p>{describeKeysCopied(config, [...changes, change], id, keys)}</p>}
      <p className="text-ink-2">A key’s owner is its first replica. {describeKeyMovement(config, changes, change)}</p>
    </>
  );
}
