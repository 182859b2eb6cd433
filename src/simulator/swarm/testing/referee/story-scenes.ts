// Scenes for what random steps seldom reach, such as a resurrection.
import { type NodeId, requestId } from '#base/ids.ts';
import { pick, type RandomStream } from '#base/random.ts';
import { CAUSE_SCENES } from './cause-scenes';
import { homeReplicasOf, type Scene, scene } from './scene';
import { cut, linksBetween, step } from './story-faults';

const TWO_REGIONS = {
  nodes: ['east', 'west', 'east', 'west'].map((dc, i) => ({ id: `n${i + 1}`, dc })),
  replicasPerDc: { east: 2, west: 2 },
};

export function sceneOf(seed: number, random: RandomStream): Scene | undefined {
  if (seed % 3 === 0) return pick(random, SCENES);
  if (seed % 5 === 2) return pick(random, CAUSE_SCENES);
  return seed % 10 === 1 ? pick(random, DELICATE_SCENES) : undefined;
}

const SCENES: readonly Scene[] = [
  // A node or region misses a delete for longer than the grace period.
  scene(
    (random) => ({
      tombstoneReap: 'grace-only',
      tombstoneGraceMs: 300,
      requestTimeoutMs: 250,
      hintedHandoff: false,
      ...(random.chance(0.3) && TWO_REGIONS),
    }),
    12,
    (script) => {
      const [a, ...others] = script.nodes;
      const dcOf = (id: NodeId) => script.context.settings.nodes.find((node) => node.id === id)?.dc ?? id;
      const via = others.find((node) => dcOf(node) !== dcOf(a)) as NodeId;
      script.send(10, 'put', via);
      const away = script.nodes.filter((node) => dcOf(node) === dcOf(a));
      script.steps.push(...cut(linksBetween(away, script.nodes), 300_000, 3_500_000));
      script.send(400, 'delete', via);
      script.send(5200, 'get', a);
    },
  ),

  // Every copy is wiped, and a backup brings the writes back.
  scene(
    (random) => ({ consistency: pick(random, ['ap', 'ap', 'cp']) }),
    12,
    (script) => {
      const [a, b] = script.nodes;
      script.send(10, 'put', a);
      script.steps.push({ at: 500_000, node: a, backup: 'take' }, { at: 2_500_000, node: a, backup: 'put back' });
      script.apply(1000, 'Wipe', ...script.nodes);
      script.send(1500, 'get', b);
      script.send(2000, 'put', b, 'ben');
      script.send(4000, 'get', b);
    },
  ),

  // The coordinator's replies to the entry node are lost, so the write is forwarded again.
  scene(
    () => ({ nodes: 5, r: 3 }),
    1,
    (script, random) => {
      const [a, b, c] = script.nodes;
      script.steps.push(
        ...cut(
          [b, c].map((from) => ({ from, to: a })),
          1000,
          400_000,
        ),
      );
      script.send(10, 'put', a);
      if (random.chance(0.7)) script.send(300, pick(random, ['put', 'delete']), a);
      script.send(2000, 'get', c, 'ben');
    },
  ),

  // A write reaches one replica only, and reads of one replica take turns.
  scene(
    () => ({ r: 1, w: 3, readRepair: false, antiEntropy: false }),
    1,
    (script) => {
      const [a, b] = script.nodes;
      script.isolate(a, 1, 600);
      script.send(10, 'put', a);
      script.send(700, 'get', a);
      script.send(900, 'get', b);
    },
  ),

  // A replica misses an acknowledged write, and a read asks only that one.
  scene(
    (random) => ({ nodes: pick(random, [3, 5]), r: 1, w: pick(random, [1, 2]), antiEntropy: false }),
    1,
    (script) => {
      const [a, b] = script.nodes;
      script.isolate(a, 1, 600);
      script.send(10, 'put', b);
      script.send(500, 'get', a);
      script.send(700, 'get', a);
    },
  ),

  // Both sides of a partition write, and one has a wrong clock.
  scene(
    (random) => ({ w: 1, r: 3, conflicts: pick(random, ['merge', 'last-write-wins']) }),
    1,
    (script, random) => {
      const [a, b] = script.nodes;
      script.steps.push(step(1, { kind: 'SetClock', node: a, offsetMs: 3000, driftPpm: 0 }));
      script.isolate(a, 200, 900);
      script.send(300, 'put', a);
      script.send(600, 'put', b, 'ben', pick(random, ['ann', 'ben']));
      script.send(1000, 'get', b);
    },
  ),

  // Hints pile up, and their holders lose them.
  scene(
    (random) => ({ nodes: 4, hintLimit: pick(random, [1, 1, 100]), hintWindowMs: pick(random, [500, 60_000]) }),
    6,
    (script, random) => {
      const [a, b, ...others] = script.nodes;
      script.apply(1, 'Kill', a);
      script.send(10, 'put', b);
      if (random.chance(0.6)) script.apply(1500, 'Wipe', b, ...others.slice(1));
      else script.apply(400, 'Start', a);
      if (random.chance(0.5))
        script.steps.push(step(2_000_000, { kind: 'Load', plan: { ...RETRYING_LOAD, keys: 4, retries: 0 } }));
    },
  ),

  // Clients retry while a node is paused. It handles their first attempts when it resumes.
  ...(['cp', 'last-write-wins', 'siblings'] as const).map((mode) =>
    scene(
      () => (mode === 'cp' ? { nodes: 5, consistency: mode } : { nodes: 5, conflicts: mode }),
      1,
      (script, random) => {
        const reads = pick(random, [0, 0.6, 0.6]);
        const failover = random.chance(0.3) && { failover: true as const };
        script.steps.push(
          step(1000, {
            kind: 'Load',
            plan: { ...RETRYING_LOAD, ...failover, reads, blind: mode !== 'siblings' && random.chance(0.7) },
          }),
        );
        script.apply(random.integer(200, 600), 'PauseNode', script.nodes[0]);
        script.apply(random.integer(2000, 3000), 'ResumeNode', script.nodes[0]);
      },
    ),
  ),

  // More nodes are removed than the cluster can do without.
  scene(
    (random) => ({
      nodes: pick(random, [4, 5]),
      w: 1,
      r: 1,
      ...(random.chance(0.4) && { consistency: 'cp', r: 2, w: 2 }),
    }),
    6,
    (script, random) => {
      const [a, b, c] = script.nodes;
      script.send(10, 'put', a);
      script.apply(300, 'Kill', a, ...(random.chance(0.5) ? [b] : []));
      script.apply(400, 'RemoveNode', a);
      script.apply(401, 'RemoveNode', b);
      script.apply(2000, 'RemoveNode', a);
      script.apply(3500, 'Start', a);
      script.send(4000, 'get', c);
    },
  ),

  // A node stops in the middle of a Merkle comparison.
  scene(
    () => ({ antiEntropyIntervalMs: 200, readRepair: false, merkleBuckets: 1024 }),
    1,
    (script, random) => {
      const [a, b] = script.nodes;
      script.isolate(a, 1, 400);
      script.send(10, 'put', b);
      script.isolate(a, random.integer(550, 700), 2000);
    },
  ),
];

/** These reach their aim only with some nodes and times, so they get seeds of their own. */
const DELICATE_SCENES: readonly Scene[] = [
  // The entry node hears nothing from the first coordinator of a write, so a second one makes a version too.
  ...[false, true].map((isOverwritten) =>
    scene(
      () => ({ nodes: 4, r: 3, w: 1, readRepair: false, antiEntropy: false }),
      1,
      (script) => {
        const { nodes } = script;
        const [first, ...others] = homeReplicasOf(script.context, 'k1');
        const entry = nodes.find((node) => node !== first && !others.includes(node)) as NodeId;
        script.steps.push(...cut(linksBetween([first as NodeId], nodes, false), 1000, 600_000));
        script.send(10, 'put', entry);
        if (isOverwritten) script.send(400, 'put', others[0] as NodeId);
        script.send(2500, 'get', entry, 'ben');
      },
    ),
  ),

  // A region's clients fail over to another.
  scene(
    () => TWO_REGIONS,
    1,
    (script, random) => {
      const quorum = { r: 'local_quorum', w: 'local_quorum' } as const;
      script.steps.push(
        step(1000, { kind: 'Load', plan: { ...RETRYING_LOAD, timeoutMs: 400, failover: true, dc: ['west'], quorum } }),
      );
      const west = script.context.settings.nodes.flatMap(({ id, dc }) => (dc === 'west' ? id : []));
      script.apply(random.integer(200, 900), 'Kill', ...west);
      for (const node of west) script.apply(random.integer(1500, 3000), 'Start', node);
    },
  ),

  // Under traffic, a fallback reaches its limit of hints.
  scene(
    () => ({ nodes: 4, hintLimit: 1 }),
    1,
    (script) => {
      script.apply(1, 'Kill', script.nodes[0]);
      script.steps.push(
        step(2000, {
          kind: 'Load',
          plan: { ...RETRYING_LOAD, blind: false, keys: 6, failover: true, durationMs: 2000 },
        }),
      );
    },
  ),

  // A removed node returns after its data has become too old to hand off.
  scene(
    () => ({ nodes: 4, tombstoneGraceMs: 300, requestTimeoutMs: 250 }),
    6,
    (script) => {
      const [a, b] = script.nodes;
      script.send(10, 'put', b);
      script.apply(200, 'Kill', a);
      script.apply(210, 'RemoveNode', a);
      script.apply(4500, 'Start', a);
    },
  ),
];

export const RETRYING_LOAD = {
  load: requestId('load1'),
  clients: undefined,
  perSecond: 7,
  durationMs: 3600,
  reads: 0,
  blind: true,
  keys: 1,
  prefix: 'k',
  skew: 'uniform',
  valueBytes: 24,
  via: undefined,
  trace: 'all',
  timeoutMs: 80,
  retries: 3,
} as const;
