// Every dialog and menu of the laboratory opens after a short run, and so do the cards, the palette and Teach. The
// `test` fixture fails on any exception.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import type { LESSON_EDITOR } from '#course/page/state/routes.ts';
import type { LabDialog } from '#laboratory/state/ui-store.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { seriousViolations } from '../support/accessibility';
import { inPage, networkNode, openQuiet, operations, runCommand, showTab, toggleLine } from '../support/lab-page';
import { pressShortcut } from '../support/runs';
import { expect, test } from '../support/test';

test.use({ viewport: { width: 1366, height: 650 }, simulated: true });

/** The palette's entry for each dialog. The compiler rejects a new dialog until it is listed here. */
const COMMANDS: Readonly<Record<Exclude<LabDialog, 'palette'> | typeof LESSON_EDITOR, string>> = {
  help: 'Help and keyboard shortcuts',
  settings: 'All settings of this cluster',
  'new-cluster': 'New cluster…',
  share: 'Share this run…',
  runs: 'Open a run…',
  data: 'Import data…',
  cut: 'Cut a link…',
  partition: 'Make a partition…',
  'add-node': 'Add a node…',
  'replace-node': 'Replace n2 with a new node…',
  'remove-node': 'Remove n2 from the ring…',
  conditions: 'Clock and disk of n2…',
  placement: 'Compare placement strategies',
  'what-if': 'Quorum calculator…',
  glossary: 'Definition of vector clock',
  'course/lesson-editor': 'Create or edit a lesson…',
  resolve: 'Resolve the 2 siblings of cart…',
};

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openAfterRun(page: Page): Promise<void> {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart', ['pen'], { via: 'n1' });
    await lab.put('cart', ['ink', 'a notebook with a red cover and two hundred squared pages'], { via: 'n5' });
    await lab.heal();
    await lab.runFor(8000);
    await lab.get('cart');
  });
}

async function expectUsable(part: Locator, name: string): Promise<void> {
  await expect(part, name).toBeInViewport();
  await expect(part.getByText(/^Preparing the/), name).toHaveCount(0);
  await expect(part.getByText('This dialog failed'), name).toHaveCount(0);
  expect(await seriousViolations(part, 'all'), name).toEqual([]);
}

async function checkEveryDialog(page: Page): Promise<void> {
  await openAfterRun(page);
  const dialog = page.getByRole('dialog');
  const check = async (name: string) => {
    await expectUsable(dialog, name);
    await expect(dialog.getByRole('heading').first(), name).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
  };

  await page.keyboard.press('Control+k');
  await expect(dialog.getByRole('option').first()).toBeVisible();
  expect(await dialog.getByRole('option').count()).toBeLessThanOrEqual(26);
  await expectUsable(dialog, 'palette');
  await page.keyboard.type('kill n2');
  await expect(dialog.getByRole('option').first()).toHaveText('Crash n2');
  await page.keyboard.press('Escape');

  await button(page, 'Share').click();
  await button(page, 'Save as slides…').click();
  await expect(dialog.getByRole('button', { name: /^Print/ })).toBeVisible();
  await check('slides');

  for (const [name, command] of Object.entries(COMMANDS)) {
    await runCommand(page, command);
    if (name === 'glossary')
      await expect(dialog.getByRole('term').getByText('vector clock', { exact: true })).toBeInViewport();
    await check(name);
  }

  await button(page, 'Course').click();
  await button(page, 'Teach').click();
  await button(page, 'Assign an exercise…').click();
  await expect(dialog).toHaveAccessibleName('Assign an exercise');
  await check('assign');
}

test('every dialog opens with its title in view, and passes axe', ({ page }) => checkEveryDialog(page));

test('every dialog passes axe in dark mode', { tag: '@nightly' }, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await checkEveryDialog(page);
});

test('every menu and popover opens within the window, and passes axe', async ({ page }) => {
  await openAfterRun(page);
  const popup = page.locator('[data-radix-popper-content-wrapper] > *');
  const check = async (trigger: Locator) => {
    const name = (await trigger.getAttribute('aria-label')) ?? (await trigger.textContent()) ?? '';
    await trigger.press('Enter');
    await expect(popup, name).toBeInViewport({ ratio: 1 });
    await expectUsable(popup, name);
    await page.keyboard.press('Escape');
    await expect(popup).toHaveCount(0);
  };

  for (const name of [/^Cluster/, /^Help and/, /^Speed/, /^Runs/, /via/, /^More actions for n1/])
    await check(page.getByRole('button', { name }).and(page.locator('[aria-haspopup]')).first());
  await check(networkNode(page, 'n1').locator('[aria-haspopup=dialog]').first());
  await runCommand(page, 'Show the guarantees');
  await expectUsable(page.getByRole('dialog', { name: 'Guarantees in detail' }), 'guarantees');
  await page.keyboard.press('Escape');

  await inPage(page, (lab) => lab.put('other', 1));
  for (const view of ['Traffic', 'Versions', 'Storage']) {
    await showTab(page, view);
    const triggers = page.locator('[data-stage] [data-controls] [aria-haspopup], [data-stage] [aria-haspopup=menu]');
    for (const trigger of await triggers.filter({ visible: true }).all()) await check(trigger);
  }
  await button(page, 'Share').click();
  await check(button(page, 'Export'));
  await button(page, 'Save in this browser').click();
  await expect(button(page, 'Saved')).toBeDisabled();
  await button(page, 'Close').click();
  await runCommand(page, 'Open a run…');
  await check(page.getByRole('list', { name: 'Saved runs' }).getByRole('button', { name: 'More actions for' }));
  await page.keyboard.press('Escape');

  await button(page, 'Course').click();
  await check(button(page, 'Teach'));
});

test('a node’s card opens beside it, and the story keeps its room in every view', async ({ page }) => {
  await openAfterRun(page);
  const card = page.getByRole('complementary', { name: 'node' });
  for (const number of '12345') {
    await pressShortcut(page, number);
    await expect(card).toContainText(`n${number} ·`);
    await expect(card).toBeInViewport({ ratio: 1 });

    const [a, b] = [await card.boundingBox(), await networkNode(page, `n${number}`).boundingBox()];
    if (a === null || b === null) throw new Error('the card or the node is not drawn');
    const gap = Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
    expect(gap).toBeGreaterThanOrEqual(0);
    expect(gap).toBeLessThan(20);
  }

  await button(page, 'Back').click();
  for (const view of ['Messages', 'Versions', 'Gossip', 'Merkle']) {
    await showTab(page, view);
    const story = page.getByRole('region', { name: 'Story' });
    await expect(story, view).toBeInViewport({ ratio: 0.99 });
    expect((await story.boundingBox())?.height, view).toBeGreaterThan(100);
  }
});

test('a lesson’s timeline panel shows Messages', async ({ page }) => {
  const steps = [{ do: [{ put: ['cart', 'pen'] }], say: 'A write.', show: { panels: ['timeline'] } }];
  const lesson = {
    ...JSON.parse(await readFile('src/course/content/lessons/read-repair.json', 'utf8')),
    name: 'own',
    steps,
  };
  await page.goto(`/#${encodeLessonLink(JSON.stringify(lesson))}`);
  await expect(page.getByRole('region', { name: 'Sequence diagram' })).toBeInViewport();
});

test('an embed leads from a request to its messages', async ({ page }) => {
  await page.goto('/?embed#exercise=two-truths');
  await button(page, 'Put').click();
  await toggleLine(operations(page).last(), true);
  await button(page, 'Show in Messages').click();
  await expect(page.getByRole('region', { name: 'Sequence diagram' })).toBeInViewport();
});

test('a teacher can read an exercise’s task before setting it as homework', async ({ page }) => {
  await page.goto('/#assign');
  await page.getByText('Exercises', { exact: true }).click();
  await expect(page.getByText(/^Make a fallback node store a hint for an unreachable replica/)).toBeVisible();
});
