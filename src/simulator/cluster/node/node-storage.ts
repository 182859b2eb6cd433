// One node's storage in lab time. Operations complete in issue order after the modelled disk latency, and only then run
// on the engine. All writes of a window share one commit; while the disk is full, each is committed separately.

import { assertUnreachable } from '#base/assert.ts';
import { textOf, utf8 } from '#base/bytes.ts';
import { type LabTime, labTime, usFromMs } from '#base/ids.ts';
import { LabError, thrownReason } from '#base/lab-error.ts';
import { isPromise, type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { probe } from '#base/probe.ts';
import type { RandomStream } from '#base/random.ts';
import type { Reason } from '#base/reasons.ts';
import type { StorageResult, StoredRecord } from '#store/protocol/inputs.ts';
import type { OperatorOutcome } from '#store/protocol/operator/operation.ts';
import type { MaintenanceTask, StorageCommand, WriteEntry } from '#store/protocol/outputs.ts';
import type { DiskLatency } from '#store/protocol/settings.ts';
import { isDiskFull } from '#store/storage/disk/disk.ts';
import type { Engine } from '#store/storage/engine/engine.ts';
import { CORRUPT } from '#store/storage/format/corruption.ts';
import { prefixBounds } from '#store/storage/format/key-range.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import type { StorageEvent } from '#store/storage/storage-event.ts';

/** Opens the node's storage engine. A read emits a ReadServed event only if `tracesReads` returns true. */
export type OpenEngine = (onEvent: (event: StorageEvent) => void, tracesReads: () => boolean) => MaybePromise<Engine>;

type ScanRange = Pick<Extract<StorageCommand, { readonly kind: 'Scan' }>, 'prefix' | 'after' | 'count' | 'bytes'>;
type Scanned = Extract<StorageResult, { readonly kind: 'Scanned' }>;

const WRITTEN: StorageResult = { kind: 'Written' };

export class NodeStorage {
  readonly #engine: Engine;
  readonly #mark: () => Uint8Array;
  #minUs = 1;
  #maxUs = 1;
  readonly #random: RandomStream;
  /** Completion time of the latest operation. Later operations never complete earlier. */
  #lastCompletion: LabTime;
  /** Whether the last commit failed on a full disk. */
  #isFull = false;
  /** The size of a commit that crashed the node on a full disk. The disk counts as full until that much is free. */
  #neededBytes = 0;
  /** True if the disk accepts small commits but has less than `#neededBytes` free. */
  #isNearlyFull = false;
  #uncommitted = false;
  /**
   * The error of an append, flush or compaction that failed partway. No more commits are allowed after it, because they could make a write
   * durable that the node never reported.
   */
  #failure: { readonly thrown: unknown } | undefined;

  /** `mark` returns the watermark to store with each commit. */
  constructor(engine: Engine, latency: DiskLatency, random: RandomStream, now: LabTime, mark: () => Uint8Array) {
    this.#engine = engine;
    this.#mark = mark;
    this.setLatency(latency);
    this.#random = random;
    this.#lastCompletion = now;
  }

  /** Sets the latency of operations issued from now on. */
  setLatency({ minMs, maxMs }: DiskLatency): void {
    this.#minUs = Math.max(1, usFromMs(minMs));
    this.#maxUs = Math.max(this.#minUs, usFromMs(maxMs));
  }

  /** Draws the completion time of an operation that is issued at `now`. */
  completionTime(now: LabTime): LabTime {
    const at = labTime(now + this.#random.integer(this.#minUs, this.#maxUs));
    if (at > this.#lastCompletion) this.#lastCompletion = at;
    return this.#lastCompletion;
  }

  /** Reads the records needed at start-up: the node's metadata, its hints and all readable data. */
  *readStartupRecords(): Steps<StoredRecord[]> {
    const needed = [...(yield* this.#scanPrefix('m/')), ...(yield* this.#scanPrefix('h/'))];
    const all = { count: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY };
    const purged = yield* this.#scanRange({ prefix: 'r/', after: 'r/', ...all }, 1024);
    const replicas = yield* this.#scanRange({ prefix: 'd/', after: 'd/', ...all }, 1024);
    // Copy the values, so that they do not retain the whole chunks they were read from.
    const kept = [...purged.records, ...replicas.records].map(({ key, value }) => ({ key, value: value.slice() }));
    return [...needed, ...kept];
  }

  *#scanPrefix(prefix: string): Steps<StoredRecord[]> {
    const entries = yield* wait(this.#engine.scan(utf8(prefix)));
    return entries.map(([key, value]) => ({ key: textOf(key), value }));
  }

  /** Returns corruption as a `Failed` result (rule 37). Any other error is thrown and crashes the node. */
  execute(command: StorageCommand): MaybePromise<StorageResult> {
    switch (command.kind) {
      case 'Write': {
        if (this.#isFull) return runSteps(this.tryCommit(command.batch));
        const appended = this.append(command.batch);
        return isPromise(appended) ? appended.then(() => WRITTEN) : WRITTEN;
      }
      case 'Read':
        return this.#read(command.keys);
      case 'Scan':
        return runSteps(this.#scanRange(command, 1));
      case 'Maintain':
        return runSteps(this.#maintain(command.task));
      default:
        assertUnreachable(command);
    }
  }

  // REQUIRES: the disk is not full.
  *#maintain(task: MaintenanceTask): Steps<StorageResult> {
    this.#uncommitted = true;
    try {
      return { kind: 'Maintained', outcome: yield* this.#runTask(task) };
    } catch (thrown) {
      this.#failure = { thrown };
      throw thrown;
    }
  }

  *#runTask(task: MaintenanceTask): Steps<OperatorOutcome> {
    const engine = this.#engine;
    if (task === 'compact-all') return yield* wait(engine.compactAll());

    const hasFlushed = yield* wait(engine.flush());
    if (task === 'prepare-compaction') yield* wait(engine.finishCompaction());
    return hasFlushed ? 'ok' : 'nothing-to-do';
  }

  // Nearly every read is served from a memtable, so this stays synchronous until a read has to wait for the disk.
  #read(keys: readonly string[]): MaybePromise<StorageResult> {
    const values: (Uint8Array | undefined)[] = [];
    try {
      for (const key of keys) {
        const found = this.#engine.get(utf8(key));
        if (isPromise(found)) return runSteps(this.#continueRead(keys, values, found));
        values.push(found);
      }
    } catch (thrown) {
      return corruptionResultOrThrow(thrown);
    }
    return { kind: 'Read', values };
  }

  *#continueRead(
    keys: readonly string[],
    values: (Uint8Array | undefined)[],
    found: PromiseLike<Uint8Array | undefined>,
  ): Steps<StorageResult> {
    try {
      values.push(yield* wait(found));
      for (const key of keys.slice(values.length)) values.push(yield* wait(this.#engine.get(utf8(key))));
    } catch (thrown) {
      return corruptionResultOrThrow(thrown);
    }
    return { kind: 'Read', values };
  }

  // Scans a key range in batches of `batchSize`, skipping corrupt blocks.
  *#scanRange({ prefix, after, count, bytes }: ScanRange, batchSize: number): Steps<Scanned> {
    const damage: Reason[] = [];
    const onDamage = (error: LabError): void => {
      damage.push(thrownReason(error));
    };
    const range = { gt: utf8(after), lt: prefixBounds(utf8(prefix)).lt };
    const iterator = yield* wait(this.#engine.iterator({ ...range, onDamage }));
    const found: StoredRecord[] = [];
    let ended = false;
    try {
      for (let size = 0; found.length < count && size < bytes && !ended;) {
        const entries = yield* wait(iterator.next(batchSize));
        ended = entries.length < batchSize;
        for (const [key, value] of entries) {
          found.push({ key: textOf(key), value });
          size += value.length;
        }
      }
    } finally {
      iterator.close();
    }
    const records = damage.length === 0 ? found : yield* this.#verifyByGet(found);
    return { kind: 'Scanned', records, next: ended ? undefined : found.at(-1)?.key, damage };
  }

  // A scan that skips a corrupt block may miss newer values in it, so confirm each returned value with a get.
  *#verifyByGet(found: readonly StoredRecord[]): Steps<StoredRecord[]> {
    const records: StoredRecord[] = [];
    for (const { key } of found) {
      const read = this.#read([key]);
      const result = isPromise(read) ? yield* wait(read) : read;
      const value = result.kind === 'Read' ? result.values[0] : undefined;
      if (value !== undefined) records.push({ key, value });
    }
    return records;
  }

  append(batch: readonly WriteEntry[]): MaybePromise<void> {
    if (batch.length === 0) return;
    this.#uncommitted = true;
    const recordAndRethrow = (thrown: unknown): never => {
      this.#failure = { thrown };
      throw thrown;
    };
    try {
      const appended = this.#engine.append(batch.map(({ key, value }) => ({ key: utf8(key), value })));
      return isPromise(appended) ? appended.then(undefined, recordAndRethrow) : appended;
    } catch (thrown) {
      return recordAndRethrow(thrown);
    }
  }

  /**
   * Appends and commits a batch immediately. If the disk is full, returns `Failed`, but the batch stays readable and
   * becomes durable with the next successful commit. REQUIRES: no other writes are uncommitted.
   */
  *tryCommit(batch: readonly WriteEntry[]): Steps<StorageResult> {
    try {
      if (this.#isNearlyFull) yield* this.#checkSpace(); // check first, so that retries do not use up the space
      if (this.#isFull) yield* wait(this.#engine.commit(this.#mark())); // retry the previous failed commit
      yield* wait(this.append(batch));
      yield* wait(this.#engine.commit(this.#mark())); // also commits the changes made by recovery
      yield* this.#checkSpace();
      this.#uncommitted = false;
      this.#isFull = false;
      return WRITTEN;
    } catch (thrown) {
      if (!isDiskFull(thrown)) throw thrown;
      this.#isFull = true;
      this.#uncommitted = false;
      this.#failure = undefined;
      return { kind: 'Failed', code: thrown.code, reason: thrownReason(thrown) };
    }
  }

  /** Makes the first commit after a start. From then on, commits fail as disk-full until `neededBytes` are free. */
  tryFirstCommit(batch: readonly WriteEntry[], neededBytes = 0): Steps<StorageResult> {
    this.#neededBytes = neededBytes;
    return this.tryCommit(batch);
  }

  *#checkSpace(): Steps<void> {
    if (this.#neededBytes === 0) return;
    if (this.#isNearlyFull) probe('nearly-full-disk');
    this.#isNearlyFull = true;
    yield* wait(this.#engine.checkSpace(this.#neededBytes));
    this.#isNearlyFull = false;
    this.#neededBytes = 0;
  }

  /** The size of the last commit, if it failed on a full disk. */
  get refusedBytes(): number {
    return this.#engine.refusedBytes;
  }

  /** Returns the durable data as the files of a LevelDB directory. */
  exportFiles(): MaybePromise<readonly ExportedFile[]> {
    return this.#engine.exportFiles();
  }

  /** Makes all appended writes durable. If an append has failed, throws its error and commits nothing. */
  commit(): MaybePromise<void> {
    if (this.#failure !== undefined) throw this.#failure.thrown;
    if (!this.#uncommitted) return;
    this.#uncommitted = false;
    return this.#engine.commit(this.#mark());
  }
}

function corruptionResultOrThrow(thrown: unknown): StorageResult {
  if (!(thrown instanceof LabError) || thrown.code !== CORRUPT) throw thrown;
  return { kind: 'Failed', code: thrown.code, reason: thrownReason(thrown) };
}
