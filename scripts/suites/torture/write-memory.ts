// Checks the engine for memory leaks over millions of writes to an in-memory disk. The key set is fixed, so any growth
// comes from the engine.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { utf8 } from '#base/bytes.ts';
import { randomStream } from '#base/random.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { openEngine } from '#store/storage/engine/engine.ts';

const KEYS = 20_000;
const VALUE_BYTES = 100;
const WRITES_PER_COMMIT = 10;
const A_MILLION = 1_000_000;
/** The allowed growth after the first million writes. It covers the few SSTables that a running compaction holds. */
const SLACK_BYTES = 8 * 1024 * 1024;

/** Prints memory usage after garbage collection every million writes. Throws if it grows. */
export async function checkWriteMemoryGrowth(writes: number, seed: number): Promise<void> {
  if (writes <= A_MILLION) throw new Error('The first million writes are warm-up: pass a larger --writes.');
  setFlagsFromString('--expose-gc');
  const gc: () => void = runInNewContext('gc');
  // ArrayBuffer memory is released only after an event loop turn.
  const collectGarbage = async (): Promise<void> => {
    for (let i = 0; i < 3; i++) {
      gc();
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  };
  const random = randomStream(seed, 'writes of the memory watch');
  let events = 0;
  const engine = await openEngine(memoryDisk(), { onEvent: () => events++ });
  const heaps: number[] = [];
  for (let n = 1; n <= writes; n++) {
    const value = new Uint8Array(VALUE_BYTES).fill(n);
    await engine.append([{ key: utf8(`key ${random.integer(1, KEYS)}`), value }]);
    if (n % WRITES_PER_COMMIT === 0) await engine.commit();
    if (n % A_MILLION !== 0 && n !== writes) continue;
    await engine.commit();
    await collectGarbage();
    const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
    heaps.push(heapUsed + arrayBuffers);
    const [heap, resident] = [heapUsed + arrayBuffers, rss].map((bytes) => `${(bytes / 1024 / 1024).toFixed(1)} MiB`);
    console.log(
      `  ${(n / A_MILLION).toFixed(1)} million writes: ${heap} in use, ${resident} resident, ${events} events`,
    );
  }
  await engine.close();
  const [first = 0, ...later] = heaps;
  const peak = Math.max(...later, first);
  if (peak > first + SLACK_BYTES) {
    throw new Error(`memory grows: ${first} bytes after the first million writes, ${peak} later`);
  }
}
