import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteWriter } from './byte-writer';
import { hexOf, textOf, utf8 } from './bytes';

describe('the byte codecs', () => {
  it('encode short and long strings of any Unicode characters as TextEncoder does, and decode them back', {
    tags: 'long',
  }, async () => {
    const texts = fc.oneof(
      fc.string({ unit: 'binary', maxLength: 200 }),
      fc.string({ unit: 'binary-ascii', maxLength: 200 }),
    );
    await fc.assert(
      fc.property(texts, (text) => {
        expect(utf8(text)).toEqual(new TextEncoder().encode(text));
        expect(textOf(utf8(text))).toBe(text);
      }),
    );
  });

  it('round-trip hex and accept upper-case digits', async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        expect(new ByteWriter().hex(hexOf(bytes)).copyBytes()).toEqual(bytes);
        expect(new ByteWriter().hex(hexOf(bytes).toUpperCase()).copyBytes()).toEqual(bytes);
      }),
    );
  });
});
