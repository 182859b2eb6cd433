// The way out of the debugger. For a key's siblings, it leads to the Resolve dialog, with the function's result.
import { useEffect } from 'react';
import { hasTags, toPlain } from '../../../conflicts/model/tagged';
import { navigate, onHashChange } from '../../browser/address';
import { Button } from '../../components/button';
import { CLUSTER_ROUTE } from '../../state/routes';
import { labOf, showRun, useRuns } from '../../state/runs';
import { openDialog } from '../../state/ui-store';
import { type ClusterConflict, useClusterConflict } from './cluster-conflict';
import { useConflictForm } from './conflict-form';
import type { DebuggerState } from './use-debugger';

function returnToResolve({ run, key }: ClusterConflict): void {
  // A navigation closes any dialog that is already open.
  const stopListening = onHashChange(() => {
    stopListening();
    if (useRuns.getState().shown !== run) showRun(run);
    openDialog('resolve', { selectedKey: key });
  });
  navigate('#'); // unlike the cluster's own address, this one does not switch to the main cluster
}

export function BackLink({ state: { cluster, own, isStale } }: { readonly state: DebuggerState }) {
  const hasSameSiblings = useConflictForm(({ siblings }) => siblings.every((text, i) => text === cluster?.texts[i]));
  const result = isStale || !hasSameSiblings ? undefined : own?.results[0];
  useEffect(() => {
    // Nodes store only JSON.
    const canStore = result !== undefined && 'value' in result && !hasTags(result.value);
    useClusterConflict.setState({ result: canStore ? { value: toPlain(result.value) } : undefined });
  }, [result]);

  if (cluster === undefined || labOf(cluster.run) !== cluster.lab)
    return (
      <a href={CLUSTER_ROUTE} className="font-medium text-ink-2 hover:text-ink max-sm:hidden">
        Back to the cluster
      </a>
    );
  return (
    <Button size="small" onClick={() => returnToResolve(cluster)}>
      Back to Resolve
    </Button>
  );
}
