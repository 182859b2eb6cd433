// Completing an exercise from start to finish, by touch on a phone and by keyboard.
import type { Page } from '@playwright/test';
import { client, clientTab, inPage, networkNode, nodeRow, operations, toast, viewTab } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const card = (page: Page) => page.getByRole('complementary', { name: 'Exercise' });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('an exercise can be completed by touch', { tag: '@nightly' }, async ({ page }) => {
    await page.goto('/#exercise=two-truths');
    await expect(card(page)).toContainText('0 commands · target 3');
    for (const name of ['Versions', 'Overview', 'Story']) {
      await viewTab(page, name).tap();
      await expect(card(page).getByText('Make a read return two siblings')).toBeInViewport({ ratio: 1 });
    }
    await expect(card(page)).toContainText('No write has succeeded');
    const press = async (name: string, answer: RegExp) => {
      await client(page).getByRole('button', { name, exact: true }).tap();
      await expect(operations(page).last()).toContainText(answer);
    };
    await press('Put', /^phone put .*ok/);
    await expect(card(page)).not.toContainText('No write has succeeded');
    await page.reload();
    await expect(card(page)).toContainText('1 command · target 3');
    await page.goto('/#lessons');
    await page.locator('[data-chapter="8"] summary').tap();
    await page.getByRole('link', { name: 'Concurrent writes and siblings' }).tap(); // the exercise resumes
    await viewTab(page, 'Story').tap();
    await clientTab(page, 'laptop').tap();
    await client(page).getByLabel('Value').fill('["pen"]');
    await press('Put', /^laptop put .*now 2 siblings/);
    await press('Get', /^laptop get .*2 siblings/);
    await expect(card(page)).toContainText(
      /Solved\. At \d+\.\d{3} s laptop read the siblings \["pen","ink"\] and \["pen"\]/,
    );
  });
});

test('an exercise hides the user’s cluster while it starts, and then the buttons of forbidden actions', {
  tag: '@nightly',
}, async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const power = nodeRow(page, 'n1').getByRole('button', { name: 'Crash n1' });
  await page.goto('/#exercise=bring-it-home');
  await expect(power).toBeVisible();
  await expect(button('Partition')).toBeVisible();
  await expect(button('Add node')).toHaveCount(0);
  await page.goto('/#cluster');
  await expect(card(page)).toHaveCount(0);
  const headings = await page.evaluateHandle(() => {
    const seen = new Set<string | undefined>();
    const observer = new MutationObserver(() => seen.add(document.querySelector('h1')?.textContent));
    observer.observe(document.body, { childList: true, subtree: true });
    return seen;
  });
  await page.goto('/#exercise=bring-it-home&allow=cut');
  await expect(card(page)).toBeVisible();
  expect(await headings.evaluate((seen) => [...seen])).toContain('Starting the exercise');
  await expect(button('Partition')).toBeVisible();
  await expect(nodeRow(page, 'n1')).toBeVisible();
  await expect(power).toHaveCount(0);
});

test('an exercise can be completed by keyboard, and disallowed actions show a reason', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.goto('/#exercise=find-the-liar');
  await expect(card(page).getByRole('group', { name: 'Goal' })).toBeFocused();
  await page.keyboard.press('4');
  await page.keyboard.press('k');
  await expect(networkNode(page, 'n4')).toHaveAttribute('data-state', 'dead');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('Wipe the disk of n6');
  await page.keyboard.press('Enter');
  await expect(page.getByText('In this exercise you cannot wipe disks.')).toBeVisible();
  await page.keyboard.press('6');
  await page.keyboard.press('k');
  await expect(card(page)).toContainText('2 commands · target 2');
  await expect(card(page)).toContainText('Solved. The clocks of n4 and n6 were slow.');
});

test('the verdict of an exercise waits for the chosen settings to apply and for a pending request', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.goto('/#exercise=even-load');
  await expect(card(page)).toBeVisible();
  await expect(client(page)).toBeHidden(); // this exercise needs no requests
  await card(page).getByRole('radio').nth(3).click();
  await expect(card(page)).toContainText(/1 command ·.*Solved\./);

  await page.goto('/#exercise=two-truths');
  await expect(card(page)).toContainText('0 commands · target 3');
  await inPage(page, async (lab) => {
    await lab.client('phone').put('cart', 'pen');
    await lab.client('laptop').put('cart', 'ink');
    await lab.pause();
    void lab.client('laptop').get('cart');
  });
  await expect(card(page)).toContainText('3 commands');
  await expect(card(page)).toContainText('Waiting. The get of cart is still in progress.');
  await inPage(page, (lab) => lab.play());
  await expect(card(page)).toContainText('Solved.');
});

test('an exercise shows only what it needs, and leads back to the course', async ({ page }) => {
  await page.goto('/#exercise=read-the-past');
  await expect(client(page)).toBeVisible();
  await expect(page.locator('body')).not.toContainText(/sloppy|context|blind|sibling|Delete|Merkle/, {
    useInnerText: true,
  });
  await page.goto('/#exercise=even-load');
  await card(page).getByLabel('512 tokens × capacity').check();
  await expect(card(page).getByRole('link', { name: 'Back to chapter 3' })).toBeVisible();
  await card(page).getByRole('link', { name: 'Continue with chapter 4' }).click();
  await expect(page.getByText('Chapter 4 of')).toBeVisible();
});

test('a choice moves no control, and the headline covers the whole workload', async ({ page }) => {
  await page.goto('/#exercise=any-one-may-die');
  await expect(page.getByText('Since the start, 2 of 22 requests failed')).toBeVisible();
  const tops = await page.evaluateHandle(() => {
    const seen = new Set<number>();
    new MutationObserver(() => {
      const button = document.querySelector('[aria-label=Exercise] [role=radiogroup]');
      if (button !== null) seen.add(button.getBoundingClientRect().top);
    }).observe(document.body, { childList: true, subtree: true });
    return seen;
  });
  await card(page).getByLabel('2 replicas').check();
  await expect(card(page)).toContainText('fewer than W = 2');
  expect(await tops.evaluate(({ size }) => size)).toBe(1);
});

test('Diagnosing clock skew opens with the first client, and without its answer', async ({ page }) => {
  await page.goto('/#exercise=two-truths');
  await expect(card(page)).toBeVisible();
  await clientTab(page, 'laptop').click();
  await page.goto('/#exercise=find-the-liar');
  const story = page.getByRole('region', { name: 'Story' });
  await story.getByRole('button', { name: 'Discarded write' }).first().click();
  const caption = page.locator('[data-caption]');
  await expect(caption).toContainText('Last-write-wins discards');
  for (const part of [story, caption]) await expect(part).not.toContainText('behind');
  await page.getByRole('button', { name: 'Back to now' }).click();
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(operations(page).last()).toContainText('phone get');
});

test('in Failure detection, a click in Gossip cuts or heals a link', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#exercise=living-dead');
  await card(page).waitFor();

  for (const cuts of [1, 0]) {
    // A horizontal path has no height, so `click` would wait for it to become visible.
    const link = page.locator('[data-toggle-link="n1-n2"]');
    const { x, y, width, height } = await link.evaluate((path) => path.getBoundingClientRect().toJSON());
    await page.mouse.click(x + width / 2, y + height / 2);
    await expect(page.locator('[data-view=gossip] [data-cut="n1-n2"]')).toHaveCount(cuts);
  }
});

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();

test('an exercise has the steppers only if it allows other quorums', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/#exercise=read-quorums');
  await expect(button(page, 'Raise R')).toBeVisible();
  await page.goto('/#exercise=two-truths');
  await expect(page.getByRole('banner')).toContainText('N3 R2 W2');
  await expect(button(page, 'Raise R')).toBeHidden();
});

test('in an exercise, Undo takes back a command, which then no longer counts, and stops at the start', async ({
  page,
}) => {
  await page.goto('/#exercise=two-truths');
  await expect(card(page)).toContainText('0 commands');
  await inPage(page, (lab) => lab.pause());
  await button(page, 'Isolate n1').dispatchEvent('click');
  await expect(card(page)).toContainText('1 command ·');

  await button(page, 'Undo isolate n1').click();
  await expect(toast(page).filter({ hasText: 'Undone: isolate n1' })).toBeVisible();
  await expect(card(page)).toContainText('0 commands');
  await expect(button(page, 'Undo')).toHaveAttribute('title', /start of the exercise/);
  expect(await inPage(page, (lab) => lab.wipe('n1').catch(({ code }) => code))).toBe('not-allowed');

  await button(page, 'Isolate n2').dispatchEvent('click');
  await expect(card(page)).toContainText('1 command ·');
});
