// @module-tag long
// Correcting a draft's actions, and the result that a ticked answer records.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { validateLesson } from '../lesson';
import type { LessonFile, StepFile } from '../lesson-schema';
import { narrateLesson } from '../narrate-lesson';
import { rehearse } from '../rehearsal';
import { type ActionFields, actionFields, withActionFields } from './action-edits';
import { draftFromFile } from './draft';
import { deleteStep, withWait } from './step-edits';
import { changedResults, withRecordedResults } from './ticked-answers';

const opened = draftFromFile(readFileSync(fixturePath('teaching/stale-answer-key.json'), 'utf8')).lesson;
const stepOf = ({ steps }: LessonFile, index: number) => steps[index] as StepFile;
const withStep = (lesson: LessonFile, index: number, step: StepFile) => ({
  ...lesson,
  steps: lesson.steps.with(index, step),
});
const record = async (lesson: LessonFile) => withRecordedResults(lesson, (await rehearse(lesson)).steps);
const wrongIn = async (lesson: LessonFile) =>
  (await narrateLesson(validateLesson(lesson))).steps.flatMap(({ wrong }) => wrong);

function correct(lesson: LessonFile, index: number, change: ActionFields): LessonFile {
  const step = stepOf(lesson, index);
  return withStep(lesson, index, withActionFields(step, 0, { ...actionFields(step.do?.[0]), ...change }));
}

/** With time for the hints after the partition, the get returns both bookings, as the ticked answer says. */
const ticked = await record(withStep(opened, 3, withWait(stepOf(opened, 3), 20_000)));

it('a lesson whose result is the recorded one has no mistake', async () => {
  expect(stepOf(ticked, 4).ask?.result?.responses).toMatchObject([{ values: ['{"who":"Ana"}', '{"who":"Bo"}'] }]);
  expect(await wrongIn(ticked)).toEqual([]);
  expect(await record(ticked)).toBe(ticked);
});

it.each([
  [
    'a shorter wait',
    withStep(ticked, 3, stepOf(opened, 3)),
    /Now: The get of seat:14C by laptop returns \{"who":"Bo"\}\./,
  ],
  ['a deleted step', { ...ticked, steps: [...deleteStep(ticked.steps, 1)] }, /Now: .* returns \{"who":"Ana"\}\./],
  ['another key', correct(ticked, 4, { key: 'seat:{15}' }), /Now: The get of seat:\{15\} by laptop finds no value/],
  ['another value', correct(ticked, 1, { value: { who: '{Cy}' } }), /Now: .*\{"who":"\{Cy\}"\}/],
])('%s is a mistake in the editor and when the lesson plays, until the answer is confirmed', async (_, edited, now) => {
  const [mistake, ...others] = changedResults(edited, (await rehearse(edited)).steps);
  expect([mistake?.message, others]).toEqual([expect.stringMatching(now), []]);
  expect(await wrongIn(edited)).toEqual([expect.stringMatching(now)]);

  const last = stepOf(edited, edited.steps.length - 1);
  const confirmed = withStep(edited, edited.steps.length - 1, {
    ...last,
    ask: last.ask && { ...last.ask, result: undefined },
  });
  expect(await wrongIn(await record(confirmed))).toEqual([]);
});

it.each([
  [{ kill: 'n3' }, { kill: 'n2' }],
  [{ setClock: ['n3', { offsetMs: 5 }] }, { setClock: ['n2', { offsetMs: 5 }] }],
  [{ begin: { delete: 'a', as: 'r1' } }, { begin: { delete: 'a', as: 'r1', via: 'n2' } }],
])('the node of %j can be corrected', (action, expected) => {
  const step = withActionFields({ say: '.', do: [action] }, 0, { ...actionFields(action), node: 'n2' });
  expect(step.do).toEqual([expected]);
});

it('an action that computes a field, or has none, cannot be corrected', () => {
  expect([{ kill: '{away}' }, { heal: [] }].map(actionFields)).toEqual([undefined, undefined]);
});
