import { describe, expect, it } from 'vitest';
import { ByteWriter } from '#base/byte-writer.ts';
import { checkKey, decodeValue, summarise, toTagAndPayload, unwrapValue, valueFrom, writeTagAndPayload } from './value';

describe('key and value handling (rule 1)', () => {
  it.each(['', 5, null, undefined, 'x'.repeat(1025), 'é'.repeat(513), '\ud800'])('rejects the key %j', (key) => {
    expect(() => checkKey(key)).toThrow(/key/);
  });

  it('accepts a key of exactly 1 KiB of UTF-8', () => {
    expect(() => checkKey('é'.repeat(512))).not.toThrow();
  });

  it.each([
    ['text', 'string'],
    ['', 'string'],
    ['\ufeffname,price', 'string'],
    [30, 'json'],
    [null, 'json'],
    [{ a: [1, 'b', false] }, 'json'],
    [Uint8Array.of(0, 255), 'bytes'],
  ] as const)('encodes and decodes %j as a value of type %s', (given, type) => {
    const value = valueFrom(given);
    expect(value.type).toBe(type);
    expect(unwrapValue(decodeValue(writeTagAndPayload(new ByteWriter(), toTagAndPayload(value)).copyBytes()))).toEqual(
      given,
    );
  });

  it.each([undefined, Number.NaN, 10n, () => 1, new (class Thing {})(), new Map(), { a: { b: undefined } }, '\udc00'])(
    'rejects a value that is not a string, JSON or bytes (%#)',
    (given) => {
      expect(() => valueFrom(given)).toThrow(/value/);
    },
  );

  it.each([
    [{ seen: new Map() }, 'The value at seen is of type Map, which JSON cannot hold: store a string'],
    [[{ note: undefined }], 'The value at [0].note is undefined, which JSON cannot hold: leave it out, or store null.'],
    [new Set(), 'The value is of type Set; store a string, a JSON value or a Uint8Array.'],
  ])('explains why it rejects %j', (given, message) => {
    expect(() => valueFrom(given)).toThrow(message);
  });

  it('copies a byte value, so that later changes to the caller’s Buffer do not affect it', () => {
    const given = Buffer.from([1, 2]);
    const value = valueFrom(given);
    given[0] = 9;
    expect(unwrapValue(value)).toEqual(Uint8Array.of(1, 2));
  });

  it('rejects a circular value and one above 1 MiB', () => {
    const loop: unknown[] = [];
    loop.push(loop);
    expect(() => valueFrom(loop)).toThrow(/^.{60,160} or refers to itself\.$/);
    expect(() => valueFrom('x'.repeat(1024 * 1024 + 1))).toThrow('1048577');
    expect(() => valueFrom(new Uint8Array(1024 * 1024))).not.toThrow();
  });

  it('summarises a large value with a short preview', () => {
    const summary = summarise(valueFrom('y'.repeat(5000)));
    expect(summary.preview).toHaveLength(240);
    expect(summary.sizeBytes).toBe(5000);
  });
});
