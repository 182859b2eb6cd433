import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { replicaStatus } from './key-summary';

/** Writes the same key on both sides of a partition, one second apart. */
async function writeAcrossPartition(conflicts: Settings['conflicts']) {
  const lab = await create({ nodes: 3, r: 1, w: 1, conflicts }, { seed: 1 });
  await lab.partition([['n1']]);
  await lab.put('k', 'earlier', { via: 'n1' });
  await lab.runFor(1000);
  await lab.put('k', 'later', { via: 'n2' });
  const { siblings, losing } = keyStateOf(lab.trace.latest(), 'k');
  await lab.close();
  return { siblings: siblings.map(({ label }) => label), losing: losing.map(({ label }) => label) };
}

describe('concurrent versions across a partition', () => {
  it('are siblings', async () => {
    expect(await writeAcrossPartition('siblings')).toEqual({ siblings: ['D1', 'D2'], losing: [] });
  });

  it('are split into a winner and losers under last-write-wins', async () => {
    expect(await writeAcrossPartition('last-write-wins')).toEqual({ siblings: ['D2'], losing: ['D1'] });
  });
});

describe('the status of a replica', () => {
  const open = async (settings: Partial<Pick<Settings, 'conflicts'>> = {}) => {
    const lab = await create({ nodes: 3, r: 1, w: 1, ...settings }, { seed: 1 });
    const statuses = () => {
      const summary = keyStateOf(lab.trace.latest(), 'k');
      return ['n1', 'n2', 'n3'].map((node) => replicaStatus(summary, nodeId(node)).status).join(' ');
    };
    return { lab, statuses };
  };

  it('is “stale” after a missed write, and “sibling” after a concurrent write', async () => {
    const { lab, statuses } = await open();
    expect(statuses()).toBe('empty empty empty');
    const { context = '' } = await lab.put('k', 'first');
    await lab.whenIdle();
    expect(statuses()).toBe('current current current');
    await lab.partition([['n1'], ['n2']]);
    await lab.put('k', 'left', { via: 'n1', context });
    expect(statuses()).toBe('current stale stale');
    await lab.put('k', 'right', { via: 'n2', context });
    expect(statuses()).toBe('sibling sibling stale');
    await lab.close();
  });

  it('is decided by timestamp under last-write-wins, even if a descendant has the older timestamp', async () => {
    const { lab, statuses } = await open({ conflicts: 'last-write-wins' });
    await lab.partition([['n1'], ['n2']]);
    await lab.setClock('n2', { offsetMs: -5000 });
    const { context = '' } = await lab.put('k', 'first', { via: 'n1' });
    await lab.put('k', 'descendant with a slow clock', { via: 'n2', context });
    expect(statuses()).toBe('current losing stale');
    await lab.close();
  });
});
