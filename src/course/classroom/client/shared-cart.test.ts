import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { CART_KEY } from '../wire/cart';
import { MAX_CART_ITEMS, MAX_ITEM_LENGTH, MAX_LISTED_ITEMS, MAX_MESSAGE_BYTES } from '../wire/limits';
import { responseSchema } from '../wire/schemas';
import { executeCartRequest, mergeText } from './shared-cart';

it('concurrent cart edits across a partition become siblings, and merging them brings back a removed item', async () => {
  const lab = await create();
  const edit = (name: string, via: string, op: 'add' | 'remove', item: string) =>
    executeCartRequest(lab, name, via, { seq: 1, op, item }, { ancestorOf: () => ['pen'] });
  await edit('Ann', 'n1', 'add', 'pen');
  await lab.whenIdle();
  await lab.partition([['n1', 'n2']]);
  expect(await edit('Ann', 'n1', 'add', 'ink')).toMatchObject({ outcome: 'ok', cart: { items: ['pen', 'ink'] } });
  expect(await edit('Bo', 'n4', 'remove', 'pen')).toMatchObject({ outcome: 'ok', cart: { items: [] } });
  await lab.heal();
  await lab.runFor(30_000);
  const { cart } = await executeCartRequest(lab, 'Cy', 'n3', { seq: 1, op: 'read' });
  expect(cart).toEqual({ siblings: 2, items: [], disputed: ['pen', 'ink'] });
  const merged = await edit('Cy', 'n3', 'add', 'tea');
  expect(merged.message).toBe('Written through n3. An edit merged 2 carts, and pen came back after being removed.');
  expect(merged.cart).toEqual({
    siblings: 1,
    items: ['pen', 'ink', 'tea'],
    disputed: [],
  });
  await lab.close();
});

it('a merge names no typed item while student text is hidden', () => {
  expect(mergeText({ carts: 2, returned: ['pen', 'rude'] }, true)).toContain('2 items came back');
});

it('a cart edit writes nothing if its read fails, and reports the failure', async () => {
  const lab = await create({ consistency: 'cp' });
  await lab.partition([['n1']]);
  const result = await executeCartRequest(lab, 'Ann', 'n1', { seq: 1, op: 'add', item: 'pen' });
  expect(result).toMatchObject({ outcome: 'failed', message: expect.stringContaining('The read through n1 failed: ') });
  expect(lab.commandLog().filter(({ command }) => command.kind === 'Request')).toHaveLength(1);
  await lab.close();
});

it('a full cart rejects a new item, and the largest possible cart fits into one message', async () => {
  const lab = await create();
  for (const side of [0, 1, 2]) {
    const item = (i: number) => String.fromCharCode(0x4e00 + side * MAX_CART_ITEMS + i).repeat(MAX_ITEM_LENGTH);
    await lab.put(
      CART_KEY,
      Array.from({ length: MAX_CART_ITEMS }, (_, i) => item(i)),
    );
  }
  await lab.put(CART_KEY, { not: 'a cart' });
  const result = await executeCartRequest(lab, 'Ann', 'n1', { seq: 1, op: 'add', item: 'pen' });
  expect(result).toMatchObject({ outcome: 'failed', message: expect.stringContaining('limit of 300 items') });
  expect(responseSchema.parse({ ...result, student: 1, seq: 1 }).cart?.disputed).toHaveLength(MAX_LISTED_ITEMS);
  expect(Buffer.byteLength(JSON.stringify(result))).toBeLessThan(MAX_MESSAGE_BYTES - 1000);
  await lab.close();
});
