// Opens a key's siblings in the conflict debugger.

import { navigate } from '#laboratory/browser/address.ts';
import { openResolveDialog } from '#laboratory/state/clients.ts';
import { shownRun, useRuns } from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { findKeyAncestry, type SiblingAncestry } from '#simulator/analysis/siblings/common-ancestor.ts';
import type { ObservableLab, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { commonAncestors } from '#simulator/trace/projections/version-graph.ts';
import type { Conflict } from '../conflicts/model/field';
import { type ClusterConflict, setClusterConflict } from './cluster-conflict';
import { formFromExample, loadForm, replaceForm, useConflictForm } from './conflict-form';
import { useMergeFunctionDraft } from './merge-function-draft';
import { DEBUG_CONFLICT_ROUTE } from './routes';

/** Builds the conflict from the siblings' ancestry if it is known, because a read's values omit the tombstones. */
export function conflictFromRead(values: readonly PlainValue[], ancestry: SiblingAncestry | undefined): Conflict {
  const length = Math.max(2, values.length, 1 + (ancestry?.order.rest.length ?? 0));
  return { base: ancestry?.base, siblings: Array.from({ length }, (_, i) => values[i]) } as Conflict;
}

function nameVersions(
  lab: ObservableLab,
  key: string,
  ids: readonly string[],
): Pick<ClusterConflict, 'baseLabel' | 'sides'> {
  const known = lab.trace.latest().versions.get(key)?.versions;
  const versions = ids.flatMap((id) => known?.get(id) ?? []);
  if (known === undefined || versions.length < ids.length) return { baseLabel: undefined, sides: [] };

  const [ancestor = '', another] = commonAncestors(
    ids.map((id) => [id]),
    known,
  );
  const hasOwnClients = new Set(versions.flatMap(({ client }) => client ?? [])).size === versions.length;
  return {
    baseLabel: another === undefined ? known.get(ancestor)?.label : undefined,
    sides: versions.map(({ id, label, client }) => ({ id, label, name: (hasOwnClients && client) || label })),
  };
}

/** `ids` are the versions that the conflict's siblings are, in the same order. */
export async function debugConflict(
  lab: ObservableLab,
  key: string,
  conflict: Conflict,
  ids: readonly string[],
): Promise<void> {
  await loadForm();

  const draft = useMergeFunctionDraft.getState();
  const code = lab.config.mergeFunction ? lab.config : { mergeFunction: draft.text, ...draft.options };
  const { mergeFunction, mergeCall: call, mergeImports: imports } = code;
  const note = `These are the siblings of "${key}" on the cluster.`;
  replaceForm({ ...formFromExample({ ...conflict, model: {}, mergeFunction, call, imports }), note });

  const { generation, base, siblings } = useConflictForm.getState();
  const runs = useRuns.getState();
  setClusterConflict({
    source: { run: runs.shown, lab },
    runName: shownRun(runs)?.name,
    key,
    generation,
    texts: [base, ...siblings],
    values: conflict.siblings.flatMap((value) => JSON.stringify(value) ?? []),
    ...nameVersions(lab, key, ids),
  });
  useUiStore.getState().choose({ dialog: undefined });
  navigate(DEBUG_CONFLICT_ROUTE);
}

/** If the page no longer has the values of the versions `ids`, opens the dialog that reads them from the replicas. */
export function debugVersions(lab: ObservableLab, key: string, ids: readonly string[]): void {
  const ancestry = findKeyAncestry(lab, key, ids);
  if (ancestry === undefined) openResolveDialog({ key });
  else {
    const { base, order } = ancestry;
    const siblings = [order.first, ...order.rest.map(({ sibling }) => sibling)];
    void debugConflict(lab, key, { base, siblings } as Conflict, ids);
  }
}
