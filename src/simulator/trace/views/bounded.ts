// Size-limited maps and lists that evict their oldest entry.
import { dropOldest } from '#base/collections.ts';

/** Sets an entry, evicting the oldest if the map is full. An existing key keeps its position. */
export function setBounded<K, V>(map: Map<K, V>, key: K, value: V, limit: number): void {
  map.set(key, value);
  dropOldest(map, limit);
}

/** Appends a value, evicting the oldest if the list is full. */
export function pushBounded<V>(list: V[], value: V, limit: number): void {
  list.push(value);
  if (list.length > limit) list.shift();
}

/** Appends an item. Above the limit, drops the oldest quarter at once, to amortise the cost of eviction. */
export function pushWithLimit<Item>(list: Item[], item: Item, limit: number): void {
  list.push(item);
  if (list.length > limit) list.splice(0, Math.ceil(limit / 4));
}
