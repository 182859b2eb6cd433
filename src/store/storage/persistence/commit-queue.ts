// Group commit: at most one disk transaction is in flight, and all writes staged in the meantime share the next one.

import { isPromise, type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { randomStream } from '#base/random.ts';
import { type DiskSession, type DiskWrite, isDiskFull, MAX_CHUNK_BYTES, totalWriteBytes } from '../disk/disk';
import type { Staging } from './staging';
import type { TableStore } from './table-store';

/** The temporary file that `checkSpace` writes. Number 0 cannot collide with the engine's files, which start at 1. */
const SCRATCH_FILE = { store: 'wal', file: 0 } as const;

export class CommitQueue {
  /** The current disk operation: a transaction, or an exclusive read. */
  private inFlight: MaybePromise<unknown>;
  /** The next transaction, shared by all commits requested in the meantime. */
  private queued: MaybePromise<void> | undefined;
  /** Whether the disk is asynchronous. If so, commits requested in the same tick share one transaction. */
  private isAsync = false;
  /**
   * The last commit's error. It normally blocks all later commits, because the disk's state is unknown. A full disk is
   * the exception: nothing was written, so the next commit retries the writes in `refused`.
   */
  private failure: { reason: unknown; refused: readonly DiskWrite[] | undefined } | undefined;

  constructor(
    private readonly session: DiskSession,
    private readonly staging: Staging,
    private readonly tables: TableStore,
    /** Called while the disk writes `bytes` bytes, so that the engine can do other work in the meantime. */
    private readonly workAhead: (bytes: number) => void,
  ) {}

  /** Rethrows the error of a failed commit, after which the engine is read-only. */
  throwIfFailed(): void {
    if (this.failure) throw this.failure.reason;
  }

  /** Resolves when everything staged before the call is durable. */
  commit(): MaybePromise<void> {
    // Start at once only on an idle, synchronous disk. Otherwise join the queued transaction, so that a client that
    // commits in a loop cannot starve the others.
    if (!this.inFlight && !this.queued && !this.isAsync) return this.startCommit();
    this.queued ??= runSteps(this.commitWhenIdle());
    return this.queued;
  }

  get refusedBytes(): number {
    return totalWriteBytes(this.failure?.refused ?? []);
  }

  /**
   * Tests whether the disk has room for `bytes` by writing and deleting a scratch file in one transaction. The file's
   * bytes are random, because some backends compress.
   */
  checkSpace(bytes: number): MaybePromise<void> {
    const random = randomStream(1, 'scratch file');
    const filler = Uint8Array.from({ length: Math.min(bytes, MAX_CHUNK_BYTES) }, () => random.integer(0, 255));
    const writes: DiskWrite[] = [];
    for (let left = bytes; left > 0; left -= filler.length)
      writes.push({ kind: 'PutChunk', ...SCRATCH_FILE, chunk: writes.length, value: filler.slice(0, left) });
    writes.push({ kind: 'DeleteFile', ...SCRATCH_FILE });
    const { session } = this;
    return this.runExclusive(function* () {
      yield* wait(session.commit(writes));
    });
  }

  /** Runs `run` when no transaction is in flight. New commits wait until it finishes. */
  runExclusive<T>(run: () => Steps<T>): MaybePromise<T> {
    return runSteps(this.runWhenIdle(run));
  }

  private startCommit(): MaybePromise<void> {
    if (this.failure && !this.failure.refused) throw this.failure.reason;
    if (this.staging.isEmpty && !this.failure) return;
    const sent = runSteps(this.commitStaged());
    this.inFlight = sent;
    return sent;
  }

  private *commitWhenIdle(): Steps<void> {
    yield Promise.resolve();
    yield* this.waitUntilIdle();
    this.queued = undefined;
    yield* wait(this.startCommit());
  }

  private *runWhenIdle<T>(run: () => Steps<T>): Steps<T> {
    yield* this.waitUntilIdle();
    const running = runSteps(run());
    if (isPromise(running)) this.inFlight = running;
    try {
      return yield* wait(running);
    } finally {
      this.inFlight = undefined;
    }
  }

  private *waitUntilIdle(): Steps<void> {
    while (this.inFlight) {
      try {
        yield* wait(this.inFlight);
      } catch {
        // The operation's own caller receives the error, and `failure` blocks later commits if necessary.
      }
    }
  }

  private *commitStaged(): Steps<void> {
    const { bytes } = this.staging;
    const published = this.tables.uncommittedTables();
    const staged = this.staging.takeWrites();
    const writes = this.failure?.refused ? combineWrites(this.failure.refused, staged) : staged;
    try {
      const committed = this.session.commit(writes);
      this.isAsync = isPromise(committed);
      if (this.isAsync) this.workAhead(bytes);
      yield* wait(committed);
      this.failure = undefined;
      this.tables.markCommitted(published);
    } catch (reason) {
      this.failure = { reason, refused: isDiskFull(reason) ? writes : undefined };
      throw reason;
    } finally {
      this.inFlight = undefined;
    }
  }
}

// Merges the writes that a full disk rejected with newer ones. A newer PutMeta replaces an older one of the same name.
function combineWrites(refused: readonly DiskWrite[], staged: readonly DiskWrite[]): DiskWrite[] {
  const metaKeys = new Set(staged.map((write) => (write.kind === 'PutMeta' ? write.name : undefined)));
  return [...refused.filter((write) => write.kind !== 'PutMeta' || !metaKeys.has(write.name)), ...staged];
}
