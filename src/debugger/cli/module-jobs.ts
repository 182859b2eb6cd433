// The inside of the thread of merge-module.ts: loads the user's module, and calls its function for each job.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { format } from 'node:util';
import { parentPort } from 'node:worker_threads';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import type { DebugRun } from '../conflicts/calls/debug-run';
import { chooseExport, findSyntaxError, runModuleCall } from '../conflicts/calls/module-run';
import { runMergeCheck, runOwnCheck } from '../conflicts/checker/check-merge';
import type { ListedVerdict } from '../conflicts/checker/conflict-list';
import { judgeList, type ListInput } from '../conflicts/checker/judge-list';
import type { CallListener } from '../conflicts/checker/module-function';
import type { MergeReport, OwnReport } from '../conflicts/checker/report';
import { isInPackage, type Place, placeInStack, placeOfImport, placeText } from './error-place';
import { importModule } from './import-module';
import { explainMissingPackage } from './missing-package';

export interface ThreadData {
  readonly path: string;
  /** A shared counter for detecting hangs: 0 while loading, even during a call of the function, odd between calls. */
  readonly calls: Int32Array;
  /** 1 if the running job should stop. */
  readonly isCancelled: Int32Array;
}

/** `call` runs with the user's rights, so it must come from the command line. */
export interface ModuleJob {
  /** `choose` finds the function, `debug` merges the user's conflict, `own` judges it, and `check` runs the checker. */
  readonly kind: keyof JobResults;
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
  readonly own: OwnReport;
  readonly check: MergeReport;
  /** Its input is a `ListInput`. */
  readonly list: readonly ListedVerdict[];
}

export interface JobFailure {
  readonly error: string;
  readonly place?: Place | undefined;
  readonly isLoadError?: boolean;
  readonly isImportMissing?: boolean;
  /** True if the thread has ended, so that it can run no further job. */
  readonly hasEnded?: boolean;
}

/** What happened while the module loaded. */
export interface LoadOutput {
  /** The last lines that it printed. */
  readonly printed?: readonly string[];
  readonly warning?: string;
}

export type JobReply<Job extends ModuleJob = ModuleJob> = ({ readonly value: JobResults[Job['kind']] } | JobFailure) &
  LoadOutput;
export type ThreadMessage = JobReply | { readonly file: string };
export type LoadMessage = { readonly output: string } | { readonly loadWarning: string };

const MAX_LOG_LINES = 20;
const MAX_LOG_LENGTH = 2000;
/** Enough to reach the user's code from inside a library. */
const STACK_FRAMES = 50;

const post = (message: ThreadMessage | LoadMessage) => parentPort?.postMessage(message);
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
  const explanation = explainMissingPackage(reason, place?.file ?? resolve(path)) ?? `${reason}.`;
  const error = `${path} cannot be loaded: ${place ? `${placeText(place)}: ` : ''}${explanation}`;
  const isImportMissing = /(MODULE_NOT_FOUND|PATH_NOT_EXPORTED)$/.test(Object(thrown).code);
  return { error, place, isLoadError: true, isImportMissing };
}

/** Posts what the thread prints, because its streams would lose that if it exits. Returns a function that ends this. */
function forwardOutput(): () => void {
  let isForwarding = true;
  for (const stream of [process.stdout, process.stderr]) {
    const { write } = stream;
    stream.write = (...args: [string | Uint8Array]) => {
      if (isForwarding) post({ output: Buffer.from(args[0]).toString().slice(0, MAX_LOG_LENGTH) });
      return write.apply(stream, args);
    };
  }
  return () => {
    isForwarding = false;
  };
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
    const stopForwarding = forwardOutput();
    try {
      const file = realpathSync(path);
      addFile(file);
      return { module: await importModule(file, addFile, (loadWarning) => post({ loadWarning })), file };
    } catch (thrown) {
      // tsx reports the imported files through a message port.
      await new Promise((resume) => setTimeout(resume));
      return loadFailure(path, thrown);
    } finally {
      stopForwarding();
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
    if (kind === 'choose') return { value: await chooseExport(module, input, onCall) };
    if (kind === 'list') {
      const chosen = choosesExport ? await chooseExport(module, undefined, onCall) : exportName;
      return { value: await judgeList(input as ListInput, { module, export: chosen, call }, onCall) };
    }
    if (kind !== 'debug') {
      const chosen = choosesExport ? await chooseExport(module, input, onCall) : exportName;
      const check = kind === 'own' ? runOwnCheck : runMergeCheck;
      return { value: await check(input, { module, export: chosen, call, page }, onCall) };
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
