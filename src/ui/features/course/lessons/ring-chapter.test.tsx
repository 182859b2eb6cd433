// @module-tag long
// The pictures of the chapter on consistent hashing.
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { continueLesson, shownLesson } from '../../../session/commands';
import { textProblems } from '../../../testing/mount';
import { mountLesson } from '../../../testing/mount-page';

const all = (selector: string) => [...document.querySelectorAll(selector)];
const arcColours = () => new Set(all('[data-band] path').map((arc) => arc.getAttribute('fill'))).size;

async function choose(node: string): Promise<void> {
  await page.getByRole('button', { name: `Choose ${node}`, exact: true }).click();
  await expect
    .poll(() => {
      if (shownLesson()?.phase === 'playing') continueLesson();
      return shownLesson()?.phase === 'finished' && !shownLesson()?.isLoading;
    })
    .toBe(true);
}

it('keeps the arcs grey until the student has found the key’s node', async () => {
  await mountLesson('consistent-hashing', 0);
  await expect.poll(arcColours).toBe(1);

  await choose('cairo');
  await expect.element(page.getByText(/Direction decides/)).toBeVisible();
  expect(arcColours()).toBe(1);

  await choose('rome');
  await expect.poll(arcColours).toBe(4);
});

it('ends on a ring whose named tokens share its keys', async () => {
  await mountLesson('consistent-hashing', 6);
  await page.getByRole('button', { name: 'Skip the task' }).click();

  await expect.poll(() => all('[data-token]')).toHaveLength(20);
  await expect.poll(() => all('circle[data-owner]')).toHaveLength(100);
  expect(textProblems()).toEqual([]);
});
