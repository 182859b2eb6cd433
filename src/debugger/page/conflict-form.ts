// The saved state of the "Debug a conflict" form, and parsing of the text that the user pastes or drops into it.
import { applyEdits, format } from 'jsonc-parser';
import { z } from 'zod';
import { create } from 'zustand';
import { withoutMetadata } from '#base/couchdb-revision.ts';
import { thrownMessage, tryIgnoringLabError } from '#base/lab-error.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { isEqual, WorkDocument } from '#laboratory/state/work-document.ts';
import { readConflictExport, withoutHttpHeaders } from '#simulator/interop/data/database-export.ts';
import { readLiteral } from '#simulator/interop/data/read-literal.ts';
import { type MergeCheck, observedSchema, parseMergeCheck } from '../conflicts/checker/check-input';
import type { SharedConflict } from '../conflicts/checker/conflict-link';
import { hasMetadata, requireAllLeaves } from '../conflicts/model/ancestry';
import type { Conflict } from '../conflicts/model/field';
import { sideName } from '../conflicts/model/intended';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { indentedLiteral, UNDEFINED, untagUndefined } from '../conflicts/model/tagged';
import { hasLines } from '../conflicts/model/text-edits';
import type { ProjectFolder } from '../conflicts/project-folder';
import { type ClusterConflict, hasTexts, restoreClusterConflict, useClusterConflict } from './cluster-conflict';
import { importsFromFolder } from './dropped-folder';
import { storedMergeFunction } from './merge-function-draft';

const MAX_REPLACED = 5;

const formSchema = z.object({
  base: z.string(),
  siblings: z.array(z.string()).min(2),
  model: z.string(),
  /** The merge function's source. Undefined means that the function generated from the data model is used. */
  code: z.string().optional(),
  /** The name of the file that `code` came from. A copied test imports it. */
  fileName: z.string().optional(),
  /** That file's path in the project folder, if the user opened one. */
  filePath: z.string().optional(),
  /** The sources of imported files, by path. */
  imports: z.record(z.string(), z.string()).default({}),
  /** Undefined means that the call is guessed. */
  call: z.string().optional(),
  expected: z.string().default(''),
  observed: observedSchema.optional(),
  /** True if the form holds anything that the user typed. */
  isEdited: z.boolean().default(true),
  /** Tells the user which key and format the last import read. */
  note: z.string(),
  /** Set if the versions are documents of a running database, which must not be stored. */
  isFromDatabase: z.boolean().optional(),
});
type ConflictForm = z.output<typeof formSchema>;

/** A cart whose merge is a union, so a removed item comes back. */
export const STARTER: ConflictForm = {
  base: '{"items":["jam","tea"]}',
  siblings: ['{"items":["jam"]}', '{"items":["jam","oil","tea"]}'],
  model: '',
  code: `(base, [local, remote]) => ({
  items: [...new Set([...local.items, ...remote.items])].sort(),
});`,
  imports: {},
  expected: '',
  isEdited: false,
  note: '',
};

/** The starter's function is for the starter's kind of data. On any other, it would fail through no fault of the user. */
export function codeFor(code: string | undefined, { siblings }: Conflict): string | undefined {
  const isCart = (one: unknown) => z.strictObject({ items: z.array(z.string()) }).safeParse(one).success;
  return code === STARTER.code && !siblings.every(isCart) ? undefined : code;
}

export const isOwnCode = (code: string | undefined): boolean => code !== undefined && code !== STARTER.code;

interface FormState extends ConflictForm {
  /** Counts the times that the whole form was replaced. */
  readonly generation: number;
  /** The user's work before a link, an example, a file or a key's siblings replaced it, newest first. */
  readonly replaced: readonly ConflictForm[];
  /** The imported file in the editor. Empty for the main source. */
  readonly shownFile: string;
  /** The project that the user dropped. The browser allows reading it only until the page closes. */
  readonly folder?: ProjectFolder | undefined;
}

const workSchema = z.object({ form: formSchema, replaced: z.array(formSchema).readonly() });
type Work = z.output<typeof workSchema>;

/** Each tab has its own form. What another tab has saved meanwhile becomes earlier work. */
function mergeWork(stored: Work, changed: Work, base: Work): Work {
  const has = ({ form, replaced }: Work, one: ConflictForm) => [form, ...replaced].some((each) => isEqual(each, one));
  const others = [stored.form, ...stored.replaced].filter(
    (one) => one.isEdited && !has(base, one) && !has(changed, one),
  );
  const own = changed.replaced.filter((one) => has(stored, one) || !has(base, one));
  return { form: changed.form, replaced: [...others, ...own].slice(0, MAX_REPLACED) };
}

const storedWork = new WorkDocument<Work>({
  name: 'conflict',
  schema: workSchema,
  empty: { form: STARTER, replaced: [] },
  merge: mergeWork,
  fromLegacy: ([form, replaced]) => ({
    form: formSchema.catch(STARTER).parse(form),
    replaced: z.array(formSchema).catch([]).parse(replaced),
  }),
  isPerTab: true,
  isOwnWork: ({ form }) => form.isEdited,
});

let loading: Promise<void> | undefined;

/** Fills the form with the stored work. Wait for it before showing or changing the form. Never rejects. */
export function loadForm(): Promise<void> {
  loading ??= Promise.all([storedWork.load(), storedMergeFunction.load()]).then(() => {
    const { form, replaced } = storedWork.value;
    useConflictForm.setState({ code: undefined, ...form, replaced });
    restoreClusterConflict([form.base, ...form.siblings], useConflictForm.getState().generation);
  });
  return loading;
}

export const useConflictForm = create<FormState>()(() => ({
  ...STARTER,
  generation: 0,
  replaced: [],
  shownFile: '',
}));

/** Of a form with a database's documents, only the function and the data model are stored. */
function storedPartOf({ isFromDatabase, ...form }: ConflictForm): ConflictForm {
  if (!isFromDatabase) return form;

  const isEdited = form.isEdited && (form.model !== '' || isOwnCode(form.code));
  return { ...form, base: '', siblings: ['', ''], expected: '', note: '', isEdited };
}

useConflictForm.subscribe((state, before) => {
  storedWork.set({
    form: storedPartOf(formSchema.parse(state)),
    replaced: state.replaced.map(storedPartOf).filter((one) => one.isEdited),
  });

  const hasNewCode = state.code !== before.code || state.call !== before.call || state.imports !== before.imports;
  if (!hasNewCode || state.generation !== useClusterConflict.getState().conflict?.generation) return;

  // The settings of a new cluster offer the function that the user wrote for this one.
  const mergeImports = Object.keys(state.imports).length > 0 ? state.imports : undefined;
  storedMergeFunction.set({ text: state.code, options: { mergeCall: state.call?.trim() || undefined, mergeImports } });
});

/** Undefined unless the form came from the siblings of a key on a cluster. The user may have edited them since. */
export function useOriginOnCluster(): ClusterConflict | undefined {
  const conflict = useClusterConflict((state) => state.conflict);
  const isOrigin = useConflictForm(({ generation }) => generation === conflict?.generation);
  return isOrigin && conflict?.sides.length ? conflict : undefined;
}

/** Undefined unless the form holds the siblings of a key on a cluster, and their base. */
export function useConflictOnCluster(): ClusterConflict | undefined {
  const conflict = useOriginOnCluster();
  const isUnchanged = useConflictForm(({ base, siblings }) => conflict && hasTexts(conflict, [base, ...siblings]));
  return isUnchanged ? conflict : undefined;
}

export function editForm(change: Partial<ConflictForm>): void {
  // A recorded result is about one function and its inputs.
  const isOutdating = ['base', 'siblings', 'code', 'call'].some((name) => name in change);
  const dropsRecord = isOutdating && useConflictForm.getState().observed !== undefined;
  useConflictForm.setState({ ...change, ...(dropsRecord && { observed: undefined, note: '' }), isEdited: true });
}

export const showFile = (shownFile: string): void => useConflictForm.setState({ shownFile });

/** Undefined removes the file. */
export function editImport(path: string, source: string | undefined): void {
  const { imports } = useConflictForm.getState();
  const { [path]: _, ...others } = imports;
  editForm({ imports: source === undefined ? others : { ...imports, [path]: source } });
  if (source === undefined) showFile('');
}

/** Reads the files that the code imports. `keepsEdits` leaves the files that the form already has as they are. */
export async function openFolder(folder: ProjectFolder, keepsEdits = false): Promise<void> {
  const { code = '', imports, fileName, generation } = useConflictForm.getState();
  useConflictForm.setState({ folder });
  try {
    const read = await importsFromFolder(folder, code, imports, fileName);
    const now = useConflictForm.getState();
    const isNews = Object.keys(read.imports).some((path) => !(path in now.imports));
    if (now.generation !== generation || (keepsEdits && !isNews)) return;
    editForm(keepsEdits ? { ...read, imports: { ...read.imports, ...now.imports } } : read);
  } catch (thrown) {
    editForm({ note: `Cannot read ${folder.name}: ${thrownMessage(thrown)}` });
  }
}

const workToKeep = (now: FormState): readonly ConflictForm[] => (now.isEdited ? [formSchema.parse(now)] : []);

/** Loads other work, and keeps the user's edits for `restoreForm`. The starter's function goes with its data. */
export function replaceForm(next: Partial<ConflictForm>): void {
  useConflictForm.setState((now) => ({
    code: now.code === STARTER.code ? undefined : now.code,
    expected: '',
    observed: undefined,
    ...('siblings' in next && { isFromDatabase: undefined }),
    ...('code' in next && { fileName: undefined, filePath: undefined, folder: undefined }),
    ...next,
    generation: now.generation + 1,
    replaced: [...workToKeep(now), ...now.replaced].slice(0, MAX_REPLACED),
    shownFile: '',
    isEdited: false,
  }));
}

/** Edits of the present work are kept too, and come back after the older ones. */
export function restoreForm(): void {
  useConflictForm.setState((now) => ({
    code: undefined,
    call: undefined,
    observed: undefined,
    fileName: undefined,
    filePath: undefined,
    folder: undefined,
    isFromDatabase: undefined,
    ...now.replaced[0],
    generation: now.generation + 1,
    replaced: [...now.replaced.slice(1), ...workToKeep(now)],
    shownFile: '',
  }));
}

export const modelText = (model: ModelSpec): string =>
  Object.keys(model).length === 0 ? '' : JSON.stringify(model, undefined, 2);

/** The word that the user types in place of a deleted sibling's JSON. */
const DELETED = 'deleted';
/** The word in Expected for a function that returns nothing, although no side deleted the key. */
const UNRESOLVED = 'unresolved';

type Value = Conflict['base'];

export const fieldText = (value: Value): string =>
  untagUndefined(value) === undefined ? DELETED : indentedLiteral(value);

const FORMATTED_LENGTHS = { min: 40, max: 100_000 };

/** Breaks one long line of JSON into lines. It changes only white space, so even `1.0` stays as it was. */
export function formatJson(text: string): string {
  const { min, max } = FORMATTED_LENGTHS;
  if (text.length <= min || text.length > max || hasLines(text) || tryParseJson(text) === undefined) return text;
  return applyEdits(text, format(text, undefined, { insertSpaces: true, tabSize: 1 }));
}

export const expectedText = (value: Value, { siblings }: Conflict): string =>
  untagUndefined(value) === undefined && !siblings.includes(undefined) ? UNRESOLVED : fieldText(value);

export const setExpected = (value: Value, conflict: Conflict): void =>
  editForm({ expected: expectedText(hasMetadata(conflict) ? withoutMetadata(value) : value, conflict) });

export function toBaseAndSiblingFields({ base, siblings }: Conflict) {
  const [local = '', remote = '', ...others] = siblings.map(fieldText);
  return { base: base === undefined ? '' : fieldText(base), siblings: [local, remote, ...others] };
}

const OBSERVED_NOTE = 'This result was recorded by check-merge. Paste the code to run it here.';

export function formFromExample(shared: SharedConflict): Partial<ConflictForm> {
  const { model = {}, mergeFunction, imports = {}, call, expected } = shared;
  const observed = mergeFunction ? undefined : shared.observed;
  return {
    ...toBaseAndSiblingFields(shared),
    expected: expected === undefined ? '' : expectedText(expected, shared),
    model: modelText(model),
    code: observed ? '' : mergeFunction || undefined,
    imports,
    call,
    observed,
    note: observed ? OBSERVED_NOTE : '',
  };
}

/** Fills in the data for a function that runs in Node. The starter's data would only make that function fail. */
export function openModuleData(conflict: SharedConflict | undefined): void {
  const { base, isEdited } = useConflictForm.getState();
  if (conflict !== undefined) replaceForm(formFromExample(conflict));
  else if (!isEdited && base === STARTER.base) replaceForm({ base: '', siblings: ['', ''] });
}

/** Reads the content of a `check-merge` file. Throws LabError if it is invalid. */
export function formFromFile(file: unknown): Partial<ConflictForm> {
  const check = parseMergeCheck(file);
  return formFromExample({ ...check, ...check.asWritten });
}

const readField = (text: string, name: string, notes?: string[]): Value =>
  text.trim() === DELETED ? UNDEFINED : readLiteral(withoutHttpHeaders(text), name, notes);

/** Returns a note if one of the fields has a number that is read as text. */
export function longNumberNoteOf(texts: readonly string[]): string | undefined {
  const notes: string[] = [];
  for (const text of texts) tryIgnoringLabError(() => readField(text, 'the value', notes));
  return notes[0];
}

/** Returns undefined for an empty field. Throws LabError if it is invalid. */
export function readExpected(text: string): Value {
  if (text.trim() === '') return undefined;
  return text.trim() === UNRESOLVED ? UNDEFINED : readField(text, 'Expected');
}

/** Returns undefined until two siblings are filled in. Throws LabError if a field is invalid. */
export function readConflict(baseText: string, siblingTexts: readonly string[]): MergeCheck | undefined {
  const base = baseText.trim() === '' ? undefined : readField(baseText, 'the base');
  const siblings = siblingTexts.flatMap((text, i) => (text.trim() === '' ? [] : [readField(text, sideName(i))]));
  // An export that could not be imported stays in its field, and must not be judged as a value.
  for (const text of siblingTexts) readConflictExport(text);
  requireAllLeaves(siblings);

  if (siblings.length < 2) return undefined;

  // An error names a value as the input does, and the form calls two siblings local and remote.
  const [local, remote] = siblings;
  return parseMergeCheck(siblings.length === 2 ? { base, local, remote } : { base, siblings });
}
