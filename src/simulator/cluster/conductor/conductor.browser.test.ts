import { proxy, type Remote, wrap } from 'comlink';
import { describe, expect, it, onTestFinished } from 'vitest';
import { labTime, requestId } from '#base/ids.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { InProcessExecutor } from '../executors/in-process-executor';
import { WorkersExecutor } from '../executors/workers-executor';
import { expectSync, firstDifference, kill, put, runOptions, start } from '../testing/scripts';
import { realClock } from '../wall-clock';
import type { LabEvent } from '../wire/lab-event';
import type { Conductor } from './conductor';
import { runLog } from './replay/run-log';

const SECOND = 1_000_000;
const options = runOptions({ nodes: 4 });
let labs = 0;

interface Opened {
  conductor: Remote<Conductor>;
  events: LabEvent[];
  lab: string;
}

async function openNested(): Promise<Opened> {
  const lab = `nested ${labs++}`;
  const worker = new Worker(new URL('../testing/conductor.worker.ts', import.meta.url), { type: 'module' });
  const conductor = wrap<Conductor>(worker);
  const events: LabEvent[] = [];
  onTestFinished(async () => {
    await conductor.close();
    worker.terminate();
    const disks = new WorkersExecutor({ lab, clock: realClock });
    for (const { id } of options.settings.nodes) await disks.wipe(id);
  });
  const listeners = { events: (fresh: readonly LabEvent[]) => void events.push(...fresh), replies() {}, status() {} };
  const cluster = { settings: options.settings, seed: options.seed, executor: 'workers' as const };
  await conductor.open({ name: lab, cluster }, proxy(listeners));
  return { conductor, events, lab };
}

describe('a conductor in a worker, with nodes in nested workers', () => {
  it('accepts commands while playing, and an in-process replay of them has the same trace hash', async () => {
    const { conductor, events } = await openNested();
    await conductor.play(5);
    await conductor.submit([put(1, 'cart', 'milk')]);
    await conductor.runUntilDone([requestId('r1')]);
    await conductor.submit([kill('n2'), put(2, 'cart', 'bread')]);
    await conductor.runUntilIdle(labTime(100 * SECOND));
    await conductor.pause();
    await conductor.submit([start('n2')]);
    for (let i = 0; i < 20; i++) await conductor.step();
    const until = labTime((await conductor.state()).now + SECOND);
    await conductor.runUntil(until);
    const log = await conductor.commandLog();
    const twinEvents: LabEvent[] = [];
    const sinks = { events: (fresh: readonly LabEvent[]) => void twinEvents.push(...fresh) };
    const twin = expectSync(runLog(options, new InProcessExecutor({ boot: prepareBoot }), log, until, sinks));
    expect(firstDifference(events, twinEvents)).toBe('');
    expect(await conductor.hash()).toBe(twin.hash());
  });

  it('counts and ignores messages that an outside sender posts on a node’s BroadcastChannel', async () => {
    const { conductor, events, lab } = await openNested();
    const stranger = new BroadcastChannel(`ringside/${lab}/n1`);
    stranger.postMessage('hello?');
    stranger.postMessage({ session: 1, window: 1, from: 'n9', to: 'n1', envelopes: [] });
    await conductor.runUntil(labTime(3 * SECOND));
    stranger.close();
    const foreign = events.filter((event) => event.kind === 'ForeignMessageIgnored');
    expect(foreign.reduce((sum, event) => sum + event.ignored, 0)).toBe(2);
    expect(foreign[0]).toMatchObject({ node: 'lab', channel: 'n1' });
    const twin = expectSync(runLog(options, new InProcessExecutor({ boot: prepareBoot }), [], labTime(3 * SECOND)));
    expect(await conductor.hash()).toBe(twin.hash());
  });
});
