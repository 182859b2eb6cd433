// Writes points into the teacher's grade sheet. Of the text that students typed, only written reasons are copied.

import { getOrInsert, groupBy } from '../../base/collections';
import { normalizeStudentId, roundPoints, sumPoints } from '../../course/assignments/assignment';
import { markAnonymous } from './anonymity';
import { commentAuthor, feedbackHtml } from './feedback-comment';
import { type Gradebook, type StudentGrade, studentLabel } from './gradebook';
import { createRowMatcher, UNKNOWN_ACCOUNT, UNKNOWN_ID } from './match-rows';
import { type Cell, hasUnknownStatuses, type Row, replaceCells, type Sheet, sheetError } from './sheet';

const ENCODING_NOTE =
  'The sheet is not in UTF-8, so it was read as Windows-1252. If its names look wrong, save it from Excel as “CSV UTF-8”.';

const DRAFTS_NOTE =
  'Drafts could not be checked, because the worksheet’s statuses were not recognised. Look for drafts in Moodle, or download the worksheet in English.';

const REASONS_NOTE =
  'No column for comments was found, so the written reasons are only in the table of points and feedback.';

const EXPORT_NOTE =
  'Importing a gradebook export into Moodle overrides the assignment’s grades, and a worksheet can then no longer change them.';

export const WHICH_SHEET = {
  Moodle:
    'In Moodle, use the assignment’s grading worksheet: tick “Offline grading worksheet” in its settings, and then choose “Download grading worksheet” on its submissions page.',
  Canvas: 'In Canvas, choose Grades → Export.',
};

/** Moodle's “No” in several languages. */
const NO = /^(No|Nein|Non|Nee|Não|Ne|Nej|Nei|Nie|Ei|Hayır|Нет|لا|いいえ|否)$/i;

export interface FilledSheet {
  readonly text: string;
  /** The number of rows that got a grade which the course site will accept. */
  readonly filled: number;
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
  const plain = headings.map((heading) => heading.normalize('NFKC').toLowerCase());
  const exported = plain[column]?.replace(/\([^()]*\)$/, '(feedback)');
  const named = plain.findIndex((heading, i) => i !== column && ['feedback comments', exported].includes(heading));
  if (named >= 0 || lms !== 'Moodle' || headings.includes('Identifier')) return named;

  // In every language, the comments follow “Last modified (grade)”, the last heading with brackets.
  const modified = headings.findLastIndex((heading) => /[)）]$/.test(heading));
  return modified > column && headings[modified + 1] ? modified + 1 : -1;
}

export const statesMaximum = (sheet: Sheet, column: number): boolean => maximumPointsText(sheet, [], column) !== '';

/** Reads a maximum grade that the teacher typed. Returns undefined unless it is a positive number. */
export const parseMaximum = (text: string): number | undefined =>
  (/^\d{1,6}([.,]\d{1,2})?$/.test(text.trim()) && parseDecimal(text)) || undefined;

/**
 * `givenMaximum` applies if the sheet states none. Throws LabError `bad-sheet` if the sheet has no students or the
 * column's maximum is not a number.
 */
export function fillSheet(sheet: Sheet, column: number, gradebook: Gradebook, givenMaximum?: number): FilledSheet {
  const { assignment, students } = markAnonymous(gradebook, sheet);
  if (sheet.students.length === 0) throw sheetError('it lists no students. Export it again without filters');
  const values = new Map<Cell, string>();
  const notes = new Set(sheet.isEncodingAssumed ? [ENCODING_NOTE] : []);
  const feedbackColumn = findCommentColumn(sheet, column);

  const match = createRowMatcher(sheet, students);
  const matches = students.map((student) => ({ student, ...match(student) }));
  const problems = matches.map(({ problem }) => problem);
  if (problems.every((problem) => problem === UNKNOWN_ACCOUNT || problem === UNKNOWN_ID))
    return { text: sheet.text, filled: 0, notes: [noMatchNote(sheet, problems.includes(UNKNOWN_ACCOUNT))] };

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
  let filled = 0;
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
    const maximum = maximumPointsText(sheet, row.cells, column) || String(givenMaximum ?? '');
    const grade = String(scalePoints(points, sumPoints(assignment.items), maximum, notes)).replace('.', decimalMark);
    const changesGrade = /[^-]/.test(cell.value) && parseDecimal(cell.value) !== parseDecimal(grade);
    const comment = row.cells[feedbackColumn];
    const author = commentAuthor(comment?.value ?? '', student);
    // A teacher who gave another grade may have replaced Ringside's whole comment.
    if (author === 'both' || (author === 'teacher' && changesGrade)) {
      skip(
        'you may have edited the comment (empty it to have the row filled in)',
        `${row.label} keeps ${cell.value || 'no grade'}, and the computed grade is ${grade}`,
      );
      continue;
    }

    if (changesGrade) notes.add(`${row.label}: the grade ${cell.value} was replaced by ${grade}.`);
    if (row.isDraft) notes.add(`${row.label}: the graded file is a draft that was not submitted.`);
    values.set(cell, grade);
    if (comment !== undefined && author !== 'teacher') values.set(comment, feedbackHtml(assignment, student));
    filled += 1;
  }

  if (sheet.lms === undefined) notes.add(`${EXPORT_NOTE} ${WHICH_SHEET.Moodle}`);
  if (filled > 0 && hasUnknownStatuses(sheet)) notes.add(DRAFTS_NOTE);
  if (feedbackColumn < 0 && students.some(({ items }) => items.some(({ reported }) => reported?.reason)))
    notes.add(REASONS_NOTE);
  for (const [reason, labels] of skipped) notes.add(`Not filled in, because ${reason}: ${labels.join('; ')}.`);
  return { text: replaceCells(sheet, values), filled, notes: [...notes] };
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
      rows.slice(0, 3).find((each) => each.some(({ value }) => /^Points\s+Possible$/i.test(value)))?.[column]?.value ??
      ''
    );
  const named = headings.findIndex((heading) => /^Maximum Grade$/i.test(heading));
  const at = named < 0 ? column + 1 : named; // translated sheets: use the column after the grade
  // Every row repeats the assignment's maximum. A row without it must not be graded on another scale.
  return row[at]?.value || (rows.find((other) => other[at]?.value)?.[at]?.value ?? '');
}

const parseDecimal = (text: string): number => Number(text.normalize('NFKC').replace(',', '.'));

function scalePoints(points: number, total: number, maximum: string, notes: Set<string>): number {
  if (!/^(\d+([.,]\d+)?(e\+?\d\d?)?)?$/i.test(maximum.normalize('NFKC')))
    throw sheetError(`the maximum grade is “${maximum}”, not a number of points`);
  const max = parseDecimal(maximum);
  const isScaled = max > 0 && total > 0 && max !== total;
  if (isScaled) notes.add(`Points were scaled from ${total} to the sheet’s maximum of ${max}.`);
  return isScaled ? roundPoints((points * max) / total) : points;
}
