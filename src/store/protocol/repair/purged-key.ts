// What a node remembers of a key whose tombstone was purged (purged-keys.ts).
import type { LabTime } from '#base/ids.ts';
import type { Clock, Dot } from '../versions/clock';
import type { VersionSet } from '../versions/version-set';

/** One purged delete under last-write-wins. It filters versions, and cannot be stored or merged as one. */
export interface Cutoff {
  readonly dot: Dot;
  /** The delete's timestamp. */
  readonly writtenUs: number;
  /** The writes of the key that the replicas had seen at the purge, with their lab times. */
  readonly seen: Clock;
}

/** Decides which versions a key's purges have deleted. Only purge-record.ts interprets it. */
export type PurgeRecord =
  /** Last-write-wins. Oldest first, and more than one only if a later purge had a lower timestamp. */
  | { readonly kind: 'timestamp'; readonly cutoffs: readonly Cutoff[] }
  /** The other modes, in which the counter floor keeps a purged tombstone from beating any later write. */
  | { readonly kind: 'causal'; readonly tombstone: VersionSet };

/** A message or batch entry whose versions travel with the sender's purge record for their key. */
export interface WithPurgeRecord {
  readonly purged?: PurgeRecord | undefined;
}

export interface KeyVersions extends WithPurgeRecord {
  readonly key: string;
  readonly set: VersionSet;
}

export interface PurgedKey {
  readonly record: PurgeRecord;
  readonly at: LabTime;
  /** The number of ring changes completed before the purge. Not persisted, so after a restart it is an upper bound. */
  readonly changes: number;
}
