import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { findKeyRepair } from './key-repair';

const N1 = nodeId('n1');
const N2 = nodeId('n2');
const N3 = nodeId('n3');

it('moves a value towards the replica that lacks it, whichever of the two starts the round', async () => {
  const lab = await create({ nodes: 3, hintedHandoff: false, antiEntropy: false });
  const phone = lab.client('phone');
  await phone.put('cart', 'pen', { via: 'n1', w: 3 });
  await lab.partition([['n3']]);
  await phone.put('cart', 'ink', { via: 'n1' });
  await lab.put('new', 'cup', { via: 'n3', w: 1 });
  const view = lab.trace.latest();
  const update = {
    key: 'cart',
    from: N1,
    to: N3,
    before: [{ value: { preview: 'pen' } }],
  };
  expect(findKeyRepair(view, { node: N1, peer: N3 }, 'cart')).toMatchObject(update);
  expect(findKeyRepair(view, { node: N3, peer: N1 }, 'cart')).toMatchObject(update);
  expect(findKeyRepair(view, { node: N1, peer: N3 }, 'new')).toMatchObject({ from: N3, before: [] });
  expect(findKeyRepair(view, { node: N1, peer: N2 }, 'cart')).toBeUndefined();
  await lab.close();
});

it.each([
  [{ conflicts: 'last-write-wins' }, { from: N3, to: N2, isMutual: false }],
  [{}, { isMutual: true }],
] as const)('with %j, the repair of two concurrent writes is %j', async (settings, expected) => {
  const lab = await create({ nodes: 3, hintedHandoff: false, ...settings });
  await lab.partition([['n2']]);
  await lab.put('cart', 'old', { via: 'n2', w: 1 });
  await lab.put('cart', 'new', { via: 'n1' });

  expect(findKeyRepair(lab.trace.latest(), { node: N2, peer: N3 }, 'cart')).toMatchObject(expected);
  expect(findKeyRepair(lab.trace.latest(), { node: N3, peer: N2 }, 'cart')).toMatchObject(expected);

  // A replica that had the winner only gains a clock entry, so its card must not call it repaired.
  await lab.heal();
  await lab.runFor(20_000);
  const holders = lab.view('versions').get('cart')?.holders;
  expect([N2, N3].map((node) => holders?.get(node)?.isUnchanged === true)).toEqual([false, !expected.isMutual]);
  await lab.close();
});
