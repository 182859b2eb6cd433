// Draws a grid's cells, headings, arrows and names on a canvas.
import type { NodeId } from '#base/ids.ts';
import type { ResolvedTheme } from '../common/use-theme';
import { type Box, centreOf, insetBox, labelPlacer } from '../picture/geometry/label-placement';
import { clamp } from '../picture/geometry/ring-geometry';
import type { GridLayout } from './grid-layout';
import type { CellClass, CellTone, GridPicture } from './grid-picture';

type Context = CanvasRenderingContext2D;

export interface GridDrawing {
  readonly layout: GridLayout;
  readonly picture: GridPicture;
  readonly selected: readonly NodeId[];
  readonly isPartitioned: boolean;
  /** A compact grid has no text. */
  readonly isCompact: boolean;
  readonly theme: ResolvedTheme;
}

export const CELL_STYLES = {
  plain: { colour: 'ink2', opacity: 0.17 },
  soft: { colour: 'accent', opacity: 0.5 },
  strong: { colour: 'accent', opacity: 1 },
  waiting: { colour: 'warn', opacity: 1 },
  paused: { colour: 'ink2', opacity: 1 },
  new: { colour: 'ok', opacity: 1 },
  down: { colour: 'bad', opacity: 1 },
} as const satisfies Record<CellTone, { colour: keyof ResolvedTheme; opacity: number }>;

const FONT_PX = 13;
const MIN_CROSSED_PITCH_PX = 9;
const MIN_CIRCLE_RADIUS_PX = 5;
const ARROWHEAD = { px: 9, angle: 0.42 };
/** More arrows than this are drawn as thin lines. */
const MAX_BOLD_ARROWS = 20;

export function drawGrid(context: Context, drawing: GridDrawing): void {
  const { layout, picture, selected, theme } = drawing;
  for (const each of picture.classes) drawCells(context, each, drawing);

  context.strokeStyle = theme.ink;
  context.lineWidth = Math.min(2, layout.pitch / 5);
  context.beginPath();
  for (const { x, y, width, height } of boxesOf(selected, layout)) context.rect(x, y, width, height);
  context.stroke();

  context.font = `600 ${FONT_PX * theme.scale}px ${theme.sans}`;
  context.textBaseline = 'middle';
  drawHeadings(context, drawing);
  if (drawing.isCompact) return;

  drawCircles(context, drawing);
  drawArrows(context, drawing);
  drawNames(context, drawing);
}

const boxesOf = (nodes: readonly NodeId[], { cells }: GridLayout): readonly Box[] =>
  nodes.map((node) => cells.get(node)).filter((box) => box !== undefined);

function drawCells(context: Context, { tone, nodes }: CellClass, { layout, theme }: GridDrawing): void {
  const { pitch } = layout;
  const boxes = boxesOf(nodes, layout);
  const margin = pitch < MIN_CROSSED_PITCH_PX ? pitch / 10 : Math.round(pitch / 14);

  context.fillStyle = theme[CELL_STYLES[tone].colour];
  context.globalAlpha = CELL_STYLES[tone].opacity;
  for (const { x, y } of boxes) context.fillRect(x + margin, y + margin, pitch - 2 * margin, pitch - 2 * margin);
  context.globalAlpha = 1;
  if (tone !== 'down' || pitch < MIN_CROSSED_PITCH_PX) return;

  context.strokeStyle = theme.bg;
  context.lineWidth = pitch / 9;
  context.beginPath();
  for (const box of boxes) {
    const { x, y, width, height } = insetBox(box, 0.3 * pitch, 0.3 * pitch);
    context.moveTo(x, y);
    context.lineTo(x + width, y + height);
    context.moveTo(x + width, y);
    context.lineTo(x, y + height);
  }
  context.stroke();
}

function drawHeadings(context: Context, { layout, isPartitioned, isCompact, theme }: GridDrawing): void {
  context.fillStyle = theme.ink;
  context.strokeStyle = theme.bad;
  context.lineWidth = 2;
  context.setLineDash([7, 5]);
  for (const [i, { title, box }] of layout.headings.entries()) {
    const { y } = centreOf(box);
    if (!isCompact) context.fillText(title, box.x, y);
    const start = isCompact ? 0 : context.measureText(title).width + FONT_PX;
    if (!isPartitioned || i === 0) continue;

    context.beginPath();
    context.moveTo(start, y);
    context.lineTo(Math.max(start, layout.width), y);
    context.stroke();
  }
  context.setLineDash([]);
}

function drawCircles(context: Context, { layout, picture, theme }: GridDrawing): void {
  context.strokeStyle = theme.ink;
  context.lineWidth = 2;
  for (const { x, y } of boxesOf(picture.circled?.nodes ?? [], layout).map(centreOf)) {
    context.beginPath();
    context.arc(x, y, Math.max(MIN_CIRCLE_RADIUS_PX, layout.pitch / 2), 0, 2 * Math.PI);
    context.stroke();
  }
}

function drawArrows(context: Context, { layout, picture, theme }: GridDrawing): void {
  const isBold = picture.arrows.length <= MAX_BOLD_ARROWS;
  context.strokeStyle = isBold ? theme.ink : theme.accent;
  context.lineWidth = isBold ? 1.75 : 0.5;
  context.beginPath();
  for (const ends of picture.arrows) {
    const [from, to] = boxesOf(ends, layout).map(centreOf);
    if (from === undefined || to === undefined) continue;

    context.moveTo(from.x, from.y);
    context.lineTo(to.x, to.y);
    const angle = Math.atan2(to.y - from.y, to.x - from.x);
    for (const side of isBold ? [angle - ARROWHEAD.angle, angle + ARROWHEAD.angle] : []) {
      context.moveTo(to.x - ARROWHEAD.px * Math.cos(side), to.y - ARROWHEAD.px * Math.sin(side));
      context.lineTo(to.x, to.y);
    }
  }
  context.stroke();
}

/** Puts each name above or below its cell. A name for which neither place is free is left out. */
function drawNames(context: Context, { layout, picture, theme }: GridDrawing): void {
  const height = 1.35 * FONT_PX * theme.scale;
  const padding = 4;
  const taken = [...boxesOf(picture.named, layout), ...layout.headings.map(({ box }) => box)];
  const place = labelPlacer({ ...layout, x: 0, y: 0 }, taken);

  for (const node of new Set(picture.named)) {
    const cell = layout.cells.get(node);
    if (cell === undefined) continue;

    const width = context.measureText(node).width + 2 * padding;
    const x = clamp(centreOf(cell).x - width / 2, 0, layout.width - width);
    const box = place([cell.y - height - 1, cell.y + cell.height + 1].map((y) => ({ x, y, width, height })));
    if (box === undefined) continue;

    context.fillStyle = theme.bg;
    context.fillRect(box.x, box.y, width, height);
    context.fillStyle = theme.ink;
    context.fillText(node, box.x + padding, centreOf(box).y);
  }
}
