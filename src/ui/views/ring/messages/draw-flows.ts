// Draws flows on the message canvas: an arrow along the link, and a label that keeps clear of the other labels.
import { drawLostMarks } from '../../common/message-styles';
import type { ResolvedTheme } from '../../common/use-theme';
import { type Box, boxAround, boxesOverlap, centreOf, distanceToBox, isBoxInside } from '../geometry/label-placement';
import { pointOnPath } from '../geometry/message-paths';
import { interpolatePoint, type Point, pointAtAngle, TURN } from '../geometry/ring-geometry';
import type { RingFrame } from '../scene/use-ring-scene';
import type { Flow } from './flows';
import { labelPosition } from './message-sprites';

type Context = CanvasRenderingContext2D;

const FONT_PX = 12;
const LINE_PX = 14;
const DIAL_PX = 22;
/** Sideways offsets to try, in order. Those away from the ring's centre come first, so a moving label keeps its side. */
const OFFSETS = [1, -1].flatMap((side) => Array.from({ length: 12 }, (_, i) => side * 3 * i));
const steps = (count: number): number[] => Array.from({ length: count }, (_, i) => 6 * i);
/** If none of those is free, a label also moves along its link and further inwards. Nearer positions come first. */
const DETOURS = steps(17)
  .flatMap((along) => steps(19).map((across) => ({ along: along - 48, across: 30 - across })))
  .sort((a, b) => Math.hypot(a.along, a.across) - Math.hypot(b.along, b.across));
const SPOTS = [...OFFSETS.map((across) => ({ along: 0, across })), ...DETOURS];

/**
 * `marked` is the id of the selected or hovered message. A label stays in `bounds` and off the `fixed` labels. Without
 * room, it loses its second line and then is left out.
 */
export function drawFlows(
  context: Context,
  flows: readonly Flow[],
  { paths, points, layout: { centre, nodeRadius, size } }: RingFrame,
  theme: ResolvedTheme,
  marked: string | undefined,
  fixed: readonly Box[],
  bounds: Box,
): void {
  if (flows.length === 0) return;
  const { scale } = theme;
  const placed: { readonly flow: Flow; readonly box: Box }[] = [];
  // At the 'dot' size, the nodes' names stand outside their circles.
  const reach = size === 'dot' ? nodeRadius + 30 * scale : Math.max(nodeRadius, 13);
  const names = [...points.values()].map((point) => boxAround(point, 2 * reach, 1.9 * reach));
  const crosses = flows.flatMap(({ from, to, lostAt }) => {
    const cross = lostAt === undefined ? undefined : pointOnPath(paths, from, to, lostAt);
    return cross === undefined ? [] : boxAround(cross, 14 * scale, 14 * scale);
  });

  context.globalAlpha = 1;
  context.font = `600 ${FONT_PX * scale}px ${theme.sans}`;
  for (const flow of flows) {
    const [a, b] = [0, 1].map((along) => pointOnPath(paths, flow.from, flow.to, along));
    if (a === undefined || b === undefined) continue;
    const at = interpolatePoint(a, b, flow.along);
    const angle = Math.atan2(b.y - a.y, b.x - a.x);
    drawArrow(context, flow, [a, at, b], angle, theme);

    const side = (a.y - centre.y) * Math.cos(angle) >= (a.x - centre.x) * Math.sin(angle) ? 1 : -1;
    const obstacles = [...placed.map(({ box }) => box), ...fixed, ...names, ...crosses];
    const freeBox = (lines: readonly string[]): Box | undefined => {
      // Digits are measured as zeros, so that a countdown does not change its label's width.
      const textWidth = Math.max(...lines.map((line) => context.measureText(line.replace(/\d/g, '0')).width));
      const width = textWidth + (flow.remaining ? 14 + DIAL_PX : 16) * scale;
      const height = (lines.length * LINE_PX + 6) * scale;
      for (const { along, across } of SPOTS) {
        const spot = pointAtAngle(pointAtAngle(at, along * scale, angle + TURN / 4), -side * across * scale, angle);
        const box = boxAround(spot, width, height);
        if (isBoxInside(box, bounds) && !obstacles.some((other) => boxesOverlap(box, other))) return box;
      }
      return undefined;
    };

    if (flow.lines.length === 0) continue;
    const whole = freeBox(flow.lines);
    const lines = whole === undefined ? flow.lines.slice(0, 1) : flow.lines;
    const box = whole ?? freeBox(lines);
    if (box === undefined) continue;
    placed.push({ flow: { ...flow, lines }, box });
    if (distanceToBox(box, at) === 0) continue;

    // A line joins a displaced label to its place on the link.
    context.lineWidth = scale;
    context.beginPath();
    for (const { x, y } of [at, centreOf(box)]) context.lineTo(x, y);
    context.stroke();
  }

  for (const { flow, box } of placed)
    drawLabel(context, flow, box, theme, marked !== undefined && flow.message?.id === marked);
}

/** A message's line is thick as far as it has come, and a timer's is dashed. Both end where the message was lost. */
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
  context.strokeStyle = flow.remaining === 0 && flow.lines.length === 0 ? theme.lineStrong : theme[flow.tone];
  context.lineCap = 'round';
  context.lineJoin = 'round';
  const lost = flow.lostAt === undefined ? undefined : interpolatePoint(a, b, flow.lostAt);
  if (flow.remaining === undefined) {
    const wing = (turn: number) => ({
      x: b.x - 9 * theme.scale * Math.cos(angle + turn),
      y: b.y - 9 * theme.scale * Math.sin(angle + turn),
    });
    stroke(3, a, at);
    stroke(flow.hasArrived || flow.along >= labelPosition(1) ? 3 : 1.2, at, lost ?? b);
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
  const textX = centre.x + (remaining ? (DIAL_PX / 2) * scale : 0);
  for (const [i, line] of lines.entries())
    context.fillText(line, textX, centre.y + 0.5 + (i - (lines.length - 1) / 2) * LINE_PX * scale);
  if (!remaining) return;
  const dial = box.x + 15 * scale;
  context.lineWidth = 2 * scale;
  context.beginPath();
  context.arc(dial, centre.y, 9 * scale, 0, TURN);
  context.stroke();
  context.beginPath();
  context.moveTo(dial, centre.y);
  // A polygon, because the SVG export draws only whole circles.
  for (let i = 0; i <= 24; i++) {
    const { x, y } = pointAtAngle({ x: dial, y: centre.y }, 9 * scale, (-remaining * TURN * i) / 24);
    context.lineTo(x, y);
  }
  context.fill();
}
