// Checks a merge function from the user's own module. The check runs on a worker thread, so that a call that never
// returns can be stopped. This file is also the thread's entry point.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, type Module } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import { runMergeCheck } from '../analysis/merging/checker/check-merge';
import type { MergeReport } from '../analysis/merging/checker/report';
import { LabError, thrownMessage } from '../base/lab-error';
import { resolveTsxApi, spawnThread } from './thread';

const ROLE = 'ringside-merge-checker';
const POLL_MS = 100;
/** The time limit for loading the user's module. It is generous, because loading may compile a whole application. */
const LOAD_SECONDS = 120;

export interface ModuleJob {
  readonly input: unknown;
  readonly path: string;
  readonly exportName: string | undefined;
  readonly call: string | undefined;
  readonly page: string | undefined;
  readonly timeoutSeconds: number;
}

interface ThreadData extends ModuleJob {
  readonly role: typeof ROLE;
  /**
   * A shared counter for detecting hangs: 0 while loading, even during a call of the merge function, odd between calls.
   */
  readonly calls: Int32Array;
}

type Reply = { readonly report: MergeReport } | { readonly error: string };

if (workerData?.role === ROLE) void runCheckInThread(workerData);

async function runCheckInThread({ input, path, exportName, call, page, calls }: ThreadData): Promise<void> {
  const reply = (message: Reply) => parentPort?.postMessage(message);
  // Keep the thread alive, so that a promise that never settles is reported as a timeout instead of ending the thread.
  parentPort?.on('message', () => {});
  try {
    const module = await importModule(path);
    Atomics.add(calls, 0, 1);
    const onCall = () => {
      Atomics.add(calls, 0, 1);
      return () => void Atomics.add(calls, 0, 1);
    };
    reply({ report: await runMergeCheck(input, { module, export: exportName, call, page }, onCall) });
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    reply({ error: thrown.message });
  }
}

function nearestTsconfig(folder: string): string | undefined {
  const file = join(folder, 'tsconfig.json');
  return existsSync(file) ? file : dirname(folder) === folder ? undefined : nearestTsconfig(dirname(folder));
}

/** Loads with tsx if available, because tsx follows tsconfig.json. Otherwise TypeScript types are only stripped. */
async function importModule(path: string): Promise<object> {
  const file = resolve(path);
  if (!existsSync(file)) throw new LabError('no-file', `${path} cannot be loaded: there is no such file.`);
  const url = pathToFileURL(file).href;
  const tsx = resolveTsxApi(url) ?? resolveTsxApi(import.meta.url);
  try {
    if (tsx !== undefined) {
      const tsconfig = process.env.TSX_TSCONFIG_PATH ?? nearestTsconfig(dirname(file));
      // The CommonJS loader takes no options. This thread has its own copy of the environment.
      if (tsconfig !== undefined) process.env.TSX_TSCONFIG_PATH = tsconfig;
      createRequire(tsx)('tsx/cjs/api').register();
      (await import(/* @vite-ignore */ tsx)).register({ tsconfig });
    } else if (/\.[cm]?tsx?$/.test(file)) return await requireTypeScript(file);
    const exports = await import(/* @vite-ignore */ url);
    // A file that was compiled to CommonJS has its exports under `default`.
    return exports.default?.__esModule ? exports.default : exports;
  } catch (thrown) {
    const advice =
      tsx === undefined
        ? ' If it needs a compiler, install tsx in your project.'
        : ' Path aliases come from the nearest tsconfig.json; TSX_TSCONFIG_PATH selects another.';
    throw new LabError(
      'bad-arguments',
      `${path} cannot be loaded: ${thrownMessage(thrown).split('\nRequire stack', 1)[0]}.${advice}`,
      { cause: thrown },
    );
  }
}

async function requireTypeScript(file: string): Promise<object> {
  const { transform } = await import('sucrase');
  const load = createRequire(file);
  for (const extension of ['.ts', '.mts', '.cts'])
    load.extensions[extension] = (module, name) => {
      const { code } = transform(readFileSync(name, 'utf8'), {
        transforms: ['typescript', 'imports'],
        disableESTransforms: true,
      });
      // Drop `.js` from a relative import if no such file exists: TypeScript sources import `name.ts` as `./name.js`.
      const linked = code.replace(/(?<=require\(')(\.[^']*)\.js(?='\))/g, (whole, stem) =>
        existsSync(resolve(name, '..', whole)) ? whole : stem,
      );
      (module as Module & { _compile(code: string, name: string): void })._compile(linked, name);
    };
  return load(file);
}

/** Rejects with LabError `bad-arguments` on bad input, or if a call exceeds the time limit or ends the thread. */
export async function checkMergeModule(job: ModuleJob): Promise<MergeReport> {
  const calls = new Int32Array(new SharedArrayBuffer(4));
  // Discard the merge function's console output, because the function runs thousands of times.
  const worker = spawnThread(import.meta.url, {
    workerData: { ...job, role: ROLE, calls },
    stdout: true,
    stderr: true,
  });
  worker.stdout.resume();
  worker.stderr.resume();
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise((succeed, reject) => {
      const fail = (message: string) => reject(new LabError('bad-arguments', message));
      let seen = 0;
      let waitedMs = 0;
      timer = setInterval(() => {
        const now = Atomics.load(calls, 0);
        [seen, waitedMs] = [now, now === seen && now % 2 === 0 ? waitedMs + POLL_MS : 0];
        if (now === 0 && waitedMs > LOAD_SECONDS * 1000)
          fail(`${job.path} did not finish loading within ${LOAD_SECONDS} s.`);
        if (now > 0 && waitedMs > job.timeoutSeconds * 1000)
          fail(
            `The function in ${job.path} was stopped: call ${now / 2} did not return within ${job.timeoutSeconds} s. Check for an infinite loop or a promise that never settles, or raise --timeout.`,
          );
      }, POLL_MS);
      worker.on('message', (reply: Reply) => ('report' in reply ? succeed(reply.report) : fail(reply.error)));
      worker.on('error', (thrown) => fail(`The check of ${job.path} failed: ${thrownMessage(thrown)}.`));
      worker.on('exit', (code) => fail(`${job.path} called process.exit(${code}) during the check.`));
    });
  } finally {
    clearInterval(timer);
    void worker.terminate();
  }
}
