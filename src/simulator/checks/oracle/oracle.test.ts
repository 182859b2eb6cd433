// Histories that the client oracle must accept or reject. They contain no protocol events, except to show that the
// oracle ignores them.
import { describe, expect, it } from 'vitest';
import type { Settings } from '../../trace/events/event';
import { dot, node, req, sibling } from '../../trace/testing/trace-builder';
import { checkLinearizability } from '../guarantees/linearizability';
import { ClientTrace } from '../testing/client-trace';
import { violationsIn } from '../testing/run-check';
import { runFromTrace } from '../trace-model/run';
import { checkClientDurability } from './client-durability';

const A = sibling('n1:1', 'a');
const B = sibling('n2:1', 'b');
const TOMBSTONE = sibling('n1:2');
const GRACE_ONLY = { tombstoneReap: 'grace-only', tombstoneGraceMs: 100 } as const;

const withA = (settings: Partial<Settings> = {}) =>
  new ClientTrace(settings).request(1, 'put', { text: 'a', shows: [A] });
const deleted = (settings: Partial<Settings>) =>
  withA(settings).request(10, 'delete', { sends: 'n1:1', shows: [TOMBSTONE] });
const lost = ({ trace }: ClientTrace) =>
  violationsIn(trace, checkClientDurability).flatMap(({ message, exemption }) =>
    exemption === undefined ? message : [],
  );
const unordered = ({ trace }: ClientTrace) =>
  violationsIn(trace, checkLinearizability).filter(({ exemption }) => exemption === undefined);

describe('client durability with siblings (rules 9, 10, 28)', () => {
  it('reports a resurrection that `grace-only` permits as exempt', () => {
    const { trace } = deleted({ ...GRACE_ONLY, consistency: 'ca' }).request(200, 'get', { shows: [A] });

    expect(violationsIn(trace, checkClientDurability)).toMatchObject([
      { exemption: expect.stringContaining('grace-only') },
    ]);
  });

  it('lets a value disappear only if a surviving write had seen it', () => {
    const overwritten = (sends: string) =>
      withA()
        .request(2, 'put', { text: 'b', sends })
        .request(3, 'get', { shows: [B] });
    expect(lost(overwritten('n1:1'))).toEqual([]);
    expect(lost(overwritten(''))).toEqual([
      'put r1 of k was acknowledged, but get r3 returned “b”, and no surviving write had seen “a”',
    ]);
  });

  it('accepts an unknown delete as the cause of a missing value, but neither a failed one nor a put that is missing too', () => {
    const lostAfter = (op: 'put' | 'delete', outcome: 'unknown' | 'failed') =>
      lost(
        withA()
          .request(2, op, { sends: 'n1:1', outcome, ...(op === 'put' && { text: 'b' }) })
          .request(3, 'get'),
      );
    expect(
      [lostAfter('delete', 'unknown'), lostAfter('delete', 'failed'), lostAfter('put', 'unknown')].map(
        ({ length }) => length,
      ),
    ).toEqual([0, 1, 1]);
  });

  it('lets a deleted value return only with `grace-only`, after the grace period', () => {
    expect(lost(deleted(GRACE_ONLY).request(200, 'get', { shows: [A] }))).toEqual([]);
    expect(lost(deleted(GRACE_ONLY).request(50, 'get', { shows: [A] }))).toEqual([
      'delete r2 of k was acknowledged, but get r3 returned “a”, which that delete had replaced',
    ]);
    expect(lost(deleted({ tombstoneGraceMs: 100 }).request(200, 'get', { shows: [A] }))).toHaveLength(1);
  });

  it('examines nothing while a fault is active, because a read may then be stale', () => {
    const { trace } = withA().request(3, 'get');
    trace.by('lab', { kind: 'NodeKilled', subject: node('n2') });
    expect(checkClientDurability(runFromTrace(trace.events))).toEqual({ examined: [], violations: [] });
  });
});

describe('client durability under last-write-wins', () => {
  const olderWins = (skewed: string, offsetMs: number) => {
    const client = new ClientTrace({ conflicts: 'last-write-wins' });
    client.trace.by('lab', { kind: 'NodeClockSet', subject: node(skewed), offsetMs, driftPpm: 0 });
    return lost(
      client
        .request(1, 'put', { text: 'a' })
        .request(20, 'put', { text: 'b', via: 'n2' })
        .request(30, 'get', { shows: [A] }),
    );
  };
  const LOST = ['put r2 of k was acknowledged, but get r3 returned “a”, which cannot have a later timestamp'];

  it('lets a write lose to an earlier one only if their coordinators’ clocks can reverse their timestamps', () => {
    expect([olderWins('n1', 25), olderWins('n2', -25)]).toEqual([[], []]);
    expect([olderWins('n1', 5), olderWins('n1', -25), olderWins('n2', 25)]).toEqual([LOST, LOST, LOST]);
  });

  it('lets a deleted put return only if a coordinator began it again after the grace period (rule 28)', () => {
    const coordinatedAgainAt = (atMs: number) => {
      const client = deleted({ conflicts: 'last-write-wins', tombstoneGraceMs: 100 });
      const put = { request: req(1), op: 'put', key: 'k', token: '0', needed: 1, preference: [], targets: [] } as const;
      client.trace.at(atMs).by('n2', { kind: 'CoordinationStarted', ...put });
      return lost(client.request(200, 'get', { shows: [A] }));
    };

    expect(coordinatedAgainAt(150)).toEqual([]);
    expect(coordinatedAgainAt(50)).toEqual([expect.stringContaining('delete r2 of k was acknowledged')]);
  });

  it('ignores the clock of a node that coordinated neither write', () => {
    expect([olderWins('n4', 25), olderWins('n4', -25)]).toEqual([LOST, LOST]);
  });
});

describe('client durability when one value is written twice', () => {
  const SECOND_A = sibling('n1:2', 'a');

  it('does not take the replacement of the first put for that of the second', () => {
    const twice = () =>
      withA()
        .request(2, 'put', { text: 'b', sends: 'n1:1', shows: [B] })
        .request(3, 'put', { text: 'a', shows: [B, SECOND_A] });
    expect(lost(twice().request(4, 'get', { shows: [B, SECOND_A] }))).toEqual([]);
    expect(lost(twice().request(4, 'get', { shows: [B] }))).toEqual([
      'put r3 of k was acknowledged, but get r4 returned “b”, and no surviving write had seen “a”',
    ]);
  });

  it('does not take a surviving version for its concurrent twin', () => {
    const twice = withA().request(2, 'put', { text: 'a', shows: [A, SECOND_A] });
    expect(lost(twice.request(3, 'get', { shows: [SECOND_A] }))).toEqual([expect.stringContaining('put r1 of k')]);
  });

  it('does not give the first version the timestamp of the second under last-write-wins', () => {
    const twice = () =>
      withA({ conflicts: 'last-write-wins' })
        .request(2, 'put', { text: 'b', shows: [B] })
        .request(3, 'put', { text: 'a', shows: [SECOND_A] });
    expect(lost(twice().request(4, 'get', { shows: [SECOND_A] }))).toEqual([]);
    expect(lost(twice().request(4, 'get', { shows: [A] }))).toHaveLength(2);
  });
});

describe('linearizability as clients see it (rules 18, 28)', () => {
  const CP = { consistency: 'cp', ...GRACE_ONLY } as const;

  it('counts the value in a conflict response as a read', () => {
    const conflict = () =>
      withA(CP)
        .request(2, 'put', { text: 'b', outcome: 'unknown' })
        .request(3, 'put', { text: 'c', outcome: 'failed', shows: [B] });
    expect(unordered(conflict().request(4, 'get', { shows: [B] }))).toEqual([]);
    expect(unordered(conflict().request(4, 'get', { shows: [A] }))).toHaveLength(1);
  });

  it('lets a deleted value return only with `grace-only`, after the grace period', () => {
    const resurrected = deleted(CP)
      .request(200, 'get', { shows: [A] })
      .request(201, 'get');
    expect(violationsIn(resurrected.trace, checkLinearizability)).toMatchObject([
      { exemption: expect.stringContaining('grace-only') },
    ]);
    expect(unordered(deleted(CP).request(50, 'get', { shows: [A] }))).toHaveLength(1);
    expect(unordered(deleted({ ...CP, tombstoneReap: 'confirmed' }).request(200, 'get', { shows: [A] }))).toHaveLength(
      1,
    );
  });

  it.each([[[]], [[A]]])(
    'catches the loss of a write after the purge, whatever the nodes report (get returns %j)',
    (shows) => {
      const client = deleted(CP)
        .request(200, 'get', { shows: [A] })
        .request(201, 'put', { text: 'b' });
      client.trace.by('n2', { kind: 'KeyResurrected', key: 'k', dots: [dot('n1:1'), dot('n2:1')], reapedAt: 0 });
      expect(unordered(client.request(202, 'get', { shows }))).toHaveLength(1);
    },
  );
});
