// @module-tag long
import { assert, expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { draftFromFile } from '../../../../course/lessons/editing/draft';
import { LESSON_FORMAT } from '../../../../course/lessons/lesson-schema';
import { mount } from '../../../testing/mount';
import { DraftStep } from './draft-step';
import { setDraft, useDraft } from './draft-store';

const FILE = JSON.stringify({
  format: LESSON_FORMAT,
  version: 8,
  name: 'counting',
  title: 'Counting',
  about: 'Three steps.',
  part: 'Basics',
  minutes: 1,
  steps: [{ scene: {}, say: 'one' }, { say: 'two' }, { say: 'three' }],
});

it.each([
  ['Move step 2 up', ['two', 'one', 'three']],
  ['Move step 2 down', ['one', 'three', 'two']],
  ['Delete step 2', ['one', 'three']],
])('“%s” leaves the steps %j', async (name, texts) => {
  const draft = draftFromFile(FILE);
  const { steps } = draft.lesson;
  assert(steps[1]);
  setDraft(draft);
  await mount(<DraftStep steps={steps} step={steps[1]} index={1} played={undefined} onPreview={undefined} />);

  await page.getByRole('button', { name }).click();
  expect(useDraft.getState().draft?.lesson.steps.map(({ say }) => say)).toEqual(texts);
});
