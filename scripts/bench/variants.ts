// Variants of the fixed workload, interleaved so that machine noise affects all equally. Compares CPU time rather than
// wall time, because the lab is single-threaded and the machine may be shared.
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { runWorkload, type Workload, type WorkloadResult } from './workload';

export interface Variant {
  readonly name: string;
  readonly mix: () => Workload;
}

export interface Measured {
  readonly name: string;
  /** Median rates per second of CPU time, including garbage collection and compilation. */
  readonly handled: number;
  readonly events: number;
  readonly operations: number;
}

const WARM_UP_ROUNDS = 10;

/** The base workload. At its 2 ms gap between operations most nodes are always busy; at 50 ms, usually only one is. */
const dense: Workload = { seed: 1, operations: 4000, gapUs: 2000, keys: 64, hashing: false, events: () => {} };

export const VARIANTS: readonly Variant[] = [
  { name: 'trace dropped', mix: () => dense },
  { name: 'trace dropped, few operations a second', mix: () => ({ ...dense, gapUs: 50_000 }) },
  {
    name: 'trace kept in a list',
    mix: () => {
      const kept: LabEvent[] = [];
      return { ...dense, events: (events) => kept.push(...events) };
    },
  },
  {
    name: 'trace kept and projected, as the page does',
    mix: () => {
      const log = new TraceLog();
      return {
        ...dense,
        events: (events) => {
          log.append(events);
          log.latest();
        },
      };
    },
  },
  { name: 'trace hashed', mix: () => ({ ...dense, hashing: true }) },
];

export function measureVariants(variants: readonly Variant[], rounds: number): Measured[] {
  const taken = variants.map((): { readonly seconds: number; readonly done: WorkloadResult }[] => []);
  for (let round = 0; round < WARM_UP_ROUNDS + rounds; round++) {
    for (const [i, variant] of variants.entries()) {
      const mix = variant.mix();
      const seconds = cpuSeconds();
      const done = runWorkload(mix);
      if (round >= WARM_UP_ROUNDS) taken[i]?.push({ seconds: cpuSeconds() - seconds, done });
    }
  }
  return variants.map(({ name }, i) => {
    const runs = taken[i] ?? [];
    const perSecond = (count: (done: WorkloadResult) => number): number =>
      median(runs.map(({ seconds, done }) => count(done) / seconds));
    return {
      name,
      handled: perSecond((done) => done.handled),
      events: perSecond((done) => done.events),
      operations: perSecond((done) => done.operations),
    };
  });
}

/** User and system time of all threads of this process. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

export const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
