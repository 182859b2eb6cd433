// Wraps a disk to inject faults: failed commits and reads, torn writes, corrupt, missing, truncated or swapped chunks,
// a full disk, and lost or rejected connections. Faults are plain data, so runs are reproducible.

import { assertUnreachable } from '#base/assert.ts';
import { LabError } from '#base/lab-error.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { reasonFor } from '#base/reasons.ts';
import {
  DISK_FULL,
  type Disk,
  type DiskSession,
  type DiskWrite,
  type FileStore,
  type StoredFile,
  totalWriteBytes,
} from './disk';

export type DiskFault =
  /** The next commit fails without writing anything. */
  | { readonly kind: 'FailCommit' }
  /**
   * The next commit fails after writing this fraction (0 to 1) of its leading chunks' bytes. Only table and log chunks
   * are torn, because a transactional disk cannot tear the MANIFEST.
   */
  | { readonly kind: 'TearCommit'; readonly share: number }
  /** The next read of chunks fails. */
  | { readonly kind: 'FailRead' }
  /** The connection closes, as when a browser clears site data, but the data survives and the disk can be reopened. */
  | { readonly kind: 'Disconnect' }
  /** The next open fails: an older connection does not close, or the browser does not answer in time. */
  | { readonly kind: 'RefuseOpen' }
  /** From now on, every commit that stores data fails for lack of space. */
  | { readonly kind: 'Full' }
  /** From now on, every commit of more than `bytes` fails for lack of space. */
  | { readonly kind: 'NearlyFull'; readonly bytes: number }
  /** Frees space and cancels pending failures. Corruption remains. */
  | { readonly kind: 'ClearFaults' }
  /**
   * Corrupts one stored chunk. `chunk` and `offset` are fractions (0 to 1) of the chunk count and chunk length.
   * `swapped` exchanges it with the next chunk of its file.
   */
  | {
      readonly kind: 'Damage';
      readonly store: FileStore;
      readonly how: 'flipped' | 'truncated' | 'missing' | 'swapped';
      readonly chunk: number;
      readonly offset: number;
    }
  /** Flips one bit of a `meta` value until it is rewritten. `offset` is a fraction of its length. */
  | { readonly kind: 'DamageMeta'; readonly name: string; readonly offset: number };

export interface FaultyDisk extends Disk {
  /** Injects a fault. A `Damage` fault has no effect if there is no chunk to corrupt. */
  inject(fault: DiskFault): void;
}

interface ChunkName {
  readonly store: FileStore;
  readonly file: number;
  readonly chunk: number;
}

type Damage =
  | { readonly how: 'flipped' | 'truncated'; readonly offset: number }
  | { readonly how: 'missing' }
  | { readonly how: 'swapped'; readonly other: ChunkName };

const chunkKey = ({ store, file, chunk }: ChunkName): string => `${store} ${file} ${chunk}`;

/** Wraps a disk so that faults can be injected. REQUIRES: the disk is empty, or only this wrapper has written to it. */
export function faultyDisk(disk: Disk): FaultyDisk {
  const state = new FaultState();
  return {
    inject: (fault) => state.inject(fault),
    open: () =>
      runSteps(
        (function* open(): Steps<DiskSession> {
          if (state.refuseOpen) {
            state.refuseOpen = false;
            throw new LabError('disk-blocked', reasonFor('disk-open-timed-out'));
          }
          return new FaultySession(yield* wait(disk.open()), state);
        })(),
      ),
    destroy() {
      state.forgetChunks();
      return disk.destroy();
    },
  };
}

class FaultState {
  failCommit: { readonly share: number } | undefined;
  failRead = false;
  refuseOpen = false;
  full = false;
  maxCommitBytes = Number.POSITIVE_INFINITY;
  /** Sessions are numbered from 1. Those numbered up to `disconnected` have lost their connection. */
  sessions = 0;
  disconnected = 0;
  /** The stored chunks, in the order first committed. A `Damage` fault picks its chunk by position in this order. */
  readonly #chunks = new Map<string, ChunkName>();
  readonly #damaged = new Map<string, Damage>();
  /** By `meta` key: the position of the flipped bit, as a fraction of the value's length. */
  readonly #damagedMeta = new Map<string, number>();

  get isIntact(): boolean {
    return this.#damaged.size === 0;
  }

  inject(fault: DiskFault): void {
    switch (fault.kind) {
      case 'FailCommit':
        this.failCommit = { share: 0 };
        return;
      case 'TearCommit':
        this.failCommit = { share: fault.share };
        return;
      case 'FailRead':
        this.failRead = true;
        return;
      case 'Disconnect':
        this.disconnected = this.sessions;
        return;
      case 'RefuseOpen':
        this.refuseOpen = true;
        return;

      case 'Full':
        this.full = true;
        return;
      case 'NearlyFull':
        this.maxCommitBytes = fault.bytes;
        return;

      case 'ClearFaults':
        this.maxCommitBytes = Number.POSITIVE_INFINITY;
        this.full = false;
        this.refuseOpen = false;
        this.disconnected = 0;
        this.failRead = false;
        this.failCommit = undefined;
        return;

      case 'Damage':
        this.#damageChunk(fault);
        return;
      case 'DamageMeta':
        this.#damagedMeta.set(fault.name, fault.offset);
        return;
      default:
        assertUnreachable(fault);
    }
  }

  #damageChunk({ store, how, chunk, offset }: Extract<DiskFault, { kind: 'Damage' }>): void {
    const stored = [...this.#chunks.values()].filter((name) => name.store === store);
    const index = Math.min(stored.length - 1, Math.floor(chunk * stored.length));
    const name = stored[index];
    if (name === undefined) return;
    if (how === 'flipped' || how === 'truncated') this.#damaged.set(chunkKey(name), { how, offset });
    else if (how === 'missing') this.#damaged.set(chunkKey(name), { how });
    else {
      const other = stored.find(({ file, chunk: number }) => file === name.file && number === name.chunk + 1);
      if (other === undefined) return;
      this.#damaged.set(chunkKey(name), { how, other });
      this.#damaged.set(chunkKey(other), { how, other: name });
    }
  }

  damageOf(name: ChunkName): Damage | undefined {
    return this.#damaged.get(chunkKey(name));
  }

  chunkNumbersOf(store: FileStore, file: number, first: number, last: number): number[] {
    const numbers: number[] = [];
    for (const name of this.#chunks.values()) {
      if (name.store === store && name.file === file && name.chunk >= first && name.chunk <= last) {
        numbers.push(name.chunk);
      }
    }
    return numbers.sort((a, b) => a - b);
  }

  damageOfMeta(name: string): number | undefined {
    return this.#damagedMeta.get(name);
  }

  trackCommitted(writes: readonly DiskWrite[]): void {
    for (const write of writes) {
      if (write.kind === 'PutMeta') this.#damagedMeta.delete(write.name);
      else if (write.kind === 'PutChunk') {
        const name = { store: write.store, file: write.file, chunk: write.chunk };
        this.#chunks.set(chunkKey(name), name);
        this.#damaged.delete(chunkKey(name));
      } else if (write.kind === 'DeleteFile') {
        for (const [text, name] of this.#chunks) {
          if (name.store !== write.store || name.file !== write.file) continue;
          this.#chunks.delete(text);
          this.#damaged.delete(text);
        }
      }
    }
  }

  forgetChunks(): void {
    this.#chunks.clear();
    this.#damaged.clear();
    this.#damagedMeta.clear();
  }
}

class FaultySession implements DiskSession {
  readonly #session: DiskSession;
  readonly #state: FaultState;
  readonly #number: number;

  constructor(session: DiskSession, state: FaultState) {
    this.#session = session;
    this.#state = state;
    this.#number = ++state.sessions;
  }

  readMeta(name: string): MaybePromise<Uint8Array | undefined> {
    this.#checkConnection();
    const offset = this.#state.damageOfMeta(name);
    return offset === undefined ? this.#session.readMeta(name) : runSteps(this.#readDamagedMeta(name, offset));
  }

  readChunks(store: FileStore, file: number, first: number, last: number): MaybePromise<readonly Uint8Array[]> {
    this.#checkConnection();
    if (this.#state.failRead) {
      this.#state.failRead = false;
      throw new LabError('disk-failed', reasonFor('disk-read-failed'));
    }
    return this.peekChunks(store, file, first, last);
  }

  peekChunks(store: FileStore, file: number, first: number, last: number): MaybePromise<readonly Uint8Array[]> {
    this.#checkConnection();
    if (this.#state.isIntact) return this.#session.readChunks(store, file, first, last);
    return runSteps(this.#readChunksWithDamage(store, file, first, last));
  }

  listFiles(store: FileStore): MaybePromise<readonly StoredFile[]> {
    this.#checkConnection();
    if (this.#state.isIntact) return this.#session.listFiles(store);
    return runSteps(this.#listFilesWithDamage(store));
  }

  commit(writes: readonly DiskWrite[]): MaybePromise<void> {
    this.#checkConnection();
    const { failCommit, full, maxCommitBytes } = this.#state;
    if (full ? writes.some(({ kind }) => kind !== 'DeleteFile') : totalWriteBytes(writes) > maxCommitBytes) {
      throw new LabError(DISK_FULL, reasonFor('disk-full'));
    }
    if (failCommit === undefined) return runSteps(this.#commitAndTrack(writes));
    this.#state.failCommit = undefined;
    return runSteps(this.#commitPartiallyAndThrow(tearWrites(writes, failCommit.share)));
  }

  close(): MaybePromise<void> {
    return this.#session.close();
  }

  #checkConnection(): void {
    if (this.#number > this.#state.disconnected) return;
    throw new LabError('disk-lost', reasonFor('disk-disconnected'));
  }

  *#commitAndTrack(writes: readonly DiskWrite[]): Steps<void> {
    yield* wait(this.#session.commit(writes));
    this.#state.trackCommitted(writes);
  }

  *#commitPartiallyAndThrow(landed: readonly DiskWrite[]): Steps<void> {
    if (landed.length > 0) yield* this.#commitAndTrack(landed);
    throw new LabError('disk-failed', reasonFor('disk-write-failed'));
  }

  *#readDamagedMeta(name: string, offset: number): Steps<Uint8Array | undefined> {
    const stored = yield* wait(this.#session.readMeta(name));
    return stored === undefined ? undefined : withFlippedBit(stored, offset);
  }

  *#readChunksWithDamage(store: FileStore, file: number, first: number, last: number): Steps<Uint8Array[]> {
    const chunks = yield* wait(this.#session.readChunks(store, file, first, last));
    const numbers = this.#state.chunkNumbersOf(store, file, first, last);
    const found: Uint8Array[] = [];
    for (const [i, bytes] of chunks.entries()) {
      const damage = this.#state.damageOf({ store, file, chunk: numbers[i] ?? first + i });
      const read = damage === undefined ? bytes : yield* this.#applyDamage(bytes, damage);
      if (read !== undefined) found.push(read);
    }
    return found;
  }

  *#applyDamage(bytes: Uint8Array, damage: Damage): Steps<Uint8Array | undefined> {
    switch (damage.how) {
      case 'missing':
        return undefined;
      case 'truncated':
        return bytes.slice(0, Math.floor(damage.offset * bytes.length));
      case 'flipped':
        return withFlippedBit(bytes, damage.offset);
      case 'swapped': {
        const { store, file, chunk } = damage.other;
        return (yield* wait(this.#session.readChunks(store, file, chunk, chunk)))[0];
      }
      default:
        return assertUnreachable(damage);
    }
  }

  *#listFilesWithDamage(store: FileStore): Steps<StoredFile[]> {
    const files = yield* wait(this.#session.listFiles(store));
    return files.flatMap(({ file, nextChunk }) => {
      const present = this.#state
        .chunkNumbersOf(store, file, 0, nextChunk)
        .filter((chunk) => this.#state.damageOf({ store, file, chunk })?.how !== 'missing');
      const last = present.at(-1);
      return last === undefined ? [] : [{ file, chunks: present.length, nextChunk: last + 1 }];
    });
  }
}

function withFlippedBit(bytes: Uint8Array, offset: number): Uint8Array {
  const copy = bytes.slice();
  const bit = Math.min(8 * copy.length - 1, Math.floor(offset * 8 * copy.length));
  const byte = bit >>> 3;
  if (byte < copy.length) copy[byte] = (copy[byte] ?? 0) ^ (1 << (bit & 7));
  return copy;
}

// Returns the writes that survive a torn commit: its leading chunks, the last one truncated.
function tearWrites(writes: readonly DiskWrite[], share: number): DiskWrite[] {
  const end = writes.findIndex((write) => write.kind !== 'PutChunk' || write.store === 'manifest');
  const chunks = writes.slice(0, end === -1 ? undefined : end).filter((write) => write.kind === 'PutChunk');
  let left = Math.floor(share * chunks.reduce((sum, { value }) => sum + value.length, 0));
  const landed: DiskWrite[] = [];
  for (const chunk of chunks) {
    if (left <= 0) break;
    landed.push({ ...chunk, value: chunk.value.subarray(0, left) });
    left -= chunk.value.length;
  }
  return landed;
}
