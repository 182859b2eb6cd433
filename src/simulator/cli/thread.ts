// Starts worker threads, both in the installed package and in a checkout, where they need a TypeScript loader.
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { Worker, type WorkerOptions } from 'node:worker_threads';

/** Returns the URL of tsx's ES module API. Its CommonJS API cannot register a loader. */
export const tsxApiUrl = (): string =>
  pathToFileURL(
    createRequire(import.meta.url)
      .resolve('tsx/esm/api')
      .replace(/cjs$/, 'mjs'),
  ).href;

export function spawnThread(url: string, options: WorkerOptions): Worker {
  if (!url.endsWith('.ts')) return new Worker(new URL(url), { ...options, execArgv: [] });
  const source = `import(${JSON.stringify(tsxApiUrl())}).then(({ register }) => register() && import(${JSON.stringify(url)}))`;
  return new Worker(source, { ...options, execArgv: [], eval: true });
}
