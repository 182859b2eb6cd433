// Menu items for the actions on one node.
import type { NodeId } from '../../../base/ids';
import { ActionItem, MenuItem } from '../../components/menu-item';
import { useActions, useView } from '../../context/lab-context';
import { type Dialog, openDialog, useUiStore } from '../../state/ui-store';

export function NodeMenuItems({ node }: { readonly node: NodeId }) {
  const { view } = useView();
  const { toggleNode, wipeNode, isolateNode, rejoinNode, togglePause } = useActions();
  const select = useUiStore((ui) => ui.select);
  const openNodeDialog = (dialog: Dialog) => openDialog(dialog, { selectedNode: node });
  const isLive = view.nodes.get(node)?.state === 'live';
  const hasCuts = [...view.links.cut.values()].some(({ from, to }) => from === node || to === node);
  return (
    <>
      <MenuItem onSelect={() => select({ selectedNode: node })}>Select {node}</MenuItem>
      <ActionItem hint="k" onSelect={() => void toggleNode(node)}>
        {isLive ? 'Kill' : 'Start'}
      </ActionItem>
      {isLive && (
        <ActionItem onSelect={() => void togglePause(node)}>
          {view.nodes.get(node)?.paused === true ? 'Resume' : 'Pause: running but unresponsive'}
        </ActionItem>
      )}
      <ActionItem onSelect={() => openNodeDialog('conditions')}>Clock and disk…</ActionItem>
      <hr className="my-1 border-line" />
      <ActionItem onSelect={() => void isolateNode(node)}>Isolate: cut all its links</ActionItem>
      <ActionItem hint="c" onSelect={() => openNodeDialog('cut')}>
        Cut one link…
      </ActionItem>
      <ActionItem hint="p" onSelect={() => openNodeDialog('partition')}>
        Partition with other nodes…
      </ActionItem>
      {hasCuts && <ActionItem onSelect={() => void rejoinNode(node)}>Heal all its links</ActionItem>}
      <ActionItem onSelect={() => void wipeNode(node)}>Wipe its disk</ActionItem>
      <hr className="my-1 border-line" />
      <ActionItem onSelect={() => openNodeDialog('remove-node')}>Remove from the ring…</ActionItem>
      <ActionItem onSelect={() => openNodeDialog('replace-node')}>Replace with a new node…</ActionItem>
    </>
  );
}
