// The course's files open when they are dropped on the laboratory.
import { readFile } from 'node:fs/promises';
import { fixturePath } from '#base/testing/fixtures.ts';
import { dropFile } from '../support/drop-file';
import { openQuiet, toast } from '../support/lab-page';
import { expect, test } from '../support/test';

test('dropped progress is merged, a result opens as a run, and a lesson starts', async ({ page }) => {
  await openQuiet(page);
  const progress = { format: 'ringside-progress', version: 1, lessons: ['replication'], exercises: {} };
  await dropFile(page, 'progress.json', JSON.stringify(progress));
  await expect(toast(page).filter({ hasText: 'The progress in this file was merged' })).toBeVisible();

  const result = await readFile(fixturePath('released/b12e556/results/any-one-may-die.json'), 'utf8');
  await dropFile(page, 'result.json', result);
  await expect(page.getByText(': student 1').first()).toBeVisible();

  await dropFile(page, 'lesson.json', await readFile(fixturePath('teaching/own-lesson.json'), 'utf8'));
  await expect(page.getByText('Who keeps the write?').first()).toBeVisible();
});
