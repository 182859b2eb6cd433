// Tests the layout of a nested value.
import { expect, it } from 'vitest';
import type { Conflict } from '../../../conflicts/model/field';
import { documentLines } from './document-lines';

type Value = Conflict['base'];

const MARKS = { same: ['', ''], added: ['+', '+'], removed: ['-', '-'], new: ['?', '?'] } as const;

/** The lines of a result that differ from the base. */
function changedLines(base: Value, siblings: readonly Value[], value: Value): readonly string[] {
  const inputs = [base, ...siblings];
  return documentLines({ value, reference: base, all: [...inputs, value], inputs, others: siblings })
    .filter(({ segments }) => segments.some(({ kind }) => kind !== 'same'))
    .map(({ at, segments }) => `${at} ${segments.map(({ kind, text }) => MARKS[kind].join(text.trimEnd())).join('')}`);
}

it('a value that no input has is marked inside a new item, and an item that the result lacks has a line', () => {
  const base = { rows: [{ id: 'a', at: 1 }] };
  const siblings = [
    { id: 'b', at: 2 },
    { id: 'c', at: 3 },
  ].map((row) => ({ rows: [...base.rows, row] }));
  expect(changedLines(base, siblings, { rows: [...base.rows, { id: 'b', at: 9 }] })).toEqual([
    'rows["c"] -{"id":"c","at":3}-',
    'rows["b"] +{+',
    'rows["b"].id +"b"+',
    'rows["b"].at ?9?',
    'rows["b"] +}+',
  ]);
});

it('the slots of a list without ids are compared by their index', () => {
  expect(
    changedLines(
      [0, 0, 0],
      [
        [1, 0, 0],
        [0, 0, 1],
      ],
      [1, 0, 1],
    ),
  ).toEqual(['[0] -0-+1+', '[2] -0-+1+']);
});

it('only the words that no input has are new in a text', () => {
  const siblings = [{ t: 'one\ngo now' }, { t: 'two\ngo' }];
  expect(changedLines({ t: 'one\ngo' }, siblings, { t: 'two\ngo now!' })).toEqual(['t -one-+two+', 't go+ now+?!?']);
});
