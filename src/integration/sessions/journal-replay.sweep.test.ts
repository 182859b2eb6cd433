// Replaying a cluster's journal reproduces each session's trace and starting disks, regardless of how the session
// ended. A failing seed: `npx vitest run --project sweep src/integration/sessions/journal-replay.sweep.test.ts -t 'seed 17$'`.
// @module-tag long
import { expect, it } from 'vitest';
import { randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';
import { replayJournal } from '../testing/replay-journal';
import { Sessions } from '../testing/sessions';

/** Seed 9400100 duplicates a message that has waited at a paused node. */
const SEEDS = [9400100, ...sweep({ whole: 300, sample: 2 })];

/** The calls that affect persistent state. The test may crash the lab between any two of them. */
const CALLS = ['commit', 'run', 'start', 'kill', 'wipe', 'flipBit', 'importDisk', 'quarantine'] as const;

/** Real time decides when the journal is written. This clock counts its readings, so a seed always crashes at one place. */
function countingClock() {
  let readings = 0;
  return { ...realClock, nowMs: () => readings++ / 4 };
}

const seenIn = (lab: ClusterLab) => ({ created: lab.opened.created, at: lab.resumeAt });

/**
 * Asserts that the replay contains each session's original events (`emitted`), up to the next session's start. A
 * session that saved its clock must also keep the number of events that it had shown by then (`shown`).
 */
function expectSame(
  replayed: readonly (readonly LabEvent[])[],
  emitted: readonly (readonly LabEvent[])[],
  shown: readonly number[] = [],
): void {
  expect(replayed.length).toBe(emitted.length - 1);
  for (const [i, played] of replayed.entries()) {
    const seen = emitted[i] ?? [];
    const next = emitted[i + 1]?.[0]?.at ?? 0;
    expect(played.length).toBeGreaterThanOrEqual(seen.filter(({ at }) => at < next).length);
    expect(played.length).toBeGreaterThanOrEqual(shown[i] ?? 0);
    const both = Math.min(played.length, seen.length);
    const differs = played.findIndex((event, k) => k < both && JSON.stringify(event) !== JSON.stringify(seen[k]));
    expect(differs === -1 ? 'same' : { session: i + 1, replayed: played[differs], original: seen[differs] }).toBe(
      'same',
    );
  }
}

/** Returns the guarantee violations that are not explained by a fault such as a lost disk. */
const violatedGuarantees = (trace: readonly LabEvent[]) =>
  evaluateGuarantees(trace).filter(({ state, because }) => state === 'broken' && because === undefined);

it.each(SEEDS)('replaying the journal reproduces sessions that crashed at random points: seed %i', async (seed) => {
  const random = randomStream(seed, 'deaths');
  const sessions = new Sessions(countingClock());
  const emitted: (readonly LabEvent[])[] = [];
  const shown: number[] = [];
  let lab = await sessions.create({ antiEntropyIntervalMs: 1000 }, seed);
  for (let i = 0; i < 4; i++) {
    const trace = [...lab.events()];
    emitted.push(trace);
    lab.on('events', (events) => void trace.push(...events));
    const number = random.integer(1, random.chance(0.5) ? 100 : 4000);
    const day = () => playRandomHistory(lab, seed * 10 + i, PRESETS.chaos);
    const hasDied = await sessions.crashesDuring(day, { among: CALLS, number, lands: random.chance(0.5) });
    if (!hasDied) await (random.chance(0.5) ? lab.close() : sessions.crash());
    const seen = random.chance(0.5) ? seenIn(lab) : undefined;
    shown.push(seen === undefined ? 0 : trace.length);
    lab = await sessions.resume(undefined, seen);
  }
  emitted.push(lab.events());
  const run = await captureRun(lab);
  sessions.crash();
  expectSame(replayJournal(sessions.journal), emitted, shown);
  expect(emitted.flatMap(violatedGuarantees)).toEqual([]);
  const again = await replay(parseRun(serialiseRun(run)));
  expect(await again.traceHash()).toBe(run.trace);
  await again.close();
});

it('the history is complete after a crash just after a node has left and deleted its disk', async () => {
  const sessions = new Sessions(countingClock());
  const first = await sessions.create();
  await first.put('cart', 'pen');
  const trace = [...first.events()];
  first.on('events', (events) => void trace.push(...events));
  const removal = async () => {
    void first.removeNode('n1');
    for (let i = 0; i < 100; i++) {
      await first.runFor(300);
      await first.get('cart', { via: 'n2' }); // the journal records the time of each command
    }
  };
  expect(await sessions.crashesDuring(removal, { among: ['wipe'], number: 1, lands: true })).toBe(true);

  const lab = await sessions.resume();
  sessions.crash();
  expectSame(replayJournal(sessions.journal), [trace, lab.events()]);
});
