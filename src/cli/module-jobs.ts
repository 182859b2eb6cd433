// The inside of the thread of merge-module.ts: loads the user's module, and calls its function for each job.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { format } from 'node:util';
import { parentPort } from 'node:worker_threads';
import type { DebugRun } from '../analysis/merging/calls/debug-run';
import { chooseExport, findSyntaxError, runModuleCall } from '../analysis/merging/calls/module-run';
import { runMergeCheck } from '../analysis/merging/checker/check-merge';
import type { CallListener } from '../analysis/merging/checker/module-function';
import type { MergeReport } from '../analysis/merging/checker/report';
import { LabError, thrownMessage } from '../base/lab-error';
import { isInPackage, type Place, placeInStack, placeOfImport, placeText } from './error-place';
import { importModule } from './import-module';

export interface ThreadData {
  readonly path: string;
  /** A shared counter for detecting hangs: 0 while loading, even during a call of the function, odd between calls. */
  readonly calls: Int32Array;
  /** 1 if the running job should stop. */
  readonly isCancelled: Int32Array;
}

/** `call` runs with the user's rights, so it must come from the command line. */
export interface ModuleJob {
  /** `choose` finds the function, `debug` merges the user's own conflict, and `check` runs the merge checker. */
  readonly kind: 'choose' | 'debug' | 'check';
  readonly input?: unknown;
  readonly call?: string | undefined;
  /** Makes `check` use the function that `debug` chooses. */
  readonly choosesExport?: boolean;
  readonly exportName?: string | undefined;
  readonly page?: string | undefined;
}

interface JobResults {
  readonly choose: string;
  readonly debug: DebugRun;
  readonly check: MergeReport;
}

export interface JobFailure {
  readonly error: string;
  readonly place?: Place | undefined;
  readonly isLoadError?: boolean;
  readonly isImportMissing?: boolean;
  /** True if the thread has ended, so that it can run no further job. */
  readonly hasEnded?: boolean;
}

export type JobReply<Job extends ModuleJob = ModuleJob> = { readonly value: JobResults[Job['kind']] } | JobFailure;
export type ThreadMessage = JobReply | { readonly file: string };

const MAX_LOG_LINES = 20;
const MAX_LOG_LENGTH = 2000;
/** Enough to reach the user's code from inside a library. */
const STACK_FRAMES = 50;

const post = (message: ThreadMessage) => parentPort?.postMessage(message);
const files = new Set<string>();

function addFile(file: string): void {
  if (!files.has(file)) post({ file });
  files.add(file);
}

const placeOf = (thrown: unknown): Place | undefined => placeInStack(String(Object(thrown).stack), files);

/** Node gives no position for a syntax error in an ES module or in JSON. */
function placeOfSyntaxError(): Place | undefined {
  for (const file of [...files].filter((one) => !isInPackage(one) && existsSync(one)).reverse()) {
    const line = findSyntaxError(file, readFileSync(file, 'utf8'));
    if (line !== undefined) return { file, line };
  }
  return undefined;
}

function loadFailure(path: string, thrown: unknown): JobFailure {
  const message = thrownMessage(thrown);
  const place =
    placeOfImport(message) ?? placeOf(thrown) ?? (thrown instanceof SyntaxError ? placeOfSyntaxError() : undefined);
  const reason = message
    .replace(/^Transform failed.*\n.*?: ERROR: (.*)[\s\S]*/, 'syntax error: $1')
    .replace(/\nRequire stack[\s\S]*| imported from .*|\.$/, '');
  const advice = /^Cannot find \w+ '(?![./]|\w:)/.test(reason)
    ? ' Install the package. Path aliases come from the nearest tsconfig.json; TSX_TSCONFIG_PATH selects another.'
    : '';
  const error = `${path} cannot be loaded: ${place ? `${placeText(place)}: ` : ''}${reason}.${advice}`;
  return { error, place, isLoadError: true, isImportMissing: /MODULE_NOT_FOUND$/.test(Object(thrown).code) };
}

/** Runs `act`, and collects the first lines that it writes to the console. */
async function withLogs(logs: string[], act: () => Promise<DebugRun>): Promise<DebugRun> {
  const original = { ...console };
  for (const method of ['log', 'info', 'debug', 'warn', 'error'] as const)
    console[method] = (...parts) => logs.length < MAX_LOG_LINES && logs.push(format(...parts).slice(0, MAX_LOG_LENGTH));
  return act().finally(() => Object.assign(console, original));
}

export function serveJobs({ path, calls, isCancelled }: ThreadData): void {
  Error.stackTraceLimit = STACK_FRAMES;
  let loading: Promise<{ readonly module: object; readonly file: string } | JobFailure> | undefined;

  const load = async () => {
    try {
      const file = realpathSync(path);
      addFile(file);
      return { module: await importModule(file, addFile), file };
    } catch (thrown) {
      // tsx reports the imported files through a message port.
      await new Promise((resume) => setTimeout(resume));
      return loadFailure(path, thrown);
    } finally {
      Atomics.add(calls, 0, 1);
    }
  };

  const onCall: CallListener = () => {
    if (Atomics.load(isCancelled, 0) === 1) throw new LabError('cancelled', 'The check was cancelled.');
    Atomics.add(calls, 0, 1);
    return () => void Atomics.add(calls, 0, 1);
  };

  const runJob = async ({ kind, input, call, choosesExport, exportName, page }: ModuleJob): Promise<JobReply> => {
    loading ??= load();
    const loaded = await loading;
    if ('error' in loaded) return loaded;

    const { module, file } = loaded;
    if (kind === 'choose') return { value: chooseExport(module) };
    if (kind === 'check') {
      const options = { module, export: choosesExport ? chooseExport(module) : exportName, call, page };
      return { value: await runMergeCheck(input, options, onCall) };
    }

    const logs: string[] = [];
    const locate = (thrown: unknown) => {
      const place = placeOf(thrown);
      return place && { text: placeText(place), line: place.file === file ? place.line : undefined };
    };
    const takeLogs = () => logs.splice(0);
    return { value: await withLogs(logs, () => runModuleCall(input, { module, call, onCall, locate, takeLogs })) };
  };

  // The listener also keeps the thread alive, so that a promise that never settles is reported as a timeout.
  parentPort?.on('message', (job: ModuleJob) =>
    runJob(job).then(post, (thrown: unknown) => {
      if (!(thrown instanceof LabError)) throw thrown;
      post({ error: thrown.message });
    }),
  );
}
