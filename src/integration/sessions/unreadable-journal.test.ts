// A journal that cannot be read is left alone, with all of the cluster's disks, and a Simulation runs in its place.
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { CLUSTER_PAGE, HEAD_KEY, SNAPSHOT_PAGE } from '#simulator/cluster/conductor/journal/journal.ts';
import type { DiskWrite } from '#store/storage/disk/disk.ts';
import { wholeCopyOf } from '#store/storage/import-export/disk-copy.ts';
import { Sessions } from '../testing/sessions';

const chunkOf = (file: number, chunk: number, text: string): DiskWrite => ({
  kind: 'PutChunk',
  store: 'manifest',
  file,
  chunk,
  value: utf8(text),
});

const DAMAGE: Record<string, DiskWrite> = {
  'a later format': chunkOf(CLUSTER_PAGE, 0, '{"format":3}'),
  'settings that are followed by another chunk': chunkOf(CLUSTER_PAGE, 1, 'more'),
  'settings that lack a chunk': chunkOf(CLUSTER_PAGE, 2, 'more'),
  'a snapshot of another form': chunkOf(SNAPSHOT_PAGE, 0, '{"hosts":7}'),
  'a snapshot that lacks a chunk': chunkOf(SNAPSHOT_PAGE, 2, 'more'),
  'a head record that is not JSON': { kind: 'PutMeta', name: HEAD_KEY, value: utf8('?') },
};

it.each(Object.entries(DAMAGE))('a journal with %s stays until a new cluster replaces it', async (_what, damage) => {
  const sessions = new Sessions();
  const stored = () => [sessions.journal, ...sessions.disks.values()].map(wholeCopyOf);
  await (await sessions.create({ nodes: 3 }, 9)).put('cart', 'pen');
  sessions.crash();
  await (await sessions.journal.open()).commit([damage]);
  const before = stored();

  const standIn = await sessions.resume();
  await standIn.put('cart', 'ink');
  await standIn.close();
  expect(standIn.executor).toBe('in-process');
  expect(standIn.opened.standInReason).toContain('cannot be read');
  expect(stored()).toEqual(before);

  await (await sessions.create({ nodes: 4 })).put('shelf', 'ink');
  sessions.crash();
  expect((await (await sessions.resume()).get('shelf')).siblings).toEqual(['ink']);
});

it('an unreadable record of the first release starts no journal on its disks', async () => {
  const sessions = new Sessions();
  await (await sessions.create({ nodes: 3 })).put('cart', 'pen');
  sessions.crash();
  await sessions.journal.destroy();
  const before = [...sessions.disks.values()].map(wholeCopyOf);

  const standIn = await sessions.resume(undefined, undefined, true);
  expect(standIn.opened.standInReason).toContain('local storage');
  expect([...sessions.disks.values()].map(wholeCopyOf)).toEqual(before);
  expect(wholeCopyOf(sessions.journal)).toEqual([]);
});
