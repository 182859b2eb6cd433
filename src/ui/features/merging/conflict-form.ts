// State of the "Debug a conflict" form, and parsing of the text that the user pastes or drops into it.
import { create } from 'zustand';
import { parseMergeCheck } from '../../../analysis/merging/checker/check-input';
import type { ConflictExample } from '../../../analysis/merging/examples';
import { type Conflict, isObject } from '../../../analysis/merging/model/field';
import { LabError } from '../../../base/lab-error';
import { parseJsonFile } from '../../../base/text/json-text';
import { detectDatabaseExport } from '../../../interop/data/database-export';

export interface ConflictForm {
  readonly base: string;
  readonly siblings: readonly string[];
  readonly model: string;
  /** The merge function's source. Undefined means that the function generated from the data model is used. */
  readonly code: string | undefined;
  /** Tells the user which key and format the last import read. */
  readonly note: string;
}

/** The form's state. It outlives the dialog, so that the user can open a counterexample and come back. */
export const useConflictForm = create<ConflictForm>()(() => ({
  base: '',
  siblings: ['', ''],
  model: '',
  code: undefined,
  note: '',
}));

/** The word that the user types in place of a deleted sibling's JSON. */
const DELETED = 'deleted';

const toBaseAndSiblingFields = (base: unknown, siblings: readonly unknown[]) => ({
  base: JSON.stringify(base) ?? '',
  siblings: siblings.map((sibling) => JSON.stringify(sibling) ?? DELETED),
});

export const formFromExample = ({ base, siblings, model, mergeFunction }: ConflictExample): ConflictForm => ({
  ...toBaseAndSiblingFields(base, siblings),
  model: Object.keys(model).length === 0 ? '' : JSON.stringify(model, undefined, 2),
  code: mergeFunction || undefined,
  note: '',
});

const readJson = (text: string, name: string): unknown => parseJsonFile(text, 'bad-json', `Cannot read ${name}`).value;

/** Returns undefined until two siblings are filled in. Throws LabError if a field is invalid. */
export function readConflict(baseText: string, siblingTexts: readonly string[]): Conflict | undefined {
  const value = baseText.trim() === '' ? undefined : readJson(baseText, 'the base');
  const values = siblingTexts.flatMap((text, i) =>
    text.trim() === '' ? [] : [text.trim() === DELETED ? undefined : readJson(text, `sibling ${i + 1}`)],
  );
  if (values.length < 2) return undefined;
  const { base, siblings } = parseMergeCheck({
    base: withoutCouchMetadata(value),
    siblings: values.map(withoutCouchMetadata),
    mergeFunction: '',
  });
  return { base, siblings };
}

/** Strips `_id`, `_rev` and other metadata from a pasted CouchDB revision, as a file import does. */
function withoutCouchMetadata(value: unknown): unknown {
  if (!isObject(value) || typeof value._rev !== 'string') return value;
  const { _id, _rev, _revisions, _conflicts, _deleted, ...content } = value;
  return _deleted === true ? undefined : content;
}

/**
 * Reads a whole conflict: a `check-merge` file, CouchDB leaves or Riak siblings. Returns undefined for any other text.
 * Throws LabError if the text is in one of these formats but invalid.
 */
export function importConflict(text: string): Partial<ConflictForm> | undefined {
  if (/"siblings"\s*:/.test(text)) {
    const file = readJson(text, 'the conflict');
    if (
      isObject(file) &&
      'siblings' in file &&
      ('base' in file || 'mergeFunction' in file || Object.keys(file).length === 1)
    )
      return formFromExample(parseMergeCheck({ mergeFunction: '', ...file }));
  }
  const file = detectDatabaseExport(text);
  if (file === undefined) return undefined;
  const conflicts = file.conflicts?.() ?? [];
  const [conflict] = conflicts;
  if (conflict === undefined) return undefined;
  const { key, base, siblings, notes } = conflict;
  if (siblings.some((value) => value instanceof Uint8Array))
    throw new LabError('bad-data', 'A sibling is binary. Merge functions take only JSON and text.');
  const note = [
    `Read "${key}" as ${file.format}.`,
    ...(conflicts.length > 1 ? [`It is the first of ${conflicts.length} keys with siblings.`] : []),
    ...notes,
    ...(base === undefined ? ['Add the base if you have it.'] : []),
  ];
  return { ...toBaseAndSiblingFields(base, siblings), model: '', note: note.join(' ') };
}
