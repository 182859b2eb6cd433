// Picks the next compaction's inputs and output level. Levelled compaction follows leveldb db/version_set.cc,
// PickCompaction. Size-tiered compaction keeps one sorted run per level and merges adjacent runs of similar size
// (RocksDB's universal compaction). In both, deeper levels always hold older data.
import { compareBytes } from '#base/bytes.ts';
import { LEVELS } from '../format/constants';
import { compareInternalKeys, userKeyOf } from '../format/internal-key';
import type { TableMeta } from '../format/version-edit';
import { type Levels, tablesBetween, totalTableBytes } from '../persistence/levels';
import type { CompactionReason } from '../storage-event';

export type CompactionStyle = 'levelled' | 'size-tiered';

/** Level 0 is compacted at this many tables, because a read may have to check each of them. */
const LEVEL_0_TRIGGER = 4;
/** How much bigger each level may be than the one above. */
const LEVEL_FACTOR = 10;
/** Approximate size limit for tables merged within level 0, because tables are built in memory. */
const LEVEL_0_TABLE_BYTES = 16 * 1024 * 1024;
/** An output table may overlap at most this many tables' worth of the level below. This bounds later compactions. */
export const GRANDPARENT_TABLES = 10;

export interface CompactionPlan {
  because: CompactionReason;
  level: number;
  outputLevel: number;
  /**
   * The input tables, in level order. Older versions of their keys can exist only in levels below `outputLevel` (and,
   * if that is 0, in the other level-0 tables).
   */
  inputs: readonly TableMeta[];
  /** A trivial move: the single input changes level without being rewritten. */
  isMove: boolean;
}

interface PlanLimits {
  style: CompactionStyle;
  /** The size of a full memtable, which is also the target size of a compaction's output tables. */
  tableBytes: number;
  /** For each level, the key at which its last compaction ended. The next one starts after it. */
  pointers: ReadonlyMap<number, Uint8Array>;
  /** Corrupt tables, which are never chosen as inputs. */
  damaged: ReadonlySet<number>;
}

/** A level's size limit. Level 1 is as large as a full level 0, so that a compaction reads equal amounts from both. */
const levelLimitBytes = (level: number, tableBytes: number): number =>
  LEVEL_0_TRIGGER * tableBytes * LEVEL_FACTOR ** (level - 1);

/** Returns undefined if no level needs compaction, or if corrupt tables block all that do. */
export function planCompaction(levels: Levels, limits: PlanLimits): CompactionPlan | undefined {
  const plan = limits.style === 'levelled' ? planLevelled(levels, limits) : planTiered(levels, limits);
  return plan ?? (limits.damaged.size > 0 ? planWithinLevel0(levels[0] ?? [], limits) : undefined);
}

/** Plans a major compaction: all tables go into the deepest used level, at least 1. Undefined without tables. */
export function planMajorCompaction(levels: Levels): CompactionPlan | undefined {
  const inputs = levels.flat();
  const first = inputs[0];
  const last = inputs.at(-1);
  if (!first || !last) return undefined;
  return { because: 'requested', level: first.level, outputLevel: Math.max(1, last.level), inputs, isMove: false };
}

function planLevelled(levels: Levels, limits: PlanLimits): CompactionPlan | undefined {
  const fullness = levels.map((tables, level) =>
    level === 0 ? tables.length / LEVEL_0_TRIGGER : totalTableBytes(tables) / levelLimitBytes(level, limits.tableBytes),
  );
  const overfull = [...fullness.keys()].filter((level) => level < LEVELS - 1 && (fullness[level] ?? 0) >= 1);
  for (const level of overfull.sort((a, b) => (fullness[b] ?? 0) - (fullness[a] ?? 0))) {
    const tables = levels[level] ?? [];
    for (const first of level === 0 ? tables.toReversed() : roundRobinOrder(tables, limits.pointers.get(level))) {
      const plan = planMergeIntoNextLevel(levels, level, first, limits.tableBytes);
      if (!includesCorruptTable(plan.inputs, limits)) return plan;
    }
  }
  return undefined;
}

// Plans the compaction of `first` into the next level, together with all overlapping tables.
function planMergeIntoNextLevel(levels: Levels, level: number, first: TableMeta, tableBytes: number): CompactionPlan {
  const upper = expandToOverlaps(levels[level] ?? [], [first]);
  const below = levels[level + 1] ?? [];
  const lower = expandToOverlaps(below, overlappingTables(below, upper));
  const inputs = [...upper, ...lower];
  const grandparents = totalTableBytes(overlappingTables(levels[level + 2] ?? [], inputs));
  return {
    because: level === 0 ? 'level-0-full' : 'level-too-large',
    level,
    outputLevel: level + 1,
    inputs,
    isMove: inputs.length === 1 && grandparents <= GRANDPARENT_TABLES * tableBytes,
  };
}

// Plans a size-tiered compaction: takes all of level 0, then each older sorted run that is no larger than the inputs so
// far. The output goes to the level just above the first run that is not taken. Runs roughly double in size per level,
// so the fixed number of levels is enough.
function planTiered(levels: Levels, limits: PlanLimits): CompactionPlan | undefined {
  const [newest = [], ...runs] = levels;
  if (newest.length < LEVEL_0_TRIGGER || includesCorruptTable([...newest, ...(runs[0] ?? [])], limits))
    return undefined;
  const inputs = [...newest];
  let outputLevel = LEVELS - 1;
  for (const [i, run] of runs.entries()) {
    const level = i + 1;
    const isLarger = totalTableBytes(run) > totalTableBytes(inputs);
    if (level > 1 && (isLarger || includesCorruptTable(run, limits))) {
      outputLevel = level - 1;
      break;
    }
    // Level 1 is normally included whatever its size, because the output cannot go into level 0. But if level 2 is
    // corrupt, a large level 1 would be rewritten every time, so plan nothing.
    if (isLarger && includesCorruptTable(runs[1] ?? [], limits)) return undefined;
    inputs.push(...run);
  }
  return { because: 'level-0-full', level: 0, outputLevel, inputs, isMove: false };
}

// Used when corrupt tables block compaction out of level 0. Merges the newest level-0 tables of similar size into one,
// to limit read amplification (RocksDB's intra-L0 compaction).
function planWithinLevel0(tables: readonly TableMeta[], limits: PlanLimits): CompactionPlan | undefined {
  const inputs: TableMeta[] = [];
  for (const table of tables) {
    const isSimilar = inputs.length < LEVEL_0_TRIGGER - 1 || table.bytes <= 2 * totalTableBytes(inputs);
    if (!isSimilar || table.bytes > LEVEL_0_TABLE_BYTES || includesCorruptTable([table], limits)) break;
    inputs.push(table);
  }
  if (inputs.length < LEVEL_0_TRIGGER) return undefined;
  return { because: 'level-0-full', level: 0, outputLevel: 0, inputs, isMove: false };
}

const includesCorruptTable = (tables: readonly TableMeta[], { damaged }: PlanLimits): boolean =>
  damaged.size > 0 && tables.some(({ table }) => damaged.has(table));

// Returns a level's tables in round-robin order, starting after the key where its last compaction ended.
function roundRobinOrder(tables: readonly TableMeta[], pointer: Uint8Array | undefined): readonly TableMeta[] {
  const next = tables.findIndex(({ largest }) => pointer === undefined || compareInternalKeys(largest, pointer) > 0);
  return next <= 0 ? tables : [...tables.slice(next), ...tables.slice(0, next)];
}

// Expands `chosen` to all tables of the level that overlap it transitively, so that a key's versions stay together.
function expandToOverlaps(tables: readonly TableMeta[], chosen: readonly TableMeta[]): readonly TableMeta[] {
  const wider = overlappingTables(tables, chosen);
  return wider.length === chosen.length ? wider : expandToOverlaps(tables, wider);
}

function overlappingTables(tables: readonly TableMeta[], chosen: readonly TableMeta[]): readonly TableMeta[] {
  let smallest: Uint8Array | undefined;
  let largest: Uint8Array | undefined;
  for (const table of chosen) {
    if (!smallest || compareInternalKeys(table.smallest, smallest) < 0) smallest = table.smallest;
    if (!largest || compareBytes(userKeyOf(table.largest), userKeyOf(largest)) > 0) largest = table.largest;
  }
  return smallest && largest ? tablesBetween(tables, userKeyOf(smallest), userKeyOf(largest)) : [];
}
