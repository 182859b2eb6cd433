// Fields for the base and the siblings. Each accepts one value or a whole conflict, pasted or dropped.
import { useCallback, useEffect, useState } from 'react';
import { EXAMPLES } from '../../../analysis/merging/examples';
import { sideName } from '../../../analysis/merging/model/intended';
import { LabError, thrownMessage } from '../../../base/lab-error';
import { decodeText } from '../../../base/text/decode-text';
import { Button } from '../../components/button';
import { FileButton, Select, TextArea } from '../../components/fields';
import { editForm, formFromExample, importConflict, replaceForm, restoreForm, useConflictForm } from './conflict-form';
import { fitToContent } from './fit-to-content';

const MAX_FILE_MIB = 2;

/** Field 0 is the base; the siblings follow. */
function setField(index: number, text: string): void {
  const { siblings } = useConflictForm.getState();
  editForm(index === 0 ? { base: text } : { siblings: siblings.toSpliced(index - 1, 1, text) });
}

/**
 * Fills the form from files. A single file that holds one value fills field `target`, if given. Otherwise a file named
 * "base" or "ancestor" fills the base, and any other file fills the first empty sibling.
 */
async function loadFiles(files: readonly File[], target?: number): Promise<void> {
  for (const file of files) {
    if (file.size > MAX_FILE_MIB * 2 ** 20)
      throw new LabError('bad-data', `${file.name} is larger than ${MAX_FILE_MIB} MiB. Export a single key.`);
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    const whole = importConflict(text);
    const free = [...useConflictForm.getState().siblings, ''].indexOf('') + 1;
    if (whole !== undefined) replaceForm(whole);
    else
      setField((files.length === 1 ? target : undefined) ?? (/\b(base|ancestor)\b/i.test(file.name) ? 0 : free), text);
  }
}

export function ConflictInputs({ error }: { readonly error: string | undefined }) {
  const { base, siblings, note, replaced } = useConflictForm();
  const [importError, setImportError] = useState<string>();
  const load = useCallback((files: Iterable<File>, target?: number) => {
    setImportError(undefined);
    loadFiles([...files], target).catch((thrown: unknown) => setImportError(`Import failed: ${thrownMessage(thrown)}`));
  }, []);
  // Intercept all file drops, so that the laboratory's drop handler does not get them.
  useEffect(() => {
    const onDrag = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      const field = event.target instanceof HTMLElement ? event.target.dataset.field : undefined;
      if (event.type === 'drop') load(event.dataTransfer.files, field === undefined ? undefined : Number(field));
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'drop'] as const)
      window.addEventListener(type, onDrag, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [load]);
  const onInput = (index: number, text: string) => {
    setImportError(undefined);
    try {
      const whole = importConflict(text);
      if (whole === undefined) setField(index, text);
      else replaceForm(whole);
    } catch (thrown) {
      setField(index, text);
      setImportError(`Import failed: ${thrownMessage(thrown)}`);
    }
  };
  const fields = [base, ...siblings].map((text, i) => ({
    text,
    label: i === 0 ? 'Base' : sideName(i - 1).replace(/./, (first) => first.toUpperCase()),
  }));
  return (
    <div className="space-y-2">
      <p className="text-xs text-ink-2">
        Paste or drop JSON values, CouchDB leaves, Riak siblings or a check-merge file.
      </p>
      <div className="space-y-1.5">
        {fields.map(({ text, label }, i) => (
          <label key={label} className="grid grid-cols-[3.75rem_minmax(0,1fr)] items-baseline text-xs text-ink-2">
            {label}
            <TextArea
              aria-label={label}
              data-field={i}
              ref={(box) => fitToContent(box)}
              rows={1}
              spellCheck={false}
              value={text}
              placeholder={i === 0 ? 'The common ancestor as JSON, if known' : 'JSON, or the word deleted'}
              onChange={(typed) => onInput(i, typed)}
              className="block resize-none py-1.5"
            />
          </label>
        ))}
      </div>
      <div className="flex flex-wrap items-center gap-1.5 text-xs">
        <Button size="tiny" onClick={() => setField(fields.length, '')}>
          Add a sibling
        </Button>
        <FileButton size="tiny" label="Open files" multiple onFiles={load} />
        <div className="ml-auto w-44">
          <Select
            aria-label="Load an example"
            value=""
            options={[['', 'Load an example'], ...Object.keys(EXAMPLES)]}
            onChange={(name) => {
              setImportError(undefined);
              if (EXAMPLES[name] !== undefined) replaceForm(formFromExample(EXAMPLES[name]));
            }}
            className="h-7"
          />
        </div>
      </div>
      {replaced !== undefined && (
        <Button look="link" className="text-xs" onClick={restoreForm}>
          Restore your previous work
        </Button>
      )}
      {note !== '' && (
        <p role="status" className="text-xs break-words text-ink-2">
          {note}
        </p>
      )}
      {(importError ?? error) !== undefined && (
        <p role="alert" className="text-xs break-words text-bad">
          {importError ?? error}
        </p>
      )}
    </div>
  );
}
