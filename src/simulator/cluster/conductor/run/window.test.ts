import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { inTimeOrder } from './window';

it('inTimeOrder merges event lists by time, and breaks ties in favour of the earlier list', async () => {
  const times = fc.array(fc.integer({ min: 0, max: 9 })).map((list) => list.sort((a, b) => a - b));
  await fc.assert(
    fc.property(fc.array(times, { maxLength: 60, size: 'max' }), (lists) => {
      const events = lists.map((list, host) => list.map((at, i) => ({ at, host, i })));
      const sorted = events.flat().sort((a, b) => a.at - b.at || a.host - b.host || a.i - b.i);
      expect(inTimeOrder(events)).toEqual(sorted);
    }),
  );
});
