// Menu items for the actions on one node.

import type { NodeId } from '#base/ids.ts';
import { ClusterActionMenuItem, MenuItem } from '#laboratory/components/menu-item.tsx';
import { useActions, useView } from '#laboratory/context/lab-context.tsx';
import { useNodes } from '#laboratory/context/nodes.ts';
import type { Action } from '#laboratory/guidance/parts.ts';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { powerVerb } from '#laboratory/selectors/node-conditions.ts';
import { type Dialog, openDialog, useUiStore } from '#laboratory/state/ui-store.ts';
import { partitionSides } from '../scene/partition-sides';

interface NodeMenuItemsProps {
  readonly node: NodeId;
  /** False in a lesson, and for a run that is only compared with the displayed one. */
  readonly hasDialogs?: boolean;
  /** False in a view that shows the selected node's details itself. */
  readonly hasDetails?: boolean;
}

/** With more sides than this, the items would fill the menu. */
const MAX_SIDES = 8;
const MAX_HINTED_NODES = 4;

/** One item for each other side of a partition. */
function MoveItems({ node }: { readonly node: NodeId }) {
  const { view } = useView();
  const { moveToSide } = useActions();
  const sides = partitionSides(useNodes(), view);
  const others = sides.filter(({ nodes }) => !nodes.includes(node));
  if (others.length === sides.length || sides.length > MAX_SIDES) return null;

  return others.map(({ name, nodes }) => (
    <ClusterActionMenuItem key={name} onSelect={() => nodes[0] && void moveToSide(node, nodes[0])}>
      {`Move to ${name}${nodes.length > MAX_HINTED_NODES ? '' : ` (${nodes.join(', ')})`}`}
    </ClusterActionMenuItem>
  ));
}

export function NodeMenuItems({ node, hasDialogs = true, hasDetails = hasDialogs }: NodeMenuItemsProps) {
  const { view } = useView();
  const { toggleNode, wipeNode, isolateNode, rejoinNode, togglePause } = useActions();
  const select = useUiStore((ui) => ui.select);
  const openNodeDialog = (dialog: Dialog) => openDialog(dialog, { selectedNode: node });
  const allowed = useScreen(({ actions }) => actions);
  const may = (action: Action) => allowed === 'all' || allowed.includes(action);
  const isLive = view.nodes.get(node)?.state === 'live';
  const hasCuts = [...view.links.cut.values()].some(({ from, to }) => from === node || to === node);

  return (
    <>
      {hasDetails && <MenuItem onSelect={() => select({ selectedNode: node })}>Show details</MenuItem>}
      {may('kill') && (
        <ClusterActionMenuItem hint="k" onSelect={() => void toggleNode(node)}>
          {`${powerVerb(isLive)} ${node}`}
        </ClusterActionMenuItem>
      )}
      {isLive && may('pause') && (
        <ClusterActionMenuItem onSelect={() => void togglePause(node)}>
          {view.nodes.get(node)?.paused === true ? `Resume ${node}` : `Pause ${node}: running but unresponsive`}
        </ClusterActionMenuItem>
      )}
      {hasDialogs && may('clock') && (
        <ClusterActionMenuItem onSelect={() => openNodeDialog('conditions')}>Clock and disk…</ClusterActionMenuItem>
      )}
      {may('cut') && (
        <>
          <hr className="my-1 border-line" />
          <MoveItems node={node} />
          <ClusterActionMenuItem onSelect={() => void isolateNode(node)}>
            Isolate: cut all its links
          </ClusterActionMenuItem>
          {hasDialogs && (
            <>
              <ClusterActionMenuItem hint="c" onSelect={() => openNodeDialog('cut')}>
                Cut one link…
              </ClusterActionMenuItem>
              <ClusterActionMenuItem hint="p" onSelect={() => openNodeDialog('partition')}>
                Partition with other nodes…
              </ClusterActionMenuItem>
            </>
          )}
          {hasCuts && (
            <ClusterActionMenuItem onSelect={() => void rejoinNode(node)}>Heal all its links</ClusterActionMenuItem>
          )}
        </>
      )}
      {may('wipe') && <ClusterActionMenuItem onSelect={() => void wipeNode(node)}>Wipe its disk</ClusterActionMenuItem>}
      {hasDialogs && may('ring') && (
        <>
          <hr className="my-1 border-line" />
          <ClusterActionMenuItem onSelect={() => openNodeDialog('remove-node')}>
            Remove from the ring…
          </ClusterActionMenuItem>
          <ClusterActionMenuItem onSelect={() => openNodeDialog('replace-node')}>
            Replace with a new node…
          </ClusterActionMenuItem>
        </>
      )}
    </>
  );
}
