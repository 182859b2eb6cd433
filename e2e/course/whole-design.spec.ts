// The last chapter: the system picture, the busiest day and the two designs that it ends on.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { storedWork } from '../support/stored-work';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openTheShop(page: Page, result: string): Promise<void> {
  await button(page, 'Open the shop').click();
  await button(page, 'Show the result').click();
  await expect(async () => {
    if (await button(page, 'Show the result').isVisible())
      await button(page, 'Show the result').click({ timeout: 1000 });
    await expect(page.locator('[data-task]')).toHaveAttribute('data-task', result, { timeout: 200 });
  }).toPass();
}

test('a put lights the parts that it passes, and a part links to its chapter', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.goto('/#chapter=13');
  await expect(page.getByRole('region', { name: 'Inside n1' })).toBeVisible();
  await expect(page.locator('[data-lit]')).toHaveCount(0);
  await button(page, 'Put a pen in Alice’s cart').click();
  await expect(page.locator('[data-part=replication]')).toContainText('sends it to n2 and n3');
  await expect(page.locator('[data-lit]')).toHaveCount(4);
  await page.locator('[data-part=repair]').getByRole('link').click();
  await expect(page.getByText('Chapter 11 of 13')).toBeVisible();
});

test('the day of a version 5 lesson file is scored, and a counted order opens in the story', async ({ page }) => {
  const lesson = JSON.parse(readFileSync('src/integration/fixtures/released/cf2f4f18/whole-design.json', 'utf8'));
  await page.goto(`/#${encodeLessonLink(JSON.stringify({ ...lesson, steps: lesson.steps.slice(-1) }))}`);
  await openTheShop(page, 'missed');
  await expect(page.locator('[data-score="Rejected orders"]')).toContainText('3');
  await page.locator('[data-result=rejected]').first().click();
  await expect(page.getByRole('region', { name: 'Story' }).locator('[data-selected]')).toContainText('Bob put');
});

test('the course ends on the two designs that met their goals, even after a later miss and a reload', {
  tag: '@nightly',
}, async ({ page }) => {
  const choose = async (choices: Readonly<Record<string, string>>) => {
    for (const [name, label] of Object.entries(choices))
      await page.getByRole('combobox', { name, exact: true }).selectOption({ label });
  };
  const total = (name: string) => page.locator(`[data-total=${name}] dd`).textContent();
  const storedTasks = async () => JSON.parse((await storedWork(page, 'progress')) || '{}').value?.tasks ?? {};

  await page.goto('/#chapter=13/4');
  await choose({ W: '1', Quorum: 'sloppy (fallbacks)', Conflicts: 'keep siblings' });
  await openTheShop(page, 'solved');
  const stale = await total('stale');
  await choose({ Conflicts: 'last-write-wins' });
  await expect(page.locator('[data-task]')).toHaveAttribute('data-task', 'open'); // the verdict was on other settings
  await openTheShop(page, 'missed');
  expect(await storedTasks()).toEqual({});

  await button(page, 'Next').click();
  await expect(page.locator('[data-task]')).toContainText('for prices');
  await choose({ W: '3', Quorum: 'strict (no fallbacks)' });
  await openTheShop(page, 'solved');
  const failed = await total('failed');
  await expect.poll(storedTasks).toEqual({ 'whole-design': 'solved' });

  await button(page, 'Next').click();
  await expect(page).toHaveURL(/\/6$/);
  await page.reload();
  await expect(page.locator('[data-design]')).toHaveText([
    new RegExp(
      `^Your cart design.*W = 1.*keep siblings.*unsuccessful requests 0 % 0 of .*stale reads \\d+ % ${stale} of `,
    ),
    new RegExp(`^Your price design.*W = 3.*unsuccessful requests \\d+ % ${failed} of .*stale reads 0 % 0 of `),
  ]);

  await button(page, 'Next').click();
  await button(page, 'Open the shop').click();
  await button(page, 'Show the result').click();
  const marks = page.getByRole('list', { name: 'Briefs' }).getByRole('img');
  await expect(marks.first()).toHaveAccessibleName('Met:');
  await expect(marks.last()).toHaveAccessibleName('Not met:');
  await button(page, 'Next').click();
  // The table is sorted again as each design finishes, so a row has no fixed place.
  await expect(page.getByRole('region', { name: 'Each design' })).toContainText('strict');
  await button(page, 'Next').click();
  await expect(page.getByText('This is the end of the course')).toBeVisible();
});
