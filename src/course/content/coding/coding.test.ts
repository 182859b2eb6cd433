// The examples of the coding exercises, and the feedback on broken code.
import { expect, test } from 'vitest';
import { settingsFrom } from '#store/protocol/settings.ts';
import { checkCode, gradeCode } from '../../coding/check';
import { starterCode } from '../../coding/coding-exercise';
import { prepareTrial } from '../../coding/trial';
import { EXERCISES } from '../exercises/index';
import { CODING_EXERCISES } from './index';
import { PREFERENCE_LIST } from './placement';

test.each(CODING_EXERCISES)(
  'the exercise $name has correct examples, failing starter code and a unique name',
  async (exercise) => {
    const trial = await prepareTrial(exercise, exercise.solution);
    for (const { args, expected } of exercise.examples) expect(trial.call(args).output).toEqual(expected);
    expect((await gradeCode(exercise, starterCode(exercise))).feedback).toContain('missing return statement');
    expect(EXERCISES.map(({ name }) => name)).not.toContain(exercise.name);
  },
);

test.each([
  ['return (;', /Line 2: SyntaxError/],
  ['return ring[9].node', /Line 2: TypeError/],
  ['throw "no"', /The function threw "no"/],
  ['for (;;) try { for (;;); } catch {}', /infinite loop/],
  ['return preferenceList(ring).length', /infinite recursion/],
  ['return "x".repeat(1e8)', /Out of memory/],
  ['return Math.random()', /must be reproducible/],
  ['return new Set(["n1"])', /contains a Set/],
  ['return [NaN]', /contains NaN/],
  ['ring.push(ring); return ring', /circular/],
  ['return "n1"', /result must be an array/],
  ['return ["n1", "n9"]', /result\[1\] must be one of n1, n2, n3/],
  ['return Array(9999).fill("n1")', /longer than 20000 characters/],
  ['} { preferenceList = 1', /must declare a function named preferenceList/],
])('the feedback explains why a function with the body `%s` fails', async (body, message) => {
  const source = `function preferenceList(ring) {\n${body}\n}`;
  expect((await gradeCode(PREFERENCE_LIST, source)).feedback).toMatch(message);
  expect(await checkCode(PREFERENCE_LIST, source)).toMatchObject({ isPassed: false, failure: undefined });
});

test('code that hard-codes the examples’ answers fails in the first cluster run with faults', async () => {
  const answers = JSON.stringify(
    Object.fromEntries(PREFERENCE_LIST.examples.map(({ args, expected }) => [args[1], expected])),
  );
  const grade = await gradeCode(
    PREFERENCE_LIST,
    `const preferenceList = (_, key) => (${answers})[key] ?? ['n1', 'n2']`,
  );
  expect(grade).toMatchObject({
    isPassed: false,
    passed: 3,
    feedback: expect.stringMatching(/^Fault run 1:.*Misplaced replica/),
  });
});

test('an infinite loop that only a cluster run triggers is reported, and runs at most once per node', {
  tags: 'long',
}, async () => {
  const { failure } = await checkCode(
    PREFERENCE_LIST,
    PREFERENCE_LIST.solution.replace('{', '{ while (ring.length > 4);'),
  );
  expect(failure?.call.error?.message).toContain('infinite loop');
  expect(failure?.wrongCalls).toBeLessThanOrEqual(4);
});

test('console.log in student code is captured, and its global state is reset between calls', async () => {
  const trial = await prepareTrial(
    PREFERENCE_LIST,
    'let calls = 0; const preferenceList = (_, key) => console.log(++calls, { key })',
  );
  expect(PREFERENCE_LIST.examples.flatMap(({ args }) => trial.call(args).logs)).toEqual([
    '1 {"key":5}',
    '1 {"key":15}',
    '1 {"key":25}',
  ]);
});

test('settings reject a custom reconcile function in cp mode', () => {
  expect(() => settingsFrom({ consistency: 'cp', customFunction: { name: 'reconcile', source: '' } })).toThrow(
    "requires consistency: 'ap'",
  );
});
