// Writes points into the teacher's grade sheet. Of the text that students typed, only written reasons are copied.

import { getOrInsert, groupBy } from '#base/collections.ts';
import { roundPoints, sumPoints } from '../assignments/assignment';
import { normalizeStudentId } from '../assignments/student-id';
import { markAnonymous } from './anonymity';
import { nextComment, type PreviousGrading, readComment } from './feedback-comment';
import { type Gradebook, type StudentGrade, studentLabel } from './gradebook';
import { createRowMatcher, UNKNOWN_ACCOUNT, UNKNOWN_ID } from './match-rows';
import { type Cell, editSheet, hasUnknownStatuses, type Row, type Sheet, type SheetStudent, sheetError } from './sheet';

const DRAFTS_NOTE =
  'Drafts could not be checked, because the worksheet’s statuses were not recognised. Look for drafts in Moodle, or download the worksheet in English.';

const REASONS_NOTE = 'No column for comments was found, so the written reasons are not in this sheet.';

const EXPORT_NOTE =
  'Importing a gradebook export into Moodle overrides the assignment’s grades, and a worksheet can then no longer change them.';

export const WHICH_SHEET = {
  Moodle:
    'In Moodle, use the assignment’s grading worksheet: tick “Offline grading worksheet” in its settings, and then choose “Download grading worksheet” on its submissions page.',
  Canvas: 'In Canvas, choose Grades → Export.',
};

/** Moodle's “No” in several languages. */
const NO = /^(No|Nein|Non|Nee|Não|Ne|Nej|Nei|Nie|Ei|Hayır|Нет|لا|いいえ|否)$/i;

/** The columns by which Canvas identifies a student. */
const CANVAS_STUDENT_HEADING =
  /^(Student|(Last|First)Name|ID|SIS (User|Login) ID|Integration ID|Root Account|Section)$/i;

const POINTS_POSSIBLE = /^Points\s+Possible$/i;

/** A grade in the sheet that is not the computed one, and that the teacher may want to keep. */
export interface GradeDifference {
  readonly row: SheetStudent;
  readonly inSheet: string;
  readonly computed: string;
  readonly cause: keyof typeof DIFFERENCE_CAUSES;
  readonly isKept: boolean;
}

export const DIFFERENCE_CAUSES = {
  adjusted: 'The work and its points are as before, so the grade is yours.',
  outdated: 'The work or its points have changed. The earlier grade is Ringside’s, and your remark stays.',
  changed: 'The work or its points have changed, and you edited the earlier grade or comment.',
  unknown: 'The sheet does not show who gave this grade.',
};

export function differenceText({ row, inSheet, computed, cause, isKept }: GradeDifference): string {
  const kept = `${row.label} keeps ${inSheet}, and the computed grade is ${computed}.`;
  return `${isKept ? kept : replacementText(row, inSheet, computed)} ${DIFFERENCE_CAUSES[cause]}`;
}

const replacementText = ({ label }: SheetStudent, before: string, after: string): string =>
  `${label}: the grade ${before} was replaced by ${after}.`;

export interface FillOptions {
  /** Applies if the sheet states no maximum. */
  readonly maximum?: number | undefined;
  /** Decides each `GradeDifference`. Without it, only those for which `isTeachersGrade` holds are kept. */
  readonly keepsGrade?: ((row: SheetStudent, cause: GradeDifference['cause']) => boolean) | undefined;
}

export interface FilledSheet {
  /** Has only the filled rows. Importing another would undo a change since the export, or damage its Moodle comment. */
  readonly text: string;
  /** The number of rows that got a new grade or comment which the course site will accept. */
  readonly filled: number;
  /** The number of graded rows that are up to date, or keep their grade. */
  readonly unchanged: number;
  readonly differences: readonly GradeDifference[];
  /** Messages for the teacher about skipped rows, unused submissions, and scaled or replaced grades. */
  readonly notes: readonly string[];
}

/** Finds the column called `chosen`, or else the column for this assignment. Throws LabError `bad-sheet`. */
export function findGradeColumn({ headings, lms }: Sheet, title: string, chosen?: string): number {
  const wanted = chosen ?? (lms === 'Moodle' ? 'Grade' : title);
  const matches = headings.flatMap((heading, i) =>
    [heading, heading.normalize('NFKC').replace(/^Assignment: |\((\d+|Real)\)$/gi, '')]
      .map(normalizeStudentId)
      .includes(normalizeStudentId(wanted))
      ? i
      : [],
  );
  const [only, second] = matches;
  if (only !== undefined && second === undefined) return only;
  throw sheetError(
    `it has ${only === undefined ? 'no' : 'more than one'} column “${wanted}”. Choose the grade column (--column) from: ${headings.join(', ')}`,
  );
}

/** Returns -1 if the sheet has no column for comments on the grades in `column`. */
function findCommentColumn({ headings, lms }: Sheet, column: number): number {
  if (lms === 'Canvas') return -1;

  const plain = headings.map((heading) => heading.normalize('NFKC').toLowerCase());
  const exported = plain[column]?.replace(/\([^()]*\)$/, '(feedback)');
  const named = plain.findIndex((heading, i) => i !== column && ['feedback comments', exported].includes(heading));
  if (named >= 0 || lms !== 'Moodle' || headings.includes('Identifier')) return named;

  // In every language, the comments follow “Last modified (grade)”, the last heading with brackets.
  const modified = headings.findLastIndex((heading) => /[)）]$/.test(heading));
  return modified > column && headings[modified + 1] ? modified + 1 : -1;
}

/** Canvas imports every column, and takes a blank or stale cell for a change. Undefined means all columns. */
function keptColumns({ lms, headings }: Sheet, column: number): readonly number[] | undefined {
  if (lms !== 'Canvas') return undefined;
  return headings.flatMap((heading, i) => (i === column || CANVAS_STUDENT_HEADING.test(heading) ? i : []));
}

export const statesMaximum = (sheet: Sheet, column: number): boolean => maximumPointsText(sheet, [], column) !== '';

/** Reads a maximum grade that the teacher typed. Returns undefined unless it is a positive number. */
export const parseMaximum = (text: string): number | undefined =>
  (/^\d{1,6}([.,]\d{1,2})?$/.test(text.trim()) && parseDecimal(text)) || undefined;

/** Throws LabError `bad-sheet` if the sheet has no students or the column's maximum is not a number. */
export function fillSheet(sheet: Sheet, column: number, gradebook: Gradebook, options: FillOptions = {}): FilledSheet {
  const { assignment, students } = markAnonymous(gradebook, sheet);
  if (sheet.students.length === 0) throw sheetError('it lists no students. Export it again without filters');
  const values = new Map<Cell, string>();
  const notes = new Set<string>();
  const feedbackColumn = findCommentColumn(sheet, column);

  const match = createRowMatcher(sheet, students);
  const matches = students.map((student) => ({ student, ...match(student) }));
  const problems = matches.map(({ problem }) => problem);
  if (problems.every((problem) => problem === UNKNOWN_ACCOUNT || problem === UNKNOWN_ID))
    return {
      text: sheet.text,
      filled: 0,
      unchanged: 0,
      differences: [],
      notes: [noMatchNote(sheet, problems.includes(UNKNOWN_ACCOUNT))],
    };

  for (const { student, problem, note } of matches) {
    if (problem !== undefined) notes.add(`The submission of ${studentLabel(student)} was not used: ${problem}.`);
    if (note !== undefined) notes.add(note);
  }
  const claims = groupBy(
    matches.flatMap((each) => each.rows.map((row) => ({ ...each, row }))),
    ({ row }) => `${row.cells[0]?.start}`,
  );

  const decimalMark = decimalMarkOf(sheet);
  /** The labels of the skipped rows, by reason. */
  const skipped = new Map<string, string[]>();
  const skip = (reason: string, label: string) => getOrInsert(skipped, reason, () => []).push(label);
  const filled = new Set<Row>();
  const differences: GradeDifference[] = [];
  let unchanged = 0;
  for (const row of sheet.students) {
    const candidates = claims.get(`${row.cells[0]?.start}`) ?? [];
    const certain = candidates.flatMap(({ student, problem }) => (problem === undefined ? student : []));
    const found =
      candidates.length === 0 ? 'no submission matches the row' : gradeForCell(sheet, row.cells, column, certain);
    if (typeof found === 'string') {
      skip(found, row.label);
      continue;
    }

    const { student, points, cell } = found;
    const maximum = readMaximum(maximumPointsText(sheet, row.cells, column) || String(options.maximum ?? ''));
    const maxPoints = sumPoints(assignment.items);
    const grade = scalePoints({ points, maxPoints }, maximum);
    if (maximum > 0 && maxPoints > 0 && maximum !== maxPoints)
      notes.add(`Points were scaled from ${maxPoints} to the sheet’s maximum of ${maximum}.`);

    const computed = String(grade).replace('.', decimalMark);
    const comment = row.cells[feedbackColumn];
    const previous = readComment(comment?.value ?? '', student);
    const state = rowState(cell.value, grade, maximum, previous);
    let isKept = state === 'equal' && (comment === undefined || previous.isSame);
    if (state === 'outdated' && previous.remark === '') notes.add(replacementText(row, cell.value, computed));
    else if (state !== 'equal' && state !== 'ungraded') {
      isKept = options.keepsGrade?.(row, state) ?? isTeachersGrade(state, previous);
      differences.push({ row, inSheet: cell.value || 'no grade', computed, cause: state, isKept });
    }
    if (isKept) {
      unchanged += 1;
      continue;
    }

    if (state === 'ungraded' && previous.isSame) notes.add(`${row.label}: the removed grade was filled in again.`);
    if (row.isDraft) notes.add(`${row.label}: the graded file is a draft that was not submitted.`);
    values.set(cell, computed);
    if (comment !== undefined) values.set(comment, nextComment(previous, assignment, student));
    filled.add(row.cells);
  }

  if (sheet.lms === undefined) notes.add(`${EXPORT_NOTE} ${WHICH_SHEET.Moodle}`);
  if (filled.size > 0 && hasUnknownStatuses(sheet)) notes.add(DRAFTS_NOTE);
  if (feedbackColumn < 0 && students.some(({ items }) => items.some(({ reported }) => reported?.reason)))
    notes.add(REASONS_NOTE);
  for (const [reason, labels] of skipped) notes.add(`Not filled in, because ${reason}: ${labels.join('; ')}.`);

  const omitted = sheet.rows.filter((row) => !filled.has(row) && !isCanvasHeaderRow(sheet, row));
  const text = editSheet(sheet, { values, omitted, columns: keptColumns(sheet, column) });
  return { text, filled: filled.size, unchanged, differences, notes: [...notes] };
}

/** Below its headings, Canvas has rows for posting policies and maximum points. They identify no student. */
const isCanvasHeaderRow = ({ lms, headings }: Sheet, row: Row): boolean =>
  lms === 'Canvas' &&
  row.every(
    ({ value }, i) => value === '' || POINTS_POSSIBLE.test(value) || !CANVAS_STUDENT_HEADING.test(headings[i] ?? ''),
  );

/** Whether a grade is surely the teacher's, or may be and has their remark. */
const isTeachersGrade = (cause: GradeDifference['cause'], { remark }: PreviousGrading): boolean =>
  cause === 'adjusted' || (cause !== 'outdated' && remark !== '');

/** Compares the sheet's grade with the computed one. It is `outdated` if Ringside gave it, for other work. */
function rowState(inSheet: string, computed: number, maximum: number, previous: PreviousGrading) {
  const { remark, block, isSame, total } = previous;

  // A teacher who has added to Ringside's comment and removed its grade may be withholding it.
  const hasGrade = /[^-]/.test(inSheet);
  if (!hasGrade && (block === 'missing' || remark === '')) return 'ungraded';
  if (hasGrade && parseDecimal(inSheet) === computed) return 'equal';
  if (isSame) return 'adjusted';
  if (total === undefined) return 'unknown';

  const isOurs = hasGrade && block === 'unedited' && parseDecimal(inSheet) === scalePoints(total, maximum);
  return isOurs ? 'outdated' : 'changed';
}

function noMatchNote({ lms, students }: Sheet, isByAccount: boolean): string {
  let cause = 'the sheet has no student ids';
  if (students.some(({ hasStudentId }) => hasStudentId))
    cause = 'none of the ids that the students typed is in the sheet';
  if (isByAccount)
    cause = `the sheet has none of the download’s account numbers, so they probably belong to different ${lms === 'Canvas' ? 'courses' : 'assignments'}`;
  return `No row matches a submission, because ${cause}. ${lms === 'Canvas' ? WHICH_SHEET.Canvas : WHICH_SHEET.Moodle}`;
}

/** Returns the grade for a cell, or the reason to leave the cell unchanged. */
function gradeForCell(sheet: Sheet, row: Row, column: number, [student, second]: readonly StudentGrade[]) {
  const cell = row[column];
  if (student === undefined) return 'the submission’s owner is uncertain (see above)';
  if (second !== undefined) return 'several submissions match the row';
  if (student.points === undefined) return 'the submission needs your review';
  if (cell === undefined) return 'the row ends before the grade column';
  if (/^EX$/i.test(cell.value)) return 'the student is excused';
  if (isNotApplicable(cell))
    return sheet.students.every(({ cells }) => isNotApplicable(cells[column]))
      ? 'Canvas ignores cells with N/A (post the assignment’s grades first, then export the sheet again)'
      : 'Canvas ignores cells with N/A (the work is not assigned to the student, or their grade is not posted)';
  if (isLocked(sheet, row, column))
    return 'Moodle does not let the grade change (remove its override or lock in the gradebook, then download the worksheet again)';
  return { student, points: student.points, cell };
}

const isNotApplicable = (cell: Cell | undefined): boolean => /^N\/A$/i.test(cell?.value ?? '');

function isLocked({ lms, headings }: Sheet, row: Row, column: number): boolean {
  const named = headings.findIndex((heading) => /^Grade can be changed$/i.test(heading));
  // In a translated worksheet, it follows the maximum and the optional state of the marking workflow.
  const cells = named < 0 ? row.slice(column + 2, column + 4) : row.slice(named, named + 1);
  return lms === 'Moodle' && cells.some(({ value }) => NO.test(value));
}

/** Returns the decimal mark that most numbers use. On a tie, assumes a comma if cells are separated by semicolons. */
export function decimalMarkOf({ rows, separator }: Sheet): string {
  const marks = rows.flat().map(({ value }) => /^\d+([.,])\d{1,2}$/.exec(value)?.[1]);
  const lead = marks.filter((mark) => mark === ',').length - marks.filter((mark) => mark === '.').length;
  return lead > 0 || (lead === 0 && separator === ';') ? ',' : '.';
}

/** Returns '' if the sheet states no maximum. */
function maximumPointsText({ lms, rows, headings }: Sheet, row: Row, column: number): string {
  if (lms !== 'Moodle')
    return (
      rows.slice(0, 3).find((each) => each.some(({ value }) => POINTS_POSSIBLE.test(value)))?.[column]?.value ?? ''
    );
  const named = headings.findIndex((heading) => /^Maximum Grade$/i.test(heading));
  const at = named < 0 ? column + 1 : named; // translated sheets: use the column after the grade
  // Every row repeats the assignment's maximum. A row without it must not be graded on another scale.
  return row[at]?.value || (rows.find((other) => other[at]?.value)?.[at]?.value ?? '');
}

const parseDecimal = (text: string): number => Number(text.normalize('NFKC').replace(',', '.'));

/** Returns 0 for an empty text. */
function readMaximum(maximum: string): number {
  if (!/^(\d+([.,]\d+)?(e\+?\d\d?)?)?$/i.test(maximum.normalize('NFKC')))
    throw sheetError(`the maximum grade is “${maximum}”, not a number of points`);
  return parseDecimal(maximum);
}

const scalePoints = ({ points, maxPoints }: Record<'points' | 'maxPoints', number>, maximum: number): number =>
  maximum > 0 && maxPoints > 0 ? roundPoints((points * maximum) / maxPoints) : points;
