// Exercises about per-request quorums and datacenters.
import { TWO_REGIONS } from '../../../lab/settings/region-presets';
import { put, schedule, setLatency } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import { dependsOnReadQuorum, writesInBothDatacenters } from '../../exercises/goals/quorums';
import { getVia } from '../../exercises/targets';

export const READ_QUORUMS: Exercise = {
  name: 'read-quorums',
  title: 'Choosing a quorum per request',
  line: 'Read different values with R = 2 and R = 3',
  goal: 'Make one client read a stale value of cart:alice with R = 2, then the latest value with R = 3. Change only R between the two gets, under “Request quorum”. The links to n4 are slow, and all repair is off.',
  settings: { hintedHandoff: false, readRepair: false, antiEntropy: false },
  given: () =>
    schedule([
      [100, setLatency('n4', 'n1 n2 n3 n5', 40)],
      [400, put('phone', 'cart:alice', ['pen'])],
    ]),
  actions: ['cut', 'quorum'],
  par: 3,
  hints: [
    'A get returns after the R fastest responses. Find the replica that responds last.',
    'Only the slowest replica may have the new value. A put with W = one succeeds on a single replica.',
    'Isolate n4 and put a new value via n4 with W = one. Heal the links and wait until no node is marked down. Then get the key via n1 with R = 2, and again with R = 3.',
  ],
  explains:
    'Quorum overlap depends on the W of the write and the R of the read, whatever the cluster’s defaults are. With N = 3 and W = 1, only R = 3 satisfies R + W > N.',
  goalOf: dependsOnReadQuorum,
  variation: { key: 'cart:alice', target: getVia('n1') },
};

export const ISOLATED_DATACENTERS: Exercise = {
  name: 'isolated-datacenters',
  title: 'Quorums across datacenters',
  line: 'Write in two disconnected datacenters, then read both values',
  goal: 'Disconnect east from west, and write cart:alice in each with the level that needs only a local majority. Then return both values from one get, with the level that needs a majority in every datacenter.',
  settings: TWO_REGIONS,
  actions: ['cut', 'quorum'],
  par: 5,
  hints: [
    'The default W is 4, but each datacenter has only three replicas. Choose other levels under “Request quorum”.',
    'local_quorum refers to the datacenter of the “via” node. Use two clients, so that neither write replaces the other. each_quorum needs the links back.',
    'Isolate west. With W = local_quorum, put via n1 as phone and via n5 as laptop. Heal the links, wait until no node is marked down, and get the key with R = each_quorum.',
  ],
  explains:
    'Local quorums keep each datacenter writable during a partition, but they do not overlap, so writes can conflict. An each_quorum read overlaps every local majority of home replicas, and fails while any datacenter is unreachable.',
  goalOf: writesInBothDatacenters,
};
