// Bloom filters (Bloom 1970; leveldb util/bloom.cc, util/hash.cc). Bit-compatible with LevelDB's, because LevelDB uses
// them when it opens an exported disk.
import { BLOOM_BITS_PER_KEY, BLOOM_MIN_BITS, BLOOM_PROBES, BLOOM_SEED } from '../format/constants';

/** LevelDB's hash of the first `length` bytes of `key`. */
export function bloomHash(key: Uint8Array, length = key.length): number {
  const factor = 0xc6a4a793;
  let hash = (BLOOM_SEED ^ Math.imul(length, factor)) >>> 0;
  const words = length - (length % 4);
  for (let i = 0; i < words; i += 4) {
    hash = Math.imul(hash + readLittleEndian(key, i, i + 4), factor);
    hash ^= hash >>> 16;
  }
  if (words < length) {
    hash = Math.imul(hash + readLittleEndian(key, words, length), factor);
    hash ^= hash >>> 24;
  }
  return hash >>> 0;
}

/** Builds the filter for the keys with these hashes. Its last byte is the number of probes. */
export function buildBloomFilter(hashes: readonly number[]): Uint8Array {
  const bytes = Math.ceil(Math.max(hashes.length * BLOOM_BITS_PER_KEY, BLOOM_MIN_BITS) / 8);
  const filter = new Uint8Array(bytes + 1);
  filter[bytes] = BLOOM_PROBES;
  for (const hash of hashes) {
    const delta = probeDelta(hash);
    for (let i = 0, probe = hash; i < BLOOM_PROBES; i++, probe = (probe + delta) >>> 0) {
      const bit = probe % (bytes * 8);
      filter[bit >>> 3] = (filter[bit >>> 3] ?? 0) | (1 << (bit & 7));
    }
  }
  return filter;
}

/** Returns false only if no key with this hash was added. The filter occupies bytes [start, end). */
export function bloomMayContain(filter: Uint8Array, hash: number, start = 0, end = filter.length): boolean {
  const bytes = end - start - 1;
  const count = filter[end - 1] ?? 0;
  if (bytes < 1) return false;
  if (count > 30) return true; // LevelDB reserves probe counts above 30 for other filter formats
  const delta = probeDelta(hash);
  for (let i = 0, probe = hash; i < count; i++, probe = (probe + delta) >>> 0) {
    const bit = probe % (bytes * 8);
    if (((filter[start + (bit >>> 3)] ?? 0) & (1 << (bit & 7))) === 0) return false;
  }
  return true;
}

/** The bit positions that `bloomMayContain` tests for a key, in order. REQUIRES: a filter with at least one bit. */
export function bloomProbes(filter: Uint8Array, key: Uint8Array): number[] {
  const hash = bloomHash(key);
  const length = filter.at(-1) ?? 0;
  return Array.from({ length }, (_, i) => ((hash + i * probeDelta(hash)) >>> 0) % ((filter.length - 1) * 8));
}

// Double hashing: all probes are derived from one hash and its rotation (Kirsch, Mitzenmacher 2006).
const probeDelta = (hash: number): number => ((hash >>> 17) | (hash << 15)) >>> 0;

function readLittleEndian(bytes: Uint8Array, start: number, end: number): number {
  let value = 0;
  for (let i = end - 1; i >= start; i--) value = (value << 8) | (bytes[i] ?? 0);
  return value;
}
