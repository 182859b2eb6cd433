import { expect, it } from 'vitest';
import { changeListText } from '../text/change-text';
import { droppedChanges } from './sibling-changes';

const pen = (qty: number) => ({ sku: 'pen', qty });

it.each([
  [
    'a field',
    { a: 'x', b: 'y' },
    [
      { a: 'z', b: 'y' },
      { a: 'x', b: 'w' },
    ],
    { a: 'x', b: 'w' },
    ['a: z', ''],
  ],
  ['nothing, whatever the order', { a: 1 }, [{ a: 1, b: { c: 1, d: 2 } }, {}], { b: { d: 2, c: 1 } }, ['', '']],
  ['a removal', { a: 1, b: 1 }, [{ b: 1 }, { a: 1, b: 2 }], { a: 1, b: 2 }, ['the removal of a', '']],
  [
    'a nested field',
    { a: { b: 'x' } },
    [{ a: { b: 'y' } }, { a: { b: 'z' } }],
    { a: { b: 'w' } },
    ['a.b: y', 'a.b: z'],
  ],
  ['items', ['pen'], [['ink'], ['pen', 'cup']], ['cup', 'pen'], ['the removal of pen and ink', '']],
  ['a field of an item', [pen(1)], [[pen(2)], [pen(1), { sku: 'cup' }]], [pen(1)], ['pen.qty: 2', 'cup: sku: cup']],
  ['no part of a sum', { n: 0.1 }, [{ n: 0.3 }, { n: 0.7 }], { n: 0.3 + 0.7 - 0.1 }, ['', '']],
  ['an increment', { n: 10 }, [{ n: 12 }, { n: 15 }], { n: 15 }, ['n: 12', '']],
  ['neither of two changes that cancel out', { n: 10 }, [{ n: 12 }, { n: 8 }], { n: 10 }, ['', '']],
  ['a delete', { a: 1 }, [undefined, { a: 2 }], { a: 2 }, ['the delete', '']],
  ['the other text', 'pen', ['ink', 'cup'], 'cup', ['“ink”', '']],
  ['nothing that is known of a new text', 'pen', ['pen, ink', 'pen, cup'], 'pen, ink, cup', ['', '']],
])('a value drops %s', (_, base, siblings, written, expected) => {
  expect(droppedChanges(base, siblings, written).map((changes) => changeListText(changes, 3))).toEqual(expected);
});
