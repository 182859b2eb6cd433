// Draws flows on the message canvas: an arrow along the link, and a label that keeps clear of the other labels.
import { drawLostMarks } from '../common/message-styles';
import type { ResolvedTheme } from '../common/use-theme';
import type { Flow } from './flows';
import { type Box, boxAround, centreOf } from './label-placement';
import { pointOnPath } from './message-paths';
import { interpolatePoint, type Point, pointAtAngle, TURN } from './ring-geometry';
import type { RingFrame } from './use-ring-scene';

type Context = CanvasRenderingContext2D;

const FONT_PX = 12;
const LINE_PX = 14;
const DIAL_PX = 22;
const MAX_SIDE_PX = 10_000;
/** Sideways offsets to try, in order. Those away from the ring's centre come first, so a moving label keeps its side. */
const OFFSETS = [1, -1].flatMap((side) => Array.from({ length: 12 }, (_, i) => side * 3 * i));
/** A timer stays for seconds, so it may also move along its link. These are fractions of the link. */
const TIMER_SHIFTS = [0, -0.125, 0.125, -0.25, 0.25];

/** `marked` is the id of the selected or hovered message. `pills` are the nodes' values, which must stay readable. */
export function drawFlows(
  context: Context,
  flows: readonly Flow[],
  { paths, points, layout: { centre, nodeRadius } }: RingFrame,
  theme: ResolvedTheme,
  marked: string | undefined,
  pills: readonly Box[],
): void {
  if (flows.length === 0) return;
  const { scale } = theme;
  const placed: { readonly flow: Flow; readonly box: Box }[] = [];
  const names = [...points.values()].map((point) => boxAround(point, 1.5 * nodeRadius, 1.2 * nodeRadius));
  context.globalAlpha = 1;
  context.font = `600 ${FONT_PX * scale}px ${theme.sans}`;
  // Keep the arrows off the pills. A rectangle that winds the other way is a hole in the clip.
  context.save();
  context.beginPath();
  context.rect(0, 0, MAX_SIDE_PX, MAX_SIDE_PX);
  for (const { x, y, width, height } of pills) context.rect(x + width, y, -width, height);
  context.clip();
  for (const flow of flows) {
    const [a, b] = [0, 1].map((along) => pointOnPath(paths, flow.from, flow.to, along));
    if (a === undefined || b === undefined) continue;
    const at = interpolatePoint(a, b, flow.along);
    const angle = Math.atan2(b.y - a.y, b.x - a.x);
    drawArrow(context, flow, [a, at, b], angle, theme);
    // Digits are measured as zeros, so that a countdown does not change its label's width.
    const textWidth = Math.max(...flow.lines.map((line) => context.measureText(line.replace(/\d/g, '0')).width));
    const width = textWidth + (flow.remaining === undefined ? 16 : 14 + DIAL_PX) * scale;
    const height = (flow.lines.length * LINE_PX + 6) * scale;
    const side = (a.y - centre.y) * Math.cos(angle) >= (a.x - centre.x) * Math.sin(angle) ? 1 : -1;
    const isTimer = flow.remaining !== undefined;
    const candidates = (isTimer ? TIMER_SHIFTS : [0]).flatMap((shift) => {
      const point = interpolatePoint(a, b, flow.along + shift);
      return OFFSETS.map((offset) => boxAround(pointAtAngle(point, -side * offset * scale, angle), width, height));
    });
    placed.push({ flow, box: leastCovering(candidates, [...placed.map(({ box }) => box), ...pills, ...names]) });
  }
  context.restore();
  for (const { flow, box } of placed)
    drawLabel(context, flow, box, theme, marked !== undefined && flow.message?.id === marked);
}

/** Returns the first of the candidates that covers the smallest area of the obstacles. */
function leastCovering(candidates: readonly Box[], obstacles: readonly Box[]): Box {
  const covered = candidates.map((box) => obstacles.reduce((sum, other) => sum + overlapArea(box, other), 0));
  return candidates[covered.indexOf(Math.min(...covered))] as Box;
}

const overlapArea = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/** A message's line is thick as far as it has come. A timer's line is dashed, and ends where its message was lost. */
function drawArrow(
  context: Context,
  flow: Flow,
  [a, at, b]: readonly [Point, Point, Point],
  angle: number,
  theme: ResolvedTheme,
): void {
  const stroke = (width: number, ...points: readonly Point[]) => {
    context.lineWidth = width * theme.scale;
    context.beginPath();
    for (const { x, y } of points) context.lineTo(x, y);
    context.stroke();
  };
  context.strokeStyle = theme[flow.tone];
  context.lineCap = 'round';
  context.lineJoin = 'round';
  const lost = flow.lostAt === undefined ? undefined : interpolatePoint(a, b, flow.lostAt);
  if (flow.remaining === undefined) {
    const wing = (turn: number) => ({
      x: b.x - 9 * theme.scale * Math.cos(angle + turn),
      y: b.y - 9 * theme.scale * Math.sin(angle + turn),
    });
    stroke(3, a, at);
    stroke(1.2, at, lost ?? b);
    if (lost === undefined) stroke(2, wing(0.5), b, wing(-0.5));
  } else {
    context.setLineDash([4, 5]);
    stroke(1.6, a, lost ?? b);
    context.setLineDash([]);
  }
  if (lost !== undefined) drawLostMarks(context, [lost], 5.5 * theme.scale, theme.bad, theme.stage);
}

function drawLabel(context: Context, flow: Flow, box: Box, theme: ResolvedTheme, isMarked: boolean): void {
  const { scale } = theme;
  const { lines, remaining } = flow;
  const colour = theme[flow.tone];
  const centre = centreOf(box);
  context.beginPath();
  context.roundRect(box.x, box.y, box.width, box.height, 10 * scale);
  context.fillStyle = remaining === undefined ? colour : theme.warnSoft;
  context.strokeStyle = isMarked ? theme.ink : remaining === undefined ? theme.stage : colour;
  context.lineWidth = isMarked ? 5 : 2.5;
  context.stroke();
  context.fill();
  context.fillStyle = remaining === undefined ? theme.bg : colour;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  const textX = centre.x + (remaining === undefined ? 0 : (DIAL_PX / 2) * scale);
  for (const [i, line] of lines.entries())
    context.fillText(line, textX, centre.y + 0.5 + (i - (lines.length - 1) / 2) * LINE_PX * scale);
  if (remaining === undefined) return;
  const dial = box.x + 15 * scale;
  context.lineWidth = 2 * scale;
  context.beginPath();
  context.arc(dial, centre.y, 9 * scale, 0, TURN);
  context.stroke();
  if (remaining === 0) return;
  context.beginPath();
  context.moveTo(dial, centre.y);
  // A polygon, because the SVG export draws only whole circles.
  for (let i = 0; i <= 24; i++) {
    const { x, y } = pointAtAngle({ x: dial, y: centre.y }, 9 * scale, (-remaining * TURN * i) / 24);
    context.lineTo(x, y);
  }
  context.fill();
}
