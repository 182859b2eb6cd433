// Every account of a run's requests equals a naive count: a load's result, Traffic, Compare, the story and the checks.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { runDesign } from '#simulator/analysis/comparison/run-design.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { checkLab } from '#simulator/lab/guarantees/check-report.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { computeLoadResult } from '#simulator/trace/projections/load-metrics.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { addTotals, NO_TOTALS } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficView } from '#simulator/trace/views/views.ts';
import { type NaiveRequest, naiveRequests } from '../testing/naive-requests';

const MODES = {
  sloppy: {},
  strict: { hintedHandoff: false },
  cp: { consistency: 'cp' },
  ca: { consistency: 'ca' },
  'primary-secondary': { replication: 'primary-secondary' },
  'last-write-wins': { conflicts: 'last-write-wins', r: 1, w: 1 },
  merge: { conflicts: 'merge' },
  overloaded: { serviceRate: 15 },
};
const NODES = ['n1', 'n2', 'n3', 'n4'];

function randomLoad(random: RandomStream, trace: string) {
  const pace = pick(random, [{ clients: 3 }, { perSecond: 25 }, { perSecond: 25 }, { perSecond: 25, failover: true }]);
  const patience = pick(random, [{}, {}, {}, { timeoutMs: 150 }, { timeoutMs: 25, retries: 2 }, { retries: 1 }]);
  const via = random.chance(0.4) ? { via: random.sample(NODES, 2) } : {};
  const shape = { keys: 4, reads: pick(random, [0, 0.5, 1]), blind: random.chance(0.2), valueBytes: 20 };
  return { startLoad: { ...pace, ...patience, ...via, ...shape, durationMs: random.integer(600, 1500), trace } };
}

function randomScript(config: object, seed: number, trace = 'all') {
  const random = randomStream(seed, JSON.stringify(config));
  const steps: object[] = [];

  for (let round = 0; round < 5; round++) {
    const node = pick(random, NODES);
    const pause = [{ pauseNode: node }];
    const faults = [pause, pause, [{ kill: node }], [{ wipe: node }], [{ partition: [[node]] }], [{ heal: [] }]];
    const recoveries = NODES.flatMap((each) => [{ resumeNode: each }, { start: each }]);

    if (round === 0 || round === 2)
      steps.push(...random.sample([randomLoad(random, trace), ...pick(random, faults)], 2));
    else steps.push(...pick(random, [...faults, recoveries, recoveries]));
    if (round === 3 && random.chance(0.2)) steps.push({ stopLoad: 'load2' });
    steps.push({ runFor: random.integer(50, 250) });
  }
  return validateScript({ config: { nodes: 4, ...config }, seed, steps: [...steps, { runFor: 6000 }] });
}

async function play(script: ReturnType<typeof validateScript>): Promise<ObservableLab> {
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  await runScript(lab, script);
  return lab;
}

function countsOf(requests: readonly NaiveRequest[]) {
  const count = (outcome: string) => requests.filter((request) => request.outcome === outcome).length;
  const attempts = requests.reduce((sum, each) => sum + (each.outcome === 'unanswered' ? 0 : each.attempts), 0);
  const [ok = 0, failed = 0, unknown = 0, unanswered = 0] = ['ok', 'failed', 'unknown', 'unanswered'].map(count);
  return { offered: requests.length, ok, notOk: failed + unknown, unknown, unanswered, attempts };
}

function expectPercentiles(
  figures: { p50Ms?: number | null | undefined; p99Ms?: number | null | undefined },
  requests: readonly NaiveRequest[],
) {
  const times = requests.flatMap(({ outcome, latencyUs = 0 }) => (outcome === 'ok' ? latencyUs / 1000 : []));
  times.sort((a, b) => a - b);

  for (const [name, fraction] of [
    ['p50Ms', 0.5],
    ['p99Ms', 0.99],
  ] as const) {
    const exact = times[Math.ceil(fraction * times.length) - 1];
    if (exact === undefined) expect(figures[name] ?? undefined).toBeUndefined();
    else expect(Math.abs(Number(figures[name]) - exact)).toBeLessThanOrEqual(0.02 * exact + 0.05);
  }
}

function expectLoadResults(lab: ObservableLab, naive: readonly NaiveRequest[]) {
  for (const name of lab.view('loads').all.keys()) {
    const result = computeLoadResult(lab.trace.latest(), name, lab.now()) ?? expect.unreachable();
    const own = naive.filter(({ load }) => load === name);
    const { offered, ok, notOk, unanswered, attempts } = countsOf(own);

    expect(result).toMatchObject({ offered, ok, unanswered, attempts });
    expect(result.refused + result.unknown + result.lost).toBe(notOk);
    expectPercentiles(result, own);
  }
}

/** A crowded slice has only some of its marks. An unanswered request is marked when it stalled. */
function expectMarks({ slices }: TrafficView, naive: readonly NaiveRequest[], events: readonly LabEvent[]) {
  const pauses = events.flatMap(({ kind, at }) => (kind === 'NodePaused' ? at : []));
  const stalls = new Map(
    events.flatMap((event) => (event.kind === 'RequestStalled' ? [[event.request, event.at]] : [])),
  );
  const due = naive.flatMap(({ outcome, dueAt }) => (outcome === 'unanswered' ? dueAt : []));

  for (const { marks, counts } of slices.filter((slice) => slice.counts.requests < 100)) {
    expect(marks).toHaveLength(counts.requests + counts.unanswered);
    for (const { request, at, latencyUs } of marks.filter(({ response }) => response === 'unanswered')) {
      expect(due).toContain(at - latencyUs);
      if (stalls.has(request)) expect(at).toBe(stalls.get(request));
      else if (latencyUs > 0) expect(pauses).toContain(at);
    }
  }
}

/** Removes thousands separators. */
const withPlainNumbers = (text: string) => text.replace(/(?<=\d),(?=\d{3})/g, '');

const sumOf = (lines: readonly string[], pattern: RegExp, add = (match: RegExpMatchArray) => Number(match[1])) =>
  lines.flatMap((line) => [...line.matchAll(pattern)]).reduce((sum, match) => sum + add(match), 0);

async function expectSameAccounts(config: object, seed: number) {
  const script = randomScript(config, seed);
  const lab = await play(script);
  const events = lab.events();
  const naive = naiveRequests(events);
  const { offered, ok, notOk, unknown, unanswered, attempts } = countsOf(naive);
  expect(events.map(({ at }) => at)).toEqual(events.map(({ at }) => at).sort((a, b) => a - b));
  expectLoadResults(lab, naive);

  const traffic = lab.view('traffic');
  const expected = { requests: ok + notOk, failed: notOk, unknown, unanswered };
  expect(traffic.slices.reduce(addTotals, NO_TOTALS).counts).toMatchObject(expected);
  expect(traffic.periods.reduce(addTotals, NO_TOTALS).counts).toMatchObject(expected);
  expectMarks(traffic, naive, events);

  const { figures, violated } = await runDesign(script, {}, seed);
  expect(figures).toMatchObject({ ...expected, offered, attempts, succeeded: ok });
  expect(violated).toEqual([]);
  expectPercentiles(figures, naive);
  if (lab.config.consistency === 'cp' && !events.some(({ kind }) => kind === 'DiskWiped'))
    expect((figures.staleReads ?? 0) + (figures.backwardReads ?? 0)).toBe(0);

  const periods = beatsOf(events).filter(({ kind }) => kind === 'traffic-period');
  const story = periods.map(({ text, detail = '' }) => withPlainNumbers(`${text} ${detail}`));
  expect(sumOf(story, /(\d+) of \d+ requests? failed/g)).toBe(notOk - unknown);
  expect(sumOf(story, /(\d+) of \d+ requests? had an unknown outcome/g)).toBe(unknown);
  expect(sumOf(story, /(\d+) of \d+ requests? got no response/g)).toBeGreaterThanOrEqual(unanswered);

  const summary = checkLab(lab).summary.map(withPlainNumbers);
  const group = (match: RegExpMatchArray) => 1 + Number(match[1] ?? 0);
  expect(sumOf(summary, /^(?:Failed|Unknown|Timed out|Cut short): \w+ \S+ of \S+(?: and (\d+) other)?/g, group)).toBe(
    notOk,
  );
  expect(sumOf(summary, /^Unanswered: \w+ \S+(?: of \S+)?(?: and (\d+) other)?/g, group)).toBe(unanswered);
  if (unanswered > 0) expect(summary.at(-1)).toMatch(`Inconclusive: ${unanswered} of ${offered} request`);

  // The counters of an untraced load give the same result.
  expectLoadResults(await play(randomScript(config, seed, 'counts')), naive);
}

describe.each(Object.entries(MODES))('in the mode %s', { tags: 'nightly' }, (_name, config) => {
  it.each(sweep({ whole: 40, sample: 2 }))('every account of the requests is the same, with seed %i', (seed) =>
    expectSameAccounts(config, seed),
  );
});

it.each([
  ['a retry waits at a paused node that is not its entry node', MODES.overloaded, 7520037],
  ['there are over 1,000 requests', MODES['last-write-wins'], 7520003],
  ['a retry stalls after the period in which its request was due', MODES.ca, 8300019],
])('every account of the requests is the same if %s', (_, config, seed) => expectSameAccounts(config, seed));
