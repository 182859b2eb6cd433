// Computes each message's position on its link from its send time, due time and outcome.
import type { MessageId } from '#base/ids.ts';
import type { MessagesView, MessageView } from '#simulator/trace/views/views.ts';
import { CUT_MARK, lossPosition } from '../../common/loss-position';
import { MESSAGE_STYLES } from '../../common/message-styles';

export interface MessageSprite {
  readonly flight: MessageView;
  /** Progress along the link, from 0 at the sender to 1 at the receiver. */
  readonly along: number;
  /** After a message arrives or is lost, it fades out: `strength` falls from 1 to 0. */
  readonly phase: 'flying' | 'arrived' | 'lost';
  readonly strength: number;
}

export interface SpriteOptions {
  readonly at: number;
  /** The fade-out time of a delivered or lost message, in µs of lab time. */
  readonly lingerUs: number;
  /** Reduced motion: show messages only at the start, middle and end of the link. */
  readonly steps: boolean;
  /** Returns when this direction of the link was cut, or undefined if it is up. */
  readonly cutSince: (from: string, to: string) => number | undefined;
  /** Id of a message that is always drawn, even if it overlaps others. */
  readonly selected?: string | undefined;
  /** The start time of a lesson step. If set, the messages sent during that step are drawn as a still image. */
  readonly stepStart?: number | undefined;
}

/** A message that is dropped when sent is still drawn travelling, for at most this long. */
const MAX_DROPPED_TRAVEL_US = 500_000;
/** A delivered hint fades this many times more slowly than other messages, so that its label can be read. */
const HINT_LINGER = 3;
const THINNING_THRESHOLD = 200;
/** Links are divided into this many slots to detect overlaps; roughly one sprite fits in each. */
const SLOTS_PER_LINK = 12;
const PHASES: readonly MessageSprite['phase'][] = ['flying', 'arrived', 'lost'];

export function spritesAt(messages: MessagesView, options: SpriteOptions): MessageSprite[] {
  if (options.stepStart !== undefined) return stillSpritesForLessonStep(messages, options, options.stepStart);
  const sprites: MessageSprite[] = [];
  for (const flight of messages.inFlight.values()) {
    const sprite = spriteOf(flight, options);
    if (sprite !== undefined) sprites.push(sprite);
  }
  // `ended` is sorted by end time, so search backwards and stop at the first message that has faded out.
  const oldest = options.at - Math.max(options.lingerUs + MAX_DROPPED_TRAVEL_US, options.lingerUs * HINT_LINGER);
  for (let i = messages.ended.length - 1; i >= 0; i--) {
    const flight = messages.ended[i];
    if (flight?.end === undefined || flight.end.at < oldest) break;
    const sprite = spriteOf(flight, options);
    if (sprite !== undefined) sprites.push(sprite);
  }
  return sprites.length > THINNING_THRESHOLD ? removeOverlaps(sprites, options.selected) : sprites;
}

/** Returns the lesson step's delivered hints and in-flight messages, and any earlier write that is still on its way. */
function stillSpritesForLessonStep(
  { inFlight, ended }: MessagesView,
  options: SpriteOptions,
  stepStart: number,
): MessageSprite[] {
  const sprites = [...inFlight.values(), ...ended].flatMap((flight): MessageSprite[] => {
    const { type, sentAt, end } = flight;
    const isWriteInFlight = type === 'ReplicatePut' && (end === undefined || end.at > options.at);
    if ((sentAt <= stepStart && !isWriteInFlight) || MESSAGE_STYLES[type].muted) return [];
    if (type === 'DeliverHint' && end?.how === 'delivered' && end.at <= options.at)
      return [{ flight, along: 1, phase: 'arrived', strength: 1 }];
    const sprite = spriteOf(flight, options);
    return sprite === undefined || sprite.phase === 'arrived' ? [] : [sprite];
  });
  return removeOverlaps(sprites, options.selected);
}

/** Returns the given messages at the middle of their links, or where they ended: a beat with reduced motion. */
export function stillSprites({ inFlight, ended }: MessagesView, ids: readonly MessageId[]): MessageSprite[] {
  const wanted = new Set(ids);
  return [...inFlight.values(), ...ended].flatMap((flight): MessageSprite[] => {
    if (!wanted.has(flight.id)) return [];
    const { end } = flight;
    const still = { flight, along: CUT_MARK, phase: 'flying', strength: 1 } as const;
    if (end === undefined) return [still];
    if (end.how === 'delivered') return [{ ...still, along: 1 }];
    return [still, { ...still, along: lossPosition(flight, end.how, end.at), phase: 'lost' }];
  });
}

/**
 * Returns the earliest time from `at` on when a message is in flight, or Infinity. The display lags behind the trace,
 * so later messages may already be known. Flights shorter than `minFlightUs` are ignored.
 */
export function nextInFlightTime({ inFlight, ended }: MessagesView, at: number, minFlightUs: number): number {
  let next = Number.POSITIVE_INFINITY;
  const considerMessage = ({ sentAt, due }: MessageView): void => {
    if (due > at && due - sentAt >= minFlightUs) next = Math.min(next, Math.max(at, sentAt));
  };
  for (const flight of inFlight.values()) considerMessage(flight);
  for (let i = ended.length - 1; i >= 0; i--) {
    const flight = ended[i];
    if (flight?.end === undefined || flight.end.at < at - MAX_DROPPED_TRAVEL_US) break;
    considerMessage(flight);
  }
  return next;
}

/** Removes messages that would be drawn on top of another in the same phase. The selected message is always kept. */
function removeOverlaps(sprites: readonly MessageSprite[], selected: string | undefined): MessageSprite[] {
  const taken = new Set<number>();
  const numbers = new Map<string, number>();
  const nodeIndex = (node: string): number => numbers.get(node) ?? numbers.set(node, numbers.size).size - 1;
  return sprites.filter(({ flight, along, phase }) => {
    const link = nodeIndex(flight.from) * 2 * sprites.length + nodeIndex(flight.to);
    const place = link * (SLOTS_PER_LINK + 1) + Math.floor(along * SLOTS_PER_LINK);
    const mark = place * PHASES.length + PHASES.indexOf(phase);
    const isFree = !taken.has(mark);
    taken.add(mark);
    return isFree || flight.id === selected;
  });
}

export function spriteOf(flight: MessageView, options: SpriteOptions): MessageSprite | undefined {
  const { at, lingerUs } = options;
  if (at < flight.sentAt) return undefined;
  const { end } = flight;
  if (end === undefined || at < end.at) return inFlightSprite(flight, maxProgress(flight, options), options);
  if (end.how === 'delivered') {
    const strength = 1 - (at - end.at) / (flight.type === 'DeliverHint' ? HINT_LINGER * lingerUs : lingerUs);
    return strength <= 0 ? undefined : { flight, along: 1, phase: 'arrived', strength };
  }
  if (end.how === 'cut' && options.cutSince(flight.from, flight.to) === undefined) return undefined; // it has healed

  const reach =
    end.how === 'cut' && end.at > flight.sentAt ? maxProgress(flight, options) : lossPosition(flight, end.how, end.at);
  const diesAt = Math.max(
    end.at,
    flight.sentAt + Math.min(MAX_DROPPED_TRAVEL_US, reach * (flight.due - flight.sentAt)),
  );
  if (at < diesAt) return inFlightSprite(flight, reach, options);
  const strength = 1 - (at - diesAt) / lingerUs;
  return strength <= 0 ? undefined : { flight, along: reach, phase: 'lost', strength };
}

function inFlightSprite(flight: MessageView, reach: number, { at, steps }: SpriteOptions): MessageSprite {
  const along = Math.min(flightProgressAt(flight, at), reach);
  return { flight, along: steps ? snapToThirds(along) : along, phase: 'flying', strength: 1 };
}

function flightProgressAt(flight: MessageView, at: number): number {
  const duration = flight.due - flight.sentAt;
  return duration <= 0 ? 1 : Math.min(1, Math.max(0, (at - flight.sentAt) / duration));
}

/**
 * Returns how far along its link a message can travel, from 0 to 1. On a cut link, the message stops at the cut marker.
 * A message that had already passed the marker stops where it was when the link was cut.
 */
function maxProgress(flight: MessageView, { cutSince }: SpriteOptions): number {
  const since = cutSince(flight.from, flight.to);
  return since === undefined || since >= flight.due ? 1 : Math.max(CUT_MARK, flightProgressAt(flight, since));
}

const snapToThirds = (along: number): number =>
  along < 1 / 3 ? 0.1 : along < 2 / 3 ? Math.min(along, 0.5) : Math.min(along, 0.9);

/** Fade-out time in µs of lab time: about half a second of wall time, and 8 ms when paused. */
export const fadeOutDurationUs = (pace: number): number => Math.max(8000, 450_000 * Math.min(pace, 2));
