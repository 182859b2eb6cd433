// The name and the colour of each version of a conflict. The inputs, the table and the headline share them.
import { isRevision, rankLeaves, shortRevisionId } from '#base/couchdb-revision.ts';
import { versionColourIndex } from '#laboratory/format/version-colours.ts';
import type { Conflict } from '../conflicts/model/field';
import { sideName } from '../conflicts/model/intended';
import type { ClusterConflict } from './cluster-conflict';

export interface VersionColumn {
  readonly name: string;
  /** Its label in the laboratory, or its revision in a database. */
  readonly detail: string | undefined;
  readonly colour: number | undefined;
}

export interface VersionColumns {
  readonly base: VersionColumn;
  readonly sides: readonly VersionColumn[];
}

const BASE_COLOUR = 0;
const SIDE_COLOURS = [2, 1, 4, 3, 5];

const capitalised = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** `hasWinner` is false for a conflict that the checker made up, because no database has chosen among its revisions. */
export function versionColumns(
  conflict: Conflict,
  cluster: ClusterConflict | undefined,
  hasWinner: boolean,
): VersionColumns {
  const versions: readonly unknown[] = conflict.siblings;
  const [winner] = hasWinner ? rankLeaves(versions.filter(isRevision), conflict.namedWinner) : [];
  const revisionOf = (version: unknown) =>
    isRevision(version) ? `${shortRevisionId(version._rev)}${version === winner ? ', winner' : ''}` : undefined;

  const sides = versions.map((version, i): VersionColumn => {
    const { name, label } = cluster?.sides[i] ?? {};
    if (name === undefined || label === undefined)
      return {
        name: capitalised(sideName(i)),
        detail: revisionOf(version),
        colour: SIDE_COLOURS[i % SIDE_COLOURS.length],
      };
    return { name, detail: name === label ? undefined : label, colour: versionColourIndex(label) };
  });
  const label = cluster?.baseLabel;
  const ownColour = cluster === undefined ? BASE_COLOUR : undefined;
  const colour = label === undefined ? ownColour : versionColourIndex(label);
  return { base: { name: 'Base', detail: label ?? revisionOf(conflict.base), colour }, sides };
}
