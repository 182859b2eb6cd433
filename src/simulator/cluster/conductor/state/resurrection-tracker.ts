// Detects deleted values that reappear on a restarted node or on a new owner (rule 28). With `grace-only`, neither can
// detect this itself, because a node remembers only its own purges, and only in memory.
import { dropOldest } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import type { Ring } from '#store/protocol/ring/ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { type Clock, covers, type Dot, mergeClocks, sameDot } from '#store/protocol/versions/clock.ts';
import type { EventBody, LabEvent } from '../../wire/lab-event';

/** The size limit of each map. The oldest entries are evicted. */
const MAX_ENTRIES = 100_000;

interface Purge {
  readonly clock: Clock;
  readonly dots: readonly Dot[];
  readonly at: LabTime;
  /** How many times the node had started when it purged the tombstone. */
  readonly starts: number | undefined;
}

/** All purges of one key, on any node. */
interface KeyPurges {
  readonly purge: Purge;
  /** The key's home replicas at its first purge, and every node that has purged it. Any other node is a new owner. */
  readonly oldOwners: ReadonlySet<string>;
  /** The versions whose resurrection has been reported. */
  readonly reported: Dot[];
}

// Keeps both clocks: the node forgot the first tombstone, so the second may not cover the versions that it deleted.
const mergePurges = (earlier: Purge, later: Purge): Purge => ({
  ...later,
  clock: mergeClocks(earlier.clock, later.clock),
});

type Stored = Extract<LabEvent, { readonly kind: 'VersionStored' }>;
type Reaped = Extract<LabEvent, { readonly kind: 'TombstoneReaped' }>;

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
  readonly #purgesByKey = new Map<string, KeyPurges>();

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  recordNodeStart(node: string, starts: number): void {
    this.#starts.set(node, starts);
  }

  /** Returns a KeyResurrected event if the node has stored a deleted value and cannot report that itself. */
  detectResurrection(event: LabEvent, ring: Ring): EventBody | undefined {
    if (this.#settings.tombstoneReap !== 'grace-only') return undefined;
    const found =
      event.kind === 'VersionStored' ? (this.#checkAfterRestart(event) ?? this.#checkNewOwner(event)) : undefined;
    const notice = found ?? event;
    if (notice.kind === 'KeyResurrected') this.#purgesByKey.get(notice.key)?.reported.push(...notice.dots);
    if (event.kind === 'TombstoneReaped') this.#recordPurge(event, ring);
    return found;
  }

  #recordPurge({ node, key, dots, at }: Reaped, ring: Ring): void {
    const name = `${node} ${key}`;
    const starts = this.#starts.get(node);
    const purge = { clock: this.#tombstones.get(name) ?? [], dots, at, starts };
    const all = [...(this.#purges.get(name) ?? []), purge];
    const groups = [all.filter((one) => one.starts !== starts), all.filter((one) => one.starts === starts)];
    this.#purges.set(
      name,
      groups.flatMap((group) => (group.length === 0 ? [] : group.reduce(mergePurges))),
    );
    this.#tombstones.delete(name);
    dropOldest(this.#purges, MAX_ENTRIES);
    const known = this.#purgesByKey.get(key);
    this.#purgesByKey.set(key, {
      purge: known === undefined ? purge : mergePurges(known.purge, purge),
      oldOwners: new Set([...(known?.oldOwners ?? ring.preference(ring.tokenOf(key), this.#settings.n)), node]),
      reported: known?.reported ?? [],
    });
    dropOldest(this.#purgesByKey, MAX_ENTRIES);
  }

  #checkNewOwner({ node, key, cause, siblings }: Stored): EventBody | undefined {
    const known = this.#purgesByKey.get(key);
    if (known === undefined || known.oldOwners.has(node) || cause === 'recovered') return undefined;
    const dots = siblings
      .filter(({ value, dot }) => value !== undefined && this.#wasDeleted(dot, known.purge))
      .map(({ dot }) => dot)
      .filter((dot) => !known.reported.some((one) => sameDot(one, dot)));
    return dots.length === 0 ? undefined : { kind: 'KeyResurrected', key, dots, reapedAt: known.purge.at };
  }

  #checkAfterRestart({ node, key, clock, siblings }: Stored): EventBody | undefined {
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
