// Rule 37 on a running node: a corrupt block is reported and never returned as data. Its records are repaired or
// dropped.
import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { damageTable, type FaultyCluster, faultyCluster } from '../../testing/faulty-cluster';
import { get, kill, kinds, put, start } from '../../testing/scripts';

const SECOND = 1_000_000;

/**
 * Creates three nodes, kills those in `away`, and writes eight large values. `key 0` ends up in the first block of each
 * live node's first table.
 */
function clusterOf(config: SettingsInput, away: readonly string[] = []): FaultyCluster {
  const cluster = faultyCluster({ nodes: 3, ...config });
  cluster.submit(...away.map(kill));
  for (let i = 0; i < 8; i++) {
    cluster.submit(put(i, `key ${i}`, 'x'.repeat(60_000), 'n2'));
    cluster.runFor(SECOND / 2);
  }
  return cluster;
}

const siblingsIn = ({ run }: FaultyCluster, request: string): number | undefined =>
  run.takeReplies().find(({ reply }) => reply.request === request)?.reply.siblings?.length;

describe('a corrupt block (rule 37)', () => {
  it('is reported on a read; read repair restores the key, and the node switches to a new actor ID (rule 15)', () => {
    const cluster = clusterOf({});
    const { submit: give, runFor: further } = cluster;
    damageTable(cluster, 'n1');
    give(get(100, 'key 0', 'n2'));
    const after = further(2 * SECOND);
    expect(kinds(after, 'CorruptionFound').length).toBeGreaterThan(0);
    expect(kinds(after, 'RecordUnreadable')).toMatchObject([
      { node: 'n1', key: 'key 0' }, // the read
      { node: 'n1', key: 'key 0' }, // the merge of the repair
    ]);
    expect(kinds(after, 'ReadRepairSent')).toMatchObject([{ to: 'n1', had: 'nothing' }]);
    expect(siblingsIn(cluster, 'r100')).toBe(1);
    give(put(101, 'key 0', 'again', 'n1'));
    expect(kinds(further(SECOND), 'VersionMinted')).toMatchObject([{ dot: { actor: "n1'", counter: 1 } }]);
  });

  it('is found by anti-entropy without a client read, and restored from a peer', () => {
    const cluster = clusterOf({ readRepair: false, antiEntropyIntervalMs: 500 });
    damageTable(cluster, 'n1');
    const after = cluster.runFor(8 * SECOND);
    const unreadable = new Set(kinds(after, 'RecordUnreadable').map(({ key }) => key));
    expect(unreadable).toContain('key 0');
    const stored = kinds(after, 'VersionStored').filter(({ cause }) => cause === 'anti-entropy');
    expect(new Set(stored.map(({ key }) => key))).toEqual(unreadable);
    expect(stored.every(({ node }) => node === 'n1')).toBe(true);
    const last = kinds(after, 'AntiEntropyEnded').slice(-6);
    expect(last.map(({ outcome }) => outcome)).toEqual(Array(6).fill('agreed'));
  });

  it('stops a cp node from serving reads until it is rebuilt, so that no read misses a write (rule 18)', () => {
    const cluster = clusterOf({ consistency: 'cp', readRepair: false, antiEntropy: false }, ['n3']);
    const { run, submit: give, runFor: further } = cluster;
    // Only n1 and n2 have the value. Make n1's copy unreadable and kill n2.
    damageTable(cluster, 'n1');
    give(kill('n2'), start('n3'), get(100, 'key 0', 'n3'));
    expect(kinds(further(2 * SECOND), 'CopiesForgotten')).toMatchObject([{ node: 'n1', because: 'unreadable' }]);
    give(get(101, 'key 0', 'n3'), get(102, 'key 0', 'n1'), put(103, 'key 0', 'blind', 'n3'));
    further(2 * SECOND);
    const outcomes = new Map(run.takeReplies().map(({ reply }) => [String(reply.request), reply.outcome]));
    expect(['r100', 'r101', 'r102', 'r103'].map((request) => outcomes.get(request))).toEqual(Array(4).fill('failed'));
    give(start('n2'));
    expect(kinds(further(12 * SECOND), 'CopiesRebuilt')).toMatchObject([{ node: 'n1' }]);
    give(kill('n2'), get(104, 'key 0', 'n1'));
    further(2 * SECOND);
    expect(siblingsIn(cluster, 'r104')).toBe(1);
  });
});

it('an unreadable hint is dropped instead of retried indefinitely (rules 26, 37)', () => {
  const { run, submit: give, inject: inflict, runFor: further } = faultyCluster({ nodes: 4, memtableBytes: 256 });
  further(SECOND);
  give(put(0, 'cart', 'first'));
  const preference = kinds(further(SECOND), 'CoordinationStarted')[0]?.preference ?? [];
  const [coordinator = '', owner = ''] = preference;
  const fallback = ['n1', 'n2', 'n3', 'n4'].find((node) => !preference.includes(nodeId(node))) ?? '';
  give(kill(owner));
  further(10 * SECOND); // wait until the others detect that the owner is down
  give(put(1, 'cart', 'x'.repeat(300), coordinator));
  expect(kinds(further(2 * SECOND), 'HintStored')).toMatchObject([{ node: fallback, owner }]);
  // Flush the hint into a table without reading it.
  for (let i = 2; i <= 9; i++) give(put(i, `other ${i}`, 'y'.repeat(300), fallback));
  further(2 * SECOND);
  for (const chunk of [0, 0.2, 0.4, 0.6, 0.8, 0.99]) {
    inflict(fallback, { kind: 'Damage', store: 'sst', how: 'truncated', chunk, offset: 0.1 });
  }
  give(start(owner));
  const events = further(30 * SECOND);
  const lost = kinds(events, 'HintLost').filter(({ key }) => key === 'cart');
  expect(lost).toMatchObject([{ node: fallback, owner }]);
  expect(kinds(events, 'RecordUnreadable').filter(({ at }) => at > run.now - 10 * SECOND)).toEqual([]);
});
