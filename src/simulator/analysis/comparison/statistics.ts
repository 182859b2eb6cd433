// Summarises a design's figures over several seeds, and tells a real difference between two designs from noise.
import type { Figures } from '../../trace/traffic/figures';

export type FigureName = keyof Figures;

/** One design's figures, for each seed in order. */
export type Samples = readonly Figures[];

export type Range = readonly [min: number | null, max: number | null];

/** A difference is real if chance alone would be this unlikely to favour one design on so many seeds. */
const SIGNIFICANCE = 0.01;
/** With fewer seeds, even a difference on every one of them is not significant. */
export const MIN_SEEDS_FOR_NOISE = 8;

/** Returns the figure for ordering. Replicas that never agreed took longer than any that did. */
export function rankOf(figures: Figures, name: FigureName): number | null {
  const neverAgreed = name === 'agreementMs' && figures.agreementMs === null && (figures.differingKeys ?? 0) > 0;
  return neverAgreed ? Number.POSITIVE_INFINITY : figures[name];
}

const sortedRanks = (samples: Samples, name: FigureName): readonly number[] =>
  samples.flatMap((figures) => rankOf(figures, name) ?? []).sort((a, b) => a - b || 0);

const finiteOrNull = (value: number | undefined): number | null => (Number.isFinite(value) ? (value as number) : null);

export const figureNames = (samples: Samples): readonly FigureName[] => Object.keys(samples[0] ?? {}) as FigureName[];

/** Returns each figure's median over the seeds that measured it. REQUIRES: at least one sample. */
export function medianFigures(samples: Samples): Figures {
  const medianOf = (name: FigureName) => {
    const values = sortedRanks(samples, name);
    const lower = values[(values.length - 1) >> 1] ?? Number.NaN;
    const upper = values[values.length >> 1] ?? Number.NaN;
    return finiteOrNull(Math.round(50 * (lower + upper)) / 100);
  };

  return {
    ...(samples[0] as Figures),
    ...Object.fromEntries(figureNames(samples).map((name) => [name, medianOf(name)])),
  };
}

export function rangeOf(samples: Samples, name: FigureName): Range {
  const values = sortedRanks(samples, name);
  return [finiteOrNull(values[0]), finiteOrNull(values.at(-1))];
}

/**
 * Whether `one` is lower on more seeds than chance explains, by a two-sided sign test. The values are paired by seed,
 * because a seed offers the same requests to every design. Null is a value that was not measured.
 */
export function isLowerBeyondNoise(one: readonly (number | null)[], other: readonly (number | null)[]): boolean {
  let lower = 0;
  let higher = 0;
  for (const [i, mine] of one.entries()) {
    const theirs = other[i] ?? null;
    if (mine === null || theirs === null) continue;
    if (mine < theirs) lower++;
    if (mine > theirs) higher++;
  }

  const trials = lower + higher;
  let tail = 0;
  let ways = 1;
  for (let k = 0; k <= Math.min(lower, higher); k++) {
    tail += ways / 2 ** trials;
    ways *= (trials - k) / (k + 1);
  }
  return lower > higher && 2 * tail < SIGNIFICANCE;
}
