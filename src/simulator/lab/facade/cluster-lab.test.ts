// Tests how `ClusterLab` orders calls to the conductor and settles them when the event feed ends.
import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { realClock } from '../../cluster/wall-clock';
import type { ConductorPort, Feed } from '../conductor-client/conductor-port';
import { create } from '../node-lab';
import { ClusterLab } from './cluster-lab';

const CLUSTER = { settings: settingsFrom({}), seed: 1, executor: 'in-process' } as const;
const OPTIONS = { name: 'silent', cluster: CLUSTER };
const OPENED = { cluster: CLUSTER, created: 0, session: 1 };

/** A fake conductor that responds to every call but never emits a batch of events. */
const silentConductor = {
  opening: { value: OPENED, part: 0 },
  call: async () => ({ value: undefined, part: 7 }),
  close: async () => undefined,
} as unknown as ConductorPort;

describe('ClusterLab.open', () => {
  it('waits for the first batch of events even if the open call returns first', async () => {
    const status = { phase: 'open', problem: undefined, transport: 'on-demand', speed: 'auto', pace: 0 } as const;
    let feed = (_: Feed): void => undefined;
    const opening = ClusterLab.open(OPTIONS, async (_options, take) => {
      feed = take;
      return { ...silentConductor, opening: { value: OPENED, part: 1 } };
    });
    await realClock.yieldToEventLoop(); // let the open call return
    const at = labTime(3);
    feed({ part: 1, events: [], replies: [], resumeAt: at, status: { ...status, now: at, unsaved: undefined } });
    expect((await opening).now()).toBe(at);
  });
});

describe('ClusterLab.close', () => {
  it('rejects all pending calls with a “lab is closed” error', async () => {
    const lab = await ClusterLab.open(OPTIONS, async () => silentConductor);
    const waiting = [lab.runFor(5), lab.kill('n1'), lab.put('k', 'v'), lab.whenIdle()].map((call) =>
      call.then(
        () => 'done',
        (thrown: Error) => thrown.message,
      ),
    );
    await Promise.resolve();
    await lab.close();
    expect(await Promise.all(waiting)).toEqual(waiting.map(() => 'This lab is closed: create a new one.'));
  });
});

describe('Lab API calls', () => {
  it('to a paused node are rejected if the clock advances on demand, but still run when the node resumes', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.pauseNode('n2');
    await expect(lab.put('k', 'v', { via: 'n2' })).rejects.toMatchObject({ code: 'paused' });
    await lab.resumeNode('n2');
    await lab.whenIdle();
    expect((await lab.get('k')).siblings).toEqual(['v']);
    await expect(lab.setDisk('n2', { latency: [3, 2] })).rejects.toMatchObject({ code: 'bad-disk' });
    await expect(lab.pauseNode('n9')).rejects.toMatchObject({ code: 'no-such-node' });
    await lab.close();
  });

  it('run in the order they were made', async () => {
    const lab = await create();
    const put = lab.put('k', 'v', { via: 'n1' });
    const ran = lab.runFor(5000);
    const killed = lab.kill('n1');
    await Promise.all([put, ran, killed]);
    expect((await put).outcome).toBe('ok');
    expect(lab.commandLog().map(({ at, command }) => [at, command.kind])).toEqual([
      [0, 'Request'],
      [5_000_000, 'Kill'],
    ]);
    await lab.close();
  });

  it('fail independently when made in the same tick', async () => {
    const lab = await create();
    const zip = await lab.exportDisk('n1');
    const calls = [lab.kill('n1'), lab.importDisk('n1', zip), lab.message('m1', 'drop'), lab.put('k', 'v')];
    const ends = await Promise.allSettled(calls);
    expect(ends.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected', 'fulfilled']);
    expect(lab.commandLog().map(({ command }) => command.kind)).toEqual(['Kill', 'ImportDisk', 'Request']);
    await lab.close();
  });

  it.each([0, 1, 2, 3, 5, 8, 13, 21])('to put two keys both succeed when made %i microtasks apart', async (ticks) => {
    const lab = await create();
    const first = lab.put('a', 1);
    void first.then(() => undefined);
    for (let i = 0; i < ticks; i++) await Promise.resolve();
    const second = await lab.put('b', 2);
    expect([(await first).outcome, second.outcome]).toEqual(['ok', 'ok']);
    await lab.close();
  });

  it('to setLink change only the given settings in each direction, even when made in the same tick', async () => {
    const lab = await create();
    await lab.setLink('n3', 'n4', { latency: 50 }, { oneWay: true });
    await Promise.all([lab.setLink('n3', 'n4', { loss: 0.2 }), lab.setLink('n3', 'n4', { duplicate: 0.3 })]);
    const { changed } = lab.view('links');
    const latencies = [changed.get('n3>n4'), changed.get('n4>n3')].map((one) => one?.link.latency.maxMs);
    expect(latencies).toEqual([50, 15]);
    expect(changed.get('n3>n4')?.link).toMatchObject({ loss: 0.2, duplicate: 0.3 });
    await lab.close();
  });
});
