// The source of a merge function for a cluster's nodes, with its call, imports, templates and console output.

import { useState } from 'react';
import { ignoredCallsText } from '../../../analysis/merging/checker/report';
import { CRDT_TEMPLATES } from '../../../analysis/merging/examples';
import { IGNORED_IMPORT } from '../../../analysis/merging/ignored-import';
import type { Preview } from '../../../analysis/merging/preview';
import type { ProjectFolder } from '../../../analysis/merging/project-folder';
import { thrownMessage } from '../../../base/lab-error';
import { countOf } from '../../../base/text/count-of';
import { isChunkError } from '../../browser/chunk-retry';
import { Button } from '../../components/button';
import { useMergeFunctionDraft } from '../../state/merge-function-draft';
import { CallField } from './call-field';
import { CodeEditor, ConsoleOutput } from './code-editor';
import { importsFromFolder } from './dropped-folder';
import { ImportActions } from './import-actions';

interface MergeEditorProps {
  readonly text: string;
  /** The merge function's source as generated from the data model. */
  readonly template: string;
  readonly preview: Preview | undefined;
  /** Receives the edited source, or undefined to go back to the generated template. */
  readonly onChange: (text: string | undefined) => void;
  readonly onRetry: () => void;
}

/** Lists the imported files, and offers to supply a missing one. */
function Imports({ text, preview }: Pick<MergeEditorProps, 'text' | 'preview'>) {
  const { options, setOptions } = useMergeFunctionDraft();
  const [note, setNote] = useState('');
  const { mergeImports = {} } = options;
  const { missingImport, ignored = [] } = preview ?? {};
  const paths = Object.keys(mergeImports);

  const openFolder = (folder: ProjectFolder) =>
    importsFromFolder(folder, text, mergeImports).then(
      (read) => {
        setOptions({ mergeImports: read.imports });
        setNote(read.note);
      },
      (thrown: unknown) => setNote(`Cannot read ${folder.name}: ${thrownMessage(thrown)}`),
    );
  const removeAll = () => {
    setOptions({ mergeImports: undefined });
    setNote('');
  };

  return (
    <div className="space-y-1 text-xs wrap-anywhere empty:hidden">
      {missingImport !== undefined && (
        <ImportActions
          path={missingImport}
          onIgnore={() => setOptions({ mergeImports: { ...mergeImports, [missingImport]: IGNORED_IMPORT } })}
          onFolder={(folder) => void openFolder(folder)}
        />
      )}
      {note !== '' && <p role="status">{note}</p>}
      {ignored.length > 0 && <p className="text-warn">{ignoredCallsText(ignored)}</p>}
      {paths.length > 0 && (
        <p title={paths.join('\n')} className="text-ink-2">
          A run with this function also contains {countOf(paths.length, 'imported file')}.{' '}
          <Button look="link" onClick={removeAll}>
            Remove imported files
          </Button>
        </p>
      )}
    </div>
  );
}

export function MergeEditor({ text, template, preview, onChange, onRetry }: MergeEditorProps) {
  const error = preview?.result.ok === false ? preview.result.error : undefined;
  const changeText = (next: string) => onChange(next === template ? undefined : next);
  const { options, setOptions } = useMergeFunctionDraft();
  const unsupported = preview?.unsupported;
  const warning = unsupported
    ? `The sandbox cannot reproduce ${unsupported}, so your program may get another result.`
    : preview?.warning;
  const applyTemplate = (source: string) => {
    changeText(source);
    setOptions({ mergeCall: undefined, mergeImports: undefined });
  };

  return (
    <>
      <h2 className="font-semibold">Merge function</h2>
      <div className="flex flex-wrap items-center gap-1.5 text-xs">
        <span className="text-ink-2">Templates</span>
        {Object.entries({ 'From the model': template, ...CRDT_TEMPLATES }).map(([name, source]) => (
          <Button key={name} size="tiny" aria-label={`Use template: ${name}`} onClick={() => applyTemplate(source)}>
            {name}
          </Button>
        ))}
      </div>
      <CodeEditor label="Merge function" text={text} mark={error} onChange={changeText} />
      <CallField
        run={{ call: preview?.call }}
        typed={options.mergeCall}
        onChange={(mergeCall) => setOptions({ mergeCall })}
      />
      <Imports text={text} preview={preview} />
      {error && isChunkError(error.message) && <Button onClick={onRetry}>Retry preview</Button>}
      {warning !== undefined && (
        <p role="status" className="text-xs text-warn">
          {warning}
        </p>
      )}
      <ConsoleOutput lines={preview?.logs ?? []} />
    </>
  );
}
