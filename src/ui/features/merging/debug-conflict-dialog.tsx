// "Debug a conflict": compares siblings from the user's own store and checks a merge function for them.
import { useMemo } from 'react';
import { ordersWithBase } from '../../../analysis/merging/merge-order';
import { editedPlaces } from '../../../analysis/merging/model/edit-outcomes';
import type { Conflict } from '../../../analysis/merging/model/field';
import { mergeFunctionSourceFor } from '../../../analysis/merging/model-template';
import { thrownMessage } from '../../../base/lab-error';
import { declaredSignature } from '../../../base/text/merge-signature';
import { DialogFrame } from '../../components/dialog-frame';
import { readConflict, useConflictForm } from './conflict-form';
import { ConflictGraph } from './conflict-graph';
import { ConflictInputs } from './conflict-inputs';
import { MergeChecker } from './merge-checker';
import { MergeEditor } from './merge-editor';
import { MergeResults } from './merge-results';
import { ModelEditor, useDataModel } from './model-editor';
import { customMergeResult } from './preview-text';
import { usePreview } from './use-preview';

export function DebugConflictDialog({ onClose }: { readonly onClose: () => void }) {
  const { base, siblings } = useConflictForm();
  const { conflict, error } = useMemo(() => {
    try {
      return { conflict: readConflict(base, siblings) };
    } catch (thrown) {
      return { error: thrownMessage(thrown) };
    }
  }, [base, siblings]);
  return (
    <DialogFrame
      wide="full"
      title="Debug a conflict"
      description="Paste or drop JSON values, CouchDB conflict leaves, Riak siblings or a check-merge file."
      onClose={onClose}
    >
      <ConflictInputs error={error} />
      {conflict !== undefined && <ConflictAnalysis conflict={conflict} />}
    </DialogFrame>
  );
}

function ConflictAnalysis({ conflict }: { readonly conflict: Conflict }) {
  const form = useConflictForm();
  const state = useDataModel(conflict, form.model, (model) => useConflictForm.setState({ model }));
  const { root, model } = state;
  const template = useMemo(() => mergeFunctionSourceFor(root, conflict, model), [root, conflict, model]);
  const orders = useMemo(() => ordersWithBase(conflict), [conflict]);
  const text = form.code ?? template;
  const { preview, retry } = usePreview({ text, orders, root });
  const result = preview?.result;
  const places = useMemo(() => editedPlaces(conflict, result?.ok ? result : undefined), [conflict, result]);
  const setCode = (code: string | undefined) => useConflictForm.setState({ code });
  return (
    <div className="mt-4 grid grid-cols-1 gap-5 border-t border-line pt-4 lg:grid-cols-2">
      <div className="space-y-3">
        <ConflictGraph
          label="Version graph"
          conflict={conflict}
          places={places}
          signature={declaredSignature(text)}
          noResult={result === undefined ? '…' : result.ok ? undefined : 'The function gave no result.'}
        />
        <ModelEditor state={state} />
      </div>
      <div className="space-y-2.5">
        <MergeEditor text={text} template={template} preview={preview} onRetry={retry} onChange={setCode} />
        <MergeResults results={[customMergeResult(preview, [])]} onTake={undefined} />
        <MergeChecker text={text} state={state} preview={preview} onChange={setCode} />
      </div>
    </div>
  );
}
