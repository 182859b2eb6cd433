// Fast token lookup for rings with 100,000 tokens (rule 3). A token's top bits select a short segment of the sorted
// tokens, which is then binary-searched. Tokens are stored as 32-bit halves, because BigInt comparisons are slower.
import type { RingToken } from './placement';

/** The most bits that select a segment. The cap keeps the segment table in the CPU cache. */
const MAX_PREFIX_BITS = 18;

export class TokenIndex {
  readonly #upper: Uint32Array;
  readonly #lower: Uint32Array;
  /** The start index of each segment, plus an end sentinel. */
  readonly #starts: Uint32Array;
  readonly #shift: number;
  readonly #scratch = new DataView(new ArrayBuffer(8));

  /** REQUIRES: `tokens` is sorted in ascending order. */
  constructor(tokens: readonly RingToken[]) {
    const count = tokens.length;
    const bits = Math.min(MAX_PREFIX_BITS, Math.ceil(Math.log2(count + 1)));
    this.#shift = 32 - bits;
    this.#upper = new Uint32Array(count);
    this.#lower = new Uint32Array(count);
    this.#starts = new Uint32Array(2 ** bits + 1).fill(count);
    for (let i = count - 1; i >= 0; i--) {
      this.#scratch.setBigInt64(0, (tokens[i] as RingToken).token);
      const upper = this.#upperHalf();
      this.#upper[i] = upper;
      this.#lower[i] = this.#scratch.getUint32(4);
      this.#starts[upper >>> this.#shift] = i;
    }
    for (let i = this.#starts.length - 2; i >= 0; i--)
      this.#starts[i] = Math.min(this.#starts[i] as number, this.#starts[i + 1] as number);
  }

  /** Returns the index of the first token at or after the given one, wrapping to 0. */
  firstAtOrAfter(token: bigint): number {
    this.#scratch.setBigInt64(0, token);
    const upper = this.#upperHalf();
    const lower = this.#scratch.getUint32(4);
    const segment = upper >>> this.#shift;
    let from = this.#starts[segment] as number;
    let to = this.#starts[segment + 1] as number;
    while (from < to) {
      const middle = (from + to) >>> 1;
      const at = this.#upper[middle] as number;
      if (at < upper || (at === upper && (this.#lower[middle] as number) < lower)) from = middle + 1;
      else to = middle;
    }
    return from === this.#upper.length ? 0 : from;
  }

  // Returns the upper 32 bits of the token in `#scratch`. Flipping the sign bit makes them sort as unsigned numbers.
  #upperHalf(): number {
    return (this.#scratch.getInt32(0) ^ 0x80000000) >>> 0;
  }
}
