// @module-tag long
// A cluster that idles keeps its requests and faults in the history.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { checkLab } from '#simulator/lab/guarantees/check-report.ts';
import { create, replayWithHistory } from '#simulator/lab/node-lab.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { isRoutine } from '#simulator/trace/events/routine.ts';
import { StoryEvents } from '#simulator/trace/log/story-events.ts';
import { TRACE_LIMITS, TraceLog } from '#simulator/trace/log/trace-log.ts';
import { applyEvent, applyToViews, initialState } from '#simulator/trace/projections/cluster-fold.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { whyKey } from '#simulator/trace/why/why.ts';

const SECOND_US = 1_000_000;
const LIMITS = { ...TRACE_LIMITS, events: 10_000 };

const withoutRoutine = (events: readonly LabEvent[]) => events.filter((event) => !isRoutine(event));

const heartbeatsIn = ({ membership }: ClusterView) =>
  [...membership]
    .flatMap(([node, row]) => [...row].map(([peer, { heartbeat }]) => `${node} ${peer} ${heartbeat}`))
    .sort();

describe('a trace that idle gossip has filled', () => {
  const whole = new TraceLog();
  const thinned = new TraceLog(LIMITS);

  beforeAll(async () => {
    const lab = await create({}, { seed: 1 });
    const phone = lab.client('phone');
    await phone.put('cart:alice', 'pen');
    await lab.runFor(100_000);
    await lab.kill('n3');
    await phone.put('cart:alice', 'ink');
    await lab.runFor(500_000);

    whole.append(lab.events());
    for (const event of lab.events()) thinned.append([event]);
    await lab.close();
  });

  it('keeps every other event at its index, and the newest events in full', () => {
    expect(thinned.completeFrom).toBeGreaterThan(whole.indexAfter(200 * SECOND_US));
    expect(withoutRoutine(thinned.events())).toEqual(withoutRoutine(whole.events()));
    expect(thinned.events().slice(-7500)).toEqual(whole.events().slice(-7500));

    for (let index = 0; index < thinned.completeFrom; index = thinned.nextIndex(index))
      expect(thinned.eventAt(index)).toBe(whole.eventAt(index));
  });

  it('has all heartbeats around a fault, and no wrong one at any time', () => {
    for (let second = 0; second < 200; second++) {
      const known = heartbeatsIn(thinned.at(second * SECOND_US));
      const real = heartbeatsIn(whole.at(second * SECOND_US));
      expect(real, `at ${second} s`).toEqual(second >= 100 && second <= 110 ? known : expect.arrayContaining(known));
    }

    const idle = thinned.at(50 * SECOND_US);
    expect([heartbeatsIn(idle), idle.messages.inFlight.size]).toEqual([[], 0]);
  });

  it('still has the first put for the Messages view', () => {
    const selected = new StoryEvents(thinned, ['cart:alice'], 1000).before(thinned.length);
    expect(selected.filter(({ event }) => event.kind === 'RequestReceived')).toHaveLength(2);
  });

  it('passes the checks, which still find a heartbeat that was never raised', () => {
    expect(checkLab(thinned).passed).toBe(true);

    const events = thinned.events();
    const last = events.findLast((event) => event.kind === 'MembershipMerged');
    const rose = last?.rose.map(([node, incarnation, heartbeat]) => [node, incarnation, heartbeat + 100] as const);
    const forged = events.map((event) => (event === last && rose ? { ...last, rose } : event));
    expect(checkLab({ events: () => forged }).passed).toBe(false);
  });

  it('reaches another thread with the same events and views', () => {
    const source = new TraceLog(LIMITS);
    source.append(whole.events());
    const { head, events } = structuredClone(source.split(1000));
    const copy = new TraceLog(LIMITS, head);
    copy.append(events);

    expect(withoutRoutine(copy.events())).toEqual(withoutRoutine(whole.events()));
    for (const second of [5, 50, 105, 150])
      expect(heartbeatsIn(copy.at(second * SECOND_US))).toEqual(heartbeatsIn(thinned.at(second * SECOND_US)));
    expect(copy.latest().counts).toEqual(whole.latest().counts);
  });

  it('gives the same view if messages and gossip go through every projection', () => {
    const selective = initialState();
    const exhaustive = initialState();
    for (const event of whole.events({ to: 120 * SECOND_US })) {
      applyEvent(selective, event);
      applyToViews(exhaustive, event);
    }

    expect(selective).toEqual(exhaustive);
  });
});

it('a run of three hours and two reloads has all four puts in its story and its explanation', async () => {
  const run = parseRun(readFileSync(fixturePath('sessions/overnight.json'), 'utf8'));
  const lab = await replayWithHistory(run);
  const beats = beatsOf(lab.events({ from: 0 }));

  expect(await lab.traceHash()).toBe(run.trace);
  expect(new Set(beats.flatMap(({ request }) => request ?? []))).toEqual(new Set(['r1', 'r2', 'r2.1', 'r3.1']));
  expect(beats.map(({ text }) => text).join()).not.toContain('before they stopped');
  expect(whyKey(lab.trace, 'cart:alice')).toMatchObject({ gap: undefined });
  expect(lab.events()[0]).toMatchObject({ kind: 'LabOpened', session: 3 });
  await lab.close();
}, 120_000);
