import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { HintIndex } from './hint-index';

const n1 = nodeId('n1');
const n2 = nodeId('n2');

const indexOf = (...hints: readonly (readonly [string, number])[]): HintIndex => {
  const index = new HintIndex();
  for (const [key, at] of hints) index.put(n1, key, labTime(at));
  return index;
};

describe('the hint index (rule 26)', () => {
  it('returns hints round-robin, so that undeliverable ones do not block others', () => {
    const index = indexOf(['a', 1], ['b', 2], ['c', 3]);
    const turns = Array.from({ length: 4 }, () => index.nextToDeliver(n1)?.key);
    expect(turns).toEqual(['a', 'b', 'c', 'a']);
    const b = index.get(n1, 'b');
    if (b !== undefined) index.setInFlight(b, true);
    expect([index.nextToDeliver(n1)?.key, index.nextToDeliver(n1)?.key, index.nextToDeliver(n1)?.key]).toEqual([
      'c',
      'a',
      'c',
    ]);
    expect(index.nextToDeliver(n2)).toBeUndefined();
  });

  it('keeps its counts of stored and in-flight hints correct when hints are replaced or deleted', () => {
    const index = indexOf(['a', 1], ['b', 2]);
    index.put(n2, 'a', labTime(3));
    expect([index.held, index.inFlight]).toEqual([3, 0]);
    for (const owner of [n1, n2]) {
      const hint = index.get(owner, 'a');
      if (hint !== undefined) index.setInFlight(hint, true);
    }
    expect([index.inFlight, index.inFlightTo(n1), index.ownersOf('a')]).toEqual([2, 1, [n1, n2]]);
    index.put(n1, 'a', labTime(4));
    expect([index.held, index.inFlight]).toEqual([3, 1]);
    index.delete(n2, 'a');
    index.delete(n2, 'a');
    expect([index.held, index.inFlight, index.owners()]).toEqual([2, 0, [n1]]);
  });

  it('returns overdue hints oldest first, cycles through them on later calls, and resets a replaced hint’s age', () => {
    const index = indexOf(['a', 1], ['b', 2], ['c', 3]);
    index.put(n1, 'a', labTime(4));
    const takeHints = (time: number, limit: number): readonly string[] =>
      index.takeOlderThan(time, limit).map(({ key, storedAt }) => `${key} ${storedAt}`);
    expect(takeHints(4, 9)).toEqual(['b 2', 'c 3']);
    expect(takeHints(9, 1)).toEqual(['b 2']);
    expect(takeHints(9, 2)).toEqual(['c 3', 'a 4']);
    for (let at = 5; at < 500; at++) index.put(n1, 'a', labTime(at));
    index.delete(n1, 'b');
    expect(takeHints(1000, 9)).toEqual(['c 3', 'a 499']);
    expect(takeHints(1000, 9)).toEqual(['c 3', 'a 499']);
  });
});
