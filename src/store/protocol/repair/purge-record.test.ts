// The boundaries, size limit and encoding of a last-write-wins purge record (rule 28).
import { expect, it } from 'vitest';
import { encodeHint } from '../records';
import { settingsFrom } from '../settings';
import type { VersionSet } from '../versions/version-set';
import { versioningOf } from '../versions/versioning';
import { MAX_CUTOFFS } from './purge-cutoffs';
import {
  combineRecords,
  decodePurgeRecord,
  deletedVersions,
  encodePurgeRecord,
  purgedDots,
  purgeRecordFrom,
} from './purge-record';

const settings = settingsFrom({ conflicts: 'last-write-wins', tombstoneGraceMs: 100 });
const rules = { settings, versioning: versioningOf(settings) };

const version = (actor: string, timeMs: number, writtenUs: number): VersionSet => ({
  clock: [{ actor, counter: 1, timeMs }],
  siblings: [{ dot: { actor, counter: 1 }, writtenUs, value: undefined, digest: '' }],
});

const recordOf = (...tombstones: VersionSet[]) =>
  tombstones.map((one) => purgeRecordFrom(settings, [one])).reduce((all, one) => combineRecords(rules, all, one));

const TWO_PURGES = recordOf(version('n1', 0, 900), version('n2', 200, 500));

it.each([
  { timeMs: 99, writtenUs: 899, isDeleted: true },
  { timeMs: 99, writtenUs: 901, isDeleted: false },
  { timeMs: 100, writtenUs: 899, isDeleted: false },
  { timeMs: 299, writtenUs: 499, isDeleted: true },
  { timeMs: 299, writtenUs: 501, isDeleted: false },
  { timeMs: 300, writtenUs: 499, isDeleted: false },
])('applies each purge with its own time and timestamp: %j', ({ timeMs, writtenUs, isDeleted }) => {
  expect(deletedVersions(rules, TWO_PURGES, version('n3', timeMs, writtenUs))).toHaveLength(isDeleted ? 1 : 0);
});

it('keeps one purge while timestamps rise, and only the latest ones while they fall', () => {
  const actorsKept = (direction: number) => {
    const tombstones = Array.from({ length: MAX_CUTOFFS + 1 }, (_, i) => version(`n${i}`, 200 * i, direction * i));
    return purgedDots(recordOf(...tombstones)).map(({ actor }) => actor);
  };

  expect(actorsKept(1)).toEqual([`n${MAX_CUTOFFS}`]);
  expect(actorsKept(-1)).toEqual(Array.from({ length: MAX_CUTOFFS }, (_, i) => `n${i + 1}`));
});

it('stores one purge in the layout of a hint, as earlier releases did', () => {
  const set = version('n1', 0, 900);
  const bytes = encodeHint({ storedAtMs: 7, set });

  expect(encodePurgeRecord(7, recordOf(set))).toEqual(bytes);
  expect(decodePurgeRecord(settings, bytes)).toEqual({ atMs: 7, record: recordOf(set) });
});

it('stores several purges, and rejects a truncated record', () => {
  const bytes = encodePurgeRecord(7, TWO_PURGES);

  expect(decodePurgeRecord(settings, bytes)).toEqual({ atMs: 7, record: TWO_PURGES });
  expect(() => decodePurgeRecord(settings, bytes.slice(0, -1))).toThrow('ends before its last field');
});
