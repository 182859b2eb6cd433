// Tests resuming a cluster after a browser crash: every command's effect and every acknowledged value survives, and no
// version id is reused.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { textOf } from '#base/bytes.ts';
import type { ClusterSnapshot } from '#simulator/cluster/conductor/journal/cluster-snapshot.ts';
import { headWrite, type JournalHead, SNAPSHOT_PAGE } from '#simulator/cluster/conductor/journal/journal.ts';
import { INITIAL_HEAD } from '#simulator/cluster/conductor/journal/journal-pages.ts';
import type { StartSpec } from '#simulator/cluster/wire/grant.ts';
import type { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { DiskWrite } from '#store/storage/disk/disk.ts';
import { Sessions } from '../testing/sessions';

/** Returns the user-visible state of the cluster. */
function visibleStateOf(lab: ClusterLab) {
  const nodes = [...lab.view('nodes').values()];
  const { cut, changed } = lab.view('links');
  return {
    nodes: nodes.map(({ node, state, paused }) => `${node} ${paused ? 'paused' : state}`),
    members: lab.view('ring').members.map(({ id }) => id),
    cut: [...cut.keys()].sort(),
    links: [...changed].map(([name, { link }]) => `${name} ${link.loss}`),
    disks: nodes.flatMap(({ node, disk }) => (disk === undefined ? [] : [`${node} ${disk.maxMs}`])),
    clocks: nodes.flatMap(({ node, clock }) => (clock === undefined ? [] : [`${node} ${clock.driftPpm}`])),
    settings: lab.config,
    seed: lab.seed,
  };
}

type Change = (lab: ClusterLab) => Promise<unknown>;

const CHANGES: Readonly<Record<string, Change>> = {
  'a killed node': (lab) => lab.kill('n3'),
  'a started node': async (lab) => {
    await lab.kill('n3');
    await lab.start('n3');
  },
  'a paused node': (lab) => lab.pauseNode('n4'),
  'a cut link': (lab) => lab.cut('n1', 'n2', { oneWay: true }),
  'a lossy link': (lab) => lab.setLink('n1', 'n5', { loss: 0.25 }),
  'a slow disk': (lab) => lab.setDisk('n2', { latency: 7 }),
  'a wrong clock': (lab) => lab.setClock('n2', { offsetMs: -5000, driftPpm: 1000 }),
  'a node that has joined': async (lab) => {
    await lab.addNode({ capacity: 2 });
    await lab.whenIdle();
  },
  'a node that has left': async (lab) => {
    await lab.setClock('n1', { offsetMs: 50 });
    await lab.removeNode('n1');
    await lab.whenIdle();
  },
  'a node that was replaced': async (lab) => {
    await lab.replaceNode('n2');
    await lab.whenIdle();
  },
};

describe('after a browser crash, the reopened lab', () => {
  it.each(Object.entries(CHANGES))('still has %s', async (_what, change) => {
    const sessions = new Sessions();
    const lab = await sessions.create({ n: 3, r: 2, w: 2 }, 9);
    await lab.put('cart', 'milk');
    await change(lab);
    const before = visibleStateOf(lab);
    sessions.crash();
    const next = await sessions.resume();
    await next.runFor(2000);
    expect(visibleStateOf(next)).toEqual(before);
    expect((await next.get('cart')).siblings).toEqual(['milk']);
    expect(next.now()).toBeGreaterThan(lab.now());
    sessions.crash(); // a second crash, with no change in between
    expect(visibleStateOf(await sessions.resume())).toEqual(before);
  });
});

describe('a journal without a snapshot', () => {
  /** `head` is the head record that the journal is left with, if not the one that it has. */
  async function readAfterResume(head: JournalHead | undefined, wasShown: boolean) {
    const sessions = new Sessions();
    const lab = await sessions.create({ nodes: 3 });
    await lab.put('cart', 'milk');
    sessions.crash();

    const journal = await sessions.journal.open();
    const noSnapshot = { kind: 'DeleteFile', store: 'manifest', file: SNAPSHOT_PAGE } as const;
    await journal.commit(head === undefined ? [noSnapshot] : [noSnapshot, headWrite(head)]);
    await journal.close();

    const next = await sessions.resume(
      undefined,
      wasShown ? { created: lab.opened.created, at: lab.now() } : undefined,
    );
    expect(next.config.nodes).toHaveLength(3);
    return (await next.get('cart')).siblings;
  }

  it('keeps the disks of a cluster that ran while every write of its journal failed', async () => {
    expect(await readAfterResume(INITIAL_HEAD, true)).toEqual(['milk']);
  });

  it('finishes an interrupted replacement, whether or not the new cluster was recorded', async () => {
    expect(await readAfterResume(INITIAL_HEAD, false)).toEqual([]);
    expect(await readAfterResume(undefined, true)).toEqual([]);
  });
});

describe('a resumed lab', () => {
  it('reports a compaction as interrupted, once, and keeps the data of its flush', async () => {
    const sessions = new Sessions();
    const lab = await sessions.create({ nodes: 1, n: 1, r: 1, w: 1, disk: { minMs: 10, maxMs: 10 } });
    await lab.put('cart', 'milk');
    await lab.flush('n1');
    await lab.put('list', 'tea');
    void lab.compact('n1');
    await lab.runFor(15);
    sessions.crash();

    const next = await sessions.resume();
    expect(next.events({ kind: 'OperationEnded' })).toMatchObject([{ operation: 'op2', outcome: 'interrupted' }]);
    expect(next.events({ kind: 'EngineRecovered' })).toMatchObject([{ records: 0, tables: [{}, {}] }]);
    expect([(await next.get('cart')).siblings, (await next.get('list')).siblings]).toEqual([['milk'], ['tea']]);
    expect(await next.compact('n1')).toMatchObject({ operation: 'op2.1', outcome: 'ok' });
    sessions.crash();
    expect((await sessions.resume()).events({ kind: 'OperationEnded' })).toEqual([]);
  });

  it('tolerates a node that still sends messages to a member that has left', async () => {
    const sessions = new Sessions();
    const lab = await sessions.create({}, 9);
    const guest = await lab.addNode();
    await lab.whenIdle();
    await lab.kill('n3');
    await lab.replaceNode(guest);
    await lab.runFor(20_000);
    expect([...lab.view('nodes').keys()]).not.toContain(guest);
    sessions.crash();
    const next = await sessions.resume();
    await next.partition([['n3']]);
    await next.start('n3');
    await next.runFor(5000);
    expect(next.events({ kind: 'MessageLost' })).toContainEqual(
      expect.objectContaining({ from: 'n3', to: guest, because: 'dead' }),
    );
    await next.heal();
    await next.runFor(20_000);
    expect(next.status().phase).toBe('open');
    sessions.crash();
  });
});

/** Tracks the dot of every write. A reused dot would make two writes indistinguishable. */
class DotRegistry {
  readonly #minted = new Set<string>();
  readonly twice: string[] = [];

  take(events: readonly LabEvent[]): void {
    for (const event of events) {
      if (event.kind !== 'VersionMinted') continue;
      const name = `${event.key} ${event.dot.actor}:${event.dot.counter}`;
      if (this.#minted.has(name)) this.twice.push(name);
      this.#minted.add(name);
    }
  }
}

describe('a lab that crashes at any step', () => {
  const STEPS = ['commit', 'start', 'kill', 'wipe'] as const;

  /** Performs a read-modify-write through the given node. */
  async function put(lab: ClusterLab, value: number, via: string): Promise<void> {
    const { context } = await lab.get('cart');
    const { outcome, reason } = await lab.put('cart', value, { via, ...(context === undefined ? {} : { context }) });
    if (outcome !== 'ok') throw new Error(reason);
  }

  const STORY: readonly Change[] = [
    (lab) => put(lab, 1, 'n3'),
    (lab) => lab.wipe('n3'),
    (lab) => put(lab, 2, 'n3'),
    (lab) => lab.flush('n2'),
    (lab) => put(lab, 3, 'n2'),
    (lab) => lab.compact('n2'),
    (lab) => lab.wipe('n3'),
    (lab) => put(lab, 4, 'n3'),
    (lab) => lab.runFor(3000),
    (lab) => lab.kill('n2'),
    (lab) => lab.wipe('n2'),
    (lab) => put(lab, 5, 'n3'),
    (lab) => lab.start('n2'),
    (lab) => put(lab, 6, 'n2'),
    (lab) => lab.addNode(),
    (lab) => put(lab, 7, 'n2'),
  ];
  const VALUES = [0, 1, 1, 2, 2, 3, 3, 3, 4, 4, 4, 4, 5, 5, 6, 6, 7];

  it.each([
    { first: 1, lands: false },
    { first: 2, lands: true },
  ])(
    'keeps acknowledged writes and never reuses a dot (interrupted call completes: $lands)',
    async ({ first, lands }) => {
      for (let number = first; ; number += 2) {
        const sessions = new Sessions();
        const names = new DotRegistry();
        const lab = await sessions.create({ nodes: 3, antiEntropyIntervalMs: 1000 });
        lab.on('events', (events) => names.take(events));
        let done = 0;
        const hasDied = await sessions.crashesDuring(
          async () => {
            for (const step of STORY) {
              await step(lab);
              done++;
            }
          },
          { among: STEPS, number, lands },
        );
        if (!hasDied) {
          expect(number).toBeGreaterThan(30);
          return;
        }
        const next = await sessions.resume();
        names.take(next.events());
        next.on('events', (events) => names.take(events));
        await next.whenIdle();
        const { siblings } = await next.get('cart');
        const known = [VALUES[done], VALUES[done + 1]];
        expect(known, `death ${number}, after step ${done}`).toContain(siblings?.[0] ?? 0);
        await next.start('n2');
        for (const [i, via] of ['n1', 'n2', 'n3'].entries()) await put(next, 10 + i, via);
        expect((await next.get('cart')).siblings).toEqual([12]);
        expect(names.twice).toEqual([]);
      }
    },
  );
});

describe('write-ahead journalling', () => {
  it('stores a node’s incarnation number in the journal before starting the node with it', async () => {
    const sessions = new Sessions();
    const lab = await sessions.create();
    await lab.wipe('n3');
    await lab.kill('n1');
    await lab.start('n1');
    const offered = new Map<string, number>();
    let starts = 0;
    for (const [name, [given]] of sessions.calls) {
      if (name === 'commit') for (const { node, incarnation } of hostsIn(given)) offered.set(node, incarnation);
      if (name !== 'start') continue;
      for (const { node, incarnation } of given as readonly StartSpec[]) {
        expect(offered.get(node)).toBe(incarnation);
        starts++;
      }
    }
    expect(starts).toBe(7);
  });
});

/** Returns the `hosts` field of the cluster snapshot contained in these journal writes. */
function hostsIn(writes: unknown): ClusterSnapshot['hosts'] {
  const texts = (writes as readonly DiskWrite[]).map((write) => ('value' in write ? textOf(write.value) : ''));
  const standing = texts.find(
    (text) => text.startsWith('{"session"') && text.includes('"flips"') && !text.endsWith('\n'),
  );
  return standing === undefined ? [] : (JSON.parse(standing) as ClusterSnapshot).hosts;
}
