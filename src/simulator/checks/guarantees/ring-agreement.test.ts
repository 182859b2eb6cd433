// Passing and failing sequences of adopted rings (rule 33).
import { describe, expect, it } from 'vitest';
import type { RingChange } from '../../trace/events/event';
import { node } from '../../trace/testing/trace-builder';
import { opened, violationMessages } from '../testing/run-check';
import { checkRingAgreement } from './ring-agreement';

const remove = (name: string): RingChange => ({ kind: 'remove', node: node(name) });

type Ring = readonly [term: number, epoch: number, claimant: string, removed?: string, removing?: string];

function problemsOf(...rings: readonly Ring[]): readonly string[] {
  const trace = opened();
  for (const [term, epoch, claimant, removed, removing] of rings) {
    const content = { changes: removed ? [remove(removed)] : [], change: removing ? remove(removing) : undefined };
    trace.by('n3', { kind: 'RingAdopted', term, epoch, claimant: node(claimant), ...content, queue: [] });
  }
  return violationMessages(trace, checkRingAgreement);
}

describe('checkRingAgreement', () => {
  it('passes a claimant that names a successor as it leaves', () => {
    expect(problemsOf([0, 1, 'n1', '', 'n1'], [0, 1, 'n1', '', 'n1'], [0, 2, 'n2', 'n1'])).toEqual([]);
  });

  it('passes a new term that still has the last completed change in progress', () => {
    expect(problemsOf([0, 2, 'n1', 'n5'], [1, 2, 'n2', '', 'n5'])).toEqual([]);
  });

  it('catches two contents of one version, and reports them once', () => {
    expect(problemsOf([0, 1, 'n1', '', 'n5'], [0, 1, 'n1', '', 'n4'], [0, 1, 'n1', '', 'n4'])).toEqual([
      expect.stringMatching(/^ring 0.1 has two contents: .*remove n5.*remove n4/),
    ]);
  });

  it('catches two claimants in one term', () => {
    expect(problemsOf([1, 1, 'n2'], [1, 4, 'n4'])).toEqual(['term 1 has two claimants: n2 and n4']);
  });

  it('catches an undone change, whichever ring is adopted first', () => {
    const undone = ['“remove n5” was complete in term 0, but is undone in term 1'];
    expect(problemsOf([0, 2, 'n1', 'n5'], [1, 1, 'n2'])).toEqual(undone);
    expect(problemsOf([1, 1, 'n2'], [0, 2, 'n1', 'n5'])).toEqual(undone);
  });
});
