// The storage quota runs out while a cluster is running. Nodes crash on the failed write, restart read-only, and accept
// writes again once space is available.
import type { NodeId } from '#base/ids.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { inPage, networkNode, nodeRow, openPage } from '../support/lab-page';
import { quotaControl } from '../support/quota';
import { expect, test } from '../support/test';

test.use({ ownPage: true });

const PLENTY_BYTES = 500_000_000;
const TIGHT_BYTES = 6_000_000;
/**
 * A quota far below current usage, so that storage stays full although the browser's background cleanup can free a
 * little space at any time.
 */
const EXHAUSTED_QUOTA_BYTES = 50_000;

/** Writes new keys until every node's disk is full. Returns the acknowledged keys. */
const fillUp = async (lab: Lab): Promise<readonly string[]> => {
  const acknowledged: string[] = [];
  const isFull = (node: NodeId) => lab.view('nodes').get(node)?.full !== undefined;
  // Use incompressible values so that they consume quota.
  let state = 1;
  const incompressibleText = (): string => {
    let text = '';
    for (let i = 0; i < 30_000; i++) {
      state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
      text += state.toString(36);
    }
    return text;
  };
  for (let i = 0; i < 200 && !lab.config.nodes.every(({ id }) => isFull(id)); i++) {
    const { outcome } = await lab.put(`key ${i}`, `${i} ${incompressibleText()}`);
    if (outcome === 'ok') acknowledged.push(`key ${i}`);
  }
  return acknowledged;
};

test('nodes with full storage serve reads, reject writes until space is available, and lose no data (rule 34)', async ({
  page,
  baseURL,
}) => {
  const { setQuota } = await quotaControl(page, baseURL);
  await setQuota(TIGHT_BYTES);
  await openPage(page);
  await inPage(page, (lab) => lab.speed('max'));
  const acknowledged = await inPage(page, fillUp);
  await setQuota(EXHAUSTED_QUOTA_BYTES);
  await page.keyboard.press('2');
  await expect(nodeRow(page, 'n2')).toContainText('disk full');
  await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'live');
  const card = page.getByRole('complementary', { name: 'node' });
  await expect(card).toContainText('serves reads but rejects writes until space is freed');
  expect(await inPage(page, async (lab) => (await lab.get('key 0', { via: 'n2' })).siblings?.length)).toBe(1);
  expect(await inPage(page, async (lab) => lab.put('one more', 'v', { via: 'n2' }))).toMatchObject({
    outcome: 'failed',
    reason: expect.stringContaining('full'),
  });
  await setQuota(PLENTY_BYTES);
  await expect(nodeRow(page, 'n2')).not.toContainText('disk full');
  const found = await inPage(
    page,
    async (lab, keys) => {
      await lab.whenIdle();
      const missing: string[] = [];
      for (const key of keys) if ((await lab.get(key)).siblings?.length !== 1) missing.push(key);
      return { missing, put: (await lab.put('one more', 'v', { via: 'n2' })).outcome };
    },
    acknowledged,
  );
  expect(found).toEqual({ missing: [], put: 'ok' });
});
