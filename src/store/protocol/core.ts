// The state shared by all parts of a node, and helpers that emit outputs.

import { assert } from '#base/assert.ts';
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { RandomStream } from '#base/random.ts';
import type { CoordinatedRequest } from './coordinator/coordinated-request';
import type { FallbackSearch } from './coordinator/fallback-search-state';
import type { ForwardedWrite } from './coordinator/forwarded-write';
import type { ProtocolEvent } from './events';
import type { FullDisk } from './full-disk-state';
import type { HintIndex } from './handoff/hint-index';
import type { StorageResult, Timer } from './inputs';
import type { KeyLock } from './key-lock-state';
import type { Limits } from './limits';
import type { GossipUpdates } from './membership/gossip-updates';
import type { Members } from './membership/members';
import type { NodeRingState } from './membership/ring-state';
import type { Message } from './messages';
import type { ClientReply, Output, WriteEntry } from './outputs';
import type { Overrides } from './overrides';
import type { AntiEntropyState } from './repair/anti-entropy-state';
import type { MerkleIndex } from './repair/merkle-index';
import type { PurgedKey } from './repair/purged-key';
import type { RebuildState, UnverifiedValues } from './repair/rebuilding-state';
import type { TombstoneIndex } from './repair/tombstone-index';
import type { PurgeState } from './repair/tombstone-purge-state';
import type { Ring } from './ring/ring';
import type { ServiceQueue } from './service/service-state';
import type { Settings } from './settings';
import type { RangeTransfer } from './transfer/range-receiver-state';
import type { UnownedKeyState } from './transfer/unowned-key-state';
import type { Versioning } from './versions/versioning';

/** The state of one node. A comment prefix such as "Ring:" names the only module that may modify the field. */
export interface Core {
  readonly settings: Settings;
  readonly limits: Limits;
  readonly self: NodeId;
  /** Ring: the ring that serves requests. During a membership change this is the old ring. */
  ring: Ring;
  /** Ring: the new ring during a membership change. */
  nextRing: Ring | undefined;
  /** Ring: the current configuration, election promises and claimant state. */
  readonly ringState: NodeRingState;
  /** Transfer: progress in receiving new ranges; undefined if there are none. */
  rangeTransfer: RangeTransfer | undefined;
  /** Transfer: keys that this node stores but does not own. */
  readonly unownedKeys: UnownedKeyState;
  readonly random: RandomStream;
  readonly versioning: Versioning;
  /** Hooks through which user code replaces a built-in algorithm; set only with `settings.customFunction`. */
  readonly overrides?: Overrides;
  /** The lab time at which the current input is handled. */
  now: LabTime;
  /** The node's local clock, which may be skewed, in whole µs. */
  clockUs: number;
  /** True if the input belongs to an untraced load-generator request (load-request-ids.ts). Handlers skip events. */
  metricsOnly: boolean;
  /** Outputs of the input being handled, in order. */
  outputs: Output[];

  /** The node's actor ID in vector clocks. It changes after data loss, so that no counter is reused (rule 15). */
  identity: string;
  /**
   * The highest of this node's counters that clock truncation or a tombstone purge has dropped. New counters exceed it
   * (rules 15, 28). It is persisted in the batch that drops the counter.
   */
  counterFloor: number;
  /** `cp`: bounds the counters of tombstones purged here or on a previous owner that `purgedKeys` does not list. */
  unlistedPurgeFloor: number;
  /**
   * How many actor IDs this node has created for writes that it coordinates as a fallback. Persisted with each actor's
   * first write (local-replica.ts).
   */
  fallbackActors: number;
  /** Set while the disk is full. The node then only retries its deferred metadata writes (full-disk.ts). */
  fullDisk: FullDisk | undefined;
  /**
   * Membership: the SWIM incarnation number, incremented to refute a suspicion. It is persisted before it is gossiped.
   * If the disk is full, the lab remembers it instead and supplies a higher one at the next start.
   */
  incarnation: number;
  heartbeat: number;
  /** Membership: this node's view of the other members, including joining ones. */
  readonly members: Members;
  /** Membership: status changes to gossip in a large cluster. */
  readonly gossipUpdates: GossipUpdates;
  /** Membership: when the last message arrived, and when the last silence of `suspectAfterMs` or more ended. */
  lastHeardAt: LabTime;
  hearingSince: LabTime;
  isIsolated: boolean;
  refuting: boolean;

  /** Coordinator: requests that are not closed yet. */
  readonly coordinated: Map<RequestId, CoordinatedRequest>;
  /** Coordinator: forwarded writes that are not closed yet. */
  readonly forwarded: Map<RequestId, ForwardedWrite>;
  /** Coordinator: the IDs of writes recently forwarded to this node, to detect duplicate messages. Bounded. */
  readonly seenForwards: Set<RequestId>;
  /** Coordinator: the search for reachable fallbacks on a small side of a partition. */
  readonly fallbackSearch: FallbackSearch;

  /** Service: the operations that wait for this node. Always empty without `serviceRate`. */
  readonly service: ServiceQueue;

  /** Handoff: the hints on this node's disk. */
  readonly hints: HintIndex;

  /** `cp`: progress in rebuilding after data loss; undefined if the node's data is intact. */
  rebuilding: RebuildState | undefined;
  rebuildCount: number;
  readonly unverified: UnverifiedValues;

  /** Anti-entropy: in-memory Merkle trees of the local replicas. An operator's repair needs them too. */
  readonly merkleIndex: MerkleIndex;
  readonly antiEntropy: AntiEntropyState;

  /** Tombstone purge: tombstones by age, the purges that this node leads, and purged keys (oldest first). */
  readonly tombstones: TombstoneIndex;
  readonly purges: PurgeState;
  readonly purgedKeys: Map<string, PurgedKey>;

  /** Unreadable records: disk damage already reported since the node started. */
  readonly knownDamage: Set<string>;
  /** A bounded set of keys that were unreadable on disk and are not rewritten yet. A cache may still serve them. */
  readonly unreadableKeys: Set<string>;

  /** Key lock: the keys that are locked for a read-merge-write, each with its queue of waiting operations. */
  readonly locks: Map<string, KeyLock>;
  readonly storageWaiters: Map<number, (result: StorageResult) => void>;
  nextOp: number;
}

export function send(core: Core, to: NodeId, message: Message): void {
  assert(to !== core.self, 'a node must not send a message to itself');
  core.outputs.push({ kind: 'Send', to, message });
}

export function trace(core: Core, event: ProtocolEvent): void {
  core.outputs.push({ kind: 'Event', event });
}

export function setTimer(core: Core, afterUs: number, timer: Timer): void {
  core.outputs.push({ kind: 'SetTimer', afterUs, timer });
}

export function reply(core: Core, response: ClientReply): void {
  core.outputs.push({ kind: 'Reply', reply: response });
}

/** Requests records from storage. `then` runs when the result arrives, as a later input. */
export function read(core: Core, keys: readonly string[], then: (result: StorageResult) => void): void {
  const op = core.nextOp++;
  core.storageWaiters.set(op, then);
  core.outputs.push({ kind: 'Read', op, keys });
}

/** Reads a batch of the records that sort after `range.after`, and calls `then` when the result arrives. */
export function scan(
  core: Core,
  range: { readonly prefix: string; readonly after: string; readonly count: number; readonly bytes: number },
  then: (result: StorageResult) => void,
): void {
  const op = core.nextOp++;
  core.storageWaiters.set(op, then);
  core.outputs.push({ kind: 'Scan', op, ...range });
}

/**
 * Writes records atomically. `release` runs at once, but the messages and events that it emits are held back until the
 * write is durable. `then` runs after that. REQUIRES: the disk is not full.
 */
export function write(core: Core, batch: readonly WriteEntry[], release: () => void, then: () => void): void {
  assert(core.fullDisk === undefined, 'a node with a full disk must only retry its deferred writes');
  tryWrite(core, batch, release, then);
}

/**
 * Like `write`, but allowed on a full disk. `then` receives the result. If the write fails, the messages and events
 * that `release` emitted are discarded.
 */
export function tryWrite(
  core: Core,
  batch: readonly WriteEntry[],
  release: () => void,
  then: (result: StorageResult) => void,
): void {
  const op = core.nextOp++;
  core.storageWaiters.set(op, then);
  const outputs = core.outputs;
  const released: Output[] = [];
  core.outputs = released;
  release();
  core.outputs = outputs;
  core.outputs.push({ kind: 'Write', op, batch, release: released });
}
