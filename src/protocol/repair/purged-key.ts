// The entry kept for a key whose tombstone was purged (purged-keys.ts).
import type { LabTime } from '../../base/ids';
import type { VersionSet } from '../versions/version-set';

export interface PurgedKey {
  readonly tombstone: VersionSet;
  readonly at: LabTime;
  /** The number of ring changes completed before the purge. Not persisted, so after a restart it is an upper bound. */
  readonly changes: number;
}
