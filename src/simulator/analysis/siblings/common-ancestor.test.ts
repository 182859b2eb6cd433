import { expect, it } from 'vitest';
import type { PlainValue } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import { findSiblingAncestry } from './common-ancestor';

/** Two clients read `before` and write concurrently; a third then reads the siblings. */
async function afterConcurrentWrites(before: PlainValue, left: PlainValue | undefined, right: PlainValue) {
  const lab = await create({ nodes: 5 }, { seed: 7 });
  const phone = lab.client('phone');
  const laptop = lab.client('laptop');
  await phone.put('cart', before);
  await laptop.get('cart');
  await lab.partition([['n1', 'n2']]);
  if (left === undefined) await phone.delete('cart', { via: 'n1' });
  else await phone.put('cart', left, { via: 'n1' });
  await laptop.put('cart', right, { via: 'n4' });
  await lab.heal();
  await lab.whenIdle();
  const { request, siblings } = await lab.get('cart', { all: true });
  const ground = findSiblingAncestry(lab, request);
  await lab.close();
  return { siblings: siblings?.length, ...ground };
}

it('a three-way merge keeps a deletion, both increments and both changed fields', async () => {
  const pen = 'pen';
  const ink = 'ink';
  const cup = 'cup';
  expect(await afterConcurrentWrites([pen, ink], [ink], [pen, ink, cup])).toMatchObject({
    base: [pen, ink],
    together: [ink, cup],
  });
  expect(await afterConcurrentWrites(10, 12, 11)).toMatchObject({ base: 10, together: 13 });
  const alice = { name: 'Alice', city: 'Rome' };
  const apart = await afterConcurrentWrites(alice, { ...alice, city: 'Oslo' }, { ...alice, name: 'Alice B.' });
  expect(apart.together).toEqual({ name: 'Alice B.', city: 'Oslo' });
});

it('no three-way merge is proposed for conflicting edits or binary values', async () => {
  expect(await afterConcurrentWrites('a', 'b', 'c')).toMatchObject({ siblings: 2, base: 'a', together: undefined });
  expect(await afterConcurrentWrites('a', 'b', Uint8Array.of(1))).toEqual({ siblings: 2 });
});

it('a three-way merge counts an increment only once when two of three siblings share it', async () => {
  const lab = await create({ nodes: 5 }, { seed: 7 });
  const clients = ['phone', 'laptop', 'tablet'].map((name) => lab.client(name));
  const [phone, laptop, tablet] = clients as [(typeof clients)[0], (typeof clients)[0], (typeof clients)[0]];
  await phone.put('count', 10);
  await tablet.get('count');
  await phone.put('count', 12);
  await laptop.get('count');
  await phone.put('count', 15);
  await laptop.put('count', 13);
  await tablet.put('count', 11);
  const { request, siblings } = await lab.get('count', { all: true });
  expect([siblings?.length, findSiblingAncestry(lab, request)?.together]).toEqual([3, 17]);
  await lab.close();
});
