// Tests async functions that call the lab concurrently without using named clients.
import { describe, expect, it } from 'vitest';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import { ConductorService } from '#simulator/lab/conductor-client/conductor-service.ts';
import { createInProcessExecutor } from '#simulator/lab/conductor-client/in-process.ts';
import { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { manyCallers } from '../testing/programs';

/** Creates a lab whose wall clock advances by `msPerRead` on every read, to simulate machine speed. */
function labAt(msPerRead: number): Promise<ClusterLab> {
  let clockReads = 0;
  const clock = { ...realClock, nowMs: () => msPerRead * clockReads++ };
  const cluster = { settings: settingsFrom({}), seed: 1, executor: 'in-process' } as const;
  return ClusterLab.open({ name: 'lab', cluster }, (options, feed) =>
    ConductorService.open(options, feed, {
      executorFor: (_cluster, _name, replay) => createInProcessExecutor(replay),
      clock,
    }),
  );
}

const FAST = 0;
const SLOW = 1000;

const PROGRAMS: Record<string, (lab: ClusterLab) => Promise<unknown>> = {
  'that read and write': manyCallers,
  'beside a run of the clock': (lab) => Promise.all([manyCallers(lab), lab.runFor(2500)]),
  'in a paused lab': async (lab) => {
    await lab.pause();
    void lab.put('a', 1).then(() => lab.put('b', lab.now()));
    await lab.runFor(500);
    await lab.runFor(500);
  },
  'that go on after loads': (lab) =>
    Promise.all(
      [100, 300, 500].map(async (durationMs) => {
        await lab.load({ clients: 2, durationMs });
        await lab.put(`after ${durationMs}`, lab.now());
      }),
    ),
};

describe('concurrent callers', () => {
  it.each(Object.entries(PROGRAMS))(
    'produce the same trace on a fast and a slow machine: %s',
    { tags: 'long' },
    async (_, program) => {
      const hashes: string[] = [];
      for (const speed of [FAST, SLOW]) {
        const lab = await labAt(speed);
        await program(lab);
        hashes.push(await lab.traceHash());
        await lab.close();
      }
      expect(hashes[1]).toBe(hashes[0]);
    },
  );

  it('stay concurrent instead of being serialised', async () => {
    const lab = await labAt(SLOW);
    await manyCallers(lab);
    expect(new Set(lab.commandLog().map(({ at }) => at)).size).toBe(6);
    await lab.close();
  });

  it.each([FAST, SLOW])(
    'get their responses while one of them waits for a paused node (machine speed %i)',
    async (speed) => {
      const lab = await labAt(speed);
      await lab.pauseNode('n1');
      expect(await Promise.allSettled([lab.put('a', 1, { via: 'n1' }), lab.put('b', 2, { via: 'n2' })])).toMatchObject([
        { reason: { code: 'paused' } },
        { value: { outcome: 'ok' } },
      ]);
      await lab.close();
    },
  );

  it.each([500, 3_600_000])('get their responses before a concurrent runFor(%i) ends', async (ms) => {
    const lab = await labAt(FAST);
    const save = async (depth: number): Promise<unknown> => (depth === 0 ? lab.put('a', 1) : save(depth - 1));
    expect(await Promise.race([save(10), lab.runFor(ms)])).toMatchObject({ outcome: 'ok' });
    expect(lab.now()).toBeLessThanOrEqual(1_000_000);
    await lab.close();
  });

  it('get their responses if pause() is called while whenIdle() is waiting', { tags: 'long' }, async () => {
    const lab = await labAt(FAST); // the wall clock is frozen, so play() does not advance lab time
    await lab.play();
    const asked = Promise.all([lab.client('phone').put('a', 1), lab.load({ clients: 2, durationMs: 5000 })]);
    await Promise.all([lab.whenIdle(), lab.pause()]);
    expect(await Promise.race([asked, realClock.yieldToEventLoop()])).toMatchObject([
      { outcome: 'ok' },
      { refused: 0 },
    ]);
    await lab.close();
  });

  it('still get the responses that arrived before the lab was closed', async () => {
    const lab = await labAt(SLOW);
    lab.on('status', ({ now }) => void (now > 100_000 && lab.close()));
    expect(await Promise.allSettled([lab.put('a', 1), lab.runFor(60_000)])).toMatchObject([
      { value: { outcome: 'ok' } },
      { reason: { code: 'closed' } },
    ]);
  });
});

it('`await using` closes a lab when its block throws', async () => {
  const lab = await labAt(0);
  const fail = async () => {
    await using used = lab;
    await used.put('cart', 'pen');
    throw new Error('the program failed');
  };

  await expect(fail()).rejects.toThrow('the program failed');
  await expect(lab.get('cart')).rejects.toMatchObject({ code: 'closed' });
});
