// The values that the debugger prints are read back unchanged, and are compared by path.
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLongInteger } from '#base/text/json-number.ts';
import { readLiteral } from '#simulator/interop/data/read-literal.ts';
import { decodeValue, encodeValue } from '#simulator/sandbox/value-codec.ts';
import { indentedLiteral } from '../model/tagged';
import { differenceText, findDifferences } from './differences';

const read = (text: string) => readLiteral(text, 'local');

it('any value is read back from Node’s console output, from its literal and from its tagged JSON', async () => {
  const values = fc.anything({
    withDate: true,
    withMap: true,
    withSet: true,
    withBigInt: true,
    withNullPrototype: true,
    stringUnit: 'binary-ascii',
    maxDepth: 3,
  });
  const isReadBack = (value: unknown) => {
    const tagged = JSON.stringify(encodeValue(value));
    const printed = inspect(value, { depth: null });
    // The console prints a large double as a plain integer, which is read as text.
    const hasLongInteger = printed.match(/[\w.+-]+/g)?.some(isLongInteger);
    if (!hasLongInteger) expect(JSON.stringify(read(printed))).toBe(tagged);
    expect(JSON.stringify(read(indentedLiteral(encodeValue(value))))).toBe(tagged);
    expect(JSON.stringify(encodeValue(decodeValue(JSON.parse(tagged))))).toBe(tagged);
  };
  await fc.assert(fc.property(values, isReadBack), { seed: 1, numRuns: 300 });
});

it.each([
  ['{ a: new Set([1, 2]), b: NaN }', '{ b: NaN, a: new Set([2, 1]) }', []],
  ['{ a: [1, 2] }', '{ a: [1] }', ['a[1] is missing, but should be 2']],
  ['{}', '{ a: undefined }', ['a is present with the value undefined, but should be missing']],
  ['{ a: new Set([1]) }', '{ a: [1] }', ['a is [1], but should be new Set([1])']],
  ['{ a: Map { 1 => { n: 1 } } }', '{ a: Map { 1 => { n: 2 } } }', ['a[1].n is 2, but should be 1']],
])('expecting %s and getting %s differs by path', (expected, actual, texts) => {
  expect(findDifferences(read(expected), read(actual)).map(differenceText)).toEqual(texts);
});

it('a text is printed as lines, and read back unchanged', () => {
  const value = { body: `a \`b\` \${c} \\n "d"\r\n\tand a long second line\n` };
  expect([indentedLiteral(value).split('\n').length, read(indentedLiteral(value))]).toEqual([5, value]);
});
