// Generates deletes whose tombstones are purged during the run (rule 28). The main workload rarely leaves a key deleted
// for a whole grace period, so these steps use keys of their own. Uses a separate random stream.
import { usFromMs } from '#base/ids.ts';
import { pick, type RandomStream } from '#base/random.ts';
import { maxRequestLifetimeUs } from '#store/protocol/repair/tombstone.ts';
import type { Settings, SettingsInput } from '#store/protocol/settings.ts';
import { contextAt, type GeneratorContext, killAndStart } from './generate-faults';
import type { PlanStep } from './plan';
import { requestStep } from './scenario-script';

const PROBABILITY = 0.35;
const KEYS = 4;

/** Returns a grace period of a few gossip intervals, or undefined if this seed gets no purges of its own. */
export const generateShortGrace = (
  random: RandomStream,
  { gossipIntervalMs }: Settings,
  given: SettingsInput = {},
): SettingsInput | undefined =>
  random.chance(PROBABILITY) && given.tombstoneGraceMs === undefined
    ? { tombstoneGraceMs: gossipIntervalMs * random.integer(1, 4) }
    : undefined;

/**
 * Puts, deletes and, after the purge, rewrites a few keys. One node may miss the delete, and another may keep the
 * tombstone while it is down. A node that may lose its disk may be restored from a backup that has the deleted values.
 */
export function generatePurges(context: GeneratorContext): PlanStep[] {
  const written = context.random.integer(0, Math.floor(context.endUs / 2));
  const { random, settings } = contextAt(context, written);
  const nodes = settings.nodes.map(({ id }) => id);
  const [missesDelete, keepsTombstone] = random.sample(nodes, 2);
  const requestUs = usFromMs(settings.requestTimeoutMs);
  const gossipUs = usFromMs(settings.gossipIntervalMs);
  const deleted = written + 2 * requestUs;
  const purged = deleted + usFromMs(settings.tombstoneGraceMs) + maxRequestLifetimeUs(settings) + 3 * gossipUs;
  const rewritten = purged + 3 * gossipUs;
  const ended = rewritten + 2 * requestUs;
  const requests = Array.from({ length: KEYS }, (_, i) => {
    const step = (time: number, id: string, op: Parameters<typeof requestStep>[3]): PlanStep =>
      requestStep(time, `purge${i}-${id}`, `purged ${i}`, op, pick(random, nodes));
    const rewrite = step(rewritten, 'rewrite', { put: `new ${i}` });
    return [
      step(written, 'put', { put: `old ${i}` }),
      step(written + requestUs, 'get', 'get'),
      step(deleted, 'delete', 'delete'),
      step(random.integer(purged, ended), 'reread', 'get'),
      // Half of the rewrites come from a new client, which has no context.
      ...(i === 0 ? [] : [random.chance(0.5) ? rewrite : { ...rewrite, client: 98 }]),
      step(ended, 'last', 'get'),
    ];
  });
  if (missesDelete === undefined || keepsTombstone === undefined) return requests.flat();
  // A `confirmed` purge waits for every node.
  const downShare = settings.tombstoneReap === 'confirmed' ? 0.25 : 0.7;
  return [
    ...(random.chance(downShare) ? killAndStart(missesDelete, pick(random, [written, deleted]), purged) : []),
    ...(random.chance(downShare) ? killAndStart(keepsTombstone, deleted + requestUs, rewritten + requestUs) : []),
    ...requests.flat(),
    ...restoreAfterPurge(context, deleted - 1, random.integer(purged, rewritten)),
  ];
}

function restoreAfterPurge({ random, settings, mayLose }: GeneratorContext, taken: number, at: number): PlanStep[] {
  if (settings.tombstoneReap !== 'confirmed' || mayLose.length === 0) return [];
  const node = pick(random, mayLose);
  return [
    { at: taken, node, backup: 'take' },
    { at, node, backup: 'put back' },
  ];
}
