// Requests that must succeed because their entry node can reach enough working nodes.
import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { eventsOf, orderedRing, violationsOf } from '../testing/queries';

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

it('a write moves on from a coordinator that is rebuilding (rules 7, 46)', async () => {
  const lab = await create({ ...orderedRing(5), consistency: 'cp' });
  await lab.wipe('n1');

  expect(await lab.put('k', 'v', { via: 'n5' })).toMatchObject({ outcome: 'ok', coordinator: 'n2' });
  expect(violationsOf(lab)).toEqual([]);
  await lab.close();
});

it.each([
  ['n2', 0],
  ['n2', 10_000],
  ['n3', 0],
  ['n4', 10_000],
])('a write via %s, %i ms after a crash, moves on from coordinators at their hint limit (rule 26)', async (via, ms) => {
  const keyTokens = { a: 1, b: 2, c: 3, d: 4 };
  const lab = await create({ ...orderedRing(4), keyTokens, n: 1, r: 1, w: 1, hintLimit: 1 });
  await lab.kill('n1');
  await lab.runFor(ms + 1);

  for (const [key, coordinator] of Object.entries({ a: 'n2', b: 'n3', c: 'n4' }))
    expect(await lab.put(key, 'v', { via })).toMatchObject({ outcome: 'ok', coordinator });

  const rejected = await lab.put('d', 'v', { via });
  expect(rejected.outcome).toBe(ms === 0 ? 'unknown' : 'failed');
  expect(rejected.reason).toContain('hint limit');
  expect(violationsOf(lab)).toEqual([]);
  await lab.close();
});

it('a node that is about to own the key can still stand in as a fallback (rules 17, 32)', async () => {
  const lab = await create(orderedRing(5), { seed: 1 });
  await lab.cut('n4', 'n2');
  await lab.cut('n4', 'n3');
  await lab.removeNode('n3');
  await lab.runFor(500);
  await lab.partition([['n1', 'n4']]);

  expect(await lab.put('k', 'v', { via: 'n1' })).toMatchObject({ outcome: 'ok' });
  expect(eventsOf(lab, 'CoordinationStarted')).toMatchObject([{ gainers: ['n4'] }]);
  expect(violationsOf(lab)).toEqual([]);
  await lab.close();
});

it.each([10, 21])('the last two of %i nodes accept a write before gossip notices their cut (rule 7)', async (size) => {
  const lab = await create(orderedRing(size));
  await lab.partition([[`n${size - 1}`, `n${size}`]]);

  expect(await lab.put('k', 'v', { via: `n${size}` })).toMatchObject({ outcome: 'ok', coordinator: `n${size}` });
  // Of ten nodes, the peer accepts too late to finish. Of 21, the ninth timeout starts a search (rule 48).
  expect(eventsOf(lab, 'CoordinatorSilent').at(-1)?.accepted).toBe(size === 10 ? true : undefined);
  expect(eventsOf(lab, 'PingsSent')).toHaveLength(size === 10 ? 0 : 1);
  expect(violationsOf(lab)).toEqual([]);
  await lab.close();
});
