// Whole-cluster tests of tombstone purging (rule 28): when it happens, and whether deleted values can reappear.
// @module-tag long
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { eventsOf, holdersOf, violationsOf } from '../testing/queries';

const CONFIG: SettingsInput = { tombstoneGraceMs: 3000, antiEntropyIntervalMs: 1000 };

async function putAndDelete(lab: ObservableLab, key: string): Promise<void> {
  const { context = '' } = await lab.put(key, 'value');
  await lab.delete(key, { context });
}

describe('purging tombstones after all replicas confirm (rule 28)', () => {
  it('ignores a returning node’s handoff of a deleted value (swarm seeds 4887, 5434; rule 32)', async () => {
    const lab = await create({ ...CONFIG, nodes: 4 }, { seed: 32 });
    const { context = '' } = await lab.put('k', 'value');
    await lab.whenIdle();
    const [first = '', , away = ''] = preferenceListOf(lab.config, 'k');
    await lab.kill(away);
    await lab.delete('k', { context, via: first });
    await lab.removeNode(away);
    await lab.runFor(30_000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(3);
    await lab.start(away);
    await lab.runFor(10_000);
    expect(eventsOf(lab, 'KeyHandedOff')).toMatchObject([{ node: away, key: 'k' }]);
    expect(eventsOf(lab, 'NodeLeft')).toMatchObject([{ subject: away }]);
    expect((await lab.get('k')).siblings).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('purges a tombstone from all home replicas after the grace period, and from the first one last', async () => {
    const lab = await create(CONFIG, { seed: 28 });
    await putAndDelete(lab, 'k');
    await lab.runFor(2900);
    expect(lab.events({ kind: 'TombstoneReaped' })).toEqual([]);
    await lab.runFor(4000);
    const reaped = eventsOf(lab, 'TombstoneReaped');
    expect(reaped).toHaveLength(3);
    expect(reaped.every(({ because, dots }) => because === 'confirmed' && dots.length === 1)).toBe(true);
    expect(reaped.at(-1)?.node).toBe(preferenceListOf(lab.config, 'k')[0]);
    expect(holdersOf(lab, 'k')).toEqual([]);
    expect((await lab.get('k')).siblings).toEqual([]);
    await lab.runFor(20_000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(3);
    expect(eventsOf(lab, 'AntiEntropyEnded').filter((end) => end.repairedHere + end.repairedThere > 0)).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('waits indefinitely for a home replica that is down, and gives it the tombstone before purging', async () => {
    const lab = await create({ ...CONFIG, hintedHandoff: false }, { seed: 29 });
    const [, second] = preferenceListOf(lab.config, 'k');
    const { context = '' } = await lab.put('k', 'value');
    await lab.runFor(100);
    await lab.kill(second ?? '');
    await lab.delete('k', { context });
    await lab.runFor(60_000);
    expect(lab.events({ kind: 'TombstoneReaped' })).toEqual([]);
    await lab.start(second ?? '');
    await lab.runFor(40_000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(3);
    expect(lab.events({ kind: 'KeyResurrected' })).toEqual([]);
    expect(holdersOf(lab, 'k')).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('does not let an overdue hint that a fallback still holds resurrect the deleted value', async () => {
    const timing = { hintWindowMs: 3000, gossipIntervalMs: 20_000, suspectAfterMs: 60_000 };
    const lab = await create({ ...CONFIG, ...timing, r: 3, antiEntropy: false }, { seed: 4 });
    const [via = '', , third = ''] = preferenceListOf(lab.config, 'k');
    await lab.kill(third);
    const { context = '' } = await lab.put('k', 'value', { via });
    await lab.runFor(300);
    await lab.start(third);
    await lab.delete('k', { context, via });
    while (eventsOf(lab, 'TombstoneReaped').length < 3) await lab.runFor(100);
    expect(eventsOf(lab, 'HintStored')).toHaveLength(1);
    expect(eventsOf(lab, 'HintExpired')).toEqual([]);
    await lab.kill(third);
    expect((await lab.get('k', { via })).siblings).toEqual([]);
    await lab.runFor(1000);
    expect(lab.events({ kind: 'KeyResurrected' })).toEqual([]);
    expect(holdersOf(lab, 'k')).toEqual([]);
    await lab.close();
  });

  it('in cp mode, a replacement node’s version counter starts above that of the purged tombstone', async () => {
    const lab = await create({ ...CONFIG, consistency: 'cp' }, { seed: 28 });
    for (const value of ['a', 'b', 'c']) await lab.put('k', value);
    await lab.delete('k');
    await lab.runFor(10_000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(3);
    const newcomer = await lab.replaceNode(preferenceListOf(lab.config, 'k')[0] ?? '', {});
    await lab.runFor(20_000);
    expect((await lab.put('k', 'new', { via: newcomer })).outcome).toBe('ok');
    const minted = eventsOf(lab, 'VersionMinted');
    const deleted = minted.at(-2)?.dot.counter ?? 0;
    expect(deleted).toBe(4);
    expect(minted.at(-1)).toMatchObject({ node: newcomer });
    expect(minted.at(-1)?.dot.counter).toBeGreaterThan(deleted);
    await lab.close();
  });

  it('needs neither anti-entropy nor reads, because the confirmation request carries the tombstone', async () => {
    const lab = await create({ ...CONFIG, antiEntropy: false, readRepair: false, hintedHandoff: false }, { seed: 30 });
    const [, , third] = preferenceListOf(lab.config, 'k');
    const { context = '' } = await lab.put('k', 'value');
    await lab.runFor(100);
    await lab.kill(third ?? '');
    await lab.delete('k', { context });
    await lab.start(third ?? '');
    await lab.runFor(40_000);
    expect(eventsOf(lab, 'VersionStored').filter(({ cause }) => cause === 'reaping')).toMatchObject([{ node: third }]);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(3);
    expect(holdersOf(lab, 'k')).toEqual([]);
    await lab.close();
  });

  it('purges nothing if the tombstone has a live sibling or the key was written again', async () => {
    const lab = await create(CONFIG, { seed: 31 });
    await lab.put('beside', 'value');
    await lab.delete('beside'); // blind delete, so the value and the tombstone become siblings
    await putAndDelete(lab, 'again');
    await lab.put('again', 'value');
    await lab.runFor(20_000);
    expect(lab.events({ kind: 'TombstoneReaped' })).toEqual([]);
    expect((await lab.get('beside')).siblings).toEqual(['value']);
    expect((await lab.get('again')).siblings).toEqual(['value']);
    await lab.close();
  });

  it('keeps a value that is written between the confirmation and the purge', async () => {
    const lab = await create(CONFIG, { seed: 28 });
    await putAndDelete(lab, 'k');
    const purgeRequests = () => eventsOf(lab, 'MessageSent').filter(({ type }) => type === 'ReapTombstone');
    await lab.runFor(2900);
    while (purgeRequests().length === 0) await lab.runFor(2);

    for (const { id } of purgeRequests()) await lab.message(id, { delayMs: 60 });
    const [first = ''] = preferenceListOf(lab.config, 'k');
    expect(await lab.put('k', 'again', { via: first, w: 'all' })).toMatchObject({ outcome: 'ok' });
    await lab.runFor(200);

    expect(eventsOf(lab, 'NodeCrashed')).toEqual([]);
    expect(eventsOf(lab, 'TombstoneReaped')).toEqual([]);
    expect((await lab.get('k')).siblings).toEqual(['again']);
    await lab.close();
  });

  it('survives a restart of every node during the grace period', async () => {
    const lab = await create(CONFIG, { seed: 32 });
    await putAndDelete(lab, 'k');
    await lab.runFor(500);
    for (const { id } of lab.config.nodes) await lab.kill(id);
    for (const { id } of lab.config.nodes) await lab.start(id);
    await lab.runFor(15_000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(3);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it.each([
    { consistency: 'cp' },
    { consistency: 'ca' },
    { versioning: 'plain' },
    { clockLimit: 1 },
    { conflicts: 'last-write-wins' },
    { replication: 'primary-secondary' },
    { nodes: 1, n: 1, r: 1, w: 1 },
  ] as SettingsInput[])(
    'purges many tombstones, and values written to those keys afterwards are kept: %j',
    { tags: 'nightly' },
    async (config) => {
      const lab = await create({ ...CONFIG, ...config }, { seed: 33 });
      const keys = Array.from({ length: 60 }, (_, i) => `key ${i}`);
      for (const key of keys) await putAndDelete(lab, key);
      await lab.runFor(30_000);
      expect(keys.flatMap((key) => holdersOf(lab, key))).toEqual([]);
      for (const key of keys) await lab.put(key, 'again');
      await lab.runFor(20_000);
      for (const key of keys) expect((await lab.get(key)).siblings).toEqual(['again']);
      expect(lab.events({ kind: 'KeyResurrected' })).toEqual([]);
      expect(violationsOf(lab)).toEqual([]);
      await lab.close();
    },
  );

  it('still purges tombstones written before and after a ring change', async () => {
    const lab = await create(CONFIG, { seed: 37 });
    await putAndDelete(lab, 'before');
    await lab.addNode({});
    await lab.runFor(10_000);
    await putAndDelete(lab, 'after');
    await lab.runFor(30_000);
    for (const key of ['before', 'after']) expect(holdersOf(lab, key)).toEqual([]);
    expect(lab.events({ kind: 'KeyResurrected' })).toEqual([]);
    await lab.close();
  });

  it('completes despite message loss and duplication, without resurrecting values', async () => {
    const lab = await create({ ...CONFIG, link: { loss: 0.3, duplicate: 0.3 } }, { seed: 33 });
    const keys = Array.from({ length: 60 }, (_, i) => `key ${i}`);
    for (const key of keys) await putAndDelete(lab, key);
    await lab.runFor(60_000);
    // If a put's response was lost, the delete was blind and the value remains as a sibling of the tombstone.
    const left = keys.flatMap((key) => [...(lab.view('versions').get(key)?.holders.values() ?? [])]);
    expect(left.filter(({ hasValue }) => !hasValue)).toEqual([]);
    expect(left.length).toBeLessThan(30);
    expect(lab.events({ kind: 'KeyResurrected' })).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('sends a peer at most 16 confirmation requests per gossip interval when many tombstones are due', async () => {
    const lab = await create({ ...CONFIG, nodes: 3 }, { seed: 34 });
    await Promise.all(Array.from({ length: 100 }, (_, i) => putAndDelete(lab, `key ${i}`)));
    const from = lab.now();
    await lab.runFor(30_000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(300);
    const perInterval = new Map<string, number>();
    for (const event of eventsOf(lab, 'MessageSent')) {
      if (event.type !== 'ConfirmTombstone' || event.at < from) continue;
      const slot = `${event.node} ${event.to} ${Math.floor((event.at - from) / 1_000_000)}`;
      perInterval.set(slot, (perInterval.get(slot) ?? 0) + 1);
    }
    expect(Math.max(...perInterval.values())).toBeLessThanOrEqual(16);
    await lab.close();
  });
});

describe('grace-only purging (rule 28)', () => {
  const GRACE_ONLY: SettingsInput = { ...CONFIG, tombstoneReap: 'grace-only', hintedHandoff: false };

  it('resurrects a value from a node that was down beyond the grace period, and reports it', async () => {
    const lab = await create(GRACE_ONLY, { seed: 35 });
    const [, , third] = preferenceListOf(lab.config, 'k');
    const { context = '' } = await lab.put('k', 'value');
    await lab.runFor(100);
    await lab.kill(third ?? '');
    await lab.delete('k', { context });
    await lab.runFor(6000);
    expect(eventsOf(lab, 'TombstoneReaped')).toMatchObject([{ because: 'grace-only' }, { because: 'grace-only' }]);
    expect((await lab.get('k')).siblings).toEqual([]);
    await lab.start(third ?? '');
    await lab.runFor(30_000);
    expect(new Set(eventsOf(lab, 'KeyResurrected').map(({ node }) => node)).size).toBe(2);
    expect((await lab.get('k')).siblings).toEqual(['value']);
    await lab.close();
  });

  it("reports a resurrection in cp even when the tombstone's clock was truncated", async () => {
    const lab = await create({ ...GRACE_ONLY, consistency: 'cp', clockLimit: 1 }, { seed: 37 });
    const [first, second, third] = preferenceListOf(lab.config, 'k');
    const { context = '' } = await lab.put('k', 'value', { via: first ?? '' });
    await lab.runFor(100);
    await lab.kill(third ?? '');
    await lab.delete('k', { context, via: second ?? '' });
    await lab.runFor(6000);
    expect(eventsOf(lab, 'ClockTruncated').length).toBeGreaterThan(0);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(2);
    expect((await lab.get('k')).siblings).toEqual([]);
    await lab.start(third ?? '');
    await lab.runFor(30_000);
    expect((await lab.get('k')).siblings).toEqual(['value']);
    expect(new Set(eventsOf(lab, 'KeyResurrected').map(({ node }) => node)).size).toBe(2);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('reports a resurrection even if every node that purged the tombstone has restarted since', async () => {
    const lab = await create({ ...GRACE_ONLY, consistency: 'cp' }, { seed: 35 });
    const [first = '', second = '', third = ''] = preferenceListOf(lab.config, 'k');
    const { context = '' } = await lab.put('k', 'value', { via: first });
    await lab.runFor(100);
    await lab.kill(third);
    await lab.delete('k', { context, via: second });
    await lab.runFor(6000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(2);
    for (const node of [first, second]) {
      await lab.kill(node);
      await lab.start(node);
    }
    await lab.start(third);
    await lab.runFor(30_000);
    expect((await lab.get('k')).siblings).toEqual(['value']);
    expect(lab.events({ kind: 'KeyResurrected' })).toHaveLength(2);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('purges the tombstone from every home replica, without confirmations or a resurrection, if no node was down', async () => {
    const lab = await create(GRACE_ONLY, { seed: 36 });
    await putAndDelete(lab, 'k');
    await lab.runFor(20_000);
    expect(eventsOf(lab, 'TombstoneReaped')).toHaveLength(3);
    expect(holdersOf(lab, 'k')).toEqual([]);
    expect(lab.events({ kind: 'KeyResurrected' })).toEqual([]);
    expect(eventsOf(lab, 'MessageSent').filter(({ type }) => type === 'ConfirmTombstone')).toEqual([]);
    await lab.close();
  });
});
