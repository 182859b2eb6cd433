// "Debug a conflict", at `#debug-conflict`: the user's data and merge function beside what the function does with them.

import { useEffect, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { currentHash, onHashChange, replaceHash } from '#laboratory/browser/address.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { PageHeader } from '#laboratory/components/page-header.tsx';
import { decodeLinkParameter } from '#simulator/lab/runs/run-link.ts';
import { CONFLICT_PARAMETER } from '../conflicts/checker/conflict-link';
import { BackLink } from './back-link';
import { CodePane, ModuleSummary } from './code-pane';
import { ConflictDetails } from './conflict-details';
import { formFromFile, loadForm, replaceForm } from './conflict-form';
import { useIsListed } from './conflict-import';
import { ConflictInputs } from './conflict-inputs';
import { ConflictList } from './conflict-list';
import { ConflictResult } from './conflict-result';
import { ModelEditor } from './model-editor';
import { linkedToken } from './node-module';
import { DEBUG_CONFLICT_ROUTE } from './routes';
import { ShareButton } from './share-button';
import { useDebugger } from './use-debugger';

/** Opens the conflict in the address, and removes it from there, so that a reload keeps the edits made since. */
function openLinkedConflict(): void {
  const hash = currentHash();
  if (!hash.startsWith(`${DEBUG_CONFLICT_ROUTE}&`) || linkedToken() !== undefined) return;

  replaceHash(DEBUG_CONFLICT_ROUTE);
  try {
    const file = decodeLinkParameter(CONFLICT_PARAMETER, hash);
    if (file !== undefined) replaceForm(formFromFile(JSON.parse(file)));
  } catch (thrown) {
    toast.error(thrownMessage(thrown), { duration: Number.POSITIVE_INFINITY, closeButton: true });
  }
}

/** The user edits a module in their own editor, so its column goes to the table. */
const COLUMNS = {
  pasted: 'lg:grid-cols-[minmax(0,2.7fr)_minmax(0,4.8fr)_minmax(0,6.5fr)]',
  module: 'lg:grid-cols-[minmax(0,3.5fr)_minmax(0,10.5fr)]',
};

const COLUMNS_WITH_LIST = {
  pasted: 'lg:grid-cols-[minmax(0,4.3fr)_minmax(0,3.7fr)_minmax(0,6fr)]',
  module: 'lg:grid-cols-[minmax(0,5.5fr)_minmax(0,8.5fr)]',
};

export const loadConflictPage = () => loadForm().then(() => ConflictPage);

function ConflictPage() {
  useEffect(() => {
    openLinkedConflict();
    return onHashChange(openLinkedConflict);
  }, []);

  const state = useDebugger();
  /** `as given`, `swapped`, `counterexample`, or a row's key. */
  const [selected, select] = useState('as given');
  const { node, modelState, draftInput } = state;
  const isListed = useIsListed();
  const columns = isListed ? COLUMNS_WITH_LIST : COLUMNS;

  return (
    <div className="flex h-full flex-col bg-panel">
      <PageHeader title="Debug a conflict">
        <h1 className="mr-auto font-semibold">Debug a conflict</h1>
        {node === undefined && <ShareButton work={state.work} />}
        <BackLink state={state} />
      </PageHeader>
      <main
        className={`flex min-h-0 flex-1 flex-col lg:grid lg:grid-rows-[minmax(0,1fr)_fit-content(32%)] ${node ? columns.module : columns.pasted}`}
      >
        <ConflictResult state={state} selected={selected} onSelect={select} />
        <div className="min-h-0 overflow-y-auto lg:contents">
          <div
            className={`relative border-line p-3 lg:col-start-1 lg:row-span-2 lg:row-start-1 lg:overflow-y-auto lg:border-r ${isListed ? 'flex flex-col gap-1 pb-1' : 'space-y-2'}`}
          >
            {node?.status && <ModuleSummary status={node.status} run={state.run} />}
            <ConflictList node={node} />
            <ConflictInputs draftInput={draftInput} hasExamples={node === undefined} />
            <ModelEditor state={modelState} />
          </div>
          {node === undefined && <CodePane state={state} />}
          <ConflictDetails state={state} selected={selected} onSelect={select} />
        </div>
      </main>
    </div>
  );
}
