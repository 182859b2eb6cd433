// Eviction must always remove the oldest entries, however the collection has changed since the last time.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { setNewest } from './collections';

const LIMIT = 4;

it('setNewest keeps the newest entries, also between deletions and after the map was cleared', async () => {
  const step = fc.record({ action: fc.constantFrom('set', 'set', 'set', 'set', 'delete', 'clear'), key: fc.nat(9) });

  await fc.assert(
    fc.property(fc.array(step, { size: 'large' }), (steps) => {
      const map = new Map<number, true>();
      let expected: number[] = [];
      for (const { action, key } of steps) {
        const others = expected.filter((each) => each !== key);
        if (action === 'set') {
          setNewest(map, key, true, LIMIT);
          expected = [...others, key].slice(-LIMIT);
        } else if (action === 'delete') {
          map.delete(key);
          expected = others;
        } else {
          map.clear();
          expected = [];
        }
        expect([...map.keys()]).toEqual(expected);
      }
    }),
  );
});
