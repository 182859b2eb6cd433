// What screen readers are told, and where the focus arrives. `npm run orca` listens to a real one.
import type { Page } from '@playwright/test';
import { controlsInLiveRegions, recordAnnouncements } from '../support/announcements';
import { client, inPage, openQuiet } from '../support/lab-page';
import { expect, test } from '../support/test';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const focus = (page: Page) => page.locator(':focus');

test('the laboratory announces results that its captions skip, and a visit to the past', async ({ page }) => {
  const heard = await recordAnnouncements(page);
  await openQuiet(page);
  await expect(client(page)).toBeVisible();
  await inPage(page, async (lab) => {
    await lab.kill('n3');
    await lab.put('k', 2);
    await lab.start('n3');
  });
  await expect.poll(heard).toMatch(/n3 crashes.*put succeed.*n3 restarts/s);

  await page.keyboard.press('ArrowLeft');
  await expect.poll(heard).toContain('Viewing the past at ');
  await page.keyboard.press('Escape');
  await expect.poll(heard).toContain('Back to now.');
  await page.keyboard.press('k');
  await expect.poll(heard).toContain('Select a node first');
  expect((await heard()).match(/n3 crashes/g)).toHaveLength(1);
});

test.describe(() => {
  test.use({ simulated: true });

  test('a question has the focus, and its verdict precedes the explanation', async ({ page }) => {
    const heard = await recordAnnouncements(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('/#chapter=1/4');
    await expect(focus(page)).toHaveText(/^A server saves each put .* return\?$/);
    await expect
      .poll(heard)
      .toMatch(
        /^Step 4 of 6\. A server .* return\? A: An error\. B: No value\. C: The stored price\. Choose one, then press “Restart the server”\.$/,
      );

    await page.keyboard.press('a');
    await button(page, 'Restart the server').click();
    await expect
      .poll(heard)
      .toMatch(/Running: Restart the server\..*Incorrect\. Requests fail only .*The shop is open again/ms);
    expect((await heard()).match(/Incorrect/g)).toHaveLength(1);

    expect(await controlsInLiveRegions(page)).toEqual([]);
    await page.getByRole('main').evaluate((main) => main.setAttribute('aria-live', 'polite'));
    expect(await controlsInLiveRegions(page)).not.toEqual([]);
    await page.getByRole('main').evaluate((main) => main.removeAttribute('aria-live'));
  });

  test('a node’s button says what it does, and leaving a lesson announces the laboratory', async ({ page }) => {
    const heard = await recordAnnouncements(page);
    await page.goto('/#chapter=7');
    const nodes = page.getByRole('group', { name: 'Controls' }).getByRole('group', { name: 'Nodes' });
    await expect(nodes).toHaveAccessibleDescription('The phone uses n2. Tap another node to crash it.');
    for (const [node, role] of Object.entries({ n1: 'replica', n3: 'replica', n4: 'not a replica' })) {
      await expect(nodes.getByRole('button', { name: `Crash ${node}, ${role}`, exact: true })).toBeVisible();
      await expect(page.locator(`[data-replica=${node}]`)).toHaveCount(role === 'replica' ? 1 : 0);
    }

    await button(page, 'Leave').press('Enter');
    await expect.poll(heard).toContain('You have left the lesson. Overview.');
    await expect(focus(page).getByRole('heading')).toHaveText('Overview');
  });

  test('an exercise begins at its goal, and gives one verdict when the request is over', async ({ page }) => {
    const heard = await recordAnnouncements(page);
    await page.goto('/#exercise=read-the-past');
    await expect(focus(page)).toHaveAccessibleName('Goal');
    await expect.poll(heard).toContain(await focus(page).textContent());
    await expect(page.locator('[data-check]')).toContainText('No write has succeeded yet');
    await expect(page.locator('[data-check]')).not.toContainText('Not yet.');

    await client(page).getByRole('button', { name: 'Put', exact: true }).click();
    await expect.poll(heard).toMatch(/Not yet\. .* is on n1, n3 and n4/);
    expect((await heard()).match(/Not yet/g)).toHaveLength(1);
  });

  test('no “Not yet” interrupts a handoff', { tag: '@nightly' }, async ({ page }) => {
    const heard = await recordAnnouncements(page);
    await page.goto('/#exercise=bring-it-home');
    await expect(focus(page)).toHaveAccessibleName('Goal');
    await button(page, 'Crash n3').first().press('Enter');
    await button(page, 'Put').press('Enter');
    await expect.poll(heard).toContain('n3 is still down');

    const { length } = await heard();
    await button(page, 'Restart n3').first().press('Enter');
    await expect.poll(heard).toContain('Solved.');
    expect((await heard()).slice(length)).not.toContain('Not yet');
  });
});

test.describe(() => {
  test.use({ simulated: true, firstVisit: true });

  test('Tab leads to the three ways to start, and then makes the demo wait', async ({ page }) => {
    const heard = await recordAnnouncements(page);
    await page.goto('/');
    await expect(focus(page)).toContainText('Ringside runs a Dynamo-style');
    for (const way of ['Watch the demo', 'Take the course', 'Debug a conflict']) {
      await page.keyboard.press('Tab');
      await expect(focus(page)).toContainText(way);
    }

    await page.getByRole('button', { name: 'Watch the demo' }).press('Enter');
    await expect.poll(heard).toContain('Press Tab to take it step by step.');
    await page.keyboard.press('Tab');
    await expect(page.getByLabel('Advance automatically')).not.toBeChecked();
    await expect.poll(heard).toContain('Step 1 of 9. Alice’s cart hashes to a point on the ring.');
  });
});
