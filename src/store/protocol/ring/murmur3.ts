// Murmur3 x64-128, first 64 bits, signed: Cassandra's `token()` (rule 2). It differs from the published Murmur3 in
// one way, kept on purpose: the tail bytes are sign-extended. Source: Appleby's MurmurHash3.cpp, and the
// `MurmurHash.hash3_x64_128` that Cassandra's Murmur3Partitioner calls.
//
// 64-bit numbers are pairs of 32-bit halves, five times faster than BigInt, because a large ring hashes 160,000 tokens.

interface Word {
  high: number;
  low: number;
}

const C1: Word = { high: 0x87c37b91, low: 0x114253d5 };
const C2: Word = { high: 0x4cf5ad43, low: 0x2745937f };
const F1: Word = { high: 0xff51afd7, low: 0xed558ccd };
const F2: Word = { high: 0xc4ceb9fe, low: 0x1a85ec53 };
const BLOCK_BYTES = 16;

const result = new DataView(new ArrayBuffer(8));
const h1: Word = { high: 0, low: 0 };
const h2: Word = { high: 0, low: 0 };
const k: Word = { high: 0, low: 0 };

export function murmur3Token(bytes: Uint8Array): bigint {
  const { length } = bytes;
  const tail = length - (length % BLOCK_BYTES);
  setWord(h1, 0, 0);
  setWord(h2, 0, 0);
  for (let at = 0; at < tail; at += BLOCK_BYTES) {
    setWord(k, int32LittleEndianAt(bytes, at + 4), int32LittleEndianAt(bytes, at));
    mixInto(h1, C1, 31, C2);
    rotateLeft(h1, 27);
    addInto(h1, h2);
    timesFivePlus(h1, 0x52dce729);
    setWord(k, int32LittleEndianAt(bytes, at + 12), int32LittleEndianAt(bytes, at + 8));
    mixInto(h2, C2, 33, C1);
    rotateLeft(h2, 31);
    addInto(h2, h1);
    timesFivePlus(h2, 0x38495ab5);
  }
  if (length - tail > 8) {
    loadTailBytes(bytes, tail + 8, length);
    mixInto(h2, C2, 33, C1);
  }
  if (length > tail) {
    loadTailBytes(bytes, tail, Math.min(tail + 8, length));
    mixInto(h1, C1, 31, C2);
  }
  h1.low ^= length;
  h2.low ^= length;
  addInto(h1, h2);
  addInto(h2, h1);
  finalMix(h1);
  finalMix(h2);
  addInto(h1, h2);
  result.setInt32(0, h1.high);
  result.setInt32(4, h1.low);
  return result.getBigInt64(0);
}

function setWord(word: Word, high: number, low: number): void {
  word.high = high;
  word.low = low;
}

const int32LittleEndianAt = (bytes: Uint8Array, at: number): number =>
  (bytes[at] as number) |
  ((bytes[at + 1] as number) << 8) |
  ((bytes[at + 2] as number) << 16) |
  ((bytes[at + 3] as number) << 24);

// Loads up to eight bytes of the input's tail into `k`. Each byte is sign-extended, as in Cassandra.
function loadTailBytes(bytes: Uint8Array, from: number, to: number): void {
  setWord(k, 0, 0);
  for (let at = from; at < to; at++) {
    const signed = ((bytes[at] as number) << 24) >> 24;
    const shift = 8 * (at - from);
    if (shift < 32) {
      k.low ^= signed << shift;
      k.high ^= shift === 0 ? signed >> 31 : signed >> (32 - shift);
    } else k.high ^= signed << (shift - 32);
  }
}

/** Scrambles the current input word `k` (multiply, rotate, multiply) and XORs it into `hash`. */
function mixInto(hash: Word, first: Word, bits: number, second: Word): void {
  multiply(k, first);
  rotateLeft(k, bits);
  multiply(k, second);
  hash.high ^= k.high;
  hash.low ^= k.low;
}

function finalMix(hash: Word): void {
  hash.low ^= hash.high >>> 1;
  multiply(hash, F1);
  hash.low ^= hash.high >>> 1;
  multiply(hash, F2);
  hash.low ^= hash.high >>> 1;
}

function addInto(word: Word, { high, low }: Word): void {
  const sum = (word.low >>> 0) + (low >>> 0);
  word.high = (word.high + high + (sum > 0xffffffff ? 1 : 0)) | 0;
  word.low = sum | 0;
}

function timesFivePlus(word: Word, more: number): void {
  const low = 5 * (word.low >>> 0) + more;
  word.high = (Math.imul(word.high, 5) + Math.floor(low / 2 ** 32)) | 0;
  word.low = low | 0;
}

function rotateLeft(word: Word, bits: number): void {
  const by = bits & 31;
  const upper = bits < 32 ? word.high : word.low;
  const lower = bits < 32 ? word.low : word.high;
  word.high = (upper << by) | (lower >>> (32 - by));
  word.low = (lower << by) | (upper >>> (32 - by));
}

function multiply(word: Word, by: Word): void {
  const { high, low } = word;
  const a0 = low & 0xffff;
  const a1 = low >>> 16;
  const b0 = by.low & 0xffff;
  const b1 = by.low >>> 16;
  const middle = a1 * b0 + ((a0 * b0) >>> 16);
  const other = a0 * b1 + (middle & 0xffff);
  const carried = a1 * b1 + (middle >>> 16) + (other >>> 16);
  word.high = (carried + Math.imul(high, by.low) + Math.imul(low, by.high)) | 0;
  word.low = Math.imul(low, by.low);
}
