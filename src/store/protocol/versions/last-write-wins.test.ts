import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeSet, encodeSet } from '../records';
import { valueFrom } from '../value';
import { dotText, EMPTY_CLOCK, sameDot } from './clock';
import { createLwwVersion, findLwwDiscards, mergeLww } from './last-write-wins';
import { EMPTY_SET, type Sibling, sameSets, type VersionCreation, type VersionSet } from './version-set';

const put = (stored: VersionSet, actor: string, writtenUs: number, context = EMPTY_CLOCK): VersionCreation =>
  createLwwVersion(stored, { context, value: valueFrom(`${actor} ${writtenUs}`), actor, timeMs: 0, writtenUs });

const winnerOf = ({ siblings }: VersionSet): string => siblings.map(({ dot }) => dotText(dot)).join(' ');
const isLater = (a: Sibling, b: Sibling): boolean =>
  a.writtenUs > b.writtenUs ||
  (a.writtenUs === b.writtenUs &&
    (a.dot.actor > b.dot.actor || (a.dot.actor === b.dot.actor && a.dot.counter > b.dot.counter)));

describe('last-write-wins', () => {
  it('discards a causally newer write that has an earlier timestamp, and reports it as lost', () => {
    const first = put(EMPTY_SET, 'a', 100).set;
    const { set, dropped, overruled } = put(first, 'b', 50, first.clock);
    expect([winnerOf(set), dropped]).toEqual(['a:1', []]);
    expect(overruled?.losers.map(({ dot }) => dotText(dot))).toEqual(['b:1']);
  });

  it('keeps the later of two writes in one millisecond, regardless of node names', () => {
    const first = put(EMPTY_SET, 'b', 100_250).set;
    const second = put(EMPTY_SET, 'a', 100_251).set;
    expect([winnerOf(mergeLww(first, second)), winnerOf(mergeLww(second, first))]).toEqual(['a:1', 'a:1']);
  });

  it('does not report a write as lost if its descendant replaced it', () => {
    const first = put(EMPTY_SET, 'a', 100).set;
    const { set, dropped, overruled } = put(first, 'b', 150, first.clock);
    expect([winnerOf(set), dropped.length, overruled]).toEqual(['b:1', 1, undefined]);
    expect(findLwwDiscards(first, set)).toBeUndefined();
  });

  it('reports a discarded concurrent write once, at its first merge with the winner', () => {
    const a = put(EMPTY_SET, 'a', 100).set;
    const b = put(EMPTY_SET, 'b', 150).set;
    expect(findLwwDiscards(a, b)).toMatchObject({
      winner: { dot: { actor: 'b' } },
      losers: [{ dot: { actor: 'a' } }],
    });
    expect(findLwwDiscards(a, mergeLww(a, b))).toBeUndefined();
  });

  it('breaks ties by node name, then by counter', () => {
    const tied = mergeLww(put(EMPTY_SET, 'a', 100).set, put(EMPTY_SET, 'b', 100).set);
    expect(winnerOf(tied)).toBe('b:1');
    expect(winnerOf(put(tied, 'b', 100).set)).toBe('b:2');
  });

  // Random puts and merges among three replicas. Each put has a random timestamp, and may or may not have a context.
  const steps = fc.array(
    fc.record({
      at: fc.nat(2),
      from: fc.nat(2),
      blind: fc.boolean(),
      merge: fc.boolean(),
      us: fc.integer({ min: -3, max: 3 }),
    }),
    { maxLength: 15 },
  );

  it('converges on the latest write in any merge order', async () => {
    await fc.assert(
      fc.property(steps, (history) => {
        const replicas = [EMPTY_SET, EMPTY_SET, EMPTY_SET];
        const written: Sibling[] = [];
        for (const { at, from, blind, merge, us } of history) {
          const own = replicas[at] ?? EMPTY_SET;
          const seen = replicas[from] ?? EMPTY_SET;
          if (merge) replicas[at] = mergeLww(own, seen);
          else {
            const minted = put(own, `n${at}`, us, blind ? EMPTY_CLOCK : seen.clock);
            replicas[at] = minted.set;
            const version = [...minted.set.siblings, ...(minted.overruled?.losers ?? [])].find((one) =>
              sameDot(one.dot, minted.dot),
            );
            if (version !== undefined) written.push(version);
          }
        }
        const [a = EMPTY_SET, b = EMPTY_SET, c = EMPTY_SET] = replicas;
        const merged = mergeLww(mergeLww(a, b), c);
        expect(sameSets(merged, mergeLww(c, mergeLww(b, a)))).toBe(true);
        expect(sameSets(mergeLww(merged, a), merged)).toBe(true);
        const latest = written.reduce<Sibling | undefined>(
          (best, one) => (best === undefined || isLater(one, best) ? one : best),
          undefined,
        );
        expect(merged.siblings.map(({ dot }) => dot)).toEqual(latest === undefined ? [] : [latest.dot]);
        expect(decodeSet(encodeSet(merged).slice())).toEqual(merged);
      }),
    );
  });
});
