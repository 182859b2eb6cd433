// States a comparison's verdict from its figures alone. It never names a cause or a winner.
import { joinWithAnd } from '../../base/text/format-list';
import { countText } from '../../trace/text/units';
import { MAX_DESIGNS } from './comparison';
import { advantagesOf, type Contender, isAlarming, isBeyondNoise, looksDifferent, occursIn } from './differences';
import { basisText, figureText, type Metric } from './metrics';
import { MIN_SEEDS_FOR_NOISE } from './statistics';

export interface Violator {
  readonly name: string;
  readonly seeds: number;
  /** For each check that failed, on how many seeds. */
  readonly violations: Readonly<Record<string, number>>;
}

export interface Verdict {
  /** Violated guarantees, lost writes and unanswered requests, and then the trade-off. */
  readonly text: string | undefined;
  /** The figures that the trade-off names. */
  readonly named: readonly Metric[];
}

const MIN_FOR_PERCENT = 20;

export function verdictOf(designs: readonly (Contender & Violator)[], metrics: readonly Metric[]): Verdict {
  if (designs.length > 0 && designs.every(({ samples }) => samples.every(({ offered }) => offered === 0)))
    return { text: 'No request was answered, so nothing was measured.', named: [] };

  const alarming = metrics.filter(isAlarming).toSorted((a, b) => b.weight - a.weight);
  const alarms = [
    ...designs.flatMap(violationSentence),
    ...alarming.flatMap((metric) => alarmSentence(metric, designs)),
  ];

  const stated = alarming.filter((metric) => designs.some((design) => occursIn(metric, design)));
  const others = metrics.filter((metric) => !stated.includes(metric));
  const tradeOff =
    designs.length < 2 ? undefined : (mainTradeOff(designs, others) ?? noTradeOff(designs, others, stated));

  return { text: [...alarms, tradeOff?.text ?? []].flat().join(' ') || undefined, named: tradeOff?.named ?? [] };
}

function violationSentence({ name, seeds, violations }: Violator): string | [] {
  const checks = Object.entries(violations).map(([check, count]) =>
    seeds === 1 ? check : `${check} on ${count} of ${seeds} seeds`,
  );
  return checks.length === 0 ? [] : `“${name}” violated its guarantee of ${joinWithAnd(checks)}.`;
}

/** `“A” lost acknowledged writes on 8 of 40 seeds; “B” lost none.` A design that was not measured is left out. */
function alarmSentence(metric: Metric, designs: readonly Contender[]): string | [] {
  const { name, of = 'offered' } = metric;
  const affected = designs.filter((design) => occursIn(metric, design));
  if (affected.length === 0) return [];

  const isLoss = name === 'lostWrites';
  const say = (what: string) => (isLoss ? `lost ${what}` : `left ${what} unanswered`);
  const noun = isLoss ? 'acknowledged write' : 'request';
  const clauses = affected.map(({ name: design, samples, figures }) => {
    const seeds = samples.filter((sample) => sample[name]).length;
    return samples.length === 1
      ? `“${design}” ${say(`${figures[name]} of ${countText(figures[of] ?? 0, noun)}`)}`
      : `“${design}” ${say(`${noun}s`)} on ${seeds} of ${samples.length} seeds`;
  });

  const clean = designs.filter((design) => !affected.includes(design) && design.figures[name] !== null);
  const cleanNames = clean.length > MAX_DESIGNS ? `${clean.length} designs` : joinWithAnd(clean.map(quotedName));
  return `${[...clauses, ...(clean.length > 0 ? [`${cleanNames} ${say('none')}`] : [])].join('; ')}.`;
}

const quotedName = ({ name }: Contender): string => `“${name}”`;

function mainTradeOff(designs: readonly Contender[], metrics: readonly Metric[]): Verdict | undefined {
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
  const both = (metric: Metric) => `(${amountText(metric, one)} against ${amountText(metric, other)})`;
  const named = cost === undefined ? [gain.metric] : [gain.metric, cost.metric];
  const rest = designs.filter((design) => design !== one && design !== other);
  const price = cost === undefined ? '' : `, but ${cost.metric.more} ${both(cost.metric)}`;

  const text = `“${one.name}” had ${gain.metric.less} than “${other.name}” ${both(gain.metric)}${price}${restText(rest, named)}.`;
  return { text, named };
}

/** A share of a handful reads better as `1 of 3`. */
function amountText(metric: Metric, { figures }: Contender): string | undefined {
  const text = figureText(metric, figures);
  const isHandful = metric.of !== undefined && (figures[metric.of] ?? 0) < MIN_FOR_PERCENT;
  return text !== undefined && isHandful ? basisText(metric, figures) : text;
}

/** Gives the same figures for the other designs, one of which may have the gain without the cost. */
function restText(designs: readonly Contender[], metrics: readonly Metric[]): string {
  if (designs.length > MAX_DESIGNS - 2) return '';

  const clauses = designs.map((design) => {
    const values = metrics.map((metric) => amountText(metric, design));
    return values.includes(undefined) ? '' : `; “${design.name}” had ${values.join(' and ')}`;
  });
  return clauses.join('');
}

/** Words the figures that are not among the `stated` ones, when none of them differs clearly. */
function noTradeOff(designs: readonly Contender[], metrics: readonly Metric[], stated: readonly Metric[]): Verdict {
  const differing = metrics.filter((metric) => pairsOf(designs).some((pair) => looksDifferent(metric, ...pair)));
  if (differing.length === 0)
    return { text: `No ${stated.length > 0 ? 'other ' : ''}figure differs between these designs.`, named: [] };

  const isCertain = (metric: Metric) =>
    pairsOf(designs).every((pair) => !looksDifferent(metric, ...pair) || isBeyondNoise(metric, ...pair));
  const labels = joinWithAnd(differing.map(({ label }) => label));
  const doubt = differing.every(isCertain) ? 'too small' : 'too small or too uncertain';
  return { text: `The differences in ${labels} are ${doubt} to favour a design.`, named: [] };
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
