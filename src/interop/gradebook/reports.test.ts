// A student's written reason in the teacher's sheet.
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import type { DesignItem } from '../../course/assignments/assignment';
import { kindOf } from '../../course/assignments/item-kinds';
import { assignmentOf } from '../../course/assignments/testing/simulated-students';
import { readyTasks } from '../../course/design/task-scenarios';
import type { ItemGrade } from './gradebook';
import { gradesCsv } from './reports';

it.each([
  ['=1+1', '“=1+1”'],
  ['3/4', '“3/4”'],
  ['a;=1\n=2', "“a;'=1 =2”"],
  [' ', ''],
])('the reason %j stays text, beside the number of tries', (reason, cell) => {
  const item = { kind: 'design', name: 'a', points: 1, task: readyTasks()[0]?.task, asksReason: true } as DesignItem;
  const assignment = assignmentOf(item);
  const attempt = { choices: {}, reason, tries: [{ choices: {}, isPassed: false, limits: [] }] };
  const mark = kindOf(item).mark({ assignment, item, studentId: 's' }, attempt, { attempt });
  const grade: ItemGrade = { ...mark, key: 'design/a', title: 'A', reason: '', points: 0, maxPoints: 1 };
  const student = { name: 'S', id: 's', participant: undefined, file: 'a.json', points: 0, problem: '', flags: [] };

  const csv = gradesCsv({ assignment, students: [{ ...student, items: [grade] }], files: [] });
  expect(Papa.parse(csv, { header: true }).data[0]).toMatchObject({
    'design/a tries (self-reported)': '1',
    'design/a reason': cell,
  });
});
