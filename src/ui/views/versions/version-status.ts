// Classifies each version of a key (current, sibling, superseded and so on), which determines its style in the graph.
import { heldVersionIds } from '../../../trace/projections/version-graph';
import type { KeyView, VersionNode } from '../../../trace/views/views';
import { falseSiblingsIn, lostWritesIn, purgedVersionIds } from '../../selectors/key-notes';
import type { KeySummary } from '../../selectors/key-summary';

export type VersionStatus = 'current' | 'sibling' | 'false-sibling' | 'superseded' | 'overruled' | 'reaped' | 'unheld';

/** CSS classes for a graph box or lane segment that holds a current version. */
export const CURRENT_LOOKS = {
  current: 'border-ok bg-ok-soft',
  sibling: 'border-warn bg-warn-soft',
} as const;

export type VersionClassifier = (version: VersionNode) => VersionStatus;

export function createVersionClassifier(key: KeyView, { siblings, losing, hints }: KeySummary): VersionClassifier {
  const current = new Set(siblings.map(({ id }) => id));
  const held = new Set([...heldVersionIds(key.holders), ...hints.flatMap((hint) => hint.holds)]);
  const isParent = (id: string) => [...key.versions.values()].some(({ parents }) => parents.includes(id));
  const overruled = lostWritesIn(key);
  const purged = purgedVersionIds(key);
  const falseSiblings = falseSiblingsIn(key);
  return ({ id }) => {
    if (falseSiblings.has(id)) return 'false-sibling';
    if (current.has(id)) return siblings.length > 1 ? 'sibling' : 'current';
    if (losing.some((one) => one.id === id) || (!held.has(id) && overruled.has(id))) return 'overruled';
    if (!held.has(id) && purged.has(id)) return 'reaped';
    return held.has(id) || isParent(id) ? 'superseded' : 'unheld';
  };
}
