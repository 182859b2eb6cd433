// Read-only inspection: queries for data that the trace lacks, and their results. Answering one emits no event and
// leaves the block cache untouched, so it never changes a run.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import type { SiblingSummary, VersionSet } from '#store/protocol/versions/version-set.ts';
import type { EngineContents } from '#store/storage/storage-contents.ts';

export const MAX_INSPECTED_NODES = 64;
/**
 * A range with more keys than this is compared by hash only, without listing its keys. This also limits the keys read
 * to build Merkle trees from a disk.
 */
export const MAX_INSPECTED_KEYS = 20_000;

interface Queries {
  /** Everything that the nodes store for one key, with full values. */
  Records: {
    query: { readonly key: string; readonly nodes: readonly NodeId[] };
    result: { readonly nodes: readonly NodeRecords[] };
  };
  /** A node's storage engine contents around `key` (such as `d/cart`), or from the start if `key` is empty. */
  Engine: { query: { readonly node: NodeId } & EngineQuery; result: StorageContents };
  Merkle: { query: MerkleQuery; result: MerkleSurvey };
}

interface EngineQuery {
  readonly key: string;
  /** Up to 16 more record keys, whose entries are listed however far they are from `key`. */
  readonly pinned?: readonly string[];
}

/** The queries that one node answers. The conductor combines their results to answer cluster queries. */
interface NodeQueries {
  Records: { query: { readonly key: string }; result: Pick<NodeRecords, 'replica' | 'hints'> };
  Engine: { query: EngineQuery; result: StorageContents };
  /** The Merkle root hash of each of the node's non-empty ranges. */
  Roots: {
    query: { readonly changes: readonly RingChange[] };
    result: readonly { readonly range: string; readonly hash: string; readonly keys: number }[];
  };
  Tree: { query: { readonly changes: readonly RingChange[]; readonly range: string }; result: NodeTree };
  Summaries: { query: { readonly keys: readonly string[] }; result: readonly (ReplicaSummary | undefined)[] };
}

export type Query = { [Kind in keyof Queries]: { readonly kind: Kind } & Queries[Kind]['query'] }[keyof Queries];
export type ResultOf<Q extends Query> = Queries[Q['kind']]['result'];

export type NodeQuery = {
  [Kind in keyof NodeQueries]: { readonly kind: Kind } & NodeQueries[Kind]['query'];
}[keyof NodeQueries];
export type NodeResultOf<Q extends NodeQuery> = NodeQueries[Q['kind']]['result'];

export interface Inspected<Q extends Query> {
  /** The result reflects all events before this time. */
  readonly at: LabTime;
  readonly result: ResultOf<Q>;
}

export interface NodeRecords {
  readonly node: NodeId;
  readonly replica: VersionSet | undefined;
  readonly hints: readonly { readonly owner: NodeId; readonly storedAtMs: number; readonly set: VersionSet }[];
  /** Why the node's records could not be read. */
  readonly problem: string | undefined;
}

export interface ReplicaSummary {
  readonly clock: Clock;
  readonly siblings: readonly SiblingSummary[];
}

export interface NodeTree {
  /** Hashes in heap order: the root is at index 1, and i has children 2i and 2i+1. `''` marks an empty subtree. */
  readonly hashes: readonly string[];
  readonly keys: number;
  /** Each bucket's keys with their digests; undefined above MAX_INSPECTED_KEYS. */
  readonly buckets: readonly (readonly (readonly [key: string, digest: string])[])[] | undefined;
}

/** Selects two replicas to compare. Without a valid `range` and `pair`, replicas that differ are preferred. */
export interface MerkleQuery {
  /** The completed ring changes, which determine the ranges. */
  readonly changes: readonly RingChange[];
  /** The nodes whose roots are compared. */
  readonly nodes: readonly NodeId[];
  readonly range?: string | undefined;
  readonly pair?: readonly [NodeId, NodeId] | undefined;
  /** `node` and `key` break ties: a pair that includes `node`, and the range that holds `key`, are preferred. */
  readonly node?: NodeId | undefined;
  readonly key?: string | undefined;
  /** The Merkle bucket to list first. */
  readonly bucket?: number | undefined;
}

export interface ReplicaPair {
  readonly range: string;
  readonly pair: readonly [NodeId, NodeId];
}

export interface MerkleSurvey {
  /** The ranges that hold keys; those whose replicas differ come first. */
  readonly ranges: readonly { readonly range: string; readonly differs: boolean }[];
  /** The first few replica pairs whose root hashes differ. `differingCount` counts all of them. */
  readonly differing: readonly ReplicaPair[];
  readonly differingCount: number;
  /** Messages that explain why some nodes were not compared. */
  readonly problems: readonly string[];
  /** Undefined if no readable pair of replicas holds a key. */
  readonly comparison: MerkleComparison | undefined;
}

export interface MerkleComparison extends ReplicaPair {
  /** Each replica's Merkle tree hashes, in heap order (see `NodeTree`). */
  readonly hashes: readonly [readonly string[], readonly string[]];
  /** The number of distinct keys in the two replicas, or of keys in the larger one if `counts` is undefined. */
  readonly keys: number;
  /** The number of keys and of differing keys in each bucket; undefined above MAX_INSPECTED_KEYS. */
  readonly counts: { readonly keys: readonly number[]; readonly differing: readonly number[] } | undefined;
  /**
   * The first keys of every occupied bucket. The requested bucket comes first, and then those that differ. Within a
   * bucket, so do the query's key and the keys that differ.
   */
  readonly listed: readonly { readonly bucket: number; readonly keys: readonly ComparedKey[] }[];
}

export interface ComparedKey {
  readonly key: string;
  readonly differs: boolean;
  /** The key's hash in each replica's tree; `''` if the replica lacks the key. */
  readonly hashes: readonly [string, string];
  /** Each replica's record, if it has one. Set for the differing keys of the first few buckets, if the disks are readable. */
  readonly versions: readonly [ReplicaSummary | undefined, ReplicaSummary | undefined] | undefined;
}

export interface RecordSummary {
  readonly bytes: number;
  /** The number of versions in a replica's record or a hint; 0 for other records. */
  readonly versions: number;
  /** The first few versions. A version without a value is a client's delete. */
  readonly siblings: readonly SiblingSummary[];
}

export type StorageContents = EngineContents<RecordSummary>;
