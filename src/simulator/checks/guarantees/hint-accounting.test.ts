// Valid and invalid hint life cycles.
import { describe, expect, it } from 'vitest';
import { messageId } from '#base/ids.ts';
import type { EventBody } from '../../trace/events/event';
import { node, sibling } from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn } from '../testing/run-check';
import { checkHintAccounting } from './hint-accounting';

describe('checkHintAccounting', () => {
  const owner = node('n1');
  const kept: EventBody = { kind: 'HintStored', key: 'k', owner, siblings: [sibling('n3:1', 'v')], held: 1 };
  const gone: EventBody = { kind: 'HintDeleted', key: 'k', owner, held: 0 };
  const recovered: EventBody = {
    kind: 'HintsRecovered',
    hints: [{ key: 'k', owner, storedAtMs: 0, siblings: [sibling('n3:1', 'v')] }],
  };

  it('passes a hint that is delivered and then deleted, or that disappears in a disk wipe', () => {
    const trace = opened()
      .by('n3', kept)
      .by('n3', recovered)
      .by('n3', { kind: 'HintSent', key: 'k', owner, attempt: 1 })
      .by('n3', gone);
    expect(violationMessages(trace, checkHintAccounting)).toEqual([]);
    expect(
      violationMessages(
        trace.by('n3', kept).by('lab', { kind: 'DiskWiped', subject: node('n3') }),
        checkHintAccounting,
      ),
    ).toEqual([]);
    expect(violationMessages(opened({}, 2).by('n3', recovered).by('n3', gone), checkHintAccounting)).toEqual([]);
  });

  it('passes a hint that remains while its owner is down, and one that expires after the hint window', () => {
    const down = opened().by('lab', { kind: 'NodeKilled', subject: owner }).by('n3', kept);
    expect(violationMessages(down, checkHintAccounting)).toEqual([]);
    const expired = opened({ hintWindowMs: 3000 })
      .by('n3', kept)
      .by('n3', { kind: 'HintExpired', key: 'k', owner, ageMs: 3400, heldBy: [], held: 0 });
    expect(violationMessages(expired, checkHintAccounting)).toEqual([]);
  });

  it('catches a hint that expires too early, and a node that stores a hint addressed to itself', () => {
    const early = opened()
      .by('n3', kept)
      .by('n3', { kind: 'HintExpired', key: 'k', owner, ageMs: 3400, heldBy: [], held: 0 });
    expect(violationMessages(early, checkHintAccounting)).toEqual([
      'n3 let a hint of k for n1 expire after 3400 of 10800000 ms',
    ]);
    expect(violationMessages(opened().by('n1', kept).by('n1', gone), checkHintAccounting)).toEqual([
      'n1 keeps a hint of k for itself',
    ]);
  });

  it('catches an undelivered hint in a healed cluster', () => {
    const verdict = violationsIn(opened().at(4).by('n3', kept), checkHintAccounting);
    expect(verdict).toEqual([{ at: 4000, node: 'n3', key: 'k', message: 'n3 still keeps a hint of k for n1' }]);
  });

  it('catches a node that deletes or sends a hint that it does not hold, or loses a hint in a restart', () => {
    expect(violationMessages(opened().by('n3', kept).by('n3', gone).by('n3', gone), checkHintAccounting)).toEqual([
      'n3 deleted a hint of k for n1 that it did not hold',
    ]);
    const sent = opened().by('n3', { kind: 'HintSent', key: 'k', owner, attempt: 1 });
    expect(violationMessages(sent, checkHintAccounting)).toEqual(['n3 sent a hint of k for n1 that it did not hold']);
    const lost = opened().by('n3', kept).by('n3', { kind: 'HintsRecovered', hints: [] });
    expect(violationMessages(lost, checkHintAccounting)).toEqual(['n3 restarted without its hint of k for n1']);
  });

  it('allows a hint to be missing after a restart if its owner had acknowledged it (swarm seed 1960)', () => {
    const delivered = opened()
      .by('n3', kept)
      .by('n3', { kind: 'HintSent', key: 'k', owner, attempt: 1 })
      .by('n3', { kind: 'MessageDelivered', id: messageId('n1>n3#1'), from: owner, type: 'AcknowledgeHint' });
    const restarted = delivered.by('n3', { kind: 'HintsRecovered', hints: [] });
    expect(violationMessages(restarted, checkHintAccounting)).toEqual([]);
  });
});
