// Keeps the user's module loaded, and loads it again after a change to a file that it imports. It polls the files,
// because file system events miss an editor's atomic rename, and do not cross Docker's or WSL's mounts.
import { EventEmitter } from 'node:events';
import { statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { ModuleOptions } from './merge-module';
import type { JobReply, ModuleJob } from './module-jobs';
import { ModuleProcess } from './module-process';
import { nearestFile, projectFolders } from './project-files';

const POLL_MS = 100;
/** A pause lasts this many times as long as the poll before it, so that a large project costs little CPU time. */
const PAUSE_FACTOR = 20;

/** Returns when the file or folder was last changed, or undefined if it is missing or cannot be read. */
function changedAtMs(path: string): number | undefined {
  try {
    return statSync(path).ctimeMs;
  } catch {
    return undefined;
  }
}

/** Emits `change` when `revision` rises. */
export class WatchedModule extends EventEmitter {
  /** Counts the changes to the files. */
  revision = 0;
  /** The time of the last change to each file or folder that the current revision depends on. */
  readonly #watched = new Map<string, number | undefined>();
  readonly #manifest: string | undefined;
  #revisedAtMs = Date.now();
  #isOutdated = false;
  #process: ModuleProcess | undefined;
  /** A process that has started but not loaded the module, so that a change need not wait for Node to start. */
  #spare: ModuleProcess | undefined;

  /** A change to one of `otherFiles` raises the revision too. */
  constructor(
    private readonly options: ModuleOptions,
    private readonly otherFiles: readonly string[],
  ) {
    super();
    this.setMaxListeners(0);
    this.#manifest = nearestFile(dirname(resolve(options.path)), 'package.json');
    this.#poll();
  }

  /** If a file changes meanwhile, the job runs again on the new code. */
  async run<Job extends ModuleJob>(job: Job, signal?: AbortSignal): Promise<JobReply<Job>> {
    const { revision } = this;
    if (this.#process === undefined || this.#process.hasEnded) {
      this.#process = this.#spare?.hasEnded === false ? this.#spare : this.#startProcess();
      this.#spare = undefined;
    }

    const reply = await this.#process.run(job, signal);
    if (revision !== this.revision) return this.run(job, signal);

    this.#spare ??= this.#startProcess();
    // A missing import may appear in any folder.
    if ('error' in reply && reply.isImportMissing)
      for (const folder of projectFolders(dirname(this.#manifest ?? resolve(this.options.path)))) this.#watch(folder);
    return reply;
  }

  #startProcess(): ModuleProcess {
    return new ModuleProcess(this.options, (file) => {
      // The file may have been saved again after Node read it. A time in the future comes from another clock.
      const changedMs = this.#watch(file) ?? 0;
      this.#isOutdated ||= changedMs > this.#revisedAtMs && changedMs <= Date.now();
    });
  }

  #watch(path: string): number | undefined {
    if (!this.#watched.has(path)) this.#watched.set(path, changedAtMs(path));
    return this.#watched.get(path);
  }

  #poll(): void {
    const startMs = performance.now();
    if (this.#isOutdated || [...this.#watched].some(([path, changedMs]) => changedAtMs(path) !== changedMs)) {
      this.#process?.close();
      this.#process = undefined;
      this.#watched.clear();
      this.#isOutdated = false;
      this.#revisedAtMs = Date.now() + 1;
      this.revision++;
      this.emit('change');
    }

    for (const path of [this.options.path, ...this.otherFiles]) this.#watch(path);
    if (this.#manifest !== undefined) this.#watch(this.#manifest);
    setTimeout(() => this.#poll(), POLL_MS + Math.min(performance.now() - startMs, POLL_MS / 2) * PAUSE_FACTOR).unref();
  }
}
