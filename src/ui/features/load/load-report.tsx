// Metrics for one load: throughput and latency (over the last second while running), a chart and per-node totals.

import type { LabTime } from '../../../base/ids';
import {
  computeLoadResult,
  type LoadFigures,
  metricsCompleteUntil,
  recentMetrics,
} from '../../../trace/projections/load-metrics';
import { isLoadRunning, sendingEndTime } from '../../../trace/projections/loads';
import type { LoadSpan, LoadsView, LoadView } from '../../../trace/views/views';
import { PlainSelect } from '../../components/fields';
import { GlossaryText } from '../../components/glossary-text';
import { Heading } from '../../components/heading';
import { NodeName } from '../../components/node-name';
import { durationText } from '../../format/numbers';

const SPAN_US = 100_000;
const MAX_BARS = 100;
const HEIGHT = 40;

interface LoadReportProps {
  readonly load: LoadView;
  readonly loads: LoadsView;
  /** The displayed lab time. */
  readonly at: LabTime;
  readonly names: readonly string[];
  readonly onChoose: (name: string) => void;
}

export function LoadReport({ load, loads, at, names, onChoose }: LoadReportProps) {
  const { plan, startedAt } = load;
  const result = computeLoadResult(loads, plan.load, at);
  if (result === undefined) return null;
  const isRunning = isLoadRunning(load);
  const shown = (isRunning ? recentMetrics(load, at) : undefined) ?? result;
  const pace = plan.clients === undefined ? `${plan.perSecond} per second` : `${plan.clients} clients`;
  const failures = (
    [
      ['unknown', result.unknown],
      ['lost when their node went down', result.lost],
    ] as const
  ).flatMap(([what, count]) => (count === 0 ? [] : `${count.toLocaleString('en')} ${what}`));
  return (
    <section aria-label={plan.load} className="space-y-3">
      <div className="flex flex-wrap items-baseline gap-x-2">
        {names.length === 1 ? (
          <Heading>{plan.load}</Heading>
        ) : (
          <PlainSelect
            aria-label="Load to show"
            value={plan.load}
            options={names}
            onChange={onChoose}
            className="h-7 rounded-md border border-line bg-panel px-1.5 font-mono text-xs"
          />
        )}
        <span className="text-ink-2">
          {pace}, {durationText(result.ms)} of {durationText((sendingEndTime(load) - startedAt) / 1000)}
        </span>
      </div>
      <dl className="grid grid-cols-4 items-end gap-2">
        <MetricValue name="ok per second" value={roundedText(shown.perSecond)} />
        <MetricValue name="p50" value={msText(shown.p50Ms)} />
        <MetricValue name="p95" value={msText(shown.p95Ms)} />
        <MetricValue name="p99" value={msText(shown.p99Ms)} />
      </dl>
      <ThroughputChart load={load} at={at} />
      <div className="overflow-x-auto">
        <table className="w-full text-right text-xs tabular-nums">
          <thead className="text-ink-2">
            <tr className="*:pl-1.5 *:font-normal">
              <th className="pl-0! text-left">since start</th>
              <th>ok/s</th>
              <th>p50</th>
              <th>p99</th>
              <th>rejected</th>
              <th>stale</th>
              <th>siblings</th>
            </tr>
          </thead>
          <tbody className="font-mono leading-5">
            <MetricsRow name="total" figures={result} />
            {Object.entries(result.nodes).map(([node, figures]) => (
              <MetricsRow key={node} name={<NodeName node={node} />} figures={figures} />
            ))}
          </tbody>
        </table>
      </div>
      {failures.length > 0 && <p className="text-ink-2">Also {failures.join(', ')}.</p>}
      {plan.trace !== 'all' && (
        <p className="text-ink-2">
          <GlossaryText
            text={
              plan.trace === 'counts'
                ? 'Only metrics are recorded for these requests. Their writes are not shown elsewhere on the page, and stale reads are not detected.'
                : `One request in ${plan.trace} is fully traced. The rest record only metrics: their writes are not shown, and stale reads are not detected.`
            }
          />
        </p>
      )}
    </section>
  );
}

const MetricValue = ({ name, value }: { readonly name: string; readonly value: string }) => (
  <div className="min-w-0">
    <dt className="text-xs text-ink-2">{name}</dt>
    <dd className="truncate text-base font-semibold tabular-nums">{value}</dd>
  </div>
);

function MetricsRow({ name, figures }: { readonly name: React.ReactNode; readonly figures: LoadFigures }) {
  const { perSecond, p50Ms, p99Ms, refused, staleReads, siblings } = figures;
  return (
    <tr className="*:pl-1.5">
      <th className="pl-0! text-left font-normal">{name}</th>
      <td>{roundedText(perSecond)}</td>
      <td>{p50Ms ?? '–'}</td>
      <td>{p99Ms ?? '–'}</td>
      <td className={refused > 0 ? 'text-bad' : ''}>{refused.toLocaleString('en')}</td>
      <td className={(staleReads ?? 0) > 0 ? 'text-warn' : ''}>{staleReads?.toLocaleString('en') ?? '–'}</td>
      <td>{siblings.toLocaleString('en')}</td>
    </tr>
  );
}

const roundedText = (value: number): string => Math.round(value).toLocaleString('en');
const msText = (ms: number | undefined): string => (ms === undefined ? '–' : durationText(ms));

/** Bar chart of successful and failed responses over a load's last ten seconds, in 100 ms buckets. */
function ThroughputChart({ load, at }: { readonly load: LoadView; readonly at: LabTime }) {
  if (load.recent.length === 0) return null;
  const until = metricsCompleteUntil(load, at);
  const spans = load.recent
    .filter(({ to }) => to > until - MAX_BARS * SPAN_US)
    .map((span) => ({ span, ...responseTotals(span) }));
  const peak = Math.max(1, ...spans.map(({ ok, not }) => ok + not));
  const barHeight = (count: number) => (HEIGHT * count) / peak;
  return (
    <svg
      role="img"
      aria-label={`Responses per 100 ms of lab time, peak ${peak}`}
      viewBox={`0 0 ${MAX_BARS} ${HEIGHT}`}
      preserveAspectRatio="none"
      className="block h-12 w-full border-b border-line"
    >
      {spans.map(({ span, ok, not }) => {
        const x = MAX_BARS - (until - span.to) / SPAN_US - 1;
        return (
          <g key={span.to}>
            <rect x={x} y={HEIGHT - barHeight(ok)} width={0.8} height={barHeight(ok)} className="fill-(--accent)" />
            <rect x={x} y={HEIGHT - barHeight(ok + not)} width={0.8} height={barHeight(not)} className="fill-(--bad)" />
          </g>
        );
      })}
    </svg>
  );
}

const responseTotals = ({ nodes }: LoadSpan) =>
  nodes.reduce(
    (sum, { ok, refused, unknown, lost }) => ({ ok: sum.ok + ok, not: sum.not + refused + unknown + lost }),
    { ok: 0, not: 0 },
  );
