// The actions on the whole cluster, in the ring's top left corner. The small ring has only Heal, except in Traffic.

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
import { nodeStatus } from '../scene/node-status';
import type { RingFrame, RingScene } from '../scene/use-ring-scene';

interface RingToolbarProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
}

const MAX_LISTED_NODES = 100;

export function RingToolbar({ frame: { cards, hosts }, scene, view }: RingToolbarProps) {
  const lab = useLab();
  const { healAll, undoLastFault } = useActions();
  const disabled = !useCanAct();
  const mayCut = useAllows('cut');
  const mayChangeRing = useAllows('ring');
  const lastFault = useLastFault(lab);
  const cuts = new Set([...view.links.cut.values()].map(({ from, to }) => [from, to].sort().join(' '))).size;

  const isOnSmallRing = useShows('small-ring-toolbar');
  const hasTrafficButton = useShows('traffic-button') && cards !== undefined;
  const isFull = (cards !== undefined || isOnSmallRing) && scene.controls === 'all';
  const isColumn = cards?.kind !== 'columns';
  const look = isColumn ? ({ size: 'small', className: 'min-h-0! px-1! text-xs' } as const) : {};
  const datacenters = datacenterNames(lab.config);
  const withoutCard = isOnSmallRing ? [] : hosts.filter((node) => !scene.slots.has(node));
  const lastChange = view.ring.changes.at(-1);

  return (
    <>
      <div
        data-controls=""
        className={`absolute flex! ${isColumn ? `top-1 left-1 flex-col gap-1 ${isFull ? 'w-19' : ''}` : 'top-2.5 left-3 gap-1.5'}`}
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
        {isFull && (datacenters.length > 1 || withoutCard.length > 0) && (
          <Menu
            align="start"
            trigger={<Button {...look}>{datacenters.length > 1 ? 'Datacenters' : 'All nodes'}</Button>}
          >
            <DatacenterItems names={datacenters.length > 1 ? datacenters : []} view={view} />
            <NodeItems nodes={withoutCard.length > 0 ? hosts : []} view={view} />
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
      </div>
      {isFull && !isColumn && lastChange !== undefined && (
        <p className="pointer-events-none absolute bottom-0.5 left-3 text-xs text-ink-2">
          Last change: {describeRingChange(lastChange, true)}.
        </p>
      )}
    </>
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
