// Checks that every trace is complete and depends only on the settings, seed and commands.
// @module-tag long
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type LabTime, labTime } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { InProcessExecutor } from '../../executors/in-process-executor';
import {
  crashingBoot,
  expectSync,
  firstDifference,
  kill,
  kinds,
  openRun,
  put,
  randomLog,
  runOptions,
  runTo,
  start,
} from '../../testing/scripts';
import type { LabEvent } from '../../wire/lab-event';
import type { LoggedCommand } from '../commands/command';
import { runLog } from '../replay/run-log';
import type { ClusterRun } from './cluster-run';

const SECOND = 1_000_000;
/** A node crashes after handling about this many inputs, so that the compared traces include crashes. */
const MEAN_STEPS_BEFORE_CRASH = 250;
const options = (seed: number) => runOptions({ nodes: 5, replicaTimeoutMs: 120 }, seed);

interface Outcome {
  hash: string;
  events: LabEvent[];
}

const outcomeOf = (run: ClusterRun, events: LabEvent[]): Outcome => ({
  hash: run.hash(),
  events: [...events, ...run.takeEvents()],
});

/** Replays the log in one call, so that the clock advances in the largest possible increments. */
function inOneGo(seed: number, log: readonly LoggedCommand[], until: LabTime): Outcome {
  const events: LabEvent[] = [];
  const executor = new InProcessExecutor({ boot: crashingBoot(MEAN_STEPS_BEFORE_CRASH) });
  const run = expectSync(runLog(options(seed), executor, log, until, { events: (fresh) => events.push(...fresh) }));
  return outcomeOf(run, events);
}

/** Submits the log's commands live, using `move` to advance the clock to each one. */
function live(
  seed: number,
  log: readonly LoggedCommand[],
  until: LabTime,
  move: (run: ClusterRun, to: LabTime) => void,
): Outcome {
  const run = openRun(options(seed), [], crashingBoot(MEAN_STEPS_BEFORE_CRASH));
  for (const { at, command } of log) {
    move(run, at);
    runTo(run, at);
    expectSync(run.checkCanApply([command]));
    expectSync(run.apply([command]));
  }
  move(run, until);
  runTo(run, until);
  return outcomeOf(run, []);
}

function expectSame(a: Outcome, b: Outcome): void {
  expect(firstDifference(a.events, b.events)).toBe('');
  expect(b.hash).toBe(a.hash);
}

describe('the trace depends only on settings, seed and commands', () => {
  const seeds = sweep({ whole: 20, sample: 1 });
  const until = labTime(12 * SECOND);
  const logOf = (seed: number) => randomLog(seed, options(seed).settings, 60, 10 * SECOND);

  it.each(seeds)('so advancing the clock in random increments does not change it: seed %i', (seed) => {
    const random = randomStream(seed, 'test pacing');
    const paced = live(seed, logOf(seed), until, (run, to) => {
      while (run.now < to) runTo(run, Math.min(to, run.now + random.integer(1, 8_000)));
    });
    expectSame(inOneGo(seed, logOf(seed), until), paced);
  });

  it.each(seeds)('so single-stepping between commands does not change it: seed %i', (seed) => {
    const random = randomStream(seed, 'test steps');
    const stepped = live(seed, logOf(seed), until, (run, to) => {
      while (run.nextAt < to && random.chance(0.999)) expectSync(run.step());
    });
    expectSame(inOneGo(seed, logOf(seed), until), stepped);
  });

  it.each(seeds)('so a run that mixes single steps and time jumps replays exactly from its log: seed %i', (seed) => {
    const random = randomStream(seed, 'test both');
    const run = openRun(options(seed), [], crashingBoot(MEAN_STEPS_BEFORE_CRASH));
    for (const { command } of logOf(seed)) {
      for (let steps = random.integer(0, 30); steps > 0; steps--) expectSync(run.step());
      if (random.chance(0.3)) runTo(run, run.now + random.integer(0, SECOND / 2));
      expectSync(run.apply([command]));
    }
    const end = labTime(run.now + SECOND);
    runTo(run, end);
    expectSame(inOneGo(seed, run.log, end), outcomeOf(run, []));
  });

  it.each(seeds)('even when nodes crash under heavy traffic: seed %i', (seed) => {
    const random = randomStream(seed, 'test dense');
    const end = labTime(SECOND);
    const log = Array.from({ length: 600 }, (_, i) => ({
      at: labTime(random.integer(i, i + 1) * 1500),
      command: i % 40 === 39 ? start(`n${random.integer(1, 5)}`) : put(i, `k${i % 7}`, i),
    }));
    const paced = live(seed, log, end, (run, to) => {
      while (run.now < to) runTo(run, Math.min(to, run.now + random.integer(1, 2_000)));
    });
    expect(kinds(paced.events, 'NodeCrashed').length).toBeGreaterThan(3);
    expectSame(inOneGo(seed, log, end), paced);
  });

  it('and changes when the seed changes', () => {
    expect(inOneGo(1, [], until).hash).not.toBe(inOneGo(2, [], until).hash);
  });
});

describe('the trace', () => {
  it('records exactly one delivery or loss for every message, in time order', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 10_000 }), (seed) => {
        const log = randomLog(seed, options(seed).settings, 30, 5 * SECOND);
        const { events } = inOneGo(seed, log, labTime(6 * SECOND));
        checkMessages(events, 6 * SECOND);
        checkStamps(events);
      }),
      // In seed 5227 a node crashes at the moment at which a message is due.
      { numRuns: 5, examples: [[5227]] },
    );
  });

  it('continues a node’s message IDs and event numbers after the node restarts', () => {
    const run = openRun(options(1));
    runTo(run, 2 * SECOND);
    expectSync(run.apply([kill('n1'), start('n1')]));
    runTo(run, 4 * SECOND);
    const events = run.takeEvents();
    checkStamps(events);
    checkMessages(events, 4 * SECOND);
    expect(kinds(events, 'NodeStarted').filter(({ subject }) => subject === 'n1')).toMatchObject([
      { incarnation: 1, freshDisk: true },
      { incarnation: 2, freshDisk: false },
    ]);
  });
});

// Asserts that each sent message is delivered when due, or lost, exactly once. Two exceptions shift the due time: a
// message to a paused node waits until the node resumes or goes down, and a message that is due just as its receiver
// crashes is traced as lost 1 µs later, with the crash.
function checkMessages(events: readonly LabEvent[], until: number): void {
  const under = new Map<string, { readonly to: string; due: number }>();
  const paused = new Set<string>();
  for (const event of events) {
    if (event.kind === 'NodePaused') paused.add(event.subject);
    if (event.kind === 'NodeCrashed') {
      for (const one of under.values()) if (one.to === event.subject && one.due === event.at - 1) one.due = event.at;
    }
    if (event.kind === 'NodeResumed' || event.kind === 'NodeKilled' || event.kind === 'NodeCrashed') {
      if (!paused.delete(event.subject)) continue;
      for (const one of under.values()) if (one.to === event.subject) one.due = Math.max(one.due, event.at);
    } else if (event.kind === 'MessageSent') {
      expect(under.has(event.id)).toBe(false);
      under.set(event.id, { to: event.to, due: event.due });
    } else if (event.kind === 'MessageDelivered' || event.kind === 'MessageLost') {
      expect(under.has(event.id), `${event.id} ends once`).toBe(true);
      const due = under.get(event.id)?.due ?? 0;
      if (event.kind === 'MessageDelivered') expect(event.at).toBe(due);
      else expect(event.at).toBeLessThanOrEqual(due);
      under.delete(event.id);
    }
  }
  for (const [id, { to, due }] of under) {
    expect(paused.has(to) || due >= until, `${id} is under way`).toBe(true);
  }
}

function checkStamps(events: readonly LabEvent[]): void {
  const lastSeq = new Map<string, number>();
  let last = 0;
  let derived = 0;
  for (const { kind, at, node, seq } of events) {
    expect(at).toBeGreaterThanOrEqual(last);
    last = at;

    // These events are outside the trace hash, so they have numbers of their own.
    if (kind === 'RequestStalled' || kind === 'LoadStalled' || kind === 'KeyResurrected') {
      derived++;
      expect(seq).toBe(-derived);
      continue;
    }
    expect(seq).toBe((lastSeq.get(node) ?? -1) + 1);
    lastSeq.set(node, seq);
  }
}
