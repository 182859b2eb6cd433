import { expect, it } from 'vitest';
import { nodeId } from '../../../base/ids';
import { create } from '../../../lab/node-lab';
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
    sent: [{ value: { preview: 'ink' } }],
    before: [{ value: { preview: 'pen' } }],
  };
  expect(findKeyRepair(view, { node: N1, peer: N3 }, 'cart')).toMatchObject(update);
  expect(findKeyRepair(view, { node: N3, peer: N1 }, 'cart')).toMatchObject(update);
  expect(findKeyRepair(view, { node: N1, peer: N3 }, 'new')).toMatchObject({ from: N3, before: [] });
  expect(findKeyRepair(view, { node: N1, peer: N2 }, 'cart')).toBeUndefined();
  await lab.close();
});
