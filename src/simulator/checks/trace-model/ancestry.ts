// The causal history of one key's versions. Checks query it for every stored replica, so the merged contexts of each
// actor's versions are precomputed.
import { countUpTo, getOrInsert } from '#base/collections.ts';
import type { RequestId } from '#base/ids.ts';
import type { Clock, Dot } from '../../trace/events/event';

export interface CreatedVersion {
  readonly dot: Dot;
  readonly context: Clock;
  readonly request: RequestId;
}

/** The highest counter seen for each actor. */
export type SeenCounters = ReadonlyMap<string, number>;

interface ActorVersions {
  /** The actor's counters, in ascending order. */
  readonly counters: number[];
  readonly versions: CreatedVersion[];
  /** Entry i is the merge of the contexts of versions 0 to i. */
  readonly joined: SeenCounters[];
}

export class Ancestry {
  readonly #byActor = new Map<string, ActorVersions>();

  /** Ignores a version whose counter does not exceed its actor's last one; `counters-unique` reports that (rule 15). */
  add(version: CreatedVersion): void {
    const { actor, counter } = version.dot;
    const line = getOrInsert(this.#byActor, actor, () => ({ counters: [], versions: [], joined: [] }));
    if (counter <= (line.counters.at(-1) ?? 0)) return;
    line.counters.push(counter);
    line.versions.push(version);
    line.joined.push(mergedWithContext(line.joined.at(-1), version.context));
  }

  /** Returns undefined if the trace does not show the version's creation. */
  find({ actor, counter }: Dot): CreatedVersion | undefined {
    const line = this.#byActor.get(actor);
    const version = line?.versions[countUpTo(line.counters, counter) - 1];
    return version?.dot.counter === counter ? version : undefined;
  }

  /** Returns an actor's versions with counters in (`after`, `upTo`]. */
  versionsBetween(actor: string, after: number, upTo: number): readonly CreatedVersion[] {
    const line = this.#byActor.get(actor);
    if (line === undefined || after >= upTo) return [];
    return line.versions.slice(countUpTo(line.counters, after), countUpTo(line.counters, upTo));
  }

  /** Returns the merged contexts of all versions that the clock covers. */
  ancestorsOfCoveredVersions(clock: readonly Dot[]): SeenCounters {
    const seen = new Map<string, number>();
    for (const { actor, counter } of clock) {
      const line = this.#byActor.get(actor);
      if (line === undefined) continue;
      raiseCounters(seen, line.joined[countUpTo(line.counters, counter) - 1]);
    }
    return seen;
  }

  /** Returns counters that cover every version that these write contexts supersede, directly or transitively. */
  transitiveAncestors(contexts: readonly Clock[]): SeenCounters {
    let seen = new Map<string, number>();
    for (const context of contexts) for (const { actor, counter } of context) raiseCounters(seen, [[actor, counter]]);
    for (;;) {
      const further = new Map(seen);
      raiseCounters(further, this.ancestorsOfCoveredVersions(clockOf(seen)));
      if ([...further].every(([actor, counter]) => counter === seen.get(actor))) return seen;
      seen = further;
    }
  }

  contextOf(dot: Dot): Clock {
    return this.find(dot)?.context ?? [];
  }
}

export const coversDot = (seen: SeenCounters, { actor, counter }: Dot): boolean => (seen.get(actor) ?? 0) >= counter;

const clockOf = (seen: SeenCounters): Clock => [...seen].map(([actor, counter]) => ({ actor, counter, timeMs: 0 }));

function mergedWithContext(seen: SeenCounters | undefined, context: Clock): SeenCounters {
  if (seen !== undefined && context.every(({ actor, counter }) => counter <= (seen.get(actor) ?? 0))) return seen;
  const joined = new Map(seen);
  for (const { actor, counter } of context) raiseCounters(joined, [[actor, counter]]);
  return joined;
}

function raiseCounters(seen: Map<string, number>, by: Iterable<readonly [string, number]> | undefined): void {
  for (const [actor, counter] of by ?? []) if (counter > (seen.get(actor) ?? 0)) seen.set(actor, counter);
}

/** The total order of register versions (rule 18): by counter, then by actor name. */
export const isLater = (a: Dot, b: Dot): boolean =>
  a.counter > b.counter || (a.counter === b.counter && a.actor > b.actor);
