// The grading page's files and grades. They are kept in memory only, and persist while the teacher views a run.
import { create } from 'zustand';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { formatOf } from '#base/text/parse-file.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import type { DroppedItems } from '#laboratory/browser/dropped-items.ts';
import { openTextFile } from '#laboratory/browser/text-files.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { readDroppedFiles } from '#laboratory/file-import/folder-files.ts';
import type { Assignment } from '../../assignments/assignment';
import { parseAssignment } from '../../assignments/assignment-file';
import type { Gradebook } from '../../gradebook/gradebook';
import { gradeInWorkers, type NamedBlobs } from '../../gradebook/gradebook-client';
import { participantFromPath } from '../../gradebook/participant';
import { checkSheetSize, parseSheet, type Sheet, type SheetStudent } from '../../gradebook/sheet';

interface Inputs {
  readonly assignment?: Assignment;
  readonly uploads: NamedBlobs;
  readonly allSeeds: boolean;
}

interface GradingState extends Inputs {
  readonly sheet?: { readonly name: string; readonly content: Sheet } | undefined;
  /** Set if the sheet is not in UTF-8. `error` says why it cannot be read in the chosen encoding, or without one. */
  readonly encodedSheet?: { readonly file: File; readonly encoding?: string; readonly error?: string } | undefined;
  /** For each row in which the teacher has chosen: whether it keeps the sheet's grade. */
  readonly choices: ReadonlyMap<SheetStudent, boolean>;
  /** Whether the teacher has said that these submissions are not marked anonymously. */
  readonly showsNames: boolean;
  readonly progress?: { readonly done: number; readonly total: number } | undefined;
  readonly gradebook?: Gradebook | undefined;
  readonly error?: string | undefined;
}

export const useGrading = create<GradingState>()(() => ({
  uploads: [],
  allSeeds: false,
  choices: new Map(),
  showsNames: false,
}));

let running: AbortController | undefined;

/** Cancels any grading in progress, and restarts it if both the assignment and the submissions are loaded. */
export function changeGradingInputs(change: Partial<Inputs>): void {
  running?.abort();
  useGrading.setState({ ...change, choices: new Map(), gradebook: undefined, error: undefined, progress: undefined });
  if (change.uploads !== undefined) useGrading.setState({ showsNames: false });

  const { assignment, uploads, allSeeds } = useGrading.getState();
  if (assignment === undefined || uploads.length === 0) return;
  running = new AbortController();
  const { signal } = running;
  const update = (state: Partial<GradingState>): void => {
    if (!signal.aborted) useGrading.setState({ progress: undefined, ...state });
  };
  const onProgress = (done: number, total: number): void => update({ progress: { done, total } });
  onProgress(0, 0);
  withChunkRetry(() => gradeInWorkers(assignment, uploads, { allSeeds, signal, onProgress }), { signal }).then(
    (gradebook) => update({ gradebook }),
    (thrown: unknown) => update({ error: thrownMessage(thrown) }),
  );
}

export const chooseAssignment = (files: readonly File[]): void =>
  void openTextFile(files, (text) => changeGradingInputs({ assignment: parseAssignment(text) }));

export const chooseGradeSheet = ([file]: readonly File[]): void => void (file && loadGradeSheet(file).catch(showError));

export async function loadGradeSheet(file: File, encoding?: string): Promise<void> {
  checkSheetSize(file.size);
  const bytes = new Uint8Array(await file.arrayBuffer());
  const chosen = encoding === undefined ? undefined : { file, encoding };

  try {
    const content = parseSheet(bytes, { encoding });
    useGrading.setState({ sheet: { name: file.name, content }, encodedSheet: chosen, choices: new Map() });
  } catch (thrown) {
    const asksEncoding = chosen !== undefined || (thrown instanceof LabError && thrown.code === 'bad-encoding');
    if (!asksEncoding) throw thrown;
    useGrading.setState({ sheet: undefined, encodedSheet: { ...chosen, file, error: thrownMessage(thrown) } });
  }
}

/**
 * Sorts dropped files into the assignment, the grade sheet and student uploads. A file with a Canvas or Moodle upload
 * name is always a student upload.
 */
export async function loadDroppedGradingFiles(dropped: DroppedItems): Promise<void> {
  const uploads: NamedBlobs[number][] = [];
  for (const item of dropped) {
    if (!(item instanceof File)) {
      for (const [path, bytes] of await readDroppedFiles([item])) uploads.push([path, new Blob([bytes.slice()])]);
      continue;
    }
    const mayBeTeachers = dropped.length <= 3 && participantFromPath(item.name) === undefined;
    if (mayBeTeachers && /\.csv$/i.test(item.name)) chooseGradeSheet([item]);
    else if (mayBeTeachers && (await isAssignmentFile(item))) chooseAssignment([item]);
    else uploads.push([item.name, item]);
  }
  if (uploads.length > 0) changeGradingInputs({ uploads });
}

const isAssignmentFile = async (file: File): Promise<boolean> =>
  /\.json$/i.test(file.name) && formatOf(await file.slice(0, 4096).text()) === 'assignment';
