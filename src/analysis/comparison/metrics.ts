// The figures that a comparison shows, with their denominators and wording. For each of them, less is better.
import { timeSpanText } from '../../trace/text/units';
import type { Figures } from '../../trace/traffic/figures';
import type { MarkKind } from '../../trace/views/views';
import { type Comparison, hasLoad } from './comparison';
import { type FigureName, rangeOf, rankOf, type Samples } from './statistics';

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
  basis: ({ succeeded }: Figures) => `${totalText(succeeded)} ok`,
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
    ...counted('failed requests'),
    ...share('requests'),
    definition:
      'Rejected, or with an unknown outcome. An update whose read fails sends no write, so the totals differ.',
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
    name: 'lostWrites',
    ...counted('lost writes'),
    ...share('writes'),
    definition: 'Acknowledged writes that last-write-wins discarded, or that were lost with a disk.',
    mark: 'lost',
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
    definition: 'Half of the successful requests were faster.',
    weight: 4,
  },
  { name: 'p99Ms', ...latency('p99 latency'), definition: '99 % of the successful requests were faster.', weight: 3 },
  {
    name: 'messagesPerRequest',
    ...counted('messages per request'),
    basis: ({ requests }) => `${totalText(requests)} ${requests === 1 ? 'request' : 'requests'}`,
    definition: 'Messages between nodes that served requests, without gossip and repair.',
    weight: 2,
  },
];

/** Siblings are shown if some design has them in this share of its responses. */
const NOTABLE_SIBLINGS = 0.03;

export function metricsFor({ plot, scenario }: Comparison, all: readonly Figures[]): readonly Metric[] {
  const hidden: FigureName[] = plot === 'replicas' ? ['p99Ms', 'siblings'] : ['agreementMs', 'repairMessages'];
  if (!all.some(({ siblings, succeeded }) => (siblings ?? 0) > NOTABLE_SIBLINGS * succeeded)) hidden.push('siblings');
  if (hasLoad(scenario) || !all.some(({ keysWithSiblings }) => keysWithSiblings)) hidden.push('keysWithSiblings');
  return METRICS.filter(({ name }) => !hidden.includes(name));
}

export const NOT_MEASURED = 'not measured';
const NOT_REACHED = 'no agreement';

/** Undefined if the figure was not measured. */
export function figureText({ name, format }: Metric, figures: Figures): string | undefined {
  const value = figures.requests === 0 ? null : rankOf(figures, name);
  if (value === null) return undefined;
  return Number.isFinite(value) ? format(value) : NOT_REACHED;
}

/** Undefined for a single seed, or if no seed gave a figure. */
export function rangeText({ name, format }: Metric, samples: Samples): string | undefined {
  const [min, max] = rangeOf(samples, name);
  if (samples.length < 2 || min === null) return undefined;

  if (max === null) return `${format(min)} or more`;
  if (format(min) === format(max)) return 'every seed';
  const [low, unit] = format(min).split(' ');
  return `${format(max).split(' ')[1] === unit ? low : format(min)}–${format(max)}`;
}
