// The core course: controls on the picture, checked tasks, progress and review.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { CHAPTER_NAMES } from '#course/content/lessons/chapter-names.ts';
import { lessonProblem } from '#course/lessons/lesson-problem.ts';
import { answerKey } from '#course/problems/marking.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { controlsInLiveRegions } from '../support/announcements';
import { expectVisibleFocus, keyboard, pointer } from '../support/input-devices';
import { watchCanvases } from '../support/readable';
import { HAS_ALL_LESSONS } from '../support/samples';
import { expect, test } from '../support/test';
import { expectReadable, WINDOW_SIZES } from '../support/window-sizes';
import { button, card, enterAnswers, solveStep, task, type WrittenStep } from './chapter-steps';

test.use({ simulated: true });

const status = (page: Page, chapter: number) => page.locator(`[data-chapter="${chapter}"]`);
const stepsOf = (name: string) => JSON.parse(readFileSync(`src/course/content/lessons/${name}.json`, 'utf8')).steps;
const topOf = async (page: Page, selector: string) =>
  (await page.locator(selector).first().boundingBox())?.y ?? Number.NaN;

test('a task explains a miss from the run, can be retried, and counts as solved or skipped', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#chapter=7/5');
  await expect(task(page)).toHaveAttribute('data-task', 'open');
  await page.getByRole('checkbox', { name: 'C' }).check();
  await button(page, 'Put').press('Enter');
  await button(page, 'Show the result').click();
  await expect(task(page)).toContainText('Not yet. E stores the hint');
  await expect(button(page, 'Next')).toBeDisabled(); // a second click on “Show the result” must not skip the task
  await button(page, 'Give a tip').click();
  await expect(task(page)).toContainText('Tip: Each home replica');
  await page.getByRole('checkbox', { name: 'E' }).check();
  await button(page, 'Put').press('Enter');
  await expect(button(page, 'Show the result')).toBeVisible();
  await expect(button(page, 'Put')).toBeFocused(); // although the run was replaced
  await button(page, 'Show the result').click();
  await expect(task(page)).toHaveAttribute('data-task', 'solved');
  await button(page, 'Next').click();
  await button(page, 'Open this cluster in the full laboratory').click();
  await expect(page.locator('[data-ring] [data-node=E]')).toHaveAttribute('data-state', 'dead');
  await button(page, 'Back to the lesson').click();
  await expect(button(page, 'Next chapter')).toBeVisible();

  await page.goto('/#chapter=9/5');
  await button(page, 'Show me').click();
  await expect(task(page)).toHaveAttribute('data-task', 'shown');
  await page.goto('/#chapter=1/6');
  await expect(task(page)).toContainText('Checkout needs');
  await expect(page.getByRole('img', { name: 'n1, 3 keys: price, cup, lamp.' })).toBeVisible();
  await button(page, 'Skip the task').click();
  await button(page, 'Back to the course').click();
  await expect(status(page, 7)).toContainText('Task solved');
  for (const chapter of [1, 9]) await expect(status(page, chapter)).toContainText('Task skipped');
  await expect(page.getByRole('link', { name: 'Continue with chapter 2' })).toHaveAttribute('href', '#chapter=2');
});

test('a wrong answer to a chapter’s problem is explained, and new numbers complete the chapter', async ({ page }) => {
  await page.goto('/#chapter=4/6');
  await expect(card(page)).toContainText('Scroll down to answer'); // visible on phones
  await enterAnswers(page, pointer('click'), ['A']);
  await expect(task(page)).toHaveAttribute('data-task', 'missed');
  await expect(card(page)).not.toContainText('Scroll down to answer');
  await expect(button(page, 'Next')).toBeDisabled();
  await button(page, 'Watch the cluster do it').click();
  await expect(card(page)).toContainText('Preference lists');
  await button(page, 'Back to the lesson').click();
  await button(page, 'Try with new numbers').click();
  await enterAnswers(page, pointer('click'), answerKey(lessonProblem(stepsOf('replication').at(-1).problem, 1)));
  await expect(task(page)).toHaveAttribute('data-task', 'solved');
  await expect(button(page, 'Next')).toBeFocused();
  await button(page, 'Course').click();
  await expect(status(page, 4)).toContainText('Task solved');
  await expect(status(page, 4).getByRole('listitem')).toHaveCount(1);
  await status(page, 4)
    .getByText(/more, 1 done/)
    .click();
  await expect(page.getByRole('link', { name: 'done Problem: Preference lists' })).toBeVisible();
});

test('work survives Previous, Next and a reload', { tag: '@main' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#chapter=1');
  await page.getByRole('textbox', { name: 'Price' }).fill('77');
  await expect(button(page, 'Open the lab')).toBeHidden();
  await button(page, 'Store it').click();
  await expect(card(page)).toContainText('keeps the value “77”');
  await button(page, 'Next').click();
  await button(page, 'Fetch the price').click();
  await expect(card(page)).toContainText('receives “77”');
  await button(page, /^Previous step/).click();
  await expect(card(page)).toContainText('keeps the value “77”');
  await button(page, 'Next').click();
  await expect(card(page)).toContainText('receives “77”');
  await button(page, 'Next').click();
  await expect(page).toHaveURL(/\/3$/);
  await page.reload();
  await expect(page.locator('[data-replica=n1]')).toHaveText('price = 77');
});

test('a wrong prediction is explained, and asked again after a later chapter', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.goto('/#chapter=1/4');
  await card(page).getByRole('radio', { name: 'B. No value' }).click();
  await button(page, 'Restart the server').click();
  await expect(card(page)).toContainText('Incorrect. A crash empties the server’s memory, but not its disk.');
  await expect(card(page)).toContainText(/What does a get of the price return\?You chose B: No value/);
  const review = page.getByRole('region', { name: 'Review' });
  await page.goto('/#lessons');
  await button(page, 'Review 1 question that you missed').click();
  await review.getByRole('button', { name: 'Close' }).click();
  await expect(review).toBeHidden();
  await page.goto('/#chapter=2/5');
  await expect(task(page)).toBeVisible();
  await button(page, 'Skip the task').click();
  await review.getByRole('radio', { name: 'C. The stored price' }).click();
  await expect(review).toContainText('Correct.');
  await button(page, 'Back to the course').click();
  await expect(status(page, 2)).toBeVisible();
  await expect(button(page, /^Review/)).toBeHidden();
});

const SHARES_LESSON = {
  format: 'ringside-lesson',
  version: 5,
  name: 'disks',
  title: 'Disks',
  about: 'Shares',
  part: 'Mine',
  minutes: 1,
  steps: [
    {
      scene: {
        config: {
          nodes: [{ id: 'n1', capacity: '{first}' }, { id: 'n2' }, { id: 'n3' }],
          placement: 'virtual-nodes',
          tokensPerNode: 256,
        },
      },
      task: {
        prompt: 'Balance.',
        controls: [{ type: 'stepper', name: 'first', label: 'Capacity', options: [1, 4] }],
        go: 'Apply',
        goal: 'first = 4',
        solution: [{ first: 4 }],
      },
      say: 'Balanced.',
      show: { stage: 'shares', sizes: { n1: 4 } },
    },
  ],
};

test('a picture shows what decides its step, and no term that comes later', { tag: '@nightly' }, async ({ page }) => {
  await page.goto(`/#${encodeLessonLink(JSON.stringify(SHARES_LESSON))}`);
  const disks = page.locator('[data-diagram=shares]');
  await expect(disks.locator('[data-node=n2]')).toContainText(/too full\d+\s%of the ring/);
  await button(page, 'Increase Capacity').click();
  await expect(page.getByRole('group', { name: 'Controls' })).toHaveAttribute('aria-busy', 'false');
  await expect(task(page)).toHaveAttribute('data-task', 'open'); // nothing runs until the learner commits
  await button(page, 'Apply').click();
  await expect(disks.locator('[data-node=n1]')).toContainText('1,024 tokens');
  await expect(disks).not.toContainText('too full');
  await page.goto('/#chapter=4/5');
  await expect(page.locator('[data-ring] [data-part~=token]').filter({ hasText: /cairo\s*at\s8/ })).toBeVisible();
  await page.goto('/#chapter=1/2');
  await expect(page.getByRole('img', { name: /^One server/ })).toBeVisible();
  await expect(page.locator('[data-ring] [data-part=key]')).toHaveText('Key price');
  await expect(page.locator('[data-replica=n1]')).toHaveText('price = 10');
  await page.goto('/#chapter=8/2');
  await expect(page.getByRole('img', { name: 'A partition separates X from Y.' })).toBeVisible();
  await expect(page.locator('[data-replica=X]')).toContainText(/pen, ink.*timestamp 0\.\d+ s/);
  await page.goto('/#chapter=9/3');
  await expect(page.locator('[data-version]').first()).toHaveAccessibleName(/^.?book and pen.?, written by phone\./);
});

test('a lesson hands over only the cluster that receives the user’s actions', { tag: '@nightly' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#lesson=virtual-nodes/3');
  const comparison = page.getByRole('heading', { name: /^16 tokens each/ });
  await expect(comparison).toBeVisible();
  await button(page, 'Next').click();
  await expect(card(page)).toContainText('You now control the cluster “one token each”.');
  await expect(page.locator('[data-ring]')).toHaveCount(1);
  await button(page, 'Back to the last step').click();
  await expect(comparison).toBeVisible();
});

test('while presenting, an answer key does nothing unless a question is open', async ({ page }) => {
  await page.goto('/#chapter=1/3');
  await button(page, /^Present in large type/).click();
  for (const key of ['b', 'c', 'PageDown']) await page.keyboard.press(key);
  await expect(card(page)).toContainText('The get fails');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('on a phone, both customers’ cards show their ticket, each with an arrow to its node', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/#chapter=6/4');
  await button(page, 'Show me').click();
  await expect(card(page)).toContainText('the ticket is sold twice', { timeout: 30_000 });
  await expect(page.locator('[data-ring-client]')).toHaveText([/^Alice.*ok/, /^Bob.*ok/]);
  await expect(page.locator('[data-cable]')).toHaveCount(2);
});

test('on a phone, a client stands above the nodes, and the deepest Merkle tree fits', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/#chapter=11/1');
  await button(page, 'Get the price').click();
  await expect
    .poll(async () => (await topOf(page, '[data-node=n2]')) - (await topOf(page, '[data-ring-client=customer]')))
    .toBeGreaterThan(0);
  const [, , built, tree] = stepsOf('merkle-trees');
  const steps = [
    {
      setup: built.setup,
      do: [{ kill: 'n3' }, { put: ['item 8', 'Sold out.'], via: 'n1' }, { start: 'n3' }],
      say: 'Deep.',
      show: tree.show,
    },
  ];
  const config = { nodes: 3, placement: 'equal-partitions', merkleBuckets: 256, hintedHandoff: false };
  await page.goto(`/#${encodeLessonLink(JSON.stringify({ ...SHARES_LESSON, config, steps }))}`);
  await expect(page.getByRole('treeitem', { name: /^bucket \d+: differs/ })).toBeVisible();
  await expect(page.getByRole('region', { name: /^Bucket \d+$/ }).first()).toBeInViewport({ ratio: 0.99 });
});

test('on a small phone, a step’s text and what it asks about are in view together', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const expectInView = async (...texts: readonly (string | RegExp)[]) => {
    for (const text of texts) await expect(page.getByText(text).last()).toBeInViewport({ ratio: 0.99 });
  };
  await page.goto('/#chapter=13/4');
  await expectInView('Your turn', 'Unsuccessful', 'Open the shop');
  await page.goto('/#chapter=7/5');
  await button(page, 'Put').click();
  await button(page, 'Show the result').click();
  await expectInView('Not yet.', '5 / 5', 'Your turn', 'Give a tip');
  await page.goto('/#chapter=7/3');
  const note = page.locator('[data-card=n4]').getByText('hint for n3').last();
  await expect.poll(() => note.evaluate(({ parentElement: box }) => box && box.scrollWidth - box.clientWidth)).toBe(0);
  await page.goto('/#chapter=12/5');
  await card(page).getByRole('radio').first().click();
  await button(page, 'Get “kite”').click();
  await expectInView('Incorrect.', '5 / 7', '“absent”');
  await page.goto('/#chapter=12/4');
  await solveStep(page, pointer('click'), stepsOf('write-path')[3]);
  await expectInView('SSTable 1', 'zoe');
  await page.goto('/#chapter=11/6');
  await solveStep(page, pointer('click'), stepsOf('merkle-trees')[5]);
  await expectInView('n3 is repaired', 'Sold out.');
  await page.goto('/#chapter=10/1');
  await button(page, 'Run two turns').click();
  await expect(card(page)).toContainText('second-hand');
  await expect(page.locator('[data-table=n4] [data-changed]').first()).toBeVisible();
});

test('on a phone, chapter 8 shows every version', { tag: '@nightly' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('/#chapter=8/5');
  await card(page).getByRole('radio').first().click();
  await button(page, 'Get the cart').click();

  await expect(card(page)).toContainText('Incorrect.');
  const oldest = page.locator('[data-version="X:1"]');
  await expect(oldest).toBeInViewport({ ratio: 0.99 });

  await button(page, 'Next').click();
  await button(page, 'Phone: put all the items, through X').click();
  await expect(page.locator('[data-version="X:3"]')).toBeInViewport({ ratio: 0.99 });
  await expect(oldest).toBeInViewport({ ratio: 0.99 });
});

test('a node keeps its place between a step with controls and one without', { tag: '@nightly' }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#chapter=5/1');
  const place = () => topOf(page, '[data-node=n2]');
  await expect(button(page, 'Put price = 12')).toBeVisible();
  const before = await place();
  await page.goto('/#chapter=5/2');
  await expect(button(page, 'Get the price')).toBeVisible();
  await expect.poll(place).toBeCloseTo(before, 0);
});

/** These chapters' tasks have every kind of control between them. */
const isSampled = (chapter: number) => HAS_ALL_LESSONS || [1, 2, 4, 6, 8, 10, 12, 13].includes(chapter);

const LAPTOP = { width: 1366, height: 650 };
const LAPTOP_AT_200_PERCENT = { width: 683, height: 325 };

/** Calls `checkStep` when each step is solved. */
async function completeByKeyboard(page: Page, chapter: number, checkStep?: () => Promise<void>): Promise<void> {
  const steps: readonly WrittenStep[] = stepsOf(CHAPTER_NAMES[chapter - 1] ?? '');
  const keys = keyboard(page);
  await watchCanvases(page);
  await page.goto(`/#chapter=${chapter}`);

  for (const [i, step] of steps.entries())
    await test.step(`step ${i + 1}`, async () => {
      await expect(page.locator('[data-step-start]')).toHaveText(`${i + 1} / ${steps.length}`);
      await expect(card(page).locator('[aria-busy=true]')).toHaveCount(0);
      await expect(page).toHaveTitle(new RegExp(`^Chapter ${chapter}: .*step ${i + 1}`));
      await expectVisibleFocus(page);

      await solveStep(page, keys, step);
      await expectVisibleFocus(page);
      expect(await controlsInLiveRegions(page)).toEqual([]);
      await checkStep?.();
      await keys.activate(button(page, 'Next'));
    });

  await expect(card(page)).toHaveAttribute('data-lesson-done', 'true');
  await keys.activate(button(page, 'Back to the course'));
  await expect(status(page, chapter)).toContainText('Task solved');
  await expectVisibleFocus(page);
}

const CHAPTERS = CHAPTER_NAMES.map((_, i) => i + 1);

test.describe('by keyboard, with the focus always visible,', () => {
  test.use({ viewport: LAPTOP });

  test('chapter 6 can be completed, and is readable on a laptop', ({ page }) =>
    completeByKeyboard(page, 6, () => expectReadable(page)));

  for (const chapter of CHAPTERS)
    test(`chapter ${chapter} can be completed, and is readable at all sizes`, { tag: '@nightly' }, ({ page }) =>
      completeByKeyboard(page, chapter, () => expectReadable(page, WINDOW_SIZES)),
    );

  for (const chapter of CHAPTERS.filter(isSampled))
    test(`chapter ${chapter} can be completed at 200 % zoom`, { tag: '@nightly' }, async ({ page }) => {
      await page.setViewportSize(LAPTOP_AT_200_PERCENT);
      await completeByKeyboard(page, chapter);
    });
});

test.describe('by touch on a phone', { tag: '@nightly' }, () => {
  test.use({ hasTouch: true, ownPage: true, viewport: { width: 390, height: 780 } });

  for (const [i, name] of CHAPTER_NAMES.entries()) {
    if (!isSampled(i + 1)) continue;

    test(`the task of chapter ${i + 1} can be solved`, async ({ page }) => {
      const steps = stepsOf(name);
      const last = steps.findLastIndex((step: object) => 'task' in step || 'problem' in step);
      await page.goto(`/#chapter=${i + 1}/${last + 1}`);
      await solveStep(page, pointer('tap'), steps[last]);
    });
  }
});
