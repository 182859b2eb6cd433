// Tests clock comparison against the literal definition in rule 13.
import { expect, it } from 'vitest';
import { randomStream } from '#base/random.ts';
import { type Clock, compareClocks, counterOf, descends } from './clock';

const random = randomStream(1, 'clocks');
const draw = (): Clock =>
  ['n1', 'n1+1', 'n10', 'n2', 'n3'].flatMap((actor) =>
    random.chance(0.6) ? [{ actor, counter: random.integer(1, 2), timeMs: 0 }] : [],
  );

it('compareClocks finds an ancestor exactly when none of its counters exceeds the other clock’s (rule 13)', () => {
  const seen = new Set<string>();
  for (let i = 0; i < 5000; i++) {
    const a = draw();
    const b = draw();
    const isAncestor = (x: Clock, y: Clock): boolean => x.every(({ actor, counter }) => counter <= counterOf(y, actor));
    const up = isAncestor(b, a);
    const down = isAncestor(a, b);
    const expected = up && down ? 'equal' : up ? 'descendant' : down ? 'ancestor' : 'concurrent';
    expect(compareClocks(a, b)).toBe(expected);
    expect(descends(a, b)).toBe(up);
    seen.add(expected);
  }
  expect(seen.size).toBe(4);
});
