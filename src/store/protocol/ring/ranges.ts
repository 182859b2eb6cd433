// Key ranges for anti-entropy. All arcs of the ring with the same home replicas form one range, so nodes compare few
// Merkle trees however many tokens they have. A pure function of the ring.
import { sha256 } from '@noble/hashes/sha2.js';
import { assert } from '#base/assert.ts';
import { hexOf, utf8 } from '#base/bytes.ts';
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { Ring } from './ring';

export interface KeyRange {
  /** The IDs of the home replicas, sorted and joined: `n1,n2,n4`. */
  readonly name: string;
  readonly homeReplicas: readonly NodeId[];
  /** A hash of the boundaries, which distinguishes ranges with the same name in different rings. */
  readonly layout: string;
  /**
   * Returns the zero-based Merkle bucket of a token. The range's arcs are laid end to end and cut into `buckets` equal
   * parts. REQUIRES: the token is in the range.
   */
  bucketOf(token: bigint, buckets: number): number;
}

export interface Ranges {
  rangeOf(token: bigint): KeyRange;
  /** Returns the ranges of which the node is a home replica, sorted by name. */
  ofNode(node: NodeId): readonly KeyRange[];
}

const known = new WeakMap<Ring, Ranges>();

/** Returns the ring's key ranges, cached per ring. REQUIRES: a ring is always passed with the same `n`. */
export function rangesOf(ring: Ring, n: number): Ranges {
  return getOrInsert(known, ring, () => computeRanges(ring, n));
}

function computeRanges(ring: Ring, n: number): Ranges {
  const byName = new Map<string, ArcsOfRange>();
  const ofArc: ArcsOfRange[] = [];
  for (let arc = 0; arc < ring.tokens.length; arc++) {
    const homeReplicas = [...ring.homeReplicasOf(arc, n)].sort();
    const name = homeReplicas.join(',');
    const range = getOrInsert(byName, name, () => new ArcsOfRange(ring, name, homeReplicas));
    range.addArc(arc);
    ofArc.push(range);
  }
  const ofNode = new Map<NodeId, KeyRange[]>();
  for (const name of [...byName.keys()].sort()) {
    const range = byName.get(name) as ArcsOfRange;
    for (const node of range.homeReplicas) getOrInsert(ofNode, node, () => []).push(range);
  }
  return {
    rangeOf: (token) => ofArc[ring.arcOf(token)] as KeyRange,
    ofNode: (node) => ofNode.get(node) ?? [],
  };
}

class ArcsOfRange implements KeyRange {
  /** For each arc, the number of tokens in the range's earlier arcs. */
  readonly #offsets = new Map<number, bigint>();
  #size = 0n;
  #layout: string | undefined;

  constructor(
    private readonly ring: Ring,
    readonly name: string,
    readonly homeReplicas: readonly NodeId[],
  ) {}

  addArc(arc: number): void {
    this.#offsets.set(arc, this.#size);
    const width = BigInt.asUintN(64, this.#endOf(arc) - this.#startOf(arc));
    this.#size += this.ring.tokens.length === 1 ? 1n << 64n : width;
  }

  get layout(): string {
    if (this.#layout === undefined) {
      const arcs = [...this.#offsets.keys()].map((arc) => `${this.#startOf(arc)}>${this.#endOf(arc)}`);
      this.#layout = hexOf(sha256(utf8(arcs.join(' '))).subarray(0, 8));
    }
    return this.#layout;
  }

  bucketOf(token: bigint, buckets: number): number {
    const arc = this.ring.arcOf(token);
    const offset = this.#offsets.get(arc);
    assert(offset !== undefined, 'the token must lie in this range');
    const place = offset + BigInt.asUintN(64, this.ring.placeOf(token) - this.#startOf(arc) - 1n);
    return Number((place * BigInt(buckets)) / this.#size);
  }

  // Returns the arc's exclusive start, which is the previous token.
  #startOf(arc: number): bigint {
    const { tokens } = this.ring;
    return tokens[(arc + tokens.length - 1) % tokens.length]?.token ?? 0n;
  }

  #endOf(arc: number): bigint {
    return this.ring.tokens[arc]?.token ?? 0n;
  }
}
