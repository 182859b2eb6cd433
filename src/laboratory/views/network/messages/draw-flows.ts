// Draws flows on the message canvas: an arrow along the link, and a label that keeps clear of the cards and other labels.
import { drawLostMarks } from '../../common/message-styles';
import type { ResolvedTheme } from '../../common/use-theme';
import { type Box, boxAround, centreOf, distanceToBox, labelPlacer } from '../../picture/geometry/label-placement';
import { endsOf, gapCrossing, linkSegment, type MessagePaths, pointOnPath } from '../../picture/geometry/message-paths';
import { interpolatePoint, type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { type FlowLabel, flowLabels } from './flow-labels';
import type { Flow } from './flows';

export interface FlowCanvas {
  readonly context: CanvasRenderingContext2D;
  readonly theme: ResolvedTheme;
  /** The font size of values. */
  readonly fontPx: number;
  readonly paths: MessagePaths;
  /** Labels stay inside `bounds`, and off the nodes and the `fixed` boxes. */
  readonly bounds: Box;
  readonly fixed: readonly Box[];
  /** The id of the selected or hovered message. */
  readonly marked: string | undefined;
  /** On a slide nothing moves, so only the arrow shows a message's direction. */
  readonly isOnSlide: boolean;
}

/** Lines have their default width beside values of this font size. */
const BASE_FONT_PX = 15;
const CLEARANCE_PX = 4;
const MAX_COVERED_SHARE = 0.4;
const offsets = (count: number, step: number): number[] =>
  Array.from({ length: 2 * count + 1 }, (_, i) => step * (i - count));
/** Where a label goes if its place is taken, nearest first. It prefers its right-hand side, and so keeps to it. */
const DETOURS = offsets(8, 8)
  .flatMap((along) => offsets(16, 5).map((across) => ({ along, across })))
  .sort((a, b) => Math.hypot(1.5 * a.along, a.across - 2) - Math.hypot(1.5 * b.along, b.across - 2));

function* detoursFrom(at: Point, angle: number, scale: number, { width, height }: FlowLabel): Iterable<Box> {
  for (const { along, across } of DETOURS)
    yield boxAround(
      pointAtAngle(pointAtAngle(at, along * scale, angle + TURN / 4), -across * scale, angle),
      width,
      height,
    );
}

/** A lost message never crosses a partition, so its label must not either. */
function* onSideOf(sender: Point, { gaps }: MessagePaths, boxes: Iterable<Box>): Iterable<Box> {
  for (const box of boxes) if (gapCrossing({ a: sender, b: centreOf(box) }, gaps) === undefined) yield box;
}

/** The places along an arrow, up to its head, that a label on a slide leaves free. */
const HEAD_HALF = [0.5, 0.6, 0.7, 0.8, 0.9, 1];

function* clearOfHead(a: Point, b: Point, boxes: Iterable<Box>): Iterable<Box> {
  const points = HEAD_HALF.map((along) => interpolatePoint(a, b, along));
  for (const box of boxes) if (points.every((point) => distanceToBox(box, point) > CLEARANCE_PX)) yield box;
}

/** A label without room takes a smaller form, and is left out if none fits. */
export function drawFlows(canvas: FlowCanvas, flows: readonly Flow[]): void {
  const { context, paths, fixed, bounds, marked } = canvas;
  const scale = canvas.fontPx / BASE_FONT_PX;
  const crosses = flows.flatMap(({ from, to, lostAt }) => {
    const cross = lostAt === undefined ? undefined : pointOnPath(paths, from, to, lostAt);
    return cross === undefined ? [] : boxAround(cross, 14 * scale, 14 * scale);
  });
  const place = labelPlacer(bounds, [...fixed, ...paths.boxes.values(), ...crosses]);
  const placed: { readonly flow: Flow; readonly label: FlowLabel; readonly box: Box }[] = [];

  context.globalAlpha = 1;
  // A value has the first choice of place.
  for (const flow of flows.toSorted((a, b) => b.chips.length - a.chips.length)) {
    const [a, b] = [0, 1].map((along) => pointOnPath(paths, flow.from, flow.to, along));
    if (a === undefined || b === undefined) continue;

    const angle = Math.atan2(b.y - a.y, b.x - a.x);
    drawArrow(canvas, flow, a, b, angle);

    for (const label of flowLabels(canvas, flow)) {
      if (flow.isKept && flow.hasArrived && hidesArrow(label, a, b)) continue;

      const at = placeOnLink(paths, flow, label) ?? interpolatePoint(a, b, 0.5);
      const detours = detoursFrom(at, angle, scale, label);
      const unlost = canvas.isOnSlide ? clearOfHead(a, b, detours) : detours;
      const box = place(flow.lostAt === undefined ? unlost : onSideOf(a, paths, detours));
      if (box === undefined) continue;

      placed.push({ flow, label, box });
      // A line joins a displaced label to its place on the link.
      context.strokeStyle = canvas.theme[flow.tone];
      if (distanceToBox(box, at) > 2 * CLEARANCE_PX) strokeThrough(context, 1, [at, centreOf(box)]);
      break;
    }
  }

  for (const { flow, label, box } of placed) {
    label.draw(box, marked !== undefined && flow.message?.id === marked);
    if (flow.message !== undefined && !flow.hasArrived) paths.drawn.set(flow.message.id, { flight: flow.message, box });
  }
}

/** A label that has arrived no longer moves, so it must leave enough of its arrow to show the direction. */
function hidesArrow({ width, height }: FlowLabel, a: Point, b: Point): boolean {
  const covered = Math.min(width / Math.abs(b.x - a.x), height / Math.abs(b.y - a.y));
  return covered > MAX_COVERED_SHARE;
}

/** A label travels from just outside its sender to just outside its receiver. Undefined if it does not fit between them. */
function placeOnLink(paths: MessagePaths, { from, to, along, lostAt }: Flow, { width, height }: FlowLabel) {
  const [sender, receiver] = endsOf(paths, from, to);
  const loss = lostAt === undefined ? undefined : pointOnPath(paths, from, to, lostAt);
  const target = loss === undefined ? receiver : boxAround(loss, 16, 16);
  const way = sender && target && linkSegment(sender, target, width / 2 + CLEARANCE_PX, height / 2 + 2 * CLEARANCE_PX);

  if (way === undefined) return loss && pointOnPath(paths, from, to, (lostAt ?? 1) / 2);
  return interpolatePoint(way.a, way.b, Math.min(1, along / (lostAt ?? 1)));
}

function strokeThrough(context: CanvasRenderingContext2D, width: number, points: readonly Point[]): void {
  context.lineWidth = width;
  context.beginPath();
  for (const { x, y } of points) context.lineTo(x, y);
  context.stroke();
}

/** A message's line is solid, and a timer's is dashed. Both end where the message was lost. */
function drawArrow({ context, theme, paths, fontPx }: FlowCanvas, flow: Flow, a: Point, b: Point, angle: number): void {
  const scale = fontPx / BASE_FONT_PX;
  const lost = flow.lostAt === undefined ? undefined : pointOnPath(paths, flow.from, flow.to, flow.lostAt);
  const isTimer = flow.remaining !== undefined;

  context.strokeStyle = isTimer ? theme.ink2 : theme[flow.tone];
  context.fillStyle = context.strokeStyle;
  context.lineCap = 'round';
  context.lineJoin = 'round';
  context.setLineDash(isTimer ? [4, 5] : []);
  strokeThrough(context, (isTimer ? 1.5 : 2.2) * scale, [a, lost ?? b]);
  context.setLineDash([]);

  if (lost !== undefined) drawLostMarks(context, [lost], 6 * scale, theme.bad, theme.stage);
  else if (!isTimer) {
    const wing = (turn: number) => pointAtAngle(b, 10 * scale, angle + turn - TURN / 4);
    strokeThrough(context, 1.5 * scale, [b, wing(0.42), wing(-0.42), b]);
    context.fill();
  }
}
