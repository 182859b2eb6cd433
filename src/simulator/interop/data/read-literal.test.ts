// biome-ignore-all lint/style/noRestrictedGlobals: the dates are test data
import { expect, it } from 'vitest';
import { decodeValue } from '../../sandbox/value-codec';
import { readLiteral } from './read-literal';

const read = (text: string) => readLiteral(text, 'local');

it.each([
  ["\uFEFF{ a: 1_000, /* b */ 'c': [.5,], // d\r\n};", { a: 1000, c: [0.5] }],
  ['{ id: 12345678901234567891, at: 1e20 }', { id: '12345678901234567891', at: 1e20 }],
  ["Note { text: 'a\\n' +\n 'b' }", { text: 'a\nb' }],
  ['[new Date(2026, 2, 1), new Date("2026-03-01T00:00")]', [new Date('2026-03-01'), new Date('2026-03-01')]],
  ['new Map<number, Set<string>>([[1, new Set()]])', new Map([[1, new Set()]])],
])('%j is read as data', (text, value) => {
  expect(decodeValue(read(text))).toEqual(value);
});

it.each([
  ['', 'empty'],
  ['```json\n1\n```', 'Markdown code fence'],
  ['{ a: [Object] }', 'console.dir'],
  ['[ 1, ... 20 more items ]', 'console.dir'],
  ['{ a: 1\n b: 2 }', 'line 2, column 2: expected "," or "}"'],
  ['{ a: 1, a: 2 }', 'appears twice'],
  ['{ at: new Date() }', 'give the Date a time'],
  ['{ a: compute() }', 'code belongs in the call'],
  ['['.repeat(70), 'nested more than'],
])('%j is rejected with its cause', (text, message) => {
  expect(() => read(text)).toThrow(message);
});
