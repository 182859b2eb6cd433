import { describe, expect, it } from 'vitest';
import { findTerms } from './find-terms';
import { TERMS } from './terms';

const foundTerms = (text: string) => findTerms(text).flatMap(({ term }) => (term === undefined ? [] : [term.name]));

describe('finding glossary terms in text', () => {
  it('matches each term once, including plurals and variants, and preserves the text', () => {
    const text = 'Siblings: the coordinator merged 2 siblings; their tombstone is purged.';
    expect(foundTerms(text)).toEqual(['sibling', 'coordinator', 'tombstone', 'purge']);
    expect(
      findTerms(text)
        .map((part) => part.text)
        .join(''),
    ).toBe(text);
  });

  it('prefers the longest match and matches single letters only as standalone capitals', () => {
    expect(foundTerms('a sloppy quorum, W=2 of N')).toEqual(['sloppy quorum', 'W', 'N']);
    expect(foundTerms('n1 w r, an ap, hinting, n1:W, token-ring')).toEqual([]);
  });

  it('does not link words that have several meanings', () => {
    expect(
      foundTerms('the clock of the primary, 3 levels, a table, a log, a filter, a partition, concurrent clients'),
    ).toEqual([]);
  });
});

it('the glossary is sorted and has no duplicates', () => {
  const names = TERMS.map(({ name }) => name.toLowerCase());
  expect(names).toEqual([...new Set(names)].sort());
});
