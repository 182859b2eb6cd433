// A Merkle tree over one key range (rule 29; Merkle 1987, Dynamo §4.7). Leaves are buckets of keys, and an inner node
// is the SHA-256 of its children. A leaf XORs the digests of its keys, so updates take constant time and are
// order-independent. Hashes are computed lazily.
import { hexOf, utf8 } from '#base/bytes.ts';
import { sha256Of } from '#base/sha256.ts';
import type { VersionSet } from '../versions/version-set';
import type { MerkleNode } from './comparison';

/** The SHA-256 hash of a tree node; undefined for an empty subtree. */
export type Hash = Uint8Array | undefined;

const EMPTY = new Uint8Array(32);

/** A reused encoding buffer: allocating a typed array over 64 bytes costs more than hashing it. */
const scratch = new Uint8Array(1024);

function sha256OfText(text: string): Uint8Array {
  const size = text.length;
  if (size > scratch.length) return sha256Of(utf8(text));
  for (let i = 0; i < size; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return sha256Of(utf8(text));
    scratch[i] = code;
  }
  return sha256Of(scratch.subarray(0, size));
}

/**
 * Hashes exactly what a merge depends on: the key, counters, dots and value digests. Clock timestamps are excluded, so
 * two digests differ only if merging would change a replica.
 */
export function replicaDigest(key: string, { clock, siblings }: VersionSet): Uint8Array {
  const seen = clock.map(({ actor, counter }) => [actor, counter]);
  const held = siblings.map(({ dot, digest }) => [dot.actor, dot.counter, digest]);
  return sha256OfText(JSON.stringify([key, seen, held]));
}

export const sameHash = (a: Hash, b: Hash): boolean =>
  a === b || (a !== undefined && b !== undefined && a.every((byte, i) => byte === b[i]));

/** Formats a hash for events: its first 16 hex digits, or `''` for an empty subtree. */
export const formatHash = (hash: Hash): string => (hash === undefined ? '' : hexOf(hash.subarray(0, 8)));

interface Bucket {
  readonly digests: Map<string, Uint8Array>;
  /** The XOR of the keys' digests. */
  readonly sum: Uint8Array;
}

export class MerkleTree {
  /** Level of the leaves; the root is level 0. */
  readonly depth: number;
  readonly #width: number;
  readonly #buckets = new Map<number, Bucket>();
  /**
   * Cached hashes in heap order: the root is 1, and node i has children 2i and 2i+1. Undefined marks a stale hash,
   * whose ancestors are stale too.
   */
  #hashes: (Uint8Array | undefined)[] = [];
  #keys = 0;

  /** REQUIRES: the number of buckets is a power of two. */
  constructor(buckets: number) {
    this.#width = buckets;
    this.depth = Math.log2(buckets);
  }

  get keys(): number {
    return this.#keys;
  }

  /** Adds or updates a key. Later puts overwrite the key's first `digest` array, so keys must not share an array. */
  put(bucket: number, key: string, digest: Uint8Array): void {
    let at = this.#buckets.get(bucket);
    if (at === undefined) {
      at = { digests: new Map(), sum: new Uint8Array(32) };
      this.#buckets.set(bucket, at);
    }
    const known = at.digests.get(key);
    if (known !== undefined) xorInto(at.sum, known);
    xorInto(at.sum, digest);
    if (known === undefined) {
      at.digests.set(key, digest);
      this.#keys++;
    } else known.set(digest); // copy in place: keeping every new array costs as much as hashing
    this.#invalidate(bucket);
  }

  delete(bucket: number, key: string): void {
    const at = this.#buckets.get(bucket);
    const old = at?.digests.get(key);
    if (at === undefined || old === undefined) return;
    xorInto(at.sum, old);
    at.digests.delete(key);
    if (at.digests.size === 0) this.#buckets.delete(bucket);
    this.#keys--;
    this.#invalidate(bucket);
  }

  hash(level: number, index: number): Hash {
    const hash = this.#hashAt(2 ** level + index);
    return hash === EMPTY ? undefined : hash;
  }

  /** Returns those of a peer's nodes at `level` whose hashes differ from this tree's. */
  differingFrom(level: number, nodes: readonly MerkleNode[]): MerkleNode[] {
    return nodes.filter(({ index, hash }) => !sameHash(this.hash(level, index), hash));
  }

  /** Returns the indexes to examine after these nodes differed: their children, or at the leaves their buckets. */
  descend(level: number, differing: readonly MerkleNode[]): number[] {
    return differing.flatMap(({ index }) => (level === this.depth ? index : [2 * index, 2 * index + 1]));
  }

  /** Returns a bucket's keys and digests, sorted by key. */
  listBucket(bucket: number): readonly { readonly key: string; readonly digest: Uint8Array }[] {
    const digests = this.#buckets.get(bucket)?.digests ?? [];
    return [...digests]
      .map(([key, digest]) => ({ key, digest: digest.slice() }))
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  #hashAt(node: number): Uint8Array {
    const known = this.#hashes[node];
    if (known !== undefined) return known;
    const hash =
      node >= this.#width
        ? this.#leafHash(node - this.#width)
        : parentHash(this.#hashAt(2 * node), this.#hashAt(2 * node + 1));
    this.#hashes[node] = hash;
    return hash;
  }

  #leafHash(bucket: number): Uint8Array {
    const at = this.#buckets.get(bucket);
    return at === undefined ? EMPTY : sha256Of(at.sum);
  }

  #invalidate(bucket: number): void {
    for (let node = this.#width + bucket; node >= 1 && this.#hashes[node] !== undefined; node >>= 1) {
      this.#hashes[node] = undefined;
    }
  }
}

const parentHash = (left: Uint8Array, right: Uint8Array): Uint8Array =>
  left === EMPTY && right === EMPTY ? EMPTY : sha256Of(left, right);

function xorInto(sum: Uint8Array, digest: Uint8Array): void {
  for (let i = 0; i < sum.length; i++) sum[i] = (sum[i] as number) ^ (digest[i] as number);
}
