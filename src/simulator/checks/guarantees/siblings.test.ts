// Passing and failing traces for the checks on siblings and counters (rules 8–13, 15).
import { describe, expect, it } from 'vitest';
import type { Clock, EventBody, SiblingSummary } from '../../trace/events/event';
import { answered, clock, dot, node, put, req, sibling, stored, value } from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn } from '../testing/run-check';
import { checkCausalMaxima } from './causal-maxima';
import { checkCountersUnique } from './counters-unique';
import { checkPutReplacesCovered } from './put-replaces-covered';

const A = sibling('n1:1', 'a');
const B = sibling('n2:1', 'b');
const C = sibling('n1:2', 'c');

/** Builds a trace in which request r1 puts `a` through n1, and r2 concurrently puts `b` through n2. */
const twoBlind = (settings = {}) => {
  const trace = put(opened(settings), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
  return put(trace.at(1), { request: 2, at: 'n2', key: 'k', text: 'b', dot: 'n2:1', clock: 'n2:1' });
};
const both = [A, B];

const started = (name: string): EventBody => ({
  kind: 'NodeStarted',
  subject: node(name),
  incarnation: 1,
  freshDisk: false,
});

const found = (context: string, siblings: readonly ReturnType<typeof sibling>[]): EventBody =>
  answered(9, 'k', { op: 'get', context: clock(context), siblings });

describe('checkCausalMaxima (rules 9–13)', () => {
  it('passes concurrent siblings, and a version that descends from both', () => {
    const trace = twoBlind()
      .by('n3', stored('k', 'n1:1 n2:1', both))
      .by('n3', found('n1:1 n2:1', both));
    const resolving = { request: 3, at: 'n1', key: 'k', text: 'c', dot: 'n1:2', context: 'n1:1 n2:1' };
    put(trace, { ...resolving, clock: 'n1:2 n2:1' }).by('n3', found('n1:2 n2:1', [C]));
    expect(violationMessages(trace, checkCausalMaxima)).toEqual([]);
  });

  it('catches a replica that drops a sibling although its clock still covers it', () => {
    const trace = twoBlind()
      .at(4)
      .by('n3', stored('k', 'n1:1 n2:1', [B]))
      .by('n1', stored('k', 'n1:1 n2:1', [B]));
    expect(violationsIn(trace, checkCausalMaxima)).toEqual([
      {
        at: 4000,
        node: 'n3',
        key: 'k',
        message: 'n3’s copy of k lacks n1:1, which its clock covers and no known version supersedes',
      },
    ]);
  });

  it('catches a get that returns a superseded sibling', () => {
    const trace = twoBlind();
    put(trace, { request: 3, at: 'n1', key: 'k', text: 'c', dot: 'n1:2', context: 'n1:1', clock: 'n1:2' });
    expect(violationMessages(trace.by('n1', found('n1:2', [A, C])), checkCausalMaxima)).toEqual([
      'get r9 of k shows n1:1 beside n1:2, though a known version supersedes it',
    ]);
  });

  it('does not assume that a version supersedes its siblings if its write is not in the trace (swarm seed 24554)', () => {
    const untraced = sibling('n3:1', 'torn');
    const recovered = stored('k', 'n1:2 n2:1 n3:1', [C, untraced], 'recovered');
    const trace = twoBlind().by('lab', started('n1'));
    trace.by('n1', stored('k', 'n1:1 n2:1 n3:1', [...both, untraced]));
    put(trace, { request: 3, at: 'n1', key: 'k', text: 'c', dot: 'n1:2', context: 'n1:1 n2:1', clock: 'n1:2' });
    expect(violationMessages(trace.by('lab', started('n1')).by('n1', recovered), checkCausalMaxima)).toEqual([]);
  });

  it('does not check the ancestry of versions written before a reload', () => {
    const trace = opened({}, 2);
    const recoverReplica = (name: string, seen: string, ...siblings: readonly SiblingSummary[]) =>
      trace.by('lab', started(name)).by(name, stored('k', seen, siblings, 'recovered'));
    recoverReplica('n1', 'n3:2 n4:9', sibling('n4:9', 'newest'));
    recoverReplica('n2', 'n3:2 n4:5', sibling('n4:5', 'older'));
    recoverReplica('n3', 'n3:2', sibling('n3:1', 'a'), sibling('n3:2', 'b'));
    recoverReplica('n3', 'n3:2', sibling('n3:1', 'a'), sibling('n3:2', 'b'));
    expect(violationMessages(trace, checkCausalMaxima)).toEqual([]);
  });

  it('catches a stored version that its replica’s clock does not cover', () => {
    expect(violationMessages(twoBlind().by('n3', stored('k', 'n1:1', both)), checkCausalMaxima)).toEqual([
      'n3’s copy of k shows n2:1, which its clock does not cover',
    ]);
  });

  it('allows a replica to lack versions that a purged tombstone deleted (swarm seed 1437; rule 28)', () => {
    const trace = put(opened(), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    put(trace, { request: 2, at: 'n2', key: 'k', text: 'b', dot: 'n2:1', context: 'n1:1', clock: 'n1:1 n2:1' });
    trace.by('n1', { kind: 'TombstoneReaped', key: 'k', dots: [dot('n2:1')], because: 'confirmed' });
    put(trace, { request: 3, at: 'n1', key: 'k', text: 'c', dot: 'n1:2', clock: 'n1:2' });
    expect(violationMessages(trace, checkCausalMaxima)).toEqual([]);
  });

  describe('a deleted value beside a write made after the purge (rules 28, 31)', () => {
    const later = sibling('n2:2', 'c');
    const purgedAndRewritten = () => {
      const trace = put(opened(), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
      put(trace, { request: 2, at: 'n2', key: 'k', text: 'b', dot: 'n2:1', context: 'n1:1', clock: 'n1:1 n2:1' });
      for (const name of ['n1', 'n2', 'n3'])
        trace.by(name, { kind: 'TombstoneReaped', key: 'k', dots: [dot('n2:1')], because: 'confirmed' });
      return put(trace, { request: 3, at: 'n2', key: 'k', text: 'c', dot: 'n2:2', clock: 'n2:2' });
    };
    const restored = () =>
      purgedAndRewritten()
        .by('lab', { kind: 'DiskImported', subject: node('n3'), files: 1, bytes: 1, records: 1 })
        .by('n3', stored('k', 'n1:1', [A], 'recovered'));
    const storedOn = (trace: ReturnType<typeof opened>, name: string) =>
      violationMessages(trace.by(name, stored('k', 'n1:1 n2:2', [A, later])), checkCausalMaxima);
    const readFrom = (...replicas: string[]) => {
      const trace = restored();
      for (const replica of replicas.map(node))
        trace.by('n3', { kind: 'ReplicaAnswered', request: req(9), replica, answered: 1, needed: 1, found: true });
      return violationMessages(trace.by('n3', found('n1:1 n2:2', [A, later])), checkCausalMaxima);
    };

    it('passes on a node restored from an older backup, and in a read of that node alone', () => {
      expect(storedOn(restored(), 'n3')).toEqual([]);
      expect(readFrom('n3')).toEqual([]);
    });

    it('fails on a node that recorded the purge, and in a read that such a node answered', () => {
      expect(storedOn(restored(), 'n1')).toHaveLength(1);
      expect(readFrom('n3', 'n1')).toHaveLength(1);
    });

    it('fails if no backup was restored', () => {
      expect(storedOn(purgedAndRewritten().by('lab', { kind: 'DiskWiped', subject: node('n3') }), 'n3')).toHaveLength(
        1,
      );
    });
  });

  it('in cp mode, requires a replica to hold only its newest version (rule 18)', () => {
    const cp = { consistency: 'cp' } as const;
    expect(violationMessages(twoBlind(cp).by('n3', stored('k', 'n1:1 n2:1', [B])), checkCausalMaxima)).toEqual([]);
    expect(violationMessages(twoBlind(cp).by('n3', stored('k', 'n1:1 n2:1', [A])), checkCausalMaxima)).toEqual([
      'n3’s copy of k shows n1:1, but its clock covers the newer n2:1',
    ]);
    expect(violationMessages(twoBlind(cp).by('n3', stored('k', 'n1:1 n2:1', both)), checkCausalMaxima)).toEqual([
      'n3’s copy of k is a register and shows n1:1, n2:1',
    ]);
  });
});

// Builders for the events of request r3, which puts `c`.
const givenUpon = (context: Clock) =>
  ({ kind: 'RequestReceived', request: req(3), op: 'put', key: 'k', token: '0', value: value('c'), context }) as const;

const mintedAs = (named: string, covers: string) =>
  ({
    kind: 'VersionMinted',
    request: req(3),
    key: 'k',
    dot: dot(named),
    context: [],
    clock: clock(covers),
    value: value('c'),
    writtenMs: 0,
    replaced: [],
  }) as const;

/** Builds a trace in which n1 holds siblings `a` and `b`, and request r3 then puts `c` through n1. */
const withThirdPut = (more: {
  readonly given?: string;
  readonly minted?: Clock;
  readonly left: readonly ReturnType<typeof sibling>[];
  readonly replaced?: readonly string[];
  readonly settings?: object;
}) =>
  twoBlind(more.settings)
    .at(3)
    .by('n1', stored('k', 'n1:1 n2:1', both))
    .by('n1', givenUpon(clock(more.given ?? '')))
    .by('n1', {
      ...mintedAs('n1:2', 'n1:2 n2:1'),
      context: more.minted ?? clock(more.given ?? ''),
      replaced: (more.replaced ?? []).map(dot),
    })
    .by('n1', stored('k', 'n1:2 n2:1', more.left, 'coordinated'));

describe('checkPutReplacesCovered (rules 9, 10)', () => {
  it('passes puts whose contexts cover no sibling, one sibling or both', () => {
    expect(violationMessages(withThirdPut({ left: [...both, C] }), checkPutReplacesCovered)).toEqual([]);
    const one = withThirdPut({ given: 'n2:1', left: [A, C], replaced: ['n2:1'] });
    expect(violationMessages(one, checkPutReplacesCovered)).toEqual([]);
    const all = withThirdPut({ given: 'n1:1 n2:1', left: [C], replaced: ['n1:1', 'n2:1'] });
    expect(violationMessages(all, checkPutReplacesCovered)).toEqual([]);
  });

  it('catches a put that drops a sibling not covered by its context', () => {
    expect(
      violationsIn(withThirdPut({ given: 'n2:1', left: [C], replaced: ['n1:1', 'n2:1'] }), checkPutReplacesCovered),
    ).toEqual(
      [
        'n1:2 of k, created for r3, lost n1:1, which its context does not cover',
        'n1:2 of k, created for r3, claims to replace n1:1, which was not stored or not covered by its context',
      ].map((message) => ({ at: 3000, node: 'n1', key: 'k', message })),
    );
  });

  it('catches a put that keeps a covered sibling, or that uses a context other than the one its client sent', () => {
    expect(violationMessages(withThirdPut({ given: 'n1:1', left: [...both, C] }), checkPutReplacesCovered)).toEqual([
      'n1:2 of k, created for r3, kept n1:1 as a sibling, although its context covers that version',
    ]);
    expect(
      violationMessages(
        withThirdPut({ given: '', minted: clock('n1:1'), left: [...both, C] }),
        checkPutReplacesCovered,
      ),
    ).toEqual(['n1:2 of k, created for r3, was based on [n1:1], but its client sent []']);
  });

  it('lets a put keep a sibling from a hint that was loaded at start-up (swarm seed 351, 2,000 operations)', () => {
    const owner = node('n1');
    const kept = { kind: 'HintStored', key: 'k', owner, held: 1 } as const;
    const both = [sibling('n3+1:1', 'b'), sibling('n3+1:2', 'c')];
    const mintedUpon = (hints: readonly SiblingSummary[]) =>
      opened()
        .by('n3', { kind: 'HintsRecovered', hints: [{ key: 'k', owner, storedAtMs: 0, siblings: hints }] })
        .by('n3', givenUpon([]))
        .by('n3', mintedAs('n3+1:2', 'n3+1:2'))
        .by('n3', { ...kept, siblings: both });
    expect(violationMessages(mintedUpon([sibling('n3+1:1', 'b')]), checkPutReplacesCovered)).toEqual([]);
    expect(violationMessages(mintedUpon([]), checkPutReplacesCovered)).toEqual([
      'n3+1:2 of k, created for r3, kept n3+1:1 as a sibling, although its context covers that version',
    ]);
  });

  it('with plain vector clocks, requires a put to replace either all siblings or none', () => {
    const plain = { versioning: 'plain' } as const;
    const some = withThirdPut({ settings: plain, given: 'n2:1', left: [...both, C] });
    expect(violationMessages(some, checkPutReplacesCovered)).toEqual([]);
    const dropping = withThirdPut({ settings: plain, given: 'n2:1', left: [A, C], replaced: ['n2:1'] });
    expect(violationMessages(dropping, checkPutReplacesCovered)).toHaveLength(2);
  });

  it('in cp mode, catches a put that is accepted although its context is stale (rule 18)', () => {
    const cp = { consistency: 'cp' } as const;
    const trace = withThirdPut({ settings: cp, given: 'n1:1', left: [C] });
    expect(violationMessages(trace, checkPutReplacesCovered)).toEqual([
      'n1:2 of k, created for r3, was not rejected, though its context does not cover n2:1',
    ]);
    // In cp mode a higher counter is newer, so the context n3:2 covers both n1:1 and n2:1 without naming them.
    expect(
      violationMessages(withThirdPut({ settings: cp, given: 'n3:2', left: [C] }), checkPutReplacesCovered),
    ).toEqual([]);
  });
});

describe('checkCountersUnique (rule 15)', () => {
  it('allows a node to use the same counter for two keys, but not twice for one key', () => {
    const trace = twoBlind();
    put(trace, { request: 3, at: 'n1', key: 'other', text: 'c', dot: 'n1:1', clock: 'n1:1' });
    expect(violationMessages(trace, checkCountersUnique)).toEqual([]);
    put(trace, { request: 4, at: 'n1', key: 'k', text: 'd', dot: 'n1:1', clock: 'n1:1' });
    expect(violationMessages(trace, checkCountersUnique)).toEqual([
      'n1 created n1:1 of k for r4, but had created it for r1 before',
    ]);
  });
});
