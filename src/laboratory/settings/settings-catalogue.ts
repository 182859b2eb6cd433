// Labels and descriptions of all cluster settings, for the new-cluster form and the settings dialog. Their bounds come
// from the schema.
import { settingBounds } from '#simulator/lab/settings/validate-settings.ts';
import { designName } from '#simulator/trace/text/shared-text.ts';
import type { ChoiceSetting, NumberSetting, SettingGroup, SwitchSetting } from './setting';

type Extras = Partial<Pick<NumberSetting, 'unit' | 'atMost' | 'whenEmpty'>>;

const numberSetting = (name: string, label: string, description: string, extras: Extras = {}): NumberSetting => ({
  kind: 'number',
  name,
  label,
  description,
  unit: 'count',
  ...settingBounds(name),
  ...extras,
});

const durationSetting = (name: string, label: string, description: string, atMost?: string): NumberSetting =>
  numberSetting(name, label, description, { unit: 'ms', atMost });

const probabilitySetting = (name: string, label: string, description: string): NumberSetting =>
  numberSetting(name, label, description, { unit: 'probability' });

/** The consistency modes have the names that the rest of the page uses. Hinted handoff decides between the two of `ap`. */
const MODE_NAMES: Readonly<Record<string, string>> = {
  ap: 'sloppy or strict quorum',
  cp: designName({ consistency: 'cp', hintedHandoff: false }),
  ca: designName({ consistency: 'ca', hintedHandoff: false }),
};

const choiceSetting = (
  name: string,
  label: string,
  description: string,
  options: Readonly<Record<string, string>>,
): ChoiceSetting => ({
  kind: 'choice',
  name,
  label,
  description,
  options: Object.entries(options).map(([value, meaning]) => ({
    value,
    label: MODE_NAMES[value] ?? value,
    description: meaning,
  })),
});

const switchSetting = (name: string, label: string, description: string): SwitchSetting => ({
  kind: 'switch',
  name,
  label,
  description,
});

/** Not in SETTING_GROUPS, because the form edits the node count together with each node's capacity and rack. */
export const NODE_COUNT = numberSetting(
  'nodes',
  'Nodes',
  'How many nodes the cluster starts with. More than 64 run as a Simulation.',
);

/** The settings, grouped as in the form. A test checks that none is missing. */
export const SETTING_GROUPS: readonly SettingGroup[] = [
  {
    title: 'Quorums',
    settings: [
      numberSetting('n', 'N: replicas per key', 'Number of nodes that store each key (its preference list).', {
        atMost: 'the number of nodes',
      }),
      numberSetting('r', 'R: read quorum', 'Number of replicas that must respond before a read returns.', {
        atMost: 'N',
      }),
      numberSetting(
        'w',
        'W: write quorum',
        'Number of replicas that must store a write durably before it is acknowledged.',
        {
          atMost: 'N',
        },
      ),
      choiceSetting('consistency', 'Consistency', 'What happens when replicas cannot be reached.', {
        ap: 'Sloppy quorum: fallbacks store hints, and both sides of a partition stay available. Without hinted handoff, it is a strict quorum.',
        cp: 'Linearizable per key: R and W are at least a majority, and the minority side rejects requests.',
        ca: 'All replicas must respond (R = W = N), so one unreachable node makes its keys unavailable.',
      }),
      choiceSetting('replication', 'Replication', 'Which nodes accept writes.', {
        'peer-to-peer': 'Any node in the preference list can coordinate a write.',
        'primary-secondary':
          'The first node in the preference list (the primary) coordinates all writes. Writes are rejected while it is unreachable.',
      }),
      durationSetting(
        'replicaTimeoutMs',
        'Replica timeout (ms)',
        'How long the coordinator waits for a replica before trying a fallback.',
        'more than one round trip',
      ),
      durationSetting(
        'requestTimeoutMs',
        'Request timeout (ms)',
        'How long the coordinator waits for a quorum before the request fails.',
        'at least the replica timeout',
      ),
      numberSetting(
        'serviceRate',
        'Service rate (per second)',
        'Replica reads and writes that a node of capacity 1 serves in a lab second. A busier node queues requests, then rejects them.',
        { whenEmpty: 'unlimited' },
      ),
    ],
  },
  {
    title: 'Ring',
    settings: [
      choiceSetting('placement', 'Placement', 'How keys are assigned to nodes.', {
        'virtual-nodes': 'Each node has many tokens on the ring, in proportion to its capacity.',
        'equal-partitions': 'The ring is divided into equal-sized partitions, which are assigned to nodes.',
        'consistent-hash': 'One token per node: simple, but keys are spread unevenly.',
        modulo: 'Hash modulo the number of nodes: nearly all keys move when a node joins or leaves.',
      }),
      numberSetting(
        'tokensPerNode',
        'Tokens per capacity',
        'With virtual-nodes: how many tokens a node of capacity 1 has.',
      ),
      numberSetting('partitions', 'Partitions', 'With equal-partitions: the number of partitions in the ring.'),
    ],
  },
  {
    title: 'Conflicts and versions',
    settings: [
      choiceSetting('conflicts', 'Conflicts', 'How concurrent writes to a key are resolved.', {
        siblings: 'Concurrent versions are kept as siblings until a client resolves them.',
        'last-write-wins':
          'The write with the latest timestamp wins and the others are discarded, even if clocks are skewed.',
        merge:
          'Siblings are merged field by field against their common ancestor. They stay siblings if fields conflict.',
      }),
      choiceSetting('versioning', 'Versioning', 'How causality between versions is tracked.', {
        dotted: 'Dotted version vectors: only truly concurrent writes become siblings.',
        plain: 'Classic vector clocks: interleaved writes from different clients can cause sibling explosion.',
      }),
      numberSetting(
        'clockLimit',
        'Clock limit',
        'Maximum number of entries in a vector clock before the oldest are pruned.',
      ),
    ],
  },
  {
    title: 'Repair',
    settings: [
      switchSetting(
        'readRepair',
        'Read repair',
        'After a read, the coordinator sends the newest versions to stale replicas.',
      ),
      switchSetting(
        'hintedHandoff',
        'Hinted handoff',
        'A fallback stores writes for an unreachable replica and delivers them when it returns.',
      ),
      durationSetting(
        'hintWindowMs',
        'Hint window (ms)',
        'Hints older than this are dropped once enough home replicas have the write. A shorter tombstone grace period takes precedence.',
      ),
      numberSetting(
        'hintLimit',
        'Max hints per node',
        'At this limit a fallback rejects new hints, and the coordinator tries the next node on the ring.',
      ),
      switchSetting(
        'antiEntropy',
        'Anti-entropy',
        'Replicas compare Merkle trees in the background and exchange the keys that differ.',
      ),
      durationSetting(
        'antiEntropyIntervalMs',
        'Anti-entropy interval (ms)',
        'Lab time between a node’s anti-entropy rounds.',
      ),
      numberSetting(
        'merkleBuckets',
        'Merkle tree buckets',
        'Number of leaves in each range’s Merkle tree. Must be a power of two.',
      ),
      choiceSetting('tombstoneReap', 'Tombstone purging', 'When a tombstone may be removed.', {
        confirmed: 'After the grace period, and only once every replica is known to have the tombstone.',
        'grace-only': 'After the grace period. A replica that was down for longer can resurrect the deleted value.',
      }),
      durationSetting('tombstoneGraceMs', 'Tombstone grace (ms)', 'Minimum time that a tombstone is kept.'),
    ],
  },
  {
    title: 'Failure detection',
    settings: [
      durationSetting(
        'gossipIntervalMs',
        'Gossip interval (ms)',
        'How often each node increments its heartbeat and gossips.',
      ),
      numberSetting('fanout', 'Fanout', 'Number of peers that a node contacts in each gossip round.'),
      durationSetting(
        'suspectAfterMs',
        'Suspect after (ms)',
        'A node is suspected when its heartbeat has not increased for this long.',
        'more than the gossip interval',
      ),
      numberSetting(
        'confirmations',
        'Confirmations',
        'Number of peers that must confirm a suspicion before the node is marked down.',
      ),
    ],
  },
  {
    title: 'Network and disk (lab time)',
    settings: [
      durationSetting('link.latency.minMs', 'Min link latency (ms)', 'Shortest one-way network delay of a message.'),
      durationSetting('link.latency.maxMs', 'Max link latency (ms)', 'Longest one-way network delay of a message.'),
      probabilitySetting('link.loss', 'Loss', 'The probability that a message is lost.'),
      probabilitySetting('link.duplicate', 'Duplication', 'The probability that a message arrives twice.'),
      durationSetting('disk.minMs', 'Min disk latency (ms)', 'Shortest time that a disk access takes.'),
      durationSetting('disk.maxMs', 'Max disk latency (ms)', 'Longest time that a disk access takes.'),
      choiceSetting('durability', 'Durability', 'When IndexedDB reports a commit as complete.', {
        strict: 'After it is flushed to disk, so it survives a power loss.',
        relaxed: 'After it reaches the operating system: faster, but it may not survive a power loss.',
      }),
    ],
  },
  {
    title: 'Storage engine',
    settings: [
      numberSetting('memtableBytes', 'Memtable (bytes)', 'Size at which the memtable is flushed to an SSTable.', {
        unit: 'bytes',
      }),
      numberSetting(
        'cacheBytes',
        'Block cache (bytes)',
        'Memory used to cache SSTable blocks for reads; 0 disables the cache.',
        { unit: 'bytes' },
      ),
      choiceSetting('compression', 'Compression', 'How SSTable blocks are compressed.', {
        none: 'No compression.',
        snappy: 'Snappy, for blocks that shrink by at least an eighth: smaller SSTables but more CPU time.',
      }),
      choiceSetting('compaction', 'Compaction', 'How SSTables are merged.', {
        levelled:
          'Levels of increasing size with non-overlapping SSTables: lower read and space amplification, higher write amplification.',
        'size-tiered':
          'Merges adjacent SSTables of similar size: lower write amplification, higher read and space amplification.',
      }),
    ],
  },
];

export const REPLICAS_PREFIX = 'replicasPerDc.';

export const INTER_DC_SETTINGS: readonly NumberSetting[] = [
  durationSetting(
    'interDcLink.latency.minMs',
    'Min inter-DC latency (ms)',
    'Shortest one-way delay between datacenters.',
  ),
  durationSetting(
    'interDcLink.latency.maxMs',
    'Max inter-DC latency (ms)',
    'Longest one-way delay between datacenters.',
  ),
  probabilitySetting(
    'interDcLink.loss',
    'Inter-DC loss',
    'The probability that a message between datacenters is lost.',
  ),
  probabilitySetting(
    'interDcLink.duplicate',
    'Inter-DC duplication',
    'The probability that a message between datacenters arrives twice.',
  ),
];

/** Returns the groups that apply to a cluster. With datacenters, per-datacenter replica counts replace N. */
export function settingGroupsFor(datacenters: readonly string[]): readonly SettingGroup[] {
  if (datacenters.length === 0) return SETTING_GROUPS;
  const replicas = datacenters.map((dc) =>
    numberSetting(
      `${REPLICAS_PREFIX}${dc}`,
      `Replicas in ${dc}`,
      'Replicas of each key in this datacenter. N is the sum over all datacenters.',
      { atMost: 'its number of nodes' },
    ),
  );
  return [
    { title: 'Datacenters', settings: [...replicas, ...INTER_DC_SETTINGS] },
    ...SETTING_GROUPS.map((group) => ({ ...group, settings: group.settings.filter(({ name }) => name !== 'n') })),
  ];
}
