// Menu items for the actions on one node.
import type { NodeId } from '../../../base/ids';
import { MenuItem } from '../../components/menu-item';
import { useActions, useView } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { type Dialog, openDialog, useUiStore } from '../../state/ui-store';

export function NodeMenuItems({ node }: { readonly node: NodeId }) {
  const { view } = useView();
  const { toggleNode, wipeNode, isolateNode, rejoinNode, togglePause } = useActions();
  const canAct = useCanAct();
  const select = useUiStore((ui) => ui.select);
  const openNodeDialog = (dialog: Dialog) => openDialog(dialog, { selectedNode: node });
  const isLive = view.nodes.get(node)?.state === 'live';
  const hasCuts = [...view.links.cut.values()].some(({ from, to }) => from === node || to === node);
  return (
    <>
      <MenuItem onSelect={() => select({ selectedNode: node })}>Select {node}</MenuItem>
      <MenuItem disabled={!canAct} hint="k" onSelect={() => void toggleNode(node)}>
        {isLive ? 'Kill' : 'Start'}
      </MenuItem>
      {isLive && (
        <MenuItem disabled={!canAct} onSelect={() => void togglePause(node)}>
          {view.nodes.get(node)?.paused === true ? 'Resume' : 'Pause: running but unresponsive'}
        </MenuItem>
      )}
      <MenuItem disabled={!canAct} onSelect={() => openNodeDialog('conditions')}>
        Clock and disk…
      </MenuItem>
      <hr className="my-1 border-line" />
      <MenuItem disabled={!canAct} onSelect={() => void isolateNode(node)}>
        Isolate: cut all its links
      </MenuItem>
      <MenuItem disabled={!canAct} hint="c" onSelect={() => openNodeDialog('cut')}>
        Cut one link…
      </MenuItem>
      <MenuItem disabled={!canAct} hint="p" onSelect={() => openNodeDialog('partition')}>
        Partition with other nodes…
      </MenuItem>
      {hasCuts && (
        <MenuItem disabled={!canAct} onSelect={() => void rejoinNode(node)}>
          Heal all its links
        </MenuItem>
      )}
      <MenuItem disabled={!canAct} onSelect={() => void wipeNode(node)}>
        Wipe its disk
      </MenuItem>
      <hr className="my-1 border-line" />
      <MenuItem disabled={!canAct} onSelect={() => openNodeDialog('remove-node')}>
        Remove from the ring…
      </MenuItem>
      <MenuItem disabled={!canAct} onSelect={() => openNodeDialog('replace-node')}>
        Replace with a new node…
      </MenuItem>
    </>
  );
}
