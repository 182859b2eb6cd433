import { expect, it } from 'vitest';
import { formatJson } from './conflict-form';

it('formatting pasted JSON changes only its white space', () => {
  const text = String.raw`{"2":1.0,"1":[12345678901234567890,1e3],"text":"a, \u0062: {c}\n"}`;
  expect(formatJson(text).split('\n')).toHaveLength(8);
  expect(formatJson(text).replace(/\n *|(?<=":) /g, '')).toBe(text);
  expect(formatJson(text.slice(1))).toBe(text.slice(1));
});
