// A teacher records a lesson, writes its text, embeds it, and changes it in another browser profile.

import type { Page } from '@playwright/test';
import { seriousViolations } from '../support/accessibility';
import { client, inPage, openPage, operations, putByHand, runCommand, withPlayerOptions } from '../support/lab-page';
import { expect, startAsSimulation, test } from '../support/test';

const TYPED = 'Only {n1, n2} and [[others]] are <b>up</b>.';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const field = (page: Page, name: string | RegExp) => page.getByRole('dialog').getByRole('textbox', { name });
const steps = (page: Page) => page.getByRole('list', { name: 'Steps' }).getByRole('listitem');
const card = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });
const openEditor = (page: Page) => runCommand(page, 'Create or edit a lesson');

async function recordAndWrite(page: Page): Promise<void> {
  await openPage(page);
  await inPage(page, (lab) => lab.speed(1));
  await putByHand(page, 'cart', 'pen');
  await withPlayerOptions(page, (options) => options.getByLabel('Wait between actions').check());
  await inPage(page, (lab) => lab.whenIdle());
  await inPage(page, (lab) => lab.kill('n3'));
  await inPage(page, (lab) => lab.start('n3'));
  await openEditor(page);
  await expect(steps(page)).toHaveCount(3);
  await button(page, 'Add a text step at the start').click();
  await expect(field(page, 'Text of step 1')).toBeFocused();
  await expect(field(page, 'Text of step 1')).toHaveAttribute('aria-invalid', 'false');
  await field(page, 'Text of step 2').fill(TYPED);

  await page.reload();
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(operations(page).last()).toContainText('get cart');
  await openEditor(page);
  await expect(field(page, 'Text of step 2')).toHaveValue(TYPED);
  await expect(steps(page).nth(4)).toContainText('The get returns pen.');
  await expect(field(page, 'Text of step 1')).toHaveAccessibleDescription('Fill in this field.');
  await field(page, 'Text of step 1').fill('Five nodes.');

  await button(page, 'Add a prediction').last().click();
  await expect(field(page, 'Question')).toBeFocused();
  await field(page, 'Question').fill('Is it {pen}?');
  await button(page, 'Fill in 3 fields to share').click();
  await expect(field(page, 'Answer A')).toBeFocused();
  await field(page, 'Answer A').fill('no');
  await field(page, 'Answer B').fill('yes');
  await expect(steps(page).last()).toContainText('Tick the right answer.');
  await expect(button(page, 'Share or embed')).toBeDisabled();
  expect(await seriousViolations(page.getByRole('dialog'), 'all')).toEqual([]);
  await page.getByLabel('B is the right answer').check();

  await button(page, 'Hide parts…').last().click();
  const parts = page.getByRole('region', { name: 'Hiding parts of a view' });
  await expect(parts).toContainText(/show\.hide.*ring: replica, stale, hint/);
  await button(page, 'Hide parts…').last().click();
  await expect(parts).toBeHidden();
}

test('a lesson is recorded across a reload, embedded, and changed in another profile', async ({ page, browser }) => {
  await recordAndWrite(page);
  await button(page, 'Start over from this run').click();
  await button(page, 'Keep my draft').click();

  await button(page, 'Play from step 5').click();
  await card(page).getByRole('radio', { name: 'yes' }).click();
  await button(page, 'See what happens').click();
  await expect(card(page)).toContainText('Correct.');

  await button(page, 'Share').click();
  const link = await field(page, 'Link').inputValue();
  await page.getByRole('radio', { name: 'Embed' }).click();
  await page.goto(/src="(.*?)"/.exec(await field(page, 'Embed code').inputValue())?.[1] ?? '');
  await button(page, 'Next').click();
  await expect(card(page)).toContainText(TYPED);
  await page.goto('about:blank');

  const other = await browser.newPage();
  await startAsSimulation(other);
  await other.goto(link);
  await expect(card(other)).toBeVisible();
  await expect(button(other, 'Edit')).toHaveCount(0); // it would show a student the answers
  await button(other, 'Share').click();
  await button(other, 'Edit').click();
  await button(other, 'Share or embed').click();
  const [download] = await Promise.all([other.waitForEvent('download'), button(other, 'Download file').click()]);
  await button(other, 'Back to the editor').click();
  await button(other, 'Open a link…').click();
  await field(other, 'Link or embed code').fill(new URL('#lesson=demo', link).href);
  await button(other, 'Open').click();
  await expect(field(other, 'Title')).not.toHaveValue('My lesson');
  await other.getByLabel('Open a lesson file').setInputFiles(await download.path());
  await expect(field(other, 'Text of step 2')).toHaveValue(TYPED);
  await field(other, 'Text of step 2').fill('Changed {again}.');
  await button(other, 'Delete step 2').click();
  await expect(steps(other).last()).toContainText('The get finds no value.');
  await expect(steps(other).last()).toContainText('Then: The get of cart by phone returns pen.');
  await expect(button(other, 'Share or embed')).toBeDisabled();
  await button(other, 'Delete step 1').click();
  await button(other, 'Undo').click();
  await button(other, 'Undo').click();

  await steps(other).nth(1).getByRole('button', { name: 'Change put' }).click();
  await field(other, 'Value').fill('{cup}');
  await button(other, 'Apply').click();
  await expect(steps(other).last()).toContainText('Now: The get of cart by phone returns {cup}.');
  await expect(button(other, 'Share or embed')).toBeDisabled();
  await button(other, 'Confirm answer B').click();
  await expect(button(other, 'Share or embed')).toBeEnabled();

  await button(other, 'Add actions').click();
  await expect(button(other, 'Back to the editor')).toBeVisible();
  await putByHand(other, 'cart', 'ink');
  await expect(operations(other).last()).toContainText('ink');
  await expect(other.getByRole('region', { name: 'Recording' })).toContainText(
    'Last recorded: phone puts cart ink via n1.',
  );
  await button(other, 'Back to the editor').click();
  await expect(steps(other)).toHaveCount(6);
  await button(other, 'Play from step 2').click();
  await expect(card(other)).toContainText('Changed {again}.');
  await other.close();
});

test('the course page’s links open their dialogs', async ({ page }) => {
  await page.goto('#lessons');
  await button(page, 'Teach').click();
  await page.getByRole('link', { name: 'Write a lesson' }).click();
  await expect(field(page, 'Title')).toHaveValue('My lesson');

  await page.goto('#lessons');
  await page.getByRole('link', { name: 'Open a run' }).click();
  await expect(page.getByRole('dialog', { name: 'Open a run' })).toBeVisible();
});
