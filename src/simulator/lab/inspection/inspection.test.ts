import { describe, expect, it } from 'vitest';
import { type LabTime, labTime, nodeId } from '#base/ids.ts';
import { unwrapValue } from '#store/protocol/value.ts';
import type { VersionSet } from '#store/protocol/versions/version-set.ts';
import { realClock } from '../../cluster/wall-clock';
import type { ObservableLab } from '../api/lab-api';
import { create } from '../node-lab';
import { branchOf } from '../runs/branch';
import { ReplayInspector } from './replay-inspector';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId);
const RECORDS = { kind: 'Records', key: 'cart', nodes: NODES } as const;
const valuesOf = (set: VersionSet | undefined) => set?.siblings.map(({ value }) => value && unwrapValue(value));

describe('lab inspection', () => {
  it('without anti-entropy, has Merkle trees that follow each write', async () => {
    await using lab = await create({ nodes: 3, antiEntropy: false, hintedHandoff: false });
    const differingPairs = async () =>
      (await lab.inspect({ kind: 'Merkle', changes: [], nodes: NODES.slice(0, 3) })).result.differingCount;
    await lab.put('cart', 'pen', { w: 3 });
    expect(await differingPairs()).toBe(0);

    await lab.partition([['n3']]);
    await lab.put('lamp', 'on', { via: 'n1' });
    expect([await differingPairs(), await differingPairs()]).toEqual([2, 2]);

    await lab.heal();
    await lab.repair('n1', 'n3');
    expect(await differingPairs()).toBe(0);
  });

  it('returns full values and hints, from running and from stopped nodes', async () => {
    const lab = await create({ memtableBytes: 1024 });
    const long = 'x'.repeat(2000);
    await lab.put('cart', 'old');
    const holders = (await lab.inspect(RECORDS)).result.nodes.filter(({ replica }) => replica !== undefined);
    const [dead = nodeId(''), ...others] = holders.map(({ node }) => node);
    expect(others).toHaveLength(2);
    await lab.kill(dead);
    await lab.put('cart', long, { context: (await lab.get('cart')).context ?? '' });
    const { nodes } = (await lab.inspect(RECORDS)).result;
    const replicaOn = (name: string) => valuesOf(nodes.find(({ node }) => node === name)?.replica);
    expect([dead, ...others].map(replicaOn)).toEqual([['old'], [long], [long]]);
    expect(nodes.flatMap(({ hints }) => hints.map(({ owner, set }) => [owner, valuesOf(set)]))).toEqual([
      [dead, [long]],
    ]);
    const { result } = await lab.inspect({ kind: 'Engine', node: dead, key: 'd/cart' });
    expect(JSON.stringify(result)).toContain('"preview":"old"');
    await lab.close();
  });

  it('returns the stored records as of any past time, in any query order, and can be cancelled', async () => {
    const lab = await create();
    await lab.put('cart', 'first');
    const early = await lab.inspect(RECORDS);
    await lab.runFor(3000);
    await lab.put('cart', 'second');
    const late = await lab.inspect(RECORDS);
    expect(late.result).not.toEqual(early.result);
    let nowMs = 0;
    const slowClock = { ...realClock, nowMs: () => (nowMs += 1) };
    const inspector = new ReplayInspector(await branchOf(lab, lab.now()), slowClock);
    expect(await inspector.inspect(RECORDS, labTime(3_000_000), () => true)).toBeUndefined();
    for (const { at, result } of [early, late, early]) {
      expect((await inspector.inspect(RECORDS, at, () => false))?.result).toEqual(result);
    }
    await lab.close();
  });

  /** Returns an inspector that has replayed up to `until`, and a count of the windows that it has run. */
  async function replayedAhead(lab: ObservableLab, until: LabTime) {
    const clock = { ...realClock, windows: 0, nowMs: () => clock.windows++ && 0 };
    const inspector = new ReplayInspector(await branchOf(lab, lab.now()), clock);
    await inspector.inspect(RECORDS, until, () => false);
    return { inspector, clock, windowsBefore: clock.windows };
  }

  it('goes on from where it stopped when the run has gained commands', async () => {
    await using lab = await create();
    await lab.put('cart', 'first');
    await lab.runFor(10_000);
    const { inspector, clock, windowsBefore } = await replayedAhead(lab, lab.now());

    await lab.put('cart', 'second');
    const { at, result } = await lab.inspect(RECORDS);
    inspector.load(await branchOf(lab, lab.now()));

    expect((await inspector.inspect(RECORDS, at, () => false))?.result).toEqual(result);
    expect(clock.windows - windowsBefore).toBeLessThan(windowsBefore / 4);
  });

  it('begins again if it has passed the instant of a new command', async () => {
    await using lab = await create();
    await lab.put('cart', 'first');
    await lab.runFor(10_000);
    const { inspector } = await replayedAhead(lab, labTime(lab.now() + 50_000));

    await lab.put('cart', 'second');
    await lab.runFor(100);
    const { at, result } = await lab.inspect(RECORDS);
    inspector.load(await branchOf(lab, lab.now()));

    const replayed = await inspector.inspect(RECORDS, at, () => false);
    expect(replayed?.result).toEqual(result);
    expect(replayed?.lastEvent).toEqual(lab.events().findLast(({ node }) => node !== 'lab'));
  });
});
