// Swarm testing (Groce et al. 2012): each seed enables a random subset of faults and workload features, because faults
// that are always on mask each other's bugs. For example, a permanently partitioned cluster never has two coordinators
// racing on the same replicas.
import { pick, type RandomStream } from '#base/random.ts';

const FEATURES = [
  'kill',
  'crash-loop',
  'kill-all',
  'pause',
  'wipe',
  'cut',
  'one-way',
  'bridge',
  'flap',
  'isolate',
  'loss',
  'duplicate',
  'reorder',
  'spike',
  'clog',
  'clock',
  'slow-disk',
  'fail-commit',
  'tear-commit',
  'fail-read',
  'full-disk',
  'damage-table',
  'damage-log',
  'delete',
  'blind-put',
  'modify',
  'large-value',
  'hot-key',
  'any-node',
  'burst',
  'join',
  'leave',
  'replace',
  'die-twice',
  'rot',
  'read-only',
  'rot-and-wipe',
  'forget-promise',
] as const;

export type Feature = (typeof FEATURES)[number];
export type Features = ReadonlySet<Feature>;

/** Workload features that cannot interrupt a scripted sequence of faults. */
const HARMLESS: readonly Feature[] = ['delete', 'blind-put', 'modify', 'large-value', 'hot-key', 'any-node'];

/** Returns a random subset. The inclusion probability is itself random, so seeds range from few faults to many. */
export function generateFeatures(random: RandomStream): Features {
  const share = pick(random, [0.15, 0.3, 0.5, 0.7]);
  const features = new Set<Feature>(FEATURES.filter(() => random.chance(share)));
  // 'rot-and-wipe' needs several disk losses, and a cluster tolerates more of them if it has no ring changes.
  if (features.has('rot-and-wipe') && random.chance(0.5)) {
    for (const change of ['join', 'leave', 'replace'] as const) features.delete(change);
  }
  // 'forget-promise' is a long sequence of steps that other faults would interrupt, so sometimes run it without them.
  if (features.has('forget-promise') && random.chance(0.1))
    return new Set([...features].filter((feature) => HARMLESS.includes(feature) || feature === 'forget-promise'));
  return features;
}
