import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RequestId } from '#base/ids.ts';
import { create, replay } from '../../lab/node-lab';
import { captureRun } from '../../lab/runs/run-file';
import { runScript, validateScript } from '../../lab/scripts/script';
import { computeLoadResult } from '../../trace/projections/load-metrics';
import type { Figures } from '../../trace/traffic/figures';
import { compare, runComparison } from './compare';
import { parseComparison, serialiseComparison } from './comparison';
import { changesFor, checkDesign, contrastingDesign, labelDesigns } from './designs';
import { outcomeLines } from './outcomes';
import { summarise } from './report';
import { runDesign } from './run-design';

async function play(steps: unknown[], config = {}) {
  const lab = await create(config);
  await runScript(lab, validateScript({ steps }));
  return lab;
}

const record = async (steps: unknown[], config = {}) => captureRun(await play(steps, config));

const SPLIT = [
  { put: ['cart:alice', 'book'], client: 'phone' },
  { get: 'cart:alice', client: 'laptop' },
  { runFor: 500 },
  { partition: [['n1', 'n2']] },
  { put: ['cart:alice', 'mug'], client: 'laptop', via: 'n4' },
  { put: ['cart:alice', 'ink'], client: 'phone', via: 'n1' },
];

test.each([{}, { consistency: 'cp' }, { r: 1, w: 1, conflicts: 'last-write-wins' }])(
  'the figures of %j equal those of running it alone, from a script and from its replay',
  { tags: 'nightly' },
  async (config) => {
    const script = JSON.parse(readFileSync('examples/crash-and-partition.json', 'utf8'));
    const { figures, run } = await runDesign(script, { config }, 1);
    const alone = await play(script.steps, config);
    const [name] = alone.view('loads').all.keys();
    const load = computeLoadResult(alone.trace.latest(), name as RequestId, alone.now()) ?? expect.unreachable();

    const { requests, staleReads, lostWrites } = load;
    expect(figures).toMatchObject({
      requests,
      staleReads,
      lostWrites,
      failed: load.refused + load.unknown + load.lost,
    });
    expect(figures.failed + Number(figures.staleReads)).toBeGreaterThan(20);
    expect((await runDesign(run, {}, 1)).figures).toEqual(figures);
    expect(await (await replay(run)).traceHash()).toBe((await captureRun(alone)).trace);
  },
);

test('a hand-made run differs in the put on the minority side, and in what the key finally holds', async () => {
  const scenario = await record(SPLIT);
  const designs = [{}, contrastingDesign(scenario)];
  const rows = await Promise.all(designs.map((design) => runDesign(scenario, design, 1)));

  const differing = outcomeLines(rows.map(({ outcomes }) => outcomes)).filter(({ differs }) => differs);
  expect(differing.map(({ label, cells }) => [label, ...cells.map((cell) => cell?.text)])).toEqual([
    ['phone puts cart:alice = “ink” via n1', 'acknowledged', 'rejected'],
    ['cart:alice finally holds', expect.stringMatching(/^2 siblings/), '“mug”'],
  ]);

  const results = rows.map(({ figures }) => ({ samples: [figures], skipped: [] }));
  expect(summarise({ scenario, designs }, results).tradeOff).toBe(
    '“sloppy quorum” had fewer unsuccessful requests than “linearizable” (0 of 4 against 1 of 4), but more keys left with siblings (1 of 1 against 0 of 1).',
  );
});

test('a slower design still answers the last requests of a recorded run', async () => {
  const scenario = await record(
    [
      { put: ['k', 1], client: 'a' },
      { get: 'k', client: 'a' },
    ],
    { r: 1, w: 1 },
  );
  const { figures } = await runDesign(scenario, { config: { consistency: 'cp' } }, 1);
  expect(figures).toMatchObject({ succeeded: 2, unanswered: 0 });
});

test('a cell says when a slower design had not answered an earlier write yet', async () => {
  const scenario = await record(
    [
      { put: ['k', 1], client: 'a' },
      { get: 'k', client: 'b' },
    ],
    { w: 1 },
  );
  const detailUnder = async (config = {}) =>
    (await runDesign(scenario, { config }, 1)).outcomes?.actions.get(1)?.detail;

  expect(await detailUnder()).toMatch(/^[\d.]+ ms$/);
  expect(await detailUnder({ consistency: 'cp' })).toContain('sent before a write above was answered');
});

test('with ordered timing, a crash that followed a put follows it in a slower design, and the file says so', async () => {
  const scenario = await record([{ put: ['k', 1], via: 'n1' }, { kill: 'n1' }], { nodes: 3 });
  const designs = [{ config: { consistency: 'cp' } }];
  const succeeded = async (text: string) => (await runComparison(parseComparison(text)))[0]?.samples[0]?.succeeded;

  const [recorded, ordered] = [undefined, 'ordered' as const].map((timing) =>
    serialiseComparison({ scenario, designs, timing }),
  ) as [string, string];
  expect([JSON.parse(recorded).version, await succeeded(recorded)]).toEqual([2, 0]);
  expect([JSON.parse(ordered).version, await succeeded(ordered)]).toEqual([2, 1]);
});

test('with ordered timing, the recorded design repeats the run', async () => {
  const scenario = await record(SPLIT);
  const { run } = await runDesign(scenario, {}, 1, { timing: 'ordered' });
  expect(run.commands).toEqual(scenario.commands);
});

test('fast rejections do not lower the latency', async () => {
  const steps = [{ get: 'k', via: 'n1' }, { partition: [['n1']] }, { runFor: 9000 }];
  const rejected = Array.from({ length: 5 }, () => ({ get: 'k', via: 'n1' }));
  const config = { nodes: 3, consistency: 'cp' };

  const [before] = (await compare({ config, steps })).designs;
  const [after] = (await compare({ config, steps: [...steps, ...rejected] })).designs;
  expect(before?.p50Ms).toBeGreaterThan(10);
  expect(after).toMatchObject({ failed: 5, p50Ms: before?.p50Ms, lostWrites: null });
});

test('what an untraced load hides is null, not 0', async () => {
  const { designs } = await compare({ steps: [{ load: { perSecond: 20, durationMs: 500, trace: 'counts' } }] });
  expect(designs[0]).toMatchObject({ failed: 0, staleReads: null, lostWrites: null, messagesPerRequest: null });
  expect(designs[0]?.requests).toBeGreaterThan(0);
});

describe('another number of nodes', () => {
  test('skips a repair with a missing node, and waits for one that takes longer than it did', async () => {
    const scenario = await record([{ repair: ['n1', 'n5'] }, { repair: ['n1', 'n2'] }, { flush: 'n1' }]);
    const config = { nodes: 3, antiEntropy: false, link: { latency: { minMs: 45, maxMs: 45 } } };
    const { skipped, run } = await runDesign(scenario, { config }, 1, { timing: 'ordered' });
    expect(skipped).toEqual([expect.stringMatching(/repair n1 with n5.*no node n5/)]);

    const [repair, flush] = run.commands;
    expect((flush?.at ?? 0) - (repair?.at ?? 0)).toBeGreaterThanOrEqual(90_000);
  });

  test('names the skipped commands of a script and of a run', async () => {
    const steps = [{ kill: 'n5' }, { put: ['k', 1] }];
    for (const scenario of [validateScript({ steps }), await record(steps)]) {
      const { skipped, figures } = await runDesign(scenario, { config: { nodes: 3 } }, 1);
      expect(skipped).toEqual([expect.stringMatching(/(kill|crashes).*no node .?n5/)]);
      expect(figures.succeeded).toBe(1);
    }
  });

  test.each([
    [4, ['n3', 'n4']],
    [7, ['n3', 'n4', 'n5', 'n6', 'n7']],
  ])('keeps a recorded partition complete with %i, and heals it', async (nodes, side) => {
    const scenario = await record([...SPLIT, { heal: [] }]);
    const { periods } = (await runDesign(scenario, { config: { nodes } }, 1)).facts.traffic;
    expect(periods.at(-2)?.conditions.sides).toEqual([['n1', 'n2'], side]);
    expect(periods.at(-1)?.conditions.cutLinks).toBe(0);
  });
});

test('a ring change counts as skipped if it cannot begin, but not if it only had to wait', async () => {
  const scenario = await record([
    { kill: 'n2' },
    { removeNode: 'n5' },
    { runFor: 3000 },
    { start: 'n2' },
    { runFor: 5000 },
  ]);
  expect((await replay(scenario)).events({ kind: 'RingChangeWaits' })).not.toEqual([]);

  expect((await runDesign(scenario, {}, 1)).skipped).toEqual([]);
  expect((await runDesign(scenario, { config: { n: 5 } }, 1)).skipped).toEqual([
    expect.stringContaining('removal of n5'),
  ]);
});

test('requests keep their own quorums unless the design overrides them', async () => {
  const steps = [{ partition: [['n1']] }, { get: 'k', via: 'n1', r: 1 }];
  for (const scenario of [validateScript({ steps }), await record(steps)]) {
    expect((await runDesign(scenario, {}, 1)).figures.failed).toBe(0);
    expect((await runDesign(scenario, { quorum: 'cluster' }, 1)).figures.failed).toBe(1);
    expect((await runDesign(scenario, { config: { consistency: 'cp' } }, 1)).skipped.join()).toContain('r = 1');
  }
});

test('an impossible combination gets its reason while the others run', async () => {
  const { designs } = await compare({ steps: SPLIT }, { vary: { w: [4, 1], 'link.latency.maxMs': [6] } });
  expect(designs).toMatchObject([{ settings: { w: 4 }, error: expect.stringContaining('w is 4') }, { requests: 4 }]);
  expect(designs[0]).not.toHaveProperty('failed');
});

test.each([
  [{ vary: { consistancy: ['ap'] } }, /no setting 'consistancy'.*consistency/],
  [{ vary: { n: Array(1000).fill(1), r: Array(1000).fill(1) } }, /1000000 combinations are too many/],
  [{ vary: { n: Array(7).fill(1) }, seeds: 100 }, /too many runs/],
  [{ seeds: 0 }, /seeds must be a whole number from 1/],
])('refuses bad options (%#)', async (options, message) => {
  await expect(compare({ steps: [] }, options)).rejects.toThrow(message);
});

test.each([
  [{ seeds: 101 }, 'from 1 to 100'],
  [{ designs: [{ keys: 0 }] }, 'from 1 to 1,000,000'],
])('the error for a number out of range names the range (%#)', (fields, range) => {
  const saved = serialiseComparison({ scenario: validateScript({ steps: SPLIT }), designs: [{}], ...fields });
  expect(() => parseComparison(saved)).toThrow(range);
});

test('a design survives the form and the file, and names only what differs', async () => {
  const scenario = await record(SPLIT, { serviceRate: 50, tokenRange: [0, 999] });
  const settings = (await create({ r: 1 })).config;
  const saved = serialiseComparison({ scenario, designs: [{}, { config: changesFor(scenario, settings) }] });
  const comparison = parseComparison(saved);

  expect(checkDesign(comparison.scenario, comparison.designs[1] ?? {})).toEqual({ accepted: true, settings });
  expect(labelDesigns(comparison)[1]?.differences).toEqual(['node list 2', 'R = 1', 'serviceRate = unlimited']);
});

test('a design is not named after an R and a W that its requests do not use', () => {
  const scenario = validateScript({ steps: [{ get: 'cart', r: 1 }] });
  const designs = [{}, { config: { r: 3, w: 1 }, quorum: 'cluster' as const }];
  expect(labelDesigns({ scenario, designs }).map(({ name }) => name)).toEqual([
    'each request’s own R and W',
    'R = 3, W = 1',
  ]);
});

test('a name that has no room for all differences has those from the scenario’s own settings', () => {
  const scenario = validateScript({ steps: SPLIT });
  const changes = [{}, { consistency: 'ca' }, { conflicts: 'last-write-wins' }, { r: 1 }];
  const designs = changes.map((config) => ({ config }));
  expect(labelDesigns({ scenario, designs }).map(({ name }) => name)).toEqual([
    'sloppy quorum, R = 2, W = 2',
    'all replicas, R = 3, W = 3',
    'last-write-wins',
    'R = 1',
  ]);
});

test('the W of the writes that fill a memtable does not name a design', async () => {
  const scenario = await record([{ put: ['fill1', 1], client: 'filler', w: 1 }]);
  const designs = [{}, { config: { r: 3, w: 1 }, quorum: 'cluster' as const }];
  expect(labelDesigns({ scenario, designs })[0]?.name).toBe('R = 2, W = 2');
});

test('a difference that holds on 13 of 20 seeds is within the noise, and one on 19 is not', async () => {
  const scenario = validateScript({ steps: SPLIT });
  const { figures } = await runDesign(scenario, {}, 1);
  const resultOf = (failed: (seed: number) => number) => ({
    samples: Array.from({ length: 20 }, (_, seed): Figures => ({ ...figures, failed: failed(seed) })),
    skipped: [],
  });
  const summaryOf = (wins: number) =>
    summarise({ scenario, designs: [{ name: 'A' }, { name: 'B' }] }, [
      resultOf(() => 1),
      resultOf((seed) => (seed < wins ? 3 : 0)),
    ]);

  expect(summaryOf(13)).toMatchObject({
    noise: 'Within the noise: unsuccessful requests.',
    tradeOff: expect.stringMatching(/^The differences in unsuccessful requests are too small or too uncertain/),
  });
  expect(summaryOf(19)).toMatchObject({
    noise: 'Larger than the noise: unsuccessful requests.',
    tradeOff: expect.stringMatching(/^“A” had fewer/),
  });
});
