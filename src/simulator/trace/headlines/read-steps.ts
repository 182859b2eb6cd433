// The steps of one read through an engine (rule 35): the memtables, then each table whose range covers the key.
import type {
  ListedEntry,
  RecordSummary,
  StorageContents,
  StorageView,
  TableSearch,
  TableView,
  Unlisted,
} from '../views/views';

export type TracedRead = NonNullable<StorageView['lastRead']>;
export type Entry = ListedEntry<RecordSummary>;

export interface ReadStep {
  /** Where the read looked. A number identifies an SSTable. */
  readonly place: 'memtable' | 'immutable' | number;
  /** `miss`: the key is absent, and no Bloom filter was involved. */
  readonly outcome: 'miss' | 'filtered' | 'false-positive' | 'found' | Unlisted['unlisted'];
  readonly block?: number | undefined;
  /** Whether the block was in the block cache. Unknown for a simulated read. */
  readonly cache?: 'hit' | 'miss' | undefined;
  /** `probes` ends at the first zero bit, where the engine stops testing. */
  readonly bloom?: TableSearch['bloom'];
}

export interface FollowedRead {
  /** The engine's record key. */
  readonly key: string;
  /** False for a simulated read, which shows the path that a read would take. */
  readonly tookPlace: boolean;
  readonly steps: readonly ReadStep[];
  /** Whether the entry that was found marks the key as deleted. */
  readonly isDeleted: boolean;
}

export const isClientTombstone = ({ value }: Entry): boolean =>
  value !== undefined &&
  value.versions > 0 &&
  value.versions === value.siblings.length &&
  value.siblings.every((sibling) => sibling.value === undefined);

/** The tables in the order in which a read meets them: by level, newest first in level 0, and by key in the others. */
export const inReadOrder = <Table extends TableView>(tables: readonly Table[]): readonly Table[] =>
  tables.toSorted(
    (a, b) => a.level - b.level || (a.level === 0 ? b.table - a.table : a.smallest < b.smallest ? -1 : 1),
  );

/**
 * Returns the tables that a read passed without a step, because its key is outside their ranges. Each is mapped to the
 * index of the step after which that happened. `tables` are in read order.
 */
export function tablesOutOfRange(
  tables: readonly TableView[],
  { key, steps }: FollowedRead,
): ReadonlyMap<number, number> {
  const passed = new Map<number, number>();
  let step = steps.findLastIndex(({ place }) => typeof place !== 'number');
  for (const { table, smallest, largest } of tables) {
    const last = steps[step];
    if (last !== undefined && !PASSED.includes(last.outcome)) break;

    if (steps[step + 1]?.place === table) step++;
    else if (key < smallest || key > largest) passed.set(table, step);
  }
  return passed;
}

/** Converts a read recorded in the trace into steps. The trace has no Bloom filter bits. */
export function tracedReadToSteps({ key, memtable, immutable, tables, found }: TracedRead): FollowedRead {
  const steps: ReadStep[] = [{ place: 'memtable', outcome: memtable === 'miss' ? 'miss' : 'found' }];
  if (immutable !== 'absent') steps.push({ place: 'immutable', outcome: immutable === 'miss' ? 'miss' : 'found' });
  for (const { table, bloom, block, cache, found: holds } of tables) {
    const outcome = holds ? 'found' : bloom === 'no' ? 'filtered' : 'false-positive';
    steps.push({ place: table, outcome, block, cache });
  }
  return { key, tookPlace: true, steps, isDeleted: !found && steps.at(-1)?.outcome === 'found' };
}

/**
 * Simulates a read of the inspected key. Sets `tookPlace` only if the `traced` read took the same steps. They can
 * differ, because a metrics-only load changes the engine without emitting trace events.
 */
export function simulateRead(contents: StorageContents, traced: TracedRead | undefined): FollowedRead {
  const steps: ReadStep[] = [];
  let entry: Entry | undefined;
  for (const { step, entries } of possibleReadSteps(contents)) {
    steps.push(step);
    entry = entries.find(({ key }) => key === contents.key);
    if (!PASSED.includes(step.outcome)) break;
  }
  const real = traced?.key === contents.key && !traced.isOutdated ? tracedReadToSteps(traced).steps : [];
  const tookPlace = stepsComparisonKey(real) === stepsComparisonKey(steps);
  return {
    key: contents.key,
    tookPlace,
    steps: tookPlace ? steps.map((step, i) => ({ ...step, cache: real[i]?.cache })) : steps,
    isDeleted: entry !== undefined && (entry.value === undefined || isClientTombstone(entry)),
  };
}

const PASSED: readonly ReadStep['outcome'][] = ['miss', 'filtered', 'false-positive'];

// Counts a false positive as a miss: the trace does not show whether the table had a Bloom filter.
const stepsComparisonKey = (steps: readonly ReadStep[]): string =>
  steps.map(({ place, outcome }) => `${place} ${outcome === 'false-positive' ? 'miss' : outcome}`).join();

function* possibleReadSteps(contents: StorageContents): Generator<{ step: ReadStep; entries: readonly Entry[] }> {
  for (const place of ['memtable', 'immutable'] as const) {
    const entries = contents[place]?.listing.entries;
    if (entries === undefined) continue;
    yield { step: { place, outcome: entries.some(({ key }) => key === contents.key) ? 'found' : 'miss' }, entries };
  }
  for (const { table, search, listing } of contents.tables) {
    if (search !== undefined)
      yield { step: tableStep(table, search), entries: 'entries' in listing ? listing.entries : [] };
  }
}

function tableStep(place: number, search: TableSearch | Unlisted): ReadStep {
  if ('unlisted' in search) return { place, outcome: search.unlisted };
  const { block, bloom } = search;
  const outcome = search.outcome === 'absent' ? (bloom ? 'false-positive' : 'miss') : search.outcome;
  if (bloom === undefined) return { place, outcome, block };
  const zero = bloom.probes.findIndex((bit) => bloom.bits[bit] === '0');
  return { place, outcome, block, bloom: zero < 0 ? bloom : { ...bloom, probes: bloom.probes.slice(0, zero + 1) } };
}
