// Draws the timeline back to front: lanes and gossip, other messages, highlights, then labels.

import { getOrInsert } from '../../../base/collections';
import type { Arrow, Span } from '../../../trace/log/timeline-tracks';
import type { Beat } from '../../../trace/story/beat';
import { truncateEnd } from '../../format/truncate';
import { type Layer, strokeSegments } from '../common/canvas';
import { drawLostMarks, drawShape, MESSAGE_STYLES, messageColour, type Shape } from '../common/message-styles';
import type { ResolvedTheme } from '../common/use-theme';
import { cutText } from './cut-intervals';
import { type Burst, burstText } from './message-bursts';
import { AXIS, countHiddenLanes, FAULTS, laneY, lowestLaneY, type TimelineLayout } from './timeline-layout';
import { type TimeWindow, ticksOf, xAtTime } from './timeline-scale';
import type { DrawnArrow, TimelineScene } from './timeline-scene';

export interface TimelineDrawOptions extends BurstDrawOptions {
  /** While viewing history, everything after this time is dimmed. */
  readonly dimAfter: number | undefined;
  /** The time of the oldest event still in the trace. */
  readonly beginsAt: number;
  readonly selectedMessage: string | undefined;
  /** If set, messages of other requests are faded. */
  readonly selectedRequest: string | undefined;
  readonly hovered: Arrow | Span | undefined;
  readonly beats: readonly Beat[];
}

type Context = CanvasRenderingContext2D;

const OVERLAP_TOLERANCE_PX = 1.5;

/** Adds a layer to the canvas, either by drawing it or by copying a cached image. */
export type CompositeLayer = (name: 'ground' | 'messages', layer: Layer, alpha: number) => void;

/** Pass `composite` to cache the 'ground' and 'messages' layers, which can contain thousands of lines. */
export function drawTimeline(
  context: Context,
  scene: TimelineScene,
  options: TimelineDrawOptions,
  composite: CompositeLayer = (_, layer, alpha) => layer(context, alpha),
): void {
  const isSelected = ({ arrow }: DrawnArrow) => arrow.id === options.selectedMessage;
  const isOfSelectedRequest = ({ arrow }: DrawnArrow) =>
    options.selectedRequest !== undefined && arrow.request === options.selectedRequest;
  clipToLaneArea(context, options);
  composite('ground', (on) => drawBackground(on, scene, options), 1);
  composite(
    'messages',
    (on, alpha) => drawMessages(on, scene, options, alpha),
    options.selectedRequest === undefined ? 1 : 0.3,
  );
  for (const drawn of scene.arrows) if (isOfSelectedRequest(drawn)) drawMessageArrow(context, drawn, options);
  for (const drawn of scene.arrows)
    if (isSelected(drawn) || drawn.arrow === options.hovered) drawMessageArrow(context, drawn, options, true);
  for (const drawn of scene.spans)
    if (drawn.item.request === options.selectedRequest || drawn.item === options.hovered)
      drawRequestBar(context, drawn, options, true);
  drawCuts(context, scene, options);
  labelBursts(context, scene.bursts, options);
  drawReloads(context, scene, options);
  markBeats(context, options);
  shadeDiscardedHistory(context, options);
  dimAfterPlayhead(context, options);
  context.restore();
  drawTicks(context, options);
  drawLaneLabels(context, options);
}

/** Marks each beat with a triangle above the lanes. */
function markBeats(context: Context, { beats, window, layout, theme }: TimelineDrawOptions): void {
  const colours = { neutral: theme.accent, failure: theme.bad, waiting: theme.warn, success: theme.ok };
  for (const { at, tone } of beats) {
    if (at < window.from || at > window.to) continue;
    const x = xAtTime(at, window, layout.plot);
    context.fillStyle = colours[tone];
    context.beginPath();
    context.moveTo(x - 3.5, 2);
    context.lineTo(x + 3.5, 2);
    context.lineTo(x, 9);
    context.fill();
  }
}

function drawBackground(context: Context, scene: TimelineScene, options: TimelineDrawOptions): void {
  drawLanes(context, options);
  const gossip = scene.arrows.filter(({ muted }) => muted);
  drawGossip(context, dedupeArrows(gossip, 0.5), options);
  drawDowntimes(context, scene, options);
  drawBursts(context, scene.bursts, options);
  for (const drawn of [...scene.joined, ...scene.spans]) drawRequestBar(context, drawn, options, false);
}

function drawMessages(context: Context, scene: TimelineScene, options: TimelineDrawOptions, alpha: number): void {
  const lostAt: { readonly x: number; readonly y: number }[] = [];
  const messages = scene.arrows.filter(({ muted }) => !muted);
  for (const drawn of dedupeArrows(messages, OVERLAP_TOLERANCE_PX)) {
    drawArrowShaft(context, drawn, options, { alpha });
    if (isLost(drawn)) lostAt.push({ x: drawn.x2, y: drawn.y2 });
    else drawArrowhead(context, drawn, options);
  }
  drawLostMarks(context, lostAt, 3, options.theme.bad, options.theme.bg);
  context.globalAlpha = 1;
}

/** The caller must call `context.restore()`. */
function clipToLaneArea(context: Context, { layout }: TimelineDrawOptions): void {
  context.save();
  context.beginPath();
  context.rect(layout.plot.left - 4, 0, layout.width - layout.plot.left + 4, layout.height - AXIS);
  context.clip();
}

function drawLanes(context: Context, { layout, scroll, theme }: TimelineDrawOptions): void {
  context.strokeStyle = theme.line;
  context.lineWidth = 1;
  const ys = layout.names.flatMap((name) =>
    name === FAULTS ? [] : Math.round(laneY(layout, name, scroll) ?? 0) + 0.5,
  );
  const lanes = ys.map((y) => ({ x1: layout.plot.left, y1: y, x2: layout.plot.right, y2: y }));
  strokeSegments(context, lanes);
}

/** Batches gossip into two paths, delivered and lost, because there can be thousands of messages. */
function drawGossip(context: Context, arrows: readonly DrawnArrow[], { theme }: TimelineDrawOptions): void {
  const arrived = arrows.filter(({ arrow }) => arrow.lost === undefined);
  const lost = arrows.filter(({ arrow }) => arrow.lost !== undefined);
  context.lineWidth = 1;
  for (const [some, colour, alpha] of [
    [arrived, theme.lineStrong, 0.45],
    [lost, theme.bad, 0.3],
  ] as const) {
    context.strokeStyle = colour;
    context.globalAlpha = alpha;
    strokeSegments(context, some);
  }
  const ends = lost.flatMap(({ flying, x2, y2 }) => (flying ? [] : [{ x: x2, y: y2 }]));
  drawLostMarks(context, ends, 2, theme.bad, theme.bg);
  context.globalAlpha = 1;
}

function drawDowntimes(context: Context, { downtimes }: TimelineScene, { theme }: TimelineDrawOptions): void {
  context.lineWidth = 2.5;
  context.lineCap = 'butt';
  for (const { item, x1, x2, y } of downtimes) {
    const isLive = item.why === 'full' || item.why === 'rebuilding' || item.why === 'paused';
    context.setLineDash(isLive ? [9, 3] : [2.5, 3.5]);
    context.strokeStyle = item.why === 'left' ? theme.lineStrong : isLive ? theme.warn : theme.bad;
    strokeSegments(context, [{ x1, y1: y, x2, y2: y }]);
  }
  context.setLineDash([]);
}

function drawCuts(context: Context, { cuts }: TimelineScene, { theme, layout, scroll }: TimelineDrawOptions): void {
  const middle = laneY(layout, FAULTS, scroll);
  if (middle === undefined) return;
  context.fillStyle = theme.bg;
  context.fillRect(0, middle - layout.laneHeight / 2, layout.width, layout.laneHeight);
  const size = 12 * theme.scale;
  context.font = `500 ${size}px ${theme.sans}`;
  context.textBaseline = 'middle';
  context.textAlign = 'left';
  for (const { item, x1, x2, y } of cuts) {
    context.fillStyle = theme.bad;
    context.globalAlpha = 0.16;
    context.fillRect(x1, y - layout.laneHeight * 0.38, Math.max(2, x2 - x1), layout.laneHeight * 0.76);
    context.globalAlpha = 1;
    context.fillRect(x1, y - layout.laneHeight * 0.38, 1.5, layout.laneHeight * 0.76);
    const text = cutText(item.links);
    if (context.measureText(text).width + 12 < x2 - x1) context.fillText(text, x1 + 6, y + 0.5);
  }
}

const RELOADED = 'page reloaded';

function drawReloads(context: Context, { reloads }: TimelineScene, { theme, layout }: TimelineDrawOptions): void {
  if (reloads.length === 0) return; // avoid setting the font, which forces a style recalculation
  const size = 12 * theme.scale;
  context.font = `500 ${size}px ${theme.sans}`;
  context.textBaseline = 'top';
  context.textAlign = 'left';
  const width = context.measureText(RELOADED).width + 10;
  for (const x of reloads) {
    context.fillStyle = theme.ink2;
    context.fillRect(Math.round(x), 0, 1.5, layout.height);
    if (x + width > layout.plot.right) continue;
    context.fillStyle = theme.bg;
    context.fillRect(x + 2, 0, width, size + 4);
    context.fillStyle = theme.ink2;
    context.fillText(RELOADED, x + 6, 2);
  }
}

const OUTCOME_COLOURS = { ok: 'ok', failed: 'bad', unknown: 'warn', running: 'accent' } as const;

function drawRequestBar(
  context: Context,
  { item, x1, x2, y }: TimelineScene['spans'][number],
  { theme }: TimelineDrawOptions,
  emphasised: boolean,
): void {
  const height = emphasised ? 6 : 4;
  context.fillStyle = theme[OUTCOME_COLOURS[item.outcome]];
  context.globalAlpha = emphasised ? 1 : 0.85;
  context.beginPath();
  context.roundRect(x1, y - height / 2, Math.max(3, x2 - x1), height, 2);
  context.fill();
  context.globalAlpha = 1;
}

const isLost = ({ arrow, flying }: DrawnArrow): boolean => arrow.lost !== undefined && !flying;

const colourOf = ({ arrow, muted }: DrawnArrow, { theme }: TimelineDrawOptions): string =>
  muted ? theme.ink2 : messageColour(arrow.type, theme);

function drawMessageArrow(context: Context, drawn: DrawnArrow, options: TimelineDrawOptions, emphasised = false): void {
  drawArrowShaft(context, drawn, options, { emphasised });
  if (isLost(drawn)) drawLostMarks(context, [{ x: drawn.x2, y: drawn.y2 }], 3, options.theme.bad, options.theme.bg);
  else drawArrowhead(context, drawn, options);
}

function drawArrowShaft(
  context: Context,
  drawn: DrawnArrow,
  options: TimelineDrawOptions,
  { emphasised = false, alpha = 1 },
): void {
  context.lineCap = 'round';
  if (emphasised) strokeLine(context, drawn, options.theme.accent, 6, 0.3);
  if (isLost(drawn)) context.setLineDash([4, 3]);
  strokeLine(context, drawn, colourOf(drawn, options), emphasised ? 2.2 : 1.5, alpha);
  context.setLineDash([]);
}

function drawArrowhead(context: Context, drawn: DrawnArrow, options: TimelineDrawOptions): void {
  const { shape } = MESSAGE_STYLES[drawn.arrow.type];
  const colour = colourOf(drawn, options);
  const drawHeadShape = (as: Shape, radius: number) =>
    drawShape(context, as, drawn.x2, drawn.y2, radius, colour, options.theme.bg);
  if (drawn.flying) drawHeadShape(shape, 3);
  else if (shape === 'check') drawHeadShape('dot', 4.5);
  else drawHeadShape(shape, shape === 'question' || shape === 'reply' ? 4 : 3);
}

function strokeLine(context: Context, line: DrawnArrow, colour: string, width: number, alpha: number): void {
  context.globalAlpha = alpha;
  context.strokeStyle = colour;
  context.lineWidth = width;
  strokeSegments(context, [line]);
}

const NOT_KEPT = 'not retained';

/** Shades the time before the retained trace, so that it is not mistaken for inactivity. */
function shadeDiscardedHistory(context: Context, { beginsAt, window, layout, theme }: TimelineDrawOptions): void {
  const { left, right } = layout.plot;
  const x = Math.min(right, xAtTime(beginsAt, window, layout.plot));
  if (beginsAt <= 0 || x <= left) return;
  context.fillStyle = theme.line;
  context.fillRect(left - 4, 0, x - left + 4, layout.height);
  context.font = `500 ${12 * theme.scale}px ${theme.sans}`;
  if (context.measureText(NOT_KEPT).width + 12 > x - left) return;
  context.textBaseline = 'top';
  context.textAlign = 'right';
  context.fillStyle = theme.ink2;
  context.fillText(NOT_KEPT, x - 6, 4);
}

function dimAfterPlayhead(context: Context, { dimAfter, window, layout, theme }: TimelineDrawOptions): void {
  if (dimAfter === undefined || dimAfter >= window.to) return;
  const x = Math.max(layout.plot.left, xAtTime(dimAfter, window, layout.plot));
  context.fillStyle = theme.bg;
  context.globalAlpha = 0.62;
  context.fillRect(x, 0, layout.width - x, layout.height);
  context.globalAlpha = 1;
}

/** Drops arrows within `tolerancePx` of an earlier arrow of the same style. A zoomed-out timeline has thousands. */
export function dedupeArrows(arrows: readonly DrawnArrow[], tolerancePx: number): readonly DrawnArrow[] {
  const last = new Map<string, Map<number, DrawnArrow>>();
  return arrows.filter((drawn) => {
    const { arrow, x1, x2, y1, y2, flying } = drawn;
    const styleKey = `${MESSAGE_STYLES[arrow.type].shape}${flying ? ' flies' : ''}${arrow.lost === undefined ? '' : ' lost'}`;
    const lanes = getOrInsert(last, styleKey, () => new Map());
    const lane = Math.round(y1) * 65_536 + Math.round(y2);
    const before = lanes.get(lane);
    if (before !== undefined && Math.abs(before.x1 - x1) < tolerancePx && Math.abs(before.x2 - x2) < tolerancePx)
      return false;
    lanes.set(lane, drawn);
    return true;
  });
}

function drawTicks(context: Context, { layout, window, scroll, theme }: TimelineDrawOptions): void {
  const top = layout.axisY - AXIS / 2;
  context.fillStyle = theme.bg;
  context.fillRect(0, top, layout.width, layout.height);
  context.fillStyle = theme.ink2;
  context.strokeStyle = theme.lineStrong;
  context.lineWidth = 1;
  context.font = `${12 * theme.scale}px ${theme.sans}`;
  context.textBaseline = 'middle';
  context.textAlign = 'center';
  const { above, below } = countHiddenLanes(layout, scroll);
  const corner = above + below > 0 ? 10 : -14; // leave space for the button that scrolls the lanes
  for (const { at, text } of ticksOf(window, layout.plot, 96 * theme.scale)) {
    const x = Math.round(xAtTime(at, window, layout.plot)) + 0.5;
    const half = context.measureText(text).width / 2;
    strokeSegments(context, [{ x1: x, y1: top, x2: x, y2: top + 3 }]);
    if (x - half > layout.plot.left + corner && x + half < layout.width) context.fillText(text, x, layout.axisY + 2);
  }
}

function drawLaneLabels(context: Context, { layout, scroll, theme }: TimelineDrawOptions): void {
  context.fillStyle = theme.bg;
  context.fillRect(0, 0, layout.plot.left - 4, layout.axisY - AXIS / 2);
  context.textBaseline = 'middle';
  context.textAlign = 'left';
  const lowest = lowestLaneY(layout, scroll);
  for (const name of layout.names) {
    const y = laneY(layout, name, scroll) ?? 0;
    const faults = name === FAULTS;
    if (y < 0 || (!faults && y > lowest)) continue;
    context.font = `${faults ? 500 : 650} ${layout.labelSize}px ${theme.sans}`;
    context.fillStyle = faults ? theme.ink2 : theme.ink;
    context.fillText(truncateEnd(name, 10), 15, y);
  }
}

interface BurstDrawOptions {
  readonly layout: TimelineLayout;
  readonly window: TimeWindow;
  readonly scroll: number;
  readonly theme: ResolvedTheme;
}

/** The histogram's baseline and maximum height, as fractions of the lane height. Request bars go above it. */
const BASELINE = 0.48;
const MAX_HEIGHT = 0.62;
/** Sent messages are translucent, so that lost ones stand out even if the node's colour is red. */
const SENT_ALPHA = 0.8;

function drawBursts(context: CanvasRenderingContext2D, bursts: readonly Burst[], options: BurstDrawOptions): void {
  const { layout, window, scroll, theme } = options;
  const peak = bursts.flatMap(({ columns }) => columns).reduce((max, { sent }) => Math.max(max, sent), 1);
  const heightOf = (count: number): number => Math.ceil((count / peak) * MAX_HEIGHT * layout.laneHeight);
  for (const burst of bursts) {
    for (const { node, from, sent, lost } of burst.columns) {
      const y = laneY(layout, node, scroll);
      if (y === undefined || y < 0 || y > layout.height) continue;
      const x = Math.round(xAtTime(from, window, layout.plot));
      const width = Math.round(xAtTime(from + burst.columnUs, window, layout.plot)) - x - 1;
      const foot = Math.round(y + BASELINE * layout.laneHeight);
      context.globalAlpha = SENT_ALPHA;
      context.fillStyle = theme.accent;
      context.fillRect(x, foot - heightOf(sent), width, heightOf(sent));
      if (lost === 0) continue;
      context.globalAlpha = 1;
      context.fillStyle = theme.bad;
      context.fillRect(x, foot - heightOf(lost), width, heightOf(lost));
    }
  }
  context.globalAlpha = 1;
}

/** Labels each burst above the lanes, if the text fits before the next burst. */
function labelBursts(
  context: CanvasRenderingContext2D,
  bursts: readonly Burst[],
  { layout, window, theme }: BurstDrawOptions,
): void {
  const size = 12 * theme.scale;
  for (const [i, burst] of bursts.entries()) {
    context.font = `500 ${size}px ${theme.sans}`;
    const x = Math.max(layout.plot.left, xAtTime(burst.from, window, layout.plot));
    const room = xAtTime(bursts[i + 1]?.from ?? window.to, window, layout.plot) - x;
    const wordings = [
      `${burstText(burst)} · bars count messages sent per node · zoom in for details`,
      burstText(burst),
    ];
    const text = wordings.find((one) => context.measureText(one).width + 8 < room);
    if (text === undefined) continue;
    context.fillStyle = theme.bg;
    context.fillRect(x, 0, context.measureText(text).width + 4, size + 1);
    context.textBaseline = 'top';
    context.textAlign = 'left';
    context.fillStyle = theme.ink2;
    context.fillText(text, x, 1);
  }
}
