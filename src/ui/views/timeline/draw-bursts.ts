// Draws message bursts as a histogram on each sender's lane, with lost messages at the base.
import type { ResolvedTheme } from '../common/use-theme';
import { type Burst, burstText } from './message-bursts';
import { laneY, type TimelineLayout } from './timeline-layout';
import { type TimeWindow, xAtTime } from './timeline-scale';

export interface BurstDrawOptions {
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

export function drawBursts(
  context: CanvasRenderingContext2D,
  bursts: readonly Burst[],
  options: BurstDrawOptions,
): void {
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
export function labelBursts(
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
