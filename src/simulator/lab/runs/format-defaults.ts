// Defaults for the settings that a run file omits. Never change them: existing files and links must keep their meaning.
// A new setting goes in added-settings.ts.
import { ADDED_SETTING_DEFAULTS } from '#store/protocol/added-settings.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

export const RUN_FORMAT_DEFAULTS = {
  nodes: 5,
  n: 3,
  r: 2,
  w: 2,
  consistency: 'ap',
  replication: 'peer-to-peer',
  placement: 'virtual-nodes',
  tokensPerNode: 16,
  partitions: 64,
  conflicts: 'siblings',
  versioning: 'dotted',
  clockLimit: 10,
  readRepair: true,
  antiEntropy: true,
  hintedHandoff: true,
  tombstoneReap: 'confirmed',
  gossipIntervalMs: 1000,
  fanout: 3,
  suspectAfterMs: 5000,
  confirmations: 2,
  hintWindowMs: 10_800_000,
  hintLimit: 10_000,
  tombstoneGraceMs: 864_000_000,
  antiEntropyIntervalMs: 10_000,
  merkleBuckets: 64,
  replicaTimeoutMs: 100,
  requestTimeoutMs: 1000,
  link: { latency: { minMs: 5, maxMs: 15 }, loss: 0, duplicate: 0 },
  disk: { minMs: 1, maxMs: 1 },
  durability: 'strict',
  compaction: 'levelled',
  compression: 'none',
  memtableBytes: 262_144,
  cacheBytes: 1_048_576,
  ...ADDED_SETTING_DEFAULTS,
} as const satisfies Required<
  Omit<
    SettingsInput,
    | 'mergeFunction'
    | 'mergeCall'
    | 'mergeImports'
    | 'replicasPerDc'
    | 'interDcLink'
    | 'dcLinks'
    | 'customFunction'
    | 'tokenRange'
    | 'keyTokens'
  >
>;
