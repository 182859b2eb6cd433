// Compares the model with the real protocol under random settings, kills, partitions and link cuts. Requests go through
// every live node after gossip has converged.
import { expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { requiredVerdicts } from '../../checks/check-registry';
import { runFromTrace } from '../../checks/trace-model/run';
import { create } from '../../lab/node-lab';
import { ringOf } from '../../lab/settings/ring-queries';
import { type Faults, RequestModel } from './request-model';

const CLUSTERS = 26;
const FIRST_DATACENTER_SEED = 21;
const DATACENTERS = {
  nodes: [...'aaaabb'].map((dc, i) => ({ id: `n${i + 1}`, dc })),
  replicasPerDc: { a: 1, b: 2 },
  r: 2,
  w: 3,
  antiEntropy: false,
};
const SETTLED_MS = 15_000;

function drawSettings(random: RandomStream): SettingsInput {
  const nodes = random.integer(4, 7);
  const n = random.integer(1, 4);
  return {
    nodes,
    n,
    r: random.integer(1, n),
    w: random.integer(1, n),
    consistency: pick(random, ['ap', 'ap', 'cp', 'ca'] as const),
    replication: pick(random, ['peer-to-peer', 'peer-to-peer', 'peer-to-peer', 'primary-secondary'] as const),
    hintedHandoff: random.chance(0.8),
    antiEntropy: false,
  };
}

function drawFaults(random: RandomStream, nodes: readonly NodeId[]): Faults {
  const down = new Set(random.sample(nodes, random.integer(0, 2)));
  const side = new Set(random.chance(0.6) ? random.sample(nodes, random.integer(1, nodes.length - 1)) : []);
  const loose = random.chance(0.5) ? 0.25 : 0;
  const links = nodes.flatMap((from) => nodes.map((to) => [from, to] as const)).filter(([from, to]) => from !== to);
  const cut = links.filter(([from, to]) => side.has(from) !== side.has(to) || random.chance(loose));
  return { down, cut: new Set(cut.map(([from, to]) => `${from}>${to}`)) };
}

it('the request model predicts the outcome of real requests under random settings and faults', {
  tags: 'long',
}, async () => {
  const wrong: string[] = [];
  const outcomes = new Set<boolean>();
  for (let seed = 1; seed <= CLUSTERS; seed++) {
    const random = randomStream(seed, 'what if');
    const lab = await create(seed < FIRST_DATACENTER_SEED ? drawSettings(random) : DATACENTERS, { seed });
    const nodes = lab.config.nodes.map(({ id }) => id);
    const faults = drawFaults(random, nodes);
    for (const node of faults.down) await lab.kill(node);
    for (const link of faults.cut) {
      const [from = '', to = ''] = link.split('>');
      await lab.cut(from, to, { oneWay: true });
    }
    await lab.runFor(SETTLED_MS);
    const ring = ringOf(lab.config);
    const model = new RequestModel(lab.config, nodes, faults, ring.datacenters);
    for (const via of nodes.filter((node) => !faults.down.has(node))) {
      const key = `key ${random.integer(1, 1000)}`;
      const walk = ring.walk(ring.tokenOf(key));
      for (const op of ['put', 'get'] as const) {
        const expected = model[op](via, walk);
        const { outcome, reason = '' } = await (op === 'put' ? lab.put(key, 1, { via }) : lab.get(key, { via }));
        outcomes.add(expected.ok);
        if (expected.ok !== (outcome === 'ok'))
          wrong.push(`seed ${seed}: ${op} via ${via}, expected ${expected.ok ? 'ok' : 'no'}, was ${outcome} ${reason}`);
      }
    }
    const [availability] = requiredVerdicts(runFromTrace(lab.events()), ['availability']);
    expect(availability?.violations).toEqual([]); // so no predicted failure is one that rule 46 forbids
    await lab.close();
  }
  expect(wrong).toEqual([]);
  expect(outcomes.size).toBe(2);
});
