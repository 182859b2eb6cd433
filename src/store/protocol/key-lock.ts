// Per-key locks serialise each read-merge-write, so that concurrent writes do not overwrite each other (rule 12). All
// I/O goes through the lock, which is released automatically when a callback returns with no I/O pending.
import { assert } from '#base/assert.ts';
import { type Core, read, trace, write } from './core';
import type { StorageResult } from './inputs';
import type { KeyLock } from './key-lock-state';
import type { WriteEntry } from './outputs';

/** The queue limit per key. Further work is dropped, and its requester gets a rejection or retries after a timeout. */
export const MAX_WAITING = 1000;

/** Exclusive access to a key, valid in the current callback and in the callbacks of its reads and writes. */
export interface LockedKey {
  readonly core: Core;
  readonly key: string;
  read(records: readonly string[], then: (result: StorageResult) => void): void;
  write(batch: readonly WriteEntry[], release: () => void, then?: () => void): void;
  afterRelease(then: () => void): void;
}

/** Runs `work` once it has the key's lock. If `MAX_WAITING` operations are queued, calls `onQueueFull` instead. */
export function withKeyLock(core: Core, key: string, work: (lock: LockedKey) => void, onQueueFull: () => void): void {
  const lock = core.locks.get(key);
  if (lock !== undefined) {
    if (lock.waiting.length < MAX_WAITING) {
      lock.waiting.push(() => runWithLock(core, key, lock, work));
      return;
    }
    if (lock.refused === 0) trace(core, { kind: 'KeyOverloaded', key, limit: MAX_WAITING });
    lock.refused += 1;
    onQueueFull();
    return;
  }
  const taken: KeyLock = { waiting: [], refused: 0 };
  core.locks.set(key, taken);
  runWithLock(core, key, taken, work);
}

const runWithLock = (core: Core, key: string, lock: KeyLock, work: (lock: LockedKey) => void): void =>
  new LockHolder(core, key, lock).runWork(work);

class LockHolder implements LockedKey {
  readonly core: Core;
  readonly key: string;
  readonly #lock: KeyLock;
  /** The number of callbacks that are running or waiting for I/O. The lock is released when it reaches 0. */
  #steps = 0;
  #afterwards: (() => void)[] | undefined;

  constructor(core: Core, key: string, lock: KeyLock) {
    this.core = core;
    this.key = key;
    this.#lock = lock;
  }

  runWork(work: (lock: LockedKey) => void): void {
    this.#steps = 1;
    work(this);
    this.#endCallback();
  }

  read(records: readonly string[], then: (result: StorageResult) => void): void {
    this.#beginCallback();
    read(this.core, records, (result) => {
      then(result);
      this.#endCallback();
    });
  }

  write(batch: readonly WriteEntry[], release: () => void, then?: () => void): void {
    this.#beginCallback();
    write(this.core, batch, release, () => {
      then?.();
      this.#endCallback();
    });
  }

  afterRelease(then: () => void): void {
    this.#assertHeld();
    this.#afterwards ??= [];
    this.#afterwards.push(then);
  }

  #beginCallback(): void {
    this.#assertHeld();
    this.#steps += 1;
  }

  #assertHeld(): void {
    assert(this.#steps > 0, 'the key must still be locked (rule 12)');
  }

  #endCallback(): void {
    this.#steps -= 1;
    if (this.#steps > 0) return;
    releaseLock(this.core, this.key, this.#lock);
    for (const then of this.#afterwards ?? []) then();
  }
}

/** Passes the lock to the next waiter, or removes it. */
function releaseLock(core: Core, key: string, { waiting, refused }: KeyLock): void {
  assert(core.locks.get(key)?.waiting === waiting, 'a key must have one lock at a time (rule 12)');

  const next = waiting.shift();
  if (next !== undefined) {
    next();
    return;
  }
  core.locks.delete(key);
  if (refused > 0) trace(core, { kind: 'KeyOverloadEnded', key, refused });
}
