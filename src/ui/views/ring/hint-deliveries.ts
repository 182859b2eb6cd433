// Highlights hinted handoff on the message canvas: a labelled diamond that travels from the holder to the recipient.
import { truncateMiddle } from '../../format/truncate';
import { drawShape } from '../common/message-styles';
import type { ResolvedTheme } from '../common/use-theme';
import { type MessagePaths, pointOnPath } from './message-paths';
import type { MessageSprite } from './message-sprites';
import { interpolatePoint } from './ring-geometry';

/** If more links than this carry deliveries, none is highlighted, because the labels would hide the ring. */
const MAX_LABELS = 8;

/** Draws one delivery per link. */
export function drawHintDeliveries(
  context: CanvasRenderingContext2D,
  sprites: readonly MessageSprite[],
  paths: MessagePaths,
  { ink, stage, sans, scale }: ResolvedTheme,
): void {
  const hints = sprites.filter(({ flight, phase }) => flight.type === 'DeliverHint' && phase !== 'lost');
  const byLink = new Map(hints.reverse().map((sprite) => [`${sprite.flight.from}>${sprite.flight.to}`, sprite]));
  if (byLink.size > MAX_LABELS) return;
  for (const { flight, along, strength } of byLink.values()) {
    const [start, head] = [0, along].map((fraction) => pointOnPath(paths, flight.from, flight.to, fraction));
    if (start === undefined || head === undefined) continue;
    context.globalAlpha = Math.min(1, 3 * strength);
    context.strokeStyle = ink;
    context.lineWidth = 2;
    context.beginPath();
    context.moveTo(start.x, start.y);
    context.lineTo(head.x, head.y);
    context.stroke();
    drawShape(context, 'diamond', head.x, head.y, 6 * scale, ink, stage);
    // The label says "to", not "for", because an expired hint goes to all home replicas, not only to its owner.
    const text = `hint to ${truncateMiddle(flight.to, 10)}`;
    context.font = `500 ${12 * scale}px ${sans}`;
    const width = context.measureText(text).width + 12 * scale;
    const { x, y } = interpolatePoint(start, head, 0.45);
    context.beginPath();
    context.roundRect(x - width / 2, y - 9 * scale, width, 18 * scale, 5);
    context.fill();
    context.fillStyle = stage;
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    context.fillText(text, x, y + 0.5);
  }
}
