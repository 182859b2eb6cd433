// Decides whether disk losses could have destroyed a write. A loss counts only against the keys that the node stored
// and the writes called before it, and only until the key is on enough disks again.
import { getOrInsert, groupBy } from '#base/collections.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import type { LabEvent, Settings, SiblingSummary } from '../../trace/events/event';
import { FlippedTables, recordNameOf } from './flipped-tables';
import { type KeyHistory, versionCoverageTest } from './key-history';
import { type LostNode, lostNodesIn, removedNodes } from './lost-nodes';
import { ReplicaTracker } from './replica-tracker';
import { type AdoptedRing, newerRing } from './ring-history';

export interface DiskLoss {
  readonly node: NodeId;
  /** The trace event at which the data was lost. */
  readonly event: LabEvent;
  /** The one key lost; absent if several of the node's keys may be. */
  readonly key?: string;
  /** Tells which of the storage engine's records may be lost; absent if any may be. */
  readonly includesRecord?: (record: string) => boolean;
  /** False if only the node's own report shows the loss, without an injected fault to explain it. */
  readonly isInjected: boolean;
  /** Set if the disk is intact, but its node is no longer part of the cluster. */
  readonly how?: LostNode['how'] | undefined;
}

/** Finds wipes, disk imports, truncated logs, unreadable records, discarded replicas and lost nodes. */
export function diskLossesIn(events: readonly LabEvent[], settings: Settings): readonly DiskLoss[] {
  const lostNodes = lostNodesIn(events, settings);
  const corrupted = new Set<NodeId>();
  const flipped = new FlippedTables();
  const damaged = events.flatMap((event): DiskLoss | never[] => {
    flipped.apply(event);
    if (event.kind === 'BitFlipped') corrupted.add(event.subject);
    if (event.kind === 'DiskWiped' || event.kind === 'DiskImported')
      return { node: event.subject, event, isInjected: true };
    if (event.node === 'lab') return [];

    // A flipped bit takes its block's records with it, long before a request finds them unreadable.
    const isBlockDamaged =
      event.kind === 'CorruptionFound' || (event.kind === 'RecordUnreadable' && event.what === 'copy-behind');
    const includesRecord = isBlockDamaged ? flipped.recordTestOf(event.node) : undefined;
    if (includesRecord !== undefined) return { node: event.node, event, includesRecord, isInjected: true };

    if (!reportsLoss(event)) return [];
    if (event.kind === 'CopiesLeftBehind' && lostNodes.some(({ node }) => node === event.node)) return [];
    const loss = { node: event.node, event, isInjected: corrupted.has(event.node) };
    return event.kind === 'RecordUnreadable' && event.what !== 'copy-behind' ? { ...loss, key: event.key } : loss;
  });
  // A `cp` ring change waits rather than lose a write, unless the user abandons a node (rule 33).
  const mayLoseWrites = settings.consistency !== 'cp' || lostNodes.some(({ how }) => how === 'abandoned');
  return mayLoseWrites ? [...damaged, ...lostNodes.map((lost) => ({ ...lost, isInjected: true }))] : damaged;
}

const reportsLoss = (event: LabEvent): boolean =>
  event.kind === 'EngineRecovered'
    ? event.lostBytes > 0
    : event.kind === 'RecordUnreadable' || event.kind === 'CopiesLeftBehind';

interface KeyLoss extends Pick<DiskLoss, 'node' | 'how'> {
  readonly at: LabTime;
  /** The versions that the node held. */
  readonly held: readonly SiblingSummary[];
  /** The number of disks that held every current version of the key just before the loss. */
  readonly copies: number;
}

/** A moment at which a key had lost at least a quorum of disks. */
export interface QuorumLoss {
  readonly at: LabTime;
  /** The losses since the number of copies last rose. */
  readonly causes: readonly KeyLoss[];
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
    const lossesAt = groupBy(losses, ({ event }) => event);
    const replicas = new ReplicaTracker();
    /** By node and key: the names of the records in which the node has stored the key. */
    const recordsStoredBy = new Map<NodeId, Map<string, Set<string>>>();
    /** By key: the nodes that a confirmed purge did not ask, because they had been removed (rule 28). */
    const missedPurge = new Map<string, readonly NodeId[]>();
    let ring: AdoptedRing | undefined;
    for (const event of events) {
      for (const { node, how, key: lostKey, includesRecord = () => true } of lossesAt.get(event) ?? []) {
        for (const [key, records] of recordsStoredBy.get(node) ?? []) {
          if ((lostKey ?? key) !== key || ![...records].some(includesRecord)) continue;
          const copies = countCompleteCopies(replicas, settings, histories.get(key), missedPurge.get(key));
          const held = replicas.versionsByDisk(key).get(node) ?? [];
          getOrInsert(this.#byKey, key, () => []).push({ node, how, at: event.at, held, copies });
        }
        if (event.node === 'lab' || how !== undefined) replicas.dropDisk(node);
      }
      replicas.apply(event);
      ring = newerRing(ring, event);
      if (event.kind === 'TombstoneReaped' && event.because === 'confirmed')
        missedPurge.set(event.key, removedNodes(ring));
      if (event.node !== 'lab' && (event.kind === 'VersionStored' || event.kind === 'HintStored')) {
        const byKey = getOrInsert(recordsStoredBy, event.node, () => new Map());
        const hintFor = event.kind === 'HintStored' ? event.owner : undefined;
        getOrInsert(byKey, event.key, () => new Set()).add(recordNameOf(event.key, hintFor));
      }
    }
  }

  get isEmpty(): boolean {
    return this.#byKey.size === 0;
  }

  /** Returns each moment from `since` on at which `quorum` disks of the key were lost with no repair in between. */
  quorumLosses(key: string, quorum: number, since = 0): readonly QuorumLoss[] {
    const lost = new Set<NodeId>();
    let causes: readonly KeyLoss[] = [];
    return (this.#byKey.get(key) ?? []).flatMap((loss) => {
      const { node, at, copies } = loss;
      if (at < since) return [];
      if (copies >= quorum) lost.clear();
      lost.add(node);

      // An import is reported as a wipe and then as an import, which is one loss.
      const last = causes.at(-1);
      if (last?.node !== node || last.at !== at) {
        if (copies >= Math.max(quorum, last?.copies ?? 0)) causes = [];
        causes = [...causes.filter((earlier) => earlier.node !== node), loss];
      }
      return lost.size >= quorum ? { at, causes } : [];
    });
  }
}

// A node that missed a purge has neither the tombstone nor a record of it, so its copy is not complete.
function countCompleteCopies(
  replicas: ReplicaTracker,
  settings: Settings,
  history: KeyHistory | undefined,
  missedPurge: readonly NodeId[] = [],
): number {
  if (history === undefined) return 0;
  const disks = replicas.versionsByDisk(history.key);
  const versions = [...disks.values()].flat();
  return [...disks].filter(([node, siblings]) => {
    const hasVersion = versionCoverageTest(settings, history, siblings);
    return !missedPurge.includes(node) && versions.every(({ dot }) => hasVersion(dot));
  }).length;
}
