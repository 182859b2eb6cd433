// Generates partitions that outlast the hint window (rule 26). A fallback node may also stay down past the tombstone
// grace period and return with hints for deleted keys (rule 28). Uses a separate random stream.
import { usFromMs } from '#base/ids.ts';
import type { RandomStream } from '#base/random.ts';
import { isSloppy } from '#store/protocol/quorum-kind.ts';
import type { Settings, SettingsInput } from '#store/protocol/settings.ts';
import { contextAt, cutBetween, type GeneratorContext, killAndStart } from './generate-faults';
import type { PlanStep } from './plan';

const PROBABILITY = 0.35;
const MAX_PARTITIONS = 3;

/** Returns a short hint window and grace period, or undefined if this seed gets no long partitions. */
export function generateShortHintWindow(random: RandomStream, settings: Settings): SettingsInput | undefined {
  if (!isSloppy(settings) || settings.nodes.length <= settings.n || !random.chance(PROBABILITY)) return undefined;
  const { gossipIntervalMs } = settings;
  return {
    hintWindowMs: gossipIntervalMs * random.integer(1, 5),
    ...(random.chance(0.6) ? { tombstoneGraceMs: gossipIntervalMs * random.integer(1, 5) } : {}),
  };
}

export function generateLongPartitions(context: GeneratorContext): PlanStep[] {
  return Array.from({ length: context.random.integer(1, MAX_PARTITIONS) }).flatMap(() => generatePartition(context));
}

function generatePartition(context: GeneratorContext): PlanStep[] {
  const from = context.random.integer(0, context.endUs);
  const { random, settings } = contextAt(context, from);
  const { nodes, w, suspectAfterMs, hintWindowMs, tombstoneGraceMs } = settings;
  const ids = random.sample(nodes, nodes.length).map(({ id }) => id);
  // One side keeps at least W nodes where possible, so that it can still write.
  const size = random.integer(Math.min(w, ids.length - 1), ids.length - 1);
  const here = ids.slice(0, size);
  const there = ids.slice(size);
  const windowUs = usFromMs(Math.min(hintWindowMs, tombstoneGraceMs));
  const to = from + usFromMs(suspectAfterMs) + windowUs * random.integer(1, 4);
  const cut = cutBetween([here, there], from, to, true);
  const [late] = here;
  if (late === undefined || random.chance(0.5)) return cut;
  const back =
    to + random.integer(0, usFromMs(tombstoneGraceMs < hintWindowMs * 10 ? 3 * tombstoneGraceMs : hintWindowMs));
  return [...cut, ...killAndStart(late, random.integer(from, to), back)];
}
