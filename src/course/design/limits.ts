// Checks the figures of one run against a design task's limits, and words the result.
import { METRICS, type Metric } from '../../analysis/comparison/metrics';
import { rankOf } from '../../analysis/comparison/statistics';
import { assert } from '../../base/assert';
import { countText, percentText } from '../../trace/text/units';
import type { Figures } from '../../trace/traffic/figures';
import type { Limit } from './design-task';

export interface LimitResult {
  readonly limit: Limit;
  readonly isMet: boolean;
  /** In the limit's unit. Infinite if the run did not measure the figure, which never passes. */
  readonly value: number;
  /** The measured figure, such as `340 ms` or `12 of 210`. */
  readonly text: string;
}

/** REQUIRES: the limit belongs to a validated task. */
export function metricOf({ figure }: Pick<Limit, 'figure'>): Metric {
  const metric = METRICS.find(({ name }) => name === figure);
  assert(metric !== undefined, 'a limit names one of the figures of a comparison');
  return metric;
}

/** `p99 latency of at most 200 ms`, `No lost writes`, `At most 5 % failed requests` */
export function limitText(limit: Limit): string {
  const { max, percent } = limit;
  const { name, label, format } = metricOf(limit);

  if (name.endsWith('Ms'))
    return `${label.replace(/^[a-z](?!\d)/, (first) => first.toUpperCase())} of at most ${format(max)}`;
  if (max === 0) return `No ${label}`;
  return `At most ${max.toLocaleString('en', { maximumFractionDigits: 3 })}${percent ? ' %' : ''} ${label}`;
}

export function checkLimit(limit: Limit, figures: Figures): LimitResult {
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
