// Draws the traffic plot on a canvas.

import { curveStepAfter, group, line } from 'd3';
import { quantileUs } from '#base/latency-histogram.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { instantText } from '#simulator/trace/text/units.ts';
import { kindOfMark, offeredIn } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficSlice } from '#simulator/trace/views/views.ts';
import { durationText } from '../../format/numbers';
import type { ResolvedTheme } from '../common/use-theme';
import { drawMark, MARK_KINDS, markColour } from './mark-styles';
import { MIN_LATENCY_US, type PlotScene, positionOf } from './plot-scene';

type Context = CanvasRenderingContext2D;

const DETECTED = 'detected';
const FONT_PX = 12;
const TIME_TICK_PX = 90;
const MIN_BAND_PX = 2;
/** An aggregate in which every request is an anomaly fills this share of the panel's height. */
const ANOMALY_BAR_SHARE = 0.3;
/** An ordinary hand-made request would vanish among the generated ones, so it is drawn this many times larger. */
const HAND_MADE_SIZE = 2.4;
/** In a large plot, anomalies are enlarged too, unless so many of one kind would merge into a block. */
const ANOMALY_SIZE = { lost: 1.3, other: 1.7 };
const MAX_ENLARGED_MARKS = 150;

export function drawPlot(context: Context, scene: PlotScene, theme: ResolvedTheme): void {
  context.font = `${FONT_PX * theme.scale}px ${theme.sans}`;
  context.textBaseline = 'middle';

  drawPanels(context, scene, theme);
  drawAxes(context, scene, theme);
  if (scene.only !== 'repairs') drawLane(context, scene, theme);
  if (scene.namesFaults) drawFaultNames(context, scene, theme);
  else drawDetections(context, scene, theme);
  if (scene.only !== 'latency') drawBacklog(context, scene, theme);
  for (const slice of scene.aggregates) drawAggregate(context, scene, slice, theme);

  const byKind = group(scene.marks, kindOfMark);
  for (const kind of MARK_KINDS) {
    const marks = byKind.get(kind) ?? [];
    const isEnlarged =
      kind !== 'ok' && scene.hasLargeLabels && !scene.namesFaults && marks.length <= MAX_ENLARGED_MARKS;
    for (const mark of marks) {
      const usual = isEnlarged ? ANOMALY_SIZE[kind === 'lost' ? 'lost' : 'other'] : 1;
      const emphasis = kind === 'ok' && !isLoadRequest(mark.request) ? HAND_MADE_SIZE : usual;
      drawMark(context, kind, positionOf(scene, mark), scene.markSize * emphasis, theme);
    }
  }
}

function drawPanels(
  context: Context,
  { left, right, x, bands, latency, repairs, namesFaults }: PlotScene,
  theme: ResolvedTheme,
): void {
  for (const { top, bottom } of [latency, repairs]) {
    const height = bottom - top;
    context.fillStyle = theme.line;
    context.fillRect(left - 1, top - 1, right - left + 2, height + 2);
    context.fillStyle = theme.bg;
    context.fillRect(left, top, right - left, height);

    for (const { kind, from, shadedTo } of bands) {
      if (kind === 'healthy' && namesFaults) continue;

      const start = Math.round(x(from));
      context.fillStyle = kind === 'fault' ? theme.badSoft : theme.accentSoft;
      if (kind !== 'healthy') context.fillRect(start, top, Math.max(MIN_BAND_PX, x(shadedTo) - start), height);
      context.fillStyle = kind === 'ring' ? theme.accent : theme.lineStrong;
      context.fillRect(start, top, 1, height);
    }
  }
}

function drawAxes(
  context: Context,
  { left, right, x, latency, repairs, only, namesFaults }: PlotScene,
  theme: ResolvedTheme,
): void {
  const labelX = left - 6;
  context.textAlign = 'right';
  context.fillStyle = theme.ink2;

  const topUs = only === 'repairs' ? 0 : (latency.y.domain()[1] ?? 0);
  const isCrowded = latency.y(MIN_LATENCY_US) - latency.y(10 * MIN_LATENCY_US) < FONT_PX * theme.scale;
  for (let us = MIN_LATENCY_US; us <= topUs; us *= 10) {
    const y = Math.round(latency.y(us));
    context.fillStyle = theme.line;
    context.fillRect(left, y, right - left, 1);
    if (isCrowded && Math.round(Math.log10(us)) % 2 === 1) continue;

    context.fillStyle = theme.ink2;
    context.fillText(`${us === MIN_LATENCY_US ? '≤' : ''}${durationText(us / 1000)}`, labelX, y);
  }
  context.fillStyle = theme.ink2;
  if (!namesFaults) context.fillText('latency', labelX, latency.top - FONT_PX * theme.scale);
  if (only !== 'latency')
    for (const count of repairs.y.domain()) context.fillText(String(count), labelX, repairs.y(count));

  for (const us of x.ticks((right - left) / (TIME_TICK_PX * theme.scale))) {
    const text = instantText(`${us / 1e6}`);
    context.textAlign = x(us) + context.measureText(text).width / 2 > right ? 'right' : 'center';
    context.fillText(text, x(us), repairs.bottom + FONT_PX * theme.scale);
  }
}

function drawLane(context: Context, { left, right, lane }: PlotScene, theme: ResolvedTheme): void {
  context.fillStyle = theme.lineStrong;
  context.fillRect(left, Math.round(lane.bottom), right - left, 1);

  context.textAlign = 'right';
  context.fillStyle = theme.bad;
  context.fillText('not ok', left - 6, (lane.top + lane.bottom) / 2);
}

function drawFaultNames(context: Context, { bands, x, right, latency }: PlotScene, theme: ResolvedTheme): void {
  const named = bands.filter(({ kind }) => kind !== 'healthy');
  context.textAlign = 'left';

  for (const [i, { kind, label, shortLabels, from }] of named.entries()) {
    const next = named[i + 1];
    const room = (next === undefined ? right : x(next.from)) - x(from) - 6;
    const text = [label, ...shortLabels].find((each) => context.measureText(each).width <= room);
    context.fillStyle = kind === 'fault' ? theme.bad : theme.accent;
    if (text !== undefined) context.fillText(text, x(from) + 4, latency.top + 0.8 * FONT_PX * theme.scale);
  }
}

/** Shows when gossip noticed a fault, because from then on coordinators skip the node instead of waiting for it. */
function drawDetections(context: Context, { bands, x, right, latency, lane }: PlotScene, theme: ResolvedTheme): void {
  context.textAlign = 'left';
  context.fillStyle = theme.ink2;
  context.strokeStyle = theme.ink2;
  context.lineWidth = 1;

  for (const [i, { period, from, to }] of bands.entries()) {
    const { markedDown } = period;
    if (!markedDown?.isDetection || markedDown.at < from) continue;

    const at = Math.round(x(markedDown.at)) + 0.5;
    const room = (i === bands.length - 1 ? right : x(to)) - at - 6;
    if (context.measureText(DETECTED).width > room) continue;

    context.fillText(DETECTED, at + 4, lane.bottom + 1.6 * FONT_PX * theme.scale);
    context.setLineDash([4, 4]);
    context.beginPath();
    context.moveTo(at, lane.bottom);
    context.lineTo(at, latency.bottom);
    context.stroke();
    context.setLineDash([]);
  }
}

/** The two lines often coincide, so the second is dashed. */
function drawBacklog(context: Context, { backlog, x, repairs }: PlotScene, theme: ResolvedTheme): void {
  for (const series of ['hints', 'differing'] as const) {
    const path = line<PlotScene['backlog'][number]>()
      .defined((point) => point[series] !== undefined)
      .x(({ at }) => x(at))
      .y((point) => repairs.y(point[series] ?? 0))
      .curve(curveStepAfter)
      .context(context);

    context.strokeStyle = series === 'hints' ? theme.warn : theme.accent;
    context.lineWidth = 2 * theme.scale;
    context.setLineDash(series === 'hints' ? [] : [4, 3]);
    context.beginPath();
    path(backlog);
    context.stroke();
  }
  context.setLineDash([]);
}

/** A grey bar from the median to the 99th percentile, above a stack with each anomaly's share. Failures fill the lane. */
function drawAggregate(
  context: Context,
  { x, latency, lane, markSize }: PlotScene,
  slice: TrafficSlice,
  theme: ResolvedTheme,
): void {
  const { counts, latencies } = slice;
  const left = x(slice.from);
  const width = Math.max(1, x(slice.to) - left - 1);

  const median = quantileUs(latencies, 0.5);
  if (median !== undefined) {
    const top = latency.y(quantileUs(latencies, 0.99) ?? median);
    context.fillStyle = theme.lineStrong;
    context.fillRect(left, top, width, latency.y(median) - top);
    context.fillStyle = theme.ink2;
    context.fillRect(left, latency.y(median) - 1, width, 2);
  }

  const unserved = counts.failed + counts.unanswered;
  if (unserved > 0) {
    const height = Math.max(2, ((lane.bottom - lane.top) * unserved) / offeredIn(counts));
    context.fillStyle = markColour('failed', theme);
    context.fillRect(left, lane.bottom - height, width, height);
  }

  let base = latency.bottom;
  for (const kind of ['stale', 'siblings'] as const) {
    if (counts[kind] === 0) continue;
    const height = Math.max(2, (ANOMALY_BAR_SHARE * (latency.bottom - latency.top) * counts[kind]) / counts.requests);
    base -= height;
    context.fillStyle = markColour(kind, theme);
    context.fillRect(left, base, width, height);
  }
  if (counts.lost > 0) drawMark(context, 'lost', { x: left + width / 2, y: base - 8 * markSize }, markSize, theme);
}
