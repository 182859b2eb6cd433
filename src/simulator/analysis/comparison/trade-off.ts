// States a comparison's verdict from its figures alone. It never names a cause or a winner.
import { joinWithAnd } from '#base/text/format-list.ts';
import { advantagesOf, type Contender, isAlarming, isBeyondNoise, looksDifferent, occursIn } from './differences';
import type { Metric } from './metrics';
import { MIN_SEEDS_FOR_NOISE } from './statistics';
import { type VerdictStatement, type Violator, verdictText } from './verdict-statements';

export interface Verdict {
  /** Violated guarantees, lost writes and unanswered requests, and then the trade-off. */
  readonly statements: readonly VerdictStatement[];
  readonly text: string | undefined;
  /** The figures that the trade-off names. */
  readonly named: readonly Metric[];
}

export function verdictOf(designs: readonly (Contender & Violator)[], metrics: readonly Metric[]): Verdict {
  const statements = statementsOf(designs, metrics);
  const named = statements.flatMap((each) => (each.kind === 'trade-off' ? [each.gain, each.cost ?? []].flat() : []));
  return { statements, text: statements.map(verdictText).join(' ') || undefined, named };
}

function statementsOf(designs: readonly (Contender & Violator)[], metrics: readonly Metric[]): VerdictStatement[] {
  if (designs.length > 0 && designs.every(({ samples }) => samples.every(({ offered }) => offered === 0)))
    return [{ kind: 'nothing-measured' }];

  const violators = designs.filter(({ violations }) => Object.keys(violations).length > 0);
  const stated = metrics
    .filter((metric) => isAlarming(metric) && designs.some((design) => occursIn(metric, design)))
    .toSorted((a, b) => b.weight - a.weight);
  const others = metrics.filter((metric) => !stated.includes(metric));

  return [
    ...violators.map(({ name, seeds, violations }) => ({
      kind: 'guarantee-violated' as const,
      name,
      seeds,
      violations,
    })),
    ...stated.map((metric) => alarmOf(metric, designs)),
    ...(designs.length < 2 ? [] : [mainTradeOff(designs, others) ?? noTradeOff(designs, others, stated)]),
  ];
}

/** A design that was not measured is left out. */
function alarmOf(metric: Metric, designs: readonly Contender[]): VerdictStatement {
  const all = designs.map(({ name, figures, samples }) => {
    const on = samples.filter((sample) => sample[metric.name]).length;
    return { name, figures, on, seeds: samples.length };
  });
  const clean = all.flatMap(({ name, figures, on }) => (on === 0 && figures[metric.name] !== null ? name : []));
  return { kind: 'alarm', metric, affected: all.filter(({ on }) => on > 0), clean };
}

function mainTradeOff(designs: readonly Contender[], metrics: readonly Metric[]): VerdictStatement | undefined {
  const pairs = designs.flatMap((one) =>
    designs.flatMap((other) => {
      const [gain] = advantagesOf(one, other, designs, metrics);
      const [cost] = advantagesOf(other, one, designs, metrics);
      return gain === undefined ? [] : { one, other, gain, cost, score: 1.01 * gain.score + (cost?.score ?? 0) };
    }),
  );
  const [best] = pairs.sort((a, b) => b.score - a.score);
  if (best === undefined) return undefined;

  const { one, other, gain, cost } = best;
  const rest = designs.filter((design) => design !== one && design !== other);
  return { kind: 'trade-off', one, other, gain: gain.metric, cost: cost?.metric, rest };
}

/** States the figures that are not among the `stated` ones, when none of them differs clearly. */
function noTradeOff(
  designs: readonly Contender[],
  metrics: readonly Metric[],
  stated: readonly Metric[],
): VerdictStatement {
  const differing = metrics.filter((metric) => pairsOf(designs).some((pair) => looksDifferent(metric, ...pair)));
  if (differing.length === 0) return { kind: 'no-difference', besides: stated };

  const isCertain = differing.every((metric) =>
    pairsOf(designs).every((pair) => !looksDifferent(metric, ...pair) || isBeyondNoise(metric, ...pair)),
  );
  return { kind: 'small-differences', metrics: differing, isCertain };
}

const pairsOf = (designs: readonly Contender[]) =>
  designs.flatMap((one, i) => designs.slice(i + 1).map((other) => [one, other] as const));

/** Says how far the differences can be trusted. Undefined for one design. */
export function noiseSentence(designs: readonly Contender[], metrics: readonly Metric[]): string | undefined {
  const seeds = designs[0]?.samples.length ?? 0;
  if (designs.length < 2) return undefined;
  if (seeds === 1) return 'This is one run of each design; another seed gives other figures.';
  if (seeds < MIN_SEEDS_FOR_NOISE)
    return `Telling a difference from noise takes at least ${MIN_SEEDS_FOR_NOISE} seeds.`;

  const differences = metrics
    .filter((metric) => !isAlarming(metric))
    .map((metric) => ({ metric, differing: pairsOf(designs).filter((pair) => looksDifferent(metric, ...pair)) }))
    .filter(({ differing }) => differing.length > 0);
  if (differences.length === 0) return undefined;

  const clauses = differences.flatMap(({ metric, differing }) => {
    const noisy = differing.filter((pair) => !isBeyondNoise(metric, ...pair));
    if (noisy.length === 0) return [];
    if (noisy.length === differing.length) return metric.label;
    return `${metric.label} of ${joinWithAnd(noisy.map(([one, other]) => `“${one.name}” against “${other.name}”`))}`;
  });

  if (clauses.length > 0) return `Within the noise: ${clauses.join('; ')}.`;
  return `Larger than the noise: ${differences.map(({ metric }) => metric.label).join('; ')}.`;
}
