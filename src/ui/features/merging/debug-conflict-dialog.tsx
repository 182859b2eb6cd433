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

const SIDE_BY_SIDE =
  'lg:h-[calc(min(90dvh,52rem)-6.5rem)] lg:grid-cols-[minmax(0,2fr)_minmax(0,3fr)] lg:grid-rows-[fit-content(42%)_minmax(0,1fr)]';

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
      {/* On a wide screen the inputs and the result scroll separately, so that the code stays in view. */}
      <div className={`grid grid-cols-1 gap-x-5 gap-y-3 ${conflict === undefined ? '' : SIDE_BY_SIDE}`}>
        <ConflictInputs error={error} />
        {conflict !== undefined && <ConflictAnalysis conflict={conflict} />}
      </div>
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
    <>
      <div className="space-y-2 lg:row-start-2 lg:overflow-y-auto">
        <MergeEditor text={text} template={template} preview={preview} onRetry={retry} onChange={setCode} />
      </div>
      <div className="relative space-y-3 border-line lg:col-start-2 lg:row-span-2 lg:row-start-1 lg:overflow-y-auto lg:border-l lg:pl-5">
        <MergeChecker text={text} state={state} preview={preview} onChange={setCode} />
        <h3 className="font-semibold">Your conflict</h3>
        <ConflictGraph
          label="Version graph"
          conflict={conflict}
          places={places}
          signature={declaredSignature(text)}
          noResult={result === undefined ? '…' : result.ok ? undefined : 'The function gave no result.'}
        />
        <MergeResults results={[customMergeResult(preview, [])]} onTake={undefined} />
        <ModelEditor state={state} />
      </div>
    </>
  );
}
