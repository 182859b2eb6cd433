// Generates fault episodes. Each starts at a random time, often just after a request, and has a random duration.
import { type NodeId, nodeId } from '#base/ids.ts';
import { logUniform, pick, type RandomStream } from '#base/random.ts';
import type { NodeSettings, Settings } from '#store/protocol/settings.ts';
import type { DiskFault } from '#store/storage/disk/faulty-disk.ts';
import { LOG_END } from '#store/storage/format/integrity-records.ts';
import type { Command, Link } from '../cluster/conductor/commands/command';
import type { LinkSettings } from '../cluster/wire/link';
import type { Feature, Features } from './features';
import type { PlanStep } from './plan';
import { linkResetCommands } from './restore-links';

const MAX_EPISODES = 12;

export interface GeneratorContext {
  readonly random: RandomStream;
  readonly settings: Settings;
  readonly mayLose: readonly NodeId[];
  readonly endUs: number;
  /** The request times, around which faults are concentrated. */
  readonly busyAt: readonly number[];
  /** The nodes that the plan adds, in time order. */
  readonly joins: readonly PlannedJoin[];
}

export interface PlannedJoin {
  readonly at: number;
  readonly member: NodeSettings;
}

/**
 * Returns the context for a fault at `time`. Its settings list the nodes that have joined by then too. Removed nodes
 * stay listed, because they run until they have handed off their data.
 */
export function contextAt(context: GeneratorContext, time: number): GeneratorContext {
  const { settings, joins, mayLose } = context;
  const nodes = [...settings.nodes, ...joins.flatMap(({ at, member }) => (at <= time ? member : []))];
  const present = mayLose.filter((node) => nodes.some(({ id }) => id === node));
  return { ...context, settings: { ...settings, nodes }, mayLose: present };
}

interface Episode {
  readonly scene: GeneratorContext;
  readonly from: number;
  readonly to: number;
}

type EpisodeGenerator = (episode: Episode) => PlanStep[];

export function generateFaults(scene: GeneratorContext, features: Features): PlanStep[] {
  const steps: PlanStep[] = [];
  const { random, settings, endUs } = scene;
  const maxCount = Math.min(MAX_EPISODES, 2 + Math.floor(endUs / (settings.suspectAfterMs * 2000)));
  for (const feature of features) {
    const generate = EPISODES[feature];
    if (generate === undefined) continue;
    const count = feature === 'die-twice' || feature === 'forget-promise' ? 1 : random.integer(1, maxCount);
    for (let i = 0; i < count; i++) {
      const from = randomFaultTime(scene);
      const to = from + logUniform(random, 1000, 4000 * settings.suspectAfterMs);
      steps.push(...generate({ scene: contextAt(scene, from), from, to }));
    }
  }
  return steps;
}

/** Generates faults in which the browser closes or blocks a database connection. Uses a separate random stream. */
export function generateConnectionFaults(scene: GeneratorContext): PlanStep[] {
  const { random, settings } = scene;
  if (!random.chance(0.2)) return [];
  return Array.from({ length: random.integer(1, 4) }).flatMap(() => {
    const from = randomFaultTime(scene);
    const node = randomNode(contextAt(scene, from));
    const to = from + logUniform(random, 1000, 4000 * settings.suspectAfterMs);
    const start = stepAt(to, { kind: 'Start', node });
    if (random.chance(0.5)) return [{ at: from, node, disk: { kind: 'Disconnect' } }, start];
    const refused = stepAt(random.integer(from, to), { kind: 'Start', node });
    return [stepAt(from, { kind: 'Kill', node }), { at: from, node, disk: { kind: 'RefuseOpen' } }, refused, start];
  });
}

// Picks a fault's start time. Half of the time it is within a few round trips after a request.
export function randomFaultTime({ random, settings, endUs, busyAt }: GeneratorContext): number {
  if (busyAt.length === 0 || random.chance(0.5)) return random.integer(0, endUs);
  return pick(random, busyAt) + random.integer(0, 4000 * settings.replicaTimeoutMs);
}

export const stepAt = (time: number, command: Command): PlanStep => ({ at: time, command });
const randomNode = ({ random, settings }: GeneratorContext): NodeId => pick(random, settings.nodes).id;

const EPISODES: { readonly [Name in Feature]?: EpisodeGenerator } = {
  kill: ({ scene, from, to }) => killAndStart(randomNode(scene), from, to),
  'crash-loop': ({ scene, from, to }) => {
    const node = randomNode(scene);
    const times = Array.from({ length: scene.random.integer(2, 8) }, () => scene.random.integer(from, to)).sort(
      (a, b) => a - b,
    );
    return times.flatMap((time) => killAndStart(node, time, time + scene.random.integer(0, 20_000)));
  },
  'kill-all': ({ scene, from, to }) =>
    scene.settings.nodes.flatMap(({ id }) => killAndStart(id, from, scene.random.integer(from, to))),
  pause: ({ scene, from, to }) => {
    const node = randomNode(scene);
    return [stepAt(from, { kind: 'PauseNode', node }), stepAt(to, { kind: 'ResumeNode', node })];
  },
  wipe: ({ scene, from, to }) => {
    const { random, mayLose } = scene;
    if (mayLose.length === 0) return [];
    const node = pick(random, mayLose);
    const wipe = stepAt(from, { kind: 'Wipe', node });
    return random.chance(0.5)
      ? [wipe]
      : [stepAt(from, { kind: 'Kill', node }), wipe, stepAt(to, { kind: 'Start', node })];
  },
  cut: ({ scene, from, to }) => cutBetween(splitIntoTwoGroups(scene), from, to, true),
  'one-way': ({ scene, from, to }) => cutBetween(splitIntoTwoGroups(scene), from, to, false),
  isolate: ({ scene, from, to }) => {
    const node = randomNode(scene);
    const others = scene.settings.nodes.map(({ id }) => id).filter((id) => id !== node);
    return cutBetween([[node], others], from, to, scene.random.chance(0.7));
  },
  // Two halves of the cluster that are connected only through one node.
  bridge: ({ scene, from, to }) => {
    const [bridge, ...rest] = scene.random.sample(scene.settings.nodes, scene.settings.nodes.length);
    const ids = rest.map(({ id }) => id);
    const half = Math.floor(ids.length / 2);
    return bridge === undefined ? [] : cutBetween([ids.slice(0, half), ids.slice(half)], from, to, true);
  },
  flap: ({ scene, from, to }) => {
    const groups = splitIntoTwoGroups(scene);
    const steps: PlanStep[] = [];
    const period = Math.max(1000, Math.floor((to - from) / scene.random.integer(2, 8)));
    for (let time = from; time < to; time += period) {
      steps.push(...cutBetween(groups, time, time + scene.random.integer(1, period), true));
    }
    return steps;
  },
  loss: (episode) => degradeLinks(episode, { loss: episode.scene.random.integer(5, 60) / 100 }),
  duplicate: (episode) => degradeLinks(episode, { duplicate: episode.scene.random.integer(10, 80) / 100 }),
  reorder: (episode) =>
    degradeLinks(episode, { maxMs: episode.scene.random.integer(1, 3) * episode.scene.settings.replicaTimeoutMs }),
  spike: (episode) =>
    degradeLinks(episode, { minMs: episode.scene.settings.replicaTimeoutMs * episode.scene.random.integer(1, 4) }),
  clog: (episode) => degradeLinks(episode, { minMs: (episode.to - episode.from) / 1000 }),
  clock: ({ scene, from, to }) => {
    const { random } = scene;
    const node = randomNode(scene);
    const offsetMs = random.chance(0.8) ? random.integer(-20_000, 20_000) : undefined;
    const driftPpm = random.chance(0.5) ? random.integer(-200_000, 200_000) : undefined;
    const changes = [stepAt(from, { kind: 'SetClock', node, offsetMs, driftPpm })];
    return random.chance(0.5)
      ? changes
      : [...changes, stepAt(to, { kind: 'SetClock', node, offsetMs: 0, driftPpm: 0 })];
  },
  'slow-disk': ({ scene, from, to }) => {
    const node = randomNode(scene);
    const maxMs = scene.settings.replicaTimeoutMs * scene.random.integer(1, 3);
    return [
      stepAt(from, { kind: 'SetDisk', node, latency: { minMs: scene.settings.disk.minMs, maxMs } }),
      stepAt(to, { kind: 'SetDisk', node, latency: scene.settings.disk }),
    ];
  },
  'fail-commit': (episode) => failDisk(episode, { kind: 'FailCommit' }),
  'tear-commit': (episode) =>
    failDisk(episode, { kind: 'TearCommit', share: episode.scene.random.integer(0, 100) / 100 }),
  'fail-read': (episode) => failDisk(episode, { kind: 'FailRead' }),
  'full-disk': ({ scene, from, to }) => {
    const node = randomNode(scene);
    return [
      { at: from, node, disk: { kind: 'Full' } },
      { at: to, node, disk: { kind: 'ClearFaults' } },
      stepAt(to, { kind: 'Start', node }),
    ];
  },
  'read-only': fillDisks,
  'die-twice': ({ scene, from }) => crashTwice(scene, from),
  rot: corruptHintHolder,
  'rot-and-wipe': corruptAndWipe,
  'forget-promise': ({ scene, from }) => wipeVoterAfterPromise(scene, from),
  'damage-table': (episode) => damageStore(episode, 'sst'),
  'damage-log': (episode) =>
    episode.scene.random.chance(0.15)
      ? damageLogEnd(episode)
      : damageStore(episode, episode.scene.random.chance(0.7) ? 'wal' : 'manifest'),
};

export const killAndStart = (node: NodeId, from: number, to: number): PlanStep[] => [
  stepAt(from, { kind: 'Kill', node }),
  stepAt(to, { kind: 'Start', node }),
];

// Crashes a node twice during a partition, so that the two sides mark different incarnations of it down.
function crashTwice(scene: GeneratorContext, wanted: number): PlanStep[] {
  const { random, settings, endUs } = scene;
  const [victim, ...others] = random.sample(settings.nodes, settings.nodes.length).map(({ id }) => id);
  if (victim === undefined) return [];
  const size = random.integer(1, others.length - 1);
  const farSide = others.slice(0, size);
  const nearSide = [...others.slice(size), victim];
  // Each gap is long enough to detect a failure or spread a heartbeat. The episode ends before faults are healed.
  const randomPauseUs = (): number => 1000 * settings.suspectAfterMs * random.integer(2, 3);
  const from = Math.max(0, Math.min(wanted, endUs - 12_000 * settings.suspectAfterMs));
  const back = from + randomPauseUs();
  const again = back + randomPauseUs();
  const healed = again + randomPauseUs();
  return [
    ...cutBetween([farSide, nearSide], from, healed, true),
    ...killAndStart(victim, from, back),
    ...killAndStart(victim, again, healed + randomPauseUs()),
  ];
}

// Tests that a vote in a claimant election stops counting once the voter loses its disk. A wiped candidate repeatedly
// starts elections but can reach only one voter. That voter promises its vote, is wiped too, and then recovers its
// right to vote from the other nodes.
function wipeVoterAfterPromise({ random, settings, endUs, mayLose }: GeneratorContext, wanted: number): PlanStep[] {
  const [candidate, voter] = random.sample(mayLose, Math.min(2, mayLose.length));
  if (candidate === undefined || voter === undefined || settings.nodes.length < 5) return [];
  const [first, ...others] = settings.nodes.map(({ id }) => id).filter((id) => id !== candidate && id !== voter);
  if (first === undefined) return [];
  const round = 1000 * (settings.gossipIntervalMs + settings.replicaTimeoutMs);
  const from = Math.max(0, Math.min(wanted, endUs - 14 * round));
  const restarts = [1, 2, 3].flatMap((i) => killAndStart(candidate, from + 2 * i * round, from + 2 * i * round + 1000));
  return [
    ...cutBetween([[candidate], [first]], from, from + 12 * round, true),
    ...cutBetween([[candidate], others], from, from + 14 * round, true),
    stepAt(from, { kind: 'Wipe', node: candidate }),
    ...restarts,
    stepAt(from + 8 * round, { kind: 'Wipe', node: voter }),
    // This cut keeps the candidate from learning the new ring and starting over.
    ...cutBetween([[candidate], [voter]], from + 8 * round, from + 14 * round, true),
  ];
}

// Fills the disks of some nodes, including nodes that join later. Some restart before space is freed.
function fillDisks({ scene, from, to }: Episode): PlanStep[] {
  const { random, settings, mayLose } = scene;
  const joiningNodes = [1, 2].map((n) => nodeId(`n${settings.nodes.length + n}`));
  const hosts = [...settings.nodes.map(({ id }) => id), ...joiningNodes];
  const maxCount = random.chance(0.2) ? hosts.length : 3;
  return random.sample(hosts, random.integer(1, Math.min(maxCount, hosts.length))).flatMap((node) => {
    const since = from + random.integer(0, 20_000);
    const until = random.integer(since, Math.max(since, to));
    const again = random.integer(since, until);
    const isWiped = mayLose.includes(node) && random.chance(0.2);
    // Sometimes isolate the node until it is marked down, then reconnect it while its disk is still full.
    const isAlone = random.chance(0.2);
    const healed = since + 3000 * settings.suspectAfterMs;
    const others = settings.nodes.map(({ id }) => id).filter((id) => id !== node);
    return [
      ...(isAlone ? cutBetween([[node], others], since, healed, true) : []),
      { at: since, node, disk: { kind: 'Full' } },
      ...(isWiped ? [stepAt(since, { kind: 'Kill', node }), stepAt(since, { kind: 'Wipe', node })] : []),
      ...(isWiped || random.chance(0.7) ? killAndStart(node, since, since) : []),
      ...(random.chance(0.3) ? killAndStart(node, again, again + random.integer(0, 20_000)) : []),
      {
        at: isAlone ? Math.max(until, healed + 2000 * settings.suspectAfterMs) : until,
        node,
        disk: { kind: 'ClearFaults' },
      },
    ];
  });
}

// Corrupts many SSTable blocks on a node that has a cold cache and holds hints for a dead peer.
function corruptHintHolder({ scene, from, to }: Episode): PlanStep[] {
  const { random, settings, mayLose } = scene;
  if (mayLose.length === 0) return [];
  const node = pick(random, mayLose);
  const owner = pick(
    random,
    settings.nodes.filter(({ id }) => id !== node),
  ).id;
  const cold = random.integer(from, to);
  const places = Array.from({ length: random.integer(4, 20) }, () => damageStep(random, node, 'sst', to));
  return [
    stepAt(from, { kind: 'Kill', node: owner }),
    ...killAndStart(node, cold, cold),
    ...places,
    stepAt(to, { kind: 'Start', node: owner }),
  ];
}

// Corrupts many SSTable blocks on a running node, then wipes another node that must rebuild from it.
function corruptAndWipe({ scene, from, to }: Episode): PlanStep[] {
  const { random, mayLose } = scene;
  const [corrupted, lost] = random.sample(mayLose, Math.min(2, mayLose.length));
  if (corrupted === undefined) return [];
  const places = Array.from({ length: random.integer(10, 40) }, () => damageStep(random, corrupted, 'sst', from));
  return [...places, ...(lost === undefined ? [] : [stepAt(random.integer(from, to), { kind: 'Wipe', node: lost })])];
}

function splitIntoTwoGroups({ random, settings }: GeneratorContext): [NodeId[], NodeId[]] {
  const ids = random.sample(settings.nodes, settings.nodes.length).map(({ id }) => id);
  const size = random.integer(1, ids.length - 1);
  return [ids.slice(0, size), ids.slice(size)];
}

export function cutBetween(
  [here, there]: readonly [readonly NodeId[], readonly NodeId[]],
  from: number,
  to: number,
  bothWays: boolean,
): PlanStep[] {
  const links = bothWays ? twoWayLinks(here, there) : here.flatMap((a) => there.map((b) => ({ from: a, to: b })));
  return [stepAt(from, { kind: 'Cut', links }), stepAt(to, { kind: 'Heal', links })];
}

export const twoWayLinks = (here: readonly NodeId[], there: readonly NodeId[]): Link[] =>
  here.flatMap((a) =>
    there.flatMap((b) => [
      { from: a, to: b },
      { from: b, to: a },
    ]),
  );

interface LinkDegradation {
  readonly minMs?: number;
  readonly maxMs?: number;
  readonly loss?: number;
  readonly duplicate?: number;
}

// Degrades one link, the links of one node, or all links.
function degradeLinks({ scene, from, to }: Episode, degradation: LinkDegradation): PlanStep[] {
  const { random, settings } = scene;
  const all = settings.nodes.flatMap((a) =>
    settings.nodes.flatMap((b): Link[] => (a.id === b.id ? [] : [{ from: a.id, to: b.id }])),
  );
  const node = randomNode(scene);
  const links = pick(random, [
    [pick(random, all)],
    all.filter((link) => link.from === node),
    all.filter((link) => link.from === node || link.to === node),
    all,
  ]);
  const { latency } = settings.link;
  const minMs = Math.max(latency.minMs, degradation.minMs ?? latency.minMs);
  const changed: LinkSettings = {
    latency: { minMs, maxMs: Math.max(minMs, degradation.maxMs ?? latency.maxMs) },
    loss: degradation.loss ?? settings.link.loss,
    duplicate: degradation.duplicate ?? settings.link.duplicate,
  };
  return [
    stepAt(from, { kind: 'SetLink', links, settings: changed }),
    ...linkResetCommands(settings, links).map((command) => stepAt(to, command)),
  ];
}

// Injects a disk fault that crashes the node, and restarts the node at the end of the episode.
function failDisk({ scene, from, to }: Episode, disk: DiskFault): PlanStep[] {
  const node = randomNode(scene);
  return [{ at: from, node, disk }, stepAt(to, { kind: 'Start', node })];
}

function damageStore({ scene, from, to }: Episode, store: 'sst' | 'wal' | 'manifest'): PlanStep[] {
  const { random, mayLose } = scene;
  if (mayLose.length === 0) return [];
  const node = pick(random, mayLose);
  const damaged = damageStep(random, node, store, from);
  // Half of the time a restart exposes the damage; otherwise a later read does.
  return [damaged, ...(random.chance(0.5) ? killAndStart(node, from, to) : [])];
}

function damageLogEnd({ scene, from, to }: Episode): PlanStep[] {
  const { random, mayLose } = scene;
  if (mayLose.length === 0) return [];
  const node = pick(random, mayLose);
  const offset = random.integer(0, 9999) / 10_000;
  return [{ at: from, node, disk: { kind: 'DamageMeta', name: LOG_END, offset } }, ...killAndStart(node, from, to)];
}

function damageStep(random: RandomStream, node: NodeId, store: 'sst' | 'wal' | 'manifest', time: number): PlanStep {
  const how = pick(random, ['flipped', 'truncated', 'missing', 'swapped'] as const);
  const randomFraction = (): number => random.integer(0, 9999) / 10_000;
  return { at: time, node, disk: { kind: 'Damage', store, how, chunk: randomFraction(), offset: randomFraction() } };
}
