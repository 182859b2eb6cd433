// Editor for a custom merge function, with a live preview next to the results of the built-in strategies.

import { useMemo, useState } from 'react';
import type { SiblingAncestry } from '../../../analysis/merging/common-ancestor';
import { ordersWithBase } from '../../../analysis/merging/model/merge-order';
import { mergeFunctionSourceFor } from '../../../analysis/merging/model-template';
import type { PreviewRequest } from '../../../analysis/merging/preview';
import { NODE_JOB } from '../../../analysis/merging/previewer';
import type { PlainValue } from '../../../lab/api/lab-api';
import { Button } from '../../components/button';
import { useActions } from '../../context/lab-context';
import { findResurrected, proposeMerge, resurrectedText } from '../../selectors/merge-proposal';
import { useMergeFunctionDraft } from '../../state/merge-function-draft';
import { useUiStore } from '../../state/ui-store';
import { MergeEditor } from './merge-editor';
import { type MergeResult, MergeResults } from './merge-results';
import { ModelEditor, useDataModel } from './model-editor';
import { conflictFromRead } from './open-siblings';
import { customMergeResult } from './preview-text';
import { usePreview } from './use-preview';

interface MergeWorkbenchProps {
  /** The siblings to merge. They must not contain binary values. */
  readonly siblings: readonly PlainValue[];
  readonly ancestry: SiblingAncestry | undefined;
  /** Called when the user picks a merge result. */
  readonly onTake: (value: PlainValue) => void;
}

export function MergeWorkbench({ siblings, ancestry, onTake }: MergeWorkbenchProps) {
  const { text: draft, options, write } = useMergeFunctionDraft();
  const conflict = useMemo(() => conflictFromRead(siblings, ancestry), [siblings, ancestry]);
  const [modelText, setModelText] = useState('');
  const state = useDataModel(conflict, modelText, setModelText);
  const { root, model } = state;
  const template = useMemo(() => mergeFunctionSourceFor(root, conflict, model), [root, conflict, model]);
  const text = draft ?? template;
  const orders = useMemo(() => ancestry?.orders ?? ordersWithBase(conflict), [ancestry, conflict]);
  const code = useMemo(
    () => ({
      mergeFunction: text,
      mergeCall: options.mergeCall?.trim() || undefined,
      mergeImports: options.mergeImports,
    }),
    [text, options],
  );
  const { previewed, retry } = usePreview(
    NODE_JOB,
    useMemo(() => ({ code, orders, root }), [code, orders, root]),
  );
  const preview = previewed?.preview;
  const result = preview?.result;
  const isMerged = result?.ok === true && result.value !== undefined && ancestry?.base !== undefined;
  const custom = customMergeResult(preview, isMerged ? findResurrected(ancestry.base, siblings, result.value) : []);

  return (
    <section aria-label="Merge function" className="space-y-2.5">
      <MergeEditor text={text} template={template} preview={preview} onChange={write} onRetry={retry} />
      <MergeResults results={[custom, ...builtInMergeResults(siblings, ancestry)]} onTake={onTake} />
      <ModelEditor state={state} />
      <ReplayWithMergeButton code={code} works={result?.ok === true} />
    </section>
  );
}

function builtInMergeResults(
  siblings: readonly PlainValue[],
  ancestry: SiblingAncestry | undefined,
): readonly MergeResult[] {
  const proposal = proposeMerge(siblings, ancestry);
  const { threeWay, union } = proposal;
  const unknown = 'the common ancestor is unknown';
  return [
    {
      name: 'three-way',
      value: threeWay,
      note: threeWay !== undefined ? undefined : ancestry === undefined ? unknown : 'the edits conflict',
    },
    {
      name: 'union',
      value: union,
      note: union === undefined ? 'not possible: scalar values differ' : resurrectedText(proposal),
    },
    {
      name: 'last write',
      value: ancestry?.latest,
      note: ancestry === undefined ? 'unknown' : ancestry.latest === undefined ? 'the key is deleted' : undefined,
    },
  ];
}

interface ReplayWithMergeProps {
  readonly code: PreviewRequest['code'];
  /** Whether the user's merge function succeeds on the current siblings. */
  readonly works: boolean;
}

function ReplayWithMergeButton({ code, works }: ReplayWithMergeProps) {
  const { branchWith } = useActions();
  const choose = useUiStore((ui) => ui.choose);
  const write = useMergeFunctionDraft((draft) => draft.write);
  const replayWithMerge = () => {
    write(code.mergeFunction);
    choose({ dialog: undefined });
    void branchWith({ conflicts: 'merge', versioning: 'dotted', ...code }, 'with your merge function');
  };
  return (
    <div className="flex flex-wrap items-center gap-2">
      <Button
        disabled={!works}
        onClick={replayWithMerge}
        title="Replays your commands in a branch whose nodes use this merge function"
      >
        Replay with this function
      </Button>
    </div>
  );
}
