// Fields for the base and the siblings. Each accepts one value or a whole conflict, pasted or dropped.
import { useCallback, useEffect, useState } from 'react';
import { EXAMPLES } from '../../../analysis/merging/examples';
import { LabError, thrownMessage } from '../../../base/lab-error';
import { decodeText } from '../../../base/text/decode-text';
import { Button } from '../../components/button';
import { FileButton, TextArea } from '../../components/fields';
import { formFromExample, importConflict, useConflictForm } from './conflict-form';
import { fitToContent } from './fit-to-content';

const MAX_FILE_MIB = 2;

/** Field 0 is the base; the siblings follow. */
function setField(index: number, text: string): void {
  useConflictForm.setState(({ siblings }) =>
    index === 0 ? { base: text } : { siblings: siblings.toSpliced(index - 1, 1, text) },
  );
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
    if (whole !== undefined) useConflictForm.setState(whole);
    else
      setField((files.length === 1 ? target : undefined) ?? (/\b(base|ancestor)\b/i.test(file.name) ? 0 : free), text);
  }
}

export function ConflictInputs({ error }: { readonly error: string | undefined }) {
  const { base, siblings, note } = useConflictForm();
  const [importError, setImportError] = useState<string>();
  const load = useCallback((files: Iterable<File>, target?: number) => {
    setImportError(undefined);
    loadFiles([...files], target).catch((thrown: unknown) => setImportError(`Import failed: ${thrownMessage(thrown)}`));
  }, []);
  // While the dialog is open, intercept all file drops so that the page's own drop handler does not get them.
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
    setField(index, text);
    try {
      useConflictForm.setState(importConflict(text) ?? {});
    } catch (thrown) {
      setImportError(`Import failed: ${thrownMessage(thrown)}`);
    }
  };
  const fields = [base, ...siblings].map((text, i) => ({ text, label: i === 0 ? 'Base' : `Sibling ${i}` }));
  return (
    // The padding leaves room for a focus ring, which the scrolling area would clip.
    <div className="-m-1 min-h-0 space-y-2 p-1 lg:overflow-y-auto">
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
        <span className="text-ink-2 sm:ml-auto">Examples</span>
        {Object.entries(EXAMPLES).map(([name, example]) => (
          <Button
            key={name}
            size="tiny"
            aria-label={`Load example: ${name}`}
            onClick={() => {
              setImportError(undefined);
              useConflictForm.setState(formFromExample(example));
            }}
          >
            {name}
          </Button>
        ))}
      </div>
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
