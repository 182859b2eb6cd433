// A page that the browser translates neither fails nor shows old text. An exception fails a test through the console.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { CHAPTER_NAMES } from '#course/content/lessons/chapter-names.ts';
import { button, card, solveStep, type WrittenStep } from '../course/chapter-steps';
import { pointer } from '../support/input-devices';
import {
  client,
  clientTab,
  inPage,
  openPage,
  openQuiet,
  operations,
  putByHand,
  ringButton,
  showTab,
  stageView,
} from '../support/lab-page';
import { expect, test } from '../support/test';
import { expectCurrentTranslation, expectProtectedData, translatePages } from '../support/translator';

test.use({ simulated: true, viewport: { width: 1366, height: 650 } });

const CHAPTER_IN_CI = 8;

const stepsOf = (name: string): readonly WrittenStep[] =>
  JSON.parse(readFileSync(`src/course/content/lessons/${name}.json`, 'utf8')).steps;

async function playChapter(page: Page, name: string, chapter: number): Promise<void> {
  await page.goto(`/#chapter=${chapter}`);
  for (const [i, step] of stepsOf(name).entries()) {
    await expect(page).toHaveTitle(new RegExp(`step ${i + 1}`));
    await expect(card(page).locator('[aria-busy=true]')).toHaveCount(0);
    await expectCurrentTranslation(page);
    await solveStep(page, pointer('click'), step);
    await expectCurrentTranslation(page);
    await button(page, 'Next').click();
  }
  await expect(card(page)).toHaveAttribute('data-lesson-done', 'true');
}

for (const [i, name] of CHAPTER_NAMES.entries()) {
  const translator = i % 2 === 0 ? 'firefox' : 'chrome';
  const tag = i + 1 === CHAPTER_IN_CI ? [] : '@nightly';

  test(`chapter ${i + 1} can be completed under the translator of ${translator}`, { tag }, async ({ page }) => {
    await translatePages(page, translator);
    await playChapter(page, name, i + 1);
  });
}

for (const { translator, path, tag } of [
  { translator: 'chrome', path: '/', tag: ['@nightly'] },
  { translator: 'firefox', path: '/?embed', tag: [] },
  { translator: 'widget', path: '/', tag: ['@nightly'] },
] as const)
  test(`an exercise at ${path} can be solved under the translator of ${translator}`, { tag: [...tag] }, async ({
    page,
  }) => {
    const exercise = page.getByRole('complementary', { name: 'Exercise' });
    await translatePages(page, translator);
    await page.goto(`${path}#exercise=two-truths`);
    await expect(exercise).toBeVisible();

    for (const [name, value] of Object.entries({ phone: 'pen', laptop: 'ink' })) {
      await expectCurrentTranslation(page);
      await clientTab(page, name).click();
      await client(page).getByLabel('Value').fill(value);
      await button(page, 'Put').click();
      await expect(operations(page).last()).toContainText(name === 'phone' ? /pen.*ok/ : /ink.*now 2 siblings/);
    }
    await button(page, 'Get').click();
    await expect(exercise.locator('[data-verdict]')).toContainText('Solved.');
    await expect(exercise).toContainText('3 commands');
    await expectCurrentTranslation(page);
  });

test('the demo plays to its end in a translated page', { tag: '@nightly' }, async ({ page }) => {
  await translatePages(page, 'firefox');
  await page.goto('/#lesson=demo');
  for (const i of stepsOf('demo').keys()) {
    await expect(page).toHaveTitle(new RegExp(`step ${i + 1}`));
    await expectCurrentTranslation(page);
    await solveStep(page, pointer('click'), {});
    await button(page, 'Next').click();
  }
  await expectCurrentTranslation(page);
});

test('a partition, a conflict and its repair are followed in a translated laboratory', async ({ page }) => {
  const caption = page.locator('[data-caption]');
  const expectResponse = async (text: string | RegExp) => {
    await expect(operations(page).last()).toContainText(text);
    await expectCurrentTranslation(page);
  };
  await translatePages(page, 'chrome');
  await openPage(page);

  await putByHand(page, 'cart', '{"item":"pen"}');
  await expectResponse('ok');
  await inPage(page, (lab) => lab.partition([['n1', 'n2']]).then(() => lab.runFor(9000)));
  await clientTab(page, 'laptop').click();
  await putByHand(page, 'cart', '{"item":"ink"}');
  await expectResponse(/ink.*now 2 siblings/);
  await inPage(page, (lab) => lab.heal().then(() => lab.runFor(20_000)));
  await button(page, 'Get').last().click();
  await expectResponse(/get.*2 siblings/);

  await ringButton(page, 'Crash n4').click();
  await expect(caption.locator('font').first()).toContainText(/n4.* ~/); // one sentence, translated as a whole
  await expectCurrentTranslation(page);
  await expectProtectedData(page.getByTestId('lab-clock'), /\d/);
});

test('text that a translator has replaced stays current, and no view lets it change a key or a value', async ({
  page,
}) => {
  await translatePages(page, 'replacer');
  await openQuiet(page);
  await expectCurrentTranslation(page);
  await putByHand(page, 'cart', 'ink');
  await expect(operations(page).last()).toContainText('ok');

  await expectCurrentTranslation(page);

  const data = /\b(cart|ink)\b|^n\d(:\d)?$/;
  await expectProtectedData(operations(page).getByRole('button').first(), data);
  for (const view of ['Overview', 'Messages', 'Versions', 'Gossip', 'Storage']) {
    await showTab(page, view);
    await expectProtectedData(stageView(page, view), data);
    await expectCurrentTranslation(page);
  }
});

test('answers and figures keep their keys, values and nodes from a translator', async ({ page }) => {
  await page.goto('/#problem=moved-keys&seed=3');
  await expectProtectedData(page.locator('[data-answer]'), /^(?!none)([a-z]+|[A-Z])$/);
  await expectProtectedData(page.locator('svg :is([data-bead], [data-key-name])'), /^[a-z]+: \d|^[A-Z]$/);

  const step = stepsOf('cap-theorem').findIndex(({ ask }) => JSON.stringify(ask ?? '').includes('“unsold”'));
  await page.goto(`/#lesson=cap-theorem/${step + 1}`);
  await expectProtectedData(card(page).getByRole('radio'), /unsold/);
});

test('an untranslated page keeps the browser’s own DOM methods', async ({ page }) => {
  await openPage(page);
  await putByHand(page, 'cart', 'pen');
  await expect(operations(page).last()).toContainText('ok');
  expect(await page.evaluate(() => String(Node.prototype.removeChild))).toContain('[native code]');
});
