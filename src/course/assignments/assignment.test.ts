// Building assignments: files and links, variants, solvability and custom exercises.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import { validateRun } from '#simulator/lab/runs/run-file.ts';
import { RENAMED_LESSONS } from '../content/lessons/former-names';
import { get, kill, put, scheduleSteps, start } from '../exercises/commands';
import { checkGoalWithSeed } from '../grading/attempt';
import type { CustomExercise } from '../grading/custom-exercise';
import { workFromSteps } from '../grading/solvability';
import { requireTask } from '../grading/task';
import { CATALOGUE, studentTaskLink, type TaskItem } from './assignment';
import { assignmentLink, assignmentText, parseAssignment, parseAssignmentLink } from './assignment-file';
import { exerciseFromRun } from './exercise-from-run';
import { assignmentOf, exerciseItem } from './testing/simulated-students';
import { verifyAssignment } from './verify-assignment';

const CART = 'cart:alice';
const taskOf = (item: TaskItem, id: string) => requireTask(studentTaskLink(assignmentOf(item), item, id));

function customItem(check: CustomExercise['check']): TaskItem {
  const commands = scheduleSteps([
    [90_000, put('phone', CART, 'pen')],
    [500, kill('n4')],
    [500, put('laptop', CART, 'ink')],
    [500, get('phone', CART)],
  ]);
  const run = { ...validateRun([]), commands, until: labTime(92_000_000) };
  const fields = { title: 'Mine', goal: 'Store a hint for n4.', check, hints: [], variantKey: CART };
  return {
    kind: 'custom',
    name: 'mine',
    points: 1,
    ...exerciseFromRun(run, labTime(90_500_000), { ...fields, actions: ['kill'] }),
  };
}

it('a student id gives the same exercise variant in every release, regardless of case and spaces', () => {
  const { exercise } = taskOf(exerciseItem('bring-it-home'), ' S 1001');
  expect(exercise.goal).toBe(taskOf(exerciseItem('bring-it-home'), 's1001').exercise.goal);
  expect([exercise.goal, exercise.hints[2]]).toMatchInlineSnapshot(`
    [
      "Make a fallback node store a hint for an unreachable replica, deliver it, and then delete it. Use the key cart:leo166. The hint must be for lhr.",
      "Crash lhr with its power button, and put cart:leo166. Restart lhr, and wait until the hint is delivered.",
    ]
  `);
});

it.each([
  ['n4', CART, true],
  ['n3', CART, false],
])('an exercise variant is solved only by a hint for the node that the variant specifies (%s)', (node, key, holds) => {
  const solution = [
    [1000, kill(node)],
    [1000, put('phone', key, 'pen')],
    [1000, start(node)],
  ] as const;
  const finding = checkGoalWithSeed(
    workFromSteps(taskOf(exerciseItem('bring-it-home'), 'a'), { solution, waitMs: 10_000 }),
    1,
  );
  expect([finding.holds, finding.says.includes('The hint must be for')]).toEqual([holds, !holds]);
});

it('an exercise shows only the hints that the assignment allows', () => {
  const item = exerciseItem('zombie');
  const taskWith = (hints: 'none' | 'all-but-last') =>
    requireTask(studentTaskLink({ ...assignmentOf(item), hints }, item, 'a'));
  expect(taskWith('none').hides).toEqual(['hints']);
  expect(taskWith('all-but-last').exercise.hints).toHaveLength(2);
});

it.each([
  [
    exerciseItem('bring-it-home', { settings: { n: 5 } }),
    /Hinted handoff” cannot be assigned.*does not reach the goal/,
  ],
  [exerciseItem('bring-it-home', { allow: [] }), /cannot crash/],
  [exerciseItem('two-truths', { settings: { r: 4 } }), /r is 4 but n is 3/],
  [customItem({ formula: 'HintStored.count > 5' }), /does not hold/],
  [customItem({ formula: 'HintStord' }), /HintStored/],
])('verifyAssignment rejects an unsolvable exercise (%#)', async (item, message) => {
  await expect(verifyAssignment(assignmentOf(item))).rejects.toThrow(message);
});

it('verifyAssignment accepts solvable exercises and rejects one that starts out solved', {
  tags: 'long',
}, async () => {
  const formula = customItem({ formula: `HintStored(owner = 'n4' and key = '${CART}')` });
  await verifyAssignment(
    assignmentOf(formula, customItem({ builtIn: 'two-truths' }), exerciseItem('two-truths', { settings: { w: 3 } })),
  );
  await expect(verifyAssignment(assignmentOf(customItem({ formula: '1 = 1' })))).rejects.toThrow(
    'already met before the student does anything',
  );
});

it('recorded solutions are kept in the assignment file but left out of its link', () => {
  const item = customItem({ builtIn: 'two-truths' });
  const assignment = assignmentOf(item);
  expect(parseAssignment(assignmentText(assignment))).toEqual(assignment);
  expect(parseAssignmentLink(`#${assignmentLink(assignment)}`).items).toEqual([{ ...item, solution: undefined }]);
});

it.each([
  [{ ...assignmentOf(), version: 6, due: 1 }, /reads versions 1 to 5/],
  [{ ...assignmentOf(), title: undefined }, /“title”.*must be a string/],
  [assignmentOf(exerciseItem('zombie', { points: '4' })), /“points”.*must be a number/],
  [assignmentOf(exerciseItem('zombi')), /zombie/],
  [assignmentOf(exerciseItem('zombie'), exerciseItem('zombie')), /listed twice/],
])('parseAssignment explains why a file is invalid (%#)', (file, message) => {
  expect(() => parseAssignment(JSON.stringify(file))).toThrow(message);
});

it('an assignment may use a lesson’s former name, but may not list the lesson under both names', () => {
  const parse = (...names: string[]) =>
    parseAssignment(
      assignmentText(assignmentOf(...names.map((name) => ({ kind: 'lesson', name, points: 1 }) as const))),
    );
  const former = [...RENAMED_LESSONS.keys()];
  expect(parse(...former).items.map(({ name }) => name)).toEqual(former);
  expect(CATALOGUE.lesson.filter(({ name }) => RENAMED_LESSONS.has(name))).toEqual([]);
  expect(() => parse('the-ring', 'consistent-hashing')).toThrow('is listed twice');
});

it('a link does not spell an emoticon that Moodle would replace', () => {
  const assignment = parseAssignment(readFileSync(fixturePath('grading/emoticon-assignment.json'), 'utf8'));
  const link = assignmentLink(assignment);

  expect(link).not.toContain('8-o');
  expect(parseAssignmentLink(link).id).toBe(assignment.id);
});
