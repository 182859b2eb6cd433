// Banner shown when the lab is stalled, failed, closed or owned by another tab, when a node's assertion has failed, or
// when the saved cluster could not be opened.

import { Eye, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { standInReasonOf } from '#simulator/lab/browser-session/page-lab.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { reloadPage } from '../browser/address';
import { showError } from '../browser/toast';
import { Button } from '../components/button';
import { useLab, useViewSelector } from '../context/lab-context';
import { usePage } from '../context/page-context';
import { useUndoState } from '../state/action-history';
import { openDialog } from '../state/ui-store';

const PHASE_TITLES = {
  stalled: 'The lab has stalled',
  failed: 'The lab has stopped',
  closed: 'The lab is closed',
} as const;

export function StatusBanner({ canShare = false }: { readonly canShare?: boolean }) {
  const standInReason = standInReasonOf(useLab());
  const phase = useViewSelector((_, status) => status.phase);
  const problem = useViewSelector((_, status) => status.problem);
  const unsaved = useViewSelector((_, status) => status.unsaved);
  const noDisks = useViewSelector(({ view }, { executor }) =>
    executor === 'workers' ? allCrashedReason(view) : undefined,
  );
  const broken = useViewSelector(({ view }) => findBrokenNode(view));
  const { watching, replacing, takeOver } = usePage();
  const isRewinding = useUndoState((undo) => undo.isRewinding);
  if (phase === 'closed' && (replacing || isRewinding)) return null;
  if (phase !== 'open') {
    return (
      <ErrorBanner
        title={PHASE_TITLES[phase]}
        problem={problem}
        advice="You can still inspect the run up to this point."
      >
        <Button onClick={reloadPage}>Reload</Button>
        <Button onClick={() => openDialog('new-cluster')}>New cluster…</Button>
      </ErrorBanner>
    );
  }
  if (broken !== undefined) {
    return (
      <ErrorBanner title={`${broken.node} has stopped`} problem="Cause:" advice={`${broken.reason}.`}>
        {canShare && <Button onClick={() => openDialog('share')}>Share this run…</Button>}
      </ErrorBanner>
    );
  }
  if (standInReason !== undefined) {
    return (
      <ErrorBanner title="This is a Simulation, which a reload discards" problem={standInReason} advice="">
        <Button onClick={() => openDialog('new-cluster')}>New cluster…</Button>
      </ErrorBanner>
    );
  }
  if (noDisks !== undefined) return <AllNodesCrashedBanner reason={noDisks} />;
  if (unsaved === undefined && !watching) return null;
  const Icon = unsaved === undefined ? Eye : TriangleAlert;
  return (
    <div className={`${BANNER_CLASS} border-line bg-raised`}>
      <Icon aria-hidden size="1rem" className="shrink-0 text-ink-2" />
      <p role="status" className="min-w-0 flex-1 basis-64">
        {unsaved === undefined
          ? 'You are watching another tab’s cluster. Actions are disabled here.'
          : `A reload will restore only the stored data, not the cluster’s current state. ${unsaved}`}
      </p>
      {unsaved === undefined && takeOver !== undefined && <Button onClick={() => void takeOver()}>Take over</Button>}
    </div>
  );
}

const BANNER_CLASS = 'flex flex-wrap items-center gap-x-3 gap-y-1 border-b px-4 py-2';

/** `children` are the banner's buttons. */
const ErrorBanner = ({
  title,
  problem,
  advice,
  children,
}: Record<'title' | 'problem' | 'advice' | 'children', ReactNode>) => (
  <div className={`${BANNER_CLASS} border-bad bg-panel`}>
    <TriangleAlert aria-hidden size="1rem" className="shrink-0 text-bad" />
    <p role="alert" className="min-w-0 flex-1 basis-64">
      <strong className="font-semibold text-bad">{title}.</strong> {problem}{' '}
      <span className="text-ink-2">{advice}</span>
    </p>
    {children}
  </div>
);

const findBrokenNode = ({ nodes }: ClusterView) =>
  [...nodes.values()].find(({ state, crashCode }) => state === 'crashed' && crashCode === 'broken-invariant');

/** Returns a crash reason if every node has crashed, otherwise undefined. */
function allCrashedReason(view: ClusterView): string | undefined {
  const nodes = [...view.nodes.values()];
  if (nodes.length === 0 || nodes.some(({ state }) => state !== 'crashed')) return undefined;
  return nodes.find(({ reason }) => reason !== undefined)?.reason ?? 'reason unknown';
}

/** Offers the in-process simulation when all nodes have crashed, typically because browser storage is unavailable. */
function AllNodesCrashedBanner({ reason }: { readonly reason: string }) {
  const lab = useLab();
  const { runAsSimulation } = usePage();
  const simulate = () => runAsSimulation({ ...lab.config, nodes: [...lab.config.nodes] }, lab.seed).catch(showError);
  const advice =
    'A Simulation still works, with empty disks in memory. This cluster’s disks are kept, and a reload returns to it.';
  return (
    <ErrorBanner title="Every node has crashed" problem={reason} advice={advice}>
      <Button look="primary" onClick={() => void simulate()}>
        Run as Simulation
      </Button>
      <Button onClick={reloadPage}>Reload</Button>
    </ErrorBanner>
  );
}
