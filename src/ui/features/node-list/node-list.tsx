// Lists the nodes with their status and actions.

import { Plus, Scissors } from 'lucide-react';
import { lazyComponent, prefetchedComponent } from '../../browser/lazy-component';
import { Button } from '../../components/button';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useCanAct } from '../../context/page-context';
import { useIsFirstScreen } from '../../context/use-first-screen';
import { datacenterNames } from '../../selectors/datacenters';
import { useLastFault } from '../../state/fault-history';
import { openDialog, useUiStore } from '../../state/ui-store';
import { NodeRow } from './node-row';

const DatacenterRows = lazyComponent(async () => (await import('./datacenter-rows')).DatacenterRows);
const LastRingChange = prefetchedComponent(async () => (await import('../membership/ring-change-card')).LastRingChange);

const MAX_NODES = 100;
/** Above this node count rows are compact, so that a dozen fit on screen. */
const COMPACT_THRESHOLD = 8;

export function NodeList() {
  const lab = useLab();
  const { healAll, undoLastFault } = useActions();
  const nodes = useNodes({ withRemoved: true });
  const listed = nodes.slice(0, MAX_NODES);
  const datacenters = datacenterNames(lab.config);
  const canAct = useCanAct();
  const isFirstScreen = useIsFirstScreen();
  const isCramped = false as boolean; // full rows would leave too little room for the latest request
  const lastFault = useLastFault(lab);
  const cuts = useViewSelector(({ view }) => countCutLinks(view.links.cut.values()));
  return (
    <section
      aria-label="Nodes"
      className={`flex max-h-[48%] flex-col border-t border-line max-sm:max-h-none max-sm:shrink-0 ${isCramped ? 'min-h-28 py-1' : 'min-h-44 pt-3 pb-2'}`}
    >
      <div className="flex min-h-6 items-center gap-3 px-3.5">
        <h2 className="flex-1 text-xs font-semibold tracking-wider text-ink-2 uppercase">Nodes</h2>
        {lastFault !== undefined && (
          <Button look="link" disabled={!canAct} title={`Undo: ${lastFault}`} onClick={() => void undoLastFault()}>
            undo
          </Button>
        )}
        {cuts > 0 && (
          <Button look="link" disabled={!canAct} onClick={() => void healAll()}>
            heal {cuts === 1 ? '1 link' : `${cuts} links`}
          </Button>
        )}
      </div>
      <ul className="mt-1 min-h-0 overflow-auto px-2">
        {datacenters.length > 1
          ? datacenters.map((dc) => <DatacenterRows key={dc} dc={dc} nodes={listed} />)
          : listed.map((node) => (
              <NodeRow key={node} node={node} compact={isCramped || nodes.length > COMPACT_THRESHOLD} />
            ))}
        {nodes.length > MAX_NODES && (
          <li className="px-1.5 py-1 text-ink-2">
            and {nodes.length - MAX_NODES} more: find them in the command palette (Ctrl K)
          </li>
        )}
      </ul>
      {!isFirstScreen && <NodeListFooter />}
    </section>
  );
}

/** Counts the links that are cut in at least one direction. */
const countCutLinks = (cuts: Iterable<{ readonly from: string; readonly to: string }>): number =>
  new Set([...cuts].map(({ from, to }) => (from < to ? `${from} ${to}` : `${to} ${from}`))).size;

/** Buttons to add a node or partition the network, and a summary of the last ring change. */
function NodeListFooter() {
  const canAct = useCanAct();
  // Beside any other view, the ring moves into this column and leaves no room for the summary.
  const hasRoom = useUiStore((ui) => ui.stage === 'ring');
  return (
    <div className="px-3.5 pt-1">
      <Button look="quiet" size="small" className="-ml-2" disabled={!canAct} onClick={() => openDialog('add-node')}>
        <Plus aria-hidden size="0.875rem" /> add node
      </Button>
      <Button look="quiet" size="small" disabled={!canAct} onClick={() => openDialog('partition')}>
        <Scissors aria-hidden size="0.875rem" /> partition
      </Button>
      {hasRoom && <LastRingChange />}
    </div>
  );
}
