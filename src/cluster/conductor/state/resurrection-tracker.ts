// Detects deleted values that reappear on a node after a restart (rule 28). With `tombstoneReap: 'grace-only'`, the
// node cannot detect this itself, because it remembers purged tombstones only in memory.
import { dropOldest } from '../../../base/collections';
import type { LabTime } from '../../../base/ids';
import type { Settings } from '../../../protocol/settings';
import { type Clock, covers, type Dot, mergeClocks } from '../../../protocol/versions/clock';
import type { EventBody, LabEvent } from '../../wire/lab-event';

/** The size limit of `#tombstones` and of `#purges`. The oldest entries are evicted. */
const MAX_ENTRIES = 100_000;

interface Purge {
  readonly clock: Clock;
  readonly dots: readonly Dot[];
  readonly at: LabTime;
  /** How many times the node had started when it purged the tombstone. */
  readonly starts: number | undefined;
}

// Keeps both clocks: the node forgot the first tombstone, so the second may not cover the versions that it deleted.
const mergePurges = (earlier: Purge, later: Purge): Purge => ({
  ...later,
  clock: mergeClocks(earlier.clock, later.clock),
});

type Stored = Extract<LabEvent, { readonly kind: 'VersionStored' }>;

export class ResurrectionTracker {
  readonly #settings: Settings;
  readonly #starts = new Map<string, number>();
  /** The clocks of stored tombstones, by node and key. */
  readonly #tombstones = new Map<string, Clock>();
  /**
   * Purges by node and key, merged into at most two entries. The newest purge shares an entry with those that have the
   * same `starts`. The other entry holds the rest.
   */
  readonly #purges = new Map<string, readonly Purge[]>();

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  recordNodeStart(node: string, starts: number): void {
    this.#starts.set(node, starts);
  }

  /** Returns a KeyResurrected event if the node has stored a value whose tombstone it purged before a restart. */
  detectResurrection(event: LabEvent): EventBody | undefined {
    if (this.#settings.tombstoneReap !== 'grace-only') return undefined;
    if (event.kind === 'VersionStored') return this.#checkStoredVersion(event);
    if (event.kind !== 'TombstoneReaped') return undefined;
    const { node, key, dots, at } = event;
    const name = `${node} ${key}`;
    const starts = this.#starts.get(node);
    const all = [...(this.#purges.get(name) ?? []), { clock: this.#tombstones.get(name) ?? [], dots, at, starts }];
    const groups = [all.filter((one) => one.starts !== starts), all.filter((one) => one.starts === starts)];
    this.#purges.set(
      name,
      groups.flatMap((group) => (group.length === 0 ? [] : group.reduce(mergePurges))),
    );
    this.#tombstones.delete(name);
    dropOldest(this.#purges, MAX_ENTRIES);
    return undefined;
  }

  #checkStoredVersion({ node, key, clock, siblings }: Stored): EventBody | undefined {
    const name = `${node} ${key}`;
    const values = siblings.filter(({ value }) => value !== undefined);
    if (values.length > 0) this.#tombstones.delete(name);
    else this.#tombstones.set(name, clock);
    dropOldest(this.#tombstones, MAX_ENTRIES);
    const dotsDeletedBy = (purge: Purge): Dot[] =>
      values.map(({ dot }) => dot).filter((dot) => this.#wasDeleted(dot, purge));
    const purge = this.#purges.get(name)?.findLast((one) => dotsDeletedBy(one).length > 0);
    if (purge === undefined) return undefined;
    this.#purges.delete(name);
    return purge.starts === this.#starts.get(node)
      ? undefined
      : { kind: 'KeyResurrected', key, dots: dotsDeletedBy(purge), reapedAt: purge.at };
  }

  // True if the purged tombstone had deleted the version `dot`. In `cp` mode a tombstone deletes all earlier versions,
  // ordered by counter and then by actor.
  #wasDeleted(dot: Dot, { clock, dots }: Purge): boolean {
    if (this.#settings.consistency !== 'cp') return covers(clock, dot);
    return dots.some(({ counter, actor }) => dot.counter < counter || (dot.counter === counter && dot.actor < actor));
  }
}
