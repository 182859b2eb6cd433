// The source of a merge function for a cluster's nodes, with its templates, signature and console output.

import { CRDT_TEMPLATES } from '../../../analysis/merging/examples';
import type { Preview } from '../../../analysis/merging/preview';
import { declaredSignature, SIGNATURES, signatureWarning, withSignature } from '../../../base/text/merge-signature';
import { isChunkError } from '../../browser/chunk-retry';
import { Button } from '../../components/button';
import { Select } from '../../components/fields';
import { CodeEditor } from './code-editor';

interface MergeEditorProps {
  readonly text: string;
  /** The merge function's source as generated from the data model. */
  readonly template: string;
  readonly preview: Preview | undefined;
  /** Receives the edited source, or undefined to go back to the generated template. */
  readonly onChange: (text: string | undefined) => void;
  readonly onRetry: () => void;
}

export function MergeEditor({ text, template, preview, onChange, onRetry }: MergeEditorProps) {
  const error = preview?.result.ok === false ? preview.result.error : undefined;
  const changeText = (next: string) => onChange(next === template ? undefined : next);
  const warning = signatureWarning(text);
  const signature = declaredSignature(text) ?? SIGNATURES[0];

  return (
    <>
      <div className="flex flex-wrap items-center justify-between gap-2">
        <h2 className="font-semibold">Merge function</h2>
        <label className="flex items-center gap-2 text-xs text-ink-2">
          Signature
          <Select
            value={signature}
            options={[...new Set([...SIGNATURES, signature])]}
            onChange={(chosen) => changeText(withSignature(text, chosen))}
            className="h-7"
          />
        </label>
      </div>
      <div className="flex flex-wrap items-center gap-1.5 text-xs">
        <span className="text-ink-2">Templates</span>
        {Object.entries({ 'From the model': template, ...CRDT_TEMPLATES }).map(([name, source]) => (
          <Button key={name} size="tiny" aria-label={`Use template: ${name}`} onClick={() => changeText(source)}>
            {name}
          </Button>
        ))}
      </div>
      <CodeEditor label="Merge function" text={text} mark={error} onChange={changeText} />
      {error && isChunkError(error.message) && <Button onClick={onRetry}>Retry preview</Button>}
      {warning !== undefined && (
        <p role="status" className="text-xs text-warn">
          {warning}
        </p>
      )}
      {Boolean(preview?.logs?.length) && (
        <pre
          role="log"
          aria-label="Console output"
          className="rounded-md bg-raised p-2 text-xs break-all whitespace-pre-wrap"
        >
          {preview?.logs?.join('\n')}
        </pre>
      )}
    </>
  );
}
