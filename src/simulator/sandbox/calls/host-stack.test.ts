// Browsers give their workers call stacks of different sizes. This test simulates that with Node worker threads, whose
// stack size can be set.
// @module-tag nightly
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, it } from 'vitest';

const ENDLESS = 'stack overflow: check for infinite recursion';
const TOO_DEEP = 'syntax error: stack overflow';
const nested = (wrap: string) => `let a = () => {}; for (let i = 0; i < 30000; i++) a = ${wrap};`;

const CASES = [
  ['const f = () => f(); f()', ENDLESS],
  ['const f = () => s.map(\n() =>\nf()); f()', ENDLESS],
  ['const f = () => s.sort(f); f()', ENDLESS],
  ['function* g() { yield* g(); } g().next()', ENDLESS],
  ['s.push(s); s.flat(Infinity)', ENDLESS],
  ['s.push(s); String(s)', ENDLESS],
  ['s.push(s); try { String(s); } catch { return "caught"; }', 'caught'],
  [`${nested('new Proxy(a, {})')} a.x`, ENDLESS],
  ['JSON.stringify(1, () => [1])', ENDLESS],
  ['JSON.parse("[".repeat(1e5))', TOO_DEEP],
  ['RegExp("(?:".repeat(1e5))', TOO_DEEP],
  ['const f = () => "a".replace(/a/, f); f()', ENDLESS],
  ['eval("!".repeat(1e5))', TOO_DEEP],
  [`${'('.repeat(5000)}1${')'.repeat(5000)}`, TOO_DEEP],
  ['return "still works"', 'still works'],
] as const;

const WORKER = `
  const { parentPort, workerData: { url, bodies } } = require('node:worker_threads');
  import('tsx/esm/api').then(async ({ tsImport }) => {
    const { compileCustomMerge } = await tsImport('./merge-function.ts', url);
    const results = [];
    for (const body of bodies) results.push((await compileCustomMerge({ mergeFunction: '(b, s) => {\\n' + body + '\\n}' }))(1, [2, 3]));
    parentPort.postMessage(results);
  });`;

async function resultsWith(stackSizeMb: number): Promise<unknown> {
  const workerData = { url: import.meta.url, bodies: CASES.map(([body]) => body) };
  const worker = new Worker(WORKER, { eval: true, workerData, resourceLimits: { stackSizeMb } });
  const [results] = await once(worker, 'message');
  await worker.terminate();
  return results;
}

it('the sandbox reports runaway recursion identically whether the host’s call stack is small or large', async () => {
  const [small, medium, large] = await Promise.all([0.4, 1, 32].map(resultsWith));
  expect(large).toMatchObject(
    CASES.map(([, expected]) =>
      expected === ENDLESS || expected === TOO_DEEP ? { error: { message: expected } } : { value: expected },
    ),
  );
  expect(medium).toEqual(large);
  expect(small).toEqual(large);
}, 60_000);
