// Tests the layout of a text's changes.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { diffLines, withVisibleSpace } from './text-lines';

it('the lines hold the whole text and the whole reference, and nothing else', async () => {
  const texts = fc.array(fc.constantFrom('a', 'bb', ' ', '\n', '\t')).map((parts) => `${parts.join('')}\n`);
  const property = fc.property(texts, texts, (reference, text) => {
    const segments = diffLines(reference, text).flatMap((line) => line.segments);
    const without = (kind: string) => segments.map((one) => (one.kind === kind ? '' : one.text)).join('');
    expect([without('added'), without('removed')]).toEqual([reference, text]);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

it('white space is visible, except single spaces between words', () => {
  expect(withVisibleSpace('\ta b  c \r\n')).toBe('→a b··c·␍↵');
});

it('lines keep the numbers of the reference text, and an added line has none', () => {
  const lines = diffLines('pen\nink\nmap\n', 'pen\ncup\nink\nmap\n');
  expect(lines.map(({ number }) => number)).toEqual([1, undefined, 2, 3]);
});
