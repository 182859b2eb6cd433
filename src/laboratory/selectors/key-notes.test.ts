import { describe, expect, it } from 'vitest';
import { foldOf } from '#simulator/trace/testing/plain-view.ts';
import { clock, dot, ms, req, sibling, TraceBuilder, value } from '#simulator/trace/testing/trace-builder.ts';
import { describeKeyNote, falseSiblingsIn, findMergeNote } from './key-notes';

const emitMinted = (trace: TraceBuilder, dotText: string, context: string, text?: string) =>
  trace.by(dotText.split(':')[0] ?? '', {
    kind: 'VersionMinted',
    request: req(1),
    key: 'k',
    dot: dot(dotText),
    context: clock(context),
    clock: clock(`${context} ${dotText}`),
    value: text === undefined ? undefined : value(text),
    writtenMs: 0,
    replaced: [],
  });
const emitStored = (trace: TraceBuilder, at: string, ...dots: string[]) =>
  trace.by(at, {
    kind: 'VersionStored',
    key: 'k',
    cause: 'replicated',
    clock: [],
    siblings: dots.map((each) => sibling(each, 'x')),
  });
const traceWithFork = () => {
  const trace = new TraceBuilder().at(10);
  emitMinted(trace, 'n1:1', '', 'a');
  emitMinted(trace, 'n2:1', 'n1:1', 'b');
  emitMinted(trace, 'n3:1', 'n1:1', 'c');
  return emitStored(trace, 'n4', 'n2:1', 'n3:1').at(20);
};
const keyOf = (trace: TraceBuilder) => {
  const key = foldOf(trace.events).versions.get('k');
  if (key === undefined) throw new Error('the trace has no key');
  return key;
};
const messages = (trace: TraceBuilder) => {
  const key = keyOf(trace);
  return key.notes.map((note) => describeKeyNote(key, note));
};

describe('key event descriptions', () => {
  it('name the ancestor of a merge, or the conflicting fields', () => {
    const base = { kind: 'SiblingsMerged', request: req(9), key: 'k', ancestor: [dot('n1:1')] } as const;
    const merged = [dot('n2:1'), dot('n3:1')];
    const trace = traceWithFork()
      .by('n4', { ...base, outcome: 'merged', merged, value: value('bc'), conflicts: [] })
      .by('n4', {
        ...base,
        outcome: 'conflict',
        merged,
        value: undefined,
        conflicts: [{ path: 'items.pen', ours: '1', theirs: undefined }],
      });
    expect(messages(trace)).toEqual([
      'n4 merged D2 and D3 for r9 from their common ancestor D1: "bc"',
      'n4 could not merge D2 and D3 for r9 from their common ancestor D1, so they stay siblings: items.pen: 1 or removed',
    ]);
    const key = keyOf(trace);
    const siblings = ['n2:1', 'n3:1'].flatMap((id) => key.versions.get(id) ?? []);
    expect(findMergeNote(key, siblings)).toMatchObject({ outcome: 'conflict', ancestor: ['n1:1'] });
    expect(findMergeNote(key, siblings.slice(1))).toBeUndefined();
  });

  it('give the timestamps of a last-write-wins decision', () => {
    const trace = traceWithFork().by('n4', {
      kind: 'WriteOverruled',
      key: 'k',
      winner: { dot: dot('n3:1'), writtenMs: 12_730 },
      losers: [{ dot: dot('n2:1'), writtenMs: 12_480 }],
    });
    expect(messages(trace)).toEqual([
      'Last-write-wins permanently discarded D2 (written 12.480 s) in favour of the concurrent write D3 (12.730 s)',
    ]);
  });

  it('use microseconds for writes within the same millisecond', () => {
    const trace = traceWithFork().by('n4', {
      kind: 'WriteOverruled',
      key: 'k',
      winner: { dot: dot('n3:1'), writtenMs: 12_480.251 },
      losers: [{ dot: dot('n2:1'), writtenMs: 12_480.25 }],
    });
    expect(messages(trace)).toEqual([expect.stringMatching(/D2 \(written 12\.480250 s\).* D3 \(12\.480251 s\)$/)]);
  });

  it('name the false siblings caused by clock truncation (rule 14)', () => {
    const trace = traceWithFork().by('n4', {
      kind: 'ClockTruncated',
      key: 'k',
      dropped: clock('n1:1'),
      kept: clock('n2:1 n3:1'),
    });
    expect(falseSiblingsIn(keyOf(trace)).size).toBe(0);
    emitStored(trace, 'n4', 'n1:1', 'n3:1');
    expect([...falseSiblingsIn(keyOf(trace))]).toEqual(['n1:1']);
    expect(messages(trace)[0]).toMatch(/^n4 truncated the vector clock to 2 entries and dropped n1:1/);
  });

  it('report purged tombstones and resurrected values (rule 28)', () => {
    const trace = traceWithFork()
      .by('n4', { kind: 'TombstoneReaped', key: 'k', dots: [dot('n3:1')], because: 'confirmed' })
      .by('n4', { kind: 'KeyResurrected', key: 'k', dots: [dot('n1:1')], reapedAt: ms(20) });
    expect(messages(trace)).toEqual([
      'n4 purged the tombstone D3: its grace period had expired and every replica is known to have it',
      'D1 was resurrected on n4, after its tombstone was purged at 0.020 s',
    ]);
    expect([...keyOf(trace).holders.keys()]).toEqual([]);
  });
});
