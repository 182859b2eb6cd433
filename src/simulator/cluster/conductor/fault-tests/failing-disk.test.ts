// Tests failed disk reads and commits, which crash the node, and a lost log tail, which forces a new actor ID.
import { describe, expect, it } from 'vitest';
import { faultyCluster } from '../../testing/faulty-cluster';
import { get, kill, kinds, put, start } from '../../testing/scripts';

const SECOND = 1_000_000;

describe.each([{ kind: 'FailCommit' }, { kind: 'TearCommit', share: 0.5 }] as const)(
  'a disk commit that fails with %j',
  (fault) => {
    it('crashes the node, but the trace still shows the requests that it had received', () => {
      const { submit: give, inject: inflict, runFor: further } = faultyCluster({ nodes: 3 });
      further(SECOND);
      inflict('n2', fault);
      give(put(1, 'cart', 'milk', 'n2'), get(2, 'cart', 'n2'));
      const events = further(SECOND);
      expect(kinds(events, 'NodeCrashed')).toMatchObject([{ subject: 'n2', code: 'disk-failed' }]);
      expect(
        kinds(events, 'RequestReceived')
          .map(({ request }) => request)
          .sort(),
      ).toEqual(['r1', 'r2']);
      expect(
        kinds(events, 'RequestClosed')
          .map(({ request }) => request)
          .sort(),
      ).toEqual(['r1', 'r2']);
      give(start('n2'), put(3, 'cart', 'bread', 'n2'));
      expect(kinds(further(SECOND), 'RequestAnswered')).toMatchObject([{ request: 'r3', outcome: 'ok' }]);
    });
  },
);

it('a failed disk read crashes the node, which can then be restarted', () => {
  const { submit: give, inject: inflict, runFor: further } = faultyCluster({ nodes: 3, memtableBytes: 256 });
  for (let i = 1; i <= 6; i++) give(put(i, `key ${i}`, 'x'.repeat(200), 'n2'));
  further(2 * SECOND);
  give(kill('n2'));
  inflict('n2', { kind: 'FailRead' });
  give(start('n2'));
  expect(kinds(further(SECOND), 'NodeCrashed')).toMatchObject([{ subject: 'n2', code: 'disk-failed' }]);
  give(start('n2'));
  expect(kinds(further(SECOND), 'NodeStarted')).toMatchObject([{ subject: 'n2', freshDisk: false }]);
});

describe('to avoid reusing counters that peers have seen (rule 15)', () => {
  // Whole records can vanish from the end of the log without leaving it malformed, so recovery must detect the loss.
  it.each(['truncated', 'missing'] as const)('a node whose log tail is %s takes a new actor ID', (how) => {
    const { submit: give, inject: inflict, runFor: further } = faultyCluster({ nodes: 3 });
    further(SECOND);
    give(put(1, 'cart', 'milk', 'n2'));
    further(SECOND);
    inflict('n2', { kind: 'Damage', store: 'wal', how, chunk: 0.99, offset: 0.6 });
    give(kill('n2'), start('n2'), put(2, 'cart', 'bread', 'n2'));
    const events = further(2 * SECOND);
    const recovered = kinds(events, 'EngineRecovered').find(({ node }) => node === 'n2');
    expect(recovered?.lostBytes).toBeGreaterThan(0);
    expect(kinds(events, 'VersionMinted')).toMatchObject([{ dot: { actor: 'n2~2', counter: 1 } }]);
  });

  it('a node needs no new actor ID after a torn write, because no peer saw that write', () => {
    const { submit: give, inject: inflict, runFor: further } = faultyCluster({ nodes: 3 });
    further(SECOND);
    give(put(1, 'cart', 'milk', 'n2'));
    further(SECOND);
    inflict('n2', { kind: 'TearCommit', share: 0.5 });
    give(put(2, 'cart', 'bread', 'n2'));
    further(SECOND);
    give(start('n2'), put(3, 'cart', 'tea', 'n2'));
    const events = further(2 * SECOND);
    const recovered = kinds(events, 'EngineRecovered').find(({ node }) => node === 'n2');
    expect(recovered?.droppedBytes).toBeGreaterThan(0);
    expect(recovered?.lostBytes).toBe(0);
    expect(kinds(events, 'VersionMinted')).toMatchObject([{ dot: { actor: 'n2', counter: 2 } }]);
  });
});
