// FIFO eviction for bounded sets and maps.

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
