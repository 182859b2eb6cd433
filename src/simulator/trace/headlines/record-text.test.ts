import { expect, it } from 'vitest';
import { rangeText, recordKeyLabel } from './record-text';

it.each([
  ['d/cart:alice', 'cart:alice'],
  ['d/a/b', 'a/b'],
  ['h/n3/cart/alice', 'hint for n3: cart/alice'],
  ['m/ring', 'metadata: ring'],
  ['m/forgotten', 'metadata: counter floor'],
  ['something else', 'something else'],
])('recordKeyLabel labels the storage key %s as “%s”', (key, label) => {
  expect(recordKeyLabel(key)).toBe(label);
});

it.each([
  ['d/filling:001', 'd/filling:085', 'filling:001', 'filling:085'],
  ['d/a', 'd/zebra', 'a', 'zebra'],
  ['d/cart:alice', 'm/ring', 'cart:alice', 'metadata'],
  ['a/cart', 'h/n3/cart', 'metadata', 'hints'],
])('rangeText gives short labels for the key range %s to %s', (smallest, largest, first, last) => {
  expect(rangeText(smallest, largest)).toEqual([first, last]);
});
