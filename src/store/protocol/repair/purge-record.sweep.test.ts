// The exhaustive comparison of the replica code with the reference model of rule 28.
// @module-tag nightly
import { expect, it } from 'vitest';
import { sweepSize } from '#base/testing/sweep.ts';
import { type SearchLimits, searchPurges } from './testing/purge-search';

const BASIC = { earlyWrites: 1, purges: 2, restores: 0, interruptsPurges: false, skewsMs: [0, 600_000] };

// The first search finds a record that is stored as a tombstone, a purged tombstone that beats a later write, and two
// purges that are merged into one.
const SEARCHES: readonly SearchLimits[] = [
  { ...BASIC, writes: 3 },
  { ...BASIC, writes: 2, restores: 1, interruptsPurges: true },
  { ...BASIC, writes: 3, earlyWrites: 2, purges: 1, restores: 1 },
  { ...BASIC, writes: 2, earlyWrites: 2, interruptsPurges: true, skewsMs: [0, 600_000, -600_000] },
];

it.each(SEARCHES.slice(0, sweepSize({ whole: SEARCHES.length, sample: 1 })))(
  'two replicas match the model in every reachable state (rule 28): %j',
  (limits) => {
    const { states, mismatches } = searchPurges(limits);

    expect(mismatches).toEqual([]);
    expect(states).toBeGreaterThan(50_000);
  },
);
