// An acknowledged write must always be on some disk, and on all home replicas once the cluster has healed.
import { describe, expect, it } from 'vitest';
import type { EventBody } from '../../trace/events/event';
import {
  answered,
  node,
  nodes,
  put,
  received,
  sibling,
  stored,
  type TraceBuilder,
} from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn, written } from '../testing/run-check';
import { checkAcknowledgedWritesKept, checkAcknowledgedWritesPresent } from './acknowledged-writes';

/** Builds a trace with two concurrent blind writes, after which every replica holds only the siblings in `held`. */
const twoBlind = (held: readonly ReturnType<typeof sibling>[]): TraceBuilder => {
  const trace = written('n2 n3');
  put(trace, { request: 2, at: 'n2', key: 'k', text: 'b', dot: 'n2:1', clock: 'n1:1 n2:1' }).by('n2', answered(2, 'k'));
  for (const holder of nodes('n1 n2 n3')) trace.by(holder, stored('k', 'n1:1 n2:1', held));
  return trace;
};

describe('checkAcknowledgedWritesPresent', () => {
  it('passes when all home replicas hold the write or a descendant', () => {
    expect(violationsIn(written('n2 n3'), checkAcknowledgedWritesPresent)).toEqual([]);
    const superseded = put(written('n2 n3'), {
      request: 2,
      at: 'n1',
      key: 'k',
      text: 'b',
      dot: 'n1:2',
      context: 'n1:1',
      clock: 'n1:2',
    });
    for (const holder of nodes('n2 n3')) superseded.by(holder, stored('k', 'n1:2', [sibling('n1:2', 'b')]));
    expect(violationMessages(superseded, checkAcknowledgedWritesPresent)).toEqual([]);
    expect(
      violationMessages(twoBlind([sibling('n1:1', 'a'), sibling('n2:1', 'b')]), checkAcknowledgedWritesPresent),
    ).toEqual([]);
  });

  it('in cp mode, accepts a replica with a newer version than the write, but not an older one (rule 18)', () => {
    const cp = { consistency: 'cp' } as const;
    const overruled = written('n2 n3', cp);
    for (const holder of nodes('n1 n2 n3')) overruled.by(holder, stored('k', 'n1:1 n2:1', [sibling('n2:1', 'b')]));
    expect(violationMessages(overruled, checkAcknowledgedWritesPresent)).toEqual([]);
    const older = written('n2 n3', cp).by('n3', stored('k', 'n0:1', [sibling('n0:1', 'old')]));
    expect(violationMessages(older, checkAcknowledgedWritesPresent)).toHaveLength(1);
  });

  it('catches a home replica that never received the write', () => {
    const verdict = violationsIn(written('n2'), checkAcknowledgedWritesPresent);
    expect(verdict).toMatchObject([{ at: 2000, node: 'n3', key: 'k' }]);
    expect(verdict.map(({ message }) => message)).toEqual([
      'put r1 of k (n1:1) was acknowledged, but n3 holds neither that write nor a version that supersedes it: it holds nothing',
    ]);
  });

  it('catches a home replica that lost the write when its disk was wiped', () => {
    const wiped = written('n2 n3').by('lab', { kind: 'DiskWiped', subject: node('n2') });
    expect(violationsIn(wiped, checkAcknowledgedWritesPresent).map((violation) => violation.node)).toEqual(['n2']);
  });

  it('catches a lost update: replicas dropped a concurrent write although their clocks cover it', () => {
    const verdict = violationsIn(twoBlind([sibling('n2:1', 'b')]), checkAcknowledgedWritesPresent);
    expect(verdict.map((violation) => violation.node)).toEqual(['n1', 'n2', 'n3']);
    expect(verdict.map(({ message }) => message)[0]).toContain('put r1 of k (n1:1) was acknowledged');
  });

  it('catches an acknowledged write that created no version, and ignores unacknowledged writes', () => {
    expect(
      violationMessages(
        opened().by('n1', received(1, 'k')).by('n1', answered(1, 'k')),
        checkAcknowledgedWritesPresent,
      )[0],
    ).toContain('no version was ever created');
    expect(
      violationMessages(
        opened()
          .by('n1', received(1, 'k'))
          .by('n1', answered(1, 'k', { outcome: 'unknown' })),
        checkAcknowledgedWritesPresent,
      ),
    ).toEqual([]);
  });
});

describe('checkAcknowledgedWritesKept', () => {
  const kept: EventBody = {
    kind: 'HintStored',
    key: 'k',
    owner: node('n2'),
    siblings: [sibling('n1:1', 'a')],
    held: 1,
  };
  const wiped = (trace: TraceBuilder) => trace.by('lab', { kind: 'DiskWiped', subject: node('n1') });
  const started = (name: string): EventBody => ({
    kind: 'NodeStarted',
    subject: node(name),
    incarnation: 1,
    freshDisk: false,
  });
  const withStartedNodes = (...names: string[]) => {
    const trace = written('n1');
    for (const name of names) trace.by('lab', started(name));
    return trace;
  };

  it('passes if the write survives on just one home replica or in just one hint', () => {
    expect(violationMessages(withStartedNodes('n1', 'n2'), checkAcknowledgedWritesKept)).toEqual([]);
    expect(violationMessages(wiped(withStartedNodes('n1', 'n5').by('n5', kept)), checkAcknowledgedWritesKept)).toEqual(
      [],
    );
  });

  it('catches a write whose only copy was on a disk that was wiped', () => {
    expect(violationsIn(wiped(withStartedNodes('n1', 'n2')), checkAcknowledgedWritesKept)).toEqual([
      {
        at: 2000,
        key: 'k',
        request: 'r1',
        message: 'put r1 of k (n1:1) was acknowledged, but no member’s disk has it any more',
      },
    ]);
  });
});
