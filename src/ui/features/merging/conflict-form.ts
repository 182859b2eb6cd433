// The saved state of the "Debug a conflict" form, and parsing of the text that the user pastes or drops into it.
import { z } from 'zod';
import { create } from 'zustand';
import { parseMergeCheck } from '../../../analysis/merging/checker/check-input';
import type { ConflictExample } from '../../../analysis/merging/examples';
import { type Conflict, isObject } from '../../../analysis/merging/model/field';
import { sideName } from '../../../analysis/merging/model/intended';
import type { ModelSpec } from '../../../analysis/merging/model/model-spec';
import { LabError } from '../../../base/lab-error';
import { parseJsonFile } from '../../../base/text/json-text';
import { detectDatabaseExport } from '../../../interop/data/database-export';
import { readStored, writeStored } from '../../browser/local-storage';

const STORAGE_KEY = 'ringside.conflict';

const formSchema = z.object({
  base: z.string(),
  siblings: z.array(z.string()).min(2),
  model: z.string(),
  /** The merge function's source. Undefined means that the function generated from the data model is used. */
  code: z.string().optional(),
  /** Tells the user which key and format the last import read. */
  note: z.string(),
});
type ConflictForm = z.output<typeof formSchema>;

/** A cart whose merge is a union, so a removed item comes back. */
const STARTER: ConflictForm = {
  base: '{"items":["jam","tea"]}',
  siblings: ['{"items":["jam"]}', '{"items":["jam","oil","tea"]}'],
  model: '',
  code: `(base, [local, remote]) => ({
  items: [...new Set([...local.items, ...remote.items])].sort(),
});`,
  note: '',
};

interface FormState extends ConflictForm {
  /** Counts the times that the whole form was replaced. */
  readonly generation: number;
  /** The user's work before an example, a file or a key's siblings replaced it. */
  readonly replaced: ConflictForm | undefined;
  /** True if the form holds anything that the user typed. */
  readonly isEdited: boolean;
}

const stored = readStored(STORAGE_KEY, formSchema);

export const useConflictForm = create<FormState>()(() => ({
  ...(stored ?? STARTER),
  generation: 0,
  replaced: undefined,
  isEdited: stored !== undefined,
}));

useConflictForm.subscribe((state) => writeStored(STORAGE_KEY, formSchema.parse(state)));

export const editForm = (change: Partial<ConflictForm>): void =>
  useConflictForm.setState({ ...change, isEdited: true });

/** Loads other work, and keeps the user's edits for `restoreForm`. The starter's function goes with its data. */
export function replaceForm(next: Partial<ConflictForm>): void {
  useConflictForm.setState((now) => ({
    code: now.code === STARTER.code ? undefined : now.code,
    ...next,
    generation: now.generation + 1,
    replaced: now.isEdited ? formSchema.parse(now) : now.replaced,
    isEdited: false,
  }));
}

export function restoreForm(): void {
  useConflictForm.setState(({ replaced, generation }) => ({
    code: undefined,
    ...replaced,
    generation: generation + 1,
    replaced: undefined,
    isEdited: true,
  }));
}

export const modelText = (model: ModelSpec): string =>
  Object.keys(model).length === 0 ? '' : JSON.stringify(model, undefined, 2);

/** The word that the user types in place of a deleted sibling's JSON. */
const DELETED = 'deleted';

const toBaseAndSiblingFields = (base: unknown, siblings: readonly unknown[]) => ({
  base: JSON.stringify(base) ?? '',
  siblings: siblings.map((sibling) => JSON.stringify(sibling) ?? DELETED),
});

export const formFromExample = ({ base, siblings, model, mergeFunction }: ConflictExample): ConflictForm => ({
  ...toBaseAndSiblingFields(base, siblings),
  model: modelText(model),
  code: mergeFunction || undefined,
  note: '',
});

const readJson = (text: string, name: string): unknown => parseJsonFile(text, 'bad-json', `Cannot read ${name}`).value;

/** Returns undefined until two siblings are filled in. Throws LabError if a field is invalid. */
export function readConflict(baseText: string, siblingTexts: readonly string[]): Conflict | undefined {
  const value = baseText.trim() === '' ? undefined : readJson(baseText, 'the base');
  const values = siblingTexts.flatMap((text, i) =>
    text.trim() === '' ? [] : [text.trim() === DELETED ? undefined : readJson(text, sideName(i))],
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
