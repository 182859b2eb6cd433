// Checks that two Merkle roots are equal exactly when the replicas hold the same data (rules 29, 30). Skips a range if
// either replica has modified it during the anti-entropy round, or has yet to adopt the newest ring.

import { getOrInsert, groupBy } from '#base/collections.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent, RingChange } from '../../trace/events/event';
import { replicaFingerprint } from '../trace-model/key-history';
import { ReplicaTracker, type TrackedReplica } from '../trace-model/replica-tracker';
import { type AdoptedRing, newerRing, placementAfter } from '../trace-model/ring-history';
import type { Run } from '../trace-model/run';
import type { CheckResult, Subject, Violation } from '../trace-model/verdict';

type Comparison = EventOf<'MerkleLevelCompared'>;

export function checkMerkleAgreement(run: Run): CheckResult {
  const examined: Subject[] = [];
  const violations: Violation[] = [];
  // Data written before the trace began may differ without the trace showing it.
  if (run.olderThanTrace || !run.events.some(({ kind }) => kind === 'MerkleLevelCompared'))
    return { examined, violations };
  const replicas = new ReplicaTracker();
  const ranges = new Ranges(run);
  for (const event of run.events) {
    replicas.apply(event);
    ranges.apply(event);
    if (event.kind !== 'MerkleLevelCompared' || event.level !== 0 || event.node === 'lab') continue;
    const keys = ranges.keysIfUnmodified(event);
    if (keys === undefined) continue;
    const { at, node, peer } = event;
    const wrong = checkRootComparison(replicas, keys, node, event);
    if (wrong !== undefined) violations.push({ at, node, peer, ...wrong });
    if (wrong !== undefined || keys.some((key) => replicas.replicaOn(node, key) !== undefined)) examined.push(event);
  }
  return { examined, violations };
}

/** Tracks the keys of each range in the newest ring, and when each node last modified them. */
class Ranges {
  readonly #run: Run;
  readonly #began = new Map<string, LabTime>();
  /** The time of the last modification, by node and key. The node's name alone stands for all its keys. */
  readonly #modified = new Map<string, LabTime>();
  /** The number of completed changes in each node's ring. */
  readonly #changeCounts = new Map<string, number>();
  #newest: AdoptedRing | undefined;
  #keysByRange: ReadonlyMap<string, readonly string[]> | undefined;

  constructor(run: Run) {
    this.#run = run;
  }

  apply(event: LabEvent): void {
    switch (event.kind) {
      case 'AntiEntropyStarted':
        this.#began.set(event.round, event.at);
        break;
      case 'VersionStored':
      case 'TombstoneReaped':
      case 'KeyHandedOff':
        this.#modified.set(`${event.node} ${event.key}`, event.at);
        break;
      case 'RecordUnreadable':
        this.#modified.set(event.node, event.at);
        break;
      case 'DiskWiped':
      case 'NodeStarted':
        this.#modified.set(event.subject, event.at);
        this.#changeCounts.delete(event.subject);
        break;
      case 'RingAdopted':
        this.#modified.set(event.node, event.at);
        this.#changeCounts.set(event.node, event.changes.length);
        this.#newest = newerRing(this.#newest, event);
        if (this.#newest === event) this.#keysByRange = undefined;
        break;
      default:
    }
  }

  /** Returns the keys of the compared range, or undefined if the two roots may not reflect the current replicas. */
  keysIfUnmodified({ round, node, peer, range }: Comparison): readonly string[] | undefined {
    const since = this.#began.get(round);
    const changes = this.#newest?.changes ?? [];
    this.#keysByRange ??= keysByRange(this.#run, changes);
    const keys = this.#keysByRange.get(range) ?? [];
    const isCurrent = (one: string): boolean =>
      (this.#changeCounts.get(one) ?? 0) === changes.length &&
      [one, ...keys.map((key) => `${one} ${key}`)].every((name) => (this.#modified.get(name) ?? -1) < (since ?? -1));
    return isCurrent(node) && isCurrent(peer) ? keys : undefined;
  }
}

function keysByRange({ settings, histories, events }: Run, changes: readonly RingChange[]) {
  const homeReplicasOf = events.some((event) => event.kind === 'RingAdopted' && event.changes.length > 0)
    ? placementAfter(settings, changes)
    : (key: string) => histories.get(key)?.primaries ?? [];
  return groupBy([...histories.keys()], (key) => homeReplicasOf(key).toSorted().join());
}

function checkRootComparison(
  replicas: ReplicaTracker,
  keys: readonly string[],
  node: NodeId,
  { peer, range, nodes: [root] }: Comparison,
): { readonly key?: string; readonly message: string } | undefined {
  const key = keys.find((one) => contentOf(replicas.replicaOn(node, one)) !== contentOf(replicas.replicaOn(peer, one)));
  const says = `${node} and ${peer} compared the roots of ${range}`;
  if (root?.mine !== root?.theirs) {
    return key === undefined ? { message: `${says} and found them different, but their data is identical` } : undefined;
  }
  return key === undefined ? undefined : { key, message: `${says} and found them equal, but they differ in ${key}` };
}

/** Caches each replica's fingerprint, because the same replica is compared in many anti-entropy rounds. */
const contents = new WeakMap<TrackedReplica, string>();

const contentOf = (held: TrackedReplica | undefined): string =>
  held === undefined ? '' : getOrInsert(contents, held, () => replicaFingerprint(held));
