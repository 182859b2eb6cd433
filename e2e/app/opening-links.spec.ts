// Links that are damaged, or that ask for very much work.
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import { encodeLessonLink, encodeLinkParameter, encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { button, card } from '../course/chapter-steps';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const YEAR_MS = 31_536_000_000;
const LESSON = {
  format: 'ringside-lesson',
  version: 8,
  name: 'year',
  title: 'Year',
  about: 'Time',
  part: 'Mine',
  minutes: 1,
  steps: [{ do: [{ runFor: YEAR_MS }], say: 'Done.' }],
};

test('a year of lab time waits for consent, and can be cancelled', async ({ page }) => {
  await page.goto(`/#${encodeLessonLink(JSON.stringify(LESSON))}`);
  await expect(page.getByText('This lesson simulates 5 nodes for 365 days.')).toBeVisible();
  await button(page, 'Start anyway').click();
  await expect(page.getByRole('progressbar')).toBeVisible();
  await expect(page.getByText(/^Simulated \d+ (minutes|hours) of 365 days$/)).toBeVisible();
  await button(page, 'Cancel').click();
  await expect(page).not.toHaveURL(/lesson/);
  await expect.poll(() => page.workers().filter((worker) => worker.url().includes('narration')).length).toBe(0);

  const run = { format: 'ringside-run', version: 1, until: YEAR_MS * 1000, commands: [] };
  await page.goto(`/#${encodeRunLink(parseRun(JSON.stringify(run)))}`);
  await expect(page.getByText('This run simulates 5 nodes for 365 days.')).toBeVisible();
  await button(page, 'Start anyway').click();
  await expect(page.getByText(/^Simulated \d+ \w+ of 365 days$/)).toBeVisible();
  await button(page, 'Cancel').click();
  await expect(page).not.toHaveURL(/run=/);

  const comparison = {
    format: 'ringside-comparison',
    version: 1,
    scenario: run,
    designs: [{ name: 'A' }, { name: 'B' }],
  };
  await page.goto(`/#${encodeLinkParameter('compare', JSON.stringify(comparison))}`);
  await button(page, 'Start anyway').click();
  await button(page, 'Cancel').click();
  await expect(button(page, 'Run again')).toBeVisible();
});

test('a short link survives a mail program, and an unknown address says so until the next navigation', async ({
  page,
}) => {
  await page.goto('/#lesson%3Dcap-theorem/2).');
  await expect(card(page)).toContainText('2 / 6');
  await page.goto('/#leson=cap-theorem');
  const notice = page.getByText('The address “#leson=cap-theorem” was not understood.');
  await expect(notice).toBeVisible();
  await page.goto('/#lessons');
  await expect(notice).toBeHidden();
});
