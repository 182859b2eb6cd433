// A coding exercise from the course list to the result file.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { COMPARE_CLOCKS } from '#course/content/coding/versions.ts';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const editor = (page: Page) => page.getByRole('textbox', { name: 'Your JavaScript code' });
const result = (page: Page) => page.getByRole('region', { name: 'Result', exact: true });

async function check(page: Page, source: string): Promise<void> {
  await editor(page).fill(source);
  await page.getByRole('button', { name: 'Check', exact: true }).click();
}

test('a wrong solution to a coding exercise shows a run that loses a write; a correct one can be exported', async ({
  page,
}) => {
  await page.goto('/#lessons');
  await page.locator('[data-chapter="8"] summary').click();
  await page.getByRole('link', { name: COMPARE_CLOCKS.title }).click();
  await check(page, COMPARE_CLOCKS.solution.replace('(y[node] ?? 0)', 'y[node]'));
  const card = result(page);
  const run = page.getByRole('region', { name: 'Run with your function' });
  await expect(card).toContainText('Not yet. The examples pass, but in a cluster your function loses a write.');
  await expect(card.getByRole('definition')).toHaveCount(0);
  await card.getByText('What went wrong in the cluster').click();
  await expect(card).toContainText(/Lost write\..*Expected"\w+"Returned"\w+"/);
  // Grading ran without workers. The displayed run uses them, and must show the same compareClocks call.
  const [a, b, , returned] = (await card.getByRole('definition').allTextContents()).map((text) =>
    text.replaceAll(' ', ''),
  );
  await run.getByRole('radio', { name: 'Events' }).click();
  await expect(run).toContainText(`compareClocks(${a},${b}), which returned ${returned}`);

  await expect(editor(page)).toBeInViewport({ ratio: 1 });
  // A second wrong attempt replaces the displayed run, and the exercise stays open.
  await check(page, COMPARE_CLOCKS.solution.replace('(y[node] ?? 0)', '(y[node] ?? 1)'));
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toHaveAttribute('aria-disabled', 'false');
  await expect(result(page)).toContainText('What went wrong in the cluster');
  await expect(run).toBeVisible();
  await expect(page).toHaveURL(/#code=compare-clocks$/);
  await run.getByRole('button', { name: 'Open in the lab' }).click();
  await expect(page.getByRole('region', { name: 'Run', exact: true })).toBeVisible();
  await page.goBack();
  await check(page, COMPARE_CLOCKS.solution);
  await expect(result(page)).toContainText('Solved.');
  await check(page, 'function compareClocks() { for (;;); }');
  await expect(result(page)).toContainText('infinite loop');

  await page.reload();
  await expect(editor(page)).toContainText('for (;;);');
  await page.getByLabel('Your name').fill('Zoë');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save result' }).click();
  expect(JSON.parse(await readFile(await (await download).path(), 'utf8'))).toMatchObject({
    student: 'Zoë',
    exercise: 'compare-clocks',
    source: COMPARE_CLOCKS.solution,
  });
  await page.getByRole('link', { name: 'Back to the course' }).click();
  await page.locator('[data-chapter="8"] summary').click();
  await expect(page.getByRole('link', { name: `done Coding: ${COMPARE_CLOCKS.title}` })).toBeVisible();
});

test('a failing example comes before the cluster’s long arguments', { tag: '@nightly' }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#code=preference-list');
  await check(page, 'function preferenceList(ring, key, n) { return ["n1", "n2", "n3"].slice(0, n); }');
  await expect(result(page)).toContainText('wrong result for the example “Two tokens of one node”');
  await expect(page.getByRole('listitem').filter({ hasText: 'Two tokens of one node' })).toBeInViewport({ ratio: 1 });
});

test.describe('student code that runs too long inside a built-in function', () => {
  test.use({ ownPage: true }); // the fake clock cannot be removed, so the browser context cannot be shared

  test('is stopped by the time limit', { tag: '@nightly' }, async ({ page }) => {
    await page.clock.install();
    await page.goto('/#code=compare-clocks');
    const slow = "{ if (a.n3) for (const text = 'a'.repeat(4e6); ; ) text.indexOf('ab');";
    await check(page, COMPARE_CLOCKS.solution.replace('{', slow));
    await expect(result(page)).toContainText('Running the cluster');
    await page.clock.fastForward(20_000);
    await expect(result(page)).toContainText('Stopped after 20 seconds');
  });
});
