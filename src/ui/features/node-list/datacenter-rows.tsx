// One datacenter in the node list: a heading with actions on all its nodes, followed by those nodes.
import type { NodeId } from '../../../base/ids';
import { ignoreDoubleClick } from '../../browser/single-click';
import { Button } from '../../components/button';
import { useActions, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { hasLiveNode, isDatacenterIsolated, nodesOfDatacenter } from '../../selectors/datacenters';
import { NodeRow } from './node-row';

export function DatacenterRows({ dc, nodes }: { readonly dc: string; readonly nodes: readonly NodeId[] }) {
  const actions = useActions();
  const canAct = useCanAct();
  const members = useViewSelector(({ view }) => nodesOfDatacenter(view, dc).join(' ')).split(' ');
  const isolated = useViewSelector(({ view }) => isDatacenterIsolated(view, dc));
  const isLive = useViewSelector(({ view }) => hasLiveNode(view, dc));
  const actionButton = (verb: string, act: (dc: string) => Promise<void>) => (
    <Button
      look="quiet"
      size="tiny"
      disabled={!canAct}
      aria-label={`${verb} datacenter ${dc}`}
      onClick={ignoreDoubleClick(() => void act(dc))}
    >
      {verb.toLowerCase()}
    </Button>
  );
  return (
    <>
      <li className="flex items-center gap-1 border-b border-line pl-1.5 not-first:mt-1.5">
        <span className="truncate font-semibold" title={`Datacenter ${dc}`}>
          {dc}
        </span>
        <span className="flex-1 text-xs text-bad">{isLive ? isolated && 'isolated' : 'down'}</span>
        {isolated ? actionButton('Heal', actions.healDatacenter) : actionButton('Isolate', actions.isolateDatacenter)}
        {isLive ? actionButton('Kill', actions.killDatacenter) : actionButton('Start', actions.startDatacenter)}
      </li>
      {nodes
        .filter((node) => members.includes(node))
        .map((node) => (
          <NodeRow key={node} node={node} compact />
        ))}
    </>
  );
}
