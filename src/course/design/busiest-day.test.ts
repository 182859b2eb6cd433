// Plays the last chapter on real clusters: the parts that its requests light, and the score of each design.
import { describe, expect, it } from 'vitest';
import { replay } from '../../lab/node-lab';
import type { TraceLog } from '../../trace/log/trace-log';
import { beatsOf } from '../../trace/story/story';
import wholeDesign from '../content/lessons/whole-design.json';
import { validateLesson } from '../lessons/lesson';
import { type NarratedStep, narrateAttempt } from '../lessons/narrate-lesson';
import type { Move } from '../lessons/task-schema';
import { BUDGET, PERIODS, scoreDay } from './busiest-day';
import { requestPath } from './request-path';

const lesson = validateLesson(wholeDesign);
const DAY = lesson.steps.length - 1;
const GOOD: Move = { n: 3, r: 3, w: 1 };

async function play(index: number, moves?: readonly Move[], seed = lesson.seed): Promise<NarratedStep> {
  const [step] = await narrateAttempt({ ...lesson, seed }, index, new Map(moves && [[index, moves]]));
  if (step === undefined) throw new Error(`there is no step ${index}`);
  return step;
}

async function fromTrace<T>({ run }: NarratedStep, read: (trace: TraceLog) => T): Promise<T> {
  const lab = await replay(run);
  try {
    return read(lab.trace);
  } finally {
    await lab.close();
  }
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

describe('the busiest day', () => {
  it.each([
    ['the defaults', {}, 'each put needed W = 2'],
    ['everything at its maximum', { n: 5, r: 5, w: 5, policy: 'merge' }, 'exceed the budget of 4'],
    ['the maximum within the budget of copies', { n: 4, r: 4, w: 4, policy: 'merge' }, 'each put needed W = 4'],
    ['the settings of the step before', { hinted: 'off', repair: 'read' }, 'n5 rejected orders'],
    ['W = 1 alone', { w: 1 }, 'R + W = 3 is not more than N = 3'],
    ['R above N', { n: 2, r: 3, w: 1 }, 'the day ran with R = 2'],
    ['one replica', { n: 1, r: 1, w: 1 }, 'The only replica was down'],
    ['four replicas', { n: 4, r: 4, w: 1 }, 'wait for distant n4'],
    ['no hints', { ...GOOD, hinted: 'off' }, 'Dave’s get of “price” was rejected'],
    ['last-write-wins', { ...GOOD, policy: 'lww' }, 'Alice lost an item'],
    ['only read repair', { ...GOOD, repair: 'read' }, 'Bob’s order was only on n5'],
  ])('fails with %s, and says why', async (_name, design, fact) => {
    expect((await play(DAY, [design])).task?.verdict).toEqual({ isMet: false, text: expect.stringContaining(fact) });
  });

  it.each([GOOD, { n: 2, r: 2, w: 1, policy: 'merge', repair: 'merkle' }])('passes with %j', async (design) => {
    expect((await play(DAY, [design])).task?.verdict?.isMet).toBe(true);
  });

  it('passes only with overlapping quorums, and whatever the message delays', { tags: 'long' }, async () => {
    for (const seed of [1, 2, 3]) {
      const passed: string[] = [];
      for (let n = 1; n <= BUDGET.copies; n++)
        for (let r = 1; r <= n; r++)
          if ((await play(DAY, [{ n, r, w: 1 }], seed)).task?.verdict?.isMet) passed.push(`N${n} R${r}`);
      expect(passed).toEqual(['N2 R2', 'N3 R3']);
    }
  });

  it('counts each incident at a moment that the story describes', async () => {
    const step = await play(DAY, [{ n: 3, r: 1, w: 1, hinted: 'off', policy: 'lww', repair: 'none' }]);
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
    expect(lesson.steps[DAY]?.task?.goal).toContain(`n <= ${BUDGET.copies} and day.latencyMs <= ${BUDGET.latencyMs}`);
  });
});
