// Tests exercise links: a teacher's customisations and the errors for invalid links.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { checkGoalWithSeed } from './attempt';
import { parseResultFile } from './result-file';
import { parseTaskLink, settingsOf, taskLink } from './task';

it('an exercise link round-trips fixed settings, allowed actions and hidden help', () => {
  const task = parseTaskLink('#exercise=two-truths');
  if (task === undefined) throw new Error('there is an exercise');
  const same = { actions: task.exercise.actions, hides: [], settings: { r: 2 } };
  expect(taskLink(task, same)).toBe('exercise=two-truths');
  const link = taskLink(task, { actions: ['cut'], hides: ['hints', 'par'], settings: { r: 1, w: 3 } });
  expect(link).toBe('exercise=two-truths&allow=cut&hide=hints,par&r=1&w=3');
  const given = parseTaskLink(link);
  expect(given).toMatchObject({ hides: ['hints', 'par'], exercise: { actions: ['cut'] } });
  expect(given && settingsOf(given.exercise, 0)).toMatchObject({ n: 3, r: 1, w: 3 });
});

it('a link cannot redefine a built-in exercise', () => {
  expect(() => parseTaskLink('#exercise=zombie&definition=x')).toThrow('is a built-in exercise');
});

it('a result file is graded normally even if it claims to end before the exercise’s setup has finished', () => {
  const saved = JSON.parse(readFileSync(fixturePath('released/b12e556/results/read-your-own.json'), 'utf8'));
  const isGoalMet = (choice: number) =>
    checkGoalWithSeed(parseResultFile(JSON.stringify({ ...saved, choice, until: 0 })).work, 1).holds;
  expect([isGoalMet(0), isGoalMet(saved.choice)]).toEqual([false, true]);
});

it('parseTaskLink explains an invalid link and ignores links without an exercise', () => {
  expect(parseTaskLink('#run=1abc')).toBeUndefined();
  expect(() => parseTaskLink('#exercise=two-truth')).toThrow(
    "There is no exercise 'two-truth' (did you mean 'two-truths'?)",
  );
  expect(() => parseTaskLink('#exercise=refused&allow=kil')).toThrow("allow=kil (did you mean 'kill'?)");
  expect(() => parseTaskLink('#exercise=refused&r=9')).toThrow('Invalid configuration');
});
