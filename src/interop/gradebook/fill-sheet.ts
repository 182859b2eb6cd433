// Writes points into the teacher's grade sheet. Of the text that students typed, only written reasons are copied.

import { groupBy } from '../../base/collections';
import { normalizeStudentId, roundPoints, sumPoints } from '../../course/assignments/assignment';
import { type Gradebook, type StudentGrade, studentLabel } from './gradebook';
import { createRowMatcher } from './match-rows';
import { CONTROL_CHARACTERS, reportedText, scoreText } from './reports';
import { type Cell, hasUnknownStatuses, type Row, replaceCells, type Sheet, sheetError } from './sheet';

/** Marks feedback comments as written by Ringside, so that regrading may replace them. */
const FEEDBACK_PREFIX = 'Ringside: ';

const ENCODING_NOTE =
  'The sheet is not in UTF-8, so it was read as Windows-1252. If its names look wrong, save it from Excel as “CSV UTF-8”.';

const DRAFTS_NOTE =
  'Drafts could not be checked, because the worksheet’s statuses were not recognised. Look for drafts in Moodle, or download the worksheet in English.';

const REASONS_NOTE =
  'This sheet has no column for comments, so the written reasons are only in the table of points and feedback.';

export interface FilledSheet {
  readonly text: string;
  /** The number of rows that got a grade. */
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

/** Throws LabError `bad-sheet` if the sheet has no students or the column's maximum is not a number. */
export function fillSheet(sheet: Sheet, column: number, { assignment, students }: Gradebook): FilledSheet {
  if (sheet.students.length === 0) throw sheetError('it lists no students. Export it again without filters');
  const values = new Map<Cell, string>();
  const notes = new Set(sheet.isEncodingAssumed ? [ENCODING_NOTE] : []);
  const feedbackColumn = sheet.headings.findIndex((heading) => /^Feedback comments$/i.test(heading));

  const match = createRowMatcher(sheet, students);
  const matches = students.map((student) => ({ student, ...match(student) }));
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
  let filled = 0;
  for (const row of sheet.students) {
    const candidates = claims.get(`${row.cells[0]?.start}`) ?? [];
    const certain = candidates.flatMap(({ student, problem }) => (problem === undefined ? student : []));
    const found = candidates.length === 0 ? 'no submission matches the row' : gradeForCell(row.cells[column], certain);
    if (typeof found === 'string') skipped.set(found, [...(skipped.get(found) ?? []), row.label]);
    else {
      const { student, points, cell } = found;
      const maximum = maximumPointsText(sheet, row.cells, column);
      const grade = scalePoints(points, sumPoints(assignment.items), maximum, notes)
        .toString()
        .replace('.', decimalMark);
      if (/[^-]/.test(cell.value) && parseDecimal(cell.value) !== parseDecimal(grade))
        notes.add(`${row.label}: the grade ${cell.value} was replaced by ${grade}.`);
      if (row.isDraft) notes.add(`${row.label}: the graded file is a draft that was not submitted.`);
      values.set(cell, grade);
      filled += 1;
      const comment = row.cells[feedbackColumn];
      if (comment?.value === '' || comment?.value.startsWith(FEEDBACK_PREFIX))
        values.set(comment, feedbackHtml(student));
    }
  }

  if (filled > 0 && hasUnknownStatuses(sheet)) notes.add(DRAFTS_NOTE);
  if (feedbackColumn < 0 && students.some(({ items }) => items.some(({ reported }) => reported?.reason)))
    notes.add(REASONS_NOTE);
  for (const [reason, labels] of skipped) notes.add(`Not filled in, because ${reason}: ${labels.join('; ')}.`);
  return { text: replaceCells(sheet, values), filled, notes: [...notes] };
}

/** Returns the grade for a cell, or the reason to leave the cell unchanged. */
function gradeForCell(cell: Cell | undefined, [student, second]: readonly StudentGrade[]) {
  if (student === undefined) return 'the submission’s owner is uncertain (see above)';
  if (second !== undefined) return 'several submissions match the row';
  if (student.points === undefined) return 'the submission needs your review';
  if (cell === undefined) return 'the row ends before the grade column';
  if (/^EX$/i.test(cell.value)) return 'the student is excused';
  if (/^N\/A$/i.test(cell.value))
    return 'Canvas ignores cells with N/A (post the assignment’s grades first, then export the sheet again)';
  return { student, points: student.points, cell };
}

/** Returns the decimal mark that most numbers use. On a tie, assumes a comma if cells are separated by semicolons. */
function decimalMarkOf({ rows, separator }: Sheet): string {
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
  if (maximum === '') notes.add(`The sheet states no maximum, so the grades are out of ${total}.`);
  const isScaled = max > 0 && total > 0 && max !== total;
  if (isScaled) notes.add(`Points were scaled from ${total} to the sheet’s maximum of ${max}.`);
  return isScaled ? roundPoints((points * max) / total) : points;
}

/** HTML's own signs, and those that would start a formula if a spreadsheet split the comment at a comma or semicolon. */
const UNSAFE_SIGNS = /[&<>]|(?<=[&<>,;][\s"=+\-@＝＋－＠]*)[=+\-@＝＋－＠]/g;

/** Formats the feedback comment. It is HTML-escaped, because Moodle renders comments as HTML. */
const feedbackHtml = ({ items }: StudentGrade): string =>
  FEEDBACK_PREFIX +
  items
    .map((item) => (item.reported?.reason === undefined ? scoreText(item) : `${scoreText(item)} ${reportedText(item)}`))
    .join(' ')
    .replace(CONTROL_CHARACTERS, ' ')
    .replace(UNSAFE_SIGNS, (sign) => `&#${sign.charCodeAt(0)};`);
