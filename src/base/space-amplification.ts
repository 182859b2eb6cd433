// An upper bound on the space amplification of a set of SSTables. Tables with disjoint key ranges hold different keys,
// so the largest total size of non-overlapping tables is a lower bound on the live data.

interface TableRange {
  readonly smallest: string;
  readonly largest: string;
  readonly bytes: number;
}

/**
 * Returns total bytes per byte of live data, or 1 if no tables overlap. Ignores deletions and assumes that all versions
 * of a key have the same size.
 */
export function spaceAmplification(tables: readonly TableRange[]): number {
  const weights = new Map<TableRange, number>(); // for each table: the largest disjoint set (in bytes) that ends with it
  const ending = tables.toSorted((a, b) => (a.largest < b.largest ? -1 : 1));
  let ended = 0;
  let heaviest = 0;
  let all = 0;
  for (const table of tables.toSorted((a, b) => (a.smallest < b.smallest ? -1 : 1))) {
    for (let next = ending[ended]; next && next.largest < table.smallest; next = ending[++ended]) {
      heaviest = Math.max(heaviest, weights.get(next) ?? 0);
    }
    weights.set(table, heaviest + table.bytes);
    all += table.bytes;
  }
  return all === 0 ? 1 : all / Math.max(...weights.values());
}
