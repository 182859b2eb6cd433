// Plots one node's heartbeat counter over time. Each line shows the latest value that one node knows.
import { scaleLinear } from 'd3';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import {
  type Focus,
  type GossipState,
  lastSuspicion,
  MAX_FULLY_MONITORED,
} from '#simulator/trace/headlines/gossip-focus.ts';
import type { FaultPeriod } from '#simulator/trace/log/fault-history.ts';
import type { HeartbeatHistory, HeartbeatSample } from '#simulator/trace/log/heartbeat-history.ts';
import type { Size } from '../../browser/use-size';
import { nodeListText } from '../../format/numbers';
import { boxAround, centreOf, labelPlacer } from '../picture/geometry/label-placement';

interface HeartbeatChartProps {
  readonly state: GossipState;
  readonly focus: Focus;
  readonly history: HeartbeatHistory;
  readonly size: Size;
  readonly scale: number;
}

interface Series {
  readonly node: NodeId;
  /** The first sample may precede the chart's time range. */
  readonly samples: readonly HeartbeatSample[];
}

/** All lengths are in px at the default font size. */
const MARGIN = { top: 26, right: 84, bottom: 24, left: 12 };
const LINE_HEIGHT = 14;
const LABEL_SHIFTS = [0, 5, 10, 15, 20, 25, 30];
const CHARACTER_WIDTH = 7.3;
/** Space below the lowest line, reserved for the label that marks a suspicion. */
const FLOOR = 28;
/** In a chart with more lines than this, those of bystanders are thinner. */
const MAX_BOLD_LINES = 8;
/** The chart's time range, as a multiple of the suspicion timeout. It grows to keep the start of a fault in view. */
const SPAN = { min: 2, max: 12 };

export function HeartbeatChart({ state, focus, history, size, scale }: HeartbeatChartProps) {
  const { subject, observer } = focus;
  const width = size.width / scale;
  const height = size.height / scale;
  if (height <= MARGIN.top + MARGIN.bottom) return null;

  const { periods } = history;
  const [from, to] = chartTimeRange(state, periods, history.since);
  const series = heartbeatSeriesOf(state, focus, history, from);
  const values = series.flatMap(({ samples }) => samples.flatMap(({ heartbeat }) => heartbeat ?? []));
  const low = values.reduce((a, b) => Math.min(a, b), values[0] ?? 0);
  const high = values.reduce((a, b) => Math.max(a, b), low + 3);

  const left = MARGIN.left + String(high).length * CHARACTER_WIDTH;
  const right = width - MARGIN.right;
  const bottom = height - MARGIN.bottom;
  const x = scaleLinear([from, to], [left, right]).clamp(true);
  const y = scaleLinear([low, high], [bottom - FLOOR, MARGIN.top]);
  // Offset lines with equal values so that all stay visible. The offsets total less than one heartbeat.
  const gap = Math.min(2.5, (0.4 * (y(0) - y(1))) / series.length);
  const yOf = (node: NodeId, heartbeat: number) => y(heartbeat) + gap * series.findIndex((one) => one.node === node);
  const colourOf = (node: NodeId) =>
    node === subject ? 'var(--accent)' : node === observer ? 'var(--ink)' : undefined;

  const groups = groupByValue(series);
  const place = labelPlacer({ x: 0, y: 0, width: 1, height: bottom }, []);
  const description = groups.map(({ heartbeat, nodes }) => `${heartbeat} at ${nodeListText(nodes)}`).join('; ');

  return (
    <svg
      role="img"
      aria-label={`Heartbeat of ${subject}: ${description || 'none yet'}.`}
      {...size}
      viewBox={`0 0 ${width} ${height}`}
      fontSize="12"
      fill="var(--ink-2)"
      className="absolute inset-0"
    >
      <FaultBands
        periods={periods.filter((period) => (period.to ?? to) > from)}
        {...{ subject, x, bottom }}
        now={state.at}
      />
      {y
        .ticks(Math.max(2, height / 60))
        .filter(Number.isInteger)
        .map((tick) => (
          <g key={tick} transform={`translate(0 ${y(tick)})`}>
            <path d={`M${left} 0H${right}`} stroke="var(--line)" strokeOpacity="0.6" />
            <text x={left - 5} dy="0.35em" textAnchor="end">
              {tick}
            </text>
          </g>
        ))}
      <path d={`M${left} ${bottom}H${right}`} stroke="var(--line-strong)" />
      {x.ticks((right - left) / 80).map((tick) => (
        <text key={tick} x={Math.max(x(tick), 24)} y={bottom + 16} textAnchor="middle">
          {tick / 1_000_000} s
        </text>
      ))}
      {series.toReversed().map(({ node, samples }) => {
        const isMain = node === subject || node === observer;
        return (
          <path
            key={node}
            data-part={`heartbeat node:${node}`}
            d={stepLinePath(samples, state.at, x, (heartbeat) => yOf(node, heartbeat))}
            fill="none"
            stroke={colourOf(node) ?? 'var(--line-strong)'}
            strokeWidth={node === subject ? 3 : isMain ? 2 : series.length <= MAX_BOLD_LINES ? 1.5 : 1}
            strokeLinejoin="round"
          />
        );
      })}
      <SuspicionMark {...{ state, focus, series, x, yOf }} />
      {groups.map(({ heartbeat, nodes }) => {
        const box = place(LABEL_SHIFTS.map((shift) => boxAround({ x: 0.5, y: y(heartbeat) + shift }, 1, LINE_HEIGHT)));
        if (box === undefined) return null;

        const room = (MARGIN.right - 8) / 6.4 - `${heartbeat} at `.length;
        const named = nodes.join(' ').length <= room ? nodes : [];
        return (
          <text key={heartbeat} x={x(state.at) + 8} y={centreOf(box).y} dy="0.35em">
            <tspan fill="var(--ink)" fontWeight="700">
              {heartbeat}
            </tspan>
            {named.length > 0 ? ' at' : ` at ${countOf(nodes.length, 'node')}`}
            {named.map((node) => (
              <tspan key={node} fill={colourOf(node)} fontWeight="600">{` ${node}`}</tspan>
            ))}
          </text>
        );
      })}
    </svg>
  );
}

function chartTimeRange(
  { at, settings }: GossipState,
  periods: readonly FaultPeriod[],
  since: number,
): readonly [number, number] {
  const timeoutUs = usFromMs(settings.suspectAfterMs);
  const fault = periods.findLast(({ to }) => at - (to ?? at) < SPAN.min * timeoutUs);
  const wanted = at - (fault?.from ?? at) + 0.7 * timeoutUs;
  const from = Math.max(since, at - Math.min(SPAN.max * timeoutUs, Math.max(SPAN.min * timeoutUs, wanted)));
  return [from, Math.max(at, from + timeoutUs)];
}

/** Returns the chart's lines, one per node: the subject's first, then the observer's, then the rest. */
function heartbeatSeriesOf(
  state: GossipState,
  { subject, observer }: Focus,
  history: HeartbeatHistory,
  from: number,
): readonly Series[] {
  const { view, nodes } = state;
  const isLarge = nodes.length > MAX_FULLY_MONITORED;
  const all = [...new Set([subject, observer ?? subject, ...nodes])].flatMap((node): Series[] => {
    const read = history.samples.get(node) ?? [];
    const entry = view.nodes.get(node)?.state === 'live' ? view.membership.get(node)?.get(subject) : undefined;
    const older =
      entry === undefined || (entry.heartbeat === 0 && entry.status === 'up')
        ? []
        : [{ at: entry.roseAt, heartbeat: entry.heartbeat }];
    const lastBeforeRange = read.findLastIndex(({ at }) => at <= from);
    const samples = read.length === 0 ? older : read.slice(Math.max(0, lastBeforeRange));
    const isMonitoring = !isLarge || node === observer || samples.length > 1;
    return isMonitoring && samples.some(({ heartbeat }) => heartbeat !== undefined) ? [{ node, samples }] : [];
  });
  return all.slice(0, MAX_FULLY_MONITORED);
}

type Scale = (value: number) => number;

function stepLinePath(samples: readonly HeartbeatSample[], end: number, x: Scale, y: Scale): string {
  return samples
    .map(({ at, heartbeat }, i) => {
      if (heartbeat === undefined) return '';
      const start = samples[i - 1]?.heartbeat === undefined ? `M${x(at).toFixed(1)} ` : 'V';
      return `${start}${y(heartbeat).toFixed(1)}H${x(samples[i + 1]?.at ?? end).toFixed(1)}`;
    })
    .join('');
}

/** Groups the running nodes by the latest heartbeat value that they know, highest first. */
function groupByValue(series: readonly Series[]) {
  const groups = new Map<number, NodeId[]>();
  for (const { node, samples } of series) {
    const heartbeat = samples.at(-1)?.heartbeat;
    if (heartbeat !== undefined) groups.set(heartbeat, [...(groups.get(heartbeat) ?? []), node]);
  }
  return [...groups].map(([heartbeat, nodes]) => ({ heartbeat, nodes })).sort((a, b) => b.heartbeat - a.heartbeat);
}

interface FaultBandsProps {
  readonly periods: readonly FaultPeriod[];
  readonly subject: NodeId;
  readonly x: Scale;
  readonly now: number;
  readonly bottom: number;
}

/** Draws a shaded band for each fault period. Omits a band's label if it would reach the next band. */
function FaultBands({ periods, subject, x, now, bottom }: FaultBandsProps) {
  return periods.map(({ kind, from, to }, i) => {
    const label = kind === 'cut' ? `${subject} has cut links` : `${subject} ${kind}`;
    const next = periods[i + 1];
    const room = (next === undefined ? x(now) + MARGIN.right : x(next.from)) - x(from) - 8;
    const colour = kind === 'paused' ? 'var(--warn)' : 'var(--bad)';
    return (
      <g key={`${kind} ${from} ${to}`} fill={colour}>
        <rect x={x(from)} y="1" width={Math.max(1.5, x(to ?? now) - x(from))} height={bottom - 1} fillOpacity="0.09" />
        {label.length * 6.2 <= room && (
          <text x={x(from) + 5} y="15" fontWeight="600">
            {label}
          </text>
        )}
      </g>
    );
  });
}

interface SuspicionMarkProps extends Pick<HeartbeatChartProps, 'state' | 'focus'> {
  readonly series: readonly Series[];
  readonly x: Scale;
  readonly yOf: (node: NodeId, heartbeat: number) => number;
}

/** Marks the point on the observer's line at which it suspected the subject or marked it down. */
function SuspicionMark({ state, focus, series, x, yOf }: SuspicionMarkProps) {
  const suspicion = lastSuspicion(state, focus);
  if (suspicion === undefined) return null;
  const { believer, verdict, since } = suspicion;
  const when = verdict?.at ?? since;
  const heartbeat = series.find(({ node }) => node === believer)?.samples.findLast(({ at }) => at <= when)?.heartbeat;
  if (heartbeat === undefined || x(when) === x(0)) return null;
  const label = verdict === undefined ? 'suspected' : 'marked down';
  const y = yOf(believer, heartbeat);
  return (
    <g
      data-part={verdict === undefined ? 'suspected' : 'down'}
      fill={verdict === undefined ? 'var(--warn)' : 'var(--bad)'}
    >
      <circle cx={x(when)} cy={y} r="5" stroke="var(--panel)" strokeWidth="1.5" />
      <text
        x={Math.max(x(when), x(0) + label.length * 6.8)}
        y={y + 19}
        textAnchor="end"
        fontWeight="600"
        stroke="var(--panel)"
        strokeWidth="3"
        paintOrder="stroke"
      >
        {label}
      </text>
    </g>
  );
}
