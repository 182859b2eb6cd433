// Fields for the base, the siblings and the expected result. A whole conflict can also be pasted or dropped.

import { useCallback, useEffect, useMemo, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { decodeText } from '#base/text/decode-text.ts';
import { getDroppedItems } from '#laboratory/browser/dropped-items.ts';
import { Alert } from '#laboratory/components/alert.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { FileButton, Select } from '#laboratory/components/fields.tsx';
import { versionColours } from '#laboratory/format/version-colours.ts';
import { MAX_DATA_MIB } from '#simulator/interop/data/data-file.ts';
import { rejectBinaryResponse } from '#simulator/interop/data/multipart.ts';
import type { DraftInput } from '../conflicts/copied-test/draft';
import { EXAMPLES } from '../conflicts/examples';
import { sideName } from '../conflicts/model/intended';
import { CodeField } from './code-field';
import {
  editForm,
  editImport,
  formatJson,
  formFromExample,
  longNumberNoteOf,
  openFolder,
  replaceForm,
  restoreForm,
  setExpected,
  useConflictForm,
  useConflictOnCluster,
  useOriginOnCluster,
} from './conflict-form';
import { importConflict, setField, useIsListed } from './conflict-import';
import { DraftDialog } from './draft-dialog';
import { droppedFolder, SOURCE_FILE } from './dropped-folder';
import { versionColumns } from './version-columns';

/** The limit for a file that fills one field. An export may be larger. */
const MAX_FIELD_MIB = 4;

function requireSize({ name, size }: File, maxMib: number): void {
  if (size > maxMib * 2 ** 20)
    throw new LabError('bad-data', `${name} is larger than ${maxMib} MiB. Export fewer keys.`);
}

/** Formatting after a keystroke would move the cursor. */
const formatIfPasted = (text: string, before = ''): string =>
  Math.abs(text.length - before.length) > 1 ? formatJson(text) : text;

/**
 * Fills the form from files. A single file that holds one value fills field `target`, if given. Otherwise a source
 * file fills the editor, a file named "base" or "ancestor" fills the base, and any other the first empty sibling.
 */
async function loadFiles(files: readonly File[], target?: number): Promise<void> {
  for (const file of files) {
    requireSize(file, MAX_DATA_MIB);
    const bytes = new Uint8Array(await file.arrayBuffer());
    rejectBinaryResponse(bytes);
    const text = decodeText(bytes);
    if (SOURCE_FILE.test(file.name) && target === undefined) {
      requireSize(file, MAX_FIELD_MIB);
      const { shownFile } = useConflictForm.getState();
      if (shownFile === '') editForm({ code: text, fileName: file.name, filePath: undefined });
      else editImport(shownFile, text);
      continue;
    }

    const free = [...useConflictForm.getState().siblings, ''].indexOf('') + 1;
    const index = (files.length === 1 ? target : undefined) ?? (/\b(base|ancestor)\b/i.test(file.name) ? 0 : free);
    if (importConflict(text, index === 0)) continue;

    requireSize(file, MAX_FIELD_MIB);
    setField(index, formatJson(text));
  }
}

interface ConflictInputsProps {
  /** The result of the current code and data, if there is one. */
  readonly draftInput: DraftInput | undefined;
  /** An example has its own function, so it is of no use if the function runs in the user's project. */
  readonly hasExamples: boolean;
}

function ExpectedField({ draftInput }: Pick<ConflictInputsProps, 'draftInput'>) {
  const expected = useConflictForm((form) => form.expected);
  const [isDrafting, setDrafting] = useState(false);
  const result = draftInput?.result;
  const returned = result && ('value' in result ? result.value : result.declinedWith);
  const canAccept = draftInput !== undefined && ('value' in draftInput.result || returned !== undefined);
  const accept = canAccept ? () => setExpected(returned, draftInput.conflict) : undefined;
  return (
    <div className="text-xs">
      <p className="flex flex-wrap items-center gap-x-3 font-medium">
        <span className="mr-auto">Expected</span>
        <Button look="link" className="min-h-6" disabled={draftInput === undefined} onClick={() => setDrafting(true)}>
          Draft…
        </Button>
        <Button look="link" className="min-h-6" disabled={accept === undefined} onClick={accept}>
          Accept the result
        </Button>
      </p>
      {isDrafting && draftInput && (
        <DraftDialog
          input={draftInput}
          action="Use as Expected"
          onApprove={setExpected}
          onClose={() => setDrafting(false)}
        />
      )}
      <CodeField
        aria-label="Expected"
        value={expected}
        placeholder="The correct result (optional)"
        onChange={(typed) => editForm({ expected: formatIfPasted(typed, expected) })}
        className="block max-h-[35vh] resize-none py-1.5"
      />
    </div>
  );
}

export function ConflictInputs({ draftInput, hasExamples }: ConflictInputsProps) {
  const { base, siblings, expected, note, replaced } = useConflictForm();
  const isListed = useIsListed();
  const cluster = useConflictOnCluster();
  const isNoteOutdated = useOriginOnCluster() !== cluster;
  const numberNote = useMemo(() => longNumberNoteOf([base, ...siblings, expected]), [base, siblings, expected]);
  const shownNote = [!isNoteOutdated && note, numberNote].filter(Boolean).join(' ');
  const [importError, setImportError] = useState<string>();
  const reportFailure = useCallback((loading: Promise<void>) => {
    setImportError(undefined);
    loading.catch((thrown: unknown) => setImportError(`Import failed: ${thrownMessage(thrown)}`));
  }, []);

  // Intercept all file drops, so that the laboratory's drop handler does not get them.
  useEffect(() => {
    const onDrag = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      if (event.type !== 'drop') return;

      const field = event.target instanceof HTMLElement ? event.target.dataset.field : undefined;
      const directory = getDroppedItems(event.dataTransfer).find((item) => 'isDirectory' in item);
      if (directory !== undefined) reportFailure(droppedFolder(directory).then(openFolder));
      else reportFailure(loadFiles([...event.dataTransfer.files], field === undefined ? undefined : Number(field)));
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'drop'] as const)
      window.addEventListener(type, onDrag, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [reportFailure]);

  const onInput = (index: number, text: string) => {
    setImportError(undefined);
    try {
      if (!importConflict(text, index === 0)) setField(index, text);
    } catch (thrown) {
      setField(index, text);
      setImportError(`Import failed: ${thrownMessage(thrown)}`);
    }
  };

  const columns = versionColumns({ base: undefined, siblings }, cluster, false);
  const fields = [columns.base, ...columns.sides].map(({ name, detail, colour }, i) => ({
    text: i === 0 ? base : (siblings[i - 1] ?? ''),
    // The label changes as the user types over a cluster's version, and the field must keep the focus.
    id: i === 0 ? 'base' : sideName(i - 1),
    label: name,
    colour: versionColours(colour).ink,
    // The call knows a cluster's versions by their positions.
    detail: [detail, cluster && i > 0 && `${sideName(i - 1)} in the call`].filter(Boolean).join(', '),
  }));

  const boxes = (
    <>
      <p className="text-xs text-ink-2">
        Paste or drop JSON, JavaScript literals, console output, CouchDB leaves or Riak siblings.
      </p>
      {replaced.length > 0 && (
        <Button look="link" className="text-xs" onClick={restoreForm}>
          Restore your previous work
        </Button>
      )}
      {shownNote !== '' && (
        <p role="status" className="text-xs break-words text-ink-2">
          {shownNote}
        </p>
      )}
      <div className="space-y-1.5">
        {fields.map(({ id, text, label, colour, detail }, i) => (
          <label key={id} className="block text-xs leading-5">
            <span className="font-semibold" style={{ color: colour }}>
              {label}
            </span>{' '}
            <span className="text-ink-2">{detail}</span>
            <CodeField
              aria-label={label}
              data-field={i}
              value={text}
              placeholder={i === 0 ? 'The common ancestor, if known' : 'A value, or the word deleted'}
              onChange={(typed) => onInput(i, formatIfPasted(typed, text))}
              className="block max-h-[13vh] resize-none py-1.5"
            />
          </label>
        ))}
        <ExpectedField draftInput={draftInput} />
      </div>
    </>
  );

  return (
    <div className="space-y-2">
      {isListed ? (
        <details className="space-y-2">
          <summary className="mb-0 cursor-pointer py-1 font-semibold">Versions and Expected</summary>
          {boxes}
        </details>
      ) : (
        boxes
      )}
      <Alert text={importError} className="text-xs break-words text-bad" />
      {(hasExamples || !isListed) && (
        <div className="flex flex-wrap items-center gap-1.5 text-xs">
          {!isListed && (
            <Button size="tiny" onClick={() => setField(fields.length, '')}>
              Add a sibling
            </Button>
          )}
          <FileButton size="tiny" label="Open files" multiple onFiles={(files) => reportFailure(loadFiles(files))} />
          {hasExamples && (
            <div className="min-w-40 flex-1">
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
          )}
        </div>
      )}
    </div>
  );
}
