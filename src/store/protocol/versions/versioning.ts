// The strategy for creating and merging versions, selected once from the settings (rules 9 to 14, 18).
import type { Settings } from '../settings';
import { type TruncationResult, truncateClock } from './clock-limit';
import type { CustomMerge } from './custom-merge';
import { createLwwVersion, findLwwDiscards, mergeLww } from './last-write-wins';
import { mergeSiblings, type SiblingMerge } from './merged-siblings';
import { createPlainVersion, mergePlain } from './plain-vectors';
import { createVersionWithAncestors, mergeWithAncestors } from './superseded';
import {
  createRegisterVersion,
  createVersion,
  mergeRegisters,
  mergeSets,
  type OverruledWrites,
  type VersionCreation,
  type VersionSet,
  type Write,
} from './version-set';

export interface Versioning {
  readonly mint: (stored: VersionSet, write: Write) => VersionCreation;
  readonly merge: (a: VersionSet, b: VersionSet) => VersionSet;
  /** Last-write-wins only: returns the versions that `merge` discards by timestamp. */
  readonly overruled: (a: VersionSet, b: VersionSet) => OverruledWrites | undefined;
  /** `conflicts: merge` only: tries to combine the siblings into one value. */
  readonly mergeSiblings: (set: VersionSet) => SiblingMerge | undefined;
  /** Truncates the clock for storage. Responses are built from untruncated clocks. */
  readonly truncate: (set: VersionSet) => TruncationResult;
}

type VersioningSettings = Pick<Settings, 'consistency' | 'versioning' | 'conflicts' | 'clockLimit'>;

/** `customMerge` replaces the built-in three-way merge. */
export function versioningOf(settings: VersioningSettings, customMerge?: CustomMerge): Versioning {
  const truncate = (set: VersionSet): TruncationResult => truncateClock(set, settings.clockLimit);
  const overruled = settings.conflicts === 'last-write-wins' ? findLwwDiscards : () => undefined;
  const merges = settings.conflicts === 'merge';
  const merge = (set: VersionSet): SiblingMerge | undefined =>
    merges ? mergeSiblings(set, settings.clockLimit, customMerge) : undefined;
  return { ...versioningFunctions(settings), overruled, mergeSiblings: merge, truncate };
}

function versioningFunctions({
  consistency,
  versioning,
  conflicts,
}: VersioningSettings): Pick<Versioning, 'mint' | 'merge'> {
  if (consistency === 'cp') return { mint: createRegisterVersion, merge: mergeRegisters };
  if (conflicts === 'merge') return { mint: createVersionWithAncestors, merge: mergeWithAncestors };
  if (conflicts === 'last-write-wins') return { mint: createLwwVersion, merge: mergeLww };
  return versioning === 'plain'
    ? { mint: createPlainVersion, merge: mergePlain }
    : { mint: createVersion, merge: mergeSets };
}
