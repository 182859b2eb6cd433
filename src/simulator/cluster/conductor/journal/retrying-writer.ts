// Writes to a disk in ordered batches. Failed writes are retried at the next flush; errors are exposed in `lastError`
// instead of thrown.
import type { LabError } from '#base/lab-error.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { type Disk, type DiskSession, type DiskWrite, isDiskFull } from '#store/storage/disk/disk.ts';
import { SerialQueue } from '#store/storage/engine/serial-queue.ts';

type Put = Exclude<DiskWrite, { kind: 'DeleteFile' }>;

/** Maximum bytes of command log to buffer while the disk is full. */
const MAX_PENDING_LOG_BYTES = 256 * 1024;

const writeKey = (write: Put): string =>
  write.kind === 'PutMeta' ? write.name : `${write.store} ${write.file} ${write.chunk}`;

export class RetryingWriter {
  readonly #disk: Disk;
  #session: DiskSession | undefined;
  readonly #order = new SerialQueue();
  /** The latest unwritten value for each chunk or meta key. */
  #pending = new Map<string, Put>();
  /** Set once the disk is closed, is taken over by another session or cannot be reopened. */
  #isClosed = false;
  /** True once part of the command log was dropped for lack of space. Later entries cannot be replayed. */
  hasDroppedLog = false;
  /** The error of the last attempt; undefined if it succeeded. */
  lastError: LabError | undefined;

  constructor(disk: Disk, session: DiskSession) {
    this.#disk = disk;
    this.#session = session;
  }

  queueWrites(writes: readonly Put[]): void {
    if (this.#isClosed) return;
    for (const write of writes) this.#pending.set(writeKey(write), write);
  }

  /** Resolves when all earlier writes are durable, or when `lastError` explains why they are not. */
  flush(): MaybePromise<void> {
    return this.#order.run(() => (this.#pending.size === 0 ? undefined : runSteps(this.#commitPending())));
  }

  /** Reads the disk without blocking writes. Returns undefined if it is not open. */
  read<T>(read: (session: DiskSession) => Steps<T>): MaybePromise<T | undefined> {
    return this.#session && runSteps(read(this.#session));
  }

  close(): MaybePromise<void> {
    this.#isClosed = true;
    return this.#order.run(() => this.#session?.close());
  }

  // Drops the buffered log (but not the small snapshot), because retrying ever larger writes would slow the lab.
  #dropLogIfTooLarge(): void {
    const log = [...this.#pending].filter(([, write]) => write.kind === 'PutChunk' && write.store !== 'manifest');
    if (log.reduce((sum, [, { value }]) => sum + value.length, 0) <= MAX_PENDING_LOG_BYTES) return;
    for (const [place] of log) this.#pending.delete(place);
    this.hasDroppedLog = true;
  }

  *#commitPending(): Steps<void> {
    const sent = this.#pending;
    this.#pending = new Map();
    let isOpen = this.#session !== undefined;
    try {
      this.#session ??= yield* wait(this.#disk.open());
      isOpen = true;
      yield* wait(this.#session.commit([...sent.values()]));
      this.lastError = undefined;
    } catch (thrown) {
      this.lastError = thrown as LabError; // disks throw only LabError
      this.#pending = new Map([...sent, ...this.#pending]);
      if (isDiskFull(thrown)) {
        this.#dropLogIfTooLarge();
        return;
      }
      this.#session = undefined; // the browser may have closed the connection, so reopen next time
      if (isOpen && this.lastError.code !== 'disk-superseded') return;
      this.#isClosed = true;
      this.#pending = new Map();
    }
  }
}
