// A get may only return values that were written.
import { describe, expect, it } from 'vitest';
import { put, sibling, stored } from '../../trace/testing/trace-builder';
import { opened, read, violationMessages, violationsIn, written } from '../testing/run-check';
import { checkPhantomValues } from './phantom-values';

describe('checkPhantomValues', () => {
  it('passes written values, tombstones, and values recovered after a reload', () => {
    expect(
      violationMessages(written('n2').by('n1', read(sibling('n1:1', 'a'), sibling('n2:1'))), checkPhantomValues),
    ).toEqual([]);
    const reloaded = opened({}, 2)
      .by('n1', stored('k', 'n1:1', [sibling('n1:1', 'old')]))
      .by('n1', read(sibling('n1:1', 'old')));
    expect(violationMessages(reloaded, checkPhantomValues)).toEqual([]);
  });

  it('catches a get whose value was never written, belongs to another key, or was only written later', () => {
    const verdict = violationsIn(
      written('n2')
        .at(3)
        .by('n2', read(sibling('n1:1', 'z'))),
      checkPhantomValues,
    );
    expect(verdict).toEqual([
      { at: 3000, node: 'n2', key: 'k', message: 'get r9 of k returned “z” (n1:1), which no request had put' },
    ]);
    const otherKey = put(opened(), { request: 1, at: 'n1', key: 'other', text: 'a', dot: 'n1:1', clock: 'n1:1' }).by(
      'n1',
      read(sibling('n1:1', 'a')),
    );
    expect(violationMessages(otherKey, checkPhantomValues)).toHaveLength(1);
    const later = opened()
      .by('n1', read(sibling('n1:1', 'a')))
      .at(5);
    put(later, { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    expect(violationMessages(later, checkPhantomValues)).toHaveLength(1);
  });

  it('catches a get that returns a stored value that no put wrote', () => {
    const trace = opened()
      .by('n1', stored('k', 'n1:1', [sibling('n1:1', 'made up')]))
      .by('n1', read(sibling('n1:1', 'made up')));
    expect(violationMessages(trace, checkPhantomValues)).toHaveLength(1);
  });
});
