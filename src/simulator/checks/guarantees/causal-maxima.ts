// Checks that a set of siblings omits every superseded version and includes every other version that its clock covers
// (rules 9–13). The expected set is recomputed from the write contexts for every stored replica and read response. In
// `cp` mode only the newest version may be present. Must hold at all times, except that clock truncation can cause
// false siblings (rule 14).
import { getOrInsert } from '#base/collections.ts';
import { counterOf, covers, versionId } from '../../trace/events/causality';
import type { Clock, Dot, LabEvent, SiblingSummary } from '../../trace/events/event';
import { isLater } from '../trace-model/ancestry';
import {
  deletedByPurgedTombstoneTest,
  type KeyHistory,
  versionKey,
  withUntracedPurges,
} from '../trace-model/key-history';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf, type Subject, type Violation } from '../trace-model/verdict';

interface ObservedSiblings {
  /** Names the replica or read in violation messages. */
  readonly subject: string;
  readonly clock: Clock;
  readonly siblings: readonly SiblingSummary[];
}

export function checkCausalMaxima({ events, histories, settings }: Run): CheckResult {
  const purges = new Purges();
  const reported = new Set<string>();
  const violations: Violation[] = [];
  const examined: Subject[] = [];
  for (const event of withUntracedPurges(events, histories, settings)) {
    purges.apply(event);
    const observed = siblingsObservedIn(event);
    const history = observed === undefined || !('key' in event) ? undefined : histories.get(event.key ?? '');
    if (observed === undefined || history === undefined) continue;
    if (observed.siblings.length > 0) examined.push(event);
    const purgedVersionPredicate = (returned: Dot): ((dot: Dot) => boolean) =>
      deletedByPurgedTombstoneTest(settings, {
        ...history,
        reaped:
          settings.tombstoneReap === 'grace-only' || purges.missedAfterRestore(event, history.key, returned)
            ? purges.tombstonesOf(history.key)
            : [],
      });
    const wrong =
      settings.consistency === 'cp'
        ? checkRegister(history, observed)
        : checkSiblings(history, observed, purgedVersionPredicate);
    for (const { what, dot } of wrong) {
      // The same error spreads to many replicas, so report only its first occurrence.
      const id = JSON.stringify([history.key, what, dot]);
      if (reported.has(id)) continue;
      reported.add(id);
      const message = `${observed.subject} of ${history.key} ${what}`;
      violations.push({ at: event.at, node: nodeOf(event.node), key: history.key, message });
    }
  }
  return { examined, violations };
}

/** Tracks the tombstones purged so far, and which disks have a record of the purge (rules 28, 31). */
class Purges {
  readonly #tombstones = new Map<string, Dot[]>();
  /** By node: the keys that it has purged since its disk was last replaced. */
  readonly #recorded = new Map<string, Set<string>>();
  readonly #restoredNodes = new Set<string>();
  readonly #restoredVersions = new Set<string>();
  readonly #responders = new Map<string, string[]>();

  apply(event: LabEvent): void {
    if (event.kind === 'TombstoneReaped') {
      getOrInsert(this.#tombstones, event.key, () => []).push(...event.dots);
      getOrInsert(this.#recorded, event.node, () => new Set()).add(event.key);
    } else if (event.kind === 'DiskImported' || event.kind === 'DiskWiped') {
      this.#recorded.delete(event.subject);
      if (event.kind === 'DiskImported') this.#restoredNodes.add(event.subject);
    } else if (event.kind === 'VersionStored' && event.cause === 'recovered' && this.#restoredNodes.has(event.node)) {
      for (const { dot } of event.siblings) this.#restoredVersions.add(versionKey(event.key, dot));
    } else if (event.kind === 'ReplicaAnswered' && event.found !== undefined) {
      getOrInsert(this.#responders, event.request, () => []).push(event.replica);
    }
  }

  tombstonesOf(key: string): Dot[] {
    return this.#tombstones.get(key) ?? [];
  }

  /** True if the version came from a restored disk, and no replica behind this event has a record of the purge. */
  missedAfterRestore(event: LabEvent, key: string, dot: Dot): boolean {
    const replicas = event.kind === 'RequestAnswered' ? (this.#responders.get(event.request) ?? []) : [event.node];
    return (
      this.#restoredVersions.has(versionKey(key, dot)) && !replicas.some((node) => this.#recorded.get(node)?.has(key))
    );
  }
}

function siblingsObservedIn(event: LabEvent): ObservedSiblings | undefined {
  if (event.kind === 'VersionStored') {
    return { subject: `${event.node}’s copy`, clock: event.clock, siblings: event.siblings };
  }
  if (event.kind !== 'RequestAnswered' || event.op !== 'get' || event.outcome !== 'ok') return undefined;
  return { subject: `get ${event.request}`, clock: event.context, siblings: event.siblings ?? [] };
}

interface SiblingError {
  readonly what: string;
  readonly dot: Dot;
}

function checkSiblings(
  { ancestry, reaped }: KeyHistory,
  { clock, siblings }: ObservedSiblings,
  forgottenByNow: (returned: Dot) => (dot: Dot) => boolean,
): readonly SiblingError[] {
  const seen = ancestry.ancestorsOfCoveredVersions(clock);
  const present = new Set([...siblings.map(({ dot }) => dot), ...reaped].map(versionId));
  // True if every version that supersedes `seenDot` has been purged and forgotten, by `grace-only` purging or by a
  // restore from an older backup. A later write's counter covers the tombstone, but its context does not.
  const isSupersededOnlyByPurged = (seenDot: Dot): boolean => {
    const isForgotten = forgottenByNow(seenDot);
    return clock.every(({ actor, counter }) =>
      ancestry
        .versionsBetween(actor, 0, counter)
        .every(({ dot, context }) => isForgotten(dot) || !covers(context, seenDot)),
    );
  };
  const wrong: SiblingError[] = [];
  for (const { dot } of siblings) {
    const id = versionId(dot);
    if (!covers(clock, dot)) wrong.push({ dot, what: `shows ${id}, which its clock does not cover` });
    else if ((seen.get(dot.actor) ?? 0) >= dot.counter && !isSupersededOnlyByPurged(dot)) {
      wrong.push({
        dot,
        what: `shows ${id}${otherSiblingsText(siblings, dot)}, though a known version supersedes it`,
      });
    }
  }
  // Report covered versions that are missing, except those deleted by a tombstone that has since been purged.
  const seenByPurged = ancestry.ancestorsOfCoveredVersions(reaped);
  for (const { actor, counter } of clock) {
    const gone = Math.max(seen.get(actor) ?? 0, seenByPurged.get(actor) ?? 0);
    for (const { dot } of ancestry.versionsBetween(actor, gone, counter)) {
      if (present.has(versionId(dot))) continue;
      wrong.push({ dot, what: `lacks ${versionId(dot)}, which its clock covers and no known version supersedes` });
    }
  }
  return wrong;
}

function otherSiblingsText(siblings: readonly SiblingSummary[], dot: Dot): string {
  const others = siblings.map((other) => versionId(other.dot)).filter((id) => id !== versionId(dot));
  return others.length === 0 ? '' : ` beside ${others.join(', ')}`;
}

function checkRegister({ ancestry }: KeyHistory, { clock, siblings }: ObservedSiblings): readonly SiblingError[] {
  const [observed] = siblings;
  if (observed === undefined) return [];
  if (siblings.length > 1) {
    return [
      { dot: observed.dot, what: `is a register and shows ${siblings.map(({ dot }) => versionId(dot)).join(', ')}` },
    ];
  }
  // Find the newest version that the clock covers. Only each actor's last version can be the newest.
  const newest = clock
    .flatMap(({ actor, counter }) => ancestry.versionsBetween(actor, 0, counter).slice(-1))
    .reduce((best, { dot }) => (isLater(dot, best) ? dot : best), observed.dot);
  if (versionId(newest) === versionId(observed.dot) || counterOf(clock, newest.actor) < newest.counter) return [];
  return [
    { dot: newest, what: `shows ${versionId(observed.dot)}, but its clock covers the newer ${versionId(newest)}` },
  ];
}
