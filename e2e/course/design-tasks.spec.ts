// A teacher sets a design task without writing JSON, two students hand it in, and both graders mark it.
import { readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { execa } from 'execa';
import { fixturePath } from '#base/testing/fixtures.ts';
import { seriousViolations } from '../support/accessibility';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const limits = (page: Page) => page.getByRole('list', { name: 'Limits' }).getByRole('listitem');

async function save(page: Page, label: string, name: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  const path = test.info().outputPath(name);
  writeFileSync(path, readFileSync(await download.path()));
  return path;
}

async function setHomework(page: Page): Promise<string> {
  await page.goto('/#assign');
  await page.getByLabel('Title').fill('Tail latency');
  await button(page, 'Add a design task…').click();
  await page.getByRole('button', { name: 'A cart that takes' }).click();

  const status = page.getByRole('dialog').getByRole('status');
  await page.getByLabel('Options of W: write quorum').fill('2, slow');
  await expect(button(page, 'Try the designs')).toBeDisabled();
  await button(page, 'Remove W: write quorum').click();
  await page.getByLabel('Seeds').selectOption('1');

  await page.getByLabel('Limit on lost writes', { exact: true }).fill('50');
  await button(page, 'Try the designs').click();
  await expect(page.getByRole('list', { name: 'Warnings' })).toContainText('More than a third');
  await page.getByLabel('Limit on lost writes', { exact: true }).fill('0');
  await expect(status).toHaveText('1 of the 4 possible designs passes. Warnings: none.');
  expect(await seriousViolations(page.getByRole('dialog'), 'all')).toEqual([]);
  await button(page, 'Add the task').click();
  await expect(page.getByLabel('Ask for a written reason')).toBeChecked();

  await button(page, 'Create link and file').click();
  return page.getByLabel('Link', { exact: true }).inputValue();
}

async function enrol(page: Page, id: string): Promise<void> {
  await page.getByLabel('Your name').fill(id);
  await page.getByLabel('Student id').fill(id);
  await button(page, 'Start').click();
}

async function runDesign(page: Page, quorum: 'strict' | 'sloppy', conflicts: string): Promise<void> {
  await page.getByLabel('Quorum', { exact: true }).selectOption({ index: quorum === 'strict' ? 1 : 2 });
  await page.getByLabel('Conflicts').selectOption(conflicts);
  await button(page, 'Run this design').click();
}

test('a design task is set on the page, and both graders pass one student and fail another', async ({ page }) => {
  const link = await setHomework(page);
  const assignment = await save(page, 'Save assignment file', 'assignment.json');

  await page.goto(link);
  await enrol(page, 'bo');
  await page.getByRole('link', { name: 'Design:' }).click();
  await runDesign(page, 'sloppy', 'last-write-wins');
  await expect(page.getByText('Not yet. This design breaks 1 of 2 limits')).toBeVisible();
  await expect(limits(page).nth(1)).toContainText(/No lost writes.*put via n\d was acknowledged.*timestamp/);
  expect(await seriousViolations(page.locator('main'), 'all')).toEqual([]);
  await limits(page).nth(1).getByRole('button').click();
  await page.getByRole('region', { name: 'Selected request' }).getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('region', { name: 'Why', exact: true })).toContainText(
    /^(?!.*(Compare|Remedy)).*Cause.*timestamp/,
  );
  await button(page, 'Back to the task').click();
  await expect(page.getByText('Not yet.')).toBeVisible();
  await page.getByRole('link', { name: 'Back to the assignment' }).click();
  const failed = await save(page, 'Save submission', 'bo.json');

  await button(page, 'Change').click();
  await enrol(page, 'ann');
  await button(page, 'Switch to another person').click();
  await page.getByRole('link', { name: 'Design:' }).click();
  await runDesign(page, 'sloppy', 'siblings');
  await expect(page.getByText('Solved. This design meets every limit on one seed.')).toBeVisible();
  await runDesign(page, 'strict', 'siblings'); // a later failure does not undo the pass
  await expect(page.getByText('Not yet.')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('region', { name: 'Your tries' }).getByRole('row')).toHaveText([
    /Result/,
    /^passes/,
    /^fails/,
  ]);
  await page.getByLabel('Why does your design').fill('Fallbacks and siblings');
  await page.getByRole('link', { name: 'Back to the assignment' }).click();
  await expect(page.getByText('1 of 1 done')).toBeVisible();
  const passed = await save(page, 'Save submission', 'ann.json');

  const command = execa('node', ['scripts/run.mjs', 'grade', passed, failed, '--assignment', assignment]);
  await page.goto('/#grade');
  await page.getByLabel('Choose assignment file', { exact: true }).setInputFiles(assignment);
  await page.getByLabel('Choose submissions', { exact: true }).setInputFiles([passed, failed]);
  const table = readFileSync(await save(page, 'Save points and feedback', 'grades.csv'), 'utf8').trim();
  expect(table).toMatch(
    /"ann".*,2,"“Fallbacks and siblings”".*: 1 of 1\..*\n"bo".*: 0 of 1\..*No lost writes: not met/,
  );
  const withoutFiles = (csv: string) => csv.trim().replace(/,"[^"]*\.json"/g, '');
  expect(withoutFiles((await command).stdout)).toBe(withoutFiles(table));

  await page.locator('summary', { hasText: 'bo' }).click();
  await button(page, 'Open in Compare').click();
  await expect(page.getByRole('heading', { name: 'The design of bo' })).toBeVisible();
  await expect(page.locator('[data-design="Submitted design"]')).toBeVisible();
  await expect(page.getByText(/Seed \d+ decided the grade/)).toBeVisible();
  await button(page, 'Set as homework…').click();
  await expect(page.getByLabel('Task title')).toHaveValue('The design of bo (bo)');
});

test('an assigned lesson earns its points once its task is solved, and not when it is skipped', async ({ page }) => {
  const file = JSON.parse(readFileSync(fixturePath('teaching/skip-earns-points.json'), 'utf8'));
  const buffer = Buffer.from(JSON.stringify(file));
  await page.goto('/#assign');
  await page.getByLabel('Open an assignment file').setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer });
  await page.getByLabel('No points if a task is skipped').check();
  await expect(page.getByText('repeat it for the points')).toBeVisible();
  await button(page, 'Create link and file').click();
  const link = await page.getByLabel('Link', { exact: true }).inputValue();

  await button(page, 'Write your own exercise…').click();
  await page.getByLabel('Open a run file').setInputFiles(fixturePath('teaching/traffic-run.json'));
  await expect(page.getByLabel('The scenario, as students read it')).toHaveValue(/At 2 s, n3 crashes/);

  await page.goto(link);
  await enrol(page, 'cy');
  await page.getByRole('link', { name: 'Lesson:' }).click();
  await expect(button(page, 'Show me')).toHaveAccessibleDescription(/cost 4 points/);
  await button(page, 'Skip the task').click();
  await expect(page.locator('[data-lesson-done=true]')).toBeVisible();
  await button(page, 'Back to the assignment').first().click();
  await expect(page.getByText('0 of 1 done · 0 of 4 points')).toBeVisible();

  await page.getByRole('link', { name: 'Task skipped' }).click();
  for (const [label, option] of Object.entries({ R: '2', W: '2', 'Replica timeout': '40', Conflicts: 'siblings' }))
    await page.getByRole('combobox', { name: label, exact: true }).selectOption({ label: option });
  await button(page, 'Run').click();
  await expect(page.getByText('Solved.')).toBeVisible();
  await button(page, 'Back to the assignment').first().click();
  await expect(page.getByText('1 of 1 done · 4 of 4 points')).toBeVisible();
});
