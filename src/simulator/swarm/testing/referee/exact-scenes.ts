// Scenes that any other fault would spoil. They take turns, so that each gets the same number of seeds.
import { pick } from '#base/random.ts';
import { type Scene, scene } from './scene';
import { step } from './story-faults';
import { RETRYING_LOAD } from './story-scenes';

const EXACT_EVERY = 15;

export function exactSceneOf(seed: number): Scene | undefined {
  if (seed % EXACT_EVERY === 13) return SCENES[Math.floor(seed / EXACT_EVERY) % SCENES.length];
  return seed % 100 === 99 ? READ_DURING_WRITE : undefined;
}

const READ_DURING_WRITE = scene(
  () => ({ r: 1, w: 3 }),
  1,
  (script, random) => {
    const [a, b] = script.nodes;
    script.send(10, 'put', a);
    script.send(500, 'put', a);
    script.send(502 + random.integer(0, 3), 'get', b, 'ben');
  },
);

const CLOCKWISE_NODES = `function preferenceList(ring, keyToken, n) {
  const start = Math.max(0, ring.findIndex(({ token }) => token >= keyToken));
  const nodes = ring.map((_, i) => ring[(start + i) % ring.length].node);
  return [...new Set(nodes)].slice(0, n);
}`;

const KEEP_ONE_SIBLING = `function reconcile(local, incoming) {
  const all = [...local.siblings, ...incoming.siblings];
  return all.sort((a, b) => a.node.localeCompare(b.node) || b.counter - a.counter).slice(0, 1);
}`;

const SCENES: readonly Scene[] = [
  // The page is reloaded during a partition.
  {
    ...scene(
      (random) => ({ w: 1, conflicts: pick(random, ['siblings', 'last-write-wins']) }),
      1,
      (script) => {
        const [a, b] = script.nodes;
        script.isolate(a, 1, 2000);
        script.send(10, 'put', a);
        script.send(300, 'put', b, 'ben');
        script.send(999, 'put', b);
        script.send(1500, 'get', b);
        script.send(4000, 'get', a);
      },
    ),
    reloadAt: 1_000_000,
  },

  // The claimant is down, and a node is asked for more removals than it can hold.
  scene(
    () => ({ nodes: 38, tokensPerNode: 1, antiEntropy: false, gossipIntervalMs: 2000, suspectAfterMs: 20_000 }),
    1,
    (script) => {
      const [claimant, , ...others] = script.context.nodes;
      if (claimant !== undefined) script.apply(1, 'Kill', claimant);
      script.apply(100, 'RemoveNode', ...others.slice(0, 33));
    },
  ),

  // A cp cluster loses the disks of a majority, and its register starts again.
  scene(
    () => ({ consistency: 'cp' }),
    1,
    (script) => {
      const [a, b] = script.nodes;
      script.send(10, 'put', a);
      script.send(300, 'get', b);
      script.apply(1000, 'Wipe', ...script.nodes);
      script.send(4000, 'get', b);
    },
  ),

  // Nodes of a cp cluster are abandoned, and one of them returns.
  scene(
    () => ({ consistency: 'cp', nodes: 5 }),
    6,
    (script) => {
      const [a, b, c] = script.nodes;
      script.send(10, 'put', c);
      script.apply(300, 'Kill', a, b);
      script.apply(400, 'RemoveNode', a, b);
      script.apply(1000, 'RemoveNode', a, b);
      script.apply(4500, 'Start', a);
    },
  ),

  // The run ends while a read repair is on its way.
  scene(
    () => ({ antiEntropy: false, hintedHandoff: false, link: { latency: { minMs: 20, maxMs: 20 } } }),
    1,
    (script) => {
      const [a, b] = script.nodes;
      script.isolate(a, 1, 300);
      script.send(10, 'put', b);
      script.send(5945, 'get', b);
    },
  ),

  // Under traffic, writes reach only one side of a partition, and each read asks one replica.
  scene(
    () => ({ r: 1, w: 3 }),
    1,
    (script) => {
      script.isolate(script.nodes[0], 1, 3000);
      const plan = { ...RETRYING_LOAD, reads: 0.7, perSecond: 12, timeoutMs: 400, retries: 0 };
      script.steps.push(step(2000, { kind: 'Load', plan }));
    },
  ),

  // A wiped node is repaired by a replica that has missed the latest write.
  scene(
    () => ({ w: 1 }),
    1,
    (script) => {
      const [a, b] = script.nodes;
      script.send(10, 'put', a);
      script.isolate(a, 300, 4000);
      script.send(400, 'put', a);
      script.apply(700, 'Wipe', b);
    },
  ),

  // A student's function chooses the replicas.
  scene(
    () => ({ nodes: 5, antiEntropy: false, customFunction: { name: 'preferenceList', source: CLOCKWISE_NODES } }),
    1,
    (script) => {
      const [a, b] = script.nodes;
      script.send(10, 'put', a);
      script.send(500, 'get', b);
    },
  ),

  // A student's function drops one of two concurrent writes.
  scene(
    () => ({ w: 1, customFunction: { name: 'reconcile', source: KEEP_ONE_SIBLING } }),
    1,
    (script) => {
      const [a, b, c] = script.nodes;
      script.isolate(a, 1, 600);
      script.send(10, 'put', a);
      script.send(300, 'put', b, 'ben');
      script.send(3000, 'get', c);
    },
  ),
];
