// When the storage quota is exhausted, Chromium rejects transactions and the engine is read-only until space is
// available.
import type { Page } from '@playwright/test';
import { Harness } from '../../scripts/suites/torture/harness';
import type { FillSpec, RemoteEngine } from '../../scripts/suites/torture/page/remote-engine';
import { quotaControl } from '../support/quota';
import { expect, ownOrigins, test } from '../support/test';

test.use({ ownPage: true });

declare global {
  interface Window {
    engine?: RemoteEngine;
  }
}

const PLENTY_BYTES = 200_000_000;
/**
 * A quota far below current usage, so that storage stays full although the browser's background cleanup can free a
 * little space at any time.
 */
const EXHAUSTED_QUOTA_BYTES = 50_000;

test.describe.configure({ mode: 'default' }); // run serially, so the shared page is built only once
let harness: Harness;

test.beforeAll(async () => {
  harness = await Harness.start();
});

test.afterAll(() => harness.close());

/** Opens a storage engine on a test page whose origin is limited to `quotaSize` bytes. */
async function openEnginePage(page: Page, quotaSize: number, memtableBytes = 400_000) {
  const address = harness.taskUrl({ kind: 'OfferEngine', database: 'quota', memtableBytes });
  ownOrigins.add(new URL(address).origin);
  const { setQuota } = await quotaControl(page, address);
  await setQuota(quotaSize);
  await page.goto(address);
  await page.waitForFunction(() => window.engine !== undefined);
  await page.evaluate(() => window.engine?.open());
  return {
    setQuota,
    fill: async (spec: FillSpec) => {
      const filled = await page.evaluate((given) => window.engine?.fill(given), spec);
      if (filled === undefined) throw new Error('the page has no engine');
      return filled;
    },
  };
}

async function expectReadOnlyUntilThereIsRoom(
  page: Page,
  engine: Awaited<ReturnType<typeof openEnginePage>>,
): Promise<void> {
  const state = () =>
    page.evaluate(async () => [
      await window.engine?.tryWrite(),
      await window.engine?.commit(),
      await window.engine?.findLostKeys(),
    ]);
  await engine.setQuota(EXHAUSTED_QUOTA_BYTES);
  expect(await state()).toEqual(['disk-quota', 'disk-quota', []]);
  expect(await state()).toEqual(['disk-quota', 'disk-quota', []]);
  await engine.setQuota(PLENTY_BYTES);
  expect(await page.evaluate(() => window.engine?.commit())).toBeUndefined();
  expect(await engine.fill({ writes: 100, valueBytes: 1_000 })).toMatchObject({ ended: 'done' });
  await page.evaluate(() => window.engine?.open());
  expect(await state()).toEqual([undefined, undefined, []]);
}

for (const { what, quotaBytes, memtableBytes, isFlush } of [
  { what: 'the log', quotaBytes: 700_000, memtableBytes: 10_000_000, isFlush: false },
  // The log fits in the quota, but the flushed SSTable does not.
  { what: 'a flush', quotaBytes: 800_000, memtableBytes: 500_000, isFlush: true },
]) {
  test(`the engine turns read-only if the quota runs out during ${what}, and loses no data (rules 34, 36)`, {
    tag: '@nightly',
  }, async ({ page }) => {
    const engine = await openEnginePage(page, quotaBytes, memtableBytes);
    const full = await engine.fill({ writes: 500, valueBytes: 20_000 });
    expect(full.ended).toEqual({ code: 'disk-quota' });
    expect(full.lastEvents.includes('TableWritten')).toBe(isFlush);
    await expectReadOnlyUntilThereIsRoom(page, engine);
  });
}

test('the engine turns read-only if the quota runs out during a compaction, and loses no data (rules 34, 36)', async ({
  page,
}) => {
  let quotaBytes = 1_000_000;
  const engine = await openEnginePage(page, quotaBytes);
  const addRoom = async () => {
    quotaBytes += 300_000;
    await engine.setQuota(quotaBytes);
    return page.evaluate(() => window.engine?.commit());
  };
  // Raise the quota in steps until it runs out during a compaction.
  for (let isMerging = false; !isMerging && quotaBytes < PLENTY_BYTES / 10;) {
    const full = await engine.fill({ writes: 20_000, valueBytes: 1_000 });
    expect(full.ended).toEqual({ code: 'disk-quota' });
    isMerging = full.isMerging;
    while (!isMerging && (await addRoom()) === 'disk-quota');
  }
  expect(quotaBytes).toBeLessThan(PLENTY_BYTES / 10);
  await expectReadOnlyUntilThereIsRoom(page, engine);
});
