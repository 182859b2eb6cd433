import { describe, expect, it } from 'vitest';
import type { RequestId } from '#base/ids.ts';
import { nodeId } from '#base/ids.ts';
import type { NodeRecords } from '#simulator/lab/inspection/queries.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { whyKey, whyRequest } from '#simulator/trace/why/why.ts';
import { answerLines } from '#simulator/trace/why/why-text.ts';
import { vectorClockText } from '../../format/values';
import { hasMisleadingClockOrder } from '../../selectors/clock-order';
import { keyHeadline } from './headline';
import { type KeyModel, keyModelOf } from './key-model';
import { compareVersions, pickPairToCompare } from './relation';
import { describeFate, shownClock } from './version-text';

const QUIET = { nodes: 3, hintedHandoff: false, antiEntropy: false, readRepair: false } as const;

async function open(config: Parameters<typeof create>[0], seed = 1, key = 'k') {
  const lab = await create(config, { seed });
  const cache = {};
  const select = (view: ClusterView, request: RequestId | undefined, stored?: Parameters<typeof keyModelOf>[2]) =>
    keyModelOf({ view, settings: lab.config, selection: { request } }, key, stored, cache);
  const model = () => select(lab.trace.latest(), undefined);
  const rows = () => {
    const read = model().staleRead?.request.request;
    const answer = read ? whyRequest(lab.trace, read) : whyKey(lab.trace, key, undefined, true);
    return answer && answerLines(answer).join('\n');
  };
  return { lab, select, model, rows };
}

function clocksOf(model: KeyModel) {
  const versions = [...model.key.versions.values()];
  return versions.map((version) => shownClock(version, model, hasMisleadingClockOrder(versions)));
}

/** Returns the Versions view's headline, and how the two compared versions relate. */
function story(model: KeyModel) {
  const pair = pickPairToCompare(model);
  const relation = pair && compareVersions(pair, model);
  return { ...keyHeadline(model), relation };
}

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

  it('explains siblings by the partition and the two concurrent writes', async () => {
    const { lab, model, rows } = await open({ ...QUIET, w: 1 });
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
    });
    expect(rows()).toMatch(/n3 .*Missed D2 .*cut off from n1[\s\S]*of D3 .* on n3, W=1, without having seen D2/);
    await lab.close();
  });

  it('uses dots to show that two versions are concurrent although one clock looks newer', async () => {
    const { lab, model, rows } = await open(QUIET);
    for (const value of ['a', 'b']) await lab.put('k', value, { via: 'n1' });
    const { relation } = story(model());
    expect(relation).toMatchObject({ kind: 'dots', rows: [{ actor: 'n1', left: 0, right: 0 }] }); // the contexts
    expect(rows()).toMatch(/of D2 .* on n1, W=2, without a context/);
    await lab.close();
  });

  it('names the slow wall clock that made a later write lose', async () => {
    const { lab, model, rows } = await open({ ...QUIET, conflicts: 'last-write-wins' });
    await lab.setClock('n2', { offsetMs: -2000 });
    await lab.client('phone').put('k', 'first', { via: 'n1' });
    await lab.whenIdle();
    await lab.client('phone').put('k', 'second', { via: 'n2' });
    expect(story(model())).toMatchObject({
      headline: 'Last-write-wins discarded D2 of {key}',
      relation: { kind: 'timestamps', explanation: expect.stringContaining('D2 descends from D1, but') },
    });
    expect(rows()).toMatch(/n2 .*Discarded D2 in favour of D1[\s\S]*n2’s clock was 2 s behind/);

    await lab.client('phone').put('k', 'third', { via: 'n1', w: 3 });
    expect(story(model()).detail).toMatch(/^Written by phone via n1 with the timestamp [\d.]+ s\./);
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
    const { lab, model, rows } = await open(QUIET);
    for (const value of ['pen', 'ink']) await lab.client('phone').put('k', value, { via: 'n1', w: 3 });
    expect(story(model()).detail).toBe('Written by phone via n1 with the clock [n1:2], replacing D1 [n1:1].');
    for (const node of ['n1', 'n2', 'n3']) await lab.wipe(node);
    const lost = 'D2 is lost: no node in the ring has a copy.';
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
    });
    expect(rows()).toMatch(/Stored “ink”.*Disk wiped[\s\S]*It is lost/);
    await lab.close();
  });

  it('attributes a false sibling to clock truncation (rule 14)', async () => {
    const { lab, model, rows } = await open({ ...QUIET, r: 3, clockLimit: 1, readRepair: true });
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
    });
    expect(rows()).toMatch(/Truncated the key’s clock/);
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
      ({ clock, dot, isShared }) => `[${vectorClockText(clock)}] ${dot ? `+ ${versionId(dot)}` : isShared && 'shared'}`,
    );
    expect(shown.slice(1)).toEqual(clocks);
    expect(story(model()).relation?.explanation).toMatch(explanation);
    await lab.close();
  });

  it('does not call siblings concurrent above the one plain clock that they share', async () => {
    const { lab, model } = await open({ ...QUIET, versioning: 'plain' });
    for (const client of ['phone', 'laptop']) await lab.client(client).put('k', client, { via: 'n1' });
    await lab.whenIdle();
    expect(story(model()).headline).toBe('{key} has 2 siblings, stored under one shared clock');
    await lab.close();
  });

  it('reports a resurrection although the value returns with a sibling', async () => {
    const { lab, model } = await open({
      ...QUIET,
      readRepair: true,
      tombstoneReap: 'grace-only',
      tombstoneGraceMs: 100,
    });
    for (const client of ['phone', 'laptop']) await lab.client(client).put('k', client, { w: 3 });
    await lab.kill('n3');
    await lab.client('laptop').delete('k');
    await lab.runFor(10_000);
    await lab.start('n3');
    await lab.runFor(1000);
    expect(story(model()).headline).toBe('A deleted value of {key} is back');
    await lab.close();
  });

  it('does not call the replicas stale that have purged a tombstone', async () => {
    const { lab, model } = await open({ ...QUIET, tombstoneReap: 'grace-only', tombstoneGraceMs: 100 });
    await lab.client('phone').put('k', 'pen', { w: 3 });
    await lab.kill('n3');
    await lab.client('phone').delete('k');
    await lab.runFor(10_000);
    expect(story(model()).headline).toBe('A deleted value of {key} has outlived its tombstone');
    await lab.close();
  });

  it('marks a stale replica and a stale read', async () => {
    const { lab, model, rows } = await open({ ...QUIET, r: 1, w: 1, readRepair: true });
    await lab.client('shop').put('k', 10, { via: 'n1' });
    await lab.whenIdle();
    await lab.kill('n3');
    await lab.client('shop').put('k', 12, { via: 'n1' });
    await lab.runFor(500);
    await lab.start('n3');
    expect(story(model()).headline).toBe('n3 has a stale replica of {key}');
    await lab.client('bob').get('k', { via: 'n3' });
    await lab.whenIdle();
    expect(story(model())).toMatchObject({
      headline: 'A stale read of {key} returned D1 (10) and missed D2 (12)',
    });
    expect(rows()).toMatch(/R \+ W ≤ N[\s\S]*n3 .*“10” after .*Missed “12” .*\(down\)/);
    await lab.close();
  });

  it('reports a read older than an earlier read, even if the newer write was never acknowledged', async () => {
    const { lab, model, rows } = await open(QUIET);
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
    });
    expect(rows()).toMatch(/missed “12”, which an earlier get had returned[\s\S]*after get r3 at /);
    await lab.close();
  });

  it('is not recomputed after gossip or writes to other keys', async () => {
    const { lab, model } = await open({ nodes: 3 });
    for (const key of ['k', 'k', 'other']) await lab.put(key, 1);
    await lab.whenIdle();
    const before = model();
    await lab.put('other', 2);
    await lab.runFor(5000);
    expect(model()).toBe(before);
    await lab.close();
  });
});

describe('the replicas in the Versions view', () => {
  const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId);
  const onDisk = (records: readonly NodeRecords[]) =>
    Object.fromEntries(
      records.flatMap(({ node, replica }) =>
        replica ? [[node, replica.siblings.map(({ dot }) => versionId(dot))]] : [],
      ),
    );
  const drawn = ({ key }: KeyModel) => Object.fromEntries([...key.holders].map(([node, { holds }]) => [node, holds]));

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
