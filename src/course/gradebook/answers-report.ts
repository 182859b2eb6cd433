// Each student's questions, typed answers and right answers, with which a teacher can explain a mark.

import { itemKey, sumPoints } from '../assignments/assignment';
import { itemTitle } from '../assignments/item-kinds';
import type { MarkedTry, ProblemGrade } from '../assignments/problem-tries';
import { answerText } from '../problems/answers';
import { figureText } from '../problems/figure-text';
import { type Gradebook, type ItemGrade, type StudentGrade, studentLabel } from './gradebook';
import { CONTROL_CHARACTERS, reportedText, scoreText } from './reports';

export function tryHeading({ tryCount, allowedTries, counted }: ProblemGrade, marked: MarkedTry): string {
  const { round, formerId, rejection } = marked;
  const total = Number.isFinite(allowedTries) && round < allowedTries ? allowedTries : tryCount;
  const place = `Try ${round + 1} of ${total}${formerId === undefined ? '' : `, under the id ${formerId}`}`;

  if (rejection !== undefined) return `${place} (not counted). ${rejection}`;
  return marked === counted ? `${place} (counted)` : place;
}

export const answerRows = ({ problem, typed, marking }: MarkedTry) =>
  problem.parts.map(({ label, format, expected }, i) => {
    const { score = 0, expected: followed = expected } = marking.parts[i] ?? {};
    const key = answerText(format, expected);
    const own = answerText(format, followed);

    return {
      label,
      typed: typed[i] ?? '',
      right: own === key ? key : `${own}, given the student’s first answer (otherwise ${key})`,
      mark: markText(score),
    };
  });

function markText(score: number): string {
  if (score === 1) return 'right';
  return score === 0 ? 'wrong' : `${Math.round(100 * score)} % right`;
}

/** Returns the reasons for each design task that asks for one, so that a teacher can read them together. */
export const writtenReasons = ({ assignment, students }: Pick<Gradebook, 'assignment' | 'students'>) =>
  assignment.items.flatMap((item, i) => {
    const answers = students.flatMap((student) => {
      const grade = student.items[i];
      return grade?.reported?.reason === undefined ? [] : { student, grade };
    });
    return answers.length === 0 ? [] : { key: itemKey(item), title: itemTitle(item), answers };
  });

/** Returns plain text in which no line starts with a student's text. */
export function answersText({ assignment, students }: Pick<Gradebook, 'assignment' | 'students'>): string {
  const total = sumPoints(assignment.items);
  const reasons = writtenReasons({ assignment, students }).flatMap(({ title, answers }) => [
    '',
    `Written reasons for “${title}”`,
    ...answers.map(({ student, grade }) => `  From ${studentLabel(student)}, ${grade.status}. ${reportedText(grade)}`),
  ]);
  const lines = [
    `Assignment: ${assignment.title}`,
    ...(students.length > 1 ? reasons : []),
    ...students.flatMap((student) => studentLines(student, total)),
  ];
  return lines.map((line) => `${line.replace(CONTROL_CHARACTERS, ' ').trimEnd()}\n`).join('');
}

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);

const studentLines = (student: StudentGrade, total: number): string[] => [
  '',
  `Student: ${studentLabel(student)}`,
  `Points: ${student.points === undefined ? `needs review. ${student.problem}` : `${student.points} of ${total}`}`,
  ...student.flags.map((flag) => `Flag: ${flag}`),
  ...indented(student.items.flatMap(itemLines)),
];

function itemLines(item: ItemGrade): string[] {
  const { marked, reason } = item;
  const tries = marked?.tries.flatMap((each) => [tryHeading(marked, each), ...indented(tryLines(each))]) ?? [];
  return ['', `${scoreText(item)} ${reason} ${reportedText(item)}`, ...indented(tries)];
}

function tryLines(marked: MarkedTry): string[] {
  const { wording, question, rules, figure } = marked.problem;
  const answers = answerRows(marked).flatMap(({ label, typed, right, mark }) => [
    `${label}: ${mark}`,
    `  Typed: ${typed}`,
    `  Right answer: ${right}`,
  ]);

  return [...(wording?.split('\n') ?? []), question, ...rules, ...figureText(figure).split('\n'), ...answers];
}
