// Tests replaying a run in the browser: it uses separate workers and disks, reproduces the trace exactly and cleans up.
import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { listDatabases } from '#store/storage/indexeddb/list-databases.ts';
import { create } from '../node-lab';
import { captureRun, type Run } from '../runs/run-file';
import { openPageRun } from './page-run';
import { allocateRunDisks, removeOrphanedRunDisks } from './run-disks';

const runDisks = (): Promise<readonly string[]> => listDatabases('ringside/.run-');

async function aRun(): Promise<Run> {
  const lab = await create({}, { seed: 7 });
  await lab.put('k', 'before');
  await lab.kill('n3');
  await lab.partition([['n1', 'n2']]);
  await lab.put('k', 'after', { via: 'n5' });
  await lab.heal();
  await lab.start('n3');
  await lab.runFor(3000);
  const run = await captureRun(lab, 'a cut');
  await lab.close();
  return run;
}

describe('a run replayed in the browser', () => {
  it('reproduces the trace on workers, pauses at the end and deletes its disks on close', async () => {
    const run = await aRun();
    const seen: number[] = [];
    const [one, other] = await Promise.all([
      openPageRun(run, { onProgress: (at, until) => seen.push(at / until) }),
      openPageRun({ ...run, trace: '0'.repeat(64) }),
    ]);
    expect([one.isSame, other.isSame]).toEqual([true, false]);
    expect(one.lab.status()).toMatchObject({ transport: 'paused', executor: 'workers', now: run.until });
    expect(seen.at(-1)).toBe(1);
    expect(await runDisks()).toHaveLength(12); // two five-node clusters plus their journals
    await one.lab.play();
    expect((await one.lab.get('k')).outcome).toBe('ok');
    await Promise.all([one.close(), other.close()]);
    expect(await runDisks()).toEqual([]);
  });

  it('leaves no disks behind when cancelled', async () => {
    const canceller = new AbortController();
    const run = { ...(await aRun()), until: labTime(600_000_000) };
    const opening = openPageRun(run, { signal: canceller.signal, onProgress: () => canceller.abort() });
    await expect(opening).rejects.toMatchObject({ code: 'cancelled' });
    expect(await runDisks()).toEqual([]);
  });

  it('falls back to in-process nodes above the worker limit', async () => {
    const lab = await create({ nodes: 65 });
    await lab.put('k', 1);
    const played = await openPageRun(await captureRun(lab));
    expect([played.lab.executor, played.isSame]).toEqual(['in-process', true]);
    await Promise.all([lab.close(), played.close()]);
  });
});

describe('the temporary disks of replayed runs', () => {
  it('are removed only once the tab that created them has closed', async () => {
    const mine = await allocateRunDisks();
    const databases = [
      `ringside/${mine.name}/n1`,
      'ringside/.run-77/n1',
      'ringside/.run-77/n1/aside',
      'ringside/kept/n1',
    ];
    for (const name of databases) await createDatabase(name);
    await removeOrphanedRunDisks();
    const left = await listDatabases('ringside/');
    expect(databases.filter((name) => left.includes(name))).toEqual([databases[0], databases[3]]);
    await mine.leave();
    indexedDB.deleteDatabase('ringside/kept/n1');
  });
});

const createDatabase = (name: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open(name);
    request.onerror = () => reject(request.error);
    request.onsuccess = () => {
      request.result.close();
      resolve();
    };
  });
