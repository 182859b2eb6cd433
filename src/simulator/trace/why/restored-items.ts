// The items that a merge brings back although one of its siblings had removed them, as in Dynamo's shopping cart.
import { versionId } from '../events/causality';
import type { ResponseEvent, ValueSummary } from '../events/event';
import { itemsMissingFrom } from '../facts/item-changes';
import { partsOfJson } from '../text/value-parts';
import type { FactView, VersionNode } from '../views/views';

export interface RestoredItems {
  readonly items: readonly string[];
  /** A sibling that had removed them. */
  readonly removedBy: VersionNode;
}

/** Undefined unless a read merged siblings that replaced the same version, and the trace has their whole values. */
export function restoredItemsOf(view: FactView, response: ResponseEvent): RestoredItems | undefined {
  const { op, key, merged, siblings = [] } = response;
  const versions = view.versions.get(key)?.versions;
  const result = merged?.value;
  if (op !== 'get' || result === undefined || versions === undefined) return undefined;

  const inputs = siblings.flatMap(({ dot }) => versions.get(versionId(dot)) ?? []);
  const ancestor = [...versions.values()].findLast(({ id }) => inputs.every(({ parents }) => parents.includes(id)));
  if (ancestor === undefined || inputs.length < 2) return undefined;

  const gone = removedItems(ancestor, result);
  for (const input of inputs) {
    const items = removedItems(ancestor, input.value)?.filter((item) => gone?.includes(item) === false) ?? [];
    if (items.length > 0) return { items, removedBy: input };
  }
  return undefined;
}

/** Returns the items and fields of `ancestor` that `value` lacks. Undefined if the two cannot be compared. */
function removedItems(ancestor: VersionNode, value: ValueSummary | undefined): readonly string[] | undefined {
  const old = ancestor.value;
  if (old === undefined || value?.type !== old.type || [old, value].some(({ preview }) => preview.endsWith('…')))
    return undefined;
  if (old.type === 'string') return itemsMissingFrom([{ value }], [ancestor]);

  const [before, after] = [old, value].map(({ preview }) => partsOfJson(preview));
  return before && after && [...before].flatMap(([name, { item = name }]) => (after.has(name) ? [] : item));
}
