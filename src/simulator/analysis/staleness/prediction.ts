// Predicts staleness and latency for the current R and W and for neighbouring values.

import { quantileOf } from '#base/latency-histogram.ts';
import { type Latencies, simulateStaleness } from './protocol-latencies';
import { fractionAtOrBelow } from './read-after-write';

const TRIALS = 20_000;
const POINTS = 60;
/** The 99.9th percentile, which the Dynamo paper uses for its targets. */
const P999 = 0.999;

export interface Quorum {
  readonly r: number;
  readonly w: number;
}

export interface QuorumPrediction extends Quorum {
  /** For each entry of `times`, the fraction of reads that see the write. */
  readonly fresh: readonly number[];
  /** How long after the acknowledgement 99.9 % of the reads see the write. */
  readonly freshAfterMs: number;
  /** Median latencies. */
  readonly readMs: number;
  readonly writeMs: number;
}

export interface StalenessPrediction {
  /** Delays from the write's acknowledgement to the read's start, in ms. The first is 0. */
  readonly times: readonly number[];
  /** The current R and W come first. */
  readonly quorums: readonly QuorumPrediction[];
}

/** `nodes` is the cluster size; clients pick a node uniformly at random. */
export function predictStaleness(settings: Latencies & Quorum, nodes: number): StalenessPrediction {
  const { n, r, w } = settings;
  const reads = simulateStaleness(settings, nodes, TRIALS, 1);
  const candidates = [
    { r, w },
    { r: r - 1, w },
    { r: r + 1, w },
    { r, w: w - 1 },
    { r, w: w + 1 },
  ].filter((one) => Math.min(one.r, one.w) >= 1 && Math.max(one.r, one.w) <= n);
  const prospects = candidates.map((quorum) => ({ quorum, prospect: reads.forQuorums(quorum.r, quorum.w) }));
  const longest = Math.max(1, ...prospects.map(({ prospect }) => quantileOf(prospect.freshAfterMs, P999)));
  const times = Array.from({ length: POINTS + 1 }, (_, i) => (i * longest) / POINTS);
  return {
    times,
    quorums: prospects.map(({ quorum, prospect: { freshAfterMs, readMs, writeMs } }) => ({
      ...quorum,
      fresh: times.map((time) => fractionAtOrBelow(freshAfterMs, time)),
      freshAfterMs: quantileOf(freshAfterMs, P999),
      readMs: quantileOf(readMs, 0.5),
      writeMs: quantileOf(writeMs, 0.5),
    })),
  };
}
