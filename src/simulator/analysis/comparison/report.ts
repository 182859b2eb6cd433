// Combines the designs' results into what the page, the command line and the package report.

import { groupBy, omitUndefined } from '#base/collections.ts';
import { CLOSED_LOOP_NOTE } from '../../trace/projections/load-metrics';
import { type SideCounts, sidesWithClients } from '../../trace/story/statements/traffic-text';
import type { Figures } from '../../trace/traffic/figures';
import { addCounts, datacentersIn, NO_COUNTS } from '../../trace/traffic/outcomes';
import type { TrafficPeriod, TrafficTotals } from '../../trace/views/views';
import { type Comparison, hasClosedLoop, seedsOf } from './comparison';
import { type DesignLabel, isSame, labelDesigns } from './designs';
import { columnsFor } from './differences';
import { type Metric, metricsFor } from './metrics';
import type { Measurement } from './run-design';
import { type FigureName, figureNames, medianFigures, type Range, rangeOf, type Samples } from './statistics';
import { noiseSentence, verdictOf } from './trade-off';

/** A partition, with the counts of the requests that entered on each of its sides. */
export interface PartitionFigures {
  readonly fromMs: number;
  readonly sides: readonly SideCounts[];
}

export interface DesignResult {
  /** Empty if the design has not run. */
  readonly samples: Samples;
  readonly skipped: readonly string[];
  /** For each check that failed although the design guarantees it, on how many seeds. */
  readonly violations?: Readonly<Record<string, number>>;
  /** On the first seed. */
  readonly partitions?: readonly PartitionFigures[];
  readonly datacenters?: Readonly<Record<string, TrafficTotals>>;
  readonly error?: string | undefined;
}

/** One seed's measurement. Only the first needs its `facts`. */
export type SeedResult = Pick<Measurement, 'figures' | 'skipped' | 'violated'> & Partial<Pick<Measurement, 'facts'>>;

export function resultOf(seeds: readonly SeedResult[]): DesignResult {
  const periods = seeds[0]?.facts?.traffic.periods ?? [];
  const failures = seeds.flatMap((seed) => seed.violated ?? []);
  const violated = groupBy(failures, (check) => check);

  return {
    samples: seeds.map(({ figures }) => figures),
    skipped: [...new Set(seeds.flatMap(({ skipped }) => skipped))],
    violations: Object.fromEntries([...violated].map(([check, { length }]) => [check, length])),
    partitions: partitionsIn(periods),
    datacenters: datacentersIn(periods),
  };
}

/** Other faults can divide one partition into several periods, which are added up. */
function partitionsIn(periods: readonly TrafficPeriod[]): readonly PartitionFigures[] {
  const merged: TrafficPeriod[] = [];
  for (const period of periods) {
    const last = merged.at(-1);
    if (last === undefined || !isSame(last.conditions.sides, period.conditions.sides)) {
      merged.push(period);
      continue;
    }

    const bySide = last.conditions.sides.map((_, i) =>
      addCounts(last.bySide[i] ?? NO_COUNTS, period.bySide[i] ?? NO_COUNTS),
    );
    merged[merged.length - 1] = { ...last, bySide };
  }

  return merged
    .map((period) => ({ fromMs: period.from / 1000, sides: sidesWithClients(period) }))
    .filter(({ sides }) => sides.length > 0);
}

export interface DesignSummary extends DesignResult, DesignLabel {
  /** The medians of the samples. */
  readonly figures: Figures | undefined;
}

export interface Summary {
  readonly designs: readonly DesignSummary[];
  /** Every figure that applies, and those of them that are shown by default. */
  readonly metrics: readonly Metric[];
  readonly columns: readonly Metric[];
  readonly tradeOff: string | undefined;
  readonly noise: string | undefined;
  readonly note: string | undefined;
}

export function summarise(comparison: Comparison, results: readonly DesignResult[]): Summary {
  const designs = labelDesigns(comparison).map((label, i): DesignSummary => {
    const result = results[i] ?? { samples: [], skipped: [] };
    return { ...label, ...result, figures: result.samples.length === 0 ? undefined : medianFigures(result.samples) };
  });

  const contenders = designs.flatMap(({ name, samples, figures, violations = {} }) =>
    figures ? { name, samples, figures, seeds: samples.length, violations } : [],
  );
  const allSamples = contenders.flatMap(({ samples }) => samples);
  const metrics = metricsFor(comparison, allSamples);
  const { text, named } = verdictOf(contenders, metrics);

  return {
    designs,
    metrics,
    columns: columnsFor(contenders, metrics, named),
    tradeOff: text,
    noise: noiseSentence(contenders, metrics),
    note: hasClosedLoop(comparison.scenario) ? CLOSED_LOOP_NOTE : undefined,
  };
}

/** Has either all figures or an `error`. With several seeds, the figures are medians. */
export interface DesignReport
  extends Partial<Figures>,
    Pick<DesignResult, 'violations' | 'partitions' | 'datacenters'> {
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
  /** Names the differences that are within the noise, or says that there were too few seeds to tell. */
  readonly noise: string | undefined;
  /** Only if the scenario has a closed loop: says that its latencies suffer from coordinated omission. */
  readonly note?: string;
}

export function reportOf(comparison: Comparison, results: readonly DesignResult[]): ComparisonReport {
  const { designs, tradeOff, noise, note } = summarise(comparison, results);

  const reports = designs.map((design, i): DesignReport => {
    const { name, figures, samples, skipped, violations, partitions, datacenters, error } = design;
    const { config, quorum, keys } = comparison.designs[i] ?? {};
    const ranges = Object.fromEntries(figureNames(samples).map((figure) => [figure, rangeOf(samples, figure)]));
    return {
      name,
      settings: { ...config, ...omitUndefined({ quorum, keys }) },
      ...figures,
      ...(samples.length > 1 && { ranges }),
      ...omitUndefined({ violations, partitions, datacenters }),
      skipped,
      ...(error !== undefined && { error }),
    };
  });
  return { seeds: seedsOf(comparison), designs: reports, tradeOff, noise, ...omitUndefined({ note }) };
}
