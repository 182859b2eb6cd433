// Messages for read repair, anti-entropy, rebuilding and tombstone purging (rules 27 to 31).
import type { RingVersion } from '../ring/configuration';
import type { VersionSet } from '../versions/version-set';
import type { DifferingKey, MerkleNode } from './comparison';
import type { PurgeRecord, WithPurgeRecord } from './purged-key';

export type RepairMessage =
  | RepairReplica
  | CompareMerkle
  | AnswerMerkle
  | ListBucket
  | AnswerBucket
  | ExchangeCopies
  | ReturnCopies
  | StreamCopies
  | SendCopies
  | ConfirmTombstone
  | AnswerTombstone
  | ReapTombstone
  | AcknowledgeReap;

export interface RepairReplica extends WithPurgeRecord {
  readonly kind: 'RepairReplica';
  readonly key: string;
  readonly set: VersionSet;
}

/** Matches an anti-entropy response to its request (rule 30). */
interface RoundStep {
  readonly round: string;
  readonly step: number;
}

/** Identifies a range and its boundaries. A peer with different boundaries declines the comparison. */
interface RangeReference {
  readonly range: string;
  readonly layout: string;
}

/** Hashes from one level of the initiator's Merkle tree. An undefined hash is an empty subtree. */
export interface CompareMerkle extends RoundStep, RangeReference {
  readonly kind: 'CompareMerkle';
  readonly level: number;
  readonly nodes: readonly MerkleNode[];
}

export interface AnswerMerkle extends RoundStep {
  readonly kind: 'AnswerMerkle';
  /** The responder's hashes where they differ; undefined if it has a different ring. */
  readonly differing: readonly MerkleNode[] | undefined;
  /** The size of the responder's data in the range. */
  readonly rangeBytes: number;
}

/** Lists the key digests of a bucket in (`after`, `upTo`]. An undefined `upTo` means the end of the bucket. */
export interface ListBucket extends RoundStep, RangeReference {
  readonly kind: 'ListBucket';
  readonly bucket: number;
  readonly after: string;
  readonly upTo: string | undefined;
  readonly entries: readonly { readonly key: string; readonly digest: Uint8Array }[];
}

export interface AnswerBucket extends RoundStep {
  readonly kind: 'AnswerBucket';
  /** The last key compared, at most the requested `upTo`; undefined at the end of the bucket. */
  readonly upTo: string | undefined;
  /** The differing keys, from the initiator's point of view; undefined if the responder has a different ring. */
  readonly differing: readonly DifferingKey[] | undefined;
  /** The number of the responder's keys in the compared interval. */
  readonly listed: number;
}

/** Versions for the peer to merge. An entry without a set requests a key that the sender lacks. */
export interface ExchangeCopies extends RoundStep {
  readonly kind: 'ExchangeCopies';
  readonly entries: readonly ReplicaEntry[];
}

export interface ReplicaEntry extends WithPurgeRecord {
  readonly key: string;
  readonly set: VersionSet | undefined;
}

/** The response to ExchangeCopies: the responder's versions of each key on which the initiator's versions differ. */
export interface ReturnCopies extends RoundStep {
  readonly kind: 'ReturnCopies';
  readonly entries: readonly ReplicaEntry[];
  /** The number of keys that the responder repaired. */
  readonly repaired: number;
  /** Keys that did not fit in this message and must be requested again. */
  readonly left: readonly string[];
}

/** A rebuilding node requests the next batch of its keys, starting after `after`. */
export interface StreamCopies {
  readonly kind: 'StreamCopies';
  /** The ID of the rebuild. Responses to an earlier rebuild are ignored. */
  readonly rebuilding: string;
  readonly ring: RingVersion;
  /** The number of completed ring changes. Two nodes with the same number have the same membership. */
  readonly changes: number;
  readonly after: string;
}

export interface SendCopies {
  readonly kind: 'SendCopies';
  readonly rebuilding: string;
  readonly after: string;
  readonly records: readonly { readonly key: string; readonly set: VersionSet }[];
  /** The cursor for the next batch; undefined at the end. */
  readonly next: string | undefined;
  /** True if the sender has also lost data. */
  readonly isIncomplete: boolean;
  /** The highest counter that the sender has dropped from a clock. New writes must exceed it (counter-floor.ts). */
  readonly counterFloor: number;
  /** In the last batch: the sender's purge records for the receiver's keys. */
  readonly purges: readonly (readonly [key: string, record: PurgeRecord])[];
}

/** Phase 1 of a purge (rule 28): asks whether the receiver has exactly this tombstone and no hint for the key. */
export interface ConfirmTombstone extends WithPurgeRecord {
  readonly kind: 'ConfirmTombstone';
  readonly key: string;
  /** Identifies the purge: a sequence number assigned by the replica that leads it. */
  readonly number: number;
  /** A fingerprint of the ring and the key's range. A mismatch aborts the purge. */
  readonly layout: string;
  readonly set: VersionSet;
}

export interface AnswerTombstone {
  readonly kind: 'AnswerTombstone';
  readonly key: string;
  readonly number: number;
  /**
   * True if the sender has no hint and has held this tombstone long enough or, if not a home replica, lacks the key.
   */
  readonly ready: boolean;
}

/** Phase 2 of a purge: all home replicas have confirmed, so the receiver may delete the tombstone. */
export interface ReapTombstone extends WithPurgeRecord {
  readonly kind: 'ReapTombstone';
  readonly key: string;
  readonly number: number;
  readonly layout: string;
  readonly set: VersionSet;
}

export interface AcknowledgeReap {
  readonly kind: 'AcknowledgeReap';
  readonly key: string;
  readonly number: number;
  /** False if the sender kept the key, for example because it was written again. */
  readonly gone: boolean;
}
