// What the chapters' pictures show without their text: losses, copies, clocks and the owners of keys.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { inPage } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function predict(page: Page, step: string, go: string): Promise<void> {
  await page.goto(`/#chapter=${step}`);
  await expect(button(page, go)).toBeVisible();
  await page.getByRole('radio').first().click();
  await button(page, go).click();
}

const nodeLooks = (page: Page) =>
  page
    .locator('[data-ring] [data-node]')
    .evaluateAll((cards: HTMLElement[]) =>
      cards.map(({ dataset, style, offsetLeft, offsetWidth }) => [
        dataset.node,
        style.borderColor,
        offsetLeft + offsetWidth / 2,
      ]),
    );

test('keys change owner while a token moves, and chapter 4 continues with that ring', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.goto('/#chapter=3/4');
  const token = page.getByRole('slider', { name: 'tokyo’s token' });
  const act = page.locator('[data-act]');
  await expect(page.locator('[data-card=cairo]')).toContainText('44 keys, overloaded');

  const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator('[data-ring]').boundingBox()) ?? {};
  await token.hover();
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height - 40);
  await expect(page.locator('[data-owner=tokyo]')).toHaveCount(34);
  await expect(act).toHaveAttribute('data-act', 'open');
  await page.mouse.up();
  await expect(act).toContainText('Now tokyo has 34 keys');

  for (let i = 0; i < 6; i++) await page.keyboard.press('ArrowLeft');
  await expect(act).toContainText('tokyo has 24 keys and cairo 20');
  await expect(token).toBeFocused();

  const looks = await nodeLooks(page);
  await page.goto('/#chapter=4/1');
  await expect(button(page, 'Crash tokyo')).toBeVisible();
  await expect.poll(() => nodeLooks(page)).toEqual(looks);
});

test('a node’s bar keeps its length when another node leaves', { tag: '@nightly' }, async ({ page }) => {
  const bar = page.locator('[data-card=oslo] [data-keys]');
  const filled = () => bar.evaluate((element) => element.style.width);
  await page.goto('/#chapter=3/3');
  const before = await filled();

  await button(page, 'Choose cairo').click();
  await button(page, 'Show the result').click();
  await expect(page.getByText(/keys moved, all to the next token/)).toBeVisible();
  expect(await filled()).toBe(before);
});

test('a lost item stays in view, and a merge marks the items that it brings back or loses', async ({ page }) => {
  await predict(page, '8/2', 'Heal the link');
  await button(page, 'Skip').click();
  await expect(page.locator('[data-ring-client=phone] s')).toHaveText('ink');
  await expect(page.locator('[data-former=X]')).toContainText('pen, ink lost');

  await page.goto('/#chapter=9/4');
  const merged = page.locator('[data-version]').nth(3);
  for (const name of ['book', 'pen']) await page.getByRole('checkbox', { name }).check();
  await button(page, 'Put it').click();
  await expect(merged.locator('mark')).toHaveText('book');
  await expect(merged).toContainText('cup lost');
  for (const name of ['book', 'cup']) await page.getByRole('checkbox', { name }).click();
  await button(page, 'Put it').click();
  await expect(merged).toHaveText(/pen and cup$/);
});

test('clients show their contexts, and nodes their clocks and the values that they no longer store', {
  tag: '@nightly',
}, async ({ page }) => {
  const chapter = JSON.parse(readFileSync('src/course/content/lessons/vector-clocks.json', 'utf8'));
  const put = (value: string, client: string, via: string) => [
    { put: ['cart', value], client, via },
    { whenIdle: true },
  ];
  const get = (client: string, via: string) => [{ get: 'cart', client, via, r: 2 }, { whenIdle: true }];
  const setup = [
    [put('a', 'phone', 'X'), put('b', 'phone', 'Y'), put('c', 'phone', 'X'), get('phone', 'X'), get('laptop', 'Y')],
    [put('ink', 'phone', 'X'), put('cup', 'laptop', 'Y'), get('phone', 'X')],
  ].flat(2);
  const steps = [{ setup, say: 'Two siblings.', show: chapter.steps[1].show }];
  await page.goto(`/#${encodeLessonLink(JSON.stringify({ ...chapter, steps }))}`);
  await expect(page.locator('[data-ring-client]')).toHaveText([/sends context X:2 Y:1/, /gets context X:3 Y:2/]);
  await expect(page.locator('[data-replica=Y]')).toHaveText([/ink.*X:3 Y:1/, /cup.*X:2 Y:2/]);

  await page.goto('/#chapter=7/3');
  await button(page, 'Restart n3').click();
  await button(page, 'Show the result').click();
  await expect(page.locator('[data-former]')).toHaveText(['pen replaced', 'pen, cup delivered']);

  await page.goto('/#chapter=12/3');
  await expect(page.locator('[data-place=memtable] s')).toHaveText(/^[^,]+, [^,]+, [^,]+$/);
});

test('Versions opens Dynamo’s example, and says why a higher counter of one node replaces nothing', async ({
  page,
}) => {
  await page.goto('/#stage=versions');
  await button(page, 'Open Dynamo’s example, D1 to D5').click();
  await expect(page.locator('[data-view=versions]')).toContainText('with the clock [A:3 B:1 C:1], replacing D3');

  await inPage(page, async (lab) => {
    await lab.play();
    for (const value of ['pen', 'ink']) await lab.put('cart', value, { via: 'A' });
  });
  await expect(page.getByText('D7 does not replace D6: both writes went through A, but D7’s writer')).toBeVisible();
});

test('a Merkle tree is built upwards from the hashes of the keys', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/#chapter=11/3');
  const built = page.locator('[data-hash]:not([data-state=pending])');
  for (const count of [0, 4, 6, 7]) {
    await button(page, 'Increase Built up to').click();
    await expect(
      page.getByRole('img', { name: /^Keys of bucket.* with hash/ }).getByText(/^[\da-f]{4}item \d+$/),
    ).toHaveCount(12);
    await expect(built).toHaveCount(count);
  }

  await expect(page.getByText('This tree of hashes is')).toBeVisible();
  const root = await built.first().locator('b').textContent();
  await button(page, 'Next').click();
  await expect(page.locator('[data-hash="1"]')).toContainText(`n1 ${root}n3 ${root}`);
});

test('the read and write quorums are named', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/#chapter=5/4');
  await button(page, 'Show me').click();
  await button(page, 'Show the result').click();
  const names = page.locator('[data-part=quorum-name]');
  await expect(names).toHaveText(['write quorum', 'read quorum']);
});

test('the version graph grows by one answer, and a retry resumes at the failed write', { tag: '@nightly' }, async ({
  page,
}) => {
  const boxes = page.getByRole('list', { name: 'Versions' }).getByRole('listitem');
  const answer = async (...texts: readonly string[]) => {
    for (const [i, text] of texts.entries()) await page.getByRole('textbox').nth(i).fill(text);
    await button(page, 'Check').click();
  };

  await page.goto('/#chapter=8/7');
  await expect(boxes).toHaveText([/D1 through B clock\?/]);
  await expect(page.getByText('Scroll down to answer')).toHaveCount(0);
  await answer('B:1');
  await answer('B:1 C:1');
  await expect(page.getByText('This does not count as a try')).toBeVisible();
  await answer('B:1 C:1', 'D2');
  await answer('A:1 B:1', 'D3');
  await expect(page.getByText('D3’s client had not read D2')).toBeVisible();
  await expect(boxes).toHaveText([/replaced/, /sibling/, /sibling/]);

  await button(page, 'Try with new numbers').click();
  await page.reload();
  await expect(boxes).toHaveText([/replaced/, /stored/, /D3 through C clock\?/]);
  await answer('B:1 C:1', 'D2, D3');
  await answer('B:3 C:1', 'D4');
  await expect(page.locator('[data-task]')).toHaveAttribute('data-task', 'solved');
});

test('an unanswered question’s picture lacks the tag or value that would answer it', async ({ page }) => {
  for (const [step, shown, answer] of [
    ['1/4', 'down', 'price = 10'],
    ['3/2', 'rome', 'overloaded'],
    ['6/5', 'Alice', 'conflict'],
    ['7/4', 'pen, cup', 'stale'],
    ['8/5', 'D4', 'sibling'],
    ['11/2', 'n3', 'stale'],
    ['13/3', 'cup', 'siblings'],
  ] as const) {
    await page.goto(`/#chapter=${step}`);
    await expect(page.locator('.lesson-stage')).toContainText(shown);
    await expect(page.locator('.lesson-stage')).not.toContainText(answer, { useInnerText: true });
  }
});

test('a chapter’s summary keeps the picture of its last step', async ({ page }) => {
  await page.goto('/#chapter=6/6');
  for (const name of ['n1', 'n2']) await page.getByRole('checkbox', { name }).click();
  await button(page, 'Split').click();
  await button(page, 'Show the result').click();
  const clients = page.locator('[data-ring-client]');
  await expect(clients).toHaveText([/Alice|Bob/, /Alice|Bob/]);

  await button(page, 'Next').click();
  await expect(page.getByText('You cannot opt out')).toBeVisible();
  await expect(clients).toHaveText([/Alice|Bob/, /Alice|Bob/]);
});
