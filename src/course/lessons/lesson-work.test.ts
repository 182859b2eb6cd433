import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { LONG_WORK_EXCHANGES, longWorkWarning } from '#simulator/lab/runs/replay-work.ts';
import { parseLesson } from './lesson';
import { workOfLesson } from './lesson-work';

const FOLDER = 'src/course/content/lessons';
const FIELDS = { format: 'ringside-lesson', version: 8, name: 'a', title: 'A', about: 'A', part: 'A', minutes: 1 };

it('finds every built-in lesson far below the limit', { tags: 'long' }, () => {
  const work = readdirSync(FOLDER)
    .filter((name) => name.endsWith('.json'))
    .map((name) => workOfLesson(parseLesson(readFileSync(`${FOLDER}/${name}`, 'utf8')).lesson).exchanges);

  expect(Math.min(...work)).toBeGreaterThan(0);
  expect(Math.max(...work)).toBeLessThan(LONG_WORK_EXCHANGES / 10);
});

it.each([
  [3, { runFor: 31_536_000_000 }, '3 nodes for 365 days'],
  [3, { at: 31_536_000_000 }, '3 nodes for 365 days'],
  [3, { repeat: 960, do: [{ advance: 3_600_000 }] }, '3 nodes for 40 days'],
  [3, { load: { perSecond: 1_000_000 } }, '3 nodes for 10 seconds'],
  [10_000, { put: ['a', 'b'] }, '10,000 nodes'],
])('warns of %i nodes with %j', (nodes, action, text) => {
  const { lesson } = parseLesson(JSON.stringify({ ...FIELDS, config: { nodes }, steps: [{ do: [action], say: 'A' }] }));
  expect(longWorkWarning('lesson', workOfLesson(lesson))).toContain(text);
});
