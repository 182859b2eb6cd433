// Requests that must succeed because their entry node can reach enough working nodes.
import { expect, it } from 'vitest';
import { create } from '../../lab/node-lab';
import { eventsOf, violationsOf } from '../testing/queries';

/** A cluster in which the extended preference list of the key `k` is n1, n2, n3 and so on. */
const orderedRing = (size: number) => ({
  nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, tokens: [10 * (i + 1)] })),
  tokenRange: [0, 999] as [number, number],
  keyTokens: { k: 5 },
});

it('the coordinator of a read stands in for a home replica that times out (rule 17)', async () => {
  const lab = await create();
  await lab.put('cart:alice', 'pen');
  await lab.partition([['n1', 'n2']]);

  const read = await lab.get('cart:alice', { via: 'n2' });

  expect(read).toMatchObject({ outcome: 'ok', siblings: ['pen'] });
  expect(violationsOf(lab)).toEqual([]);
  await lab.close();
});

it('a write is not forwarded to an abandoned node that has restarted (rule 33)', async () => {
  const lab = await create({ ...orderedRing(5), consistency: 'cp' }, { seed: 1 });
  await lab.put('k', 'v1', { via: 'n1' });
  await lab.kill('n1');
  await lab.kill('n4');
  await lab.runFor(8000);
  await lab.removeNode('n1');
  await lab.runFor(5000);
  await lab.removeNode('n1');
  await lab.start('n1');
  await lab.runFor(3000);

  expect(await lab.put('k', 'after', { via: 'n5' })).toMatchObject({ outcome: 'ok' });
  expect(eventsOf(lab, 'RequestForwarded').map(({ to }) => to)).toEqual(['n2']);
  await lab.close();
});
