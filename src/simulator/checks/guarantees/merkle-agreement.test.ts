// Passing and failing traces for Merkle root comparisons (rules 29, 30).
import { describe, expect, it } from 'vitest';
import type { EventBody } from '../../trace/events/event';
import { node, put, sibling, stored, type TraceBuilder } from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn } from '../testing/run-check';
import { checkMerkleAgreement } from './merkle-agreement';

const A = sibling('n1:1', 'a');
const range = 'n1,n2,n3';
const began: EventBody = { kind: 'AntiEntropyStarted', round: 'r', peer: node('n2'), range, keys: 1, buckets: 16 };
const compared = (mine: string, theirs: string): EventBody => ({
  kind: 'MerkleLevelCompared',
  round: 'r',
  peer: node('n2'),
  range,
  level: 0,
  nodes: [{ index: 0, mine, theirs }],
});

/** Stores `k` on n1 and on `holders`, then starts an anti-entropy round between n1 and n2. */
const round = (...holders: string[]): TraceBuilder => {
  const trace = put(opened().at(1), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
  for (const holder of holders) trace.by(holder, stored('k', 'n1:1', [A]));
  return trace.at(5).by('n1', began).at(6);
};

describe('checkMerkleAgreement', () => {
  it('passes equal roots for equal replicas and different roots for different replicas', () => {
    expect(violationMessages(round('n2').by('n1', compared('aa', 'aa')), checkMerkleAgreement)).toEqual([]);
    expect(violationMessages(round().by('n1', compared('aa', '')), checkMerkleAgreement)).toEqual([]);
  });

  it('catches equal roots for different replicas', () => {
    expect(violationsIn(round().by('n1', compared('aa', 'aa')), checkMerkleAgreement)).toEqual([
      {
        at: 6000,
        node: 'n1',
        peer: 'n2',
        key: 'k',
        message: 'n1 and n2 compared the roots of n1,n2,n3 and found them equal, but they differ in k',
      },
    ]);
  });

  it('catches different roots for equal replicas', () => {
    expect(violationMessages(round('n2').by('n1', compared('aa', 'bb')), checkMerkleAgreement)).toEqual([
      'n1 and n2 compared the roots of n1,n2,n3 and found them different, but their data is identical',
    ]);
  });

  it('ignores a comparison if a write arrived during the round or the trace starts after a reload', () => {
    const late = round()
      .by('n2', stored('k', 'n1:1', [A]))
      .by('n1', compared('aa', ''));
    expect(violationMessages(late, checkMerkleAgreement)).toEqual([]);
    const reloaded = opened({}, 2).by('n1', began).at(6).by('n1', compared('aa', 'bb'));
    expect(violationMessages(reloaded, checkMerkleAgreement)).toEqual([]);
  });

  it('catches a wrong comparison in a run with a ring change', () => {
    const ring = { term: 0, epoch: 1, claimant: node('n1'), changes: [], change: undefined, queue: [] };
    const trace = round()
      .by('n1', compared('aa', 'aa'))
      .by('n1', { kind: 'RingAdopted', ...ring });
    expect(violationMessages(trace, checkMerkleAgreement)).toHaveLength(1);
  });
});
