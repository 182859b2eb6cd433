// Operations on arrays, sets, maps and plain objects that the language lacks.

/** Appends any number of items. `list.push(...more)` overflows the stack at a few hundred thousand arguments. */
export function append<Item>(list: Item[], more: Iterable<Item>): void {
  for (const item of more) list.push(item);
}

/**
 * Counts the leading items that satisfy `isEarly`, by binary search. REQUIRES: matching items come first, and every
 * item before index `from` matches.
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

/** Inserts an item into a list sorted by time, after any items with the same time. */
export function insertByTime<Item extends { readonly at: number }>(list: Item[], item: Item): void {
  const index = countWhile(list, ({ at }) => at <= item.at);
  list.splice(index, 0, item);
}

/**
 * Returns the map's value for a key, creating and storing the value if it is missing. Stands in for
 * `Map.prototype.getOrInsertComputed`, which the page's oldest browsers lack.
 */
export function getOrInsert<Key, Value>(
  map: { get(key: Key): Value | undefined; set(key: NoInfer<Key>, value: NoInfer<Value>): unknown },
  key: Key,
  create: () => NoInfer<Value>,
): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const created = create();
  map.set(key, created);
  return created;
}

/**
 * Groups items by key, in input order. Stands in for `Map.groupBy`, which the page's oldest browsers lack, but leaves out
 * items without a key.
 */
export function groupBy<Item, Key>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): ReadonlyMap<Key, readonly Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (key !== undefined) getOrInsert(groups, key, () => []).push(item);
  }
  return groups;
}

/** Splits items into groups that are linked directly or through other items. Keeps the input order. */
export function connectedGroups<Item>(items: readonly Item[], areLinked: (a: Item, b: Item) => boolean): Item[][] {
  const left = new Set(items);
  const groups: Item[][] = [];
  for (const first of left) {
    const group = new Set([first]);
    for (const item of group) for (const other of left) if (areLinked(item, other)) group.add(other);
    for (const item of group) left.delete(item);
    groups.push(items.filter((item) => group.has(item)));
  }
  return groups;
}

export const omitUndefined = <Given extends object>(
  given: Given,
): { [Field in keyof Given]: Exclude<Given[Field], undefined> } =>
  Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)) as never;

/** Compares field by field with `===`. REQUIRES: both objects have the same fields. */
export function haveEqualFields<Fields extends object>(a: Fields, b: Fields): boolean {
  for (const field in a) if (a[field] !== b[field]) return false;
  return true;
}

/** Where each collection's last eviction ended. A new iterator would first step over thousands of deleted entries. */
const evictionCursors = new WeakMap<object, Iterator<unknown>>();

/** Evicts the oldest entries of a set or map until at most `limit` remain. */
export function dropOldest(collection: Set<unknown> | Map<unknown, unknown>, limit: number): void {
  if (collection.size <= limit) {
    evictionCursors.delete(collection); // an iterator that does not advance keeps each former hash table in memory
    return;
  }

  const cursor = getOrInsert(evictionCursors, collection, () => collection.keys());
  while (collection.size > limit) collection.delete(cursor.next().value);
}

/** Stores an entry as the map's newest, and evicts the oldest ones beyond `limit`. */
export function setNewest<K, V>(map: Map<K, V>, key: K, value: V, limit: number): void {
  map.delete(key);
  map.set(key, value);
  dropOldest(map, limit);
}

/** True for any object but an array. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const NO_ITEMS: readonly never[] = [];

/** Empties a list and returns its items. Allocates nothing for an empty list. */
export const takeAll = <T>(list: T[]): readonly T[] => (list.length === 0 ? NO_ITEMS : list.splice(0));
