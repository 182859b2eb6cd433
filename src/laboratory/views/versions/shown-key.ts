// Removes the parts that a lesson hides from a key's model. The graph, the figure and their spoken texts use the result.

import { type ItemChanges, itemChangesOf } from '#simulator/trace/facts/item-changes.ts';
import type { KeyNote, VersionNode } from '#simulator/trace/views/views.ts';
import type { DiagramPart } from '../../guidance/parts';
import { findMergeNote } from '../../selectors/key-notes';
import { changedFieldsOf, parentsOf } from './field-lines';
import { partsOfVersion, type VersionStatus } from './version-status';
import { isOrderedByTimestamp } from './version-text';
import type { FollowedKey } from './versions-model';

export type MergeNote = Extract<KeyNote, { readonly kind: 'merged' }>;

/** What a version's box may show and say. A hidden fact is undefined or empty. */
export interface ShownVersion {
  readonly label: string | undefined;
  readonly status: VersionStatus | undefined;
  readonly parents: readonly VersionNode[];
  /** Set only if timestamps order the versions. */
  readonly writtenMs: number | undefined;
  /** The versions against which its changes are marked. */
  readonly changedFrom: readonly VersionNode[];
  readonly changedFields: readonly string[];
}

export interface ShownKey extends FollowedKey {
  /** The versions that may have a box, oldest first. */
  readonly versions: readonly VersionNode[];
  readonly siblings: readonly VersionNode[];
  readonly shownOf: (version: VersionNode) => ShownVersion;
  readonly itemChangesOf: (version: VersionNode) => ItemChanges | undefined;
  /** The automatic merge of exactly the current siblings. */
  readonly merge: MergeNote | undefined;
  readonly hasNextPut: boolean;
  readonly hasLabels: boolean;
  readonly hasClocks: boolean;
  readonly hasTimestamps: boolean;
  readonly hasAncestry: boolean;
  readonly hasComparison: boolean;
  /** Whether the figure may explain the versions in a note. */
  readonly hasNote: boolean;
}

/** The figure's note would give away what these parts show. */
const NOTE_PARTS: readonly DiagramPart[] = ['status', 'label', 'comparison', 'ancestry', 'timestamp', 'headline'];

export function shownKeyOf(followed: FollowedKey, hidden: readonly DiagramPart[]): ShownKey {
  const { model } = followed;
  const { key, summary } = model;
  const shows = (part: string) => !hidden.some((each) => each === part);
  const hasBox = (version: VersionNode) =>
    shows('graph') && partsOfVersion(version, model.statusOf(version)).split(' ').every(shows);

  const versions = [...key.versions.values()].filter(hasBox);
  const isTimed = isOrderedByTimestamp(model.settings);
  const hasTimestamps = isTimed && shows('timestamp');
  const hasSiblings = summary.siblings.every(hasBox);
  const merge = findMergeNote(key, summary.siblings);

  const shownOf = (version: VersionNode): ShownVersion => ({
    label: shows('label') ? version.label : undefined,
    status: shows('status') ? model.statusOf(version) : undefined,
    parents: shows('ancestry') ? parentsOf(version, model).filter(hasBox) : [],
    writtenMs: hasTimestamps ? version.writtenMs : undefined,
    changedFrom: shows('change') ? parentsOf(version, model) : [],
    changedFields: shows('change') ? changedFieldsOf(version, followed) : [],
  });
  const shownItemChanges = (version: VersionNode) => {
    const changes = itemChangesOf(key, version);
    return changes && !shows('change') ? { ...changes, added: [], removed: [] } : changes;
  };

  return {
    ...followed,
    versions,
    siblings: summary.siblings.filter(hasBox),
    shownOf,
    itemChangesOf: shownItemChanges,
    merge: shows('merge') && hasSiblings ? merge : undefined,
    hasNextPut: shows('next-put') && hasSiblings && merge === undefined,
    hasLabels: shows('label'),
    hasClocks: shows('clock'),
    hasTimestamps,
    hasAncestry: shows('ancestry'),
    hasComparison: shows('comparison') && shows('clock') && hasTimestamps === isTimed && hasSiblings,
    hasNote: versions.length === key.versions.size && NOTE_PARTS.every(shows),
  };
}
