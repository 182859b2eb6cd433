// Checks the figures of one run against a limit, and words the result.
import { assert } from '#base/assert.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { countText, percentText } from '../../trace/text/units';
import { clientFigures, type Figures } from '../../trace/traffic/figures';
import { NO_TOTALS } from '../../trace/traffic/outcomes';
import type { TrafficTotals } from '../../trace/views/views';
import type { Limit } from './limit-schema';
import { METRICS, type Metric } from './metrics';
import { rankOf } from './statistics';

export interface RunFigures {
  readonly figures: Figures;
  /** The totals of each datacenter's clients. */
  readonly datacenters: Readonly<Record<string, TrafficTotals>>;
}

export interface LimitResult {
  readonly limit: Limit;
  readonly isMet: boolean;
  /** In the limit's unit. Infinite if the run did not measure the figure, which never passes. */
  readonly value: number;
  /** The measured figure, such as `340 ms` or `12 of 210`. */
  readonly text: string;
  /** The region with the worst figure, if the limit has regions. */
  readonly region?: string;
}

export const isRegional = (figure: string): boolean => figure in clientFigures(NO_TOTALS);

/** Says why the limit is invalid in a cluster with these datacenters. Undefined if it is valid. */
export function limitError({ figure, percent, regions }: Limit, datacenters: readonly string[]): string | undefined {
  const figures: readonly string[] = METRICS.map(({ name }) => name);
  if (!figures.includes(figure))
    return `there is no figure '${figure}'${didYouMean(figure, figures) || ` among ${figures.join(', ')}`}`;
  if (percent && metricOf({ figure }).of === undefined) return `a limit on ${figure} cannot be a percentage`;
  if (regions && !isRegional(figure)) return `a limit on ${figure} cannot have regions`;

  const unknown = regions?.find((region) => !datacenters.includes(region));
  return unknown === undefined ? undefined : `there is no region '${unknown}'${didYouMean(unknown, datacenters)}`;
}

/** REQUIRES: `limitError` accepts the limit. */
export function metricOf({ figure }: Pick<Limit, 'figure'>): Metric {
  const metric = METRICS.find(({ name }) => name === figure);
  assert(metric !== undefined, 'a limit names one of the figures of a comparison');
  return metric;
}

export const regionsText = ({ regions }: Limit): string =>
  regions === undefined ? '' : ` in ${regions.length > 1 ? 'each of ' : ''}${joinWithAnd(regions)}`;

/** `p99 latency of at most 200 ms`, `No lost writes in asia`, `At most 5 % unsuccessful requests` */
export function limitText(limit: Limit): string {
  const { max, percent } = limit;
  const { name, label, format } = metricOf(limit);
  const where = regionsText(limit);

  if (name.endsWith('Ms'))
    return `${label.replace(/^[a-z](?!\d)/, (first) => first.toUpperCase())} of at most ${format(max)}${where}`;
  if (max === 0) return `No ${label}${where}`;
  return `At most ${max.toLocaleString('en', { maximumFractionDigits: 3 })}${percent ? ' %' : ''} ${label}${where}`;
}

/** Returns the first of the results with the highest value. REQUIRES: there is a result. */
export const worstOf = <Result extends { readonly value: number }>(results: readonly Result[]): Result =>
  results.reduce((worst, result) => (result.value > worst.value ? result : worst));

export function checkLimit(limit: Limit, { figures, datacenters }: RunFigures): LimitResult {
  const results = limit.regions?.map((region) => {
    const result = checkFigures(limit, { ...figures, ...clientFigures(datacenters[region] ?? NO_TOTALS) });
    return { ...result, region, text: result.value === 0 ? '0' : `${result.text} in ${region}` };
  });
  return results === undefined ? checkFigures(limit, figures) : worstOf(results);
}

function checkFigures(limit: Limit, figures: Figures): LimitResult {
  const { name, of, format } = metricOf(limit);
  const measured = rankOf(figures, name);
  if (measured === null || figures.offered === 0)
    return { limit, isMet: false, value: Number.POSITIVE_INFINITY, text: 'not measured' };
  if (!Number.isFinite(measured)) return { limit, isMet: false, value: measured, text: 'never' };
  if (of === undefined) return { limit, isMet: measured <= limit.max, value: measured, text: format(measured) };

  // A request that hangs is no better for its client than one that fails.
  const unanswered = name === 'failed' ? figures.unanswered : 0;
  const count = measured + unanswered;
  const total = figures[of] ?? 0;
  const share = total === 0 ? 0 : count / total;
  const value = limit.percent ? (100 * count) / Math.max(1, total) : count;

  const counted = `${format(count)} of ${format(total)}`;
  const amount = limit.percent ? `${percentText(share)} (${counted})` : counted;
  const text = unanswered === 0 ? amount : `${amount}, including ${countText(unanswered, 'unanswered request')}`;
  return { limit, isMet: value <= limit.max, value, text };
}
