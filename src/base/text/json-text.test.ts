import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parsesLosslessly } from './json-number';
import { parseExactJson, parseJson } from './json-text';

describe('parseJson', () => {
  it.each([
    ['', 'line 1, column 1: value expected at the end'],
    ['{\n  // seed\n  "a": 1 }', 'line 2, column 3: invalid comment token at “// seed”'],
    ['{\r  "a": 1,\r}', 'line 3, column 1: property name expected at “}”'],
    ['{ "a": 1 "b": 2 }', 'line 1, column 10: comma expected at “"b"”'],
    ['{ "a": [1', 'line 1, column 10: close bracket expected at the end'],
    ['{ "a": 1 } }', 'line 1, column 12: end of file expected at “}”'],
    ['{ "a": "b\n" }', 'line 1, column 8: unexpected end of string'],
    ['{ "a": True }', 'line 1, column 8: invalid symbol at “True”'],
    [`[${'x'.repeat(500)}]`, /^line 1, column 2: invalid symbol at “x{20}”$/],
  ])('reports the position and cause of the error in %j', (text, message) => {
    expect(() => parseJson(text)).toThrow(message);
  });

  it('rejects nesting deep enough to overflow the stack', () => {
    expect(() => parseJson('['.repeat(100_000))).toThrow('line 1, column 1001: brackets are nested more than 1000');
  });
});

describe('parseExactJson', () => {
  it.each([
    [
      '{\n "id": 12345678901234567890 }',
      'line 2, column 8: 12345678901234567890 exceeds number precision and would become 12345678901234567000: write it as text, "12345678901234567890"',
    ],
    ['[9007199254740993]', 'would become 9007199254740992'],
    ['[1e400]', 'line 1, column 2: 1e400 is too large for a number'],
    ['[1e-400]', 'would become 0'],
    ['[{ "a": 1, "b": { "a": 2 }, "a": 3 }]', 'line 1, column 29: "a" appears twice in one object'],
  ])('rejects JSON that would lose data when parsed: %s', (text, message) => {
    expect(() => parseExactJson(text)).toThrow(message);
    expect(parseJson(text).lost?.advice).toBeDefined();
  });

  it('allows the same field name in different objects', () => {
    expect(parseExactJson('{ "a": { "a": [{ "a": 1 }, { "a": 2 }] } }').value).toEqual({
      a: { a: [{ a: 1 }, { a: 2 }] },
    });
  });

  it('reports the first number whose spelling a round trip would change, such as 1.10 to 1.1', () => {
    expect(parseExactJson('[1, 1.10, 1e3]').respelt).toEqual({
      written: '1.10',
      becomes: '1.1',
      at: 'line 1, column 5',
    });
    expect(parseExactJson('[1, 1.5, -2]').respelt).toBeUndefined();
  });
});

describe('parsesLosslessly', () => {
  it.each([
    '0',
    '-0',
    '0.000',
    '1.10',
    '1E5',
    '100000000000000000000',
    '1e25',
    '9007199254740992',
    '0.10000000000000001',
  ])('is true for the number %s', (written) => {
    expect(parsesLosslessly(written)).toBe(true);
  });

  it.each([
    '9007199254740993',
    '10000000000000000000000001',
    '12345678901234567890',
    '3.14159265358979323846',
    '0.100000000000000021',
    '-1e999',
  ])('is false for the number %s', (written) => {
    expect(parsesLosslessly(written)).toBe(false);
  });

  it('is true for any double, however many digits are printed', async () => {
    const digits = fc.integer({ min: 17, max: 60 });
    await fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), digits, (value, precision) => {
        expect(parsesLosslessly(JSON.stringify(value))).toBe(true);
        expect(parsesLosslessly(value.toPrecision(precision))).toBe(true);
      }),
    );
  });

  it('is true for an integer only if converting it to a double preserves its value or its printed digits', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: -(2n ** 69n), max: 2n ** 69n }), (value) => {
        const shortest = BigInt(Number(value)) === value || String(Number(value)) === String(value);
        expect(parsesLosslessly(String(value))).toBe(shortest);
      }),
      { numRuns: 5000 },
    );
  });
});

it('the `where` function of parsed JSON returns the line and column of the value at a path', () => {
  const { where } = parseJson('{ "steps": [\n  { "put": ["k", 1] },\n  { "runfor": 3 }\n], "seed": "7" }');
  expect(where(['steps', 1])).toBe('line 3, column 3');
  expect(where(['steps', 1, 'runfor'])).toBe('line 3, column 5');
  expect(where(['steps', 0, 'put', 1])).toBe('line 2, column 18');
  expect(where(['seed'])).toBe('line 4, column 4');
  expect(where(['steps', 0, 'missing'])).toBe('line 2, column 3');
});
