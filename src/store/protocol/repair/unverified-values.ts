// A `cp` node that rebuilds may hold a value that was deleted and purged since: from a restored backup, or from a source
// that is itself rebuilding. No tombstone is left to replace that value, so the rebuild checks it against the sources'
// purge records (rule 31).
import type { VersionSet } from '../versions/version-set';
import type { UnverifiedValues } from './rebuilding-state';
import { isTombstone } from './tombstone';

/** Records what the replica of the key now holds. Only a value needs to be verified. */
export function markUnverified(unverified: UnverifiedValues, key: string, set: VersionSet | undefined): void {
  if (set === undefined || isTombstone(set)) unverified.delete(key);
  else unverified.set(key, { ...set, siblings: set.siblings.map((version) => ({ ...version, value: undefined })) });
}
