// Measures memory growth in a long in-process run that discards its trace. The command log is retained by design (up to
// a limit), so it is reported separately.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { runWorkload } from './workload';

const SAMPLES = 10;

/** Prints the heap size at intervals, each after a full garbage collection. */
export function benchmarkMemoryGrowth(operations: number): void {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const heapUsedAfterGc = (): number => {
    collect();
    return process.memoryUsage().heapUsed;
  };
  const samples: { readonly operations: number; readonly heap: number; readonly disks: number }[] = [];
  const { handled, run } = runWorkload({
    seed: 1,
    operations,
    gapUs: 2000,
    keys: 64,
    hashing: false,
    events: (_events, done) => {
      if (done < ((samples.length + 1) * operations) / SAMPLES) return;
      samples.push({ operations: done, heap: heapUsedAfterGc(), disks: process.memoryUsage().arrayBuffers });
    },
  });
  const before = heapUsedAfterGc();
  const copy = structuredClone(run.log);
  const bytesOfCommand = (heapUsedAfterGc() - before) / copy.length;
  for (const { operations: done, heap, disks } of samples) {
    const log = done * bytesOfCommand;
    console.log(
      `${millionsText((handled * done) / operations)} M handled: heap without the log ${mibText(heap - log)} MiB, command log ${mibText(log)} MiB, bytes of disks and memtables ${mibText(disks)} MiB`,
    );
  }
}

const mibText = (bytes: number): string => (bytes / 2 ** 20).toFixed(1).padStart(6);
const millionsText = (count: number): string => (count / 1e6).toFixed(2).padStart(6);
