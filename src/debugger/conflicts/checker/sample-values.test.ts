import { expect, it } from 'vitest';
import { nthValue } from './sample-values';

const variations = (text: string, count: number) => Array.from({ length: count }, (_, i) => nthValue([text], i + 1));

it.each([
  ['Nice', ['Basil', 'Window', 'NICE', 'Nice-Monday']],
  ['buy milk', ['basil milk', 'window milk', 'BUY MILK', 'buy milk Monday']],
  ['ann@example.com', ['basil@example.com', 'window@example.com']],
  ['https://example.com/a', ['https://basil.com/a', 'https://window.com/a']],
])('variations of %s are words in the same form', (text, expected) => {
  expect(variations(text, expected.length)).toEqual(expected);
});

it.each(['Nice', '***', ''])('variations of "%s" never run out', (text) => {
  expect(new Set(variations(text, 1000)).size).toBe(1000);
});
