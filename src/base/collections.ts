// Operations on arrays, sets and maps that the language lacks.

/** Appends any number of items. `list.push(...more)` overflows the stack at a few hundred thousand arguments. */
export function append<Item>(list: Item[], more: Iterable<Item>): void {
  for (const item of more) list.push(item);
}

/**
 * Counts the leading items that satisfy `isEarly`, by binary search. REQUIRES: all such items come first, and so do
 * those before index `from`.
 */
export function countWhile<Item>(items: ArrayLike<Item>, isEarly: (item: Item) => boolean, from = 0): number {
  let low = from;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isEarly(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Counts the entries of a sorted array that are at most `limit`. */
export const countUpTo = (ascending: ArrayLike<number>, limit: number): number =>
  countWhile(ascending, (value) => value <= limit);

/** Takes the oldest entries out of a set or map until it has no more than `limit`. */
export function dropOldest<K>(
  collection: { readonly size: number; keys(): Iterable<K>; delete(key: K): boolean },
  limit: number,
): void {
  if (collection.size <= limit) return; // an iterator would first skip every deleted entry
  for (const oldest of collection.keys()) {
    if (collection.size <= limit) return;
    collection.delete(oldest);
  }
}
