// Tests that a branch matches its parent up to the branch point, and beyond it until their commands differ.
import { beforeAll, describe, expect, it } from 'vitest';
import { type LabTime, labTime } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import type { Lab, ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { branchOf, describeUnappliedChanges, matchesParent } from '#simulator/lab/runs/branch.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';
import { Sessions } from '../testing/sessions';

const MOMENTS = 20;

const linesOf = (lab: Lab): readonly string[] => lab.events().map((event) => JSON.stringify(event));

describe('a branch of a run with faults', () => {
  let parent: ObservableLab;
  let lines: readonly string[];
  beforeAll(async () => {
    parent = await create({ antiEntropyIntervalMs: 1000 }, { seed: 3 });
    await playRandomHistory(parent, 3, PRESETS.faults);
    lines = linesOf(parent);
    return () => parent.close();
  });

  /**
   * Returns the time of the parent's next command after `at`, or the end of its run. A branch must match it until then.
   */
  const nextCommandTime = (at: LabTime): number =>
    parent.commandLog().find((logged) => logged.at > at)?.at ?? parent.now();

  const random = randomStream(1, 'moments');
  const shares = Array.from({ length: MOMENTS }, () => random.integer(0, 1_000_000) / 1_000_000);
  it.each(shares)(
    'matches the parent’s trace up to the parent’s next command, when forked at fraction %d of the run',
    { tags: 'long' },
    async (share) => {
      const at = labTime(Math.floor(share * (parent.now() - 1)));
      const branch = await replay(await branchOf(parent, at));
      const end = nextCommandTime(at);
      await branch.runFor((end - branch.now()) / 1000);
      const same = lines.slice(0, parent.trace.indexAfter(labTime(end - 1)));
      expect(linesOf(branch)).toEqual(same);
      await branch.close();
    },
  );
});

describe('a branch of a resumed cluster', () => {
  it('cannot be created if the journal holds an invalid command', async () => {
    const sessions = new Sessions();
    const first = await sessions.create();
    await first.put('k', new Uint8Array([1, 2]));
    await first.close();
    const disk = await sessions.journal.open();
    const [log] = await disk.listFiles('wal');
    const value = new TextEncoder().encode('{"at":1,"command":{"kind":"Kill"}}\n');
    await disk.commit([{ kind: 'PutChunk', store: 'wal', file: 1, chunk: log?.nextChunk ?? 0, value }]);
    const lab = await sessions.resume();
    await expect(branchOf(lab, lab.now())).rejects.toThrow('command 2 of session 1');
    await lab.close();
  });

  it('matches the parent’s trace up to any fork point, even before a reload, and can be branched again', {
    tags: 'long',
  }, async () => {
    const sessions = new Sessions();
    const first = await sessions.create({}, 5);
    await first.put('k', 'one');
    await first.kill('n2');
    await first.runFor(7000);
    await first.close();
    const second = await sessions.resume();
    await second.put('k', 'two');
    await second.start('n2');
    await second.runFor(3000);
    await second.close();
    const lab = await sessions.resume();
    await lab.put('k', 'three');
    await lab.runFor(4000);

    const moments = [1_000_000, second.trace.beginsAt + 20_000, lab.trace.beginsAt + 50_000, lab.now()].map(labTime);
    for (const [i, parent] of [first, second, lab, lab].entries()) {
      const at = moments[i] as LabTime;
      const branch = await replay(await branchOf(lab, at));
      expect(linesOf(branch)).toEqual(linesOf(parent).slice(0, parent.trace.indexAfter(at)));
      await branch.put('k', 'otherwise');
      const again = await replay(await branchOf(branch, branch.now()));
      expect(linesOf(again)).toEqual(linesOf(branch));
      expect(matchesParent(branch, again)).toBe(true);
      await Promise.all([branch.close(), again.close()]);
    }
    const other = await replay(await branchOf(lab, lab.now(), { w: 1 }));
    expect([...other.view('requests').recent.keys()]).toEqual(['r1', 'r2.1', 'r3.1']);
    await Promise.all([lab.close(), other.close()]);
  });
});

describe('a branch with other settings', () => {
  it('replays the same commands from the start and reports those that could not be applied', async () => {
    const lab = await create({ n: 2, r: 1, w: 1 });
    await lab.put('k', 'v');
    await lab.removeNode('n5');
    await lab.whenIdle();
    await lab.runFor(3000);
    const branch = await replay(await branchOf(lab, lab.now(), { n: 5 }));
    expect(branch.commandLog()).toEqual(lab.commandLog());
    expect(describeUnappliedChanges(branch, lab)).toEqual([
      'the removal of n5 is waiting at n1: without n5 there are 4 nodes for N=5 replicas: add a node first',
    ]);
    expect(describeUnappliedChanges(lab, lab)).toEqual([]);
    await Promise.all([lab.close(), branch.close()]);
  });

  it('is rejected if the settings are invalid', async () => {
    const lab = await create();
    await expect(branchOf(lab, lab.now(), { n: 9 })).rejects.toThrow('n is 9 but there are only 5 nodes');
    await lab.close();
  });
});
