// Fills the debugger's form from pasted or dropped text, and keeps the other conflicts of a database's export.
import { create } from 'zustand';
import { isRevision } from '#base/couchdb-revision.ts';
import { tryIgnoringLabError } from '#base/lab-error.ts';
import { COUCHDB_FORMAT } from '#simulator/interop/data/couchdb.ts';
import type { StoredConflict } from '#simulator/interop/data/data-file.ts';
import {
  type ConflictExport,
  mayHideDelete,
  readConflictExport,
  withoutHttpHeaders,
} from '#simulator/interop/data/database-export.ts';
import { readLiteral } from '#simulator/interop/data/read-literal.ts';
import { EXAMPLES } from '../conflicts/examples';
import { isObject } from '../conflicts/model/field';
import {
  editForm,
  fieldText,
  formFromFile,
  replaceForm,
  STARTER,
  toBaseAndSiblingFields,
  useConflictForm,
} from './conflict-form';

interface OpenExport {
  readonly exported: ConflictExport;
  /** Undefined until the user, or the first verdicts, have chosen one of several. */
  readonly chosen: StoredConflict | undefined;
  /** The form's generation, which ends when other work replaces the export. */
  readonly generation: number;
  /** True while the chosen document's deleted leaf is only shown, because it may be what is left of a resolved conflict. */
  readonly isDeleteUnjudged: boolean;
}

/** It is not stored. The form stores the chosen conflict, unless that comes from a running database. */
const useExportStore = create<{ readonly open?: OpenExport }>()(() => ({}));

export function useOpenExport(): OpenExport | undefined {
  const { open } = useExportStore();
  return useConflictForm((form) => form.generation) === open?.generation ? open : undefined;
}

/** True if the export has more to show than one conflict. */
export const hasList = ({ conflicts, unfinished, deletes }: ConflictExport): boolean =>
  conflicts.length !== 1 || unfinished !== undefined || Boolean(deletes?.keys.length);

/** True if the form is for one of a list's documents. */
export function useIsListed(): boolean {
  const { exported } = useOpenExport() ?? {};
  return (
    exported !== undefined && hasList(exported) && exported.conflicts.length + (exported.deletes?.keys.length ?? 0) > 0
  );
}

/** What Expected held when the user left each conflict. */
const expectedTexts = new WeakMap<StoredConflict, string>();

/** Shows the export beside the form, without changing the form. */
function attachExport(exported: ConflictExport, chosen: StoredConflict | undefined): void {
  const { generation } = useConflictForm.getState();
  useExportStore.setState({
    open: { exported, chosen, generation, isDeleteUnjudged: chosen !== undefined && mayHideDelete(chosen) },
  });
}

/** Puts the chosen document's live leaves into the form, with a deleted leaf if one is given, and has them judged. */
export function showLeaves(
  { base, siblings }: StoredConflict,
  deleted?: NonNullable<StoredConflict['deletedLeaves']>[number],
): void {
  editForm(
    toBaseAndSiblingFields(
      deleted ? { base: deleted.base, siblings: [...siblings, deleted.leaf] } : { base, siblings },
    ),
  );
  useExportStore.setState(({ open }) => (open ? { open: { ...open, isDeleteUnjudged: false } } : {}));
}

export function chooseConflict(
  exported: ConflictExport,
  chosen: StoredConflict | undefined,
  change: { model?: string } = {},
): void {
  const { key, base, siblings = [], notes = [] } = chosen ?? {};
  const baseNote = exported.format === COUCHDB_FORMAT ? [] : ['The export does not include the base.'];
  const note = chosen ? [`Read "${key}" as ${exported.format}.`, ...notes, ...baseNote].join(' ') : '';

  const { open } = useExportStore.getState();
  const form = useConflictForm.getState();
  if (open?.chosen && open.generation === form.generation) expectedTexts.set(open.chosen, form.expected);

  const expected = (chosen && expectedTexts.get(chosen)) ?? '';
  const deleted = chosen && mayHideDelete(chosen) ? chosen.deletedLeaves?.[0] : undefined;
  const shown = deleted ? { base: deleted.base, siblings: [...siblings, deleted.leaf] } : { base, siblings };
  replaceForm({ ...toBaseAndSiblingFields(shown), expected, note, isFromDatabase: exported.isScanned, ...change });
  attachExport(exported, chosen);
}

const onlyConflictOf = ({ conflicts }: ConflictExport) => (conflicts.length === 1 ? conflicts[0] : undefined);

export const openExport = (exported: ConflictExport): void =>
  chooseConflict(exported, onlyConflictOf(exported), { model: '' });

const valueIn = (text: string, notes?: string[]): unknown =>
  tryIgnoringLabError(() => readLiteral(withoutHttpHeaders(text), 'the value', notes));

/** Shows an export again, as after a reload, and keeps what the form still has of it. */
export function resumeExport(exported: ConflictExport): void {
  const { conflicts, deletes, isScanned } = exported;
  const { siblings, isFromDatabase } = useConflictForm.getState();
  const local = valueIn(siblings[0] ?? '');
  const shown = [...conflicts, ...(deletes?.documents ?? [])].find(({ key }) => isRevision(local) && local._id === key);

  if (isScanned && !isFromDatabase) chooseConflict(exported, onlyConflictOf(exported));
  else attachExport(exported, shown ?? onlyConflictOf(exported));
}

const CHECK_MERGE_FIELDS = ['base', 'mergeFunction', 'call', 'expected', 'observed'];

function readConflictFile(text: string) {
  if (!/\b(siblings|remote)"?\s*:/.test(text)) return undefined;

  const notes: string[] = [];
  // Any other data may have a field named `remote`, and its errors are reported as those of a value.
  const file = /\bsiblings"?\s*:/.test(text) ? readLiteral(text, 'the conflict', notes) : valueIn(text, notes);
  const names = isObject(file) ? Object.keys(file) : [];
  const hasOtherField = names.some((name) => CHECK_MERGE_FIELDS.includes(name));
  const hasSiblings = names.includes('siblings') && (hasOtherField || names.length === 1);
  const hasNamedSides = names.includes('local') && names.includes('remote') && hasOtherField;
  if (!hasSiblings && !hasNamedSides) return undefined;

  const form = formFromFile(file);
  return { ...form, note: [form.note, ...notes].filter(Boolean).join(' ') };
}

/**
 * Opens a whole conflict: a `check-merge` file or a database's export. Returns false for a single value. Throws LabError
 * if the text is in one of these formats but invalid.
 */
export function importConflict(text: string, isForBase: boolean): boolean {
  // A document that lists its conflicts is one side, and the user may paste the others beside it.
  const value = valueIn(text);
  if (isRevision(value)) return false;

  // The response to a request for the base shows no conflict, and may be an error.
  const exported =
    isForBase && value !== undefined ? tryIgnoringLabError(() => readConflictExport(text)) : readConflictExport(text);
  if (exported !== undefined) {
    openExport(exported);
    return true;
  }

  const form = readConflictFile(text);
  if (form !== undefined) replaceForm(form);
  return form !== undefined;
}

const isExampleText = (text: string): boolean =>
  [STARTER.base, ...STARTER.siblings].includes(text) ||
  Object.values(EXAMPLES).some(({ base, siblings }) =>
    [base, ...siblings].some((one) => one !== undefined && fieldText(one) === text),
  );

/** Field 0 is the base; the siblings follow. A database's document is never merged with what is left of an example. */
export function setField(index: number, text: string): void {
  const form = useConflictForm.getState();
  const isDocument = isRevision(valueIn(text));
  const kept = [form.base, ...form.siblings].map((old) => (isDocument && isExampleText(old) ? '' : old));

  const [base = '', ...siblings] = kept.toSpliced(index, 1, text);
  // The note says where the siblings came from.
  const hasChangedSibling = index > 0 && text !== (form.siblings[index - 1] ?? '');
  editForm({ base, siblings, ...(hasChangedSibling && { note: '' }) });
}
