// Runs a merge function from the user's own module on a worker thread, so that a call that never returns can be
// stopped. This file is also the thread's entry point.
import { statSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { type Worker, workerData } from 'node:worker_threads';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { spawnThread } from '#simulator/cli/thread.ts';
import { type Place, placeInStack, placeText, stackOfThread } from './error-place';
import type { JobReply, LoadMessage, LoadOutput, ModuleJob, ThreadData, ThreadMessage } from './module-jobs';

const ROLE = 'ringside-merge-checker';
const POLL_MS = 100;
const MAX_PRINTED_LINES = 10;

if (workerData?.role === ROLE) void import('./module-jobs').then(({ serveJobs }) => serveJobs(workerData));

export interface ModuleOptions {
  readonly path: string;
  /** The time limit for one call of the function. */
  readonly timeoutSeconds: number;
  /** The time limit for loading the module, which may compile a whole application. */
  readonly loadSeconds: number;
}

/** Throws LabError `no-file`. */
export function requireModuleFile(path: string): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile())
    throw new LabError('no-file', `${path} cannot be loaded: ${stats ? 'it is a folder' : 'there is no such file'}.`);
}

/** The thread loads the module for its first job. */
export class ModuleThread {
  readonly #worker: Worker;
  readonly #files = new Set<string>();
  readonly #calls = new Int32Array(new SharedArrayBuffer(4));
  readonly #isCancelled = new Int32Array(new SharedArrayBuffer(4));
  #onReply: (reply: JobReply) => void = () => {};
  #loadOutput: LoadOutput = {};
  /** Why the thread has ended. */
  #failure: JobReply | undefined;

  constructor(
    private readonly options: ModuleOptions,
    onFile: (file: string) => void = () => {},
  ) {
    const { path } = options;
    const data: ThreadData = { path, calls: this.#calls, isCancelled: this.#isCancelled };
    // Discard the merge function's console output, because the function runs thousands of times.
    this.#worker = spawnThread(import.meta.url, {
      name: ROLE,
      workerData: { ...data, role: ROLE },
      stdout: true,
      stderr: true,
    });
    this.#worker.stdout.resume();
    this.#worker.stderr.resume();

    this.#worker.on('message', (message: ThreadMessage | LoadMessage) => {
      if ('output' in message) this.#addOutput(message.output);
      else if ('loadWarning' in message) this.#loadOutput = { ...this.#loadOutput, warning: message.loadWarning };
      else if ('file' in message) {
        this.#files.add(message.file);
        onFile(message.file);
      } else this.#onReply(message);
    });
    this.#worker.on('error', (thrown: Error) =>
      this.#fail(`${path} failed: ${thrownMessage(thrown)}.`, placeInStack(`${thrown?.stack}`, this.#files)),
    );
    this.#worker.on('exit', (code) => this.#fail(`${path} called process.exit(${code}).`));
  }

  /** REQUIRES: no other job is running. */
  async run<Job extends ModuleJob>(job: Job): Promise<JobReply<Job>> {
    const timer = this.#watchForHang();
    const reply = await new Promise<JobReply>((succeed) => {
      if (this.#failure !== undefined) return succeed(this.#failure);
      this.#onReply = succeed;
      Atomics.store(this.#isCancelled, 0, 0);
      this.#worker.postMessage(job);
    });
    clearInterval(timer);

    // What a module printed often says why it did not load.
    const { printed = [] } = this.#loadOutput;
    const hasNotLoaded = 'error' in reply && (reply.isLoadError || Atomics.load(this.#calls, 0) === 0);
    const explained = hasNotLoaded &&
      printed.length > 0 && { error: `${reply.error} It printed:\n${printed.join('\n')}` };
    return { ...reply, ...this.#loadOutput, ...explained } as JobReply<Job>;
  }

  /** Makes the running job fail before its next call of the function. */
  cancel(): void {
    Atomics.store(this.#isCancelled, 0, 1);
  }

  close(): void {
    void this.#worker.terminate();
  }

  #addOutput(text: string): void {
    const lines = stripVTControlCharacters(text).split(/\r?\n/).filter(Boolean);
    const printed = [...(this.#loadOutput.printed ?? []), ...lines].slice(-MAX_PRINTED_LINES);
    this.#loadOutput = { ...this.#loadOutput, printed };
  }

  #fail(message: string, place?: Place): void {
    this.#failure ??= { error: place ? `${placeText(place)}: ${message}` : message, place, hasEnded: true };
    this.#onReply(this.#failure);
    this.close();
  }

  #watchForHang(): NodeJS.Timeout {
    const { path, timeoutSeconds, loadSeconds } = this.options;
    let seen = 0;
    let waitedMs = 0;

    const timer = setInterval(async () => {
      const now = Atomics.load(this.#calls, 0);
      [seen, waitedMs] = [now, now === seen && now % 2 === 0 ? waitedMs + POLL_MS : 0];
      if (waitedMs <= (now === 0 ? loadSeconds : timeoutSeconds) * 1000) return;

      clearInterval(timer);
      const message =
        now === 0
          ? `${path} did not finish loading within ${loadSeconds} s.`
          : `The function in ${path} was stopped: a call did not return within ${timeoutSeconds} s. Check for an infinite loop or a promise that never settles, or raise --timeout.`;
      this.#fail(message, placeInStack(await stackOfThread(ROLE), this.#files));
    }, POLL_MS);
    return timer;
  }
}
