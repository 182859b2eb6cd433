// How each outcome is drawn. Shapes differ as well as colours.
import type { MarkKind } from '#simulator/trace/views/views.ts';
import type { ResolvedTheme } from '../common/use-theme';

/** In drawing order, so that the worst outcomes are on top. */
export const MARK_KINDS: readonly MarkKind[] = ['ok', 'siblings', 'stale', 'backward', 'unanswered', 'failed', 'lost'];

export function markColour(kind: MarkKind, theme: ResolvedTheme): string {
  if (kind === 'ok') return theme.ink2;
  if (kind === 'siblings') return theme.siblings;
  return kind === 'stale' || kind === 'backward' ? theme.stale : theme.bad;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** `size` scales the mark; 1 is about 8 px wide. */
export function drawMark(
  context: CanvasRenderingContext2D,
  kind: MarkKind,
  { x, y }: Point,
  size: number,
  theme: ResolvedTheme,
): void {
  const colour = markColour(kind, theme);
  const trace = (...corners: readonly (readonly [number, number])[]) => {
    for (const [i, [dx, dy]] of corners.entries()) context[i === 0 ? 'moveTo' : 'lineTo'](x + dx * size, y + dy * size);
  };

  context.fillStyle = colour;
  context.strokeStyle = colour;
  context.lineWidth = 1.7 * size;
  context.beginPath();

  switch (kind) {
    case 'ok':
      context.globalAlpha = 0.8; // at least 3:1 against the plot and its bands, in both themes
      context.arc(x, y, 1.8 * size, 0, 2 * Math.PI);
      context.fill();
      context.globalAlpha = 1;
      return;
    case 'siblings':
      context.arc(x, y, 3.2 * size, 0, 2 * Math.PI);
      context.stroke();
      return;
    case 'stale':
      trace([0, -4.5], [4.5, 3.5], [-4.5, 3.5]);
      context.fill();
      return;
    case 'backward':
      trace([-6, 0], [4.5, -5.5], [4.5, 5.5]);
      context.closePath();
      context.stroke();
      return;
    case 'unanswered':
      context.strokeRect(x - 2.8 * size, y - 2.8 * size, 5.6 * size, 5.6 * size);
      return;
    case 'failed':
      trace([-3.3, -3.3], [3.3, 3.3]);
      trace([-3.3, 3.3], [3.3, -3.3]);
      context.stroke();
      return;
    case 'lost':
      trace([0, -8], [8, 0], [0, 8], [-8, 0]);
      context.closePath();
      context.fill();

      // An outline and an exclamation mark, in the background colour.
      trace([0, -4], [0, 1]);
      trace([0, 2.4], [0, 4]);
      context.strokeStyle = theme.bg;
      context.lineWidth = 1.4 * size;
      context.stroke();
  }
}
