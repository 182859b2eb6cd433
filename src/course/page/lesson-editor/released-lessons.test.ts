import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { draftFromFile } from '../../lessons/editing/draft';
import { findMistakes } from '../../lessons/editing/mistakes';
import { parseLesson } from '../../lessons/lesson';
import { narrateLesson } from '../../lessons/narrate-lesson';
import { sceneOf } from '../state/lesson-scene';

async function whatStudentsSee(text: string) {
  const { lesson } = parseLesson(text);
  const story = { ...lesson, ...(await narrateLesson(lesson)), warnings: [] };
  const steps = story.steps.map((step, i) => ({ ...step, show: [sceneOf(story, i, true), sceneOf(story, i, false)] }));
  // The editor writes the newest version, in which `about` is an objective.
  return { ...story, hasObjective: undefined, steps };
}

it.each(['00dde93', 'b12e556', '3992a629', 'ada1fe61', 'cf2f4f18', 'f3726980', 'ece28458', '75c538af'])(
  'the lesson of release %s plays the same after the editor has saved it',
  { tags: 'long' },
  async (release) => {
    const text = readFileSync(fixturePath('released', release, 'lesson.json'), 'utf8');
    const { lesson } = draftFromFile(text);

    expect(findMistakes(lesson)).toEqual([]);
    expect(await whatStudentsSee(JSON.stringify(lesson))).toEqual(await whatStudentsSee(text));
  },
);
