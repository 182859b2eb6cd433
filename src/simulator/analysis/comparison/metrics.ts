// The figures that a comparison shows, with their denominators and wording. For each of them, less is better.
import { countText, timeSpanText } from '../../trace/text/units';
import type { Figures } from '../../trace/traffic/figures';
import type { MarkKind } from '../../trace/views/views';
import { type Comparison, hasLoad } from './comparison';
import { type FigureName, rankOf, type Samples } from './statistics';

export interface Metric {
  readonly name: FigureName;
  readonly label: string;
  readonly definition: string;
  /** Completes "had …", for the design with the lower and with the higher figure. */
  readonly less: string;
  readonly more: string;
  /** How much a difference matters when one sentence has to choose. */
  readonly weight: number;
  /** For a count of anomalies: their marks, and what they are a share of. */
  readonly mark?: MarkKind;
  readonly of?: FigureName;
  /** A single one is worth a mention. */
  readonly isSevere?: boolean;
  readonly format: (value: number) => string;
  /** Words the denominator. */
  readonly basis: (figures: Figures) => string;
}

const numberText = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: 1 });
const msText = (ms: number): string => timeSpanText(1000 * (ms < 10 ? ms : Math.round(ms)));

const totalText = (count: number | null): string => numberText(Math.round(count ?? 0));

const counted = (label: string) => ({ label, less: `fewer ${label}`, more: `more ${label}`, format: numberText });
const share = (of: FigureName) => ({
  of,
  basis: (figures: Figures) => `of ${totalText(figures[of])}`,
});
const latency = (label: string) => ({
  label,
  less: `a lower ${label}`,
  more: `a higher ${label}`,
  format: msText,
  basis: ({ succeeded }: Figures) => `of ${totalText(succeeded)} ok`,
});

export const METRICS: readonly Metric[] = [
  {
    name: 'agreementMs',
    label: 'time until replicas agree',
    less: 'a shorter time until replicas agreed',
    more: 'a longer time until replicas agreed',
    format: msText,
    basis: ({ agreementMs, differingKeys }) =>
      agreementMs === null ? `${numberText(differingKeys ?? 0)} keys differ` : 'after recovery',
    definition: 'From the end of the last fault until the replicas of every key were equal.',
    weight: 9,
  },
  {
    name: 'repairMessages',
    ...counted('repair messages'),
    basis: () => 'in the run',
    definition: 'Messages of hinted handoff, read repair and anti-entropy.',
    weight: 3,
  },
  {
    name: 'failed',
    ...counted('unsuccessful requests'),
    ...share('offered'),
    definition:
      'Rejected, timed out or with an unknown outcome. An update whose read fails sends no write, so designs can differ in their number of requests.',
    mark: 'failed',
    weight: 8,
  },
  {
    name: 'unanswered',
    ...counted('unanswered requests'),
    ...share('offered'),
    definition: 'Requests that never got a response, because their node was paused or down.',
    mark: 'unanswered',
    isSevere: true,
    weight: 8,
  },
  {
    name: 'unservedReads',
    ...counted('unserved reads'),
    ...share('gets'),
    definition: 'Gets that failed or never got a response.',
    mark: 'failed',
    weight: 8,
  },
  {
    name: 'staleReads',
    ...counted('stale reads'),
    ...share('reads'),
    definition: 'Successful reads that missed a write which was acknowledged before they began.',
    mark: 'stale',
    weight: 7,
  },
  {
    name: 'backwardReads',
    ...counted('reads that went backwards'),
    ...share('reads'),
    definition: 'Successful reads that missed a version which an earlier, finished read had returned.',
    mark: 'backward',
    isSevere: true,
    weight: 6,
  },
  {
    name: 'lostWrites',
    ...counted('lost writes'),
    ...share('writes'),
    definition: 'Acknowledged writes that last-write-wins discarded, or that were lost with a disk.',
    mark: 'lost',
    isSevere: true,
    weight: 10,
  },
  {
    name: 'siblings',
    ...counted('responses with siblings'),
    ...share('succeeded'),
    definition: 'Successful responses with several concurrent versions, which the client has to merge.',
    mark: 'siblings',
    weight: 4,
  },
  {
    name: 'keysWithSiblings',
    ...counted('keys left with siblings'),
    ...share('writtenKeys'),
    definition: 'Keys that have concurrent versions at the end of the run.',
    weight: 3,
  },
  {
    name: 'p50Ms',
    ...latency('median latency'),
    definition: 'Half of the successful requests were faster, counted from when their clients wanted to send them.',
    weight: 4,
  },
  {
    name: 'p99Ms',
    ...latency('p99 latency'),
    definition: '99 % of the successful requests were faster, counted from when their clients wanted to send them.',
    weight: 3,
  },
  {
    name: 'messagesPerRequest',
    ...counted('messages per request'),
    basis: ({ requests }) => `for ${totalText(requests)}`,
    definition: 'Messages between nodes that served requests, without gossip and repair.',
    weight: 2,
  },
  {
    name: 'attempts',
    ...counted('attempts'),
    basis: ({ requests }) => `for ${totalText(requests)}`,
    definition: 'The requests that ended, together with their retries.',
    weight: 2,
  },
];

/** Returns the figures that apply to the comparison. `all` has the figures of every design and seed. */
export function metricsFor({ plot, scenario }: Comparison, all: readonly Figures[]): readonly Metric[] {
  const hidden: FigureName[] = plot === 'replicas' ? ['p99Ms', 'siblings'] : ['agreementMs', 'repairMessages'];
  hidden.push('unservedReads'); // for limits only: the failed and unanswered requests include them
  for (const name of ['unanswered', 'backwardReads', 'siblings', 'keysWithSiblings'] as const)
    if (!all.some((figures) => figures[name])) hidden.push(name);

  if (hasLoad(scenario)) hidden.push('keysWithSiblings');
  if (all.every(({ attempts, requests }) => attempts === requests)) hidden.push('attempts');
  return METRICS.filter(({ name }) => !hidden.includes(name));
}

export const NOT_MEASURED = 'not measured';
const NOT_REACHED = 'no agreement';

/** Returns what is compared: for a count of anomalies, its share. Null if the figure was not measured. */
export function comparedValue({ name, of }: Metric, figures: Figures): number | null {
  const value = figures.offered === 0 ? null : rankOf(figures, name);
  if (value === null || of === undefined) return value;
  return value === 0 ? 0 : value / (figures[of] ?? 1);
}

/** Only none is 0 %, and only all is 100 %. */
function shareText(share: number): string {
  const percent = 100 * share;
  if (percent === 0) return '0 %';
  if (percent > 99.9 && percent < 100) return '99.9 %';

  const digits = percent > 99 ? { maximumFractionDigits: 1 } : { maximumSignificantDigits: 2 };
  return `${percent.toLocaleString('en', digits)} %`;
}

const valueText = ({ of, format }: Metric, value: number): string =>
  of === undefined ? format(value) : shareText(value);

/** Words `comparedValue`. Undefined if the figure was not measured. */
export function figureText(metric: Metric, figures: Figures): string | undefined {
  const value = comparedValue(metric, figures);
  if (value === null) return undefined;
  return Number.isFinite(value) ? valueText(metric, value) : NOT_REACHED;
}

/** Says what the figure was measured on: `68 of 443`. */
export function basisText({ name, of, format, basis }: Metric, figures: Figures): string {
  return of === undefined ? basis(figures) : `${format(figures[name] ?? 0)} ${basis(figures)}`;
}

/** Undefined for a single seed, or if no seed gave a figure. */
export function rangeText(metric: Metric, samples: Samples): string | undefined {
  const values = samples.flatMap((figures) => comparedValue(metric, figures) ?? []);
  const [min, max] = [Math.min(...values), Math.max(...values)];
  if (samples.length < 2 || !Number.isFinite(min)) return undefined;

  const lowest = valueText(metric, min);
  if (!Number.isFinite(max)) return `${lowest} or more`;

  const highest = valueText(metric, max);
  if (lowest === highest) return values.length === samples.length ? 'every seed' : countText(values.length, 'seed');
  const [low, unit] = lowest.split(' ');
  return `${highest.split(' ')[1] === unit ? low : lowest}–${highest}`;
}
