// The resurrection check must report the node that holds a deleted value.
import { describe, expect, it } from 'vitest';
import type { EventBody } from '../../trace/events/event';
import { answered, clock, dot, node, nodes, put, req, sibling, stored } from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn } from '../testing/run-check';
import { checkCausalMaxima } from './causal-maxima';
import { checkNoResurrection } from './resurrection';

const A = sibling('n1:1', 'a');

describe('the checks on resurrected values (rule 28)', () => {
  const deleted = (outcome: 'ok' | 'unknown' = 'ok', settings = {}) => {
    const trace = put(opened(settings), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    trace.by('n2', {
      kind: 'VersionMinted',
      request: req(2),
      key: 'k',
      dot: dot('n2:1'),
      context: clock('n1:1'),
      clock: clock('n1:1 n2:1'),
      value: undefined,
      writtenMs: 0,
      replaced: [],
    });
    trace.by('n2', answered(2, 'k', { op: 'delete', outcome }));
    for (const name of nodes('n1 n2 n3')) trace.by(name, stored('k', 'n1:1 n2:1', [sibling('n2:1')]));
    return trace;
  };

  it('pass when all home replicas hold the tombstone, with or without a newer value', () => {
    expect(violationMessages(deleted(), checkNoResurrection)).toEqual([]);
    const since = deleted().by('n3', stored('k', 'n1:1 n2:1 n3:1', [sibling('n2:1'), sibling('n3:1', 'new')]));
    expect(violationMessages(since, checkNoResurrection)).toEqual([]);
  });

  it('catch a home replica that holds the deleted value again', () => {
    const back = deleted()
      .at(7)
      .by('n3', stored('k', 'n1:1', [A]));
    expect(violationsIn(back, checkNoResurrection)).toEqual([
      {
        at: 7000,
        node: node('n3'),
        key: 'k',
        request: 'r2',
        message: 'n3 holds n1:1 of k (“a”), which r2 had deleted',
      },
    ]);
  });

  it('allow a resurrection that the trace reports, but only after a `grace-only` purge', () => {
    const resurrected: EventBody = { kind: 'KeyResurrected', key: 'k', dots: [dot('n1:1')], reapedAt: 0 };
    const withResurrection = (settings: object, purged = [dot('n2:1')]) =>
      deleted('ok', settings)
        .by('n2', { kind: 'TombstoneReaped', key: 'k', dots: purged, because: 'grace-only' })
        .by('n3', resurrected)
        .by('n3', stored('k', 'n1:1', [A]));
    expect(violationsIn(withResurrection({ tombstoneReap: 'grace-only' }), checkNoResurrection)).toMatchObject([
      { exemption: expect.stringContaining('grace-only') },
    ]);
    expect(violationMessages(withResurrection({}), checkNoResurrection)).toHaveLength(1);
    const neverPurged = withResurrection({ tombstoneReap: 'grace-only' }, []);
    expect(violationMessages(neverPurged, checkNoResurrection)).toHaveLength(1);
  });

  it('with `grace-only` purging, allow a resurrected value to be a sibling of a later blind write', () => {
    const withResurrection = (settings: object) => {
      const reaped = { kind: 'TombstoneReaped', key: 'k', dots: [dot('n2:1')], because: 'grace-only' } as const;
      const trace = deleted('ok', settings).by('n2', reaped);
      trace
        .by('n2', stored('k', 'n1:1', [A]))
        .by('n2', { kind: 'KeyResurrected', key: 'k', dots: [dot('n1:1')], reapedAt: 0 });
      put(trace, { request: 3, at: 'n2', key: 'k', text: 'new', dot: 'n2:2', clock: 'n2:2' });
      return trace.by('n2', stored('k', 'n1:1 n2:2', [A, sibling('n2:2', 'new')]));
    };
    const graceOnly = { tombstoneReap: 'grace-only' };
    expect(violationMessages(withResurrection(graceOnly), checkCausalMaxima)).toEqual([]);
    expect(violationMessages(withResurrection({}), checkCausalMaxima)).toHaveLength(1);
    const resolved = withResurrection(graceOnly);
    const replacing = { request: 4, at: 'n2', key: 'k', text: 'newer', dot: 'n2:3', context: 'n1:1 n2:2' };
    put(resolved, { ...replacing, clock: 'n1:1 n2:3' });
    resolved.by('n3', stored('k', 'n1:1 n2:3', [A, sibling('n2:3', 'newer')]));
    expect(violationMessages(resolved, checkCausalMaxima)).toEqual([
      'n3’s copy of k shows n1:1 beside n2:3, though a known version supersedes it',
    ]);
  });

  it('catch a deleted value on a home replica, even if the hint with its tombstone expired (rule 26)', () => {
    const hint = { key: 'k', owner: node('n1'), held: 1 };
    const deletedAtFallback = () => {
      const trace = put(opened(), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
      const tombstone = { request: req(2), key: 'k', dot: dot('n4+1:1'), context: clock('n1:1'), writtenMs: 0 };
      const minted = { clock: clock('n1:1 n4+1:1'), value: undefined, replaced: [] };
      trace.by('n4', { kind: 'VersionMinted', ...tombstone, ...minted });
      trace.by('n4', { kind: 'HintStored', ...hint, siblings: [sibling('n4+1:1')] });
      return trace.by('n4', answered(2, 'k', { op: 'delete' }));
    };
    const expired = { kind: 'HintExpired', ...hint, ageMs: 9, heldBy: [], held: 0 } as const;
    expect(violationMessages(deletedAtFallback(), checkNoResurrection)).toHaveLength(1);
    expect(violationMessages(deletedAtFallback().by('n4', expired), checkNoResurrection)).toHaveLength(1);
  });

  it('ignore a value that survives an unacknowledged delete', () => {
    expect(violationMessages(deleted('unknown').by('n3', stored('k', 'n1:1', [A])), checkNoResurrection)).toEqual([]);
  });
});
