// The actions on the whole cluster, in the picture's top right corner. Redo, which comes and goes, stands at the far end,
// and Heal stays while there is nothing to heal, so that the others keep their places.

import { Scissors } from 'lucide-react';
import { isLargeCluster } from '#base/cluster-size.ts';
import { countOf } from '#base/text/count-of.ts';
import { redoLabel } from '#laboratory/actions/undo-choice.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Menu } from '#laboratory/components/menu.tsx';
import { MenuItem } from '#laboratory/components/menu-item.tsx';
import { useActions, useLab } from '#laboratory/context/lab-context.tsx';
import { useCanAct } from '#laboratory/context/page-context.tsx';
import { useViewControls } from '#laboratory/context/view-controls.ts';
import { useAllows, useShows } from '#laboratory/screen/use-screen.ts';
import { openDialog, useUiStore } from '#laboratory/state/ui-store.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { useTheme } from '../../common/use-theme';
import type { LayerProps, Network } from '../cards/use-network';
import { isNarrowStage } from '../layout/stage-layout';
import { nodeStatus } from '../scene/node-status';
import { RedoButton, UndoButton, useUndo } from './undo-buttons';

interface NetworkToolbarProps extends Omit<LayerProps, 'network'> {
  /** Absent for a large cluster, whose grid has a search box in place of the list of nodes. */
  readonly network?: Network;
}

export function NetworkToolbar({ frame, scene, network, view }: NetworkToolbarProps) {
  const { isCompact, hosts, layout, mode } = frame;
  const hasRegions = mode === 'regions';
  const lab = useLab();
  const { healAll } = useActions();
  const { TrafficButton, compareLevels } = useViewControls();
  const select = useUiStore((ui) => ui.select); // a selected node gets a card
  const disabled = !useCanAct();
  const mayCut = useAllows('cut');
  const mayChangeRing = useAllows('ring');
  const undo = useUndo();
  const hasCuts = view.links.cut.size > 0;

  const isOnSmallNetwork = useShows('small-ring-toolbar');
  const isOwnRun = useShows('traffic-button'); // neither a lesson nor a task
  const hasTrafficButton = isOwnRun && !isCompact;
  const isFull = (!isCompact || isOnSmallNetwork) && scene.controls === 'all';
  const isSmall = isNarrowStage(layout, useTheme().scale) || isCompact;
  const look = isSmall ? ({ size: 'small', className: 'min-h-0! min-w-0! px-1.5! text-xs' } as const) : {};
  const hasLinks = useShows('course-links');
  const hasAllCards =
    isCompact || network === undefined || network.nodes.filter(({ kind }) => kind === 'card').length === hosts.length;
  const hasNodeMenu = isFull && !hasAllCards && !hasRegions;
  const isCrowded = isSmall && hasNodeMenu; // the Traffic view has the button that this leaves out
  const hasOnlyRequests = lab.commandLog().every(({ command }) => command.kind === 'Request');
  const hasWrite = lab.commandLog().some(({ command }) => command.kind === 'Request' && command.request.op !== 'get');
  const hasRedo = redoLabel(lab) !== undefined;
  const hasUndo = isFull || hasCuts || hasRedo || (undo.label !== undefined && !hasOnlyRequests);
  const hasRoomForTip = isFull && !isSmall && hasTrafficButton && hasAllCards && mode === 'network';
  const isHealthy = !hasCuts && hosts.every((node) => view.nodes.get(node)?.state === 'live');
  const offersCutting = hasRoomForTip && !disabled && hasWrite && hasOnlyRequests && isHealthy && !hasRedo;
  const row = `ml-auto shrink-0 ${isSmall ? 'gap-1' : 'gap-2'}`;

  return (
    <>
      {offersCutting && <CuttingTip />}
      <div
        data-controls=""
        className={`pointer-events-auto flex! ${isCompact ? `absolute top-1 left-1 flex-col-reverse gap-1 ${isFull ? 'w-19' : ''}` : row}`}
      >
        <RedoButton {...look} />
        {hasUndo && <UndoButton {...look} />}
        {hasNodeMenu && (
          <Menu trigger={<Button {...look}>All nodes</Button>}>
            {hosts.map((node) => (
              <MenuItem key={node} hint={nodeStatus(node, view).text} onSelect={() => select({ selectedNode: node })}>
                {node}
              </MenuItem>
            ))}
          </Menu>
        )}
        {isFull && hasRegions && hasLinks && !isCompact && (
          <Button {...look} onClick={compareLevels}>
            Compare levels
          </Button>
        )}
        {isFull && mayChangeRing && !hasTrafficButton && !(hasRegions && isSmall) && (
          <Button {...look} disabled={disabled} onClick={() => openDialog('add-node')}>
            Add node
          </Button>
        )}
        {isFull && mayCut && !(hasRegions && isSmall) && (
          <Button
            {...look}
            disabled={disabled}
            title="You can also drag across links to cut them"
            onClick={() => openDialog('partition')}
          >
            Partition
          </Button>
        )}
        {mayCut && hasUndo && (
          // It is not `disabled` by its own click, which would drop the keyboard's focus.
          <Button
            {...look}
            {...(hasCuts ? { 'aria-label': healLabel(view) } : { 'aria-disabled': true, title: 'No link is cut' })}
            disabled={disabled}
            className={`${look.className ?? ''} ${hasCuts ? 'border-bad! bg-bad! text-panel! forced-color-adjust-none' : ''}`}
            onClick={() => hasCuts && void healAll()}
          >
            Heal
          </Button>
        )}
        {hasTrafficButton && !isCrowded && <TrafficButton {...look} />}
      </div>
    </>
  );
}

/** It takes only the room that the keys leave, and is left out if that is too little. */
function CuttingTip() {
  return (
    <div data-controls="" className="@container -ml-3 min-w-0 flex-1 pointer-coarse:hidden">
      <p className="flex h-8 items-center justify-end gap-1.5 font-medium whitespace-nowrap text-accent @max-[16em]:hidden">
        <Scissors aria-hidden size="0.875rem" /> Drag across links to cut them
      </p>
    </div>
  );
}

function healLabel({ nodes, links }: ClusterView): string {
  if (isLargeCluster(nodes.size)) return 'heal all links'; // counting them would slow every refresh

  const pairs = new Set([...links.cut.values()].map(({ from, to }) => [from, to].sort().join(' ')));
  return `heal ${countOf(pairs.size, 'link')}`;
}
