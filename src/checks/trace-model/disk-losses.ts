// Decides whether disk losses could have destroyed a write. A loss counts only against the keys that the node stored
// and the writes called before it, and only until the key is on enough disks again.
import { getOrInsert } from '../../base/collections';
import type { LabTime, NodeId } from '../../base/ids';
import type { LabEvent, Settings } from '../../trace/events/event';
import { type KeyHistory, versionCoverageTest } from './key-history';
import { ReplicaTracker } from './replica-tracker';

export interface DiskLoss {
  readonly node: NodeId;
  /** The trace event at which the data was lost. */
  readonly event: LabEvent;
  /** The one key lost; absent if any of the node's keys may be. */
  readonly key?: string;
  /** False if only the node's own report shows the loss, without an injected fault to explain it. */
  readonly isInjected: boolean;
}

/** Finds wipes, disk imports, truncated logs, unreadable records, and replicas that a leaving node discarded. */
export function diskLossesIn(events: readonly LabEvent[]): readonly DiskLoss[] {
  const corrupted = new Set<NodeId>();
  return events.flatMap((event): DiskLoss | never[] => {
    if (event.kind === 'BitFlipped') corrupted.add(event.subject);
    if (event.kind === 'DiskWiped' || event.kind === 'DiskImported')
      return { node: event.subject, event, isInjected: true };
    if (event.node === 'lab' || !reportsLoss(event)) return [];
    const loss = { node: event.node, event, isInjected: corrupted.has(event.node) };
    return event.kind === 'RecordUnreadable' && event.what !== 'copy-behind' ? { ...loss, key: event.key } : loss;
  });
}

const reportsLoss = (event: LabEvent): boolean =>
  event.kind === 'EngineRecovered'
    ? event.lostBytes > 0
    : event.kind === 'RecordUnreadable' || event.kind === 'CopiesLeftBehind';

interface KeyLoss {
  readonly node: NodeId;
  readonly at: LabTime;
  /** The number of disks that held every current version of the key just before the loss. */
  readonly copies: number;
}

/** A moment at which a key had lost at least a quorum of disks. */
export interface QuorumLoss {
  readonly at: LabTime;
  readonly disks: number;
}

export class KeyLosses {
  readonly #byKey = new Map<string, KeyLoss[]>();

  constructor(
    events: readonly LabEvent[],
    settings: Settings,
    histories: ReadonlyMap<string, KeyHistory>,
    losses: readonly DiskLoss[],
  ) {
    if (losses.length === 0) return;
    const lossAt = new Map(losses.map((loss) => [loss.event, loss]));
    const replicas = new ReplicaTracker();
    const keysStoredBy = new Map<NodeId, Set<string>>();
    for (const event of events) {
      const loss = lossAt.get(event);
      for (const key of (loss && keysStoredBy.get(loss.node)) ?? []) {
        if (loss === undefined || (loss.key ?? key) !== key) continue;
        const copies = countCompleteCopies(replicas, settings, histories.get(key));
        getOrInsert(this.#byKey, key, () => []).push({ node: loss.node, at: event.at, copies });
      }
      replicas.apply(event);
      if (loss !== undefined && loss.key === undefined && event.node === 'lab') replicas.dropDisk(loss.node);
      if (event.node !== 'lab' && (event.kind === 'VersionStored' || event.kind === 'HintStored'))
        getOrInsert(keysStoredBy, event.node, () => new Set()).add(event.key);
    }
  }

  /** Returns each moment from `since` on at which `quorum` disks of the key were lost with no repair in between. */
  quorumLosses(key: string, quorum: number, since = 0): readonly QuorumLoss[] {
    const lost = new Set<NodeId>();
    return (this.#byKey.get(key) ?? []).flatMap(({ node, at, copies }) => {
      if (at < since) return [];
      if (copies >= quorum) lost.clear();
      lost.add(node);
      return lost.size >= quorum ? { at, disks: lost.size } : [];
    });
  }
}

function countCompleteCopies(replicas: ReplicaTracker, settings: Settings, history: KeyHistory | undefined): number {
  if (history === undefined) return 0;
  const disks = replicas.versionsByDisk(history.key);
  const versions = disks.flat();
  return disks.filter((siblings) => {
    const hasVersion = versionCoverageTest(settings, history, siblings);
    return versions.every(({ dot }) => hasVersion(dot));
  }).length;
}
