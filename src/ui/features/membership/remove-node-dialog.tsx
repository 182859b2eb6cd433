// Confirms the removal of a node and previews the share of keys that would move.
import type { NodeId } from '../../../base/ids';
import { Button } from '../../components/button';
import { DialogFrame } from '../../components/dialog-frame';
import { useActions, useLab, useView } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { describeKeyMovement } from '../../selectors/ring-change-summary';

export function RemoveNodeDialog({ node, onClose }: { readonly node: NodeId; readonly onClose: () => void }) {
  const { config } = useLab();
  const { view } = useView();
  const { removeNode } = useActions();
  const canAct = useCanAct();
  const { members, changes, joining, leaving } = view.ring;
  const isLive = view.nodes.get(node)?.state === 'live';
  const isLeaving = leaving.includes(node);
  const isStuck = !isLive && (isLeaving || joining.includes(node));
  const enough = isStuck || members.length > config.n;
  let preview = `The ring has only ${members.length} members for N=${config.n} replicas: add a node first.`;
  if (isStuck)
    preview = isLeaving
      ? `${node} is already leaving. Removing it again makes the cluster stop waiting for its data and its vote, which can lose acknowledged writes.`
      : `${node} has not finished joining.`;
  else if (enough) preview = describeKeyMovement(config, changes, { kind: 'remove', node });
  return (
    <DialogFrame
      title={`Remove ${node} from the ring?`}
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
            disabled={!canAct || !enough}
            onClick={() => {
              onClose();
              void removeNode(node);
            }}
          >
            Remove {node}
          </Button>
        </>
      }
    >
      <p className="text-ink-2">{preview}</p>
    </DialogFrame>
  );
}
