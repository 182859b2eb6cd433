// An Undo on a nearly full disk either succeeds or leaves the cluster open as it was, and its message says which.
import type { Page } from '@playwright/test';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { createLab, inPage, liveNodes, openQuiet, toast, waitForWorkspace } from '../support/lab-page';
import { quotaControl } from '../support/quota';
import { expect, test } from '../support/test';

test.use({ ownPage: true });

const FIRST_QUOTA_BYTES = 12_000_000;
const KEYS = 40;

/** Leaves about 2.2 MB, which cannot be compressed, on the nodes' disks. */
async function fill(lab: Lab, keys: number): Promise<void> {
  const noise = () => Array.from(crypto.getRandomValues(new Uint8Array(10_000)), (byte) => byte.toString(36)).join('');
  for (let i = 0; i < keys; i++) await lab.put(`k${i}`, noise());
  await lab.put('oops', 1);
}

/** Returns the executor, and how many values the first key, the last key and the mistake have. */
async function stateOf(page: Page) {
  await expect(liveNodes(page)).toHaveCount(3);
  return inPage(
    page,
    async (lab, keys) => {
      await Promise.all([lab.speed(2), lab.play()]);
      const found = await Promise.all(keys.map((key) => lab.get(key)));
      return [lab.executor, ...found.map(({ siblings }) => siblings?.length)];
    },
    ['k0', `k${KEYS - 1}`, 'oops'],
  );
}

const EITHER = /Undone: |Undo has changed nothing|Undo of .* failed/;

for (const [freeBytes, message, tag] of [
  [500_000, /Undo has changed nothing.*too little storage/, []],
  [2_500_000, EITHER, ['@nightly']],
  [2_678_400, EITHER, []],
  [2_800_000, EITHER, ['@nightly']],
  [5_000_000, EITHER, ['@nightly']],
  [7_000_000, EITHER, ['@nightly']],
  [9_000_000, EITHER, ['@nightly']],
  [20_000_000, /Undone: the put of “oops”The earlier state/, []],
] as const) {
  test(`an Undo with ${freeBytes} free bytes says truly which state the cluster has`, { tag: [...tag] }, async ({
    page,
    baseURL,
  }) => {
    const { setQuota, usedBytes } = await quotaControl(page, baseURL);
    await setQuota(FIRST_QUOTA_BYTES);
    await openQuiet(page);
    await createLab(page, { nodes: 3 }, { executor: 'workers', seed: 9 });
    await waitForWorkspace(page);
    await inPage(page, fill, KEYS);
    await setQuota((await usedBytes()) + freeBytes);

    await page.keyboard.press('u');
    const result = toast(page).filter({ hasText: /Undone|changed nothing|failed|interrupted/ });
    await expect(result).toBeVisible();
    const text = await result.textContent();
    expect(text).toMatch(message);

    const expected = ['workers', 1, 1, text?.includes('Undone') ? 0 : 1];
    expect(await stateOf(page)).toEqual(expected);
    await page.reload();
    expect(await stateOf(page)).toEqual(expected);
  });
}

/** Makes the conductor's writes to `database` during the commit fail, as if storage had just filled up. */
function failCommitOf(database: string): void {
  let isCommitting = false;
  addEventListener('message', ({ data }) => {
    isCommitting ||= data.argumentList?.[1]?.value === 'commitRewind';
  });

  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (...args) {
    if (isCommitting && this.transaction.db.name.endsWith(database)) throw new DOMException('', 'QuotaExceededError');
    return put.apply(this, args);
  };
}

for (const { database, message, oops, nextUndo } of [
  { database: '.logbook', message: 'Undo of the put of “oops” failed', oops: 1, nextUndo: 'oops' },
  { database: 'n2', message: 'Undone: the put of “oops”. The nodes had to restart', oops: 0, nextUndo: 'k0' },
]) {
  test(`the cluster reopens if storage fills up while an Undo writes ${database}`, async ({ page }) => {
    await page.context().route(/conductor\.worker.*\.js/, async (route) => {
      const response = await route.fetch();
      const prelude = `(${failCommitOf})(${JSON.stringify(database)});`;
      await route.fulfill({ response, body: `${prelude}\n${await response.text()}` });
    });
    await openQuiet(page);
    await createLab(page, { nodes: 3 }, { executor: 'workers' });
    await inPage(page, fill, 1);

    await page.getByRole('button', { name: 'Undo the put of “oops”' }).click();
    await expect(toast(page).filter({ hasText: message })).toBeVisible();
    await expect(page.getByRole('button', { name: `Undo the put of “${nextUndo}”` })).toBeVisible();
    expect(await stateOf(page)).toEqual(['workers', 1, 0, oops]);
    await page.context().unrouteAll({ behavior: 'ignoreErrors' });
  });
}
