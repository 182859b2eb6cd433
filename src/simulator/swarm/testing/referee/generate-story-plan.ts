// Generates a short plan like those that people play: a few requests by hand or some traffic, and a few faults that
// last long enough to be noticed. The story summarises a crowd of requests, so the swarm's usual plans show little of it.
import { requestId } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { LoadPlan } from '#simulator/cluster/wire/load.ts';
import type { QuorumOptions } from '#store/protocol/quorum-levels.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { valueFrom } from '#store/protocol/value.ts';
import { withOperations } from '../../generate-operations';
import type { Plan, PlanStep } from '../../plan';
import { exactSceneOf } from './exact-scenes';
import { CLIENTS, type Context, FAULTS, REGION_FAULTS, RING_CHANGES, SECOND_US, step } from './story-faults';
import { sceneOf } from './story-scenes';

/** Requests and faults begin within this time. */
const ACTIVE_US = 4 * SECOND_US;
/** One plan in this many has a large cluster, whose story follows the news of a failure. */
const LARGE_EVERY = 130;
const LARGE_NODES = 66;
/** One plan in this many changes the ring while a fault lasts, also in a cluster with regions. */
const OVERLAP_EVERY = 8;
/** The most flushes, compactions and repairs in one plan. */
const MAX_OPERATIONS = 8;

export function generateStoryPlan(seed: number): Plan {
  const random = randomStream(seed, 'story plan');
  const isLarge = seed % LARGE_EVERY === 0;
  const exact = exactSceneOf(seed);
  const scene = isLarge ? undefined : (exact ?? sceneOf(seed, random));
  const config = {
    ...QUICK_GOSSIP,
    ...(isLarge ? { nodes: LARGE_NODES, antiEntropy: false } : (scene?.config(random) ?? generateConfig(random))),
  };
  const settings = settingsFrom(config);
  const nodes = settings.nodes.map(({ id }) => id);
  const context = { random, settings, nodes, regions: Object.keys(settings.replicasPerDc ?? {}) };

  const steps = isLarge ? random.sample(nodes, 2).map((node) => step(SECOND_US / 2, { kind: 'Kill', node })) : [];
  if (scene !== undefined)
    steps.push(...scene.steps(context), ...(!exact && random.chance(0.3) ? faults(context) : []));
  else if (!isLarge) {
    const hasTraffic = random.chance(settings.serviceRate === null ? 0.45 : 0.8);
    steps.push(...(hasTraffic ? traffic(context) : []), ...requests(context, hasTraffic ? 3 : 16), ...faults(context));
    if (seed % OVERLAP_EVERY === 1) steps.push(...ringChangeDuringFault(context, steps));
  }

  const healAt = ACTIVE_US + random.integer(2, isLarge || scene ? 2 : 4) * SECOND_US;
  steps.sort((a, b) => a.at - b.at);
  const plan = { seed, config, mayLose: [], gone: [], isRefereed: true, reloadAt: scene?.reloadAt, steps, healAt };
  return isLarge || scene ? plan : withOperations(plan, MAX_OPERATIONS);
}

const QUICK_GOSSIP = { gossipIntervalMs: 400, suspectAfterMs: 1200, fanout: 2 };

function generateConfig(random: RandomStream): SettingsInput {
  const sometimes = (chance: number, settings: SettingsInput) => (random.chance(chance) ? settings : {});
  const hasRegions = random.chance(0.3);
  const consistency = hasRegions ? 'ap' : pick(random, ['ap', 'ap', 'ap', 'ap', 'cp', 'cp', 'ca']);
  const conflicts =
    consistency === 'ap'
      ? pick(random, ['siblings', 'siblings', 'last-write-wins', 'last-write-wins', 'merge'])
      : 'siblings';

  return {
    ...(hasRegions ? regionsConfig(random) : { nodes: random.integer(3, 5) }),
    ...(consistency === 'ap' && !hasRegions && { r: random.integer(1, 3), w: random.integer(1, 3) }),
    consistency,
    conflicts,
    antiEntropyIntervalMs: pick(random, [600, 3000]),
    merkleBuckets: 8,
    tokensPerNode: 2,
    ...sometimes(0.2, { antiEntropy: false }),
    ...sometimes(0.2, { antiEntropy: false, readRepair: false }),
    ...sometimes(0.15, { hintedHandoff: false }),
    ...sometimes(0.15, { hintWindowMs: 500 }),
    ...sometimes(0.1, { hintLimit: 1 }),
    ...sometimes(0.3, {
      tombstoneGraceMs: 500,
      tombstoneReap: pick(random, ['grace-only', 'grace-only', 'confirmed']),
    }),
    ...sometimes(0.2, { memtableBytes: 256 }),
    ...sometimes(0.12, { serviceRate: pick(random, [10, 25]) }),
    ...sometimes(conflicts === 'siblings' ? 0.15 : 0, { clockLimit: 1 }),
    ...sometimes(conflicts === 'siblings' && consistency === 'ap' ? 0.06 : 0, { versioning: 'plain' }),
    ...sometimes(hasRegions ? 0 : 0.1, { placement: 'modulo' }),
  };
}

function regionsConfig(random: RandomStream): SettingsInput {
  const regions = ['east', 'west', 'asia'].slice(0, random.integer(2, 3));
  const size = random.integer(1, regions.length === 2 ? 3 : 2);
  const nodes = regions.flatMap((dc, i) =>
    Array.from({ length: size }, (_, j) => ({ id: `n${i * size + j + 1}`, dc })),
  );
  return { nodes, replicasPerDc: Object.fromEntries(regions.map((dc) => [dc, size])) };
}

function quorumOf({ random, settings, regions }: Context, op: string): QuorumOptions | undefined {
  if (settings.consistency !== 'ap' || !random.chance(regions.length > 0 ? 0.8 : 0.3)) return undefined;
  if (regions.length === 0 && random.chance(0.5)) return op === 'get' ? { pr: 3 } : { pw: 3 };

  const levels =
    regions.length > 0 ? (['local_quorum', 'local_quorum', 'each_quorum', 'one'] as const) : (['one', 'all'] as const);
  const level = pick(random, levels);
  return op === 'get' ? { r: level } : { w: level };
}

/** Some plans send their requests in bursts, and on many keys, so that the story has something to summarise. */
function requests(context: Context, most: number): PlanStep[] {
  const { random, nodes, settings } = context;
  const isCrowd = most > 3 && random.chance(0.2);
  const keys = Array.from({ length: isCrowd ? 12 : random.integer(1, 2) }, (_, i) => `k${i + 1}`);
  const moments = Array.from({ length: isCrowd ? 3 : random.integer(2, most) }, () => random.integer(1, ACTIVE_US));

  return moments
    .sort((a, b) => a - b)
    .flatMap((at, turn) => {
      const op = turn === 0 ? 'put' : pick(random, ['get', 'get', 'get', 'put', 'put', 'delete']);
      return (isCrowd ? keys : [pick(random, keys)]).map((key, i) => {
        const id = `r${turn * keys.length + i + 1}`;
        const common = {
          request: requestId(id),
          key,
          client: pick(random, CLIENTS),
          quorum: quorumOf(context, op),
        };
        const value = valueFrom(settings.conflicts === 'merge' ? { [pick(random, ['a', 'b', 'c'])]: id } : id);
        const request =
          op === 'get'
            ? {
                ...common,
                op,
                ...(settings.consistency === 'ap' && !common.quorum && random.chance(0.1) && { all: true as const }),
              }
            : op === 'put'
              ? { ...common, op, value, context: undefined }
              : { ...common, op, context: undefined };
        const isBlind = op !== 'get' && random.chance(0.15);
        const sent = step(at + i, { kind: 'Request', request, via: pick(random, nodes), meanwhile: true });
        return isBlind ? sent : { ...sent, client: CLIENTS.indexOf(common.client) };
      });
    });
}

function traffic(context: Context): PlanStep[] {
  const { random, regions, settings } = context;
  const isLate = random.chance(0.2);
  const hasRetries = random.chance(0.5);
  const level = regions.length > 0 && random.chance(0.8) ? 'local_quorum' : undefined;
  const plan: LoadPlan = {
    load: requestId('load1'),
    clients: undefined,
    perSecond: settings.serviceRate === null ? pick(random, [4, 8, 20]) : 30,
    durationMs: isLate ? 700 : random.integer(2000, 3800),
    reads: pick(random, [0, 0.5, 0.75]),
    blind: settings.consistency !== 'ap' || settings.conflicts === 'last-write-wins' ? random.chance(0.7) : false,
    keys: pick(random, [1, 1, 4]),
    prefix: 'k',
    skew: 'uniform',
    valueBytes: 24, // long enough for the values to differ
    via: undefined,
    trace: random.chance(0.07) ? 'counts' : 'all',
    ...(level && { quorum: { r: level, w: level } }),
    ...(random.chance(0.5) && { failover: true }),
    ...(hasRetries && { timeoutMs: pick(random, [80, 200]), retries: random.integer(0, 3) }),
    ...(regions.length > 0 && random.chance(0.7) && { dc: random.sample(regions, random.integer(1, 2)) }),
  };
  return [step(isLate ? ACTIVE_US - SECOND_US : 1000, { kind: 'Load', plan })];
}

function ringChangeDuringFault(context: Context, steps: readonly PlanStep[]): readonly PlanStep[] {
  const commands = steps.flatMap((each) => ('command' in each ? { at: each.at, kind: each.command.kind } : []));
  if (commands.some(({ kind }) => kind === 'AddNode' || kind === 'RemoveNode')) return [];

  const fault = commands.find(({ kind }) => kind === 'Cut' || kind === 'Kill' || kind === 'PauseNode');
  const at = (fault?.at ?? 0) + context.random.integer(1, SECOND_US / 2);
  return pick(context.random, [...RING_CHANGES.slice(0, 1), ...RING_CHANGES])(context, at, at + SECOND_US);
}

function faults(context: Context): PlanStep[] {
  const { random, regions } = context;
  const kinds = [...FAULTS, ...(regions.length > 0 ? Array(8).fill(REGION_FAULTS).flat() : RING_CHANGES)];

  return Array.from({ length: random.integer(1, 3) }).flatMap(() => {
    const at = random.integer(1, ACTIVE_US - 1.5 * SECOND_US);
    return pick(random, kinds)(context, at, at + pick(random, [0.15, 0.8, 1.5, 2.5, 3]) * SECOND_US);
  });
}
