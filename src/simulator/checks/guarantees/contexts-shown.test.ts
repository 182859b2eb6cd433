// A returned context must cover only versions that the client has seen.
import { describe, expect, it } from 'vitest';
import { answered, clock, put, sibling } from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn } from '../testing/run-check';
import { checkContextsShown } from './contexts-shown';

describe('checkContextsShown', () => {
  const blind = () => {
    const trace = put(opened(), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    const both = [sibling('n1:1', 'a'), sibling('n1:2', 'b')];
    return put(trace, { request: 2, at: 'n1', key: 'k', text: 'b', dot: 'n1:2', clock: 'n1:2', siblings: both });
  };

  it('passes when each returned context covers only versions that the client has seen', () => {
    const read = blind().by(
      'n1',
      answered(9, 'k', { op: 'get', context: clock('n1:2'), siblings: [sibling('n1:1', 'a'), sibling('n1:2', 'b')] }),
    );
    put(read, { request: 3, at: 'n2', key: 'k', text: 'c', dot: 'n2:1', context: 'n1:2', clock: 'n1:2 n2:1' });
    read
      .by('n2', answered(3, 'k', { context: clock('n1:2 n2:1') }))
      .by('n3', answered(10, 'k', { op: 'get', context: clock('n1:2 n2:1'), siblings: [sibling('n2:1', 'c')] }));
    expect(violationMessages(read, checkContextsShown)).toEqual([]);
    expect(violationMessages(blind().by('n1', answered(2, 'k')), checkContextsShown)).toEqual([]);
  });

  it('skips a response that contains a version whose write is not in the trace (swarm seed 9397)', () => {
    const traceWithGet = (shown: string) =>
      blind().by('n1', answered(9, 'k', { op: 'get', context: clock(shown), siblings: [sibling(shown, 'c')] }));
    expect(violationMessages(traceWithGet('n1:3'), checkContextsShown)).toEqual([]);
    expect(violationMessages(traceWithGet('n1:2'), checkContextsShown)).toHaveLength(1);
  });

  it('catches a blind put whose returned context covers an unseen sibling', () => {
    const verdict = violationsIn(
      blind()
        .at(8)
        .by('n1', answered(2, 'k', { context: clock('n1:2') })),
      checkContextsShown,
    );
    expect(verdict).toEqual([
      {
        at: 8000,
        node: 'n1',
        key: 'k',
        message: 'the context that put r2 of k returned covers n1:1, which that response does not show',
      },
    ]);
  });

  it('catches a get that omits a sibling although its context covers it', () => {
    const hiding = blind().by(
      'n1',
      answered(9, 'k', { op: 'get', context: clock('n1:2'), siblings: [sibling('n1:2', 'b')] }),
    );
    expect(violationMessages(hiding, checkContextsShown)).toHaveLength(1);
  });
});
