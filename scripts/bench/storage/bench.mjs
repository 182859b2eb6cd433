// `npm run bench:storage [keys [rounds]]`: compares the engine with raw IndexedDB and browser-level in Chromium, using
// 100-byte values. The engine and raw IndexedDB commit with strict durability. browser-level has no such option, so it
// uses the browser's default (relaxed).
import { measureStorage, median, WRITES } from './measure.mjs';

printMedians(await measureStorage(Number(process.argv[2] ?? 100_000), Number(process.argv[3] ?? 3)));

/**
 * Prints medians across rounds. Ratios are computed per round before taking the median.
 * @param {readonly ReadonlyMap<string, number>[]} measured
 */
function printMedians(measured) {
  for (const name of measured[0]?.keys() ?? []) {
    const value = median(measured.map((round) => round.get(name) ?? Number.NaN));
    console.log(name.padEnd(44), value.toLocaleString('en', { maximumFractionDigits: value < 1_000 ? 1 : 0 }));
  }
  /** @type {[string, string, string, number][]} */
  const ratios = [
    ['durable writes to browser-level in batches', WRITES, 'browser-level: batches of 1,000', 30],
    ['durable writes to packed 60 KiB values', WRITES, 'raw: records packed into 60 KiB values', 0.25],
    ['warm reads to browser-level', 'engine: get, warm cache', 'browser-level: get', 30],
    ['cold reads to browser-level', 'engine: get, no cache', 'browser-level: get', 1],
    ['absent keys to browser-level', 'engine: get of an absent key', 'browser-level: get of an absent key', 100],
    ['range scan to raw getAll', 'engine: range scan', 'raw: getAll', 1],
  ];
  console.log(`\n${'ratio, median (each round)'.padEnd(44)}    is  wanted`);
  for (const [name, above, below, wanted] of ratios) {
    const all = measured.map((round) => (round.get(above) ?? Number.NaN) / (round.get(below) ?? Number.NaN));
    printRatio(name, all, wanted);
  }
  const reopenings = measured.map((round) => 500 / (round.get('engine: reopening (ms)') ?? Number.NaN));
  printRatio('500 ms target to reopening time', reopenings, 1);
}

/** @type {(name: string, rounds: readonly number[], wanted: number) => void} */
function printRatio(name, rounds, wanted) {
  const is = median(rounds);
  const each = rounds.map((ratio) => ratio.toFixed(2)).join(' ');
  const verdict = is >= wanted ? 'reached' : 'missed';
  console.log(name.padEnd(42), is.toFixed(2).padStart(8), wanted.toFixed(2).padStart(7), verdict, `(${each})`);
}
