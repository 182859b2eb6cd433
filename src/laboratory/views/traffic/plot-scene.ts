// Lays out the traffic plot: its scales, a band for each period, and marks or aggregates for the requests.
import { least, max, type ScaleContinuousNumeric, scaleLinear, scaleLog } from 'd3';
import { quantileUs } from '#base/latency-histogram.ts';
import { namePeriod, type PeriodName, type TrafficFacts } from '#simulator/trace/story/statements/traffic-text.ts';
import { isUnserved, kindOfMark, offeredIn } from '#simulator/trace/traffic/outcomes.ts';
import { hasFault } from '#simulator/trace/traffic/periods.ts';
import { mergeSlices, sliceWidthFor } from '#simulator/trace/traffic/slices.ts';
import type { Backlog, TrafficMark, TrafficPeriod, TrafficSlice, TrafficView } from '#simulator/trace/views/views.ts';
import type { Size } from '../../browser/use-size';

type Scale = ScaleContinuousNumeric<number, number>;

/** A span of lab time, in µs. */
export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

/** What the plot shows of the traffic, whatever its size. */
export interface PlotData {
  /** The kinds of mark that a lesson leaves out of the legend and the counts. */
  readonly uncounted?: readonly string[];
  readonly range: TimeRange;
  readonly bands: readonly Band[];
  /** In time order. */
  readonly marks: readonly TrafficMark[];
  /** The slices that lack a mark for some request. */
  readonly aggregates: readonly TrafficSlice[];
  readonly backlog: readonly (Backlog & { readonly at: number })[];
}

export interface Band extends PeriodName, TimeRange {
  readonly period: TrafficPeriod;
  /** Where its shading ends. A wipe's period lasts until the next change, but is shaded only until the repair. */
  readonly shadedTo: number;
}

export interface Panel {
  readonly top: number;
  readonly bottom: number;
  readonly y: Scale;
}

/** A plot that is one of several rows. It has one panel, and names its faults inside it. */
export interface RowLayout {
  readonly panel: 'latency' | 'repairs';
  /** Leaves room above the panel for the periods' names and counts instead. */
  readonly hasBandLabels?: boolean;
  /** The data of all rows, which share one vertical scale. */
  readonly all: readonly PlotData[];
}

export interface PlotScene extends PlotData {
  /** Set if only this panel is drawn. */
  readonly only: RowLayout['panel'] | undefined;
  readonly namesFaults: boolean;
  readonly left: number;
  readonly right: number;
  readonly x: Scale;
  readonly latency: Panel;
  /** The top of the latency panel, for the requests that did not succeed. They have no latency to compare. */
  readonly lane: Omit<Panel, 'y'>;
  readonly repairs: Panel;
  readonly countRows: number;
  readonly hasLargeLabels: boolean;
  readonly markSize: number;
}

/** The axis moves in steps, so that the marks stand still and can be selected. */
const AXIS_STEP_US = 15_000_000;
const MIN_SPAN_US = 30_000_000;
/** The room that the current period's label always has. */
const HEADROOM_US = 4_000_000;
/** The share of the axis that stays free after traffic has ended. */
const ENDED_HEADROOM = 0.08;
export const RECENT_US = 120_000_000;

/** Faster responses are drawn at this latency. */
export const MIN_LATENCY_US = 1_000;
const MIN_TOP_LATENCY_US = 1_000_000;
const MIN_BACKLOG = 10;

/** In px at the default text size. */
const MARGIN = {
  left: 48,
  labelRow: 18,
  largeLabelRow: 23,
  narrowLabels: 44,
  between: 22,
  axis: 18,
  inner: 8,
  rowLabels: 16,
  lane: 18,
};
const NARROW_PX = 560;
/** A plot that is narrower, or has more bands, has two rows of counts above each band. */
const ONE_COUNT_ROW_PX = 660;
const ONE_COUNT_ROW_BANDS = 8;
/** A plot of this width names its periods and marks its anomalies large enough for a lecture hall. */
const LARGE_LABELS_PX = 860;
const AGGREGATE_PX = 5;
const HIT_RADIUS_PX = 16;
/** An anomaly is selected in preference to an ordinary mark that is this much nearer. */
const ANOMALY_BONUS_PX = 7;
const REPAIRS_SHARE = 0.28;

/**
 * Returns the axis for at most `spanUs` of traffic. Traffic that has ended fills it. Only an unlimited axis includes the
 * requests that were sent by hand before the traffic.
 */
export function timeRangeOf({ slices, periods }: TrafficView, now: number, spanUs: number): TimeRange {
  const last = periods.at(-1);
  const firstLoad = Number.isFinite(spanUs)
    ? periods.find(({ conditions }) => conditions.load !== undefined)
    : undefined;
  const first = firstLoad?.from ?? Math.min(slices[0]?.from ?? now, periods[0]?.from ?? now);
  const end = last?.conditions.load === undefined ? Math.max(slices.at(-1)?.to ?? now, last?.from ?? now) : now;

  if (last?.conditions.load === undefined && periods.some(({ conditions }) => conditions.load !== undefined)) {
    const to = end + ENDED_HEADROOM * Math.min(spanUs, end - first);
    if (to > first) return { from: Math.max(first, to - spanUs), to };
  }

  const steps = Math.ceil((end + HEADROOM_US - first) / AXIS_STEP_US);
  const to = first + Math.max(MIN_SPAN_US, steps * AXIS_STEP_US);
  return { from: Math.max(first, to - spanUs), to };
}

/** Requests answered before `marksFrom` are aggregated, because the trace no longer has them. */
export function plotDataOf(view: TrafficFacts, range: TimeRange, at: number, marksFrom: number): PlotData {
  const { periods, slices, backlog } = view.traffic;
  const now = Math.min(at, range.to);

  const bands = periods.flatMap((period, i): Band[] => {
    const to = periods[i + 1]?.from ?? now;
    return to < range.from
      ? []
      : [
          {
            ...namePeriod(view, period),
            period,
            from: Math.max(period.from, range.from),
            to,
            shadedTo: Math.min(to, repairedAt(period, slices)),
          },
        ];
  });

  const visible = slices.filter(({ to }) => to > range.from);
  const retained = visible.flatMap(({ marks }) => ((marks[0]?.at ?? 0) >= marksFrom ? marks : []));
  const isComplete = ({ marks, counts }: TrafficSlice) =>
    offeredIn(counts) === 0 || (marks.length >= offeredIn(counts) && (marks[0]?.at ?? 0) >= marksFrom);

  const before = slices.findLast(({ to }) => to <= range.from);
  return {
    range,
    bands,
    marks: retained.filter((mark) => mark.at >= range.from),
    aggregates: visible.filter((slice) => !isComplete(slice)),
    backlog: [
      ...(before ? [{ ...before.backlog, at: range.from }] : []),
      ...visible.map((slice) => ({ ...slice.backlog, at: Math.min(now, (slice.from + slice.to) / 2) })),
      { ...backlog, at: now },
    ],
  };
}

/** Returns when the replicas agreed again after a period's wipe. Infinite if they have not, or if a fault lasts. */
function repairedAt({ from, wiped, conditions }: TrafficPeriod, slices: readonly TrafficSlice[]): number {
  const isOver = wiped.length > 0 && !hasFault(conditions);
  const repaired = isOver ? slices.find(({ to, backlog }) => to > from && backlog.differing === 0) : undefined;
  return repaired?.to ?? Number.POSITIVE_INFINITY;
}

/** The vertical scales also fit `twin`, which can take the place of `data`. */
export function layoutPlot(
  data: PlotData,
  { width, height }: Size,
  scale: number,
  row?: RowLayout,
  twin?: PlotData,
): PlotScene {
  const { range } = data;
  const isNarrow = width < NARROW_PX * scale;
  const left = MARGIN.left * scale;
  const right = width - 1;
  const x = scaleLinear([range.from, range.to], [left, right]).clamp(true);
  const aggregates = mergeSlices(
    data.aggregates,
    sliceWidthFor(range.to - range.from, Math.max(1, (right - left) / AGGREGATE_PX)),
  );

  const countRows = width < ONE_COUNT_ROW_PX * scale || data.bands.length > ONE_COUNT_ROW_BANDS ? 2 : 1;
  const hasLargeLabels = width >= LARGE_LABELS_PX * scale;
  const labelRow = hasLargeLabels ? MARGIN.largeLabelRow : MARGIN.labelRow;
  const labelsHeight = (isNarrow ? MARGIN.narrowLabels : (1 + countRows) * labelRow) * scale;
  const namesFaults = row !== undefined && !row.hasBandLabels;
  const top = namesFaults ? 1 : labelsHeight;
  const bottom = height - MARGIN.axis * scale;
  const repairsTop = row ? top : Math.round(bottom - REPAIRS_SHARE * (bottom - top - MARGIN.between * scale));
  const latencyBottom = row ? bottom : repairsTop - MARGIN.between * scale;
  const headroom = namesFaults ? MARGIN.rowLabels * scale : 0;

  const lane = { top: top + headroom, bottom: top + headroom + MARGIN.lane * scale };

  const scaled = row?.all ?? [{ ...data, aggregates }, ...(twin ? [twin] : [])];
  const latencyY = scaleLog(
    [MIN_LATENCY_US, Math.max(MIN_TOP_LATENCY_US, ...scaled.map(slowestUsOf))],
    [latencyBottom - MARGIN.inner, lane.bottom + MARGIN.inner],
  ).clamp(true);
  const repairsY = scaleLinear(
    [0, Math.max(MIN_BACKLOG, ...scaled.map(peakBacklogOf))],
    [bottom - 2, repairsTop + 4 + headroom],
  ).nice(3);

  return {
    ...data,
    ...(row?.panel === 'repairs' ? { marks: [], aggregates: [] } : { aggregates }),
    only: row?.panel,
    namesFaults,
    left,
    right,
    x,
    latency: { top, bottom: latencyBottom, y: latencyY },
    lane,
    repairs: { top: repairsTop, bottom, y: repairsY },
    countRows,
    hasLargeLabels,
    markSize: (isNarrow || namesFaults ? 0.75 : 1) * scale,
  };
}

const slowestUsOf = ({ marks, aggregates }: PlotData): number =>
  Math.max(
    max(marks, (mark) => (isUnserved(mark) ? 0 : mark.latencyUs)) ?? 0,
    max(aggregates, ({ latencies }) => quantileUs(latencies, 0.99)) ?? 0,
  );

const peakBacklogOf = ({ backlog }: PlotData): number =>
  max(backlog, ({ hints, differing = 0 }) => Math.max(hints, differing)) ?? 0;

export const positionOf = ({ x, latency, lane }: PlotScene, mark: TrafficMark) => ({
  x: x(mark.at),
  y: isUnserved(mark) ? (lane.top + lane.bottom) / 2 : latency.y(mark.latencyUs),
});

/** Returns the mark that a click at this point selects. */
export function markNear(scene: PlotScene, point: { readonly x: number; readonly y: number }): TrafficMark | undefined {
  const distanceTo = (mark: TrafficMark) => {
    const { x, y } = positionOf(scene, mark);
    return Math.hypot(x - point.x, y - point.y);
  };

  const near = scene.marks.filter((mark) => distanceTo(mark) <= HIT_RADIUS_PX);
  return least(near, (mark) => distanceTo(mark) - (kindOfMark(mark) === 'ok' ? 0 : ANOMALY_BONUS_PX));
}
