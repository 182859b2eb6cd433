import { describe, expect, it } from 'vitest';
import { labTime, nodeId, requestId } from '#base/ids.ts';
import type { MaybePromise } from '#base/maybe-promise.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { type Settings, settingsFrom } from '#store/protocol/settings.ts';
import { InProcessExecutor } from '../executors/in-process-executor';
import { FakeClock } from '../testing/fake-clock';
import { expectSync, get, kill, put, runOptions } from '../testing/scripts';
import type { Executor } from '../wire/executor';
import type { Grant, HostReport, TimedReply } from '../wire/grant';
import type { LabEvent } from '../wire/lab-event';
import type { LoggedCommand } from './commands/command';
import { Conductor } from './conductor';
import type { ConductorState } from './conductor-api';
import { runLog } from './replay/run-log';

const SECOND = 1_000_000;
const NODES = { nodes: 5 };

interface Opened {
  conductor: Conductor;
  clock: FakeClock;
  events: LabEvent[];
  replies: TimedReply[];
  states: ConductorState[];
}

async function openConductor(
  executor: Executor = inProcess(),
  { settings = settingsFrom(NODES), log = [] }: { settings?: Settings; log?: readonly LoggedCommand[] } = {},
): Promise<Opened> {
  const clock = new FakeClock();
  const conductor = new Conductor({ executorFor: () => executor, clock, stallAfterMs: 5000 });
  const events: LabEvent[] = [];
  const replies: TimedReply[] = [];
  const states: ConductorState[] = [];
  await conductor.open(
    { name: 'test', cluster: { settings, seed: 1, executor: 'in-process' }, log },
    {
      events: (fresh) => void events.push(...fresh),
      replies: (fresh) => void replies.push(...fresh),
      status: (state) => void states.push(state),
    },
  );
  return { conductor, clock, events, replies, states };
}

const inProcess = (): InProcessExecutor => new InProcessExecutor({ boot: prepareBoot });

const replayed = (log: Parameters<typeof runLog>[2], until: number): string =>
  expectSync(runLog(runOptions(NODES), inProcess(), log, labTime(until))).hash();

describe('a conductor whose clock runs on demand', () => {
  it('does not advance lab time while no call is waiting', async () => {
    const { conductor, clock, events } = await openConductor();
    expect(events[0]).toMatchObject({ kind: 'LabOpened', seed: 1, session: 1 });
    await clock.pass(1000);
    expect(conductor.state()).toMatchObject({ transport: 'on-demand', now: 0, pace: 0, phase: 'open' });
  });

  it('completes requests and delivers their replies to the listener before runUntilDone resolves', async () => {
    const { conductor, replies, events } = await openConductor();
    const logged = await conductor.submit([put(1, 'cart', 'milk'), get(2, 'cart')]);
    expect(logged.map(({ at }) => at)).toEqual([0, 0]);
    await conductor.runUntilDone([requestId('r1'), requestId('r2')]);
    expect(replies.filter(({ reply }) => reply.closed).map(({ reply }) => reply.outcome)).toEqual(['ok', 'ok']);
    expect(events.filter(({ kind }) => kind === 'RequestClosed')).toHaveLength(2);
    expect(conductor.state().now).toBeLessThan(SECOND);
  });

  it('runs exactly to the requested time', async () => {
    const { conductor } = await openConductor();
    await conductor.runUntil(labTime(1_234_567));
    expect(conductor.state().now).toBe(1_234_567);
  });

  it('runs until idle, or returns the unfinished work if it reaches the time limit first', async () => {
    const { conductor, replies } = await openConductor();
    await conductor.submit([put(1, 'cart', 'milk', 'n1')]);
    expect((await conductor.runUntilIdle(labTime(1000))) || []).toContain('put r1 of cart has not finished');
    expect(conductor.state().now).toBe(1000);
    expect(await conductor.runUntilIdle(labTime(10 * SECOND))).toEqual([]);
    expect(replies.at(-1)?.reply.closed).toBe(true);
  });

  it('delivers the trace events of a single step before the step() call resolves', async () => {
    const { conductor, events } = await openConductor();
    const before = events.length;
    expect(await conductor.step()).toBe(true);
    expect(events.length).toBeGreaterThan(before);
    expect(conductor.state().now).toBe(events.at(-1)?.at);
  });

  it('logs commands so that a replay has the same trace for any mix of single steps and longer advances', async () => {
    const { conductor } = await openConductor();
    await conductor.submit([put(1, 'cart', 'milk')]);
    for (let i = 0; i < 7; i++) await conductor.step();
    await conductor.submit([put(2, 'cart', 'bread'), kill('n2')]);
    await conductor.runUntilDone([requestId('r2')], 'answered');
    await conductor.runUntil(labTime(9 * SECOND));
    expect(conductor.hash()).toBe(replayed(conductor.commandLog(), 9 * SECOND));
  });

  it('reaches the same lab time and trace hash on a fast and a slow machine', { tags: 'long' }, async () => {
    const ends: unknown[] = [];
    const link = { latency: { minMs: 400, maxMs: 600 }, loss: 0, duplicate: 0 }; // slow links make the simulation windows long
    const settings = settingsFrom({ link, replicaTimeoutMs: 2000, requestTimeoutMs: 5000, suspectAfterMs: 9000 });
    for (const msPerLook of [0, 3, 1000]) {
      const { conductor, clock } = await openConductor(inProcess(), { settings });
      clock.msPerRead = msPerLook;
      for (let i = 1; i <= 12; i++) {
        await conductor.submit([i % 4 === 0 ? get(i, 'cart') : put(i, 'cart', i)]);
        await conductor.runUntilDone([requestId(`r${i}`)], i % 3 === 0 ? 'answered' : 'closed');
        if (i === 6) await conductor.runUntil(labTime(conductor.state().now + 3 * SECOND));
      }
      await conductor.runUntilIdle(labTime(100 * SECOND));
      ends.push([conductor.state().now, conductor.hash()]);
    }
    expect(ends[1]).toEqual(ends[0]);
    expect(ends[2]).toEqual(ends[0]);
  });

  it('replays the command log that the lab was opened with', async () => {
    const log = [{ at: labTime(SECOND), command: put(1, 'cart', 'milk') }];
    const { conductor } = await openConductor(inProcess(), { log });
    await conductor.runUntil(labTime(3 * SECOND));
    expect(conductor.hash()).toBe(replayed(log, 3 * SECOND));
    expect(conductor.commandLog()).toEqual(log);
  });
});

describe('a conductor whose clock is playing', () => {
  it('advances lab time at the given speed, and reports the time about eight times a second while idle', async () => {
    const { conductor, clock, states } = await openConductor();
    await conductor.play(0.5);
    await clock.pass(1000);
    expect(conductor.state().now).toBeGreaterThan(480_000);
    expect(conductor.state().now).toBeLessThanOrEqual(500_000);
    const times = states.map((state) => state.now);
    const steps = times.slice(1).map((time, i) => time - (times[i] ?? 0));
    expect(Math.max(...steps)).toBeLessThanOrEqual(62_500);
    expect(steps.length).toBeLessThanOrEqual(12);
    await conductor.pause();
    const paused = conductor.state().now;
    await clock.pass(1000);
    expect(conductor.state()).toMatchObject({ now: paused, transport: 'paused', pace: 0 });
  });

  it('keeps its speed, and reports no more often, if the workers need much of the time between two reports', async () => {
    const workers = hinderedExecutor((report) => Promise.resolve(report));
    const { conductor, clock, states } = await openConductor(workers, { settings: settingsFrom({ nodes: 12 }) });
    clock.msPerRead = 4;
    await conductor.play(1);
    await clock.pass(4000);
    expect(conductor.state().now).toBeGreaterThan(3.6 * SECOND);
    expect(states.length).toBeLessThanOrEqual(4 * 9);
  });

  it("at 'auto' speed, slows down to show each message for 1.5 s, unless a request waits on a paused node", async () => {
    const { conductor, clock } = await openConductor();
    await conductor.play('auto');
    await clock.pass(200);
    expect(conductor.state().pace).toBe(0.25);
    await conductor.submit([put(1, 'cart', 'milk')]);
    await clock.pass(200);
    expect(conductor.state().pace).toBeCloseTo(0.01 / 1.5);
    await clock.pass(10_000);
    expect(conductor.state().pace).toBe(0.25);
    await conductor.submit([{ kind: 'PauseNode', node: nodeId('n1') }]);
    await conductor.submit([put(2, 'cart', 'ink', 'n1')]);
    await clock.pass(2000);
    expect(conductor.state().pace).toBe(1);
  });

  it.each(['auto', { messageSeconds: 2 }] as const)(
    'at %j, waits for the page after each event and holds for a caption, without changing the trace',
    async (speed) => {
      const { conductor, clock, events } = await openConductor();
      const narrate = (holdMs: number) =>
        conductor.narrate({
          seenAt: events.at(-1)?.at ?? labTime(0),
          passes: ['MessageSent', 'LogAppended'],
          holdMs,
          glides: true,
          follow: { until: labTime(0), pace: 0 },
          minPace: 0,
        });
      const kinds = () => events.map(({ kind }) => kind);
      await conductor.play(speed);
      narrate(60_000);
      await conductor.submit([put(1, 'cart', 'milk')]); // a command ends the hold
      await clock.pass(500);
      expect(kinds()).toContain('RequestReceived');
      expect(kinds()).not.toContain('VersionMinted');
      narrate(3000);
      await clock.pass(2900);
      expect(kinds()).not.toContain('VersionMinted');
      expect(conductor.state().now).toBeGreaterThan(events.at(-1)?.at ?? 0);
      await clock.pass(60_000); // the page has stopped responding
      expect(kinds()).toContain('RequestClosed');
      await conductor.pause();
      expect(conductor.hash()).toBe(replayed(conductor.commandLog(), conductor.state().now));
    },
  );

  it('does not hold for a caption while a caller waits', async () => {
    const { conductor, clock } = await openConductor();
    await conductor.play('auto');
    await conductor.submit([put(1, 'cart', 'milk')]);
    const follow = { until: labTime(0), pace: 0 };
    conductor.narrate({ seenAt: labTime(0), passes: [], holdMs: 60_000, glides: false, follow, minPace: 0 });
    let isIdle = false;
    void conductor.runUntilIdle(labTime(100 * SECOND)).then(() => {
      isIdle = true;
    });
    await clock.pass(10_000);
    expect(isIdle).toBe(true);
  });

  it('does not jump ahead or make nodes suspect each other after the tab was frozen', async () => {
    const { conductor, clock, events } = await openConductor();
    await conductor.play(1);
    await clock.pass(3000);
    const before = conductor.state().now;
    await clock.freeze(60_000);
    await clock.pass(20);
    expect(conductor.state().now - before).toBeLessThanOrEqual(200_000);
    expect(events.filter(({ kind }) => kind === 'NodeSuspected')).toEqual([]);
  });

  it('accepts commands, and a replay of its command log has the same trace', { tags: 'long' }, async () => {
    const { conductor, clock } = await openConductor();
    await conductor.play(3);
    for (let i = 1; i <= 10; i++) {
      await conductor.submit([put(i, 'cart', i)]);
      await clock.pass(37);
    }
    await conductor.setSpeed('max');
    await clock.pass(100);
    await conductor.pause();
    const { now: end } = conductor.state();
    expect(end).toBeGreaterThan(SECOND);
    expect(conductor.hash()).toBe(replayed(conductor.commandLog(), end));
  });

  it('makes runUntilIdle wait for playback instead of jumping ahead', async () => {
    const { conductor, clock } = await openConductor();
    await conductor.play(1);
    await conductor.submit([put(1, 'cart', 'milk')]);
    let idle = false;
    const waiting = conductor.runUntilIdle(labTime(10 * SECOND)).then(() => {
      idle = true;
    });
    await clock.yieldToEventLoop();
    expect(idle).toBe(false);
    await clock.pass(500);
    await waiting;
    expect(conductor.state().now).toBeLessThan(SECOND);
  });
});

describe('a conductor rejects', () => {
  it.each([
    ['no-such-node', [kill('n9')]],
    ['no-such-node', [put(1, 'a', 1), get(2, 'a', 'n7')]],
    ['bad-link', [{ kind: 'Cut' as const, links: [{ from: nodeId('n1'), to: nodeId('n1') }] }]],
  ])('a whole batch of commands if one of them is invalid (%s)', async (code, commands) => {
    const { conductor } = await openConductor();
    await expect(conductor.submit(commands)).rejects.toMatchObject({ code });
    expect(conductor.commandLog()).toEqual([]);
  });

  it('a speed that is 0 or NaN', async () => {
    const { conductor } = await openConductor();
    await expect(conductor.play(0)).rejects.toMatchObject({ code: 'bad-speed' });
    await expect(conductor.setSpeed(Number.NaN)).rejects.toMatchObject({ code: 'bad-speed' });
  });

  it('new and pending calls once it is closed', async () => {
    const { conductor, states } = await openConductor();
    await conductor.play(1);
    await conductor.submit([put(1, 'cart', 'milk')]);
    const unfinished = expect(conductor.runUntilDone([requestId('r1')])).rejects.toMatchObject({ code: 'closed' });
    await conductor.close();
    await unfinished;
    await expect(conductor.submit([])).rejects.toMatchObject({ code: 'closed' });
    expect(states.at(-1)?.phase).toBe('closed');
  });
});

/** An in-process executor whose `run` results can be delayed or rejected. */
function hinderedExecutor(hinder: (report: MaybePromise<HostReport>) => MaybePromise<HostReport>): Executor {
  const inner = inProcess();
  return {
    disks: () => inner.disks(),
    wipeAll: () => inner.wipeAll(),
    start: (orders) => inner.start(orders),
    run: (node, grant: Grant) => hinder(inner.run(node, grant)),
    kill: (node) => inner.kill(node),
    wipe: (node) => inner.wipe(node),
    flipBit: (node, store, number) => inner.flipBit(node, store, number),
    quarantine: (node) => inner.quarantine(node),
    copyDisk: (node, mostBytes) => inner.copyDisk(node, mostBytes),
    exportDisk: (node) => inner.exportDisk(node),
    importDisk: (node, files) => inner.importDisk(node, files),
    inspect: (...given) => inner.inspect(...given),
    close: () => inner.close(),
  };
}

describe('when the executor misbehaves', () => {
  it("the lab is 'stalled' while a node does not respond, and the message names that node", async () => {
    let answer = (): void => {};
    let stuck = true;
    const executor = hinderedExecutor((report) =>
      stuck
        ? new Promise((resolve) => {
            answer = () => resolve(report);
          })
        : report,
    );
    const { conductor, clock, states } = await openConductor(executor);
    const running = conductor.step();
    await clock.pass(4999);
    expect(conductor.state().phase).toBe('open');
    await clock.pass(2);
    expect(conductor.state().phase).toBe('stalled');
    expect(conductor.state().problem).toMatch(/^n\d has not responded for 5 s\./);
    expect(states.at(-1)?.phase).toBe('stalled');
    stuck = false;
    answer();
    expect(await running).toBe(true);
    expect(conductor.state()).toMatchObject({ phase: 'open', problem: undefined });
  });

  it("an executor error puts the lab in the 'failed' phase and rejects pending calls", async () => {
    const executor = hinderedExecutor(() => Promise.reject(new Error('the floor is gone')));
    const { conductor, states } = await openConductor(executor);
    await expect(conductor.runUntil(labTime(SECOND))).rejects.toMatchObject({ code: 'lab-failed' });
    expect(states.at(-1)).toMatchObject({ phase: 'failed', problem: 'The lab has failed: the floor is gone' });
    await expect(conductor.step()).rejects.toMatchObject({ code: 'lab-failed' });
  });
});
