// Rule 37: a disk found corrupt at start-up is replaced with an empty one, unless it may hold the only replica of some
// data.
import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { type DiskFault, faultyDisk } from '#store/storage/disk/faulty-disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { InProcessExecutor } from '../../executors/in-process-executor';
import { type FaultyCluster, faultyCluster } from '../../testing/faulty-cluster';
import { expectSync, kill, kinds, put, runOptions, runTo, start, wipe } from '../../testing/scripts';
import type { LabEvent } from '../../wire/lab-event';
import { ClusterRun } from '../run/cluster-run';

const SECOND = 1_000_000;

/** Flips a bit in the node's log and returns the events that follow immediately. */
function flip({ submit: give, runFor: further }: FaultyCluster, node: string): readonly LabEvent[] {
  give({ kind: 'FlipBit', node: nodeId(node), store: 'wal' });
  return further(0);
}

describe('a disk found corrupt at start-up (rule 37)', () => {
  const config = { nodes: 5, antiEntropyIntervalMs: 500, readRepair: false } as const;
  const FLIPPED = { how: 'flipped', chunk: 0, offset: 0.5 } as const;
  const faults: [what: string, fault: DiskFault][] = [
    ['the log', { kind: 'Damage', store: 'wal', ...FLIPPED }],
    ['the MANIFEST', { kind: 'Damage', store: 'manifest', ...FLIPPED }],
    ['CURRENT', { kind: 'DamageMeta', name: 'CURRENT', offset: 0.1 }],
  ];
  const holdersOf = (events: readonly LabEvent[], key: string): ReadonlySet<string> =>
    new Set(kinds(events, 'VersionStored').flatMap((event) => (event.key === key ? [String(event.node)] : [])));

  it.each(faults)(
    'is replaced with an empty disk and rebuilt from the other replicas after damage to %s',
    (_, fault) => {
      const { submit: give, inject: inflict, runFor: further } = faultyCluster(config);
      further(SECOND);
      for (let i = 0; i < 20; i++) give(put(i, `key ${i}`, i));
      const written = further(2 * SECOND);
      const held = Array.from({ length: 20 }, (_, i) => `key ${i}`).filter((key) => holdersOf(written, key).has('n2'));
      expect(held.length).toBeGreaterThan(5);
      give(kill('n2'));
      inflict('n2', fault);
      give(start('n2'));
      const events = further(20 * SECOND);
      expect(kinds(events, 'CorruptionFound').length).toBeGreaterThan(0);
      expect(kinds(events, 'NodeCrashed')).toMatchObject([{ subject: 'n2', code: 'corrupt' }]);
      expect(kinds(events, 'DiskPutAside')).toMatchObject([{ subject: 'n2', damage: expect.any(String) }]);
      expect(kinds(events, 'NodeStarted')).toMatchObject([{ subject: 'n2', freshDisk: true }]);
      for (const key of held) expect(holdersOf(events, key)).toContain('n2');
    },
  );

  it.each([
    { w: 1, damaged: ['n2'] },
    { w: 2, damaged: ['n2', 'n3'] },
  ])(
    'is kept if it may hold the only copy of an acknowledged write: W=$w, corrupt disks $damaged',
    ({ w, damaged }) => {
      const disks = new Map(['n1', 'n2', 'n3', 'n4', 'n5'].map((node) => [node, faultyDisk(memoryDisk())]));
      const diskOf = (node: string): Disk => disks.get(node) ?? memoryDisk();
      const session = (number: number): ClusterRun => {
        const options = { ...runOptions({ ...config, w }), session: number, startAt: labTime(number * 10 * SECOND) };
        const run = new ClusterRun(options, new InProcessExecutor({ boot: prepareBoot, diskOf }));
        expectSync(run.open());
        return run;
      };
      const first = session(1);
      for (let i = 0; i < 20; i++) expectSync(first.apply([put(i, `key ${i}`, i)]));
      runTo(first, first.now + 2 * SECOND);
      for (const node of damaged) disks.get(node)?.inject({ kind: 'Damage', store: 'wal', ...FLIPPED });
      const events = session(2).takeEvents();
      expect(kinds(events, 'NodeCrashed').map(({ subject }) => subject)).toEqual(damaged);
      expect(kinds(events, 'DiskPutAside')).toEqual([]);
    },
  );

  it('is not replaced until another node that lost data has been rebuilt', () => {
    const cluster = faultyCluster({ nodes: 3, antiEntropyIntervalMs: 500, readRepair: false });
    const { submit: give, runFor: further } = cluster;
    further(SECOND);
    // Only n1 and n2 store the write.
    give(kill('n3'), put(1, 'cart', 'milk', 'n1'));
    further(2 * SECOND);
    give(start('n3'));
    expect(kinds(flip(cluster, 'n1'), 'DiskPutAside')).toHaveLength(1);
    expect(kinds(flip(cluster, 'n2'), 'DiskKept')).toMatchObject([{ subject: 'n2', lost: ['n1'] }]);
    // No peer can supply n2's data, so it stays down until the user intervenes.
    expect(kinds(further(60 * SECOND), 'DiskRebuilt')).toEqual([]);
    give(wipe('n2'), start('n2'));
    expect(
      kinds(further(30 * SECOND), 'DiskRebuilt')
        .map(({ subject }) => subject)
        .sort(),
    ).toEqual(['n1', 'n2']);
    expect(kinds(flip(cluster, 'n3'), 'DiskPutAside')).toMatchObject([{ subject: 'n3' }]);
    expect(kinds(further(30 * SECOND), 'DiskRebuilt')).toMatchObject([{ subject: 'n3' }]);
  });

  it('is kept just after another node was wiped, but replaced two seconds later, once that node is rebuilt', () => {
    const flippedAfter = (us: number): readonly string[] => {
      const cluster = faultyCluster({});
      const { submit: give, runFor: further } = cluster;
      for (let i = 0; i < 20; i++) give(put(i, `key ${i}`, i));
      further(2 * SECOND);
      give(wipe('n1'));
      further(us);
      return flip(cluster, 'n2').flatMap(({ kind }) => (kind === 'DiskKept' || kind === 'DiskPutAside' ? [kind] : []));
    };
    expect(flippedAfter(SECOND / 10)).toEqual(['DiskKept']);
    expect(flippedAfter(2 * SECOND)).toEqual(['DiskPutAside']);
  });

  it('is kept for longer if a recently wiped node held a hint, because that hint could belong to any node', () => {
    const cluster = faultyCluster({});
    const { submit: give, runFor: further } = cluster;
    further(SECOND);
    give(put(1, 'cart', 'old'));
    const primaries = kinds(further(SECOND), 'CoordinationStarted')[0]?.preference ?? [];
    const [first = '', , third = ''] = primaries;
    give(kill(third), put(2, 'cart', 'new', first));
    const [hint] = kinds(further(SECOND), 'HintStored');
    expect(hint).toMatchObject({ owner: third });
    give(wipe(String(hint?.node)), start(third));
    further(3 * SECOND);
    expect(kinds(flip(cluster, first), 'DiskKept')).toMatchObject([{ subject: first, lost: [hint?.node] }]);
  });

  it('is kept if a write’s only other copy was a hint on a disk that has been replaced', () => {
    const cluster = faultyCluster({ nodes: 4, antiEntropyIntervalMs: 500, readRepair: false });
    const { submit: give, runFor: further } = cluster;
    further(SECOND);
    give(put(1, 'cart', 'old'));
    const [first = '', second = '', third = ''] = kinds(further(SECOND), 'CoordinationStarted')[0]?.preference ?? [];
    const keeper = ['n1', 'n2', 'n3', 'n4'].find((node) => ![first, second, third].includes(node)) ?? '';
    give(kill(second), kill(third));
    further(10 * SECOND);
    give(put(2, 'cart', 'new', first)); // stored on the first home replica and as a hint
    expect(kinds(further(2 * SECOND), 'HintStored').map(({ node }) => node)).toContain(keeper);
    expect(kinds(flip(cluster, keeper), 'DiskPutAside')).toHaveLength(1);
    give(start(second), start(third));
    expect(kinds(flip(cluster, first), 'DiskKept')).toMatchObject([{ subject: first, lost: [keeper] }]);
  });

  it('gets the same damage report for the same bit flip, whether the clock advanced in small or large steps', () => {
    const damageAfter = (stepUs: number): readonly string[] => {
      const cluster = faultyCluster({ nodes: 3 });
      const { run, submit: give } = cluster;
      for (let i = 0; i < 20; i++) give(put(i, `key ${i}`, 'x'.repeat(50), 'n1'));
      for (let at = 0; at < SECOND; at += stepUs) runTo(run, at + stepUs);
      return kinds(flip(cluster, 'n1'), 'DiskPutAside').map(({ damage }) => damage);
    };
    expect(damageAfter(SECOND)).toHaveLength(1);
    expect(damageAfter(700)).toEqual(damageAfter(SECOND));
  });
});
