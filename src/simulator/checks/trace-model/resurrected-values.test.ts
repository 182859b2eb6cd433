// Which versions count as resurrected under `grace-only` (rule 28).
import { describe, expect, it } from 'vitest';
import type { EventBody } from '../../trace/events/event';
import { clock, dot, node, put, req, sibling, stored, type TraceBuilder } from '../../trace/testing/trace-builder';
import { opened } from '../testing/run-check';
import { findResurrections } from './resurrected-values';

const GRACE_ONLY = { tombstoneReap: 'grace-only' } as const;
const A = sibling('n1:1', 'a');
const AGAIN = stored('k', 'n1:1', [A]);
const TOMBSTONE = stored('k', 'n1:1 n2:2', [sibling('n2:2')]);
const reaped = (because: 'confirmed' | 'grace-only' = 'grace-only'): EventBody => ({
  kind: 'TombstoneReaped',
  key: 'k',
  dots: [dot('n2:2')],
  because,
});

/** n2 deletes the value that n1 wrote. n3 misses the delete and keeps the value. */
function deleted(settings: object): TraceBuilder {
  const trace = put(opened(settings), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
  trace.by('n3', AGAIN);
  const tombstone = { request: req(2), key: 'k', dot: dot('n2:2'), context: clock('n1:1'), writtenMs: 0 };
  trace.by('n2', {
    kind: 'VersionMinted',
    ...tombstone,
    clock: clock('n1:1 n2:2'),
    value: undefined,
    replaced: [],
  });
  return trace.by('n2', TOMBSTONE).by('n1', TOMBSTONE);
}

const dotsBack = (trace: TraceBuilder) => findResurrections(trace.events).map(({ at, dots }) => [at, dots]);

describe('findResurrections (rule 28)', () => {
  it('reports a deleted value that returns to a node that purged its tombstone, even after a restart', () => {
    const trace = deleted(GRACE_ONLY).by('n1', reaped()).at(7).by('n1', AGAIN);
    expect(dotsBack(trace)).toEqual([[7000, [dot('n1:1')]]]);
    const restarted = deleted(GRACE_ONLY)
      .by('n1', reaped())
      .by('lab', { kind: 'NodeKilled', subject: node('n1') })
      .by('lab', { kind: 'NodeStarted', subject: node('n1'), incarnation: 2, freshDisk: false });
    expect(dotsBack(restarted.at(7).by('n1', AGAIN))).toEqual([[7000, [dot('n1:1')]]]);
  });

  it('also reports an older tombstone that returns as a sibling of the deleted value (swarm seed 1475)', () => {
    const trace = put(deleted(GRACE_ONLY), { request: 3, at: 'n1', key: 'k', text: 'b', dot: 'n1:3', clock: 'n1:3' });
    const last = { request: req(4), key: 'k', dot: dot('n1:4'), context: clock('n1:3 n2:2'), writtenMs: 0 };
    trace.by('n1', { kind: 'VersionMinted', ...last, clock: clock('n1:4 n2:2'), value: undefined, replaced: [] });
    const both = stored('k', 'n1:3 n2:2', [sibling('n1:3', 'b'), sibling('n2:2')]);
    const gone = { kind: 'TombstoneReaped', key: 'k', dots: [dot('n1:4')], because: 'grace-only' } as const;
    expect(dotsBack(trace.by('n1', gone).at(7).by('n1', both))).toEqual([[7000, [dot('n1:3'), dot('n2:2')]]]);
  });

  it('ignores a value that returns before the purge, or to a node that purged nothing', () => {
    expect(dotsBack(deleted(GRACE_ONLY).by('n1', AGAIN).by('n1', reaped()))).toEqual([]);
    expect(dotsBack(deleted(GRACE_ONLY).by('n1', reaped()).by('n2', AGAIN))).toEqual([]);
  });

  it('ignores versions written after the purge', () => {
    const since = stored('k', 'n1:3', [sibling('n1:3', 'c')]);
    const trace = put(deleted(GRACE_ONLY).by('n1', reaped()), {
      request: 3,
      at: 'n1',
      key: 'k',
      text: 'c',
      dot: 'n1:3',
      clock: 'n1:3',
    });
    expect(dotsBack(trace.by('n1', since))).toEqual([]);
  });

  it('in cp mode, ignores a deleted value that replaces a newer version or the tombstone itself', () => {
    const settings = { ...GRACE_ONLY, consistency: 'cp' };
    for (const newer of [stored('k', 'n1:3', [sibling('n1:3', 'c')]), TOMBSTONE]) {
      expect(dotsBack(deleted(settings).by('n1', reaped()).by('n1', newer).by('n1', AGAIN))).toEqual([]);
    }
  });

  it('reports nothing with `confirmed` purging', () => {
    expect(dotsBack(deleted({}).by('n1', reaped('confirmed')).by('n1', AGAIN))).toEqual([]);
  });
});
