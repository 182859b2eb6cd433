// The style of a version in the graph (current, sibling, superseded and so on), which follows from its fate.
import { assertUnreachable } from '#base/assert.ts';
import type { WriteFate } from '#simulator/trace/facts/write-fate.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';

export type VersionStatus =
  'current' | 'sibling' | 'false-sibling' | 'superseded' | 'losing' | 'overruled' | 'lost' | 'reaped' | 'unheld';

/** `siblings` is the number of the key's current versions. */
export function statusOfFate(fate: WriteFate | undefined, siblings: number): VersionStatus {
  switch (fate?.kind) {
    case undefined:
      return 'unheld';
    case 'current':
    case 'unreachable':
      return siblings > 1 ? 'sibling' : 'current';
    case 'sibling':
      return fate.isLosing ? 'losing' : 'sibling';
    case 'replaced':
      return 'superseded';
    case 'discarded':
      return 'overruled';
    case 'lost':
      return 'lost';
    case 'purged':
      return 'reaped';
    default:
      return assertUnreachable(fate);
  }
}

/** The names by which a lesson hides or highlights a version's box, as its `data-part` attribute. */
export const partsOfVersion = ({ value }: VersionNode, status: VersionStatus): string =>
  `version ${status === 'false-sibling' ? 'sibling' : status}${value === undefined ? ' tombstone' : ''}`;
