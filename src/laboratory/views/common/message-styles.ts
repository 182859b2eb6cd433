// The shape of each message type.
import type { MessageKind } from '#simulator/trace/events/event.ts';
import type { ResolvedTheme } from './use-theme';

export type Shape =
  'square' | 'triangle' | 'ring' | 'answer' | 'check' | 'diamond' | 'dot' | 'cross' | 'question' | 'reply';

export interface MessageStyle {
  readonly shape: Shape;
  /** Background traffic, drawn in grey behind other messages. */
  readonly muted: boolean;
}

export const MESSAGE_STYLES: Readonly<Record<MessageKind, MessageStyle>> = {
  CoordinateWrite: { shape: 'square', muted: false },
  AcceptWrite: { shape: 'check', muted: false },
  ReportWrite: { shape: 'check', muted: false },
  ReplicatePut: { shape: 'square', muted: false },
  AcknowledgePut: { shape: 'check', muted: false },
  RefuseHint: { shape: 'reply', muted: false },
  RefuseWrite: { shape: 'reply', muted: false },
  ReadReplica: { shape: 'ring', muted: false },
  ReturnReplica: { shape: 'answer', muted: false },
  RejectOverloaded: { shape: 'reply', muted: false },
  ExtendTimeout: { shape: 'reply', muted: true },
  RefuseRead: { shape: 'reply', muted: false },
  RepairReplica: { shape: 'cross', muted: false },
  DeliverHint: { shape: 'diamond', muted: false },
  AcknowledgeHint: { shape: 'check', muted: false },
  CompareMerkle: { shape: 'triangle', muted: false },
  AnswerMerkle: { shape: 'triangle', muted: false },
  ListBucket: { shape: 'triangle', muted: false },
  AnswerBucket: { shape: 'triangle', muted: false },
  ExchangeCopies: { shape: 'cross', muted: false },
  ReturnCopies: { shape: 'cross', muted: false },
  RefuseOutdated: { shape: 'check', muted: false },
  StreamCopies: { shape: 'ring', muted: false },
  SendCopies: { shape: 'answer', muted: false },
  StreamRange: { shape: 'ring', muted: false },
  SendRange: { shape: 'answer', muted: false },
  ReportRangesReceived: { shape: 'check', muted: false },
  HandOffKey: { shape: 'square', muted: false },
  AcknowledgeHandOff: { shape: 'check', muted: false },
  ProposeRingChange: { shape: 'question', muted: false },
  RefuseRingChange: { shape: 'reply', muted: false },
  AmendRing: { shape: 'question', muted: false },
  AskRing: { shape: 'question', muted: false },
  AdoptRing: { shape: 'diamond', muted: false },
  AcknowledgeRing: { shape: 'check', muted: false },
  ClaimRing: { shape: 'question', muted: false },
  PromiseRing: { shape: 'reply', muted: false },
  ConfirmTombstone: { shape: 'question', muted: false },
  AnswerTombstone: { shape: 'reply', muted: false },
  ReapTombstone: { shape: 'cross', muted: false },
  AcknowledgeReap: { shape: 'check', muted: false },
  Gossip: { shape: 'dot', muted: true },
  AskSuspicion: { shape: 'question', muted: false },
  AnswerSuspicion: { shape: 'reply', muted: false },
  Ping: { shape: 'question', muted: true },
  AnswerPing: { shape: 'reply', muted: false },
};

/** Background traffic is grey, an acknowledgement is green, a rejection is red, and any other message is blue. */
export function messageTone(type: MessageKind): 'ink2' | 'ok' | 'bad' | 'accent' {
  const { muted, shape } = MESSAGE_STYLES[type];
  if (muted) return 'ink2';
  if (/^(Refuse|Reject)/.test(type)) return 'bad';
  // The result of a forwarded write can be a failure.
  return shape === 'check' && type !== 'ReportWrite' ? 'ok' : 'accent';
}

export const messageColour = (type: MessageKind, theme: ResolvedTheme): string => theme[messageTone(type)];

/** Draws a shape centred on (x, y). `halo` is an outline colour that separates it from the background. */
export function drawShape(
  context: CanvasRenderingContext2D,
  shape: Shape,
  x: number,
  y: number,
  radius: number,
  colour: string,
  halo: string,
): void {
  context.fillStyle = colour;
  context.strokeStyle = colour;
  context.lineWidth = Math.max(1.5, radius * 0.4);
  context.lineJoin = 'round';
  context.lineCap = 'round';

  switch (shape) {
    case 'square':
      context.beginPath();
      context.roundRect(x - radius * 0.9, y - radius * 0.9, radius * 1.8, radius * 1.8, radius * 0.25);
      context.fill();
      return;
    case 'triangle':
      fillDisc(context, x, y, radius * 0.5, halo);
      strokePolyline(context, [x - radius, y + radius * 0.7, x, y - radius, x + radius, y + radius * 0.7], halo);
      strokePolyline(context, [x - radius, y + radius * 0.7, x + radius, y + radius * 0.7], halo);
      return;
    case 'diamond':
      fillDiamond(context, x, y, radius * 1.3);
      return;
    case 'dot':
      fillDisc(context, x, y, radius * 0.55);
      return;
    case 'ring':
    case 'answer':
      fillDisc(context, x, y, radius * 0.9, halo);
      context.beginPath();
      context.arc(x, y, radius * 0.9, 0, 2 * Math.PI);
      context.stroke();
      if (shape === 'answer') fillDisc(context, x, y, radius * 0.42, colour);
      return;

    case 'check':
      strokePolyline(
        context,
        [x - radius * 0.8, y, x - radius * 0.2, y + radius * 0.65, x + radius * 0.9, y - radius * 0.7],
        halo,
      );
      return;
    case 'cross':
      strokePolyline(context, [x - radius, y, x + radius, y], halo);
      strokePolyline(context, [x, y - radius, x, y + radius], halo);
      return;
    case 'question':
    case 'reply':
      drawGlyph(context, shape === 'question' ? '?' : '!', x, y, radius, halo);
      return;
  }
}

/** Draws a cross for each lost message, skipping overlapping ones. */
export function drawLostMarks(
  context: CanvasRenderingContext2D,
  points: readonly { readonly x: number; readonly y: number }[],
  radius: number,
  colour: string,
  halo: string,
): void {
  const distinct = new Map(
    points.map((point) => [`${Math.round(point.x / radius)} ${Math.round(point.y / radius)}`, point]),
  );
  context.lineCap = 'round';
  context.beginPath();
  for (const { x, y } of distinct.values()) {
    context.moveTo(x - radius, y - radius);
    context.lineTo(x + radius, y + radius);
    context.moveTo(x - radius, y + radius);
    context.lineTo(x + radius, y - radius);
  }
  strokeWithHalo(context, colour, Math.max(1.5, radius * 0.45), halo);
}

function fillDisc(context: CanvasRenderingContext2D, x: number, y: number, radius: number, colour?: string): void {
  if (colour !== undefined) context.fillStyle = colour;
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.fill();
}

function fillDiamond(context: CanvasRenderingContext2D, x: number, y: number, radius: number): void {
  context.beginPath();
  context.moveTo(x, y - radius);
  context.lineTo(x + radius, y);
  context.lineTo(x, y + radius);
  context.lineTo(x - radius, y);
  context.closePath();
  context.fill();
}

function strokePolyline(context: CanvasRenderingContext2D, coordinates: readonly number[], halo: string): void {
  context.beginPath();
  for (let i = 0; i + 1 < coordinates.length; i += 2) context.lineTo(coordinates[i] ?? 0, coordinates[i + 1] ?? 0);
  strokeWithHalo(context, context.strokeStyle, context.lineWidth, halo);
}

/** Strokes the current path over a wider stroke in the background colour. */
function strokeWithHalo(
  context: CanvasRenderingContext2D,
  colour: CanvasRenderingContext2D['strokeStyle'],
  width: number,
  halo: string,
): void {
  context.strokeStyle = halo;
  context.lineWidth = width + 3;
  context.stroke();
  context.strokeStyle = colour;
  context.lineWidth = width;
  context.stroke();
}

function drawGlyph(
  context: CanvasRenderingContext2D,
  sign: string,
  x: number,
  y: number,
  radius: number,
  halo: string,
): void {
  context.font = `700 ${Math.max(12, Math.round(radius * 2.6))}px sans-serif`;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.strokeStyle = halo;
  context.lineWidth = 3;
  context.strokeText(sign, x, y + 0.5);
  context.fillText(sign, x, y + 0.5);
}
