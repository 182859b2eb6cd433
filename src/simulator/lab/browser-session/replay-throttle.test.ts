import { expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { realClock } from '../../cluster/wall-clock';
import { isRoutine } from '../../trace/events/routine';
import { TRACE_LIMITS, TraceLog } from '../../trace/log/trace-log';
import { ConductorService } from '../conductor-client/conductor-service';
import { createInProcessExecutor } from '../conductor-client/in-process';
import { ClusterLab } from '../facade/cluster-lab';
import { create } from '../node-lab';
import { ReplayThrottle } from './replay-throttle';

const MAX_EVENTS = 24_000;
const END = labTime(200e6);

/** Replays traffic into a small trace. `settled` resolves when the replay waits or has ended. */
async function replayTraffic() {
  const recorded = await create();
  await recorded.startLoad({ perSecond: 8, trace: 'all', durationMs: 1_800_000 });
  const cluster = { settings: recorded.config, seed: recorded.seed, executor: 'in-process' } as const;
  const lab = await ClusterLab.open({ name: 'run', cluster, log: [...recorded.commandLog()] }, (given, feed) =>
    ConductorService.open(given, feed, { executorFor: () => createInProcessExecutor(), clock: realClock }),
  );
  await recorded.close();

  const trace = new TraceLog({ ...TRACE_LIMITS, events: MAX_EVENTS });
  trace.append(lab.trace.events());
  lab.on('events', (events) => trace.append(events));

  const throttle = new ReplayThrottle(trace, MAX_EVENTS);
  const replayed = lab.replayPaused(END);
  lab.throttle = throttle;
  const settled = () => expect.poll(() => throttle.isWaiting || lab.now() === END, { timeout: 60_000 }).toBe(true);
  return { lab, trace, throttle, replayed, settled };
}

it('a replay drops no event that the playhead has yet to reach', { tags: 'long' }, async () => {
  const { lab, trace, throttle, replayed, settled } = await replayTraffic();
  const countAfter = (log: TraceLog, from: number) => log.events({ from }).filter((event) => !isRoutine(event)).length;

  for (let playhead = 0; lab.now() < END; playhead += 10e6) {
    throttle.follow(labTime(playhead));
    await settled();
    expect(countAfter(trace, playhead)).toBe(countAfter(lab.trace, playhead));
  }

  await replayed;
  expect(trace.firstIndex).toBeGreaterThan(0);
  await lab.close();
});

it('a waiting replay goes on for a command, but not for a change of speed', { tags: 'long' }, async () => {
  const { lab, throttle, settled } = await replayTraffic();
  throttle.follow(labTime(0));
  await settled();

  void lab.speed(2);
  expect(throttle.isWaiting).toBe(true);
  await lab.kill('n1');
  expect([lab.now(), lab.status().speed]).toEqual([END, 2]);
  await lab.close();
});
