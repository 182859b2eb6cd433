// Rule 31: a wiped or restored disk lacks later writes. A key that was deleted and purged meanwhile stays deleted as
// long as a home replica remembers the purge.
// @module-tag long
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { eventsOf, extendedPreferenceList, holdersOf, violationsOf } from '../testing/queries';

const CONFIG: SettingsInput = { nodes: 3, tombstoneGraceMs: 3000, antiEntropyIntervalMs: 1000 };

/** Deletes and purges `k` on every node, and returns an export of n1's disk from before the delete. */
async function deletedSinceTheExport(config: SettingsInput) {
  const lab = await create({ ...CONFIG, ...config }, { seed: 31 });
  const { context = '' } = await lab.put('k', 'value');
  await lab.put('kept', 'value');
  await lab.whenIdle();
  const zip = await lab.exportDisk('n1');
  expect((await lab.delete('k', { context })).outcome).toBe('ok');
  await lab.runFor(30_000);
  expect(lab.events({ kind: 'TombstoneReaped' })).toHaveLength(config.n ?? 3);
  return { lab, zip };
}

async function restoreDisk(lab: ObservableLab, node: string, zip: Uint8Array): Promise<void> {
  await lab.kill(node);
  await lab.importDisk(node, zip);
  await lab.start(node);
}

describe('restoring an export from before a key was deleted and purged (rule 31)', () => {
  it.each([
    {},
    { antiEntropy: false },
    { readRepair: false },
    { consistency: 'cp' },
    { consistency: 'ca' },
    { versioning: 'plain' },
    { conflicts: 'last-write-wins' },
    { conflicts: 'merge' },
  ] as SettingsInput[])('does not resurrect the key: %j', async (config) => {
    const { lab, zip } = await deletedSinceTheExport(config);
    await restoreDisk(lab, 'n1', zip);
    for (const via of ['n2', 'n3', 'n1']) {
      const read = await lab.get('k', { via });
      if (read.outcome === 'ok') expect(read.siblings).toEqual([]);
      await lab.runFor(config.consistency === 'cp' ? 10_000 : 100);
    }
    await lab.runFor(40_000);
    expect((await lab.get('k', { via: 'n1' })).siblings).toEqual([]);
    expect((await lab.get('kept', { via: 'n1' })).siblings).toEqual(['value']);
    expect(holdersOf(lab, 'k')).toEqual([]); // the restored key was purged again
    await lab.whenIdle();
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('does not resurrect the key after all other nodes have restarted', async () => {
    const { lab, zip } = await deletedSinceTheExport({});
    for (const node of ['n2', 'n3']) await lab.kill(node);
    for (const node of ['n2', 'n3']) await lab.start(node);
    await restoreDisk(lab, 'n1', zip);
    expect((await lab.get('k', { via: 'n1' })).siblings).toEqual([]);
    await lab.runFor(40_000);
    expect(holdersOf(lab, 'k')).toEqual([]);
    await lab.close();
  });

  it('does not resurrect the old value as a sibling of a newer write', async () => {
    const { lab, zip } = await deletedSinceTheExport({});
    await lab.put('k', 'new', { via: 'n2' });
    await lab.whenIdle();
    await restoreDisk(lab, 'n1', zip);
    expect((await lab.get('k', { via: 'n1' })).siblings).toEqual(['new']);
    await lab.runFor(20_000);
    for (const via of ['n1', 'n2', 'n3']) expect((await lab.get('k', { via })).siblings).toEqual(['new']);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('does not resurrect the key when the other nodes are restored from later exports', async () => {
    const { lab, zip } = await deletedSinceTheExport({});
    const later = [await lab.exportDisk('n2'), await lab.exportDisk('n3')] as const;
    await restoreDisk(lab, 'n1', zip);
    await restoreDisk(lab, 'n2', later[0]);
    await restoreDisk(lab, 'n3', later[1]);
    await lab.runFor(40_000);
    expect((await lab.get('k')).siblings).toEqual([]);
    expect((await lab.get('kept')).siblings).toEqual(['value']);
    await lab.close();
  });

  it('in cp mode without anti-entropy, does not pass the value on to a replica that is wiped later', async () => {
    const { lab, zip } = await deletedSinceTheExport({ consistency: 'cp', antiEntropy: false });
    await restoreDisk(lab, 'n1', zip);
    await lab.runFor(20_000);
    await lab.wipe('n2');
    await lab.runFor(20_000);

    await lab.partition([['n3']]); // only n3 remembers the first purge
    expect(await lab.get('k', { via: 'n1' })).toMatchObject({ outcome: 'ok', siblings: [] });
    expect((await lab.get('kept', { via: 'n1' })).siblings).toEqual(['value']);
    await lab.close();
  });

  it('in cp mode, a wiped node does not keep the value that it copies from the restored one', async () => {
    const config = { consistency: 'cp', antiEntropy: false, nodes: 5, n: 5, r: 3, w: 3 } as const;
    const { lab, zip } = await deletedSinceTheExport(config);
    await lab.wipe('n2');
    await lab.runFor(1500);
    await restoreDisk(lab, 'n1', zip);
    await lab.runFor(40_000);

    const copied = eventsOf(lab, 'VersionStored').filter(({ node, cause }) => node === 'n2' && cause === 'rebuilt');
    expect(copied.some(({ key, siblings }) => key === 'k' && siblings[0]?.value !== undefined)).toBe(true);
    expect(holdersOf(lab, 'k')).toEqual([]);
    await lab.close();
  });

  it('in cp mode, does not let the deleted value override a new write through the restored node', async () => {
    const { lab, zip } = await deletedSinceTheExport({ consistency: 'cp' });
    await restoreDisk(lab, 'n1', zip);
    await lab.runFor(20_000);
    expect((await lab.put('k', 'new', { via: 'n1' })).outcome).toBe('ok');
    for (const via of ['n1', 'n2', 'n3']) expect((await lab.get('k', { via })).siblings).toEqual(['new']);
    await lab.whenIdle();
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });
});

describe('a whole cluster restored from exports (rule 31)', () => {
  it.each([
    { nodes: 3, changed: false },
    { nodes: 5, changed: false },
    { nodes: 4, changed: true },
  ])('can still change its ring: %j', async ({ nodes, changed }) => {
    const lab = await create({ nodes }, { seed: 31 });
    await lab.put('k', 'value');
    if (changed) await lab.replaceNode('n2');
    await lab.whenIdle();
    await lab.runFor(changed ? 20_000 : 0);
    const names = lab.view('ring').members.map(({ id }) => id);
    expect(names.includes('n2' as never)).toBe(!changed);
    const before = lab.events({ kind: 'RangesReceived' }).length;
    const zips = new Map<string, Uint8Array>();
    for (const name of names) zips.set(name, await lab.exportDisk(name));
    for (const name of names) await lab.kill(name);
    for (const name of names) await lab.importDisk(name, zips.get(name) ?? new Uint8Array(0));
    for (const name of names) await lab.start(name);
    const added = await lab.addNode({});
    await lab.runFor(20_000);
    expect(lab.events({ kind: 'RangesReceived' }).slice(before)).toMatchObject([{ node: added }]);
    expect(lab.view('ring').members.map(({ id }) => id)).toEqual([...names, added]);
    expect((await lab.get('k', { via: added })).siblings).toEqual(['value']);
    await lab.close();
  });
});

describe('a wiped node (rule 31)', () => {
  it('restarts with a higher incarnation and a new actor ID, so its next write is a sibling of its earlier one', async () => {
    const lab = await create({}, { seed: 31 });
    const [first] = extendedPreferenceList(lab, 'k');
    await lab.put('k', 'one', { via: first });
    const before = lab.view('nodes').get(first)?.incarnation ?? 0;
    await lab.wipe(first);
    const put = await lab.put('k', 'two', { via: first });
    await lab.runFor(3000);
    const read = await lab.get('k');
    expect(put.outcome).toBe('ok');
    expect([...(read.siblings ?? [])].sort()).toEqual(['one', 'two']);
    const after = lab.view('nodes').get(first)?.incarnation ?? 0;
    expect(after).toBeGreaterThan(before);
    expect(eventsOf(lab, 'VersionMinted').map(({ dot }) => dot.actor)).toEqual([first, `${first}~${after}`]);
    await lab.close();
  });
});
