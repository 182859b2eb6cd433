// The actions on the whole cluster, in the picture's top left corner. The small ring has only Heal, except in Traffic.

import { Undo2 } from 'lucide-react';
import { Fragment } from 'react';
import type { NodeId } from '../../../../base/ids';
import type { ClusterView } from '../../../../trace/views/views';
import { Button } from '../../../components/button';
import { Menu } from '../../../components/menu';
import { ClusterActionMenuItem, MenuItem } from '../../../components/menu-item';
import { useActions, useLab } from '../../../context/lab-context';
import { useCanAct } from '../../../context/page-context';
import { TrafficButton } from '../../../features/laboratory/traffic/traffic-button';
import { countText } from '../../../format/numbers';
import { datacenterNames, hasLiveNode, isDatacenterIsolated } from '../../../selectors/datacenters';
import { describeRingChange } from '../../../selectors/ring-change-summary';
import { useAllows, useShows } from '../../../session/use-screen';
import { useLastFault } from '../../../state/fault-history';
import { openDialog, useUiStore } from '../../../state/ui-store';
import { useTheme } from '../../common/use-theme';
import type { Network } from '../cards/use-network';
import { isNarrowStage } from '../layout/stage-layout';
import { nodeStatus } from '../scene/node-status';
import type { RingFrame } from '../scene/use-ring-frame';
import type { RingScene } from '../scene/use-ring-scene';

interface RingToolbarProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly network: Network;
  readonly view: ClusterView;
}

const MAX_LISTED_NODES = 100;

export function RingToolbar({ frame: { isCompact, hosts, layout }, scene, network, view }: RingToolbarProps) {
  const lab = useLab();
  const { healAll, undoLastFault } = useActions();
  const disabled = !useCanAct();
  const mayCut = useAllows('cut');
  const mayChangeRing = useAllows('ring');
  const lastFault = useLastFault(lab);
  const cuts = new Set([...view.links.cut.values()].map(({ from, to }) => [from, to].sort().join(' '))).size;

  const isOnSmallRing = useShows('small-ring-toolbar');
  const hasTrafficButton = useShows('traffic-button') && !isCompact;
  const isFull = (!isCompact || isOnSmallRing) && scene.controls === 'all';
  const isSmall = isNarrowStage(layout, useTheme().scale) || isCompact;
  const look = isSmall ? ({ size: 'small', className: 'min-h-0! min-w-0! px-1.5! text-xs' } as const) : {};
  const datacenters = datacenterNames(lab.config);
  const hasAllCards = isCompact || network.nodes.filter(({ kind }) => kind === 'card').length === hosts.length;
  const lastChange = view.ring.changes.at(-1);

  return (
    <div
      data-controls=""
      className={`absolute flex! ${isSmall ? 'top-1 left-1 gap-1' : 'top-2.5 left-3 gap-1.5'} ${isCompact ? `flex-col ${isFull ? 'w-19' : ''}` : ''}`}
    >
      {hasTrafficButton && <TrafficButton {...look} />}
      {mayCut && (isFull || cuts > 0) && (
        <Button
          {...look}
          aria-label={cuts === 0 ? 'Heal: no link is cut' : `heal ${countText(cuts, 'link')}`}
          disabled={disabled || cuts === 0}
          onClick={() => void healAll()}
        >
          Heal
        </Button>
      )}
      {isFull && mayCut && (
        <Button {...look} disabled={disabled} onClick={() => openDialog('partition')}>
          Partition
        </Button>
      )}
      {isFull && mayChangeRing && (
        <Button {...look} disabled={disabled} onClick={() => openDialog('add-node')}>
          Add node
        </Button>
      )}
      {isFull && (datacenters.length > 1 || !hasAllCards) && (
        <Menu align="start" trigger={<Button {...look}>{datacenters.length > 1 ? 'Datacenters' : 'All nodes'}</Button>}>
          <DatacenterItems names={datacenters.length > 1 ? datacenters : []} view={view} />
          <NodeItems nodes={hasAllCards ? [] : hosts} view={view} />
        </Menu>
      )}
      {lastFault !== undefined && (
        <Button
          {...look}
          look="quiet"
          aria-label="undo"
          title={`Undo: ${lastFault}`}
          disabled={disabled}
          onClick={() => void undoLastFault()}
        >
          <Undo2 aria-hidden size="1rem" />
        </Button>
      )}
      {isFull && !isSmall && lastChange !== undefined && (
        <p className="pointer-events-none self-center text-xs text-ink-2 @max-5xl:sr-only">
          Last change: {describeRingChange(lastChange, true)}.
        </p>
      )}
    </div>
  );
}

function DatacenterItems({ names, view }: { readonly names: readonly string[]; readonly view: ClusterView }) {
  const actions = useActions();
  return names.map((dc) => {
    const item = (verb: string, act: (dc: string) => Promise<void>) => (
      <ClusterActionMenuItem onSelect={() => void act(dc)}>{`${verb} datacenter ${dc}`}</ClusterActionMenuItem>
    );
    return (
      <Fragment key={dc}>
        {isDatacenterIsolated(view, dc)
          ? item('Heal', actions.healDatacenter)
          : item('Isolate', actions.isolateDatacenter)}
        {hasLiveNode(view, dc) ? item('Kill', actions.killDatacenter) : item('Start', actions.startDatacenter)}
        <hr className="my-1 border-line last:hidden" />
      </Fragment>
    );
  });
}

/** Selecting a node gives it a card. */
function NodeItems({ nodes, view }: { readonly nodes: readonly NodeId[]; readonly view: ClusterView }) {
  return (
    <>
      {nodes.slice(0, MAX_LISTED_NODES).map((node) => (
        <MenuItem
          key={node}
          hint={nodeStatus(node, view).text}
          onSelect={() => useUiStore.getState().select({ selectedNode: node })}
        >
          {node}
        </MenuItem>
      ))}
      {nodes.length > MAX_LISTED_NODES && (
        <MenuItem hint="Ctrl K" onSelect={() => openDialog('palette')}>
          Find another node…
        </MenuItem>
      )}
    </>
  );
}
