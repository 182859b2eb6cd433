// What a version did to the items of a list that is stored as text, such as “book, pen and cup”.
import type { KeyView, VersionNode } from '../views/views';

export interface ItemChanges {
  /** Relative to the only parent. Empty for a merge. */
  readonly added: readonly string[];
  readonly removed: readonly string[];
  /** The items of a merge that one of its parents had removed. */
  readonly returned: readonly string[];
  /** The items that a merge lacks, although none of its parents had removed them. */
  readonly lost: readonly string[];
}

export const ITEM_SEPARATOR = /(, | and )/;

const NO_CHANGES: ItemChanges = { added: [], removed: [], returned: [], lost: [] };

function itemsOf({ value }: Pick<VersionNode, 'value'>): readonly string[] {
  return value?.preview.split(ITEM_SEPARATOR).filter((part) => part !== '' && !ITEM_SEPARATOR.test(part)) ?? [];
}

/** Returns the items of `versions` that none of `others` has. */
export function itemsMissingFrom(
  others: readonly Pick<VersionNode, 'value'>[],
  versions: readonly VersionNode[],
): readonly string[] {
  const present = others.flatMap(itemsOf);
  return [...new Set(versions.flatMap(itemsOf))].filter((item) => !present.includes(item));
}

/** A merge is judged only if its parents replaced the same version. */
export function itemChangesOf({ versions }: KeyView, version: VersionNode): ItemChanges {
  const parents = version.parents.flatMap((id) => versions.get(id) ?? []);
  if (parents.length === 0 || version.value?.type !== 'string') return NO_CHANGES;

  const dropped = itemsMissingFrom([version], parents);
  if (parents.length === 1) return { ...NO_CHANGES, added: itemsMissingFrom(parents, [version]), removed: dropped };

  const ancestor = [...versions.values()].findLast(({ id }) => parents.every((parent) => parent.parents.includes(id)));
  if (ancestor === undefined) return NO_CHANGES;

  const removals = parents.flatMap((parent) => itemsMissingFrom([parent], [ancestor]));
  return {
    ...NO_CHANGES,
    returned: itemsOf(version).filter((item) => removals.includes(item)),
    lost: dropped.filter((item) => !removals.includes(item)),
  };
}
