// The actions on the whole cluster, in the picture's top left corner. The small ring has only Heal, except in Traffic.

import { Undo2 } from 'lucide-react';
import { isLargeCluster } from '../../../../base/cluster-size';
import { countOf } from '../../../../base/text/count-of';
import type { ClusterView } from '../../../../trace/views/views';
import { Button } from '../../../components/button';
import { Menu } from '../../../components/menu';
import { MenuItem } from '../../../components/menu-item';
import { useActions, useLab } from '../../../context/lab-context';
import { useCanAct } from '../../../context/page-context';
import { useViewControls } from '../../../context/view-controls';
import { usePlayback } from '../../../playback/store';
import { describeRingChange } from '../../../selectors/ring-change-summary';
import { useAllows, useShows } from '../../../session/use-screen';
import { useLastFault } from '../../../state/fault-history';
import { openDialog, useUiStore } from '../../../state/ui-store';
import { useTheme } from '../../common/use-theme';
import type { LayerProps, Network } from '../cards/use-network';
import { isNarrowStage } from '../layout/stage-layout';
import { nodeStatus } from '../scene/node-status';

interface RingToolbarProps extends Omit<LayerProps, 'network'> {
  /** Absent for a large cluster, whose grid has a search box in place of the list of nodes. */
  readonly network?: Network;
  readonly onEnlarge: (isEnlarged: boolean) => void;
}

export function RingToolbar({ frame, scene, network, view, onEnlarge }: RingToolbarProps) {
  const { isCompact, hosts, layout, mode } = frame;
  const hasRegions = mode === 'regions';
  const lab = useLab();
  const { healAll, undoLastFault } = useActions();
  const { TrafficButton, compareLevels } = useViewControls();
  const select = useUiStore((ui) => ui.select); // a selected node gets a card
  const disabled = !useCanAct();
  const mayCut = useAllows('cut');
  const mayChangeRing = useAllows('ring');
  const lastFault = useLastFault(lab);
  const hasQueue = usePlayback(lab, ({ queue }) => queue.wait !== undefined); // then it is not known yet which is the last
  const hasWrite = lab.commandLog().some(({ command }) => command.kind === 'Request' && command.request.op !== 'get');
  const undoText = lastFault === undefined ? 'Undo the write…' : `Undo ${hasQueue ? 'the last fault' : lastFault}`;
  const hasCuts = view.links.cut.size > 0;

  const isOnSmallRing = useShows('small-ring-toolbar');
  const hasTrafficButton = useShows('traffic-button') && !isCompact;
  const isFull = (!isCompact || isOnSmallRing) && scene.controls === 'all';
  const isSmall = isNarrowStage(layout, useTheme().scale) || isCompact;
  const look = isSmall ? ({ size: 'small', className: 'min-h-0! min-w-0! px-1.5! text-xs' } as const) : {};
  const hasLinks = useShows('course-links');
  const hasAllCards =
    isCompact || network === undefined || network.nodes.filter(({ kind }) => kind === 'card').length === hosts.length;
  // A small toolbar has room for two of All nodes, Ring and Undo.
  const offersRing = frame.stage.isReduced === true && (hasAllCards || lastFault === undefined);
  const lastChange = view.ring.changes.at(-1);
  // Regions add two buttons, which would push Undo under the guarantees in the opposite corner.
  const wrapping = hasRegions && !isSmall ? '@max-5xl:max-w-[calc(100%-12rem)] @max-5xl:flex-wrap gap-y-0' : '';

  return (
    <div
      data-controls=""
      className={`absolute flex! ${wrapping} ${isSmall ? 'top-1 left-1 gap-1' : 'top-2.5 left-3 gap-1.5'} ${isCompact ? `flex-col ${isFull ? 'w-19' : ''}` : ''}`}
    >
      {hasTrafficButton && <TrafficButton {...look} />}
      {mayCut && (isFull || hasCuts) && (
        <Button {...look} aria-label={healLabel(view)} disabled={disabled || !hasCuts} onClick={() => void healAll()}>
          Heal
        </Button>
      )}
      {isFull && mayCut && !(hasRegions && isSmall) && (
        <Button {...look} disabled={disabled} onClick={() => openDialog('partition')}>
          Partition
        </Button>
      )}
      {isFull && mayChangeRing && !(hasRegions && isSmall) && (
        <Button {...look} disabled={disabled} onClick={() => openDialog('add-node')}>
          Add node
        </Button>
      )}
      {isFull && !hasAllCards && !hasRegions && (
        <Menu align="start" trigger={<Button {...look}>All nodes</Button>}>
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
      {isFull && (hasRegions || offersRing || network === undefined) && !isCompact && mode !== 'heat' && (
        <Button {...look} aria-label="Show the hash ring" onClick={() => onEnlarge(true)}>
          {isSmall ? 'Ring' : 'Hash ring'}
        </Button>
      )}
      {mode === 'heat' && (
        <Button {...look} aria-label="Show the grid" onClick={() => onEnlarge(false)}>
          Grid
        </Button>
      )}
      {(lastFault !== undefined || (hasWrite && hasTrafficButton && isFull && !isSmall)) && (
        <Button
          {...look}
          look="quiet"
          title={undoText}
          aria-label={undoText}
          disabled={disabled}
          onClick={() => void undoLastFault()}
        >
          {!isSmall && <Undo2 aria-hidden size="1rem" />}
          {isCompact ? (
            'Undo'
          ) : (
            <span className={`truncate ${isSmall ? 'max-w-[clamp(2rem,100cqw_-_21rem,8rem)]' : 'max-w-44'}`}>
              {undoText}
            </span>
          )}
        </Button>
      )}
      {isFull && !isSmall && lastChange !== undefined && (
        <p className="pointer-events-none self-center text-xs text-ink-2 @max-5xl:sr-only">
          Last ring change: {describeRingChange(lastChange, true)}.
        </p>
      )}
    </div>
  );
}

function healLabel({ nodes, links }: ClusterView): string {
  if (links.cut.size === 0) return 'Heal: no link is cut';
  if (isLargeCluster(nodes.size)) return 'heal all links'; // counting them would slow every refresh

  const pairs = new Set([...links.cut.values()].map(({ from, to }) => [from, to].sort().join(' ')));
  return `heal ${countOf(pairs.size, 'link')}`;
}
