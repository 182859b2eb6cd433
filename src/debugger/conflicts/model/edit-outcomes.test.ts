import { expect, it } from 'vitest';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { valueText } from './diff';
import { editedPlaces } from './edit-outcomes';

const line = (sku: string, qty: number) => ({ sku, qty });

it.each<[OptionalJson, OptionalJson[], OptionalJson, string[]]>([
  [10, [7, 13], 10, ['$ 1 combined', '$ 2 combined']],
  [{ ts: 1 }, [{ ts: 2 }, { ts: 3 }], { ts: 3 }, ['ts 1 combined', 'ts 2 kept']],
  [10, [7, 12], 12, ['$ 1 dropped', '$ 2 kept']],
  [['pen'], [[], ['pen', 'ink']], ['pen', 'ink'], ['["pen"] 1 dropped', '["ink"] 2 kept']],
  [[line('tea', 1)], [[line('tea', 2)], [line('tea', 1)]], [line('tea', 1)], ['["tea"].qty 1 dropped']],
  [[line('tea', 1)], [[], [line('tea', 2)]], [], ['["tea"] 1 kept', '["tea"] 2 dropped']],
  [{ n: 1 }, [undefined, { n: 2 }], { n: 2 }, ['$ 1 dropped', '$ 2 kept']],
  ['a\nb\nc', ['x\nb\nc', 'a\nb\ny'], 'x\nb\ny', ['$ 1 combined', '$ 2 combined']],
  [
    ['a', 'b'],
    [
      ['b', 'a'],
      ['a', 'b'],
    ],
    ['a', 'b'],
    ['order 1 dropped'],
  ],
  [
    undefined,
    [
      { a: 1, b: 1 },
      { a: 2, b: 1, c: 1 },
    ],
    { a: 2, b: 1 },
    ['a 1 dropped', 'a 2 kept', 'c 2 dropped'],
  ],
  [5, [6, 5], null, ['$ 1 dropped']],
  [5, [2, 1], 0, ['$ 1 unknown', '$ 2 unknown']],
  [5, [2, 1], -2, ['$ 1 combined', '$ 2 combined']],
  ['tea', ['jam', 'oil'], 'CONFLICT', ['$ 1 unknown', '$ 2 unknown']],
  ['tea', ['jam', 'oil'], 'jam|oil', ['$ 1 combined', '$ 2 combined']],
  ['tea', ['jam', 'oil'], { options: ['jam'] }, ['$ 1 dropped', '$ 2 dropped']],
  [[], [[line('tea', 2)], []], [{ sku: 'tea' }], ['["tea"].sku 1 kept', '["tea"].qty 1 dropped']],
  [{ a: 1 }, [{ a: 1 }, { a: 1 }], { a: 2 }, ['a changed by the merge']],
])(
  'editedPlaces marks each edit as kept, combined or dropped (base %j, siblings %j, merged %j)',
  (base, siblings, value, expected) => {
    const places = editedPlaces({ base, siblings }, { value });
    expect(
      places.flatMap(({ at, edits }) =>
        edits.length === 0
          ? `${at} changed by the merge`
          : edits.map(({ sibling, outcome }) => `${at} ${sibling + 1} ${outcome}`),
      ),
    ).toEqual(expected);
  },
);

it('excerpt truncates a long value to the part that differs', () => {
  const text = (word: string) => `${'lorem '.repeat(99)}${word}${' ipsum'.repeat(99)}`;
  expect(valueText(text('new'), text('old'))).toBe('…m lorem lorem lorem new ipsum ipsum ipsum i…');
});
