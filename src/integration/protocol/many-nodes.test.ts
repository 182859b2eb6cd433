// Tests rules 22 to 24 in a cluster too large for full-table gossip. Expected round counts come from a
// simulation of push gossip (gossip-rounds.json).
// @module-tag nightly
import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { thirdPartyPath } from '#base/testing/fixtures.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { eventsOf, violationsOf } from '../testing/queries';

const NODES = 100;
const VECTORS = thirdPartyPath('vectors/gossip-rounds.json');

/** Returns, in ascending order, the time at which each peer first declared or learned that node `of` is down. */
function verdictTimes(lab: ObservableLab, of: NodeId): readonly number[] {
  const knew = new Map<string, number>();
  for (const event of [...eventsOf(lab, 'NodeDeclaredDown'), ...eventsOf(lab, 'VerdictLearned')])
    if (event.of === of) knew.set(event.node, Math.min(event.at, knew.get(event.node) ?? event.at));
  return [...knew.values()].sort((a, b) => a - b);
}

const missing = !existsSync(VECTORS);
it.skipIf(missing)(
  missing
    ? `${VECTORS} is missing (rule 22)`
    : 'all nodes of a large cluster learn of a crash as fast as simulated push gossip predicts (rule 22)',
  async () => {
    const { rounds_to_all: rows } = JSON.parse(readFileSync(VECTORS, 'utf8')) as {
      rounds_to_all: { n: number; push3: { p99: number } }[];
    };
    const roundsMs = (rows.find(({ n }) => n === NODES)?.push3.p99 ?? Number.NaN) * 1000;
    const lab = await create({ nodes: NODES, antiEntropy: false }, { seed: 1 });
    await lab.runFor(2000);
    const { suspectAfterMs } = lab.config;
    for (const { id } of lab.config.nodes.filter((_, i) => i % 20 === 3)) {
      const crashedAt = lab.now();
      await lab.kill(id);
      await lab.runFor(suspectAfterMs + roundsMs);
      const times = verdictTimes(lab, id);
      expect(times).toHaveLength(NODES - 1);
      expect(((times.at(-1) ?? 0) - (times[0] ?? 0)) / 1000).toBeLessThan(roundsMs);
      expect(((times.at(-1) ?? 0) - crashedAt) / 1000).toBeLessThan(suspectAfterMs + roundsMs);
      await lab.start(id);
    }
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  },
);

it('a large cluster with 1 % message loss marks no node down (rule 23)', async () => {
  const link = { latency: { minMs: 5, maxMs: 15 }, loss: 0.01 };
  const lab = await create({ nodes: NODES, antiEntropy: false, link }, { seed: 2 });
  await lab.runFor(60_000);
  expect(eventsOf(lab, 'MessageLost').length).toBeGreaterThan(100);
  expect(eventsOf(lab, 'NodeDeclaredDown')).toEqual([]);
  await lab.close();
});

it('membership converges in a large cluster after a partition heals (rule 24)', async () => {
  const lab = await create({ nodes: NODES, antiEntropy: false }, { seed: 3 });
  const names = lab.config.nodes.map(({ id }) => id);
  await lab.partition([names.filter((_, i) => i < NODES / 2)]);
  await lab.runFor(40_000);
  const first = names[0] ?? '';
  const last = names.at(-1) ?? '';
  const membershipRows = () =>
    lab
      .view('membership')
      .get(first as NodeId)
      ?.get(last as NodeId)?.status;
  expect(membershipRows()).toBe('down');
  await lab.heal();
  await lab.runFor(20_000);
  const held = new Set<string>();
  for (const event of lab.events()) {
    if (event.kind === 'NodeDeclaredDown' || event.kind === 'VerdictLearned') held.add(`${event.node} ${event.of}`);
    if (event.kind === 'NodeSeenUp') held.delete(`${event.node} ${event.of}`);
  }
  expect([...held]).toEqual([]);
  expect(violationsOf(lab)).toEqual([]);
  await lab.close();
});
