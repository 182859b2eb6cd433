// Benchmarks the UI's trace log: ingesting a full log and seeking within it.
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import { MAX_EVENTS, TraceLog } from '#simulator/trace/log/trace-log.ts';
import { cpuSeconds, median } from './variants';
import { runWorkload } from './workload';

const SEEKS = 200;
const BATCH_SIZE = 500;

export function benchmarkTraceLog(): void {
  const events: LabEvent[] = [];
  const operations = Math.ceil(MAX_EVENTS / 20);
  runWorkload({ seed: 1, operations, gapUs: 2000, keys: 64, hashing: false, events: (fresh) => events.push(...fresh) });
  const begun = cpuSeconds();
  const log = new TraceLog();
  for (let i = 0; i < MAX_EVENTS; i += BATCH_SIZE) {
    log.append(events.slice(i, i + BATCH_SIZE));
    log.latest();
  }
  const perSecond = MAX_EVENTS / (cpuSeconds() - begun);
  console.log(`ingested and projected: ${Math.round(perSecond)} events per second`);
  const unseen = new TraceLog();
  for (let i = 0; i < MAX_EVENTS; i += BATCH_SIZE) unseen.append(events.slice(i, i + BATCH_SIZE));
  const before = performance.now();
  unseen.latest();
  console.log(`first view of an unobserved run: ${(performance.now() - before).toFixed(1)} ms`);
  console.log(`seek to a distant time: ${timeSeeks(log, (i) => (i * 7919 * 997) % MAX_EVENTS)}`);
  console.log(`one event forward: ${timeSeeks(log, (i) => MAX_EVENTS / 2 + i)}`);
  console.log(`one event back: ${timeSeeks(log, (i) => MAX_EVENTS / 2 - i)}`);
}

function timeSeeks(log: TraceLog, targetIndex: (seek: number) => number): string {
  const times = Array.from({ length: SEEKS }, (_, i) => targetIndex(i)).map((place) => {
    const begun = process.hrtime.bigint();
    log.atIndex(place);
    return Number(process.hrtime.bigint() - begun) / 1e6;
  });
  return `median ${median(times).toFixed(2)} ms, longest ${Math.max(...times).toFixed(1)} ms`;
}
