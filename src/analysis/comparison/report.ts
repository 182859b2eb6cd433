// Combines the designs' results into what the page, the command line and the package report.
import { omitUndefined } from '../../base/collections';
import type { Figures } from '../../trace/traffic/figures';
import { type Comparison, seedsOf } from './comparison';
import { type DesignLabel, labelDesigns } from './designs';
import { type Metric, metricsFor } from './metrics';
import { type FigureName, figureNames, medianFigures, type Range, rangeOf, type Samples } from './statistics';
import { noiseSentence, tradeOffSentence } from './trade-off';

export interface DesignResult {
  /** Empty if the design has not run. */
  readonly samples: Samples;
  readonly skipped: readonly string[];
  readonly error?: string | undefined;
}

export interface DesignSummary extends DesignResult, DesignLabel {
  /** The medians of the samples. */
  readonly figures: Figures | undefined;
}

export interface Summary {
  readonly designs: readonly DesignSummary[];
  readonly metrics: readonly Metric[];
  readonly tradeOff: string | undefined;
  readonly noise: string | undefined;
}

export function summarise(comparison: Comparison, results: readonly DesignResult[]): Summary {
  const designs = labelDesigns(comparison).map((label, i): DesignSummary => {
    const { samples = [], skipped = [], error } = results[i] ?? {};
    return { ...label, samples, skipped, error, figures: samples.length === 0 ? undefined : medianFigures(samples) };
  });

  const contenders = designs.flatMap(({ name, samples, figures }) => (figures ? { name, samples, figures } : []));
  const metrics = metricsFor(
    comparison,
    contenders.map(({ figures }) => figures),
  );
  return {
    designs,
    metrics,
    tradeOff: tradeOffSentence(contenders, metrics),
    noise: noiseSentence(contenders, metrics),
  };
}

/** Has either all figures or an `error`. With several seeds, the figures are medians. */
export interface DesignReport extends Partial<Figures> {
  readonly name: string;
  /** What the design changes in the scenario. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** Each figure's lowest and highest value, if there are several seeds. */
  readonly ranges?: Readonly<Partial<Record<FigureName, Range>>>;
  /** The commands that could not be applied, with the reasons. */
  readonly skipped: readonly string[];
  readonly error?: string;
}

export interface ComparisonReport {
  readonly seeds: readonly number[];
  readonly designs: readonly DesignReport[];
  readonly tradeOff: string | undefined;
  /** Names the differences that are within the noise, if there are several seeds. */
  readonly noise: string | undefined;
}

export function reportOf(comparison: Comparison, results: readonly DesignResult[]): ComparisonReport {
  const { designs, tradeOff, noise } = summarise(comparison, results);

  const reports = designs.map(({ name, figures, samples, skipped, error }, i): DesignReport => {
    const { config, quorum, keys } = comparison.designs[i] ?? {};
    const ranges = Object.fromEntries(figureNames(samples).map((figure) => [figure, rangeOf(samples, figure)]));
    return {
      name,
      settings: { ...config, ...omitUndefined({ quorum, keys }) },
      ...figures,
      ...(samples.length > 1 && { ranges }),
      skipped,
      ...(error !== undefined && { error }),
    };
  });
  return { seeds: seedsOf(comparison), designs: reports, tradeOff, noise };
}
