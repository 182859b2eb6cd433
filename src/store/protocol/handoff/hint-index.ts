// An in-memory index of the hints on disk, with their owners, ages and delivery state. Only start-up scans the disk.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { Clock } from '../versions/clock';

export interface HeldHint {
  readonly owner: NodeId;
  readonly key: string;
  /** When the hint's oldest version was stored. Determines the hint's age. */
  readonly storedAt: LabTime;
  /** Deliveries sent since this node started. */
  attempts: number;
  /** True while a delivery has been sent and is neither acknowledged nor timed out. */
  inFlight: boolean;
  /** Set while a hint older than the hint window is copied to the home replicas, so that it can expire. */
  replication: HintReplication | undefined;
  /** True once a HintKept event has reported that this hint is too old but cannot expire yet. */
  hasEmittedKept: boolean;
}

/** Tracks which home replicas have stored an expiring hint's versions, or newer ones. */
export interface HintReplication {
  readonly clock: Clock;
  readonly since: LabTime;
  readonly heldBy: Set<NodeId>;
}

interface OwnerQueue {
  /** The owner's hints by key, in round-robin order: the most recently tried hint is last. */
  readonly hints: Map<string, HeldHint>;
  inFlight: number;
}

export class HintIndex {
  readonly #owners = new Map<NodeId, OwnerQueue>();
  /** A queue of hints, oldest first, with its head at index `#oldest`. Replaced or deleted hints are skipped. */
  #ages: HeldHint[] = [];
  #oldest = 0;
  /** The hints that are older than the hint window, in round-robin order. */
  readonly #aged = new Set<HeldHint>();
  #held = 0;
  #inFlight = 0;

  get held(): number {
    return this.#held;
  }

  get inFlight(): number {
    return this.#inFlight;
  }

  get(owner: NodeId, key: string): HeldHint | undefined {
    return this.#owners.get(owner)?.hints.get(key);
  }

  owners(): readonly NodeId[] {
    return [...this.#owners.keys()];
  }

  keysOf(owner: NodeId): readonly string[] {
    return [...(this.#owners.get(owner)?.hints.keys() ?? [])];
  }

  /** Returns the owners for which this node holds a hint of the key. */
  ownersOf(key: string): readonly NodeId[] {
    if (this.#held === 0) return []; // fast path: this runs on every read
    return [...this.#owners].filter(([, { hints }]) => hints.has(key)).map(([owner]) => owner);
  }

  inFlightTo(owner: NodeId): number {
    return this.#owners.get(owner)?.inFlight ?? 0;
  }

  /**
   * Adds or replaces the hint for an owner and key. REQUIRES: `storedAt` equals that of the replaced hint, or is at
   * least as late as that of every existing hint.
   */
  put(owner: NodeId, key: string, storedAt: LabTime): void {
    const known = this.get(owner, key);
    if (known !== undefined) {
      this.setInFlight(known, false);
      known.replication = undefined;
    }
    const queue = this.#owners.get(owner) ?? { hints: new Map(), inFlight: 0 };
    this.#owners.set(owner, queue);
    if (known === undefined) this.#held++;
    else if (known.storedAt === storedAt) return;
    else this.#aged.delete(known);
    const attempts = known?.attempts ?? 0;
    const hint: HeldHint = {
      owner,
      key,
      storedAt,
      attempts,
      inFlight: false,
      replication: undefined,
      hasEmittedKept: false,
    };
    queue.hints.set(key, hint);
    this.#ages.push(hint);
    this.#pruneAgeQueue();
  }

  delete(owner: NodeId, key: string): void {
    const queue = this.#owners.get(owner);
    const hint = queue?.hints.get(key);
    if (queue === undefined || hint === undefined) return;
    this.setInFlight(hint, false);
    this.#aged.delete(hint);
    queue.hints.delete(key);
    this.#held--;
    if (queue.hints.size === 0) this.#owners.delete(owner);
  }

  setInFlight(hint: HeldHint, inFlight: boolean): void {
    const queue = this.#owners.get(hint.owner);
    if (queue === undefined || hint.inFlight === inFlight) return;
    hint.inFlight = inFlight;
    queue.inFlight += inFlight ? 1 : -1;
    this.#inFlight += inFlight ? 1 : -1;
  }

  /** Returns the owner's next hint and moves it to the back, so that an undeliverable hint cannot block the others. */
  nextToDeliver(owner: NodeId): HeldHint | undefined {
    const hints = this.#owners.get(owner)?.hints;
    for (const hint of hints?.values() ?? []) {
      if (hint.inFlight) continue;
      hints?.delete(hint.key);
      hints?.set(hint.key, hint);
      return hint;
    }
    return undefined;
  }

  /**
   * Returns up to `limit` hints stored before `time`, oldest first. Repeated calls rotate through them, so that hints
   * that cannot expire do not block the others.
   */
  takeOlderThan(time: number, limit: number): readonly HeldHint[] {
    for (let hint = this.#ages[this.#oldest]; hint !== undefined && hint.storedAt < time;) {
      if (this.#isCurrentEntry(hint)) this.#aged.add(hint);
      this.#oldest++;
      hint = this.#ages[this.#oldest];
    }
    const old: HeldHint[] = [];
    for (const hint of this.#aged) {
      if (old.length === limit) break;
      old.push(hint);
    }
    for (const hint of old) {
      this.#aged.delete(hint);
      this.#aged.add(hint);
    }
    return old;
  }

  #isCurrentEntry(hint: HeldHint): boolean {
    return this.get(hint.owner, hint.key) === hint;
  }

  // Drops replaced and deleted hints from the age queue once they outnumber the current ones.
  #pruneAgeQueue(): void {
    if (this.#ages.length <= 2 * this.#held + 64) return;
    this.#ages = this.#ages.slice(this.#oldest).filter((hint) => this.#isCurrentEntry(hint));
    this.#oldest = 0;
  }
}
