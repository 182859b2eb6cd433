// A node's disk in the browser: one IndexedDB database per node. A Web Lock gives exclusive access. Every open also
// bumps the database version; otherwise a terminated worker's transactions could commit after its successor has started
// reading.
import { deleteDB } from 'idb';
import type { LabError } from '#base/lab-error.ts';
import type { Disk } from '../disk/disk';
import { openNextVersion } from './database';
import { diskError, toOpenError } from './disk-errors';
import { diskLockName } from './disk-locks';
import { IndexedDbSession } from './indexeddb-session';

export interface IndexedDbOptions {
  /** Names the database and its lock. */
  name: string;
  /** `strict` (the default) waits for each commit to reach the physical disk; `relaxed` only for the OS cache. */
  durability?: 'strict' | 'relaxed';
  /** Runs `onDue` once after the delay. Returns a function that cancels the timer. */
  startTimer(delayMs: number, onDue: () => void): () => void;
  /** Reports errors that occur outside a call: a blocked open, a takeover by another session or a lost connection. */
  onError(error: LabError): void;
}

/** How long open and destroy wait for another holder to release the disk. */
const LOCK_TIMEOUT_MS = 10_000;
/** How long the browser may take to open or delete a database. Generous: a busy machine can be ten times slower. */
const BROWSER_TIMEOUT_MS = 60_000;

/** Creates a disk. Its database is not touched until `open` is called. */
export function indexedDbDisk(options: IndexedDbOptions): Disk {
  let session: IndexedDbSession | undefined;
  return {
    open() {
      return withDeadline(options, async (deadline) => {
        session?.end(diskError('disk-superseded'));
        session = await openSession(options, deadline);
        return session;
      });
    },
    destroy() {
      return withDeadline(options, async (deadline) => {
        session?.end(diskError('disk-closed'));
        await destroyDatabase(options, deadline);
      });
    },
  };
}

/** A deadline that aborts any wait for a lock or request when it expires. */
interface Deadline {
  signal: AbortSignal;
  /** Resets the deadline to `limitMs` from now. */
  moveTo(limitMs: number): void;
  /** Reports that an older connection blocks the request, and waits only a short time for it to close. */
  blocked(): void;
  /** Resolves like `request`, or rejects with a LabError if the deadline expires first. */
  race<T>(request: Promise<T>): Promise<T>;
}

async function withDeadline<T>(options: IndexedDbOptions, run: (deadline: Deadline) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const { signal } = controller;
  let cancel = options.startTimer(LOCK_TIMEOUT_MS, () => controller.abort());
  const moveTo = (limitMs: number): void => {
    cancel();
    cancel = options.startTimer(limitMs, () => controller.abort());
  };

  let timeoutError = diskError('disk-open-timeout');
  const blocked = (): void => {
    timeoutError = diskError('disk-blocked');
    moveTo(LOCK_TIMEOUT_MS);
    options.onError(timeoutError);
  };
  const race = <R>(request: Promise<R>): Promise<R> =>
    new Promise((resolve, reject) => {
      if (signal.aborted) reject(timeoutError);
      request.then(resolve, reject);
      signal.addEventListener('abort', () => reject(timeoutError), { once: true });
    });
  try {
    return await run({ signal, moveTo, blocked, race });
  } catch (thrown) {
    throw toOpenError(thrown);
  } finally {
    cancel();
  }
}

async function openSession(options: IndexedDbOptions, deadline: Deadline): Promise<IndexedDbSession> {
  let session: IndexedDbSession | undefined;
  let ended: LabError | undefined;
  const endWith = (error: LabError): void => {
    if (ended) return;
    ended = error;
    session?.end(error);
    options.onError(error);
  };
  const lock = await takeNodeLock(options.name, deadline.signal, () => endWith(diskError('disk-superseded')));
  deadline.moveTo(BROWSER_TIMEOUT_MS);
  const opening = openNextVersion(options.name, {
    blocked: deadline.blocked,
    superseded: () => endWith(diskError('disk-superseded')),
    lost: () => endWith(diskError('disk-lost')),
  });
  try {
    const database = await deadline.race(opening);
    if (ended) throw ended;
    session = new IndexedDbSession(database, options.durability ?? 'strict', () => lock.release());
    return session;
  } catch (thrown) {
    releaseLockAfterOpen(opening, lock);
    throw thrown;
  }
}

// Releases the lock once a timed-out open request ends. The request cannot be cancelled, and releasing earlier would
// let the next session race with it.
function releaseLockAfterOpen(opening: ReturnType<typeof openNextVersion>, lock: NodeLock): void {
  opening.then(
    (database) => {
      database.close();
      lock.release();
    },
    () => lock.release(),
  );
}

async function destroyDatabase(options: IndexedDbOptions, deadline: Deadline): Promise<void> {
  const lock = await takeNodeLock(options.name, deadline.signal, () => undefined);
  deadline.moveTo(BROWSER_TIMEOUT_MS);
  await deadline.race(deleteDB(options.name, { blocked: deadline.blocked }).finally(() => lock.release()));
}

interface NodeLock {
  release(): void;
}

/**
 * Takes the node's Web Lock, so that at most one worker or tab has its disk open. The browser releases it if the worker
 * dies. Rejects with LabError `disk-locked` when `signal` aborts. Calls `onLost` if the lock is stolen.
 */
function takeNodeLock(name: string, signal: AbortSignal, onLost: () => void): Promise<NodeLock> {
  if (!('indexedDB' in globalThis) || !('locks' in navigator)) throw diskError('disk-unavailable');
  return new Promise((resolve, reject) => {
    let isHeld = false;
    const holdLock = (): Promise<void> => {
      isHeld = true;
      return new Promise((release) => {
        resolve({ release });
      });
    };
    navigator.locks.request(diskLockName(name), { signal }, holdLock).catch((thrown: unknown) => {
      if (isHeld) onLost();
      else reject(signal.aborted ? diskError('disk-locked', thrown) : diskError('disk-unavailable', thrown));
    });
  });
}
