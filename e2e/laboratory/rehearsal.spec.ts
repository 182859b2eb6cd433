// The demonstrations of the manual end the same, however quickly or slowly the lecturer clicks.
import type { Page } from '@playwright/test';
import { logUniform, randomStream } from '#base/random.ts';
import {
  chooseVia,
  clientTab,
  inPage,
  liveNodes,
  openAddNode,
  openPage,
  operations,
  putByHand,
  showTab,
  withPlayerOptions,
} from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ ownPage: true, viewport: { width: 1366, height: 650 } });

/** Each action is followed by `pause`. The intervals are what these tests vary. */
function lecturer(page: Page, pause: () => Promise<unknown>) {
  const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();
  return {
    click,
    press: (name: string | RegExp) => click(name).then(pause),
    put: (value: string) => putByHand(page, 'cart:alice', value).then(pause),
    async become(name: string, via: string) {
      await clientTab(page, name).click();
      await chooseVia(page, via);
    },
    async partition() {
      await click('Partition');
      await expect(page.getByRole('dialog')).toContainText('n1 and n2 apart from');
      await click('Create partition').then(pause);
    },
  };
}

/** Opens the page without its welcome card. */
async function openLaboratory(page: Page): Promise<void> {
  await page.addInitScript(() => localStorage.setItem('ringside.choices', '{"promptDismissed":true}'));
  await openPage(page);
}

// In CI, and-then.spec.ts checks the order of actions at random intervals, and page.spec.ts the conflict.
for (let seed = 1; seed <= 20; seed++)
  test(`the main demonstration shows the conflict: seed ${seed}`, { tag: '@nightly' }, async ({ page }) => {
    const random = randomStream(seed, 'pauses');
    const { press, put, become, partition } = lecturer(page, () =>
      page.waitForTimeout(logUniform(random, 300, 10_000)),
    );
    await openLaboratory(page);
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: seed % 2 === 0 ? 4 : 1 });

    await partition();
    await become('phone', 'n1');
    await put('pen');
    await become('laptop', 'n4');
    await put('ink');
    await press(/^heal/);
    await press('Get');

    const read = () => inPage(page, (lab) => [...lab.view('requests').recent.values()][2]?.siblings?.length);
    await expect.poll(read).toBe(2);
  });

for (const speed of ['quickly', 'slowly'] as const)
  test.describe(`with Wait between actions, ${speed}`, () => {
    test.use({ simulated: true });

    async function begin(page: Page) {
      const stopped = () => expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
      const teacher = lecturer(page, () => (speed === 'slowly' ? stopped() : page.waitForTimeout(300)));
      await openLaboratory(page);
      await withPlayerOptions(page, (options) => options.getByLabel('Wait between actions').check());
      await teacher.put('["pen"]');
      return teacher;
    }

    async function missWrite({ press, put }: ReturnType<typeof lecturer>): Promise<void> {
      await press('Crash n3');
      await put('["pen","ink"]');
      await press('Restart n3');
    }

    test('a read that is sent Now beats the hint', { tag: speed === 'slowly' ? '@nightly' : [] }, async ({ page }) => {
      const teacher = await begin(page);
      await teacher.click('Lower R');
      await missWrite(teacher);
      await chooseVia(page, 'n3');
      await teacher.press('Get');
      await expect(page.getByRole('button', { name: 'After the repair' })).toBeVisible(); // the restart has a Now too
      await teacher.press('Now');
      await expect(operations(page).last()).toContainText(/get.*stale/);
    });

    test('the five-minute demonstration', { tag: '@nightly' }, async ({ page }) => {
      const teacher = await begin(page);
      const { click, press, put, become, partition } = teacher;
      const caption = page.locator('[data-caption]');
      await missWrite(teacher);
      await click('Play');
      await expect(caption).toHaveText('n2 can reach n3, and hands over its hint. n3 now has “pen, ink”.');

      await become('laptop', 'n4');
      await press('Get');
      await partition();
      await put('["pen","ink","cup"]');
      await become('phone', 'n1');
      await put('["pen","ink","map"]');
      await press(/^heal/);
      await press('Get');
      await click('After the repair');
      await expect(caption).toHaveText(
        'n1 returns both “pen, ink, map” and “pen, ink, cup” to phone, which must merge these siblings.',
      );

      await page.getByText('Resolve…', { exact: true }).click();
      await press('Put merged value');
      await expect(operations(page).last()).toContainText(/^phone put.*ok/);
      const last = await inPage(page, (lab) => [...lab.view('requests').recent.values()].at(-1)?.siblings);
      expect(last).toHaveLength(1);
      await expect(operations(page).filter({ hasText: /^phone get/ })).toHaveCount(1); // Resolve… sent no get
      for (const item of ['pen', 'ink', 'cup', 'map']) expect(JSON.stringify(last)).toContain(item);
    });

    test('a coordinator dies in mid-write', { tag: '@nightly' }, async ({ page }) => {
      const { click } = await begin(page);
      await putByHand(page, 'cart:alice', 'ink');
      await expect(page.locator('[data-caption]')).toContainText(/phone puts.*ink/);
      await click('Pause');
      await click('Crash n1');
      await click('Play');
      await expect(operations(page).last()).toContainText('unknown');
    });

    test('a Merkle repair, and then a join', { tag: '@nightly' }, async ({ page }) => {
      const { click, press } = await begin(page);
      await showTab(page, 'Merkle');
      await putByHand(page, 'cart', 'pen');
      await page.getByRole('button', { name: /^Cut off n\d$/ }).click();
      await putByHand(page, 'cart', 'ink');
      await expect(page.locator('[data-found=cart]')).toContainText('is stale');
      await press('Repair now');
      await expect(page.getByRole('button', { name: 'Next step' })).toBeVisible();
      await click('Play');
      const causes = () =>
        inPage(page, (lab) => lab.events({ kind: 'VersionStored' }).map((e) => 'cause' in e && e.cause));
      await expect.poll(causes, { timeout: 60_000 }).toContain('anti-entropy');
      await press('Heal the other links');

      await showTab(page, 'Overview');
      await openAddNode(page);
      await click('Add the node');
      await expect(liveNodes(page)).toHaveCount(6);
      await expect.poll(() => inPage(page, (lab) => lab.view('ring').changes.length)).toBe(1);
    });
  });
