// A few nodes that are cut off from a large cluster must find each other and keep serving requests (rule 48).
import { expect, it } from 'vitest';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { eventsOf, orderedRing, violationsOf } from '../testing/queries';

const LONG = { tags: 'long' };
const SIDE = ['n1', 'n2'];
const REQUESTS_PER_SECOND = 4;

/** Sends puts and gets through the nodes in turn, and returns the reasons of those that do not succeed. */
async function failuresOfTraffic(lab: ObservableLab, nodes: readonly string[], seconds: number) {
  const results: Promise<OperationResult>[] = [];
  for (let i = 0; i < seconds * REQUESTS_PER_SECOND; i++) {
    const via = String(nodes[Math.floor(i / 2) % nodes.length]);
    results.push(i % 2 === 0 ? lab.put(`key ${i}`, 'v', { via }) : lab.get(`key ${i - 1}`, { via }));
    await lab.runFor(1000 / REQUESTS_PER_SECOND);
  }

  return (await Promise.all(results)).filter(({ outcome }) => outcome !== 'ok').map(({ reason }) => reason);
}

const countPings = (lab: ObservableLab, node: string): number =>
  eventsOf(lab, 'MessageSent').filter((event) => event.node === node && event.type === 'Ping').length;

it('two of 24 nodes find each other and accept a write (rule 48)', async () => {
  const lab = await create({ nodes: 24 }, { seed: 81 });
  await lab.partition([SIDE]);

  expect(await failuresOfTraffic(lab, SIDE, 1)).toEqual([]);
  expect(countPings(lab, 'n1') + countPings(lab, 'n2')).toBeGreaterThan(0);
  await lab.close();
});

it.each([32, 64, 128])('two of %i nodes serve every request from the cut on (rules 17, 48)', LONG, async (nodes) => {
  const lab = await create({ nodes }, { seed: 81 });
  await lab.partition([SIDE]);

  expect(await failuresOfTraffic(lab, SIDE, 12)).toEqual([]);
  expect(violationsOf(lab)).toEqual([]);

  // At most one pass over the members every `suspectAfterMs`, and one hint for each write on each of the two nodes.
  expect(countPings(lab, 'n1')).toBeLessThanOrEqual(3 * (nodes + 2));
  expect(eventsOf(lab, 'HintStored').length).toBeLessThanOrEqual(12 * REQUESTS_PER_SECOND);
  await lab.close();
});

it('a node uses its only peer although it suspects it (rule 48)', LONG, async () => {
  const lab = await create({ nodes: 64 }, { seed: 81 });
  await lab.partition([SIDE]);
  await lab.runFor(7000);
  expect(eventsOf(lab, 'NodeSuspected').filter(({ node }) => node === 'n1')).toHaveLength(63);

  expect(await lab.put('k', 'v', { via: 'n1' })).toMatchObject({ outcome: 'ok' });
  expect(await lab.get('k', { via: 'n2' })).toMatchObject({ outcome: 'ok', siblings: ['v'] });
  await lab.close();
});

it('a node remembers whom it found, and finds another peer when that one fails (rule 48)', LONG, async () => {
  const lab = await create({ ...orderedRing(40), suspectAfterMs: 60_000 });
  await lab.partition([['n20', 'n30', 'n40']]);
  await lab.put('k', 'first', { via: 'n20' });
  await lab.runFor(1000);

  const sentAt = lab.now();
  const second = await lab.put('k', 'second', { via: 'n20' });
  expect(second.outcome).toBe('ok');
  expect(second.at - sentAt).toBeLessThan(250_000);

  await lab.kill('n30');
  expect(await lab.put('k', 'third', { via: 'n20' })).toMatchObject({ outcome: 'ok' });
  await lab.close();
});

it('a node that is alone rejects writes, and accepts them again once a peer is reachable (rule 48)', LONG, async () => {
  const lab = await create({ nodes: 70 });
  await lab.partition([['n1']]);
  expect(await failuresOfTraffic(lab, ['n1'], 2)).toHaveLength(2 * REQUESTS_PER_SECOND);
  expect(countPings(lab, 'n1')).toBe(69);

  await lab.heal('n1', 'n50');
  await lab.runFor(5000);

  expect(await failuresOfTraffic(lab, ['n1'], 2)).toEqual([]);
  expect(violationsOf(lab)).toEqual([]);
  await lab.close();
});

it('eight dead nodes start no search (rule 48)', LONG, async () => {
  const lab = await create(orderedRing(40));
  for (let i = 1; i <= 8; i++) await lab.kill(`n${i}`);

  expect(await lab.get('k', { via: 'n40' })).toMatchObject({ outcome: 'ok' });
  expect(await lab.put('k', 'v', { via: 'n40' })).toMatchObject({ outcome: 'ok' });
  expect(eventsOf(lab, 'PingsSent')).toEqual([]);
  await lab.close();
});
