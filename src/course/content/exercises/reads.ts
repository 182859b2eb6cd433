// Exercises about stale reads, quorum rejections, per-request quorums and datacenters.

import { TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { put, scheduleSteps, setLatency } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import {
  isRejectedByMinority,
  isStaleOnlyWithSmallerQuorum,
  writesInBothDatacenters,
} from '../../exercises/goals/quorums';
import { hasStaleRead } from '../../exercises/goals/stale-reads';
import { readViaNodeTarget } from '../../exercises/targets';

export const STALE_READS: Exercise = {
  name: 'stale-reads',
  title: 'Stale reads',
  line: 'Read an old value after a newer one was acknowledged',
  goal: 'Cause a stale read: make a get return an old value although a newer write was acknowledged before the get began.',
  settings: { r: 1, w: 1, hintedHandoff: false, readRepair: false, antiEntropy: false },
  actions: ['kill'],
  needs: ['requests'],
  par: 5,
  hints: [
    'With W = 1, a put succeeds once one replica stores it. The ring names the key’s three replicas.',
    'With R = 1, one response completes a get. It must come from a replica that has only the old value.',
    'Put cart:alice. Crash n4, and put another value. Restart n4, then get the key via n4.',
  ],
  explains:
    'A read can be stale when none of the nodes in its quorum has the latest write. With R + W ≤ N, read and write quorums need not overlap, even when nothing fails.',
  goalOf: hasStaleRead,
  variation: { key: 'cart:alice', target: readViaNodeTarget('n4') },
};

/** The earlier form of `STALE_READS`. It keeps its settings, because results are replayed with them. */
export const READ_THE_PAST: Exercise = {
  ...STALE_READS,
  name: 'read-the-past',
  title: 'Stale reads in a partition',
  settings: { r: 1, w: 1 },
  actions: ['kill', 'cut'],
  actsBeforeRepair: true,
  par: 4,
  hints: [
    ...STALE_READS.hints.slice(0, 2),
    'Put cart:alice. Partition n4 from the rest, and put another value via n1. Then get the key via n4.',
  ],
};

export const STRICT_AND_STALE: Exercise = {
  name: 'strict-and-stale',
  title: 'Sloppy quorums and stale reads',
  line: 'Cause a stale read although R + W > N',
  goal: 'Although R + W > N, make a get return an old value after a newer write was acknowledged.',
  settings: {},
  actions: ['kill', 'cut'],
  actsBeforeRepair: true,
  needs: ['requests', 'mode'],
  par: 4,
  hints: [
    'Watch which node the coordinator contacts when a home replica does not respond.',
    'The read and write quorums must have no node in common. A fallback can count towards either one.',
    'Put cart:alice. Partition n1 and n2 from the rest. Put another value via n1, then get the key via n3.',
  ],
  explains:
    'R + W > N guarantees overlap only if both quorums come from the same N nodes. A sloppy quorum also counts fallbacks, which improves availability but loses that guarantee.',
  goalOf: hasStaleRead,
  variation: { key: 'cart:alice', target: readViaNodeTarget('n3') },
};

export const REFUSED: Exercise = {
  name: 'refused',
  title: 'A linearizable store in a partition',
  line: 'Make a write fail on one side while a read succeeds on the other',
  goal: 'Partition the cluster so that a put of cart:alice is rejected for lack of a quorum on one side, while a get succeeds on the other.',
  settings: { consistency: 'cp' },
  given: () => scheduleSteps([[500, put('phone', 'cart:alice', ['pen'])]]),
  actions: ['kill', 'cut'],
  needs: ['requests', 'mode'],
  par: 3,
  hints: [
    'This cluster is linearizable (CP): a put needs two of the key’s three replicas.',
    'Leave one replica on one side and two on the other. Use “via” to send a request to each side.',
    'Partition n1 from the rest. Put cart:alice via n1, then get it via n3.',
  ],
  explains:
    'At most one side of a partition has a majority of a key’s replicas. A linearizable store gives up availability on the other side so that only one side accepts writes. This is the trade-off in the CAP theorem.',
  goalOf: isRejectedByMinority,
  variation: { key: 'cart:alice', target: readViaNodeTarget('n3') },
};

export const READ_QUORUMS: Exercise = {
  name: 'read-quorums',
  title: 'Choosing a quorum per request',
  line: 'Read different values with R = 2 and R = 3',
  goal: 'Put a new value of cart:alice successfully, so that a get with R = 2 misses it and the same get with R = 3 returns it. You can change R and W between requests. The links to n4 are slow, and all repair is off.',
  settings: { hintedHandoff: false, readRepair: false, antiEntropy: false },
  given: () =>
    scheduleSteps([
      [100, setLatency('n4', 'n1 n2 n3 n5', 40)],
      [400, put('phone', 'cart:alice', ['pen'])],
    ]),
  actions: ['cut', 'quorum'],
  needs: ['requests'],
  par: 5,
  hints: [
    'A get returns after the R fastest responses. Find the replica that responds last.',
    'Only the slowest replica may have the new value. A put with W = 1 succeeds on a single replica.',
    'Partition n4 from the rest, lower W to 1, and put a new value via n4. Heal the links. Then get the key via n1 with R = 2, and again with R = 3.',
  ],
  explains:
    'Quorum overlap depends on the W of the write and the R of the read, whatever the cluster’s defaults are. With N = 3 and W = 1, only R = 3 satisfies R + W > N.',
  goalOf: isStaleOnlyWithSmallerQuorum,
  variation: { key: 'cart:alice', target: readViaNodeTarget('n1') },
};

export const ISOLATED_DATACENTERS: Exercise = {
  name: 'isolated-datacenters',
  title: 'Quorums across datacenters',
  line: 'Write in two disconnected datacenters, then read both values',
  goal: 'Disconnect east from west, and write cart:alice in each with the level that needs only a local majority. Then return both values from one get, with the level that needs a majority in every datacenter.',
  settings: TWO_REGIONS,
  actions: ['cut', 'quorum'],
  needs: ['requests', 'context', 'versions'],
  par: 5,
  hints: [
    'The default W is 4, but each datacenter has only three replicas. Choose another level in the list below the key.',
    'local_quorum refers to the datacenter of the node that receives the request. Use two clients, so that neither write replaces the other. each_quorum needs the links back.',
    'Cut off west with the plug on its panel. With local_quorum, put as phone, which is in east, and as laptop, which is in west. Heal the links, and get the key with each_quorum.',
  ],
  explains:
    'Local quorums keep each datacenter writable during a partition, but they do not overlap, so writes can conflict. An each_quorum read overlaps every local majority of home replicas, and fails while any datacenter is unreachable.',
  goalOf: writesInBothDatacenters,
};
