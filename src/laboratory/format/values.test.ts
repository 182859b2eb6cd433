import { describe, expect, it } from 'vitest';
import { parseValueInput, toValueInput, valuePreviewText } from './values';

describe('parsing a value input', () => {
  it('auto-detects valid JSON, but keeps a quoted string as text', () => {
    expect(parseValueInput('30', 'auto')).toEqual({ ok: true, value: 30, as: 'JSON number' });
    expect(parseValueInput('["pen","ink"]', 'auto')).toEqual({
      ok: true,
      value: ['pen', 'ink'],
      as: 'JSON array of 2',
    });
    expect(parseValueInput('null', 'auto')).toEqual({ ok: true, value: null, as: 'JSON null' });
    expect(parseValueInput("{'username':'john_doe'}", 'auto')).toMatchObject({
      ok: true,
      value: "{'username':'john_doe'}",
      as: 'text',
    });
    expect(parseValueInput('"active"', 'auto')).toEqual({ ok: true, value: '"active"', as: 'text' });
  });

  it('respects an explicit type', () => {
    expect(parseValueInput('30', 'string')).toMatchObject({ value: '30' });
    expect(parseValueInput('{a', 'json')).toMatchObject({ ok: false });
    expect(parseValueInput('de ad be ef', 'bytes')).toEqual({
      ok: true,
      value: Uint8Array.of(0xde, 0xad, 0xbe, 0xef),
      as: '4 bytes',
    });
    expect(parseValueInput('de a', 'bytes')).toMatchObject({ ok: false });
  });

  it.each([
    ['1.10', 'As JSON it would be 1.1.'],
    ['1e5', 'As JSON it would be 100000.'],
    ['-0', 'As JSON it would be 0.'],
    ['1e400', 'As JSON, 1e400 is too large for a number.'],
    ['12345678901234567890', 'would become 12345678901234567000.'],
    ['{"id": 12345678901234567890}', 'As JSON, 12345678901234567890 exceeds number precision'],
    ['{"id": 1700000000000000256}', 'would become 1700000000000000300.'],
    ['{"a": 1, "a": 2}', 'As JSON, "a" appears twice in one object, and only the last would count.'],
  ])('keeps the input as text if JSON would alter it: %s', (text, note) => {
    expect(parseValueInput(text, 'auto')).toMatchObject({
      ok: true,
      value: text,
      as: 'text',
      note: expect.stringContaining(note),
    });
  });

  it.each(['{"a":1', "{'a':1}", ' [pen, ink]'])('warns that mistyped JSON is stored as text: %s', (text) => {
    expect(parseValueInput(text, 'auto')).toMatchObject({
      value: text,
      note: expect.stringContaining('Not valid JSON'),
    });
    expect(parseValueInput(text, 'string')).not.toHaveProperty('note');
  });

  it('adds a note when a nested number is normalised, such as 1.10 to 1.1', () => {
    const price = { ok: true, value: { price: 1.1 }, as: 'JSON object', note: '1.10 is stored as 1.1.' };
    expect(parseValueInput('{"price": 1.10}', 'auto')).toEqual(price);
    expect(parseValueInput('{"price": 1.10}', 'json')).toEqual(price);
  });

  it('reads a stored double back as a number, however large it is', () => {
    const value = { at: 1.7000000000000003e18 };
    expect(parseValueInput(toValueInput(value).text, 'json')).toMatchObject({ ok: true, value });
  });

  it('rejects JSON that parsing would alter, and suggests an alternative', () => {
    expect(parseValueInput('[12345678901234567890]', 'json')).toEqual({
      ok: false,
      problem:
        'At line 1, column 2, 12345678901234567890 exceeds number precision and would become 12345678901234567000: write it as text, "12345678901234567890".',
    });
    expect(parseValueInput('{a: 1}', 'json')).toEqual({
      ok: false,
      problem: 'Not JSON: line 1, column 2: invalid symbol at “a”.',
    });
  });

  it('restores the original value from the text that toValueInput produces', () => {
    for (const value of ['text', '30', 30, { a: [1, null] }, Uint8Array.of(0, 255)]) {
      const { text, type } = toValueInput(value);
      expect(parseValueInput(text, type)).toMatchObject({ ok: true, value });
    }
  });
});

describe('a value in a diagram', () => {
  const summary = (type: 'string' | 'json', preview: string) => ({ type, preview, sizeBytes: 0, digest: '' });

  it('differs for values that differ only beyond it', () => {
    const [first, second] = ['3fa2', '91c0'].map((digest) =>
      valuePreviewText({ ...summary('string', `${'a'.repeat(239)}…`), digest }),
    );
    expect(first).not.toBe(second);
  });

  it('has one pair of quotes, even if the user typed them', () => {
    expect(valuePreviewText(summary('string', 'v7'))).toBe('"v7"');
    expect(valuePreviewText(summary('string', '"v7"'))).toBe('"v7"');
    expect(valuePreviewText(summary('string', '"'))).toBe('"""');
  });
});
