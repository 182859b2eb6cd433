// Checks that two Merkle roots are equal exactly when the replicas hold the same data (rules 29, 30). Skips a range if
// either replica has modified it during the anti-entropy round, and skips runs with ring changes.

import { getOrInsert } from '../../base/collections';
import type { LabTime, NodeId } from '../../base/ids';
import { versionId } from '../../trace/events/causality';
import type { EventOf, LabEvent } from '../../trace/events/event';
import { ReplicaTracker, type TrackedReplica } from '../trace-model/replica-tracker';
import type { Run } from '../trace-model/run';
import type { Violation } from '../trace-model/verdict';

interface Replicas {
  readonly copies: ReplicaTracker;
  readonly keysOfRange: ReadonlyMap<string, readonly string[]>;
  readonly began: Map<string, LabTime>;
  /** The time of the last modification, by node and key range. */
  readonly changed: Map<string, LabTime>;
  readonly rangeOf: ReadonlyMap<string, string>;
}

export function checkMerkleAgreement(run: Run): readonly Violation[] {
  // Data written before the trace began may differ without the trace showing it.
  if (run.olderThanTrace) return [];
  // Ranges are derived from each key's final home replicas, which is only valid if the ring never changed.
  if (run.events.some(({ kind }) => kind === 'RingAdopted')) return [];
  const replicas = newMerkleCheckState(run);
  return run.events.flatMap((event) => {
    replicas.copies.apply(event);
    trackRangeModifications(replicas, event);
    if (event.kind !== 'MerkleLevelCompared' || event.level !== 0 || event.node === 'lab') return [];
    const wrong = checkRootComparison(replicas, event.node, event);
    return wrong === undefined ? [] : [{ at: event.at, node: event.node, ...wrong }];
  });
}

function newMerkleCheckState({ histories }: Run): Replicas {
  const rangeOf = new Map<string, string>();
  const keysOfRange = new Map<string, string[]>();
  for (const { key, primaries } of histories.values()) {
    const range = [...primaries].sort().join();
    rangeOf.set(key, range);
    getOrInsert(keysOfRange, range, () => []).push(key);
  }
  return { copies: new ReplicaTracker(), keysOfRange, began: new Map(), changed: new Map(), rangeOf };
}

function trackRangeModifications({ began, changed, rangeOf }: Replicas, event: LabEvent): void {
  switch (event.kind) {
    case 'AntiEntropyStarted':
      began.set(event.round, event.at);
      break;
    case 'VersionStored':
    case 'TombstoneReaped':
      changed.set(`${event.node} ${rangeOf.get(event.key)}`, event.at);
      break;
    case 'DiskWiped':
    case 'RecordUnreadable':
    case 'NodeStarted': {
      const node = 'subject' in event ? event.subject : event.node;
      for (const range of new Set(rangeOf.values())) changed.set(`${node} ${range}`, event.at);
      break;
    }
    default:
  }
}

function checkRootComparison(
  { copies, keysOfRange, began, changed }: Replicas,
  node: NodeId,
  { round, peer, range, nodes }: EventOf<'MerkleLevelCompared'>,
): { readonly key?: string; readonly sentence: string } | undefined {
  const since = began.get(round);
  const [root] = nodes;
  if (since === undefined || root === undefined) return undefined;
  const isQuiet = [node, peer].every((one) => (changed.get(`${one} ${range}`) ?? -1) < since);
  if (!isQuiet) return undefined;
  const key = keysOfRange
    .get(range)
    ?.find(
      (one) => replicaFingerprint(copies.replicaOn(node, one)) !== replicaFingerprint(copies.replicaOn(peer, one)),
    );
  const says = `${node} and ${peer} compared the roots of ${range}`;
  if (root.mine !== root.theirs) {
    return key === undefined
      ? { sentence: `${says} and found them different, but their data is identical` }
      : undefined;
  }
  return key === undefined ? undefined : { key, sentence: `${says} and found them equal, but they differ in ${key}` };
}

/** Caches each replica's fingerprint, because the same replica is compared in many anti-entropy rounds. */
const contents = new WeakMap<TrackedReplica, string>();

function replicaFingerprint(held: TrackedReplica | undefined): string {
  if (held === undefined) return '';
  return getOrInsert(contents, held, () => {
    const siblings = held.siblings.map(({ dot, value }) => `${versionId(dot)} ${value?.digest ?? 'tombstone'}`).sort();
    return JSON.stringify([held.clock.map(versionId).sort(), siblings]);
  });
}
