// Passing and failing traces for the convergence check.
import { describe, expect, it } from 'vitest';
import { MAX_TRACED_KEYS_AT_START } from '#base/trace-limits.ts';
import type { EventBody } from '../../trace/events/event';
import { put, sibling, stored } from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn, written } from '../testing/run-check';
import { checkConvergence } from './convergence';

describe('checkConvergence', () => {
  it('passes when all home replicas agree, whatever other nodes hold', () => {
    expect(violationMessages(written('n2 n3 n4'), checkConvergence)).toEqual([]);
  });

  it('in cp mode, compares only the replicas’ newest versions and ignores their clocks (rule 18)', () => {
    const knowsMore = stored('k', 'n1:1 n2:1', [sibling('n1:1', 'a')]);
    expect(violationMessages(written('n2 n3', { consistency: 'cp' }).by('n3', knowsMore), checkConvergence)).toEqual(
      [],
    );
    expect(violationMessages(written('n2 n3').by('n3', knowsMore), checkConvergence)).toHaveLength(1);
  });

  it('treats an unreadable replica as absent until a peer repairs it (rule 37)', () => {
    const unreadable: EventBody = {
      kind: 'RecordUnreadable',
      key: 'k',
      what: 'copy',
      reason: 'block 3 fails its checksum',
    };
    expect(violationMessages(written('').by('n1', unreadable), checkConvergence)).toEqual([]);
    expect(violationMessages(written('n2 n3').by('n3', unreadable), checkConvergence)).toHaveLength(1);
    for (const what of ['hint', 'copy-behind'] as const) {
      expect(violationMessages(written('n2 n3').by('n3', { ...unreadable, what }), checkConvergence)).toEqual([]);
    }
    const repaired = stored('k', 'n1:1', [sibling('n1:1', 'a')], 'read-repair');
    expect(violationMessages(written('n2 n3').by('n3', unreadable).by('n3', repaired), checkConvergence)).toEqual([]);
  });

  it('ignores a missing key if the node started with too many keys to list in the trace', { tags: 'long' }, () => {
    const countViolations = (otherKeys: number): number => {
      const trace = put(opened({}, 2), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
      for (const holder of ['n1', 'n2']) trace.by(holder, stored('k', 'n1:1', [sibling('n1:1', 'a')]));
      for (let i = 0; i < otherKeys; i++) trace.by('n3', stored(`other ${i}`, 'n1:1', [], 'recovered'));
      return violationsIn(trace, checkConvergence).filter(({ key }) => key === 'k').length;
    };
    expect([countViolations(MAX_TRACED_KEYS_AT_START - 1), countViolations(MAX_TRACED_KEYS_AT_START)]).toEqual([1, 0]);
  });

  it('catches a home replica that lacks the key, has another clock, or has another value for the same dot', () => {
    const lagging = violationsIn(written('n2'), checkConvergence);
    expect(lagging.map(({ message }) => message)).toEqual([
      'the home replicas of k differ: n1 holds n1:1, clock [n1:1]; n2 holds n1:1, clock [n1:1]; n3 holds nothing',
    ]);
    const knowsLess = written('n2 n3').by('n3', stored('k', 'n1:1 n2:1', [sibling('n1:1', 'a')]));
    expect(violationMessages(knowsLess, checkConvergence)).toHaveLength(1);
    const otherValue = written('n2 n3')
      .at(7)
      .by('n3', stored('k', 'n1:1', [sibling('n1:1', 'z')]));
    expect(violationsIn(otherValue, checkConvergence)).toMatchObject([{ at: 7000, key: 'k' }]);
  });
});
