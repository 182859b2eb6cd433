import { describe, expect, it } from 'vitest';
import { foldOf } from '../testing/plain-view';
import { sampleSettings } from '../testing/sample-settings';
import { node, sibling, stored, TraceBuilder } from '../testing/trace-builder';

const n1 = node('n1');
const opened = () =>
  new TraceBuilder().by('lab', {
    kind: 'LabOpened',
    settings: { ...sampleSettings(3), antiEntropy: true },
    seed: 7,
    session: 1,
  });
const started = () => opened().at(1).by('lab', { kind: 'NodeStarted', subject: n1, incarnation: 1, freshDisk: true });
const view = (trace: TraceBuilder, name = 'n1') => foldOf(trace.events).nodes.get(node(name));

describe('the trace’s nodes projection', () => {
  it('lists every configured node as down until it starts', () => {
    const { nodes, cluster } = foldOf(started().events);
    expect([...nodes.values()].map(({ node: name, state }) => [name, state])).toEqual([
      ['n1', 'live'],
      ['n2', 'dead'],
      ['n3', 'dead'],
    ]);
    expect(cluster).toMatchObject({ seed: 7, session: 1, settings: { n: 3 } });
  });

  it('records when a node died and why it crashed', () => {
    expect(view(started().at(5).by('lab', { kind: 'NodeKilled', subject: n1 }))).toMatchObject({
      state: 'dead',
      since: 5000,
      reason: undefined,
    });
    const crashed = started()
      .at(6)
      .by('lab', { kind: 'NodeCrashed', subject: n1, code: 'disk-quota', reason: 'the disk is full' });
    expect(view(crashed)).toMatchObject({ state: 'crashed', since: 6000, reason: 'the disk is full' });
    expect(
      view(crashed.at(7).by('lab', { kind: 'NodeStarted', subject: n1, incarnation: 2, freshDisk: false })),
    ).toMatchObject({ state: 'live', reason: undefined, incarnation: 2 });
  });

  it('shows a node as rebuilding after its disk is replaced, even if the node is then killed', () => {
    const replaced = started()
      .at(6)
      .by('lab', { kind: 'DiskPutAside', subject: n1, damage: 'log 3 has a hole', files: 3, bytes: 90 });
    const rebuilding = { because: 'disk-replaced', since: 6000 };
    expect(view(replaced)).toMatchObject({ rebuilding });
    expect(view(replaced.at(7).by('lab', { kind: 'NodeKilled', subject: n1 }))).toMatchObject({ rebuilding });
    expect(view(replaced.at(8).by('lab', { kind: 'DiskRebuilt', subject: n1 }))?.rebuilding).toBeUndefined();
  });

  it('shows why a corrupt disk was not replaced, until the disk is wiped', () => {
    const kept = started()
      .at(6)
      .by('lab', { kind: 'NodeCrashed', subject: n1, code: 'corrupt', reason: 'log 3 has a hole' })
      .by('lab', { kind: 'DiskKept', subject: n1, damage: 'log 3 has a hole', lost: [node('n2')] });
    expect(view(kept)).toMatchObject({ state: 'crashed', reason: expect.stringContaining('n2 lost data too') });
    const wiped = kept.at(7).by('lab', { kind: 'DiskWiped', subject: n1 });
    expect(view(wiped)).toMatchObject({ state: 'dead', reason: undefined });
  });

  it('shows why and since when a node’s disk is full, until space is freed or the node stops', () => {
    const full = started().at(6).by('n1', { kind: 'DiskFull', reason: 'free disk space' });
    expect(view(full)).toMatchObject({ state: 'live', full: { reason: 'free disk space', since: 6000 } });
    expect(view(full.at(7).by('n1', { kind: 'DiskHasRoom', attempts: 1 }))?.full).toBeUndefined();
    const again = full.at(8).by('n1', { kind: 'DiskFull', reason: 'free disk space' });
    expect(view(again.at(9).by('lab', { kind: 'NodeKilled', subject: n1 }))?.full).toBeUndefined();
  });

  it('counts live keys, excluding tombstones, and keeps the count after a kill', () => {
    const trace = started()
      .by('n1', stored('a', 'n1:1', [sibling('n1:1', 'x')]))
      .by('n1', stored('a', 'n1:2', [sibling('n1:2', 'y')]))
      .by('n1', stored('b', 'n1:1', [sibling('n1:1', 'x'), sibling('n2:1')]))
      .by('n1', stored('c', 'n1:1', [sibling('n1:1')]));
    expect(view(trace)?.keys).toBe(2);
    trace.by('n1', stored('b', 'n1:2 n2:1', [sibling('n1:2')])).by('lab', { kind: 'NodeKilled', subject: n1 });
    expect(view(trace)?.keys).toBe(1);
    expect(view(trace.by('lab', { kind: 'DiskWiped', subject: n1 }))).toMatchObject({ keys: 0, hintsHeld: 0 });
  });

  it('shows a node as paused until it resumes or dies, and shows non-default disk latency', () => {
    const paused = started().at(3).by('lab', { kind: 'NodePaused', subject: n1 });
    expect(view(paused)).toMatchObject({ state: 'live', paused: true, since: 3000 });
    const resumed = paused.at(4).by('lab', { kind: 'NodeResumed', subject: n1 });
    expect(view(resumed)).toMatchObject({ paused: false, since: 4000 });
    const again = resumed.by('lab', { kind: 'NodePaused', subject: n1 });
    expect(view(again.by('lab', { kind: 'NodeKilled', subject: n1 }))).toMatchObject({ state: 'dead', paused: false });
    const slow = started().by('lab', { kind: 'DiskChanged', subject: n1, latency: { minMs: 20, maxMs: 50 } });
    expect(view(slow)?.disk).toEqual({ minMs: 20, maxMs: 50 });
    const defaultLatency = sampleSettings(3).disk;
    expect(view(slow.by('lab', { kind: 'DiskChanged', subject: n1, latency: defaultLatency }))?.disk).toBeUndefined();
  });

  it('shows a node that lost data as rebuilding until the rebuild finishes or the node stops (rule 18)', () => {
    const lost = started().at(2).by('n1', { kind: 'CopiesForgotten', because: 'disk-lost' });
    expect(view(lost)?.rebuilding).toEqual({ because: 'disk-lost', since: 2000 });
    const killed = lost.at(3).by('lab', { kind: 'NodeKilled', subject: n1 });
    expect(view(killed)?.rebuilding).toBeUndefined();
    const again = killed
      .by('lab', { kind: 'NodeStarted', subject: n1, incarnation: 2, freshDisk: false })
      .by('n1', { kind: 'CopiesForgotten', because: 'log-cut' });
    expect(view(again)?.rebuilding).toEqual({ because: 'log-cut', since: 3000 });
    const rebuilt = again.by('n1', { kind: 'CopiesRebuilt', sources: [node('n2')], keys: 3 });
    expect(view(rebuilt)?.rebuilding).toBeUndefined();
  });

  it('records a node’s new incarnation after it refutes a suspicion, and whether it considers itself isolated', () => {
    const trace = started()
      .by('n1', { kind: 'SelfDoubted', lastHeardAt: 0 })
      .by('n1', { kind: 'SuspicionRefuted', incarnation: 4, heardFrom: node('n2') });
    expect(view(trace)).toMatchObject({ selfDoubt: true, incarnation: 4 });
    expect(view(trace.by('n1', { kind: 'SelfDoubtEnded', heardFrom: node('n2') }))?.selfDoubt).toBe(false);
  });

  it('gives each node a stable number, and reuses a departed node’s number only when all others have been used', () => {
    const trace = opened();
    const add = (name: string) =>
      trace.by('lab', {
        kind: 'NodeAdded',
        subject: node(name),
        capacity: 1,
        rack: undefined,
        seed: n1,
        replaces: undefined,
      });
    const leave = (name: string) => trace.by('lab', { kind: 'NodeLeft', subject: node(name) });
    const numbers = () => Object.fromEntries(foldOf(trace.events).cluster.numbers);
    leave('n2');
    add('n4');
    expect(numbers()).toEqual({ n1: 0, n2: 1, n3: 2, n4: 3 });
    for (let i = 5; i <= 12; i++) {
      add(`n${i}`);
      leave(`n${i}`);
    }
    add('n13');
    add('n14');
    expect(numbers()).toMatchObject({ n1: 0, n3: 2, n4: 3, n12: 11, n13: 1, n14: 4 });
  });
});
