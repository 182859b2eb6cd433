// Confirms the removal of a node and previews the share of keys that would move.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { useActions, useLab, useView } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { isRemoved } from '../selectors/node-conditions';
import { describeKeyMovement } from '../selectors/ring-change-summary';

export function RemoveNodeDialog({ node, onClose }: { readonly node: NodeId; readonly onClose: () => void }) {
  const { config } = useLab();
  const { view } = useView();
  const { removeNode } = useActions();
  const canAct = useCanAct();

  const isLive = view.nodes.get(node)?.state === 'live';
  const isLeaving = view.ring.leaving.includes(node);
  const again = isLeaving && !isLive ? ' again' : '';
  const obstacle = removalObstacle(view, node, config.n);
  const preview = (): string => {
    if (isLeaving)
      return `${node} is already leaving. Removing it again makes the cluster stop waiting for its data and its vote, which can lose acknowledged writes.`;
    if (view.ring.joining.includes(node)) return `${node} has not finished joining.`;
    return describeKeyMovement(config, view.ring.changes, { kind: 'remove', node });
  };

  return (
    <DialogFrame
      title={`Remove ${node} from the ring${again}?`}
      description={
        isLive
          ? `${node} streams its ranges to their new owners, hands off its hints, and shuts down permanently.`
          : `${node} is down, so its ranges are rebuilt from the other replicas. Data stored only on this node is lost.`
      }
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button
            look="primary"
            disabled={!canAct || obstacle !== undefined}
            onClick={() => {
              onClose();
              void removeNode(node);
            }}
          >
            Remove {node}
            {again}
          </Button>
        </>
      }
    >
      <p className="text-ink-2">{obstacle ?? preview()}</p>
    </DialogFrame>
  );
}

/** Returns why the lab would reject the removal, or undefined. Pending ring changes count as complete. */
function removalObstacle(view: ClusterView, node: NodeId, n: number): string | undefined {
  const { members, joining, leaving } = view.ring;
  const isLive = view.nodes.get(node)?.state === 'live';
  if (isRemoved(view, node))
    return `${node} has already left the ring. It disappears once it ${isLive ? 'has' : 'is started and has'} handed off its data.`;
  if (leaving.includes(node)) return isLive ? `${node} is already leaving.` : undefined;
  if (isLive && joining.includes(node))
    return `${node} is still joining: wait until it is a member, or crash it first.`;
  const remaining = members.length + joining.length - leaving.length - 1;
  if (remaining >= n) return undefined;
  return `That would leave ${countOf(remaining, 'node')} for N=${n} replicas. Add a node first, or replace ${node} with a new node instead.`;
}
