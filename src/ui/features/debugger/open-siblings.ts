// Opens a key's siblings in the conflict debugger.
import { findKeyAncestry, type SiblingAncestry } from '../../../conflicts/common-ancestor';
import type { Conflict } from '../../../conflicts/model/field';
import type { ObservableLab, PlainValue } from '../../../lab/api/lab-api';
import { navigate } from '../../browser/address';
import { useMergeFunctionDraft } from '../../state/merge-function-draft';
import { DEBUG_CONFLICT_ROUTE } from '../../state/routes';
import { openDialog, useUiStore } from '../../state/ui-store';
import { formFromExample, loadForm, replaceForm, useConflictForm } from './conflict-form';

/** Builds the conflict from the siblings' ancestry if it is known, because a read's values omit the tombstones. */
export function conflictFromRead(values: readonly PlainValue[], ancestry: SiblingAncestry | undefined): Conflict {
  const length = Math.max(2, values.length, 1 + (ancestry?.order.rest.length ?? 0));
  return { base: ancestry?.base, siblings: Array.from({ length }, (_, i) => values[i]) } as Conflict;
}

export async function debugConflict(lab: ObservableLab, key: string, conflict: Conflict): Promise<void> {
  await loadForm();

  const draft = useMergeFunctionDraft.getState();
  const code = lab.config.mergeFunction ? lab.config : { mergeFunction: draft.text, ...draft.options };
  const { mergeFunction, mergeCall: call, mergeImports: imports } = code;
  const note = `These are the siblings of "${key}" on the cluster.`;
  replaceForm({ ...formFromExample({ ...conflict, model: {}, mergeFunction, call, imports }), note });
  useConflictForm.setState(({ generation }) => ({ clusterGeneration: generation }));
  useUiStore.getState().choose({ dialog: undefined });
  navigate(DEBUG_CONFLICT_ROUTE);
}

/** If the page no longer has the values of the versions `ids`, opens the dialog that reads them from the replicas. */
export function debugVersions(lab: ObservableLab, key: string, ids: readonly string[]): void {
  const ancestry = findKeyAncestry(lab, key, ids);
  if (ancestry === undefined) openDialog('resolve', { selectedKey: key });
  else {
    const { base, order } = ancestry;
    const siblings = [order.first, ...order.rest.map(({ sibling }) => sibling)];
    void debugConflict(lab, key, { base, siblings } as Conflict);
  }
}
