// A priority queue of the keys that hold only tombstones, ordered by the time of their next purge attempt (rule 28).
import TinyQueue from 'tinyqueue';
import type { LabTime } from '#base/ids.ts';

interface ScheduledPurge {
  readonly key: string;
  readonly at: number;
}

interface TombstoneEntry {
  /** The earliest time at which the tombstone may be purged. */
  readonly readyAt: number;
  turn: ScheduledPurge;
}

const byTime = (a: ScheduledPurge, b: ScheduledPurge): number => a.at - b.at || (a.key < b.key ? -1 : 1);

export class TombstoneIndex {
  readonly #waiting = new Map<string, TombstoneEntry>();
  /** The scheduled purge attempts, earliest first. An attempt is skipped if `#waiting` no longer refers to it. */
  #queue = new TinyQueue<ScheduledPurge>([], byTime);
  #notBefore = 0;

  /** Prevents all purges before `time`, because a restarted node does not know how long it has held each tombstone. */
  blockPurgesUntil(time: number): void {
    this.#notBefore = time;
  }

  put(key: string, readyAt: number): void {
    const turn = { key, at: readyAt };
    this.#waiting.set(key, { readyAt, turn });
    this.#enqueue(turn);
  }

  delete(key: string): void {
    this.#waiting.delete(key);
  }

  /** Returns when the key may be purged, or undefined if it is not a tombstone. */
  readyAt(key: string): number | undefined {
    const waiting = this.#waiting.get(key);
    return waiting === undefined ? undefined : Math.max(waiting.readyAt, this.#notBefore);
  }

  /** Dequeues up to `limit` due keys. They are not returned again until they are rescheduled. */
  takeDue(now: LabTime, limit: number): readonly string[] {
    const due: string[] = [];
    for (let turn = this.#queue.peek(); turn !== undefined && turn.at <= now && due.length < limit;) {
      this.#queue.pop();
      if (this.#waiting.get(turn.key)?.turn === turn) due.push(turn.key);
      turn = this.#queue.peek();
    }
    return due;
  }

  /** Reschedules a key. Does nothing if it is no longer a tombstone. */
  postpone(key: string, at: number): void {
    const waiting = this.#waiting.get(key);
    if (waiting === undefined) return;
    waiting.turn = { key, at };
    this.#enqueue(waiting.turn);
  }

  // Queues a purge attempt. Rebuilds the queue once outdated entries outnumber the valid ones.
  #enqueue(turn: ScheduledPurge): void {
    this.#queue.push(turn);
    if (this.#queue.length <= 2 * this.#waiting.size + 64) return;
    this.#queue = new TinyQueue(
      [...this.#waiting.values()].map((waiting) => waiting.turn),
      byTime,
    );
  }
}
