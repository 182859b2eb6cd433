// The state of a per-key lock (key-lock.ts).

/** Exists while a read-merge-write of the key is in progress. */
export interface KeyLock {
  /** Operations that are waiting for the lock. */
  readonly waiting: (() => void)[];
  /** The number of operations rejected because the queue was full. Reported in an event when the key is unlocked. */
  refused: number;
}
