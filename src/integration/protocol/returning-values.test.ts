// Tests that deleted values do not reappear unnoticed when nodes leave, restart or return (rules 28, 32).
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { eventsOf, holdersOf } from '../testing/queries';

async function deleteAll(lab: ObservableLab, keys: readonly string[]): Promise<void> {
  for (const key of keys) await lab.delete(key, { context: (await lab.get(key)).context ?? '' });
}

const SINGLE = { n: 1, r: 1, w: 1, tombstoneGraceMs: 1000 };

describe('with grace-only purging (rule 28)', () => {
  it('a leaving node keeps a tombstone until it has handed it off', async () => {
    const lab = await create({ ...SINGLE, nodes: 3, tombstoneReap: 'grace-only', hintedHandoff: false }, { seed: 1 });
    const keys = Array.from({ length: 30 }, (_, i) => `k${i}`);
    for (const key of keys) await lab.put(key, 'old');
    const moving = keys.filter((key) => preferenceListOf(lab.config, key)[0] === 'n3');
    await lab.kill('n2'); // stalls n3's removal; n1 still receives its share of n3's keys
    await lab.removeNode('n3');
    await lab.runFor(1000);
    expect(moving.filter((key) => holdersOf(lab, key).includes('n1'))).not.toEqual([]);
    await lab.cut('n3', 'n1', { oneWay: true });
    await deleteAll(lab, moving);
    await lab.runFor(10_000);
    await lab.heal();
    await lab.start('n2');
    await lab.runFor(30_000);
    expect(eventsOf(lab, 'NodeLeft')).toHaveLength(1);
    for (const key of moving) expect((await lab.get(key)).siblings).toEqual([]);
  });

  it('each node that purged a tombstone reports the value’s resurrection once, even after a restart', async () => {
    const config = { nodes: 3, tombstoneReap: 'grace-only', tombstoneGraceMs: 1000 } as const;
    const lab = await create(config, { seed: 1 });
    await lab.put('k', 'old', { w: 'all' });
    await lab.kill('n3');
    await deleteAll(lab, ['k']);
    await lab.runFor(10_000);
    await lab.kill('n1');
    await lab.start('n1');
    await lab.start('n3');
    await lab.runFor(10_000);
    expect((await lab.get('k', { r: 'all' })).siblings).toEqual(['old']);
    await lab.runFor(1000);
    expect(
      eventsOf(lab, 'KeyResurrected')
        .map(({ node, key }) => `${node} ${key}`)
        .toSorted(),
    ).toEqual(['n1 k', 'n2 k']);
  });
});

describe('with confirmed purging, a node that was removed while down resurrects no values (rule 28)', {
  tags: 'long',
}, () => {
  it('even if more tombstones were purged than the other nodes can remember', async () => {
    const config = { nodes: 3, n: 2, r: 1, w: 2, tombstoneGraceMs: 1000, antiEntropy: false };
    const lab = await create(config, { seed: 1 });
    const keys = Array.from({ length: 4300 }, (_, i) => `k${i}`);
    const oldest = keys.slice(0, 50);
    for (const key of oldest) await lab.put(key, 'old');
    await lab.kill('n3');
    await lab.removeNode('n3');
    await lab.runFor(20_000);
    await deleteAll(lab, oldest);
    await lab.runFor(20_000);
    for (const key of keys.slice(oldest.length)) await lab.delete(key);
    await lab.runFor(200_000);
    expect(eventsOf(lab, 'TombstoneReaped').filter(({ node }) => node === 'n1').length).toBeGreaterThanOrEqual(
      keys.length,
    );
    await lab.start('n3');
    await lab.runFor(20_000);
    for (const key of oldest) expect((await lab.get(key)).siblings).toEqual([]);
    expect(eventsOf(lab, 'CopiesLeftBehind')).toMatchObject([{ node: 'n3', reasonData: { code: 'removal-expired' } }]);
    expect(eventsOf(lab, 'NodeLeft')).toMatchObject([{ subject: 'n3' }]);
  });

  it('even if the owners that purged the tombstones have since been replaced', async () => {
    const lab = await create({ ...SINGLE, nodes: 2 }, { seed: 1 });
    const keys = Array.from({ length: 10 }, (_, i) => `k${i}`);
    for (const key of keys) await lab.put(key, 'old');
    await lab.addNode();
    await lab.whenIdle();
    await lab.removeNode('n2');
    while (lab.view('ring').changes.length < 2) await lab.runFor(10);
    await lab.kill('n2'); // dies before it can hand off its keys
    await deleteAll(lab, keys);
    await lab.runFor(20_000);
    for (const node of ['n1', 'n3']) await lab.replaceNode(node);
    await lab.runFor(20_000);
    await lab.start('n2');
    await lab.runFor(20_000);
    expect(eventsOf(lab, 'NodeLeft')).toHaveLength(3);
    for (const key of keys) expect((await lab.get(key)).siblings).toEqual([]);
  });

  it('even on a new owner that joined after the purge, while the other owner stayed (swarm seed 8301429)', async () => {
    const config = { nodes: 3, n: 2, r: 1, w: 2, tombstoneGraceMs: 1000, antiEntropy: false, readRepair: false };
    const lab = await create(config, { seed: 1 });
    const keys = Array.from({ length: 10 }, (_, i) => `k${i}`);
    for (const key of keys) await lab.put(key, 'old');
    await lab.kill('n3');
    await lab.removeNode('n3');
    await lab.runFor(20_000);
    await deleteAll(lab, keys);
    await lab.runFor(20_000);
    await lab.addNode();
    await lab.runFor(20_000);
    await lab.start('n3');
    await lab.runFor(20_000);
    expect(eventsOf(lab, 'NodeLeft')).toMatchObject([{ subject: 'n3' }]);
    for (const key of keys) expect((await lab.get(key, { via: 'n4' })).siblings).toEqual([]);
  });
});
