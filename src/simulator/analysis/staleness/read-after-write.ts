// Monte Carlo estimate of the probability that a read sees a write acknowledged some time earlier.
// Source: Bailis et al., “Probabilistically bounded staleness for practical partial quorums”, 2012, section 3 (WARS).
import { countUpTo } from '#base/collections.ts';

/** Latencies in ms of one write and one independent read, with an entry for each of the N replicas. */
export interface Trial {
  /** From the start of the write until it is visible at the replica. */
  readonly shown: Float64Array;
  /** From the start of the write until the coordinator receives the replica's acknowledgement. */
  readonly acknowledged: Float64Array;
  /** From the start of the read until its request reaches the replica. */
  readonly asked: Float64Array;
  /** From the start of the read until the replica's response arrives. */
  readonly answered: Float64Array;
  /** From the W-th acknowledgement until the client receives the response. */
  replyMs: number;
}

/** Distributions for one choice of R and W: one value in ms per trial, sorted ascending. */
export interface QuorumDistributions {
  readonly writeMs: Float64Array;
  readonly readMs: Float64Array;
  /** The shortest delay after the acknowledgement at which a new read sees the write. */
  readonly freshAfterMs: Float64Array;
}

export class ReadsAfterWrites {
  /** Indexed by quorum size minus one, then by trial. */
  readonly #writeMs: readonly Float64Array[];
  readonly #readMs: readonly Float64Array[];
  /** The earliest time after the write starts at which a new read sees it in one of its first R responses. */
  readonly #freshFromMs: readonly Float64Array[];

  /** `draw` fills the trial with sampled latencies. */
  constructor(n: number, trials: number, draw: (trial: Trial) => void) {
    const newSampleArrays = (): Float64Array[] => Array.from({ length: n }, () => new Float64Array(trials));
    this.#writeMs = newSampleArrays();
    this.#readMs = newSampleArrays();
    this.#freshFromMs = newSampleArrays();
    const trial = {
      shown: new Float64Array(n),
      acknowledged: new Float64Array(n),
      asked: new Float64Array(n),
      answered: new Float64Array(n),
      replyMs: 0,
    };
    const order = Array.from({ length: n }, (_, replica) => replica);
    for (let i = 0; i < trials; i++) {
      draw(trial);
      const { shown, acknowledged, asked, answered, replyMs } = trial;
      acknowledged.sort();
      order.sort((a, b) => (answered[a] ?? 0) - (answered[b] ?? 0));
      let freshFrom = Number.POSITIVE_INFINITY;
      for (let k = 0; k < n; k++) {
        const replica = order[k] ?? 0;
        freshFrom = Math.min(freshFrom, (shown[replica] ?? 0) - (asked[replica] ?? 0));
        (this.#freshFromMs[k] as Float64Array)[i] = freshFrom;
        (this.#readMs[k] as Float64Array)[i] = answered[replica] ?? 0;
        (this.#writeMs[k] as Float64Array)[i] = (acknowledged[k] ?? 0) + replyMs;
      }
    }
  }

  /** REQUIRES: 1 ≤ r, w ≤ n. */
  forQuorums(r: number, w: number): QuorumDistributions {
    const writeMs = this.#writeMs[w - 1] as Float64Array;
    const freshFromMs = this.#freshFromMs[r - 1] as Float64Array;
    return {
      writeMs: writeMs.slice().sort(),
      readMs: (this.#readMs[r - 1] as Float64Array).slice().sort(),
      freshAfterMs: freshFromMs.map((from, i) => Math.max(0, from - (writeMs[i] ?? 0))).sort(),
    };
  }
}

/** Returns the fraction of values at or below `timeMs`. */
export const fractionAtOrBelow = (ascending: Float64Array, timeMs: number): number =>
  countUpTo(ascending, timeMs) / ascending.length;
