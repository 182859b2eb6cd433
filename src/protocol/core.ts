// The state shared by all parts of a node, and helpers that emit outputs.

import { assert } from '../base/assert';
import type { LabTime, NodeId, RequestId } from '../base/ids';
import type { RandomStream } from '../base/random';
import type { CoordinatedRequest } from './coordinator/coordinated-request';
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
import type { RebuildState } from './repair/rebuilding-state';
import type { TombstoneIndex } from './repair/tombstone-index';
import type { PurgeState } from './repair/tombstone-purge-state';
import type { Ring } from './ring/ring';
import type { Settings } from './settings';
import type { RangeTransfer } from './transfer/range-receiver-state';
import type { UnownedKeyState } from './transfer/unowned-key-state';
import type { Versioning } from './versions/versioning';

/**
 * The state of one node. A comment prefix such as "Ring:" names the module that owns the field; other modules only read
 * it.
 */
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
  /** The user's replacement for a protocol decision; set only with `settings.customFunction`. */
  readonly overrides?: Overrides;
  /** Lab time of the input being handled. */
  now: LabTime;
  /** The node's local clock, which may be skewed, in whole µs. */
  clockUs: number;
  /**
   * True if the input belongs to a metrics-only request (load-request-ids.ts), so that handlers can skip building
   * events.
   */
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
  /** The number of fallback actors used so far. Persisted with each actor's first write (local-replica.ts). */
  fallbackActors: number;
  /** Set while the disk is full. Only the deferred writes are attempted then (full-disk.ts). */
  fullDisk: FullDisk | undefined;
  /**
   * Membership: incremented to refute a suspicion, and persisted before it is gossiped. If a full disk prevents that,
   * the lab records the incarnation and supplies a higher one at the next start.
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

  /** Handoff: the hints on this node's disk. */
  readonly hints: HintIndex;

  /** `cp`: progress in rebuilding after data loss; undefined if the node's data is intact. */
  rebuilding: RebuildState | undefined;
  /** The number of rebuilds since the node started. */
  rebuildCount: number;

  /** Anti-entropy: in-memory Merkle trees of the local replicas; undefined if anti-entropy is off. */
  readonly merkleIndex: MerkleIndex | undefined;
  readonly antiEntropy: AntiEntropyState;

  /** Tombstone purge: tombstones by age, the purges that this node leads, and purged keys (oldest first). */
  readonly tombstones: TombstoneIndex;
  readonly purges: PurgeState;
  readonly purgedKeys: Map<string, PurgedKey>;

  /** Unreadable records: disk damage already reported since the node started. */
  readonly knownDamage: Set<string>;
  /** Keys reported as unreadable and not yet rewritten (bounded). A cache may still serve them, but the disk cannot. */
  readonly unreadableKeys: Set<string>;

  /** Key lock: a key is present while a read-merge-write of it runs. */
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

/** Reads records. `then` runs in the step that delivers the result. */
export function read(core: Core, keys: readonly string[], then: (result: StorageResult) => void): void {
  const op = core.nextOp++;
  core.storageWaiters.set(op, then);
  core.outputs.push({ kind: 'Read', op, keys });
}

/** Reads the records after a key, in key order. `then` runs in the step that delivers the result. */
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
 * Writes records atomically. The host holds the outputs emitted by `release` until the write is durable, then `then`
 * runs. REQUIRES: the disk is not full.
 */
export function write(core: Core, batch: readonly WriteEntry[], release: () => void, then: () => void): void {
  assert(core.fullDisk === undefined, 'a node with a full disk must only retry its deferred writes');
  tryWrite(core, batch, release, then);
}

/**
 * Like `write`, but allowed on a full disk. `then` receives the result; on failure the outputs of `release` are
 * discarded.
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
