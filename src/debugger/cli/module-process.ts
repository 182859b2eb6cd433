// Hosts the thread of merge-module.ts in a child process. A loop that fills the memory makes V8 abort the whole process,
// and not only its thread, and the `debug` subcommand must survive that. This file is also the child's entry point.
import { type ChildProcess, fork, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { type ModuleOptions, ModuleThread } from './merge-module';
import type { JobReply, ModuleJob, ThreadMessage } from './module-jobs';

const ROLE = 'ringside-merge-process';

const HAS_PROCESS_GROUPS = process.platform !== 'win32';

/** Ends the child with every process that the user's module has started. REQUIRES: the child leads a process group. */
function killWithDescendants(pid: number): void {
  if (!HAS_PROCESS_GROUPS) return void spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {} // all of them have ended
}

// The parent may have ended while this process started.
if (process.argv[2] === ROLE && process.connected) {
  const send = (message: ThreadMessage) => process.send?.(message);
  const thread = new ModuleThread(JSON.parse(process.argv[3] ?? ''), (file) => send({ file }));
  process.on('message', (job: ModuleJob | 'cancel') =>
    job === 'cancel' ? thread.cancel() : thread.run(job).then(send),
  );
  // `process.exit` would wait for a thread that is blocked in native code.
  process.on('disconnect', () => killWithDescendants(process.pid));
}

export class ModuleProcess {
  readonly #child: ChildProcess;
  #queue: Promise<unknown> = Promise.resolve();
  #onReply: (reply: JobReply) => void = () => {};
  #isClosed = false;
  /** Why the process can run no further job. */
  #failure: JobReply | undefined;

  constructor(options: ModuleOptions, onFile: (file: string) => void) {
    this.#child = fork(fileURLToPath(import.meta.url), [ROLE, JSON.stringify(options)], {
      detached: HAS_PROCESS_GROUPS,
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    this.#child.on('message', (message: ThreadMessage) => {
      if ('file' in message) onFile(message.file);
      else if ('error' in message && message.hasEnded) this.#end(message);
      else this.#onReply(message);
    });

    const error = `Node crashed while it ran ${options.path}. Check for an infinite loop that fills the memory.`;
    this.#child.on('exit', () => this.#end({ error, hasEnded: true }));
    this.#child.on('error', ({ message }) => this.#end({ error: `Node failed: ${message}.`, hasEnded: true }));
  }

  get hasEnded(): boolean {
    return this.#failure !== undefined;
  }

  /** Jobs run one at a time. `signal` cancels this one. */
  run<Job extends ModuleJob>(job: Job, signal?: AbortSignal): Promise<JobReply<Job>> {
    const cancel = () => this.#child.connected && this.#child.send('cancel');
    const start = (succeed: (reply: JobReply) => void) => {
      if (this.#failure !== undefined || signal?.aborted) return succeed(this.#failure ?? { error: 'Cancelled.' });

      this.#onReply = succeed;
      signal?.addEventListener('abort', cancel);
      this.#child.send(job);
    };
    this.#queue = this.#queue
      .then(() => new Promise(start))
      .finally(() => signal?.removeEventListener('abort', cancel));
    return this.#queue as Promise<JobReply<Job>>;
  }

  close(): void {
    // The id may later be given to another process.
    if (!this.#isClosed && this.#child.pid !== undefined) killWithDescendants(this.#child.pid);
    this.#isClosed = true;
  }

  #end(failure: JobReply): void {
    this.#failure ??= failure;
    this.#onReply(this.#failure);
    this.close();
  }
}
