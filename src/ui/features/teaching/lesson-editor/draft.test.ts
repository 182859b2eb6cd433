import { expect, it } from 'vitest';
import { validateLesson } from '../../../../course/lessons/lesson';
import { lessonFromRun } from '../../../../course/lessons/lesson-from-run';
import type { LessonFile } from '../../../../course/lessons/lesson-schema';
import { narrateLesson } from '../../../../course/lessons/narrate-lesson';
import { create } from '../../../../lab/node-lab';
import { captureRun } from '../../../../lab/runs/run-file';
import { actionText, defaultQuestion, mergeIntoPreviousStep, swapWithNextStep, updateStep } from './draft';

const draft: LessonFile = {
  format: 'ringside-lesson',
  version: 1,
  name: 'mine',
  title: 'Mine',
  about: 'Three steps',
  part: 'Mine',
  minutes: 1,
  steps: [
    { do: [{ kill: 'n1' }], say: 'one' },
    { do: [{ put: ['cart', 'pen'], client: 'phone' }], say: 'two' },
    { do: [{ start: 'n1' }], say: 'three' },
  ],
  try: 'more',
};
const summarize = ({ steps }: LessonFile) =>
  steps.map(({ say, do: actions = [] }) => [say, ...actions.map(actionText)].join(' | '));

it('swapping or merging draft steps preserves their actions', () => {
  expect(summarize(swapWithNextStep(draft, 1))).toEqual([
    'one | kill n1',
    'three | start n1',
    'two | put cart pen · client phone',
  ]);
  expect(summarize(mergeIntoPreviousStep(draft, 1))).toEqual([
    'one | kill n1 | put cart pen · client phone',
    'three | start n1',
  ]);
  expect(mergeIntoPreviousStep(draft, 0)).toEqual(draft);
  expect(swapWithNextStep(draft, 2)).toEqual(draft);
});

it('the default quiz question for a recorded put marks the put’s actual outcome as the right answer', async () => {
  const lab = await create();
  await lab.client('phone').put('cart', 'pen');
  const written = lessonFromRun(await captureRun(lab));
  await lab.close();
  const [step] = written.steps;
  const ask = step && defaultQuestion(step);
  const { steps } = await narrateLesson(validateLesson(updateStep(written, 0, ask === undefined ? {} : { ask })));
  expect(steps[0]).toMatchObject({ ask: { answers: ['ok', 'an error'], right: 0 }, wrong: [] });
});
