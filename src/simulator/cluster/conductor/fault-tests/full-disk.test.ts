// A node with a full disk still serves reads, rejects writes, loses no acknowledged data, and accepts writes again once
// space is freed (rules 16, 17, 18, 24, 26, 34).
import { describe, expect, it } from 'vitest';
import type { Disk, DiskWrite } from '#store/storage/disk/disk.ts';
import { type FaultyDisk, faultyDisk } from '#store/storage/disk/faulty-disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { limitedDisk } from '#store/storage/testing/limited-disk.ts';
import { type FaultyCluster, faultyCluster } from '../../testing/faulty-cluster';
import { expectSync, get, kill, kinds, pause, put, resume, start, wipe } from '../../testing/scripts';
import type { LabEvent } from '../../wire/lab-event';

const SECOND = 1_000_000;
const KEY = 'cart';

/** Puts the key once and returns its preference list. */
function homeReplicasOf({ submit: give, runFor: further }: FaultyCluster): readonly string[] {
  further(SECOND);
  give(put(1, KEY, 'first'));
  return kinds(further(SECOND), 'CoordinationStarted')[0]?.preference ?? [];
}

/** Restarts the node with a full disk. */
function fill({ submit: give, inject: inflict }: FaultyCluster, node: string): void {
  inflict(node, { kind: 'Full' });
  give(kill(node), start(node));
}

const answersOf = (events: readonly LabEvent[]) =>
  kinds(events, 'RequestAnswered').map(({ request, outcome, reason }) => ({ request, outcome, reason }));
const isOf =
  (node: string) =>
  (event: LabEvent): boolean =>
    event.node === node;
/** Events for the versions and hints that the node stored, excluding those recovered at start-up. */
const storedBy = (events: readonly LabEvent[], node: string): readonly LabEvent[] => [
  ...kinds(events, 'VersionMinted').filter(isOf(node)),
  ...kinds(events, 'VersionStored').filter((event) => event.node === node && event.cause !== 'recovered'),
  ...kinds(events, 'HintStored').filter(isOf(node)),
];

/** A disk that rejects only commit log writes while `isLogFull` holds. */
const logFullDisk = (isLogFull: () => boolean): Disk =>
  limitedDisk((writes) => isLogFull() && writes.some((write) => write.kind === 'PutChunk' && write.store === 'wal'));

describe('a node that starts on a full disk (rule 34)', () => {
  it('serves gets but forwards puts to other nodes until space is freed', () => {
    const cluster = faultyCluster({ nodes: 5 });
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const [first = ''] = homeReplicasOf(cluster);
    fill(cluster, first);
    const started = further(2 * SECOND);
    expect(kinds(started, 'NodeStarted')).toMatchObject([{ subject: first }]);
    expect(kinds(started, 'DiskFull')).toMatchObject([{ node: first }]);
    give(get(2, KEY, first), put(3, KEY, 'second', first));
    const events = further(20 * SECOND);
    expect(answersOf(events)).toMatchObject([
      { request: 'r2', outcome: 'ok' },
      { request: 'r3', outcome: 'ok' },
    ]);
    expect(storedBy(events, first)).toEqual([]);
    expect(kinds(events, 'NodeSuspected')).toEqual([]);
    expect(kinds(events, 'DiskHasRoom')).toEqual([]);
    inflict(first, { kind: 'ClearFaults' });
    expect(kinds(further(2 * SECOND), 'DiskHasRoom')).toMatchObject([{ node: first }]);
    give(put(4, KEY, 'third', first));
    expect(kinds(further(2 * SECOND), 'VersionMinted')).toMatchObject([{ node: first, request: 'r4' }]);
  });

  it('rejects a replica write immediately, so a fallback keeps it as a hint until space is freed (rule 17)', () => {
    const cluster = faultyCluster({ nodes: 5, readRepair: false, antiEntropy: false });
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const [first, second = ''] = homeReplicasOf(cluster);
    fill(cluster, second);
    further(2 * SECOND);
    give(put(2, KEY, 'second', first));
    const events = further(3 * SECOND);
    expect(answersOf(events)).toMatchObject([{ request: 'r2', outcome: 'ok' }]);
    const [refused] = kinds(events, 'ReplicaRefused');
    expect(refused).toMatchObject({ replica: second, because: 'disk-full', replacement: expect.any(String) });
    expect(kinds(events, 'ReplicaTimedOut')).toEqual([]);
    expect(kinds(events, 'HintStored')).toMatchObject([{ node: refused?.replacement, owner: second }]);
    // While the disk is full, delivery keeps failing, so the fallback must keep its hint.
    expect(kinds(further(5 * SECOND), 'HintDeleted')).toEqual([]);
    inflict(second, { kind: 'ClearFaults' });
    const later = further(5 * SECOND);
    expect(kinds(later, 'HintDeleted')).toMatchObject([{ owner: second }]);
    expect(kinds(later, 'VersionStored')).toMatchObject([{ node: second, cause: 'hint-delivery' }]);
  });

  it('lets the cluster become idle, and appends nothing to its log while the disk stays full', () => {
    const cluster = faultyCluster({ nodes: 5 });
    const { run, submit: give, runFor: further } = cluster;
    const [first, second = ''] = homeReplicasOf(cluster);
    fill(cluster, second);
    give(put(2, KEY, 'second', first));
    further(5 * SECOND);
    const rests = Array.from({ length: 20 }, () => {
      further(SECOND / 10);
      return !run.working;
    });
    expect(rests).toContain(true);
    const perSecond = kinds(further(10 * SECOND), 'LogAppended').filter(isOf(second));
    expect(perSecond).toEqual([]);
  });

  it("reports a write as 'failed', not 'unknown', if no other node may coordinate it (rule 16)", () => {
    const cluster = faultyCluster({ nodes: 3, replication: 'primary-secondary' });
    const { submit: give, runFor: further } = cluster;
    const [first = '', second] = homeReplicasOf(cluster);
    fill(cluster, first);
    further(2 * SECOND);
    give(put(2, KEY, 'here', first), put(3, KEY, 'there', second), get(4, KEY, second));
    const events = further(5 * SECOND);
    const full = `${first}'s disk is full and rejects writes: use another node, or free some space`;
    expect(answersOf(events)).toEqual(
      expect.arrayContaining([
        { request: 'r2', outcome: 'failed', reason: full },
        {
          request: 'r3',
          outcome: 'failed',
          reason: `the disk of ${first} is full: use another node, or free some space`,
        },
        { request: 'r4', outcome: 'ok', reason: undefined },
      ]),
    );
    expect(kinds(events, 'VersionMinted')).toEqual([]);
  });

  it("reports a write as 'failed', not 'unknown', if every disk is full (rule 16)", () => {
    const cluster = faultyCluster({ nodes: 4 });
    const { run, runFor: further } = cluster;
    homeReplicasOf(cluster);
    for (const node of ['n1', 'n2', 'n3', 'n4']) fill(cluster, node);
    further(2 * SECOND);
    const vias = ['n1', 'n2', 'n3', 'n4'];
    expectSync(run.apply(vias.flatMap((via, i) => [put(10 + i, KEY, i, via), get(20 + i, KEY, via)])));
    const events = further(5 * SECOND);
    const outcomes = new Map(answersOf(events).map(({ request, outcome }) => [`${request}`, outcome]));
    for (const [i] of vias.entries()) expect(outcomes.get(`r${10 + i}`)).toBe('failed');
    for (const [i] of vias.entries()) expect(outcomes.get(`r${20 + i}`)).toBe('ok');
    expect(kinds(events, 'VersionMinted')).toEqual([]);
  });

  it('does not count towards a cp write quorum, but serves reads (rule 18)', () => {
    const cluster = faultyCluster({ nodes: 3, consistency: 'cp' });
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const [first = '', second = '', third = ''] = homeReplicasOf(cluster);
    fill(cluster, third);
    further(2 * SECOND);
    give(put(2, KEY, 'second', first));
    const withTwo = further(3 * SECOND);
    expect(answersOf(withTwo)).toMatchObject([{ request: 'r2', outcome: 'ok' }]);
    give(put(3, KEY, 'third', third), get(4, KEY, third));
    expect(answersOf(further(3 * SECOND))).toMatchObject([{ outcome: 'ok' }, { outcome: 'ok' }]);
    give(kill(second));
    further(10 * SECOND);
    give(put(5, KEY, 'alone', first));
    const [alone] = answersOf(further(5 * SECOND));
    expect(alone).toMatchObject({
      outcome: 'unknown',
      reason: expect.stringContaining(`the disk of ${third} is full`),
    });
    inflict(third, { kind: 'ClearFaults' });
    further(3 * SECOND);
    give(put(6, KEY, 'together', first), get(7, KEY, third));
    const events = further(5 * SECOND);
    expect(answersOf(events)).toMatchObject([{ outcome: 'ok' }, { outcome: 'ok' }]);
  });

  it("in ca mode, reports a write as 'failed' and creates no version (rule 19)", () => {
    const cluster = faultyCluster({ nodes: 3, consistency: 'ca' });
    const { submit: give, runFor: further } = cluster;
    const [first = ''] = homeReplicasOf(cluster);
    fill(cluster, first);
    further(2 * SECOND);
    give(put(2, KEY, 'second', first));
    const events = further(5 * SECOND);
    expect(answersOf(events)).toMatchObject([
      { outcome: 'failed', reason: expect.stringContaining(`${first}'s disk is full`) },
    ]);
    expect(kinds(events, 'VersionMinted')).toEqual([]);
  });

  it('refutes suspicions and never reuses an incarnation (rule 24)', () => {
    const cluster = faultyCluster({ nodes: 4 });
    const { submit: give, runFor: further } = cluster;
    homeReplicasOf(cluster);
    fill(cluster, 'n2');
    further(2 * SECOND);
    give(pause('n2'));
    further(15 * SECOND);
    give(resume('n2'));
    const events = further(10 * SECOND);
    const refuted = kinds(events, 'SuspicionRefuted').filter(isOf('n2'));
    expect(refuted.length).toBeGreaterThan(0);
    expect(kinds(events, 'NodeSeenUp').filter(({ of }) => of === 'n2')).toHaveLength(3);
    give(kill('n2'), start('n2'));
    const [started] = kinds(further(SECOND), 'NodeStarted');
    expect(started?.incarnation).toBeGreaterThan(Math.max(...refuted.map(({ incarnation }) => incarnation)));
  });

  it('after a wipe, takes a new actor ID once space is freed, and keeps it across a restart (rule 15)', () => {
    const cluster = faultyCluster({ nodes: 3 });
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const [first = ''] = homeReplicasOf(cluster);
    give(kill(first));
    inflict(first, { kind: 'Full' });
    give(wipe(first), start(first));
    further(5 * SECOND);
    give(kill(first), start(first));
    const [again] = kinds(further(5 * SECOND), 'NodeStarted');
    inflict(first, { kind: 'ClearFaults' });
    further(2 * SECOND);
    give(put(2, KEY, 'second', first));
    further(2 * SECOND);
    give(kill(first), start(first), put(3, KEY, 'third', first));
    const minted = kinds(further(2 * SECOND), 'VersionMinted');
    expect(minted).toMatchObject([{ dot: { actor: `${first}~${again?.incarnation}`, counter: 2 } }]);
  });

  it('takes a new actor ID after losing its log tail, even if it restarts before recording the loss (rule 15)', () => {
    let isLogFull = false;
    const cluster = faultyCluster({ nodes: 3 }, () => logFullDisk(() => isLogFull));
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const [first = ''] = homeReplicasOf(cluster);
    inflict(first, { kind: 'Damage', store: 'wal', how: 'truncated', chunk: 0.99, offset: 0.6 });
    isLogFull = true;
    give(kill(first), start(first));
    expect(kinds(further(3 * SECOND), 'DiskFull')).toMatchObject([{ node: first }]);
    give(kill(first));
    isLogFull = false;
    give(start(first), put(2, KEY, 'second', first));
    const events = further(2 * SECOND);
    expect(kinds(events, 'EngineRecovered').filter(isOf(first))).toMatchObject([{ lostBytes: expect.any(Number) }]);
    const [started] = kinds(events, 'NodeStarted');
    expect(kinds(events, 'VersionMinted')).toMatchObject([{ dot: { actor: `${first}~${started?.incarnation}` } }]);
  });

  it('keeps its hints, and delivers them once the disk has space to record their deletion (rule 26)', () => {
    const cluster = faultyCluster({ nodes: 4, antiEntropy: false, readRepair: false });
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const primaries = homeReplicasOf(cluster);
    const [first = '', second = ''] = primaries;
    const fallback = ['n1', 'n2', 'n3', 'n4'].find((node) => !primaries.includes(node)) ?? '';
    give(kill(second), put(2, KEY, 'second', first));
    expect(kinds(further(5 * SECOND), 'HintStored')).toMatchObject([{ node: fallback }]);
    fill(cluster, fallback);
    give(start(second));
    expect(kinds(further(10 * SECOND), 'HintSent')).toEqual([]);
    inflict(fallback, { kind: 'ClearFaults' });
    const events = further(5 * SECOND);
    expect(kinds(events, 'HintSent')).toMatchObject([{ node: fallback }]);
    expect(kinds(events, 'HintDeleted')).toMatchObject([{ node: fallback }]);
  });
});

describe('a node whose disk fills up while it runs (rule 34)', () => {
  it('crashes, loses the uncommitted write and is restarted automatically to serve reads', () => {
    const cluster = faultyCluster({ nodes: 5 });
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const [first = ''] = homeReplicasOf(cluster);
    inflict(first, { kind: 'Full' });
    give(put(2, KEY, 'lost', first));
    const events = further(20 * SECOND);
    expect(kinds(events, 'NodeCrashed')).toMatchObject([{ subject: first, code: 'disk-quota' }]);
    expect(kinds(events, 'NodeStarted')).toMatchObject([{ subject: first, freshDisk: false }]);
    expect(kinds(events, 'DiskFull')).toMatchObject([{ node: first }]);
    expect(answersOf(events)).toMatchObject([{ request: 'r2', outcome: 'unknown' }]);
    give(get(3, KEY, first));
    expect(kinds(further(2 * SECOND), 'RequestAnswered')).toMatchObject([
      { outcome: 'ok', siblings: [{ value: { preview: 'first' } }] },
    ]);
  });

  it('stays down if it is killed before its automatic restart', () => {
    const cluster = faultyCluster({ nodes: 5 });
    const { submit: give, inject: inflict, runFor: further } = cluster;
    const [first = ''] = homeReplicasOf(cluster);
    inflict(first, { kind: 'Full' });
    give(put(2, KEY, 'lost', first));
    const until: LabEvent[] = [];
    while (kinds(until, 'NodeCrashed').length === 0) until.push(...further(500));
    give(kill(first));
    expect(kinds([...until, ...further(5 * SECOND)], 'NodeStarted')).toEqual([]);
    give(start(first));
    expect(kinds(further(SECOND), 'NodeStarted')).toHaveLength(1);
  });

  it('loses no acknowledged write, whichever node fills up and whenever space is freed', () => {
    const cluster = faultyCluster({ nodes: 4 });
    const { run, submit: give, inject: inflict, runFor: further } = cluster;
    further(SECOND);
    const nodes = ['n1', 'n2', 'n3', 'n4'];
    const acknowledged = new Set<string>();
    for (let i = 0; i < 40; i++) {
      const node = nodes[i % 4] ?? '';
      if (i % 5 === 0) inflict(node, { kind: 'Full' });
      if (i % 5 === 3) for (const each of nodes) inflict(each, { kind: 'ClearFaults' });
      give(put(i, `key ${i}`, i, nodes[(i * 3 + 1) % 4]));
      for (const { request, outcome } of answersOf(further(SECOND))) if (outcome === 'ok') acknowledged.add(request);
    }
    for (const each of nodes) inflict(each, { kind: 'ClearFaults' });
    expect(acknowledged.size).toBeGreaterThan(20);
    further(5 * SECOND);
    expectSync(run.apply(Array.from({ length: 40 }, (_, i) => get(100 + i, `key ${i}`, nodes[i % 4]))));
    const found = new Map(
      kinds(further(5 * SECOND), 'RequestAnswered').map(({ request, siblings }) => [`${request}`, siblings?.length]),
    );
    for (const request of acknowledged) expect(found.get(`r${100 + Number(request.slice(1))}`)).toBe(1);
  });

  it('reports no data loss on restart if its disk has always been full (swarm seed 1614; rules 15, 31)', () => {
    const disks: FaultyDisk[] = [];
    const fullDisk = (): Disk => {
      const disk = faultyDisk(memoryDisk());
      disk.inject({ kind: 'Full' });
      disks.push(disk);
      return disk;
    };
    const { submit: give, runFor: further } = faultyCluster({ nodes: 3, consistency: 'cp' }, fullDisk);
    further(SECOND);
    give(kill('n1'), start('n1'));
    expect(kinds(further(SECOND), 'CopiesForgotten')).toEqual([]);
    for (const disk of disks) disk.inject({ kind: 'ClearFaults' });
    further(5 * SECOND);
    give(wipe('n1'));
    expect(kinds(further(SECOND), 'CopiesForgotten')).toMatchObject([{ node: 'n1', because: 'disk-lost' }]);
  });
});

it('a node crashes once when a write does not fit on its disk, then is read-only until space is freed (rule 34)', {
  tags: 'long',
}, () => {
  let room = Number.POSITIVE_INFINITY;
  const isTooLarge = (writes: readonly DiskWrite[]): boolean =>
    writes.reduce((sum, write) => sum + ('value' in write ? write.value.length : 0), 0) > room;
  let disks = 0;
  const { submit, runFor } = faultyCluster({ nodes: 4 }, () =>
    ++disks === 2 ? limitedDisk(isTooLarge) : memoryDisk(),
  );
  runFor(SECOND);
  room = 2000;
  for (let i = 1; i <= 6; i++) submit(put(i, `key ${i}`, 'x'.repeat(5000), 'n1'));
  const whileFull = runFor(60 * SECOND);
  expect(kinds(whileFull, 'NodeCrashed')).toMatchObject([{ subject: 'n2', code: 'disk-quota' }]);
  expect(kinds(whileFull, 'DiskFull')).toMatchObject([{ node: 'n2' }]);
  submit(get(7, 'key 1', 'n2'));
  expect(answersOf(runFor(SECOND))).toMatchObject([{ outcome: 'ok' }]);
  room = Number.POSITIVE_INFINITY;
  const later = runFor(20 * SECOND);
  expect(kinds(later, 'DiskHasRoom')).toMatchObject([{ node: 'n2' }]);
  expect(storedBy(later, 'n2')).not.toEqual([]);
});
