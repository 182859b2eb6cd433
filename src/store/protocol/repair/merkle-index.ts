// An in-memory index of the local replicas, so that anti-entropy can compare them without disk reads. It has one Merkle
// tree per key range (rule 29) and rebuilds the trees when the ring changes.
import { compareBytes, utf8, utf8Length } from '#base/bytes.ts';
import { dataKey } from '../records';
import { type KeyRange, rangesOf } from '../ring/ranges';
import type { Ring } from '../ring/ring';
import type { VersionSet } from '../versions/version-set';
import { MerkleTree, replicaDigest } from './merkle-tree';

interface RangeTree {
  readonly tree: MerkleTree;
  sizeBytes: number;
}

interface Entry {
  /** The key's digest. Updated in place on each write, and shared with the key's tree. */
  readonly digest: Uint8Array;
  /** The encoded size of the key and its versions. */
  sizeBytes: number;
  /** The key's tree and bucket, once trees exist. Cached because finding them costs as much as computing the digest. */
  place: { readonly rangeTree: RangeTree; readonly bucket: number } | undefined;
}

interface PendingChange {
  readonly set: VersionSet;
  readonly sizeBytes: number;
}

/** Limits the size of buffered changes, which keep their values in memory. */
const MAX_CHANGED_BYTES = 256 * 1024;

export class MerkleIndex {
  readonly #n: number;
  readonly #buckets: number;
  readonly #entries = new Map<string, Entry>();
  /** Changes not yet applied to the trees. Buffering saves rehashing a key that is written often between rounds. */
  readonly #changed = new Map<string, PendingChange>();
  #changedBytes = 0;
  /** The ring for which the trees were built; undefined until the first tree is requested. */
  #ring: Ring | undefined;
  #trees = new Map<string, RangeTree>();

  constructor({ n, merkleBuckets }: { readonly n: number; readonly merkleBuckets: number }) {
    this.#n = n;
    this.#buckets = merkleBuckets;
  }

  /** Records a durable write. `encodedBytes` is the size of its record. */
  put(key: string, set: VersionSet, encodedBytes: number): void {
    const sizeBytes = utf8Length(key) + encodedBytes;
    this.#changedBytes += sizeBytes - (this.#changed.get(key)?.sizeBytes ?? 0);
    this.#changed.set(key, { set, sizeBytes });
    if (this.#changedBytes > MAX_CHANGED_BYTES) this.#applyChanges();
  }

  delete(key: string): void {
    this.#changedBytes -= this.#changed.get(key)?.sizeBytes ?? 0;
    this.#changed.delete(key);
    const entry = this.#entries.get(key);
    this.#entries.delete(key);
    if (entry?.place === undefined) return;
    entry.place.rangeTree.tree.delete(entry.place.bucket, key);
    entry.place.rangeTree.sizeBytes -= entry.sizeBytes;
  }

  has(key: string): boolean {
    return this.#changed.has(key) || this.#entries.has(key);
  }

  /** Returns the sorted keys in (`after`, `upTo`]. `after` is a user key, but `upTo` is a storage key. Takes O(n). */
  keysBetween(after: string, upTo: string | undefined): readonly string[] {
    this.#applyChanges();
    const start = utf8(dataKey(after));
    const end = upTo === undefined ? undefined : utf8(upTo);
    const named = [...this.#entries.keys()].map((key) => ({ key, name: utf8(dataKey(key)) }));
    return named
      .filter(({ name }) => compareBytes(name, start) > 0 && (end === undefined || compareBytes(name, end) <= 0))
      .sort((a, b) => compareBytes(a.name, b.name))
      .map(({ key }) => key);
  }

  #applyChanges(): void {
    for (const [key, { set, sizeBytes }] of this.#changed) {
      const digest = replicaDigest(key, set);
      const entry = this.#entries.get(key);
      if (entry === undefined) this.#add(key, { digest, sizeBytes, place: undefined });
      else {
        if (entry.place === undefined) entry.digest.set(digest);
        else {
          entry.place.rangeTree.tree.put(entry.place.bucket, key, digest); // also updates entry.digest
          entry.place.rangeTree.sizeBytes += sizeBytes - entry.sizeBytes;
        }
        entry.sizeBytes = sizeBytes;
      }
    }
    this.#changed.clear();
    this.#changedBytes = 0;
  }

  #add(key: string, entry: Entry): void {
    this.#entries.set(key, entry);
    if (this.#ring !== undefined) this.#addToTree(this.#ring, key, entry);
  }

  /** Returns a range's Merkle tree and data size. Rebuilds all trees if the ring has changed. */
  treeFor(ring: Ring, range: KeyRange): { readonly tree: MerkleTree; readonly sizeBytes: number } {
    this.#applyChanges();
    if (ring !== this.#ring) {
      this.#ring = ring;
      this.#trees = new Map();
      for (const [key, entry] of this.#entries) this.#addToTree(ring, key, entry);
    }
    return this.#trees.get(range.name) ?? { tree: new MerkleTree(this.#buckets), sizeBytes: 0 };
  }

  #addToTree(ring: Ring, key: string, entry: Entry): void {
    const token = ring.tokenOf(key);
    const range = rangesOf(ring, this.#n).rangeOf(token);
    let rangeTree = this.#trees.get(range.name);
    if (rangeTree === undefined) {
      rangeTree = { tree: new MerkleTree(this.#buckets), sizeBytes: 0 };
      this.#trees.set(range.name, rangeTree);
    }
    entry.place = { rangeTree, bucket: range.bucketOf(token, this.#buckets) };
    rangeTree.tree.put(entry.place.bucket, key, entry.digest);
    rangeTree.sizeBytes += entry.sizeBytes;
  }
}
