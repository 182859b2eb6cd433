// The way out of the debugger. For a key's siblings, it leads to the Resolve dialog, with the function's result.

import { useEffect } from 'react';
import { navigate, onHashChange } from '#laboratory/browser/address.ts';
import { Button } from '#laboratory/components/button.tsx';
import type { MergeToolResult } from '#laboratory/resolve/resolve-dialog.tsx';
import { openResolveDialog } from '#laboratory/state/clients.ts';
import { CLUSTER_ROUTE } from '#laboratory/state/routes.ts';
import { showRun, useRuns } from '#laboratory/state/runs.ts';
import type { MergeOutcome } from '../conflicts/checker/own-conflict';
import { valueText } from '../conflicts/model/diff';
import type { Conflict } from '../conflicts/model/field';
import { tagOf, toPlain } from '../conflicts/model/tagged';
import { runOf, useClusterConflict } from './cluster-conflict';
import { useOriginOnCluster } from './conflict-form';
import type { DebuggerState } from './use-debugger';

function returnToResolve(run: string, key: string): void {
  // A navigation closes any dialog that is already open.
  const stopListening = onHashChange(() => {
    stopListening();
    if (useRuns.getState().shown !== run) showRun(run);
    openResolveDialog({ key });
  });
  navigate('#'); // unlike the cluster's own address, this one does not switch to the main cluster
}

/** JSON stores a Date as its text, and leaves out an undefined field. Returns the first part that it cannot store. */
function findUnstorablePart(value: Conflict['base']): Conflict['base'] {
  const tag = tagOf(value);
  if (tag === 'undefined' || (tag === 'Date' && toPlain(value) !== 'Invalid Date')) return undefined;
  if (tag !== undefined) return value;
  return typeof value === 'object'
    ? Object.values(value ?? {})
        .map(findUnstorablePart)
        .find(Boolean)
    : undefined;
}

function resultToStore(outcome: MergeOutcome | undefined): MergeToolResult {
  if (outcome === undefined || 'error' in outcome) return { problem: 'The debugger had no merged value' };

  const part = findUnstorablePart(outcome.value);
  if (part !== undefined) return { problem: `Nodes store JSON, which cannot hold ${valueText(part)}` };
  return { value: toPlain(outcome.value) };
}

const EDITED: MergeToolResult = { problem: 'You changed the values in the debugger' };

export function BackLink({ state: { cluster, own, isStale } }: { readonly state: DebuggerState }) {
  const origin = useOriginOnCluster();
  const run = useRuns((runs) => origin && runOf(origin, runs));
  const outcome = isStale ? undefined : own?.results[0];
  useEffect(() => {
    useClusterConflict.setState({ result: origin && (cluster === undefined ? EDITED : resultToStore(outcome)) });
  }, [origin, cluster, outcome]);

  if (origin === undefined || run === undefined)
    return (
      <a href={CLUSTER_ROUTE} className="font-medium text-ink-2 hover:text-ink max-sm:hidden">
        Back to the cluster
      </a>
    );
  return (
    <Button size="small" onClick={() => returnToResolve(run, origin.key)}>
      Back to Resolve
    </Button>
  );
}
