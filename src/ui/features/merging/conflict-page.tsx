// "Debug a conflict", at `#debug-conflict`: the user's data and merge function beside what the function does with them.
import { useMemo, useState } from 'react';
import { ordersWithBase } from '../../../analysis/merging/merge-order';
import type { Conflict } from '../../../analysis/merging/model/field';
import { mergeFunctionSourceFor } from '../../../analysis/merging/model-template';
import { thrownMessage } from '../../../base/lab-error';
import { useRemovePlaceholder } from '../../browser/use-remove-shell';
import { Logo } from '../../components/logo';
import { CLUSTER_ROUTE } from '../../state/routes';
import { editForm, readConflict, useConflictForm } from './conflict-form';
import { ConflictInputs } from './conflict-inputs';
import { ConflictResults } from './conflict-results';
import { MergeEditor } from './merge-editor';
import { ModelEditor, useDataModel } from './model-editor';
import { errorText } from './preview-text';
import { type CheckRequest, findBlockingError } from './use-merge-check';
import { usePreview } from './use-preview';

export function ConflictPage() {
  useRemovePlaceholder();
  const generation = useConflictForm((form) => form.generation);
  return (
    <div className="flex h-full flex-col bg-panel">
      <header className="flex min-h-11 shrink-0 items-center gap-x-3 border-b border-line bg-bg px-4 py-1.5">
        <a href={CLUSTER_ROUTE} title="To the cluster">
          <Logo />
        </a>
        <h1 className="font-semibold">Debug a conflict</h1>
        <a href={CLUSTER_ROUTE} className="ml-auto font-medium text-ink-2 hover:text-ink max-sm:hidden">
          Back to the cluster
        </a>
      </header>
      <Workspace generation={generation} />
    </div>
  );
}

const NO_CONFLICT: Conflict = { base: undefined, siblings: [null, null] };

/** Returns `value`, or the last one that was defined. */
function useLastDefined<T>(value: T | undefined): T | undefined {
  const [last, setLast] = useState(value);
  if (value !== undefined && value !== last) setLast(value);
  return value ?? last;
}

function Workspace({ generation }: { readonly generation: number }) {
  const { base, siblings, model: modelText, code } = useConflictForm();
  const typed = useMemo(() => {
    try {
      return { conflict: readConflict(base, siblings) };
    } catch (thrown) {
      return { error: thrownMessage(thrown) };
    }
  }, [base, siblings]);
  const conflict = useLastDefined(typed.conflict) ?? NO_CONFLICT;
  const state = useDataModel(conflict, modelText, (model) => editForm({ model }));
  const { root, model } = state;
  const template = useMemo(() => mergeFunctionSourceFor(root, conflict, model), [root, conflict, model]);
  const text = code ?? template;
  const isReadable = typed.conflict !== undefined && state.error === undefined;
  const request = useMemo((): CheckRequest | undefined => {
    const swapped = { ...conflict, siblings: conflict.siblings.toReversed() };
    const orders = [conflict, swapped].flatMap((one) => ordersWithBase(one).slice(0, 1));
    return isReadable ? { text, orders, root, conflict, model, generation } : undefined;
  }, [isReadable, text, root, conflict, model, generation]);
  const { previewed, retry } = usePreview(request);
  const blocker = previewed && findBlockingError(previewed.preview);
  const shown = useLastDefined(blocker === undefined ? previewed : undefined);
  const problem = isReadable ? blocker && errorText(blocker) : 'The data or its model is incomplete.';
  return (
    <ConflictResults shown={shown} problem={problem}>
      <ConflictInputs error={typed.error} />
      <MergeEditor
        text={text}
        template={template}
        preview={previewed?.preview}
        onRetry={retry}
        onChange={(changed) => changed !== code && editForm({ code: changed })}
      />
      <ModelEditor state={state} />
    </ConflictResults>
  );
}
