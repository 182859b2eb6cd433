// A broken invariant must stop one node visibly and leave its data alone. A user's mistake must not break one.
import { afterEach, expect, it, vi } from 'vitest';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { CompactionJob } from '#store/storage/compaction/compaction-job.ts';
import { eventsOf } from '../testing/queries';

afterEach(() => vi.restoreAllMocks());

it('a compaction that loses entries crashes the node before it deletes its inputs (rule 36)', {
  tags: 'long',
}, async () => {
  const lab = await create({ nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 256 }, { seed: 7 });
  const job = CompactionJob.prototype as unknown as { writeEntry(): void };
  const bug = vi.spyOn(job, 'writeEntry').mockImplementation(() => {});

  // Keys in a scattered order make the tables overlap, so that they must be merged.
  const acknowledged: string[] = [];
  for (let i = 0; i < 100 && eventsOf(lab, 'NodeCrashed').length === 0; i++) {
    const key = `key ${(i * 37) % 100}`;
    if ((await lab.put(key, key)).outcome === 'ok') acknowledged.push(key);
  }

  expect(eventsOf(lab, 'NodeCrashed')).toMatchObject([
    { subject: 'n1', reason: expect.stringMatching(/a compaction must write every entry.*rule 36.*seed 7/) },
  ]);

  bug.mockRestore();
  await lab.start('n1');

  expect(acknowledged.length).toBeGreaterThan(4);
  for (const key of acknowledged) expect((await lab.get(key)).siblings).toEqual([key]);
  await lab.close();
});

it('a context in a hand-edited run may name an actor twice, and covers its higher counter (rule 9)', async () => {
  const lab = await create({ nodes: 1, n: 1, r: 1, w: 1 });
  for (const value of ['first', 'second', 'third']) await lab.put('k', value);
  const run = await captureRun(lab);

  const context = [2, 1].map((counter) => ({ actor: 'n1', counter, timeMs: 0 }));
  const file = JSON.parse(serialiseRun({ ...run, trace: undefined }), (_name, value) =>
    value?.op === 'put' && JSON.stringify(value).includes('third') ? { ...value, context } : value,
  );
  const edited = await replay(parseRun(JSON.stringify(file)));

  expect(eventsOf(edited, 'NodeCrashed')).toEqual([]);
  expect(eventsOf(edited, 'VersionStored').at(-1)?.siblings).toMatchObject([{ dot: { actor: 'n1', counter: 3 } }]);
  await Promise.all([lab.close(), edited.close()]);
});
