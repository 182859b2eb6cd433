// Loads that fail over and run until stopped, and what the traffic view and the story make of them.
import { describe, expect, it } from 'vitest';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { branchOf } from '#simulator/lab/runs/branch.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { beatsOfRequest } from '#simulator/trace/story/single-request.ts';
import { mainFact, namePeriod } from '#simulator/trace/story/statements/traffic-text.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { addTotals, kindOfMark, NO_TOTALS } from '#simulator/trace/traffic/outcomes.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { answerLines } from '#simulator/trace/why/why-text.ts';
import { Sessions } from '../testing/sessions';

const TRAFFIC = { perSecond: 20, keys: 8, valueBytes: 0, failover: true, untilStopped: true };

const marksOf = (lab: Lab) => lab.view('traffic').slices.flatMap(({ marks }) => marks);
const factsOf = (lab: Lab) => ({ traffic: lab.view('traffic'), loads: lab.view('loads') });
const labelsOf = (lab: Lab) => lab.view('traffic').periods.map((period) => namePeriod(factsOf(lab), period).label);
const factsByPeriod = (lab: Lab) => lab.view('traffic').periods.map((period) => mainFact(factsOf(lab), period));
const storyOf = (lab: Lab) => beatsOf(lab.events()).map(({ text }) => text);

/** Starts traffic, and lets it run for `ms` before and after each action. */
async function play(config: Parameters<typeof create>[0], ms: number, ...actions: ((lab: Lab) => Promise<unknown>)[]) {
  const lab = await create(config, { seed: 1 });
  await lab.startLoad(TRAFFIC);
  await lab.runFor(ms);
  for (const act of actions) {
    await act(lab);
    await lab.runFor(ms);
  }
  return lab;
}

function whyOf(trace: TraceLog, request: Parameters<typeof whyRequest>[1] | undefined): string {
  const answer = request && whyRequest(trace, request);
  return answer ? answerLines(answer).join('\n') : '';
}

describe('a load with failover', () => {
  it('sends the same operations whatever the cluster and its faults', async () => {
    const readsOf = (lab: Lab) =>
      lab
        .events()
        .flatMap((event) => (event.kind === 'RequestReceived' && event.op === 'get' ? `${event.at} ${event.key}` : []));
    const faulty = await play(
      {},
      400,
      (lab) => lab.kill('n3'),
      (lab) => lab.pauseNode('n1'),
    );
    const healthy = await play({ nodes: 3, consistency: 'cp' }, 1200);

    expect(readsOf(faulty).length).toBeGreaterThan(15);
    expect(readsOf(faulty)).toEqual(readsOf(healthy));
  });

  it('fails while no node is up, and then uses restarted and new nodes', async () => {
    const lab = await play(
      { nodes: 1, n: 1, r: 1, w: 1 },
      700,
      (lab) => lab.kill('n1'),
      (lab) => lab.start('n1'),
      (lab) => lab.addNode(),
    );

    expect(labelsOf(lab)).toEqual(['healthy', 'n1 down', 'n1 restarted', 'n2 joining', '2 nodes']);
    expect(factsByPeriod(lab)[1]).toMatch(/^With n1 down, (\d+) of \1 requests failed$/);
    expect(new Set(marksOf(lab).map(({ via, response }) => `${via} ${response === 'failed'}`))).toEqual(
      new Set(['n1 false', 'lab true', 'n2 false']),
    );
  });

  it('replays to the same trace, however the clock was advanced', async () => {
    const lab = await play({}, 333, (lab) => lab.kill('n2'));
    for (let i = 0; i < 60; i++) await lab.step();
    await lab.stopLoad();
    await lab.whenIdle();

    const text = serialiseRun(await captureRun(lab));
    expect(await (await replay(parseRun(text))).traceHash()).toBe(await lab.traceHash());
  });

  it('stops in a rerun where a reload had ended it', async () => {
    const sessions = new Sessions();
    const first = await sessions.create();
    await first.startLoad(TRAFFIC);
    await first.runFor(300);
    sessions.crash();
    const lab = await sessions.resume();
    await lab.runFor(1000);

    const rerun = await replay(await branchOf(lab, lab.now(), { w: 3 }));
    expect(rerun.events({ kind: 'LoadEnded' })).toHaveLength(1);
  });

  it('rejects options that contradict each other', async () => {
    const lab = await create();
    await expect(lab.startLoad({ failover: true })).rejects.toThrow('failover needs perSecond');
    await expect(lab.startLoad({ ...TRAFFIC, durationMs: 5 })).rejects.toThrow('either durationMs or untilStopped');
    await expect(lab.load(TRAFFIC)).rejects.toThrow('use startLoad');
  });
});

describe('the traffic view', () => {
  it('marks a hand-made write that a wipe loses, and explains it', async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1 });
    await lab.put('cart', 'pen');
    await lab.runFor(10);
    await lab.wipe('n1');

    const trace = new TraceLog();
    trace.append(lab.events());
    expect(marksOf(lab).map(kindOfMark)).toEqual(['lost']);
    expect(factsByPeriod(lab)[1]).toBe('After n1 was wiped, 1 earlier write was lost');
    expect(whyOf(trace, marksOf(lab)[0]?.request)).toMatch(/“pen” is lost[\s\S]*n1 .*Disk wiped/);
  });

  it('counts a load that is not fully traced once, and does not claim to have checked it', async () => {
    const lab = await create();
    const result = await lab.load({ perSecond: 100, durationMs: 500, trace: 5, failover: true });

    const { periods, backlog } = lab.view('traffic');
    expect(periods.reduce(addTotals, NO_TOTALS).counts).toMatchObject({
      requests: result.requests,
      unchecked: result.ok,
      reads: 0,
    });
    expect([backlog.differing, result.lostWrites]).toEqual([undefined, undefined]);
  });

  it('shows hints and differing replicas pile up and drain', { tags: 'long' }, async () => {
    const lab = await play(
      {},
      2000,
      (lab) => lab.kill('n3'),
      (lab) => lab.stopLoad(),
    );
    const hints = [...lab.view('hints').held.values()];
    expect(hints.length).toBeGreaterThan(0);
    expect(lab.view('traffic').backlog).toEqual({
      hints: hints.length,
      differing: new Set(hints.map(({ key }) => key)).size,
    });

    await lab.start('n3');
    await lab.runFor(5000);
    expect(lab.view('traffic').backlog).toEqual({ hints: 0, differing: 0 });
  });
});

describe('the story of traffic', { tags: 'long' }, () => {
  it('gives counts and one example for each period, and narrates a hand-made request in full', async () => {
    const lab = await play(
      {},
      3000,
      (lab) => lab.partition([['n1', 'n2']]),
      (lab) => lab.put('cart', 'pen'),
    );
    const story = storyOf(lab);

    expect(story.length).toBeLessThan(30);
    expect(story.filter((text) => text.includes('is stale'))).toHaveLength(1);
    expect(story).toContainEqual(expect.stringMatching(/asks n\d to put cart/));
    expect(story.at(-1)).toBe(`${factsByPeriod(lab)[1]}.`);
  });

  it('narrates and diagnoses any one of its requests alone', async () => {
    const lab = await play(
      {},
      1000,
      (lab) => lab.partition([['n1', 'n2']]),
      (lab) => lab.kill('n1'),
    );
    const trace = new TraceLog();
    trace.append(lab.events());

    const marks = marksOf(lab);
    expect(marks.map(kindOfMark)).toEqual(expect.arrayContaining(['ok', 'stale', 'failed']));
    for (const mark of marks) {
      const beats = beatsOfRequest(trace, mark);
      const diagnosis = whyOf(trace, mark.request);
      expect(beats.filter(({ kind }) => kind === 'request-sent')).toMatchObject([{ at: mark.at - mark.latencyUs }]);
      expect(new Set(beats.map(({ key }) => key))).toEqual(new Set([mark.key]));
      expect(diagnosis).toMatch(mark.response === 'stale' ? /and missed/ : /via n\d/);
    }
  });

  it('names the hint limit', async () => {
    const lab = await create({ hintLimit: 5 }, { seed: 1 });
    await lab.kill('n1');
    await lab.runFor(8000);
    await lab.load({ perSecond: 10, durationMs: 5000, reads: 0 });
    await lab.start('n1');
    await lab.whenIdle();

    const story = storyOf(lab);
    expect(story.length).toBeLessThan(30);
    expect(story).toContain('With n1 down, 9 of 99 requests got no response.');
    expect(story).toContainEqual(expect.stringContaining('the hint limit of 5'));
  });

  it('names the replica of a hot key as the bottleneck (rule 47)', async () => {
    const lab = await create({ n: 1, r: 1, w: 1, serviceRate: 10 }, { seed: 1 });
    await lab.put('load:1', 'pen');
    await lab.startLoad({ ...TRAFFIC, keys: 1 });
    await lab.runFor(5000);

    const [owner] = lab.view('versions').get('load:1')?.holders.keys() ?? [];
    expect(storyOf(lab)).toContain(`The bottleneck is ${owner}, which is overloaded and rejects work.`);
  });
});
