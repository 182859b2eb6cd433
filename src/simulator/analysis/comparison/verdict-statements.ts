// The statements of a comparison's verdict, and their texts.
import { joinWithAnd } from '#base/text/format-list.ts';
import type { StatementOf } from '../../trace/story/statements/terms';
import { countText } from '../../trace/text/units';
import { MAX_DESIGNS } from './comparison';
import type { Contender } from './differences';
import { basisText, figureText, type Metric } from './metrics';

type Measured = Pick<Contender, 'name' | 'figures'>;

export interface Violator {
  readonly name: string;
  readonly seeds: number;
  /** For each check that failed, on how many seeds. */
  readonly violations: Readonly<Record<string, number>>;
}

/** `one` is clearly lower than `other` in `gain`, and clearly higher in `cost`. */
interface TradeOff {
  readonly one: Measured;
  readonly other: Measured;
  readonly gain: Metric;
  readonly cost: Metric | undefined;
  readonly rest: readonly Measured[];
}

/** Lost writes or unanswered requests. `on` is the number of a design's seeds that had any. */
interface Alarm {
  readonly metric: Metric;
  readonly affected: readonly (Measured & { readonly on: number; readonly seeds: number })[];
  readonly clean: readonly string[];
}

const MIN_FOR_PERCENT = 20;

const WORDINGS = {
  'nothing-measured': (_: object) => 'No request was answered, so nothing was measured.',
  'guarantee-violated': ({ name, seeds, violations }: Violator) => {
    const checks = Object.entries(violations).map(([check, count]) =>
      seeds === 1 ? check : `${check} on ${count} of ${seeds} seeds`,
    );
    return `“${name}” violated its guarantee of ${joinWithAnd(checks)}.`;
  },
  alarm: alarmText,
  'trade-off': tradeOffText,
  'no-difference': ({ besides }: { besides: readonly Metric[] }) =>
    `No ${besides.length > 0 ? 'other ' : ''}figure differs between these designs.`,
  'small-differences': ({ metrics, isCertain }: { metrics: readonly Metric[]; isCertain: boolean }) =>
    `The differences in ${joinWithAnd(metrics.map(({ label }) => label))} are too small${isCertain ? '' : ' or too uncertain'} to favour a design.`,
};

export type VerdictStatement = StatementOf<typeof WORDINGS>;

export const verdictText = (statement: VerdictStatement): string =>
  (WORDINGS[statement.kind] as (fields: VerdictStatement) => string)(statement);

/** `“A” lost acknowledged writes on 8 of 40 seeds; “B” lost none.` */
function alarmText({ metric: { name, of = 'offered' }, affected, clean }: Alarm): string {
  const isLoss = name === 'lostWrites';
  const say = (what: string) => (isLoss ? `lost ${what}` : `left ${what} unanswered`);
  const noun = isLoss ? 'acknowledged write' : 'request';
  const clauses = affected.map(({ name: design, figures, on, seeds }) =>
    seeds === 1
      ? `“${design}” ${say(`${figures[name]} of ${countText(figures[of] ?? 0, noun)}`)}`
      : `“${design}” ${say(`${noun}s`)} on ${on} of ${seeds} seeds`,
  );

  const names = clean.length > MAX_DESIGNS ? `${clean.length} designs` : joinWithAnd(clean.map((each) => `“${each}”`));
  return `${[...clauses, ...(clean.length > 0 ? [`${names} ${say('none')}`] : [])].join('; ')}.`;
}

function tradeOffText({ one, other, gain, cost, rest }: TradeOff): string {
  const both = (metric: Metric) => `(${amountText(metric, one)} against ${amountText(metric, other)})`;
  const price = cost === undefined ? '' : `, but ${cost.more} ${both(cost)}`;

  // One of the other designs may have the gain without the cost.
  const others = (rest.length > MAX_DESIGNS - 2 ? [] : rest).map((design) => {
    const values = [gain, cost ?? []].flat().map((metric) => amountText(metric, design));
    return values.includes(undefined) ? '' : `; “${design.name}” had ${values.join(' and ')}`;
  });
  return `“${one.name}” had ${gain.less} than “${other.name}” ${both(gain)}${price}${others.join('')}.`;
}

/** A share of a handful reads better as `1 of 3`. */
function amountText(metric: Metric, { figures }: Measured): string | undefined {
  const text = figureText(metric, figures);
  const isHandful = metric.of !== undefined && (figures[metric.of] ?? 0) < MIN_FOR_PERCENT;
  return text !== undefined && isHandful ? basisText(metric, figures) : text;
}
