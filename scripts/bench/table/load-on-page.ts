// Measures the built page's throughput (in wall-clock time) and frame rate under load.
import type { Page } from 'playwright';
import type { ExecutorName } from '#simulator/lab/api/lab-api.ts';
import type { Series } from './series';

/** The rates per second that the browser reaches without any Ringside code. */
export interface LoadLimits {
  readonly operations: number;
  readonly windows: number;
}

interface Run {
  readonly n: number;
  readonly operations: number;
  readonly windows: number;
  readonly frames: number;
  readonly worstFrameMs: number;
}

/** The load duration in lab time, scaled to give a few thousand operations for any client count. */
const loadDurationMs = (clients: number): number => Math.min(4000, Math.max(1000, 60_000 / clients));
/** JIT warm-up for the workers: the first 5,000 requests run at half the speed reached after 50,000. */
const WARM_UP_MS = 2000;
/** The length of a simulation time window, which is the minimum latency of the default links. */
const WINDOW_MS = 5;

export async function measureLoadOnPage(
  page: Page,
  executor: ExecutorName,
  limits?: LoadLimits,
): Promise<readonly Series[]> {
  const where = executor === 'workers' ? 'five workers' : 'a simulation in the page';
  const metricsOnly = await measureAtClientCounts(page, executor, 'counts', [1, 64, 512]);
  const traced = await measureAtClientCounts(page, executor, 'all', [10, 64, 512]);
  const operations = withGoal(10_000, seriesOf(`quorum operations, metrics only, ${where}`, metricsOnly, 'operations'));
  const windows = seriesOf('windows of lab time under that load', metricsOnly, 'windows');
  const frameSeries = (runs: readonly Run[], load: string): Series[] => [
    withGoal(30, seriesOf(`frames, ${load}, ${where}`, runs, 'frames')),
    {
      ...withGoal(100, seriesOf(`longest frame, ${load}, ${where}`, runs, 'worstFrameMs')),
      unit: 'ms',
      better: 'less',
    },
  ];
  return [
    ...(limits === undefined
      ? [operations]
      : [
          withBaseline(limits.operations, 'BroadcastChannel in batches, or IndexedDB', operations),
          withBaseline(limits.windows, 'bare windows', windows),
        ]),
    ...frameSeries(metricsOnly, 'counted'),
    seriesOf(`quorum operations, fully traced, ${where}`, traced, 'operations'),
    ...frameSeries(traced, 'fully traced'),
  ];
}

const seriesOf = (name: string, runs: readonly Run[], figure: keyof Run): Series => ({
  name,
  unit: 'a second',
  per: 'clients',
  better: 'more',
  points: runs.map((run) => ({ n: run.n, value: run[figure] })),
});

const withGoal = (value: number, series: Series): Series => ({ ...series, goal: { n: 512, value } });

const withBaseline = (limit: number, limitName: string, series: Series): Series => ({
  ...series,
  limitName,
  points: series.points.map((point) => ({ ...point, limit })),
});

async function measureAtClientCounts(
  page: Page,
  executor: ExecutorName,
  trace: Plan['trace'],
  counts: readonly number[],
): Promise<Run[]> {
  const runs: Run[] = [];
  for (const n of counts) {
    const plan = { executor, trace, clients: n, durationMs: loadDurationMs(n), warmUpMs: WARM_UP_MS };
    const { requests, seconds, frames } = await page.evaluate(runLoadInPage, plan);
    runs.push({
      n,
      operations: requests / seconds,
      windows: plan.durationMs / WINDOW_MS / seconds,
      frames: frames.length / seconds,
      worstFrameMs: Math.max(...frames),
    });
  }
  return runs;
}

interface Plan {
  readonly executor: ExecutorName;
  readonly trace: 'all' | 'counts';
  readonly clients: number;
  readonly durationMs: number;
  readonly warmUpMs: number;
}

/** Runs one load test on a new cluster. A traced load runs during playback, as it does when started from the UI. */
async function runLoadInPage({ executor, warmUpMs, ...load }: Plan) {
  const lab = await window.ringside?.create({}, { executor });
  if (lab === undefined) throw new Error('the page has no cluster');
  await (load.trace === 'all' ? lab.play() : lab.load({ clients: 512, durationMs: warmUpMs, trace: 'counts' }));
  const frames: number[] = [];
  const started = performance.now();
  let last = started;
  let isOver = false;
  const onFrame = (now: number): void => {
    frames.push(now - last);
    last = now;
    if (!isOver) requestAnimationFrame(onFrame);
  };
  requestAnimationFrame(onFrame);
  const { requests } = await lab.load(load);
  isOver = true;
  return { requests, seconds: (performance.now() - started) / 1000, frames };
}
