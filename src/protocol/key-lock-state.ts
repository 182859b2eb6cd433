// The state of a per-key lock (key-lock.ts).

/** Exists while a read-merge-write of the key is in progress. */
export interface KeyLock {
  /** Work queued behind the current holder. */
  readonly waiting: (() => void)[];
  /**
   * Operations rejected by a full queue since the key was last free. Traced at the first rejection and at the drain.
   */
  refused: number;
}
