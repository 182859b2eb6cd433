import { expect, it } from 'vitest';
import { fieldText, formatJson, readConflict, readExpected } from './conflict-form';

it('formatting pasted JSON changes only its white space', () => {
  const text = String.raw`{"2":1.0,"1":[12345678901234567890,1e3],"text":"a, \u0062: {c}\n"}`;
  expect(formatJson(text).split('\n')).toHaveLength(8);
  expect(formatJson(text).replace(/\n *|(?<=":) /g, '')).toBe(text);
  expect(formatJson(text.slice(1))).toBe(text.slice(1));
});

it('a pasted 64-bit id keeps its digits, and a double that the page has filled in stays a number', () => {
  const check = readConflict('{"owner":1700000000000000256}', [
    '{ owner: 1700000000000000257 }',
    '1700000000000000300',
  ]);
  expect(check?.asWritten).toEqual({
    base: { owner: '1700000000000000256' },
    siblings: [{ owner: '1700000000000000257' }, '1700000000000000300'],
  });

  const result = { at: 1.7000000000000003e18 };
  expect(readExpected(fieldText(result))).toEqual(result);
});
