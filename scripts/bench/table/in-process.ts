// The benchmark rows measured in Node, bundled like the page. Prints each series as a JSON line.
import { assert } from '#base/assert.ts';
import { addTime } from '#base/ids.ts';
import { expectSync } from '#base/maybe-promise.ts';
import { ClusterRun } from '#simulator/cluster/conductor/run/cluster-run.ts';
import { newClusterOptions } from '#simulator/cluster/conductor/run/cluster-state.ts';
import { InProcessExecutor } from '#simulator/cluster/executors/in-process-executor.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { cpuSeconds } from '../variants';
import {
  benchClockComparison,
  benchMerkleUpdate,
  benchRingLookup,
  type HotPath,
  hasBenchmarkResult,
} from './hot-paths';
import type { Point, Series } from './series';

const WARM_UP_SECONDS = 2;
const LAB_SECONDS = 2;

/** Benchmarks a large idle cluster in process: heartbeats, failure detection and the ring, with the trace discarded. */
function measureIdleCluster(nodes: number) {
  const started = cpuSeconds();
  const run = new ClusterRun(
    newClusterOptions(settingsFrom({ nodes }), 1, false),
    new InProcessExecutor({ boot: prepareBoot }),
  );
  expectSync(run.open());
  run.takeEvents();
  const opened = cpuSeconds();
  runFor(run, WARM_UP_SECONDS);
  const warm = cpuSeconds();
  runFor(run, LAB_SECONDS);
  const done = cpuSeconds();
  return {
    nodes,
    startupCpuSeconds: opened - started,
    cpuPerLabSecond: (done - warm) / LAB_SECONDS,
    megabytes: process.memoryUsage().rss / 1e6,
  };
}

function runFor(run: ClusterRun, labSeconds: number): void {
  const end = addTime(run.now, labSeconds * 1_000_000);
  while (expectSync(run.advance(end))) run.takeEvents();
}

function measureNodeScaling(): readonly Series[] {
  const runs = [100, 1000, 10_000].map(measureIdleCluster);
  const common = { per: 'nodes', better: 'less' } as const;
  return [
    {
      ...common,
      name: 'one lab second of gossip in process',
      unit: 's of CPU',
      points: runs.map(({ nodes, cpuPerLabSecond }) => ({ n: nodes, value: cpuPerLabSecond })),
      goal: { n: 10_000, value: 2 },
    },
    {
      ...common,
      name: 'memory in process',
      unit: 'MB',
      points: runs.map(({ nodes, megabytes }) => ({ n: nodes, value: megabytes })),
      goal: { n: 10_000, value: 4000 },
    },
    {
      ...common,
      name: 'nodes created in process',
      unit: 's of CPU',
      points: runs.map(({ nodes, startupCpuSeconds }) => ({ n: nodes, value: startupCpuSeconds })),
    },
  ];
}

function hotPathSeries(per: string, goal: number, runs: readonly HotPath[]): Series {
  const [first] = runs;
  const last = runs.at(-1);
  assert(first !== undefined && last !== undefined && hasBenchmarkResult(), 'at least one measurement is required');
  return {
    name: first.name,
    unit: 'ns',
    per,
    better: 'less',
    points: runs.map(({ n, ours, theirs }) => ({ n, value: ours, limit: theirs })),
    limitName: first.packageName,
    goal: { n: last.n, value: goal },
  };
}

async function measureFirstProjection(): Promise<Series> {
  const points: Point[] = [];
  for (const puts of [2000, 20_000]) {
    const lab = await create({}, { seed: 1 });
    for (let done = 0; done < puts; done += 500)
      await Promise.all(Array.from({ length: 500 }, (_, i) => lab.put(`key ${done + i}`, i)));
    const started = cpuSeconds();
    assert(lab.view('versions').size > 0, 'the first view must process the trace');
    points.push({ n: puts, value: cpuSeconds() - started });
    await lab.close();
  }
  return {
    name: 'first view of a run',
    unit: 's',
    per: 'puts',
    better: 'less',
    points,
    goal: { n: 20_000, value: 0.2 },
  };
}

const printSeries = (...all: readonly Series[]): void => {
  for (const series of all) console.log(JSON.stringify(series));
};

printSeries(...measureNodeScaling()); // must run first, because it measures process-wide memory
printSeries(hotPathSeries('tokens', 250, [benchRingLookup(5), benchRingLookup(100), benchRingLookup(10_000)]));
printSeries(hotPathSeries('pairs', 150, [benchClockComparison(1), benchClockComparison(3), benchClockComparison(10)]));
printSeries(hotPathSeries('keys', 5000, [benchMerkleUpdate(100), benchMerkleUpdate(1000), benchMerkleUpdate(5000)]));
printSeries(await measureFirstProjection());
