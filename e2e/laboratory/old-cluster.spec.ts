// A cluster's age delays neither its picture after a reload nor the playback of its link.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { labTime } from '#base/ids.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { MAX_EVENTS } from '#simulator/trace/log/trace-log.ts';
import { ageClusterOnReload } from '../../scripts/browsers/age-cluster';
import { inPage, networkNode, operations, putByHand, toast } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ ownPage: true });

/** No test lasts long enough to replay this many lab seconds. */
const ENDLESS_S = 5_000_000;

const play = (page: Page) => page.getByRole('button', { name: 'Play', exact: true }).click();

/** Writes a key, crashes one of its replicas, and reloads at this lab time. */
async function reloadAt(page: Page, labSeconds: number): Promise<void> {
  await page.goto('/');
  await putByHand(page, 'cart:alice', 'pen');
  await inPage(page, (lab) => lab.speed(5));
  await expect(networkNode(page, 'n3')).toContainText('pen');
  await inPage(page, (lab) => lab.runFor(100).then(() => lab.kill('n3')));

  await ageClusterOnReload(page, labSeconds);
  await page.reload();
}

test('a reload draws the data at once, and only a put that needs its context waits', async ({ page }) => {
  await reloadAt(page, ENDLESS_S);
  await expect(page.getByRole('progressbar', { name: 'Restoring the history' })).toBeVisible();
  await expect(networkNode(page, 'n1')).toContainText('pen');
  await expect(networkNode(page, 'n3')).not.toContainText('no value');
  await expect(page.locator('[data-indicator=undecided]')).toBeAttached();
  await expect(page.locator('[data-indicator=undecided]')).toBeHidden();

  await inPage(page, (lab) => lab.speed(5).then(() => lab.runFor(12_000)));

  await putByHand(page, 'another key', 'mug');
  await expect(page.locator('[data-stage]')).toContainText('mug');
  await putByHand(page, 'cart:alice', 'ink');
  await expect(toast(page)).toContainText('when the history before the reload is restored');
});

test('a put from three hours before a reload is in the story', { tag: '@nightly' }, async ({ page }) => {
  await reloadAt(page, 10_800);
  await putByHand(page, 'cart:alice', 'ink');

  await expect(operations(page)).toHaveText([/penok/, /inkok/]);
  expect(await inPage(page, async (lab) => (await lab.get('cart:alice')).siblings)).toEqual(['ink']);
});

test('a link plays before its replay has ended, and shows the progress when it catches up', async ({ page }) => {
  const { sessions, ...run } = parseRun(readFileSync(fixturePath('sessions/overnight.json'), 'utf8'));
  const commands = sessions?.[0]?.commands ?? [];
  await page.goto(`/#${encodeRunLink({ ...run, commands, until: labTime(ENDLESS_S * 1e6) })}`);
  await page.getByRole('button', { name: 'Start anyway' }).click();

  await play(page);
  await expect(page.locator('[data-caption]')).toContainText('later');
  await expect(page.getByRole('progressbar', { name: 'Replaying the rest of the run' })).toBeVisible();
});

test('the link of a three-hour run plays all its puts without a warning', { tag: '@nightly' }, async ({ page }) => {
  await page.goto(`/${readFileSync(fixturePath('sessions/overnight-link.txt'), 'utf8').trim()}`);
  await play(page);
  await page.reload();
  await play(page);

  await expect(page.locator('[data-summary]')).toBeVisible({ timeout: 400_000 }); // it replays three lab hours
  await expect(operations(page)).toHaveText([/pen, ink/, /later/, /morning/]);
  await expect(page.getByText('differently')).toHaveCount(0);
});

test('the replay of a long link waits for the playhead instead of dropping what has not been played', {
  tag: '@nightly',
}, async ({ page }) => {
  const lab = await create();
  await lab.put('cart:alice', 'pen');
  await lab.runFor(20_000);
  await lab.startLoad({ perSecond: 12, trace: 'all', durationMs: 1_800_000 });
  const run = { ...(await captureRun(lab, undefined, { fromStart: true })), until: labTime(1.8e9), trace: undefined };
  await lab.close();

  await page.goto(`/#${encodeRunLink(run)}`);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const extent = () =>
    inPage(page, (shown) => {
      const { trace } = shown as unknown as ObservableLab;
      return [trace.firstIndex, trace.length] as const;
    });
  await expect.poll(async () => (await extent())[1], { timeout: 400_000 }).toBeGreaterThan(0.875 * MAX_EVENTS);

  await play(page);
  await expect(page.locator('[data-caption]')).toContainText('pen');
  await expect(operations(page).first()).toContainText(/pen.*ok/);
  const [first, length] = await extent();
  expect([first, length < MAX_EVENTS]).toEqual([0, true]);

  // A call cannot wait for the playhead, so it lets the replay go on.
  await inPage(page, (replayed) => void replayed.traceHash().catch(() => undefined));
  await expect.poll(async () => (await extent())[1]).toBeGreaterThan(MAX_EVENTS);
});
