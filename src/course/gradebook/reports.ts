// Turns a gradebook into tables for the teacher.
import { reportCsv } from '#simulator/interop/exporters/report-csv.ts';
import { itemKey, sumPoints } from '../assignments/assignment';
import { itemTitle } from '../assignments/item-kinds';
import type { Gradebook, ItemGrade, StudentGrade } from './gradebook';

export const scoreText = ({ title, status, points, maxPoints }: ItemGrade): string =>
  `${title}: ${status === 'ungraded' ? 'not graded' : `${points} of ${maxPoints}`}.`;

/** Line breaks, terminal escapes and direction overrides, with which a student's text could pose as another line. */
export const CONTROL_CHARACTERS = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** States the number of a design task's tries and the student's reason, where the submission has them. */
export function reportedText({ reported }: ItemGrade): string {
  const { tries, reason } = reported ?? {};
  const count = tries === undefined ? '' : `Tries (self-reported): ${tries}.`;
  if (reason === undefined) return count;
  return `${count} ${reason === '' ? 'No reason was given.' : `Reason: “${reason}”`}`.trim();
}

/**
 * The quotation marks keep a spreadsheet from reading a formula, a date or a number. One that expects semicolons
 * between cells must not find a formula after a semicolon either.
 */
const reasonCell = (reason = ''): string =>
  reason && `“${reason.replace(CONTROL_CHARACTERS, ' ').replace(/;(?=[\s"]*[=+\-@＝＋－＠])/g, ";'")}”`;

const feedbackOf = ({ items, problem }: StudentGrade): string =>
  problem || items.map((item) => `${scoreText(item)} ${item.reason}`.trim()).join(' ');

export function gradesCsv({ assignment, students }: Gradebook, delimiter = ',', decimalMark = '.'): string {
  const explained = assignment.items.flatMap((item) => ('asksReason' in item && item.asksReason ? itemKey(item) : []));
  const header = [
    'student',
    'id',
    'lms name',
    'lms id',
    'late',
    'points',
    'out of',
    ...assignment.items.map(itemKey),
    ...explained.flatMap((key) => [`${key} tries (self-reported)`, `${key} reason`]),
    'flags',
    'feedback',
    'file',
  ];
  const rows = students.map((student) => {
    const { name, id, participant, points, items, flags, file } = student;
    const scores = assignment.items.map((_, i) => (items[i]?.status === 'ungraded' ? undefined : items[i]?.points));
    const reports = explained.map((key) => items.find((item) => item.key === key)?.reported);
    const account = [participant?.name, participant?.id, participant?.isLate ? 'late' : undefined];
    return [
      name,
      id,
      ...account,
      points,
      sumPoints(assignment.items),
      ...scores,
      ...reports.flatMap((reported) => [reported?.tries, reasonCell(reported?.reason)]),
      flags.join(' '),
      feedbackOf(student),
      file,
    ];
  });
  return reportCsv([header, ...rows], { delimiter, decimalMark, quotesText: true });
}

export const filesCsv = ({ files }: Gradebook, delimiter = ','): string =>
  reportCsv(files, { columns: { path: 'file', status: 'status', note: 'note' }, delimiter, quotesText: true });

/** Counts the outcomes of each assignment item, least solved first. Unreadable uploads count as "not graded". */
export const classSummary = ({ assignment, students }: Gradebook) =>
  assignment.items
    .map((item, i) => {
      const count = (status: ItemGrade['status']): number =>
        students.filter(({ items }) => items[i]?.status === status).length;
      const solved = count('solved');
      const ungraded = count('ungraded') + students.filter(({ items }) => items.length === 0).length;
      const text = [
        `${solved} solved`,
        ...(count('skipped') > 0 ? [`${count('skipped')} skipped a task`] : []),
        `${count('failed')} failed`,
        `${count('missing')} not done`,
        ...(ungraded > 0 ? [`${ungraded} not graded`] : []),
      ].join(', ');
      return { key: itemKey(item), title: itemTitle(item), solved, text };
    })
    .sort((a, b) => a.solved - b.solved);
