import { describe, expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import { decodeSet, encodeSet } from './records';
import { valueFrom } from './value';
import { EMPTY_CLOCK } from './versions/clock';
import { createLwwVersion, mergeLww } from './versions/last-write-wins';
import { EMPTY_SET, type VersionSet } from './versions/version-set';

const bytesOf = (hex: string): Uint8Array =>
  Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));

describe('the version set codec', () => {
  it('reads format 1, which has no write timestamps', () => {
    // Format 1, clock [n1:2 at 5 ms], one sibling n1:2 = "v" with its digest, one tombstone n1:1.
    const old = bytesOf(`01 01 02 6e31 02 05 02 00 02 03 0102030405060708 01 76 00 01 00`.replaceAll(' ', ''));
    expect(decodeSet(old)).toEqual({
      clock: [{ actor: 'n1', counter: 2, timeMs: 5 }],
      siblings: [
        {
          dot: { actor: 'n1', counter: 2 },
          value: { type: 'string', text: 'v' },
          digest: '0102030405060708',
          writtenUs: 0,
        },
        { dot: { actor: 'n1', counter: 1 }, value: undefined, digest: '', writtenUs: 0 },
      ],
    });
  });

  it('reads format 2, and converts its millisecond timestamps to microseconds', () => {
    // Format 2: n1:1 = "v", written at 4100 ms.
    const old = decodeSet(bytesOf('0201026e310107010001884003dee9beda41c6b7fa0176'));
    const dot = { actor: 'n1', counter: 1 };
    const version = { dot, value: valueFrom('v'), digest: 'dee9beda41c6b7fa', writtenUs: 4_100_000 };
    expect(old).toEqual({ clock: [{ ...dot, timeMs: 7 }], siblings: [version] });

    const write = { context: EMPTY_CLOCK, value: valueFrom('w'), actor: 'a', timeMs: 4100 };
    const later = createLwwVersion(EMPTY_SET, { ...write, writtenUs: 4_100_250 }).set;
    expect(mergeLww(old, later).siblings).toEqual(later.siblings);
    const earlier = createLwwVersion(EMPTY_SET, { ...write, writtenUs: 4_099_999 }).set;
    expect(mergeLww(earlier, old).siblings).toEqual(old.siblings);
  });

  it('reads format 2 with superseded versions and negative timestamps', () => {
    // Format 2: a tombstone n1:2, written at −3 ms with the context n1:1, and the version it replaced, n1:1 = "v".
    const tombstone = '0201026e31020701000205000101026e3101070801027232';
    const replaced = '01026e3101884003dee9beda41c6b7fa01760100010000';
    const { siblings, superseded } = decodeSet(bytesOf(tombstone + replaced));
    expect(siblings.map(({ writtenUs }) => writtenUs)).toEqual([-3000]);
    expect(superseded?.map(({ writtenUs }) => writtenUs)).toEqual([4_100_000]);
  });

  it('round-trips a set with negative timestamps, lineage and superseded versions', () => {
    const pair = (actor: string, counter: number) => ({ actor, counter, timeMs: 7 });
    const set: VersionSet = {
      clock: [pair('n1', 2), pair('n2', 1)],
      siblings: [
        {
          dot: { actor: 'n2', counter: 1 },
          value: valueFrom({ n: 1 }),
          digest: '0102030405060708',
          writtenUs: -4969,
          lineage: { past: [pair('n1', 1)], timeMs: 8, previous: 0, request: requestId('r2') },
        },
        { dot: { actor: 'n1', counter: 2 }, value: undefined, digest: '', writtenUs: 3 },
      ],
      superseded: [
        {
          dot: { actor: 'gone', counter: 9 },
          value: valueFrom('x'),
          digest: '1112131415161718',
          writtenUs: 0,
          lineage: { past: [], timeMs: 1, previous: 4, request: undefined },
        },
      ],
    };
    expect(decodeSet(encodeSet(set).slice())).toEqual(set);
  });

  it('rejects an unknown format', () => {
    expect(() => decodeSet(Uint8Array.of(9, 0, 0))).toThrow('unknown format 9');
  });
});
