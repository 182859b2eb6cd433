import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeSet, encodeSet } from '../records';
import { valueFrom } from '../value';
import {
  type Clock,
  clockText,
  compareClocks,
  counterOf,
  covers,
  type Dot,
  dotText,
  EMPTY_CLOCK,
  mergeClocks,
} from './clock';
import { createPlainVersion, mergePlain } from './plain-vectors';
import { createRegisterVersion, createVersion, EMPTY_SET, mergeSets, sameSets, type VersionSet } from './version-set';

const clock = (text: string): Clock =>
  text
    .split(' ')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [actor = '', counter = '0'] = pair.split(':');
      return { actor, counter: Number(counter), timeMs: 0 };
    });

const put = (stored: VersionSet, actor: string, value: string, context: Clock = EMPTY_CLOCK): VersionSet =>
  createVersion(stored, { context, value: valueFrom(value), actor, timeMs: 0, writtenUs: 0 }).set;

const formatSet = (set: VersionSet): string =>
  `[${clockText(set.clock)}] ${set.siblings.map((s) => `${dotText(s.dot)}=${s.value?.type === 'string' ? s.value.text : '✝'}`).join(' ')}`;

describe('compareClocks (rule 13)', () => {
  // Source: basho/riak_core @25d9a6fa src/vclock.erl eunit; Dynamo SOSP 2007 §4.4.
  it.each([
    ['a:1', '', 'descendant'],
    ['a:2 b:1 c:1', 'a:2', 'descendant'],
    ['a:1', 'b:1', 'concurrent'],
    ['s0:1 s1:1', 's0:1 s1:2', 'ancestor'],
    ['s0:1 s1:2', 's0:2 s1:1', 'concurrent'],
    ['a:1 b:1', 'a:1 b:1', 'equal'],
  ] as const)("classifies [%s] relative to [%s] as '%s'", (a, b, order) => {
    expect(compareClocks(clock(a), clock(b))).toBe(order);
  });
});

it('mergeSets keeps both values when two versions have equal clocks but different values (rule 13)', () => {
  const one = put(EMPTY_SET, 'a', 'x');
  const other = put(EMPTY_SET, 'a', 'y');
  expect(mergeSets(one, other).siblings).toHaveLength(2);
});

describe('creating a version (rules 9, 10)', () => {
  it('produces the clocks of versions D1 to D5 in figure 3 of the Dynamo paper', () => {
    const d1 = put(EMPTY_SET, 'Sx', 'D1');
    const d2 = put(d1, 'Sx', 'D2', d1.clock);
    const d3 = put(d2, 'Sy', 'D3', d2.clock);
    const d4 = put(d2, 'Sz', 'D4', d2.clock);
    expect([d1, d2, d3, d4].map((set) => clockText(set.clock))).toEqual(['Sx:1', 'Sx:2', 'Sx:2 Sy:1', 'Sx:2 Sz:1']);
    const read = mergeSets(d3, d4);
    expect(formatSet(read)).toBe('[Sx:2 Sy:1 Sz:1] Sy:1=D3 Sz:1=D4');
    const d5 = put(read, 'Sx', 'D5', read.clock);
    expect(formatSet(d5)).toBe('[Sx:3 Sy:1 Sz:1] Sx:3=D5');
  });

  // Source: ricardobcl/Dotted-Version-Vectors @27fd1225, sync_update_test (Mary and Peter).
  it('drops exactly the versions that the context covers, and keeps a concurrent blind write', () => {
    const a0 = put(EMPTY_SET, 'a', 'v1');
    const a1 = put(a0, 'a', 'v2');
    expect(formatSet(a1)).toBe('[a:2] a:1=v1 a:2=v2');
    const a2 = put(a1, 'a', 'v3', a0.clock);
    expect(formatSet(a2)).toBe('[a:3] a:2=v2 a:3=v3');
  });
});

describe('a new version’s counter (rule 15)', () => {
  it('is higher than the given minimum (`above`), even if the clock’s counter is lower', () => {
    const write = { context: EMPTY_CLOCK, value: valueFrom('v'), actor: 'a', above: 7, timeMs: 0, writtenUs: 0 };
    expect(formatSet(createVersion(EMPTY_SET, write).set)).toBe('[a:8] a:8=v');
    expect(formatSet(createRegisterVersion(put(EMPTY_SET, 'b', 'old'), write).set)).toBe('[a:8 b:1] a:8=v');
    expect(formatSet(createVersion(put(EMPTY_SET, 'a', 'old'), { ...write, above: 0 }).set)).toBe(
      '[a:2] a:1=old a:2=v',
    );
  });
});

describe('merging version sets (rule 11)', () => {
  // Random sequences of puts, with or without a context, and merges among three replicas.
  const histories = fc.array(fc.record({ at: fc.nat(2), withContext: fc.boolean(), from: fc.nat(2) }), {
    maxLength: 12,
  });
  const replicasOf = (
    steps: readonly { at: number; withContext: boolean; from: number }[],
    onPut?: (dot: Dot, context: Clock) => void,
  ): VersionSet[] => {
    const replicas = [EMPTY_SET, EMPTY_SET, EMPTY_SET];
    steps.forEach(({ at, withContext, from }, i) => {
      const seen = replicas[from] ?? EMPTY_SET;
      const own = replicas[at] ?? EMPTY_SET;
      const actor = `n${at}`;
      const context = withContext ? seen.clock : EMPTY_CLOCK;
      const isMerge = i % 3 === 2;
      replicas[at] = isMerge ? mergeSets(own, seen) : put(own, actor, `v${i}`, context);
      if (!isMerge) onPut?.({ actor, counter: counterOf(own.clock, actor) + 1 }, context);
    });
    return replicas;
  };

  it('is commutative, associative and idempotent', async () => {
    await fc.assert(
      fc.property(histories, (steps) => {
        const [a = EMPTY_SET, b = EMPTY_SET, c = EMPTY_SET] = replicasOf(steps);
        expect(formatSet(mergeSets(a, b))).toBe(formatSet(mergeSets(b, a)));
        expect(formatSet(mergeSets(mergeSets(a, b), c))).toBe(formatSet(mergeSets(a, mergeSets(b, c))));
        expect(sameSets(mergeSets(a, a), a)).toBe(true);
        expect(sameSets(mergeSets(mergeSets(a, b), b), mergeSets(a, b))).toBe(true);
      }),
    );
  });

  it('keeps exactly the versions that no other write has seen, and the merged clock covers them all', async () => {
    await fc.assert(
      fc.property(histories, (steps) => {
        const writes: { dot: Dot; context: Clock }[] = [];
        const merged = replicasOf(steps, (dot, context) => writes.push({ dot, context })).reduce(mergeSets);
        const kept = writes.filter(({ dot }) => !writes.some(({ context }) => covers(context, dot)));
        expect(merged.siblings.map(({ dot }) => dotText(dot)).sort()).toEqual(
          kept.map(({ dot }) => dotText(dot)).sort(),
        );
        expect(merged.siblings.every((sibling) => covers(merged.clock, sibling.dot))).toBe(true);
        expect(clockText(mergeClocks(merged.clock, merged.clock))).toBe(clockText(merged.clock));
      }),
    );
  });

  it('preserves clocks and values when each resulting set is encoded and decoded', async () => {
    await fc.assert(
      fc.property(histories, (steps) => {
        for (const set of replicasOf(steps)) expect(formatSet(decodeSet(encodeSet(set).slice()))).toBe(formatSet(set));
      }),
    );
  });
});

describe('version sets with plain vector clocks', () => {
  const steps = fc.array(
    fc.record({ at: fc.nat(2), withContext: fc.boolean(), from: fc.nat(2), merge: fc.boolean() }),
    { maxLength: 12 },
  );

  it('merge commutatively and idempotently', async () => {
    await fc.assert(
      fc.property(steps, (history) => {
        const replicas = [EMPTY_SET, EMPTY_SET, EMPTY_SET];
        history.forEach(({ at, withContext, from, merge }, i) => {
          const own = replicas[at] ?? EMPTY_SET;
          const seen = replicas[from] ?? EMPTY_SET;
          const context = withContext ? seen.clock : EMPTY_CLOCK;
          const write = { context, value: valueFrom(`v${i}`), actor: `n${at}`, timeMs: 0, writtenUs: 0 };
          replicas[at] = merge ? mergePlain(own, seen) : createPlainVersion(own, write).set;
        });
        const [a = EMPTY_SET, b = EMPTY_SET] = replicas;
        expect(formatSet(mergePlain(a, b))).toBe(formatSet(mergePlain(b, a)));
        expect(formatSet(mergePlain(a, a))).toBe(formatSet(a));
        expect(formatSet(mergePlain(mergePlain(a, b), b))).toBe(formatSet(mergePlain(a, b)));
      }),
    );
  });
});
