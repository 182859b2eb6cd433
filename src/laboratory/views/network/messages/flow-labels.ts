// Measures and draws a flow's label: a value's chip, alone or in a named frame such as a hint's envelope, or a timer.
import type { Size } from '#laboratory/browser/use-size.ts';
import type { ResolvedTheme } from '../../common/use-theme';
import { CHIP_FRAME_EM, smallTextEm } from '../../picture/card-text';
import { type Box, centreOf } from '../../picture/geometry/label-placement';
import { type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import type { Chip } from '../scene/value-chips';
import type { Flow } from './flows';

interface Pen {
  readonly context: CanvasRenderingContext2D;
  readonly theme: ResolvedTheme;
  readonly fontPx: number;
}

export interface FlowLabel extends Size {
  draw(box: Box, isMarked: boolean): void;
}

/** In em. */
const SIZES = { chip: 1.7, name: 1.55, padding: 0.2, text: 0.55, icon: 1.3 };

/** Returns the label's forms, from the fullest to the smallest. */
export function flowLabels(pen: Pen, flow: Flow): readonly FlowLabel[] {
  const { name, chips, isBare } = flow;
  if (name === '') return [];
  if (chips.length === 0) return [framedLabel(pen, flow, [], false)];
  if (isBare) return [chipsLabel(pen, chips), framedLabel(pen, flow, [], false)];

  return [framedLabel(pen, flow, chips, false), framedLabel(pen, flow, chips, true), framedLabel(pen, flow, [], false)];
}

function setFont({ context, theme, fontPx }: Pen, em: number): void {
  context.font = `600 ${(em * fontPx).toFixed(1)}px ${theme.sans}`;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
}

function drawFrame({ context }: Pen, box: Box, radius: number, fill: string, line: string, lineWidth: number): void {
  context.beginPath();
  context.roundRect(box.x, box.y, box.width, box.height, radius);
  context.fillStyle = fill;
  context.strokeStyle = line;
  context.lineWidth = lineWidth;
  context.fill();
  context.stroke();
}

function chipsLabel(pen: Pen, chips: readonly Chip[]): FlowLabel {
  const { context, theme, fontPx } = pen;
  const gap = SIZES.padding * fontPx;
  setFont(pen, 1);
  const widths = chips.map(({ text }) => context.measureText(text).width + CHIP_FRAME_EM * fontPx);

  return {
    width: widths.reduce((sum, width) => sum + width + gap, -gap),
    height: SIZES.chip * fontPx,
    draw({ x, y }, isMarked) {
      setFont(pen, 1);
      let left = x;
      for (const [i, { text, colour, isAccented }] of chips.entries()) {
        const { ink, soft } = theme.versions[colour ?? -1] ?? {
          ink: isAccented ? theme.accent : theme.ink,
          soft: theme.bg,
        };
        const box = { x: left, y, width: widths[i] ?? 0, height: SIZES.chip * fontPx };
        drawFrame(pen, box, 0.42 * fontPx, soft, isMarked ? theme.ink : ink, (isMarked ? 0.2 : 0.09) * fontPx);
        context.fillStyle = ink;
        context.fillText(text, centreOf(box).x, centreOf(box).y + 0.5);
        left += box.width + gap;
      }
    },
  };
}

/** A frame with the flow's name. The chips stand before the name or, if `isStacked`, above it. */
function framedLabel(pen: Pen, flow: Flow, chips: readonly Chip[], isStacked: boolean): FlowLabel {
  const { context, theme, fontPx } = pen;
  const isHint = flow.tone === 'warn';
  const iconWidth = isHint || flow.remaining ? SIZES.icon * fontPx : 0;
  const values = chips.length === 0 ? undefined : chipsLabel(pen, chips);
  const padding = values === undefined ? 0 : SIZES.padding * fontPx;
  const { width: valuesWidth = 0, height: valuesHeight = 0 } = values ?? {};

  setFont(pen, smallTextEm(fontPx));
  // Digits are measured as zeros, so that a countdown does not change its label's width.
  const textWidth = context.measureText(flow.name.replace(/\d/g, '0')).width;
  const name = { width: textWidth + iconWidth + 2 * SIZES.text * fontPx, height: SIZES.name * fontPx };

  return {
    width: isStacked ? Math.max(name.width, valuesWidth + 2 * padding) : name.width + valuesWidth + padding,
    height: isStacked ? name.height + valuesHeight + padding : Math.max(name.height, valuesHeight + 2 * padding),
    draw(box, isMarked) {
      const colour = theme[flow.tone];
      const radius = values === undefined && !isHint ? box.height / 2 : 0.55 * fontPx;
      drawFrame(
        pen,
        box,
        radius,
        isHint ? theme.warnSoft : theme.bg,
        isMarked ? theme.ink : colour,
        (isMarked ? 0.2 : 0.09) * fontPx,
      );
      values?.draw(
        { ...box, x: box.x + (isStacked ? (box.width - valuesWidth) / 2 : padding), y: box.y + padding },
        false,
      );

      const x = isStacked ? centreOf(box).x : box.x + box.width - name.width / 2;
      const y = isStacked ? box.y + box.height - name.height / 2 : centreOf(box).y;
      setFont(pen, smallTextEm(fontPx));
      context.fillStyle = colour;
      context.strokeStyle = colour;
      context.fillText(flow.name, x + iconWidth / 2, y + 0.5);

      const icon = { x: x - textWidth / 2 - 0.15 * fontPx, y };
      context.lineWidth = 0.09 * fontPx;
      if (isHint) drawEnvelope(pen, icon, flow.hasArrived === true);
      else if (flow.remaining) drawDial(pen, icon, flow.remaining);
    },
  };
}

function drawEnvelope({ context, fontPx }: Pen, { x, y }: Point, isOpen: boolean): void {
  const [halfWidth, halfHeight] = [0.42 * fontPx, 0.31 * fontPx];
  const top = y - halfHeight + (isOpen ? 0.15 * fontPx : 0);

  context.beginPath();
  context.rect(x - halfWidth, top, 2 * halfWidth, 2 * halfHeight);
  context.moveTo(x - halfWidth, top);
  context.lineTo(x, top + (isOpen ? -1.1 : 1.1) * halfHeight);
  context.lineTo(x + halfWidth, top);
  context.stroke();
}

function drawDial({ context, fontPx }: Pen, centre: Point, remaining: number): void {
  const radius = 0.45 * fontPx;
  context.beginPath();
  context.arc(centre.x, centre.y, radius, 0, TURN);
  context.stroke();

  // A polygon, because the SVG export draws only whole circles.
  context.beginPath();
  context.moveTo(centre.x, centre.y);
  for (let i = 0; i <= 24; i++) {
    const { x, y } = pointAtAngle(centre, radius, (-remaining * TURN * i) / 24);
    context.lineTo(x, y);
  }
  context.fill();
}
