import { expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { annotationsOf } from '../scene/annotations';
import { partitionSides } from '../scene/partition-sides';
import { chipsText } from '../scene/value-chips';

const cardsOf = (lab: ObservableLab) =>
  annotationsOf(lab.trace.latest(), lab.config, { ring: ringOf(lab.config), sides: [] }, 'cart', { clientCount: 2 })
    .clients;

it('a put’s card shows the sibling that its response returned, and the next one that it replaces it', async () => {
  const lab = await create({}, { seed: 1 });
  const putFromLaptop = async (value: string) => {
    await lab.client('laptop').put('cart', value);
    const others = cardsOf(lab).find(({ name }) => name === 'laptop')?.others;
    return others && `ok, ${others.leadIn} ${chipsText(others.chips)}`;
  };

  await lab.client('phone').put('cart', 'ink');
  expect(await putFromLaptop('cup')).toBe('ok, also got ink');
  expect(await putFromLaptop('mug')).toMatch(/^ok, replaces (ink.*cup|cup.*ink)$/);
  expect(await putFromLaptop('jar')).toBeUndefined();
  await lab.close();
});

it('a request that waits at a paused node has its client’s card, and the other client keeps its own', async () => {
  const lab = await create({}, { seed: 1 });
  for (const client of ['phone', 'laptop']) await lab.client(client).get('cart');
  await lab.pauseNode('n1');
  await lab.pause();
  const put = lab.client('phone').put('cart', 'ink', { via: 'n1' });
  await lab.runFor(10);
  expect(cardsOf(lab)).toMatchObject([
    { name: 'laptop', response: 'not found' },
    { name: 'phone', request: 'put cart', node: 'n1', response: 'no response: n1 is paused' },
  ]);

  await lab.resumeNode('n1');
  await lab.runFor(200);
  await put;
  expect(cardsOf(lab)[1]).toMatchObject({ name: 'phone', response: 'ok' });
  await lab.close();
});

it('a put that succeeded during a partition is not dated before it when a node joins one side', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.partition([['n1', 'n2']]);
  await lab.client('laptop').put('cart', 'cup', { via: 'n4' });
  await lab.runFor(1);
  await Promise.all([lab.addNode({ id: 'n6', seed: 'n3' }), lab.cut('n6', 'n1'), lab.cut('n6', 'n2')]);
  await lab.runFor(10);

  const view = lab.trace.latest();
  const frame = { ring: ringOf(lab.config), sides: partitionSides([...view.nodes.keys()], view) };
  expect(frame.sides).toHaveLength(2);
  expect(annotationsOf(view, lab.config, frame, 'cart').clients).toMatchObject([{ response: 'ok' }]);
  await lab.close();
});

it('a write’s card shows the merged value that its client received, and not the siblings', async () => {
  const mergeFunction = '(base, [a, b]) => (a === undefined || b === undefined ? undefined : a + b)';
  const lab = await create({ conflicts: 'merge', mergeFunction }, { seed: 1 });
  const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
  const shown = () => cardsOf(lab).find(({ name }) => name === 'laptop')?.others;

  await phone.put('count', 1);
  expect((await laptop.put('count', 2)).siblings).toEqual([3]);
  expect(chipsText(shown()?.chips ?? [])).toBe('3');

  await phone.put('count', 4);
  expect((await laptop.delete('count')).siblings).toEqual([]);
  expect(shown()).toBeUndefined();
  await lab.close();
});
