// Two tabs on one cluster: one owns it, and the other watches or takes over.
import {
  client,
  inPage,
  liveNodes,
  networkNode,
  openPage,
  operations,
  putByHand,
  slowDown,
  toast,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const TAKEN = 'This cluster runs in another tab';

test('a second tab shows a notice, watches read-only, and takes over the cluster with its data', async ({
  page: first,
  context,
}) => {
  await openPage(first);
  await slowDown(first);
  await putByHand(first, 'before', '1');
  await expect(operations(first).last()).toContainText('ok · 2 acks (W=2)');
  const second = await context.newPage();
  await second.goto('/');
  await expect(second.getByRole('heading', { name: TAKEN })).toBeVisible();
  await second.getByRole('button', { name: 'Watch' }).click();
  await expect(second.getByRole('status')).toContainText(
    'You are watching another tab’s cluster. Actions are disabled here.',
  );
  await expect(liveNodes(second)).toHaveCount(5);
  await expect(operations(second)).toHaveCount(1);

  await putByHand(first, 'shared', 'seen');
  await expect(operations(second).last()).toContainText(/put shared .*?ok · 2 acks \(W=2\)/);
  await inPage(first, (lab) => lab.kill('n4'));
  await expect(networkNode(second, 'n4')).toHaveAttribute('data-state', 'dead');
  const clock = second.getByTestId('lab-clock');
  const seenAt = (await clock.textContent()) ?? '';
  await expect(clock).not.toHaveText(seenAt);

  await expect(client(second).getByRole('button', { name: 'Put', exact: true })).toBeDisabled();
  await second.keyboard.press('1');
  await second.keyboard.press('k');
  await expect(toast(second)).toContainText('This tab is read-only: take over to control the cluster.');
  await expect(networkNode(first, 'n1')).toHaveAttribute('data-state', 'live');

  await second.getByRole('button', { name: 'Take over' }).click();
  await expect(first.getByRole('alert')).toContainText('Another tab has taken over this cluster.');
  await expect(client(first).getByRole('button', { name: 'Put', exact: true })).toBeDisabled();
  await expect(second.getByRole('status').filter({ hasText: 'watching' })).toBeHidden();
  await expect(liveNodes(second)).toHaveCount(4); // n4 is still down
  await second.waitForFunction(() => window.ringside !== undefined);
  await slowDown(second);
  const found = await inPage(second, async (lab) => [
    (await lab.get('before')).siblings,
    (await lab.get('shared')).siblings,
    (await lab.put('after', 2)).outcome,
  ]);
  expect(found).toEqual([[1], ['seen'], 'ok']);
  await expect(inPage(first, (lab) => lab.get('before'))).rejects.toThrow('This lab is closed');

  await first.reload();
  await expect(first.getByRole('heading', { name: TAKEN })).toBeVisible();
  await first.getByRole('button', { name: 'Watch' }).click();
  await inPage(second, (lab) => lab.put('turned', 'round'));
  await expect(operations(first).last()).toContainText(/put turned .*?ok · 2 acks \(W=2\)/);
});

test('taking over the cluster immediately stops the other tab, which can take it back', async ({
  page: first,
  context,
}) => {
  await openPage(first);
  await slowDown(first);
  await inPage(first, (lab) => lab.put('k', 'one'));
  const second = await context.newPage();
  await second.goto('/');
  await second.getByRole('button', { name: 'Take over' }).click();
  await expect(liveNodes(second)).toHaveCount(5);
  await expect(first.getByRole('alert')).toContainText('Another tab has taken over this cluster.');
  expect(await inPage(second, async (lab) => (await lab.get('k')).siblings)).toEqual(['one']);
  await first.getByRole('button', { name: 'Reload' }).click();
  await first.getByRole('button', { name: 'Take over' }).click();
  await expect(liveNodes(first)).toHaveCount(5);
  await expect(second.getByRole('alert')).toContainText('Another tab has taken over this cluster.');
  expect(await inPage(first, async (lab) => (await lab.get('k')).siblings)).toEqual(['one']);
});

test('a read-only tab reports that the owning tab has closed, and takes over the cluster when reloaded', {
  tag: '@nightly',
}, async ({ page: first, context }) => {
  await openPage(first);
  await slowDown(first);
  await inPage(first, (lab) => lab.put('k', 'left behind'));
  const second = await context.newPage();
  await second.goto('/');
  await second.getByRole('button', { name: 'Watch' }).click();
  await expect(liveNodes(second)).toHaveCount(5);
  await first.close();
  await expect(second.getByRole('alert')).toContainText('The tab that ran this cluster was closed');
  await second.getByRole('button', { name: 'Reload' }).click();
  await expect(liveNodes(second)).toHaveCount(5);
  await expect(second.getByRole('alert')).toBeHidden();
  expect(await inPage(second, async (lab) => (await lab.get('k')).siblings)).toEqual(['left behind']);
});

test('a read-only tab stops showing the old cluster when the owning tab replaces it', { tag: '@nightly' }, async ({
  page: first,
  context,
}) => {
  await openPage(first);
  const second = await context.newPage();
  await second.goto('/');
  await second.getByRole('button', { name: 'Watch' }).click();
  await expect(liveNodes(second)).toHaveCount(5);
  await inPage(first, async (lab) => {
    await lab.create({ nodes: 3 }, { executor: 'in-process' });
  });
  await expect(liveNodes(first)).toHaveCount(3);
  await expect(second.getByRole('alert')).toContainText(/reload/i);
});

test('a waiting tab takes over when the owning tab closes, but not when the owning tab reloads', {
  tag: '@nightly',
}, async ({ page: first, context }) => {
  await openPage(first);
  await slowDown(first);
  await inPage(first, (lab) => lab.put('k', 'left behind'));
  const second = await context.newPage();
  await second.goto('/');
  await expect(second.getByRole('heading', { name: TAKEN })).toBeVisible();
  await first.reload();
  await expect(liveNodes(first)).toHaveCount(5);
  await expect(second.getByRole('heading', { name: TAKEN })).toBeVisible();
  await first.close();
  await expect(liveNodes(second)).toHaveCount(5);
  expect(await inPage(second, async (lab) => (await lab.get('k')).siblings)).toEqual(['left behind']);
});

// Simulates Safari, which revokes locks when a page enters the back/forward cache. Chromium keeps them (see
// frozen-tabs.spec.ts), so the test steals the lock instead.
test('a tab whose Web Lock is revoked reacquires it and keeps its data', { tag: '@nightly' }, async ({
  page: first,
  context,
}) => {
  await openPage(first);
  await slowDown(first);
  await inPage(first, (lab) => lab.put('k', 'still here'));
  const before = await inPage(first, (lab) => lab.view('cluster').session);
  const other = await context.newPage();
  // The browser requests this for pages without an icon.
  await other.route('**/favicon.ico', (route) => route.fulfill({ status: 204 }));
  await other.goto('/favicon.svg');
  await other.evaluate(() => navigator.locks.request('ringside/demo/tab', { steal: true }, () => undefined));
  await expect.poll(() => inPage(first, (lab) => lab.view('cluster').session)).toBe(before + 1);
  await expect(liveNodes(first)).toHaveCount(5);
  await expect(first.getByRole('alert')).toBeHidden();
  expect(await inPage(first, async (lab) => (await lab.get('k')).siblings)).toEqual(['still here']);
});

test('after a reload, a watching tab names the versions as the owner does', { tag: '@nightly' }, async ({
  page: first,
  context,
}) => {
  const replicas = (page: typeof first) => page.locator('[data-replica]');
  await openPage(first);
  for (const value of ['pen', 'ink']) await putByHand(first, 'cart:alice', value);
  await expect(replicas(first)).toHaveText(Array(3).fill(/^D2 ink/));
  await first.reload();
  await expect(operations(first)).toHaveCount(2);

  const second = await context.newPage();
  await second.goto('/');
  await second.getByRole('button', { name: 'Watch' }).click();
  await expect(replicas(second)).toHaveText(Array(3).fill(/^D2 ink/));
});
