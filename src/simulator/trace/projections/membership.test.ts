import { describe, expect, it } from 'vitest';
import { foldOf } from '../testing/plain-view';
import { sampleSettings } from '../testing/sample-settings';
import { ms, node, nodes, TraceBuilder } from '../testing/trace-builder';
import { MAX_OBSERVERS } from './membership';

const start = () =>
  new TraceBuilder()
    .by('lab', { kind: 'LabOpened', settings: sampleSettings(5), seed: 1, session: 1 })
    .at(1)
    .by('n1', { kind: 'MembershipMerged', from: node('n2'), rose: [[node('n3'), 1, 6]] });
const suspected = () =>
  start()
    .at(6001)
    .by('n1', { kind: 'NodeSuspected', of: node('n3'), lastRoseAt: ms(1) })
    .at(6010)
    .by('n1', { kind: 'SuspicionConfirmed', of: node('n3'), by: node('n2'), count: 1, needed: 2 })
    .by('n1', { kind: 'SuspicionConfirmed', of: node('n3'), by: node('n2'), count: 1, needed: 2 })
    .by('n1', { kind: 'SuspicionConfirmed', of: node('n3'), by: node('n4'), count: 2, needed: 2 });

const memberStatus = (trace: TraceBuilder) => foldOf(trace.events).membership.get(node('n1'))?.get(node('n3'));

describe('the trace’s membership projection', () => {
  it('tracks a peer’s status from up to suspected to down, and back to up', () => {
    expect(memberStatus(start())).toEqual({
      incarnation: 1,
      heartbeat: 6,
      roseAt: 1000,
      status: 'up',
      statusSince: 1000,
      confirmers: [],
      needed: 0,
    });
    expect(memberStatus(suspected())).toMatchObject({
      status: 'suspected',
      statusSince: 6_001_000,
      roseAt: 1000,
      confirmers: ['n2', 'n4'],
      needed: 2,
    });
    const down = suspected().by('n1', {
      kind: 'NodeDeclaredDown',
      of: node('n3'),
      incarnation: 1,
      confirmers: nodes('n2 n4'),
    });
    expect(memberStatus(down)).toMatchObject({ status: 'down', statusSince: 6_010_000, confirmers: ['n2', 'n4'] });
    const up = down
      .at(9000)
      .by('n1', { kind: 'NodeSeenUp', of: node('n3'), incarnation: 2, was: 'down' })
      .by('n1', { kind: 'MembershipMerged', from: node('n3'), rose: [[node('n3'), 2, 1]] });
    expect(memberStatus(up)).toEqual({
      incarnation: 2,
      heartbeat: 1,
      hasRestarted: true,
      roseAt: 9_000_000,
      status: 'up',
      statusSince: 9_000_000,
      confirmers: [],
      needed: 0,
    });
  });

  it('marks a peer down on gossip from another node, and records the new incarnation when the peer refutes it', () => {
    const trace = new TraceBuilder()
      .by('n4', { kind: 'VerdictLearned', of: node('n3'), incarnation: 1, from: node('n1') })
      .by('n3', { kind: 'SuspicionRefuted', incarnation: 2, heardFrom: node('n4') })
      .by('n3', { kind: 'HeartbeatRaised', incarnation: 2, heartbeat: 8 });
    const { membership } = foldOf(trace.events);
    expect(membership.get(node('n4'))?.get(node('n3'))?.status).toBe('down');
    expect(membership.get(node('n3'))?.get(node('n3'))).toMatchObject({ incarnation: 2, heartbeat: 8, status: 'up' });
  });

  it('discards local confirmations when a failure is learned through gossip (rule 23)', () => {
    const trace = start()
      .at(6001)
      .by('n1', { kind: 'NodeSuspected', of: node('n3'), lastRoseAt: ms(1) })
      .by('n1', { kind: 'SuspicionConfirmed', of: node('n3'), by: node('n2'), count: 1, needed: 2 })
      .by('n1', { kind: 'VerdictLearned', of: node('n3'), incarnation: 1, from: node('n4') });
    expect(memberStatus(trace)).toMatchObject({ status: 'down', confirmers: [], needed: 0 });
  });

  it('keeps the time at which a peer was marked down when a later incarnation is marked down too', () => {
    const trace = start()
      .at(6001)
      .by('n1', { kind: 'VerdictLearned', of: node('n3'), incarnation: 1, from: node('n4') })
      .at(9000)
      .by('n1', { kind: 'VerdictLearned', of: node('n3'), incarnation: 2, from: node('n2') });
    expect(memberStatus(trace)).toMatchObject({ status: 'down', statusSince: ms(6001), incarnation: 2 });
  });

  it('drops a node that was removed while down (rule 32)', () => {
    const changes = [{ kind: 'remove', node: node('n3') }] as const;
    const ring = { term: 0, epoch: 2, claimant: node('n1'), changes, change: undefined, queue: [] };
    const trace = suspected().by('n2', { kind: 'RingAdopted', ...ring });
    expect(memberStatus(trace)?.status).toBe('suspected'); // n1 has not adopted the new ring yet
    const view = foldOf(trace.at(7000).by('n1', { kind: 'RingAdopted', ...ring }).events);
    expect(view.membership.get(node('n1'))?.has(node('n3'))).toBe(false);
    expect(view.suspicions.suspicions[0]?.ended).toEqual({ at: 7_000_000, incarnation: undefined, gone: 'subject' });
  });

  it('keeps a dead node’s membership table until the node restarts', () => {
    const killed = start()
      .at(2)
      .by('lab', { kind: 'NodeKilled', subject: node('n1') });
    expect(memberStatus(killed)).toBeDefined();
    expect(
      memberStatus(killed.by('lab', { kind: 'NodeStarted', subject: node('n1'), incarnation: 1, freshDisk: false })),
    ).toBeUndefined();
  });

  it('keeps only the first 512 observing nodes and the first 512 observed nodes', () => {
    const trace = new TraceBuilder();
    const rose = Array.from({ length: MAX_OBSERVERS + 1 }, (_, i) => [node(`s${i}`), 1, 1] as const);
    for (let i = 0; i <= MAX_OBSERVERS; i++)
      trace.by(`b${i}`, { kind: 'MembershipMerged', from: node('s0'), rose: i === 0 ? rose : rose.slice(0, 1) });
    const { membership } = foldOf(trace.events);
    expect([membership.size, membership.has(node('b511')), membership.has(node('b512'))]).toEqual([512, true, false]);
    expect(membership.get(node('b0'))?.size).toBe(512);
  });
});
