// Decides which figures tell two designs apart. The verdict and the choice of columns both use this.
import type { Figures } from '../../trace/traffic/figures';
import { comparedValue, figureText, type Metric, rangeText } from './metrics';
import { isLowerBeyondNoise, MIN_SEEDS_FOR_NOISE, type Samples } from './statistics';

export interface Contender {
  readonly name: string;
  readonly samples: Samples;
  /** The medians of the samples. */
  readonly figures: Figures;
}

export interface Advantage {
  readonly metric: Metric;
  readonly score: number;
}

/** A difference is clear if the higher figure is this many times the lower. */
const CLEAR_RATIO = 1.2;
/** Shares must also differ by this much, unless a single case is severe. */
const CLEAR_SHARE = 0.005;
/** Shares that differ by this much are clear whatever their ratio. */
const LARGE_SHARE = 0.1;
/** The latencies and messages of fewer requests say little. */
const MIN_REQUESTS = 20;
/** More columns than this do not fit beside the plot. */
const MAX_COLUMNS = 4;
const USUAL_COLUMNS: readonly string[] = ['failed', 'staleReads', 'lostWrites', 'p99Ms'];

const valuesOf = (metric: Metric, { samples }: Contender) => samples.map((figures) => comparedValue(metric, figures));

export const isBeyondNoise = (metric: Metric, one: Contender, other: Contender): boolean =>
  isLowerBeyondNoise(valuesOf(metric, one), valuesOf(metric, other)) ||
  isLowerBeyondNoise(valuesOf(metric, other), valuesOf(metric, one));

/** Whether a reader sees different values or ranges. */
export const looksDifferent = (metric: Metric, one: Contender, other: Contender): boolean =>
  figureText(metric, one.figures) !== figureText(metric, other.figures) ||
  rangeText(metric, one.samples) !== rangeText(metric, other.samples);

export const occursIn = ({ name }: Metric, { samples }: Contender): boolean => samples.some((figures) => figures[name]);

/** Returns the figures in which `one` is clearly lower than `other`, the one that matters most first. */
export function advantagesOf(
  one: Contender,
  other: Contender,
  all: readonly Contender[],
  metrics: readonly Metric[],
): readonly Advantage[] {
  const advantages = metrics.flatMap((metric) => {
    if (!isClearlyLower(metric, one, other)) return [];

    const [low = 0, high = 0] = [one, other].map(({ figures }) => comparedValue(metric, figures) ?? 0);
    const highest = Math.max(...all.map(({ figures }) => comparedValue(metric, figures) ?? 0));
    return { metric, score: Number.isFinite(high) ? (metric.weight * (high - low)) / highest : metric.weight };
  });
  return advantages.sort((a, b) => b.score - a.score);
}

function isClearlyLower(metric: Metric, one: Contender, other: Contender): boolean {
  const low = comparedValue(metric, one.figures);
  const high = comparedValue(metric, other.figures);
  if (low === null || high === null || figureText(metric, one.figures) === figureText(metric, other.figures))
    return false;

  const hasSeeds = one.samples.length >= MIN_SEEDS_FOR_NOISE;
  if (hasSeeds && !isLowerBeyondNoise(valuesOf(metric, one), valuesOf(metric, other))) return false;

  if (metric.of !== undefined)
    return high - low >= LARGE_SHARE || (high > CLEAR_RATIO * low && (metric.isSevere || high - low >= CLEAR_SHARE));

  // Rejecting the slow requests is no gain in latency.
  const isLatency = metric.name === 'p50Ms' || metric.name === 'p99Ms';
  if (isLatency && unservedShare(one) > unservedShare(other) + CLEAR_SHARE) return false;
  return high > CLEAR_RATIO * low && Math.min(one.figures.succeeded, other.figures.succeeded) >= MIN_REQUESTS;
}

const unservedShare = ({ figures }: Contender): number => (figures.failed + figures.unanswered) / figures.offered;

/**
 * Returns the figures to show by default: lost writes and unanswered requests wherever they occur, those that the
 * verdict names, and then the others that tell the designs apart. If none does, the usual ones are shown.
 */
export function columnsFor(
  designs: readonly Contender[],
  metrics: readonly Metric[],
  named: readonly Metric[],
): readonly Metric[] {
  const alarming = metrics.filter((metric) => isAlarming(metric) && designs.some((design) => occursIn(metric, design)));
  const telling = designs
    .flatMap((one) => designs.flatMap((other) => advantagesOf(one, other, designs, metrics)))
    .sort((a, b) => b.score - a.score)
    .map(({ metric }) => metric);
  const usual = telling.length > 0 ? [] : metrics.filter(({ name }) => USUAL_COLUMNS.includes(name));

  const chosen = [...new Set([...alarming, ...named, ...telling, ...usual])].slice(0, MAX_COLUMNS);
  return metrics.filter((metric) => chosen.includes(metric));
}

/** These are stated whenever they occur, on any seed. */
export const isAlarming = ({ name }: Metric): boolean => name === 'lostWrites' || name === 'unanswered';
