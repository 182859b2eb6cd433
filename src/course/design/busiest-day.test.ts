// Plays the last chapter on real clusters: the parts that its requests light, and the score of each design.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import wholeDesign from '../content/lessons/whole-design.json';
import { BUDGET, PERIODS, scoreDay } from '../formulas/busiest-day';
import { validateLesson } from '../lessons/lesson';
import { type NarratedStep, narrateAttempt, playDesign } from '../lessons/narrate-lesson';
import { everyDesign, type Move } from '../lessons/task-schema';
import { requestPath } from './request-path';

const lesson = validateLesson(wholeDesign);
const CARTS = 3;
const PRICES = 4;
const TASKS = [
  [CARTS, cartFlaw],
  [PRICES, priceFlaw],
] as const;

async function play(index: number, moves?: readonly Move[], played = lesson): Promise<NarratedStep> {
  const [step] = await narrateAttempt(played, index, new Map(moves && [[index, moves]]));
  if (step === undefined) throw new Error(`there is no step ${index}`);
  return step;
}

async function fromTrace<T>({ run }: NarratedStep, read: (trace: TraceLog) => T): Promise<T> {
  await using lab = await replay(run);
  return read(lab.trace);
}

describe('the system picture', () => {
  it.each([
    [0, ['coordination', 'conflicts', 'storage', 'replication'], 'sends it to n2 and n3'],
    [1, ['coordination', 'detection', 'conflicts', 'storage', 'replication'], 'sends it to n2 and a hint to n4'],
    [2, ['coordination', 'replication', 'storage', 'conflicts', 'repair'], 'updates stale n3'],
  ])('lights the parts that the request of step %i passed, in order', async (index, parts, last) => {
    const step = await play(index);
    const [early, path] = await fromTrace(step, (trace) => {
      const request = step.show?.request && trace.latest().requests.recent.get(step.show.request);
      if (request === undefined) throw new Error('the step shows no request');
      const { startedAt: from } = request;
      return [from, step.to].map((to) => requestPath(request, trace.events({ from, to })));
    });
    expect([...(path?.keys() ?? [])]).toEqual(parts);
    expect([...(path?.values() ?? [])].at(-1)).toBe(last);
    expect(early?.size).toBeLessThan(parts.length);
  });
});

it('captions a put’s way through its coordinator, and never calls unmerged siblings merged', async () => {
  const textOf = async (index: number) => (await play(index)).captions?.map(({ text }) => text).join(' ');
  expect(await textOf(0)).toMatch(/asks n1.*vector clock.*succeeded/);
  expect(await textOf(2)).toMatch(/^(?!.*merged).*read repair/);
});

const DESIGNS = ['strict', 'sloppy'].flatMap((quorum) =>
  ['lww', 'siblings'].flatMap((policy) => [1, 2, 3].flatMap((r) => [1, 2, 3].map((w) => ({ r, w, quorum, policy })))),
);
type Design = (typeof DESIGNS)[number];

/** The fact that the feedback must state, from theory. Undefined if the design should meet the goal. */
function cartFlaw({ r, w, quorum, policy }: Design): string | undefined {
  if (quorum === 'strict') return 'A strict quorum counts only';
  if (r === 3) return 'cannot collect R = 3';
  if (w === 3) return 'cannot collect W = 3';
  return policy === 'lww' ? 'writes were lost' : undefined;
}

function priceFlaw({ r, w, quorum }: Design): string | undefined {
  if (r + w <= 3) return 'is not more than N';
  if (quorum === 'sloppy') return r + w > 5 ? undefined : 'no node in common';
  return r === 3 ? '% were served' : undefined;
}

describe('the busiest day', () => {
  it('offers exactly these designs for the same day twice, and starts each task with a flawed one', () => {
    const [carts, prices] = [CARTS, PRICES].map((index) =>
      JSON.stringify(lesson.steps[index]?.do.filter(({ kind }) => kind !== 'let')),
    );
    expect(carts?.replaceAll('cart:', 'price:').replace('"pen"', '9')).toBe(prices);

    for (const [index, flawOf] of TASKS) {
      const controls = lesson.steps[index]?.task?.controls ?? [];
      const initial = Object.fromEntries(controls.map(({ name, value }) => [name, value]));
      expect(controls.reduce((count, { options }) => count * options.length, 1)).toBe(DESIGNS.length);
      expect(DESIGNS.filter(flawOf)).toContainEqual(initial);
      expect(DESIGNS.filter((design) => !flawOf(design))).toContainEqual(lesson.steps[index]?.task?.solution[0]);
    }
  });

  it.each(DESIGNS)(
    '$quorum R$r W$w with $policy meets at most one goal, and hears why',
    { tags: 'nightly' },
    async (design) => {
      const verdicts: unknown[] = [];
      for (const [index, flawOf] of TASKS) {
        const { task, wrong } = await play(index, [design], { ...lesson, steps: lesson.steps.slice(0, index + 1) });
        const flaw = flawOf(design);
        expect(task?.verdict).toEqual({ isMet: flaw === undefined, text: expect.stringContaining(flaw ?? '') });
        if (flaw === undefined) expect(wrong).toEqual([]);
        verdicts.push(task?.verdict?.isMet);
      }
      expect(verdicts).toContain(false);
    },
  );
});

describe('the plot of all designs', () => {
  const BOTH = lesson.steps.findIndex(({ task }) => task?.briefs !== undefined);
  const { task, do: actions = [] } = lesson.steps[BOTH] ?? {};

  it('has the designs and the day of the two tasks', () => {
    expect(new Set(everyDesign(task?.controls ?? []))).toEqual(new Set(DESIGNS));
    expect(actions.filter(({ kind }) => kind !== 'let')).toEqual(
      lesson.steps[CARTS]?.do.filter(({ kind }) => kind !== 'let'),
    );
  });

  it.each(DESIGNS)('ticks $quorum R$r W$w with $policy', { tags: 'nightly' }, async (design) => {
    const { met, figures } = (await playDesign(lesson, BOTH, design)) ?? {};
    expect(met).toEqual(TASKS.map(([, flawOf]) => flawOf(design) === undefined));
    expect(figures?.failed === 0 && figures.staleReads === 0).toBe(false);
  });
});

describe('the day of a version 5 lesson file', () => {
  const file = fixturePath('released/cf2f4f18/whole-design.json');
  const released = validateLesson(JSON.parse(readFileSync(file, 'utf8')));
  const DAY = released.steps.length - 1;

  it('still accepts its solution', async () => {
    expect((await play(DAY, [{ n: 3, r: 3, w: 1 }], released)).task?.verdict?.isMet).toBe(true);
  });

  it('counts each incident at a moment that the story describes', { tags: 'nightly' }, async () => {
    const step = await play(DAY, [{ n: 3, r: 1, w: 1, hinted: 'off', policy: 'lww', repair: 'none' }], released);
    const { entries, beats, faults } = await fromTrace(step, (trace) => ({
      ...scoreDay(trace.latest(), 'price', step.from),
      beats: beatsOf(trace.events()),
      faults: PERIODS.map(({ fault }) => (fault === undefined ? step.from : trace.events({ kind: fault })[0]?.at)),
    }));
    const counted = entries.filter(({ result }) => result !== 'ok');
    const periodOf = (at: number) =>
      PERIODS[faults.findLastIndex((start) => start !== undefined && start <= at)]?.title;
    expect(counted.map(({ result, request, at }) => `${periodOf(at)}: ${request.client} ${result}`)).toEqual([
      'Sale: Bob stale',
      'Crash: Erin stale',
      'Partition: Carol rejected',
      'Partition: laptop rejected',
      'Lost disk: Bob lost',
    ]);
    for (const { request, at } of counted)
      expect(beats.some((beat) => beat.at === at && beat.key === request.key)).toBe(true);
  });

  it('shows the budget that its goal checks', () => {
    expect(released.steps[DAY]?.task?.goal).toContain(`n <= ${BUDGET.copies} and day.latencyMs <= ${BUDGET.latencyMs}`);
  });
});
