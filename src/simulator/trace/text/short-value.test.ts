import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ShortText, shortKey } from './short-value';

const marked = ({ parts }: ShortText) => parts.map(({ text, isMarked }) => (isMarked ? `«${text}»` : text)).join('');
/** What a browser shows of a text. */
const visible = ({ text }: ShortText) => text.normalize().replaceAll('\u200b', '').replace(/\s+/g, ' ').trim();

describe('shortKey', () => {
  const word = fc.constantFrom(
    'a',
    'b',
    '1',
    ' ',
    '  ',
    '\n',
    ', ',
    '…',
    '"',
    '\u200b',
    'é',
    'e\u0301',
    '😀',
    '😁',
    '+ a',
  );
  const text = fc.array(word, { maxLength: 4 }).map((words) => words.join(''));
  const padding = fc.constantFrom('', 'x'.repeat(30), 'long text '.repeat(30));

  it('gives different keys different texts', { tags: 'long' }, async () => {
    const key = fc.tuple(text, padding, text, padding, text).map((pieces) => `k${pieces.join('')}`);
    await fc.assert(
      fc.property(fc.uniqueArray(key, { minLength: 2, maxLength: 8 }), (keys) => {
        expect(new Set(keys.map((one) => visible(shortKey(one, keys)))).size).toBe(keys.length);
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});

describe('a long key', () => {
  const keyOf = (user: number) => `tenant/europe/west/user/${user}/shopping-cart/items`;

  it('keeps its ends, unless another key has the same ones', () => {
    expect(marked(shortKey(keyOf(17), ['cart']))).toBe('tenant/europe/…art/items');
    expect(marked(shortKey(keyOf(17), [keyOf(17), keyOf(42)]))).toBe('…west/user/«17»/shopping-…');
  });

  it('is distinct among hundreds of similar keys', () => {
    const keys = Array.from({ length: 300 }, (_, user) => keyOf(user));
    expect(new Set(keys.map((key) => shortKey(key, keys).text)).size).toBe(300);
  });
});
