// A student's written reason in the teacher's sheet.
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import type { DesignItem } from '../assignments/assignment';
import { kindOf } from '../assignments/item-kinds';
import { assignmentOf } from '../assignments/testing/simulated-students';
import { readyTasks } from '../design/task-scenarios';
import { fillSheet } from './fill-sheet';
import { type Gradebook, type ItemGrade, reasonFlags } from './gradebook';
import { gradesCsv } from './reports';
import { parseSheet } from './sheet';

function gradebookWith(reason: string): Gradebook {
  const item = { kind: 'design', name: 'a', points: 1, task: readyTasks()[0]?.task, asksReason: true } as DesignItem;
  const assignment = assignmentOf(item);
  const attempt = { choices: {}, reason, tries: [{ choices: {}, isPassed: false, limits: [] }] };
  const mark = kindOf(item).mark({ assignment, item, studentId: 's' }, attempt, { attempt });
  const grade: ItemGrade = { ...mark, key: 'design/a', title: 'A', reason: '', points: 0, maxPoints: 1 };
  const student = { name: 'S', id: 's', participant: undefined, file: 'a.json', points: 0, problem: '', flags: [] };
  return { assignment, students: [{ ...student, items: [grade] }], files: [] };
}

const fill = (text: string, reason: string) => fillSheet(parseSheet(utf8(text)), 3, gradebookWith(reason));

it.each([
  ['=1+1', '“=1+1”'],
  ['3/4', '“3/4”'],
  ['a;=1\n=2', "“a;'=1 =2”"],
  [' ', ''],
])('the reason %j stays text, beside the number of tries', (reason, cell) => {
  expect(Papa.parse(gradesCsv(gradebookWith(reason)), { header: true }).data[0]).toMatchObject({
    'design/a tries (self-reported)': '1',
    'design/a reason': cell,
  });
});

it.each([
  ['R + W >= 4,\nso <b>', 'R + W &#62;&#61; 4, so &#60;b&#62;'],
  ['[Ringside ref. 1a-2b]', '(Ringside ref. 1a-2b]'],
  ['a;=-1, @b', 'a;&#61;&#45;1, &#64;b'],
])('Moodle’s feedback comment has the reason %j as text', (reason, html) => {
  const { text } = fill(
    'Identifier,Full name,ID number,Grade,Maximum Grade,Feedback comments\nParticipant 7,S,s,,1,',
    reason,
  );
  expect(text).toContain(`You wrote: “${html}” <br>`);
});

it('a pass without the required reason is flagged, and so is a reason that was too long', () => {
  const flagsOf = (reason: string, status: ItemGrade['status']) =>
    gradebookWith(reason).students[0]?.items.flatMap((item) => reasonFlags({ ...item, status }));

  expect(flagsOf(' ', 'solved')).toEqual(['“A” passed without the written reason.']);
  expect(flagsOf('a'.repeat(5000), 'solved')).toEqual([expect.stringContaining('too long')]);
  expect([flagsOf('', 'failed'), flagsOf('a'.repeat(1000), 'solved')]).toEqual([[], []]);
});

it('a Canvas sheet gets only the grade, and the teacher is told where the reasons are', () => {
  const sheet = 'Student,ID,SIS User ID,Quorums (5)\nPoints Possible,,,1\nS,7,s,';
  expect(fill(sheet, 'Overlap')).toMatchObject({
    text: `${sheet}0`,
    notes: [expect.stringContaining('written reasons')],
  });
});

it('N/A in only some rows of a Canvas sheet may mean that the work is not assigned', () => {
  const { filled, notes } = fill('Student,ID,SIS User ID,Quorums (5)\nS,7,s,N/A\nT,8,t,', '');
  expect([filled, notes[0]]).toEqual([0, expect.stringContaining('not assigned to the student')]);
});
