// Finds the live tables that overlap a key or range (leveldb db/version_set.cc, FindFile and SomeFileOverlapsRange).
import { countWhile } from '#base/collections.ts';
import { compareUserKey, userKeyOf } from '../format/internal-key';
import { type KeyRange, overlaps } from '../format/key-range';
import type { TableMeta } from '../format/version-edit';

/** The live tables by level. Level 0 is newest first and may overlap; deeper levels are disjoint and in key order. */
export type Levels = readonly (readonly TableMeta[])[];

/** The tables whose key range covers a user key, in read order. */
export function tablesCoveringKey(levels: Levels, userKey: Uint8Array): TableMeta[] {
  const found: TableMeta[] = [];
  for (const tables of levels) {
    if (tables.length === 0) continue;
    if (tables[0]?.level === 0) {
      for (const table of tables) if (tableCoversKey(table, userKey)) found.push(table);
    }
    // LevelDB itself can leave versions of one key in two neighbouring tables, the newer ones in the first.
    else
      for (let i = firstTableEndingAtOrAfter(tables, userKey); tableCoversKey(tables[i], userKey); i++)
        found.push(tables[i] as TableMeta);
  }
  return found;
}

export const tablesInRange = (tables: readonly TableMeta[], range: KeyRange): TableMeta[] =>
  tables.filter(({ smallest, largest }) => overlaps(range, userKeyOf(smallest), userKeyOf(largest)));

/** Returns the tables that overlap the inclusive user key range [first, last]. */
export const tablesBetween = (tables: readonly TableMeta[], first: Uint8Array, last: Uint8Array): TableMeta[] =>
  tables.filter(({ smallest, largest }) => compareUserKey(last, smallest) >= 0 && compareUserKey(first, largest) <= 0);

export const totalTableBytes = (tables: readonly TableMeta[]): number =>
  tables.reduce((sum, { bytes }) => sum + bytes, 0);

const tableCoversKey = (table: TableMeta | undefined, userKey: Uint8Array): boolean =>
  table !== undefined && compareUserKey(userKey, table.smallest) >= 0 && compareUserKey(userKey, table.largest) <= 0;

// REQUIRES: the tables are in key order, as in levels 1 and deeper.
const firstTableEndingAtOrAfter = (tables: readonly TableMeta[], userKey: Uint8Array): number =>
  countWhile(tables, ({ largest }) => compareUserKey(userKey, largest) > 0);
