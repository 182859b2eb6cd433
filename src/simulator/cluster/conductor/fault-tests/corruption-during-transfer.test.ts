// Rule 37 during data transfer: a corrupt block on the sending node is skipped, reported and repaired. No receiver
// waits indefinitely for unreadable data, and any loss is reported.
import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { damageTable, type FaultyCluster, faultyCluster } from '../../testing/faulty-cluster';
import { get, kill, kinds, put, start, wipe } from '../../testing/scripts';
import type { Command } from '../commands/command';

const SECOND = 1_000_000;
const KEYS = 24;
const every = Array.from({ length: KEYS }, (_, i) => `key ${String(i).padStart(2, '0')}`);
const remove = (node: string): Command => ({ kind: 'RemoveNode', node: nodeId(node) });

/** Creates a cluster in which every key has a value and every node has multi-block tables. */
function clusterOf(config: SettingsInput): FaultyCluster {
  const cluster = faultyCluster({ memtableBytes: 32_768, readRepair: false, antiEntropy: false, ...config });
  every.forEach((key, i) => {
    cluster.submit(put(i, key, 'x'.repeat(3000)));
    cluster.runFor(SECOND / 5);
  });
  return cluster;
}

/** Returns the keys for which a get through node `via` finds a value. */
const found = ({ run, submit: give, runFor: further }: FaultyCluster, via: string): string[] =>
  every.filter((key, i) => {
    const request = 100 * (1 + Math.floor(run.now / SECOND)) + i;
    give(get(request, key, via));
    further(1.5 * SECOND);
    const reply = run.takeReplies().find(({ reply }) => reply.request === `r${request}`)?.reply;
    return reply?.outcome === 'ok' && (reply.siblings?.length ?? 0) > 0;
  });

describe('a leaving node with a corrupt block (rules 32, 37)', () => {
  it('hands off all readable data, including data after the block, and reports the rest', () => {
    const cluster = clusterOf({ nodes: 4 });
    damageTable(cluster, 'n2');
    cluster.submit(remove('n2'));
    const events = cluster.runFor(60 * SECOND);
    expect(kinds(events, 'NodeLeft')).toMatchObject([{ subject: 'n2' }]);
    expect(kinds(events, 'CopiesLeftBehind')).toMatchObject([{ node: 'n2', reason: expect.stringContaining('table') }]);
    const handedOff = new Set(kinds(events, 'KeyHandedOff').map((event) => event.key));
    const behind = kinds(events, 'RecordUnreadable').filter(({ what }) => what === 'copy-behind');
    expect(behind.length).toBeGreaterThan(0);
    expect([...handedOff].some((name) => behind.every((event) => name > event.key))).toBe(true);
    expect(found(cluster, 'n1')).toEqual(every);
  });

  it('completes the ring change, reports the loss and keeps all other data if no other replica exists', () => {
    const cluster = clusterOf({ nodes: 3, n: 1, r: 1, w: 1, memtableBytes: 16_384 });
    damageTable(cluster, 'n3');
    cluster.submit(remove('n3'));
    const events = cluster.runFor(60 * SECOND);
    expect(kinds(events, 'NodeLeft')).toMatchObject([{ subject: 'n3' }]);
    expect(kinds(events, 'RangeStreamEnded').filter(({ unreadable }) => unreadable !== undefined)).not.toEqual([]);
    expect(kinds(events, 'CopiesLeftBehind')).toMatchObject([{ node: 'n3' }]);
    const left = found(cluster, 'n1');
    expect(left.length).toBeLessThan(KEYS);
    expect(left.length).toBeGreaterThan(KEYS / 2);
  });

  it('in cp mode: rebuilds its replicas from its peers before handing any off', () => {
    const cluster = clusterOf({ nodes: 4, consistency: 'cp' });
    damageTable(cluster, 'n2');
    cluster.submit(remove('n2'));
    const events = cluster.runFor(60 * SECOND);
    expect(kinds(events, 'CopiesForgotten')).toMatchObject([{ node: 'n2', because: 'unreadable' }]);
    expect(kinds(events, 'NodeLeft')).toMatchObject([{ subject: 'n2' }]);
    expect(found(cluster, 'n1')).toEqual(every);
  });
});

describe('a cp node that rebuilds from a peer with a corrupt block (rules 18, 37)', () => {
  it('receives all readable data, and the peer is then rebuilt too', () => {
    const cluster = clusterOf({ nodes: 3, consistency: 'cp' });
    damageTable(cluster, 'n2');
    cluster.submit(wipe('n1'));
    const events = cluster.runFor(30 * SECOND);
    expect(kinds(events, 'CopiesForgotten').map(({ node, because }) => `${node} ${because}`)).toEqual([
      'n1 disk-lost',
      'n2 unreadable',
    ]);
    expect(
      kinds(events, 'CopiesRebuilt')
        .map(({ node }) => node)
        .sort(),
    ).toEqual(['n1', 'n2']);
    cluster.submit(kill('n3'));
    expect(found(cluster, 'n1')).toEqual(every);
  });
});

describe('a replica that is still cached but corrupt on disk (rules 34, 37)', () => {
  it('is rewritten when a peer sends it (swarm seeds 906, 8563)', () => {
    const cluster = clusterOf({ nodes: 4, n: 3, antiEntropy: true, antiEntropyIntervalMs: 1000, cacheBytes: 1 << 20 });
    cluster.submit(kill('n2'), start('n2'));
    expect(found(cluster, 'n2')).toEqual(every); // also fills n2's cache
    cluster.runFor(SECOND);
    cluster.inject('n2', { kind: 'Damage', store: 'sst', how: 'flipped', chunk: 0, offset: 0.4 });
    cluster.submit(remove('n4')); // n2's ranges change, so it scans all its data
    const events = cluster.runFor(60 * SECOND);
    const lost = kinds(events, 'RecordUnreadable').filter(({ node, what }) => node === 'n2' && what === 'copy');
    const stored = new Set(
      kinds(events, 'VersionStored').flatMap(({ node, key: name }) => (node === 'n2' ? [name] : [])),
    );
    expect(lost).not.toEqual([]);
    expect(lost.filter((event) => !stored.has(event.key))).toEqual([]);
  });
});
