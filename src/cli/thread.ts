// Starts worker threads, both in the installed package and in a checkout, where they need a TypeScript loader.
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { Worker, type WorkerOptions } from 'node:worker_threads';

/**
 * Returns the URL of tsx's ES module API (its CommonJS API cannot register a loader), or undefined if tsx is missing.
 */
export function resolveTsxApi(from: string): string | undefined {
  try {
    return pathToFileURL(createRequire(from).resolve('tsx/esm/api').replace(/cjs$/, 'mjs')).href;
  } catch {
    return undefined;
  }
}

export function spawnThread(url: string, options: WorkerOptions): Worker {
  if (!url.endsWith('.ts')) return new Worker(new URL(url), { ...options, execArgv: [] });
  const source = `import(${JSON.stringify(resolveTsxApi(url))}).then(({ register }) => register() && import(${JSON.stringify(url)}))`;
  return new Worker(source, { ...options, execArgv: [], eval: true });
}
