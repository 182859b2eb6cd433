// Lessons and the demo: keyboard use, layout, and links to a step.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { fixturePath } from '#base/testing/fixtures.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { pointer } from '../support/input-devices';
import {
  client,
  inPage,
  openPage,
  openQuiet,
  operations,
  putByHand,
  showTab,
  viewTab,
  waitForWorkspace,
} from '../support/lab-page';
import { watchCanvases } from '../support/readable';
import { cardFontPx, LAPTOP, ringDiameter } from '../support/ring-size';
import { runsButton } from '../support/runs';
import { storedWork } from '../support/stored-work';
import { expect, test } from '../support/test';
import { expectReadable, WINDOW_SIZES } from '../support/window-sizes';
import { button, solveStep } from './chapter-steps';

test.use({ simulated: true });

const stage = (page: Page) => page.locator('[data-stage]');
const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('link', { name }).or(page.getByRole('button', { name })).first().press('Enter');

test('a lesson can be completed by keyboard, from the top bar to its completion mark', { tag: '@nightly' }, async ({
  page,
}) => {
  const card = page.getByRole('region', { name: 'Lesson', exact: true });
  const next = card.getByRole('button', { name: 'Next' });
  const question = card.getByRole('radiogroup');
  await openPage(page);
  await press(page, 'Course');
  await press(page, 'Start with chapter 1');
  await expect(card).toContainText('The only server dies');

  await test.step('the page does not reveal the outcome before the question is answered', async () => {
    await expect(async () => {
      await page.keyboard.press('PageDown'); // shows each solution, and stops at the question
      await expect(question).toBeVisible({ timeout: 100 });
    }).toPass();
    const labNow = () => inPage(page, (lab) => Number(lab?.now()));
    const before = await labNow();
    await page.keyboard.press('a');
    await expect(question.getByRole('radio').first()).toBeChecked();
    expect(await labNow()).toBe(before);
    await expect(page.locator('[data-ring] [data-node=n1]')).toHaveAttribute('data-state', 'dead');
  });

  await test.step('a wrong answer is explained from the trace', async () => {
    await page.keyboard.press('PageDown');
    await expect(next).toBeVisible();
    await expect(card).toContainText(/Incorrect\..*The answer is C/);
  });

  await test.step('the user experiments and returns to the same step', async () => {
    const step = await card.getByText(/^\d \/ \d$/).textContent();
    await press(page, 'Open the lab');
    await expect(card).toBeHidden();
    await press(page, 'Back to the lesson');
    await expect(card.getByText(String(step), { exact: true })).toBeVisible();
  });

  await expect(async () => {
    for (const key of ['a', 'PageDown']) await page.keyboard.press(key);
    await expect(card.getByText('done', { exact: true })).toBeVisible({ timeout: 100 });
  }).toPass();
  await expect(card).toContainText('A key-value store has two operations');
  await press(page, 'Back to the course');
  await expect(page.locator('[data-chapter="1"]')).toContainText('Task skipped');
  await page.getByRole('searchbox').fill('clock skew');
  await expect(page.getByRole('list', { name: 'Lessons' }).getByRole('listitem')).toHaveText([/Last-write-wins/]);
  await press(page, 'Try it yourself');
  await expect(page.getByText('No requests yet.')).toBeVisible(); // back in the user's own cluster
});

test('lessons still open under their former names in URLs, embeds and handouts', async ({ page }) => {
  const card = page.getByRole('region', { name: 'Lesson', exact: true });
  await page.goto('/#lessons');
  await page.goto('/#lesson=the-ring/2');
  await expect(page).toHaveURL(/#lesson=consistent-hashing\/2$/);
  await page.goBack();
  await expect(page).toHaveURL(/#lessons$/);
  await page.goto('/#handout=the-ring');
  await expect(page.getByRole('heading', { level: 1 }).first()).toHaveText('Consistent hashing');
  const { search, hash } = new URL(readFileSync(fixturePath('released/00dde93/homework/embed.txt'), 'utf8').trim());
  await page.goto(`/${search}${hash}`);
  await expect(card).toContainText('2 / ');
  await expect(page.getByRole('link', { name: 'Open in Ringside' })).toHaveAttribute('href', /=vector-clocks\/2$/);
});

test('completing a custom lesson does not mark the built-in lesson of the same name as completed', {
  tag: '@nightly',
}, async ({ page }) => {
  const card = page.getByRole('region', { name: 'Lesson', exact: true });
  const custom = JSON.parse(readFileSync(fixturePath('released/00dde93/lesson.json'), 'utf8'));
  const link = `/#${encodeLessonLink(JSON.stringify({ ...custom, name: 'replication', title: 'Custom', steps: [{ do: [{ put: ['k', 'v'] }], say: 'A write.' }], try: 'Read it.', takeaway: 'None.', differences: 'None.' }))}`;
  await page.goto(link);
  await expect(card).toContainText('Custom');
  await page.goto('/#lesson=replication/1');
  await expect(card).not.toContainText('Custom');
  await page.goto(link);
  await expect(card).toContainText('Custom');
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(card).toContainText('Read it.', { timeout: 100 });
  }).toPass();
  await expect(card.getByRole('button', { name: 'Next chapter' })).toBeHidden();
  expect(await storedWork(page, 'progress')).not.toContain('replication');
});

test('a further lesson ends on its picture, offers its experiment and leads on within its chapter', async ({
  page,
}) => {
  const card = page.getByRole('region', { name: 'Lesson', exact: true });
  await page.setViewportSize(LAPTOP);
  await page.goto('/#lesson=asymmetric-failures/2');
  await expect(card.getByRole('heading', { level: 2 })).toHaveText('Chapter 10 · Asymmetric network failures');
  await solveStep(page, pointer('click'), { ask: { go: 'Wait ten seconds' } });
  await expect(page.locator('[data-open-direction^="n5>"]')).toHaveCount(4);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(card).toHaveAttribute('data-lesson-done', 'true', { timeout: 100 });
  }).toPass();

  await expect(stage(page)).toHaveAttribute('data-stage', 'gossip');
  await expect(client(page)).toBeHidden();
  await expect(card.getByText('Cut the four links out of n5')).toBeInViewport({ ratio: 1 });
  await expect(card.getByRole('link', { name: /^Next: / })).toHaveAttribute('href', '#lesson=thousand-nodes');

  await press(page, 'Open this cluster in the full laboratory');
  await expect(page.getByRole('region', { name: 'Your lesson' })).toContainText('Try it: Cut the four links');
  await showTab(page, 'Overview');
  await expect(page.getByTitle('Crash n3')).toBeAttached();
  await press(page, 'Back to the lesson');
  await press(page, 'Back to chapter 10');
  await expect(page).toHaveTitle(/^Chapter 10/);
});

test('a lesson with a misspelt part opens with a warning', async ({ page }) => {
  const about = { name: 'typo', title: 'Typo', about: 'A typo.', part: 'Tests', minutes: 1 };
  const steps = [{ say: 'A plain ring.', show: { hide: ['rnages'] } }];
  await page.goto(`/#${encodeLessonLink(JSON.stringify({ format: 'ringside-lesson', version: 5, ...about, steps }))}`);

  await expect(page.getByText("Step 1: there is no part 'rnages' to hide (did you mean 'ranges'?).")).toBeVisible();
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('A plain ring.');
});

test.describe('on a laptop screen', () => {
  test.use({ viewport: LAPTOP, ownPage: true, firstVisit: true }); // a fake clock would leak into other tests through a shared browser context

  test('one click plays the demo to its end on workers', async ({ page }) => {
    const card = page.getByRole('region', { name: 'Lesson', exact: true });
    await page.clock.install();
    await openQuiet(page, {}, { executor: 'workers' });
    await press(page, 'Watch the demo');
    await expect(card).toBeVisible();
    while (!(await card.getByText('Takeaway:').isVisible())) await page.clock.fastForward(2000);
    await expect(operations(page)).toContainText([/put .*1 hint/, /put .*1 hint/, /2 siblings/, /put .*ok/]);
    expect(await inPage(page, (lab) => lab.executor)).toBe('workers');
    await expect(page.getByTitle('Crash n3')).toBeInViewport();
    expect(await cardFontPx(page)).toBeGreaterThanOrEqual(15);
  });

  test('each step of the demo is readable at all sizes', { tag: '@nightly' }, async ({ page }) => {
    const { steps } = JSON.parse(readFileSync('src/course/content/lessons/demo.json', 'utf8'));
    await watchCanvases(page);
    await page.goto('/#lesson=demo/1');
    await page.getByRole('checkbox', { name: 'Advance automatically' }).uncheck();
    await expect(async () => {
      await page.keyboard.press('PageUp'); // on a busy machine, the demo may have advanced already
      await expect(page.locator('[data-step-start]')).toHaveText(/^1 /, { timeout: 100 });
    }).toPass();

    for (const [i, step] of steps.entries())
      await test.step(`step ${i + 1}`, async () => {
        await expect(page.locator('[data-step-start]')).toHaveText(`${i + 1} / ${steps.length}`);
        await solveStep(page, pointer('click'), step);
        await expectReadable(page, WINDOW_SIZES);
        await button(page, 'Next').click();
      });
  });

  test('a lesson step hides unrelated panels, and “Open the lab” opens a form with its key and value', {
    tag: '@nightly',
  }, async ({ page }) => {
    await page.goto('/#lesson=crdt-counter/3');
    expect(await page.getByRole('region', { name: 'Lesson', exact: true }).textContent()).toContain('3 / 4');
    await expect(stage(page)).toHaveAttribute('data-stage', 'versions');
    expect((await stage(page).boundingBox())?.width).toBeGreaterThan(LAPTOP.width * 0.7);
    await expect(page.getByRole('region', { name: 'Nodes', exact: true })).toBeHidden();
    await expect(client(page)).toBeHidden();
    await press(page, 'Open the lab');
    await expect(client(page).getByLabel('Key')).toHaveValue('likes');
    await expect(client(page).getByLabel('Value')).toHaveValue('{"phone":2,"laptop":0}');
    await expect(stage(page)).toHaveAttribute('data-stage', 'versions');
  });

  test('each lesson selects the view that it needs, and leaving restores the user’s view', { tag: '@nightly' }, async ({
    page,
  }) => {
    await openQuiet(page);
    await press(page, 'Show all controls');
    await showTab(page, 'Gossip');
    await page.goto('/#lesson=read-path/2');
    await expect(stage(page)).toHaveAttribute('data-stage', 'storage');
    await expect(page.locator('[data-part~=memtable]')).toHaveCSS('outline-style', 'solid');
    await expect(page.locator('[data-part~=table]').first()).toHaveCSS('outline-style', 'none');
    await page.goto('/#lesson=consistent-hashing');
    await expect(page.locator('[data-ring] [data-node=tokyo]')).toBeVisible();
    await expect(stage(page)).toHaveAttribute('data-stage', 'ring');
    await expect(page.locator('[data-second-view]')).toBeHidden();
    expect(await ringDiameter(page)).toBeGreaterThanOrEqual(380);
    await page.goto(`/#${encodeLessonLink(readFileSync(fixturePath('released/00dde93/lesson.json'), 'utf8'))}`);
    await expect(page.locator('[data-second-view=versions] [data-headline]')).toBeVisible();
    await expect(stage(page)).toHaveAttribute('data-stage', 'ring');
    await press(page, 'Leave');
    await expect(viewTab(page, 'Gossip')).toBeChecked();
    await expect(page).toHaveURL(/#stage=gossip$/);
  });

  test('a lesson step that hides token ranges has no hash ring, and “Open the lab” shows the ranges', {
    tag: '@nightly',
  }, async ({ page }) => {
    await page.goto('/#lesson=sloppy-quorums/2');
    await expect(page.locator('[data-quorum=write]')).toHaveCount(1);
    await expect(page.locator('[data-band], [data-side], [data-selected-key]')).toHaveCount(0);
    await press(page, 'Open the lab');
    await expect(page.locator('[data-mechanism=ring]')).toBeVisible();
    await expect(page.locator('[data-side]')).toHaveCount(2);
    await expect(page.locator('[data-quorum]')).toHaveCount(0);
  });

  test('leaving a lesson that compares two clusters restores the normal layout', { tag: '@nightly' }, async ({
    page,
  }) => {
    await page.goto('/#lesson=virtual-nodes/3');
    await expect(page.locator('[data-ring]')).toHaveCount(2);
    await expect(page.locator('[data-transfer^="n4>"]')).toHaveCount(4); // n4 has left both rings, but its data transfers are still drawn
    expect(await ringDiameter(page)).toBeGreaterThanOrEqual(380);
    await page.goto('/#cluster');
    await expect(client(page)).toBeVisible();
    await press(page, 'Back to the lesson');
    await expect(page.locator('[data-ring]')).toHaveCount(2);
    await page.goto('/#exercise=two-truths');
    await expect(page.getByRole('complementary', { name: 'Exercise' })).toBeVisible();
    await expect(client(page)).toBeVisible();
    await expect(page.getByRole('region', { name: 'Your lesson' })).toBeHidden();
    await expect(stage(page)).toHaveAttribute('data-stage', 'versions');
    expect((await stage(page).boundingBox())?.width).toBeGreaterThan(LAPTOP.width / 2);
  });
});

test.describe('a write survives a reload', () => {
  test.use({ simulated: true });

  async function putAndReload(page: Page): Promise<void> {
    await putByHand(page, 'mine', 'kept');
    await expect(operations(page).last()).toContainText(/mine.*ok/);
    await waitForWorkspace(page);
    await page.reload();
  }

  async function expectWrite(page: Page): Promise<void> {
    await expect(page.getByRole('region', { name: 'Run', exact: true })).toContainText('Saved automatically.');
    expect(await inPage(page, async (lab) => (await lab.get('mine')).siblings)).toEqual(['kept']);
  }

  test('in the cluster that the demo hands over', async ({ page }) => {
    await page.goto('/#lesson=demo/99');
    await expect(page.getByText('You now control this cluster')).toBeVisible();
    await putAndReload(page);
    await expectWrite(page);
  });

  test('in the copy of a step’s cluster, while the lesson returns to that step', async ({ page }) => {
    await page.goto('/#lesson=crdt-counter/3');
    await press(page, 'Open the lab');
    await putAndReload(page);
    await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('3 / 4');

    await page.evaluate(() => location.assign('#cluster'));
    await runsButton(page).click();
    await page
      .getByRole('menu')
      .getByText(/^Branch/)
      .click();
    await expectWrite(page);
  });
});

test('a partition side’s summary hides the read result while a lesson asks the student to predict it', {
  tag: '@nightly',
}, async ({ page }) => {
  const lesson = JSON.parse(readFileSync('src/course/content/lessons/sloppy-quorums.json', 'utf8'));
  const [partition, write, read] = lesson.steps;
  const steps = [{ do: [...partition.do, ...write.do], say: 'Two sides.', show: { key: 'price' } }, read];
  await page.goto(`/#${encodeLessonLink(JSON.stringify({ ...lesson, name: 'side-cards', steps }))}`);
  await expect(page.locator('[data-side="Side A"]')).toContainText('read: ?');
});
