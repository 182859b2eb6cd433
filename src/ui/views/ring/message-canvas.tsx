// Draws in-flight messages on a canvas each frame, bypassing React. Positions are a function of the displayed time.
import { useEffect, useMemo, useRef } from 'react';
import type { ClusterView } from '../../../trace/views/views';
import { frameClock, useFrame } from '../../browser/frame-clock';
import { useStatus } from '../../context/lab-context';
import { truncateMiddle } from '../../format/truncate';
import { beginDrawing, drawAndRecord } from '../common/canvas';
import { drawLostMarks, drawShape, MESSAGE_STYLES, messageColour } from '../common/message-styles';
import type { ResolvedTheme } from '../common/use-theme';
import { type MessagePaths, pointOnPath } from './message-paths';
import { type MessageSprite, nextInFlightTime, spritesAt } from './message-sprites';
import { interpolatePoint, type RingLayout } from './ring-geometry';

interface MessageCanvasProps {
  readonly view: ClusterView;
  readonly layout: RingLayout;
  readonly paths: MessagePaths;
  readonly theme: ResolvedTheme;
  readonly lingerUs: number;
  readonly selected: string | undefined;
  readonly hovered: string | undefined;
  /** The start time of the current lesson step, whose messages are drawn as a still image. Undefined while it plays. */
  readonly stepStart: number | undefined;
}

const TRAIL = 0.3;
/** A flight shorter than two frames of wall time is too fast to animate, so it appears as a fading trail. */
const MIN_ANIMATED_FLIGHT_US = 33_000;

export function MessageCanvas(props: MessageCanvasProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const blank = useRef(false);
  const { pace } = useStatus();
  const drawnAt = useRef(Number.NaN);
  const reducedMotion = useMemo(() => matchMedia('(prefers-reduced-motion: reduce)'), []);

  const area = useMemo(
    () => messageArea(props.paths, props.layout, props.theme.scale),
    [props.paths, props.layout, props.theme],
  );

  const draw = (at: number) => {
    if (canvas.current === null) return;
    drawnAt.current = at;
    const { view, layout, lingerUs } = props;
    const sprites = spritesAt(view.messages, {
      at,
      lingerUs,
      selected: props.selected,
      stepStart: props.stepStart,
      steps: reducedMotion.matches,
      cutSince: (from, to) => view.links.cut.get(`${from}>${to}`)?.since,
    });
    if (sprites.length === 0 && blank.current) return;
    const context = beginDrawing(canvas.current, area.width, area.height);
    blank.current = sprites.length === 0;
    if (context === undefined) return;
    drawAndRecord(canvas.current, context, (on) => {
      on.translate(-area.left, -area.top);
      // Draw gossip first, behind other messages. Omit it in large clusters, where it would hide all other traffic.
      for (const muted of layout.size === 'heat' ? [false] : [true, false]) {
        for (const sprite of sprites) {
          if (MESSAGE_STYLES[sprite.flight.type].muted === muted) drawSprite(on, sprite, props);
        }
      }
      if (layout.size !== 'heat') drawHintDeliveries(on, sprites, props.paths, props.theme);
      on.globalAlpha = 1;
    });
  };

  useFrame((at) => {
    if (at !== drawnAt.current) draw(at);
    return nextInFlightTime(props.view.messages, at, MIN_ANIMATED_FLIGHT_US * pace);
  });
  // Also redraw on render: selection, hover, size and theme can change while paused.
  useEffect(() => draw(frameClock.now()));

  return <canvas ref={canvas} className="pointer-events-none absolute will-change-transform" style={area} />;
}

/** Returns the canvas bounds. They cover only the space between the nodes, because a larger canvas draws slower. */
function messageArea({ points }: MessagePaths, { width, height }: RingLayout, scale: number) {
  const margin = 24 * scale;
  const [xs, ys] = [[...points.values()].map(({ x }) => x), [...points.values()].map(({ y }) => y)];
  const [left, top] = [Math.floor(Math.min(width, ...xs) - 2 * margin), Math.floor(Math.min(height, ...ys) - margin)];
  return {
    left,
    top,
    width: Math.ceil(Math.max(left, ...xs) + 2 * margin) - left,
    height: Math.ceil(Math.max(top, ...ys) + margin) - top,
  };
}

function drawSprite(context: CanvasRenderingContext2D, sprite: MessageSprite, props: MessageCanvasProps): void {
  const { flight, phase, strength } = sprite;
  const { theme, paths, layout } = props;
  const head = pointOnPath(paths, flight.from, flight.to, sprite.along);
  if (head === undefined) return;
  const messageStyle = MESSAGE_STYLES[flight.type];
  const colour = messageColour(flight.type, theme);
  const radius = (layout.size === 'full' ? 5.5 : 4) * theme.scale * (flight.copy ? 0.8 : 1);
  const trail = phase === 'arrived' ? TRAIL * strength : TRAIL;
  const tail = pointOnPath(paths, flight.from, flight.to, Math.max(0, sprite.along - trail));
  context.globalAlpha = (messageStyle.muted ? 0.4 : 0.55) * strength;
  context.strokeStyle = phase === 'lost' ? theme.bad : colour;
  context.lineWidth = messageStyle.muted ? 1 : 2;
  context.lineCap = 'round';
  context.beginPath();
  context.moveTo(tail?.x ?? head.x, tail?.y ?? head.y);
  context.lineTo(head.x, head.y);
  context.stroke();
  if (phase === 'arrived') return;
  context.globalAlpha = phase === 'lost' ? strength : messageStyle.muted ? 0.75 : 1;
  if (phase === 'lost') drawLostMarks(context, [head], radius * 0.8, theme.bad, theme.stage);
  else drawShape(context, messageStyle.shape, head.x, head.y, radius, colour, theme.stage);
  if (flight.id === props.selected || flight.id === props.hovered) {
    context.strokeStyle = flight.id === props.selected ? theme.accent : theme.ink2;
    context.lineWidth = 2;
    context.beginPath();
    context.arc(head.x, head.y, radius + 5, 0, 2 * Math.PI);
    context.stroke();
  }
}

/** If hints are being delivered on more links than this, none is labelled, because the labels would hide the ring. */
const MAX_HINT_LABELS = 8;

/** Draws one hint delivery per link, as a labelled diamond that travels from the hint's holder to the recipient. */
function drawHintDeliveries(
  context: CanvasRenderingContext2D,
  sprites: readonly MessageSprite[],
  paths: MessagePaths,
  { ink, stage, sans, scale }: ResolvedTheme,
): void {
  const hints = sprites.filter(({ flight, phase }) => flight.type === 'DeliverHint' && phase !== 'lost');
  const byLink = new Map(hints.reverse().map((sprite) => [`${sprite.flight.from}>${sprite.flight.to}`, sprite]));
  if (byLink.size > MAX_HINT_LABELS) return;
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
