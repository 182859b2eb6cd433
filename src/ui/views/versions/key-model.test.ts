import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../base/ids';
import { randomStream } from '../../../base/random';
import type { NodeRecords } from '../../../lab/inspection/queries';
import { create } from '../../../lab/node-lab';
import { versionId } from '../../../trace/events/causality';
import { laneId } from '../../../trace/log/key-trace';
import { vectorClockText } from '../../format/values';
import { hasMisleadingClockOrder } from '../../selectors/key-notes';
import { explainPair, explainStaleRead } from './causes';
import { keyHeadline } from './headline';
import { createModelSelector, type KeyModel, pickKeyToShow } from './key-model';
import { layoutLanes } from './lane-layout';
import { compareVersions, pickPairToCompare } from './relation';
import { describeFate, shownClock } from './version-text';

const QUIET = { nodes: 3, hintedHandoff: false, antiEntropy: false, readRepair: false } as const;

async function open(config: Parameters<typeof create>[0], seed = 1, key = 'k') {
  const lab = await create(config, { seed });
  const select = createModelSelector(lab, key);
  return { lab, select, model: () => select(lab.trace.latest(), undefined) };
}

function clocksOf(model: KeyModel) {
  const versions = [...model.key.versions.values()];
  return versions.map((version) => shownClock(version, model, hasMisleadingClockOrder(versions)));
}

/** Returns the Versions view's headline, how the two compared versions relate, and the causes that it lists. */
function story(model: KeyModel) {
  const pair = pickPairToCompare(model);
  const relation = pair && compareVersions(pair, model);
  const explanation = model.staleRead
    ? explainStaleRead(model.staleRead, model)
    : pair && relation && explainPair(pair, relation, model);
  return { ...keyHeadline(model), relation, causes: explanation?.causes.map(({ text }) => text) };
}

const lanesText = (model: KeyModel) =>
  Object.fromEntries(
    layoutLanes(model, 10_000).lanes.map(({ id, segments, status }) => [
      id,
      [...segments.map(({ label, note }) => `${label} ${note}`.trim()), status?.status].filter(Boolean).join(' | '),
    ]),
  );

describe('the explanation of a key’s versions', () => {
  it('calls a version losing, not lost, while a replica still stores it', async () => {
    const { lab, model } = await open({ ...QUIET, w: 1, conflicts: 'last-write-wins' });
    await lab.partition([['n1']]);
    await lab.put('k', 'earlier', { via: 'n1' });
    await lab.runFor(10);
    await lab.put('k', 'later', { via: 'n2' });
    const { key, statusOf } = model();
    expect([...key.versions.values()].map(statusOf)).toEqual(['losing', 'current']);
    await lab.close();
  });

  it('explains siblings by listing the earlier read, the partition and the two concurrent writes', async () => {
    const { lab, model } = await open({ ...QUIET, w: 1 });
    const phone = lab.client('phone');
    const laptop = lab.client('laptop');
    await phone.put('k', ['pen'], { via: 'n1' });
    await lab.whenIdle();
    await laptop.get('k');
    await lab.runFor(10);
    await lab.partition([['n3']]);
    await phone.put('k', ['pen', 'ink'], { via: 'n1' });
    await lab.runFor(50);
    await laptop.put('k', ['pen', 'cup'], { via: 'n3' });
    await lab.runFor(50);
    expect(story(model())).toMatchObject({
      headline: '{key} has 2 siblings: their writes were concurrent',
      relation: {
        kind: 'concurrent',
        rows: [
          { actor: 'n1', left: 2, right: 1 },
          { actor: 'n3', left: 0, right: 1 },
        ],
      },
      causes: [
        'laptop read D1.',
        'n3 was cut off from n1.',
        'phone wrote D2 via n1.',
        'laptop wrote D3 via n3 with the context of D1, which lacks D2.',
      ],
    });
    expect(layoutLanes(model(), 10_000).cuts).toMatchObject([{ label: expect.stringMatching(/^partition: .*\|/) }]);
    await lab.close();
  });

  it('lists every node of a partition, also those that hold nothing of the key', async () => {
    const { lab, model } = await open({ nodes: 5, w: 1 }, 1, 'cart:alice');
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart:alice', 'pen', { via: 'n1' });

    expect(layoutLanes(model(), 10_000).cuts).toMatchObject([{ label: 'partition: n1 n2 | n3 n4 n5' }]);
    await lab.close();
  });

  it('uses dots to show that two versions are concurrent although one clock looks newer', async () => {
    const { lab, model } = await open(QUIET);
    for (const value of ['a', 'b']) await lab.put('k', value, { via: 'n1' });
    const { relation, causes } = story(model());
    expect(relation).toMatchObject({ kind: 'dots', rows: [{ actor: 'n1', left: 0, right: 0 }] }); // the contexts
    expect(causes).toContain('A client wrote D2 via n1 without a context.');
    await lab.close();
  });

  it('names the slow wall clock that made a later write lose', async () => {
    const { lab, model } = await open({ ...QUIET, conflicts: 'last-write-wins' });
    await lab.setClock('n2', { offsetMs: -2000 });
    await lab.client('phone').put('k', 'first', { via: 'n1' });
    await lab.whenIdle();
    await lab.client('phone').put('k', 'second', { via: 'n2' });
    expect(story(model())).toMatchObject({
      headline: 'Last-write-wins discarded D2 of {key}',
      relation: { kind: 'timestamps', explanation: expect.stringContaining('D2 descends from D1, but') },
      causes: expect.arrayContaining(['n2’s clock was set 2 s behind.', 'n2 kept D1 and discarded D2.']),
    });
    await lab.close();
  });

  it('names a lost write although a later, concurrent one survives', async () => {
    const { lab, model } = await open(QUIET);
    await lab.partition([['n1']]);
    await lab.put('k', 'pen', { via: 'n1', w: 1 });
    await lab.put('k', 'ink', { via: 'n2' });
    await lab.wipe('n1');
    expect(story(model())).toMatchObject({ headline: 'An acknowledged write of {key} is lost' });
    expect(story(model()).detail).toMatch(/^D1 is lost/);
    await lab.close();
  });

  it('says what became of each write, and that a read missed a lost one', async () => {
    const { lab, model } = await open(QUIET);
    for (const value of ['pen', 'ink']) await lab.client('phone').put('k', value, { via: 'n1', w: 3 });
    expect(story(model()).detail).toBe('Written by phone via n1 with the clock [n1:2], replacing D1 [n1:1].');
    for (const node of ['n1', 'n2', 'n3']) await lab.wipe(node);
    const lost = 'D2 is lost: its last copy was on n3, whose disk was wiped.';
    expect(
      [...model().key.versions.values()].map((one) => [model().statusOf(one), describeFate(one, model())]),
    ).toEqual([
      ['superseded', 'D1 was replaced by D2, whose writer had seen it.'],
      ['lost', lost],
    ]);
    expect(story(model())).toMatchObject({ headline: 'An acknowledged write of {key} is lost', detail: lost });
    await lab.get('k');
    expect(story(model())).toMatchObject({
      headline: 'A stale read of {key} returned nothing and missed D2 (ink)',
      causes: expect.arrayContaining([lost]),
    });
    await lab.close();
  });

  it('attributes a false sibling to clock truncation (rule 14)', async () => {
    const { lab, model } = await open({ ...QUIET, r: 3, clockLimit: 1, readRepair: true });
    await lab.client('phone').put('k', 'pen', { via: 'n1' });
    await lab.whenIdle();
    await lab.cut('n1', 'n2');
    await lab.client('phone').put('k', 'ink', { via: 'n2' });
    await lab.runFor(500);
    await lab.heal();
    await lab.client('laptop').get('k');
    await lab.whenIdle();
    expect(story(model())).toMatchObject({
      headline: 'D1 is a false sibling of {key}',
      relation: {
        kind: 'truncated',
        rows: [
          { actor: 'n1', left: 1, right: 0 },
          { actor: 'n2', left: 0, right: 1 },
        ],
      },
      causes: expect.arrayContaining(['phone wrote D2 via n2.', 'n2 truncated the clock and dropped n1:1.']),
    });
    expect(clocksOf(model()).map(({ dropped }) => dropped)).toEqual([undefined, ['n1']]);
    await lab.close();
  });

  it.each([
    ['dotted', ['[none] + n1:2', '[n1:1] + n1:3'], /Neither context includes/],
    ['plain', ['[n1:3] shared', '[n1:3] shared'], /siblings share one clock/],
  ] as const)('shows the %s vector clocks of one coordinator’s siblings', async (versioning, clocks, explanation) => {
    const { lab, model } = await open({ ...QUIET, versioning });
    for (const client of ['phone', 'laptop', 'phone']) await lab.client(client).put('k', client, { via: 'n1' });
    await lab.whenIdle();
    const shown = clocksOf(model()).map(
      ({ clock, dot, note }) => `[${vectorClockText(clock)}] ${dot ? `+ ${versionId(dot)}` : note}`,
    );
    expect(shown.slice(1)).toEqual(clocks);
    expect(story(model()).relation?.explanation).toMatch(explanation);
    await lab.close();
  });

  it('marks a stale replica and a stale read, and shows the repair', async () => {
    const { lab, model, select } = await open({ ...QUIET, r: 1, w: 1, readRepair: true });
    await lab.client('shop').put('k', 10, { via: 'n1' });
    await lab.whenIdle();
    await lab.kill('n3');
    await lab.client('shop').put('k', 12, { via: 'n1' });
    await lab.runFor(500);
    await lab.start('n3');
    const beforeRead = lab.trace.length;
    expect(story(model()).headline).toBe('n3 has a stale replica of {key}');
    await lab.client('bob').get('k', { via: 'n3' });
    await lab.whenIdle();
    expect(story(model())).toMatchObject({
      headline: 'A stale read of {key} returned D1 (10) and missed D2 (12)',
      causes: [
        'n3 went down.',
        'shop wrote D2 via n1.',
        'The write of D2 was acknowledged with W=1.',
        'bob read with R=1 from n3 and got D1.',
      ],
    });
    expect(lanesText(model()).n3).toBe(
      'D1 (10) write | D1 (10) down | D1 (10) up again | D2 (12) read repair | current',
    );
    expect(lanesText(select(lab.trace.atIndex(beforeRead), undefined)).n3).toMatch(/up again \| stale$/);
    await lab.close();
  });

  it('reports a read older than an earlier read, even if the newer write was never acknowledged', async () => {
    const { lab, model } = await open(QUIET);
    await lab.client('shop').put('k', 10, { via: 'n1' });
    await lab.whenIdle();
    await lab.partition([['n1']]);
    await lab.client('shop').put('k', 12, { via: 'n1' });
    await lab.heal('n1', 'n2');
    await lab.client('alice').get('k', { via: 'n1' });
    expect(model().staleRead).toBeUndefined();
    await lab.client('bob').get('k', { via: 'n3' });
    expect(story(model())).toMatchObject({
      detail: 'An earlier read had already returned D2, so the reads are not linearizable.',
      causes: expect.arrayContaining(['alice read D2.']),
    });
    await lab.close();
  });

  it('defaults to the key that has siblings, and is not recomputed after gossip or writes to other keys', async () => {
    const { lab, model } = await open({ nodes: 3 });
    for (const key of ['k', 'k', 'other']) await lab.put(key, 1);
    await lab.whenIdle();
    expect([pickKeyToShow(lab.trace.latest()), pickKeyToShow(lab.trace.latest(), 'other')]).toEqual(['k', 'k']);
    const before = model();
    await lab.put('other', 2);
    await lab.runFor(5000);
    expect(model()).toBe(before);
    await lab.close();
  });
});

describe('the replica lanes of the Versions view', () => {
  const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId);
  const onDisk = (records: readonly NodeRecords[]) =>
    Object.fromEntries(
      records.flatMap(({ node, replica, hints }) =>
        [{ owner: undefined, set: replica }, ...hints].flatMap(({ owner, set }) =>
          set === undefined ? [] : [[laneId(node, owner), set.siblings.map(({ dot }) => versionId(dot))]],
        ),
      ),
    );
  const drawn = (model: KeyModel) => {
    const { lanes, steps } = layoutLanes(model, 600);
    return Object.fromEntries(
      lanes.flatMap(({ id, segments }) => {
        const last = segments.at(-1);
        return last?.to === steps.length && last.holds.length > 0 ? [[id, last.holds]] : [];
      }),
    );
  };
  const MODES = [{}, { conflicts: 'last-write-wins' }, { consistency: 'cp' }, { tombstoneGraceMs: 1000 }] as const;

  it.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'match the stored records under faults (seed %i)',
    { tags: 'long' },
    async (seed) => {
      const { lab, model, select } = await open({ antiEntropyIntervalMs: 1000, ...MODES[seed % MODES.length] }, seed);
      const random = randomStream(seed, 'lanes');
      const pick = <T>(from: readonly T[]) => from[random.integer(0, from.length - 1)] as T;
      const isLive = (node: string) => lab.view('nodes').get(nodeId(node))?.state === 'live';
      const toggle = (node: string) => (isLive(node) ? lab.kill(node) : lab.start(node));
      const steps: readonly ((node: string) => Promise<unknown>)[] = [
        (via) => lab.client(pick(['a', 'b'])).put('k', random.integer(0, 99), { via }),
        (via) => lab.client(pick(['a', 'b'])).put('k', random.integer(0, 99), { via }),
        (via) => lab.client(pick(['a', 'b'])).get('k', { via }),
        (via) => lab.client('a').delete('k', { via }),
        toggle,
        async (node) => (isLive(node) ? undefined : lab.wipe(node)),
        (node) => lab.partition([[...new Set([node, pick(NODES)])]]),
        () => lab.heal(),
      ];
      const checked: { index: number; stored: object }[] = [];
      for (let i = 0; i < 50; i++) {
        await pick(steps)(pick(NODES));
        await lab.runFor(pick([300, 2000]));
        const { result } = await lab.inspect({ kind: 'Records', key: 'k', nodes: NODES });
        const stored = onDisk(result.nodes);
        expect(drawn(model()), `step ${i}`).toEqual(stored);
        expect(
          model().steps.filter(({ index }) => !Number.isFinite(index)),
          'every change has its event',
        ).toEqual([]);
        checked.push({ index: lab.trace.length, stored });
      }
      for (const { index, stored } of checked)
        expect(drawn(select(lab.trace.atIndex(index), undefined))).toEqual(stored);
      expect(new Set(checked.map(({ stored }) => JSON.stringify(stored))).size).toBeGreaterThan(3);
      await lab.close();
    },
  );

  it('match the disks under metrics-only load, once the stored records have been read from the nodes', async () => {
    const { lab, select } = await open({}, 1, 'k1');
    await lab.put('k1', 'traced');
    await lab.load({ keys: 1, prefix: 'k', durationMs: 100, reads: 0, clients: 2, trace: 'counts' });
    await lab.whenIdle();
    const { result, at } = await lab.inspect({ kind: 'Records', key: 'k1', nodes: NODES });
    expect(drawn(select(lab.trace.latest(), undefined))).not.toEqual(onDisk(result.nodes));
    expect(drawn(select(lab.trace.latest(), undefined, { records: result.nodes, at }))).toEqual(onDisk(result.nodes));
    await lab.close();
  });
});
