// Spreads a generated cluster over datacenters, and generates faults that affect a whole datacenter.
import { logUniform, pick, type RandomStream } from '#base/random.ts';
import type { Settings, SettingsInput } from '#store/protocol/settings.ts';
import { contextAt, cutBetween, type GeneratorContext, killAndStart, randomFaultTime } from './generate-faults';
import type { PlanStep } from './plan';

/** The settings that a generated topology replaces. If the user sets any of them, no topology is generated. */
const TOPOLOGY_SETTINGS = ['nodes', 'n', 'r', 'w', 'replicaTimeoutMs', 'requestTimeoutMs'] as const;

/** With probability 2/3, returns settings that spread the nodes over two or three datacenters. */
export function generateDatacenters(
  random: RandomStream,
  settings: Settings,
  given: SettingsInput = {},
): SettingsInput {
  if (TOPOLOGY_SETTINGS.some((name) => name in given) || random.chance(1 / 3)) return {};
  const names = ['east', 'west', 'north'].slice(0, random.chance(0.7) ? 2 : 3);
  const nodes = settings.nodes.map((node, i) => ({ ...node, dc: names[i] ?? pick(random, names) }));
  const sizeOf = (name: string): number => nodes.filter(({ dc }) => dc === name).length;
  const replicas = names.map((name) => [name, random.integer(1, Math.min(3, sizeOf(name)))] as const);
  const n = replicas.reduce((sum, [, count]) => sum + count, 0);
  const extraMs = pick(random, [2, 20, 80]);
  const { minMs, maxMs } = settings.link.latency;
  const replicaTimeoutMs = settings.replicaTimeoutMs + 3 * extraMs;
  return {
    nodes,
    n,
    r: random.integer(1, n),
    w: random.integer(1, n),
    replicasPerDc: Object.fromEntries(replicas),
    interDcLink: { latency: { minMs: minMs + extraMs, maxMs: maxMs + extraMs } },
    replicaTimeoutMs,
    requestTimeoutMs: replicaTimeoutMs * random.integer(2, 6),
    suspectAfterMs: settings.suspectAfterMs + 4 * extraMs,
    antiEntropyIntervalMs: settings.antiEntropyIntervalMs + 2 * extraMs * nodes.length,
  };
}

/** For half of the clusters with datacenters, gives some pairs their own link, at most as slow as `interDcLink`. */
export function generateDcLinks(random: RandomStream, { replicasPerDc = {}, interDcLink }: Settings): SettingsInput {
  if (interDcLink === undefined || random.chance(0.5)) return {};

  const names = Object.keys(replicasPerDc);
  const pairs = names.flatMap((a, i) => names.slice(0, i).map((b) => [a, b] as const));
  const dcLinks = random.sample(pairs, Math.max(1, random.integer(0, pairs.length))).map((between) => {
    // The smallest factor can make a link faster than those within a datacenter, which shortens the lookahead.
    const factor = pick(random, [0.02, 0.25, 0.5, 1]);
    const { minMs, maxMs } = interDcLink.latency;
    const latency = { minMs: Math.max(0.1, minMs * factor), maxMs: Math.max(0.1, maxMs * factor) };
    return { between, latency, ...(random.chance(0.2) ? { duplicate: 0.05 } : {}) };
  });

  return { dcLinks };
}

/** Kills or isolates whole datacenters for random periods. */
export function generateDatacenterFaults(context: GeneratorContext): PlanStep[] {
  const { random, settings } = context;
  const names = Object.keys(settings.replicasPerDc ?? {});
  if (names.length === 0) return [];
  return Array.from({ length: random.integer(1, 3) }).flatMap(() => {
    const name = pick(random, names);
    const start = randomFaultTime(context);
    const { nodes } = contextAt(context, start).settings;
    const inside = nodes.flatMap(({ id, dc }) => (dc === name ? id : []));
    const outside = nodes.flatMap(({ id, dc }) => (dc === name ? [] : id));
    const end = start + logUniform(random, 100 * settings.suspectAfterMs, 4000 * settings.suspectAfterMs);
    if (random.chance(0.5)) return inside.flatMap((node) => killAndStart(node, start, end));
    return cutBetween([inside, outside], start, end, true);
  });
}
