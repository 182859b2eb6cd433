// States a comparison's trade-off from its figures alone. It never names a cause or a winner.

import { joinWithAnd } from '../../base/text/format-list';
import type { Figures } from '../../trace/traffic/figures';
import { MAX_DESIGNS } from './comparison';
import { figureText, type Metric } from './metrics';
import { isBeyondNoise, MIN_SEEDS_FOR_NOISE, rankOf, type Samples } from './statistics';

export interface Contender {
  readonly name: string;
  readonly samples: Samples;
  /** The medians of the samples. */
  readonly figures: Figures;
}

interface Advantage {
  readonly metric: Metric;
  readonly score: number;
}

/** A difference is worth a mention if the higher figure is this many times the lower. */
const NOTABLE_RATIO = 1.2;
/** Counts of anomalies must also differ by this share of their denominator. Any lost write is notable. */
const NOTABLE_SHARE = 0.005;
/** The latencies and messages of fewer requests say little. */
const MIN_REQUESTS = 20;

export function tradeOffSentence(designs: readonly Contender[], metrics: readonly Metric[]): string | undefined {
  if (designs.length < 2) return undefined;
  if (designs.every(({ figures }) => figures.requests === 0))
    return 'No request was answered, so nothing was measured.';

  const pairs = designs.flatMap((one) =>
    designs.flatMap((other) => {
      const gain = mainAdvantage(one, other, designs, metrics);
      const cost = mainAdvantage(other, one, designs, metrics);
      return gain === undefined ? [] : { one, other, gain, cost, score: 1.01 * gain.score + (cost?.score ?? 0) };
    }),
  );
  const [best] = pairs.sort((a, b) => b.score - a.score);
  if (best === undefined) return 'No figure differs clearly between these designs in this scenario.';

  const { one, other, gain, cost } = best;
  const both = ({ metric }: Advantage) =>
    `(${figureText(metric, one.figures)} against ${figureText(metric, other.figures)})`;
  const named = cost === undefined ? [gain.metric] : [gain.metric, cost.metric];
  const rest = designs.filter((design) => design !== one && design !== other);
  const price = cost === undefined ? '' : `, but ${cost.metric.more} ${both(cost)}`;
  return `“${one.name}” had ${gain.metric.less} than “${other.name}” ${both(gain)}${price}${restText(rest, named)}.`;
}

/** Gives the same figures for the other designs, one of which may have the gain without the cost. */
function restText(designs: readonly Contender[], metrics: readonly Metric[]): string {
  if (designs.length > MAX_DESIGNS - 2) return '';

  const clauses = designs.map(({ name, figures }) => {
    const values = metrics.map((metric) => figureText(metric, figures));
    return values.includes(undefined) ? '' : `; “${name}” had ${values.join(' and ')}`;
  });
  return clauses.join('');
}

/** Returns the figure in which `one` is most clearly lower than `other`. */
function mainAdvantage(
  one: Contender,
  other: Contender,
  all: readonly Contender[],
  metrics: readonly Metric[],
): Advantage | undefined {
  const advantages = metrics.flatMap((metric) => {
    const low = comparableValue(metric, one.figures);
    const high = comparableValue(metric, other.figures);
    if (low === null || high === null || high <= NOTABLE_RATIO * low) return [];

    const { name, of, weight } = metric;
    if ((rankOf(one.figures, name) ?? 0) >= (rankOf(other.figures, name) ?? 0)) return [];
    if (of !== undefined && name !== 'lostWrites' && high - low < NOTABLE_SHARE) return [];
    // Rejecting the slow requests is no gain in latency.
    if ((name === 'p50Ms' || name === 'p99Ms') && failedShare(one) > failedShare(other) + NOTABLE_SHARE) return [];
    if (one.samples.length >= MIN_SEEDS_FOR_NOISE && !isBeyondNoise(one.samples, other.samples, name)) return [];

    const highest = Math.max(...all.map(({ figures }) => comparableValue(metric, figures) ?? 0));
    return { metric, score: Number.isFinite(high) ? (weight * (high - low)) / highest : weight };
  });
  return advantages.sort((a, b) => b.score - a.score)[0];
}

const failedShare = ({ figures }: Contender): number => figures.failed / figures.requests;

/** A count is compared as a share, because a design that rejects reads has fewer that could be stale. */
function comparableValue({ name, of }: Metric, figures: Figures): number | null {
  const value = rankOf(figures, name);
  if (value === null || figures.requests === 0) return null;
  if (of === undefined) return figures.succeeded < MIN_REQUESTS ? null : value;
  return value / (figures[of] ?? 1);
}

/** Names the visible differences that other seeds could reverse. Undefined for one seed or one design. */
export function noiseSentence(designs: readonly Contender[], metrics: readonly Metric[]): string | undefined {
  const seeds = designs[0]?.samples.length ?? 0;
  if (seeds < 2 || designs.length < 2) return undefined;
  if (seeds < MIN_SEEDS_FOR_NOISE)
    return `Telling a difference from noise takes at least ${MIN_SEEDS_FOR_NOISE} seeds.`;

  const pairs = designs.flatMap((one, i) => designs.slice(i + 1).map((other) => [one, other] as const));
  const clauses = metrics.flatMap((metric) => {
    const differing = pairs.filter((pair) => {
      const [one, other] = pair.map(({ figures }) => figureText(metric, figures));
      return one !== undefined && other !== undefined && one !== other;
    });
    const noisy = differing.filter(([one, other]) => !isBeyondNoise(one.samples, other.samples, metric.name));
    if (noisy.length === 0) return [];
    if (noisy.length === differing.length) return metric.label;
    return `${metric.label} of ${joinWithAnd(noisy.map(([one, other]) => `“${one.name}” against “${other.name}”`))}`;
  });

  if (clauses.length === 0) return 'Every difference shown is larger than the noise.';
  return `Within the noise: ${clauses.join('; ')}.`;
}
