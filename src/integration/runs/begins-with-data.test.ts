// Tests clusters without a complete journal, whose runs start from a snapshot of the disks.
import { describe, expect, it } from 'vitest';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { branchOf } from '#simulator/lab/runs/branch.ts';
import { captureRun, parseRun, type Run, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import type { DiskSession } from '#store/storage/disk/disk.ts';
import { Sessions } from '../testing/sessions';

/** Returns a closed cluster in which one node is down and others hold hints for it. */
async function closedCluster(): Promise<Sessions> {
  const sessions = new Sessions();
  const lab = await sessions.create({}, 3);
  await lab.put('bytes', new Uint8Array([0, 255, 7]));
  await lab.kill('n2');
  for (let i = 0; i < 20; i++) await lab.put(`key ${i}`, i);
  await lab.close();
  return sessions;
}

const linesOf = (lab: Lab): readonly string[] => lab.events().map((event) => JSON.stringify(event));

async function expectSameFromFile(run: Run): Promise<void> {
  const text = serialiseRun(run);
  const again = await replay(parseRun(text));
  expect(await again.traceHash()).toBe(run.trace);
  await again.close();
}

describe('a recorded run that starts from a snapshot of the disks', () => {
  it.each([
    ['was never written', ({ journal }: Sessions) => journal.destroy()],
    [
      'is missing a file',
      async ({ journal }: Sessions) =>
        ((await journal.open()) as DiskSession).commit([{ kind: 'DeleteFile', store: 'wal', file: 1 }]),
    ],
  ])(
    'replays identically from a file, even after more reloads, when the journal %s',
    { tags: 'long' },
    async (_, lose) => {
      const sessions = await closedCluster();
      await lose(sessions);
      const second = await sessions.resume();
      expect((await second.get('key 3')).siblings).toEqual([3]);
      await expectSameFromFile(await captureRun(second));
      sessions.crash();
      const third = await sessions.resume();
      await third.start('n2');
      await third.whenIdle();
      const run = await captureRun(third);
      expect(run.sessions?.map(({ session }) => session)).toEqual([2, 3]);
      await expectSameFromFile(run);
      expect(() => encodeRunLink(run)).toThrow('share it as a file');
      await third.close();
    },
  );

  it('can be branched, also with different settings', async () => {
    const sessions = await closedCluster();
    await sessions.journal.destroy();
    const lab = await sessions.resume();
    await lab.put('k', 'one');
    const at = lab.now();
    await lab.put('k', 'two');
    const branch = await replay(await branchOf(lab, at));
    expect(linesOf(branch)).toEqual(linesOf(lab).slice(0, lab.trace.indexAfter(at)));
    const other = await replay(await branchOf(lab, lab.now(), { conflicts: 'last-write-wins' }));
    expect((await lab.get('k')).siblings).toEqual(['one', 'two']);
    expect((await other.get('k')).siblings).toEqual(['two']);
    expect((await other.get('key 3')).siblings).toEqual([3]);
    await Promise.all([lab.close(), branch.close(), other.close()]);
  });

  it('cannot be saved if the snapshot did not fit in storage, until the lab reopens with enough space', async () => {
    const sessions = await closedCluster();
    await sessions.journal.destroy();
    sessions.freeBytes = 1000;
    let lab = await sessions.resume();
    expect((await lab.get('key 3')).siblings).toEqual([3]);
    await expect(captureRun(lab)).rejects.toThrow('too little storage');
    await expect(branchOf(lab, lab.now())).rejects.toMatchObject({ code: 'run-goes-on' });
    await lab.close();
    sessions.freeBytes = 100_000_000;
    lab = await sessions.resume();
    await expectSameFromFile(await captureRun(lab));
    await lab.close();
  });

  it('is rejected if the snapshot in the file is corrupt', async () => {
    const sessions = await closedCluster();
    await sessions.journal.destroy();
    const lab = await sessions.resume();
    const text = serialiseRun(await captureRun(lab));
    await lab.close();
    expect(() => parseRun(text.replace(/"copy":"..../, '"copy":"?'))).toThrow(/must be base64/);
    const changed = parseRun(text.replace(/"copy":".{40}/, `"copy":"${'A'.repeat(40)}`));
    await expect(replay(changed)).rejects.toThrow('the initial disk image of n1 is damaged');
  });
});
