import { describe, expect, it } from 'vitest';
import { spaceAmplification } from './space-amplification';

const table = (smallest: string, largest: string, bytes: number) => ({ smallest, largest, bytes });

describe('the space amplification of tables', () => {
  it('is 1 when no key ranges overlap', () => {
    expect(spaceAmplification([])).toBe(1);
    expect(spaceAmplification([table('c', 'd', 5), table('a', 'b', 7), table('e', 'e', 1)])).toBe(1);
  });

  it('counts overlapping tables as duplicates, because they may hold the same keys', () => {
    expect(spaceAmplification([table('a', 'z', 10), table('a', 'z', 10), table('a', 'z', 10)])).toBe(3);
    expect(spaceAmplification([table('a', 'm', 10), table('m', 'z', 10)])).toBe(2); // their ranges overlap at `m`
  });

  it('is the total size divided by the size of the largest set of non-overlapping tables', () => {
    const deep = [table('a', 'f', 40), table('g', 'p', 40), table('q', 'z', 40)];
    expect(spaceAmplification([table('b', 'y', 30), ...deep])).toBe(150 / 120);
    expect(spaceAmplification([table('b', 'y', 480), ...deep])).toBe(600 / 480);
    expect(spaceAmplification([table('h', 'z', 100), ...deep])).toBe(220 / 140);
  });
});
