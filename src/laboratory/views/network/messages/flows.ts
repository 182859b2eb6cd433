// Flows are the labelled movements between nodes: followed messages, timers, and the keys that a ring change moves.
import type { NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { durationText } from '#laboratory/format/numbers.ts';
import type { MessageKind } from '#simulator/trace/events/event.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView, MessageView } from '#simulator/trace/views/views.ts';
import { CUT_MARK, lossPosition } from '../../common/loss-position';
import { messageTone } from '../../common/message-styles';
import { batchChip, isHeldBy, keyChip, type MovingKey } from '../scene/moving-keys';
import { type Chip, chipsText, onlyName } from '../scene/value-chips';
import { messageLabel } from './message-labels';
import type { MessageSprite } from './message-sprites';
import type { ReplicaWait } from './replica-waits';

export interface Flow {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The label's position, from 0 at `from` to 1 at `to`. */
  readonly along: number;
  /** Empty if the flow has no label. */
  readonly name: string;
  /** The values that it carries. */
  readonly chips: readonly Chip[];
  /** Whether the values are drawn without the name. */
  readonly isBare?: boolean;
  /** `warn` is for hints alone. */
  readonly tone: 'accent' | 'ok' | 'warn' | 'bad' | 'ink2';
  readonly message?: MessageView;
  readonly hasArrived?: boolean;
  /** Whether the arrow stays after the arrival, when the receiver's card shows what it carried. */
  readonly isKept?: boolean;
  /** For a timer, the fraction of it that is left. */
  readonly remaining?: number;
  /** The position at which the message was lost. */
  readonly lostAt?: number | undefined;
}

export interface Followed {
  readonly key: string | undefined;
  readonly beat: Beat | undefined;
  readonly selected: string | undefined;
  readonly hidesValues: boolean;
  /** A lesson speaks of values, so its labels never give way to the versions' names. */
  readonly prefersValues?: boolean;
  /** For lessons that have not introduced read repair. */
  readonly hidesRepairName?: boolean;
  /** Set if regions have panels. Names the link between two regions, on which messages travel together. */
  readonly regionLink?: ((message: MessageView) => string | undefined) | undefined;
}

/** More labels than this would hide the links. */
const MAX_LABELS = 8;
/** A longer label would hide its own arrow. */
const MAX_LABEL_CHARACTERS = 22;
/** A cross any further along a link would lie under the receiver. */
const LAST_LOSS_POSITION = 0.94;
/** The position of a cut's marker, or of a partition's gap. */
const MIDDLE = 0.5;

/** The messages of a ring change. `keyFlows` stands for them. */
export const isTransfer = (type: MessageKind): boolean => /Range|Ring|HandOff/.test(type);

const RESPONSE_BEATS = ['write-acknowledged', 'write-succeeded', 'read-returned', 'read-siblings'];

/** A caption names the responses that have arrived. A label on a later one would seem to contradict it. While a read still
 * collects its responses, they all show their values. */
const isOtherResponse = ({ type }: MessageView, beat: Followed['beat']): boolean =>
  (type === 'AcknowledgePut' || type === 'ReturnReplica') && RESPONSE_BEATS.includes(beat?.kind ?? '');

/** Whether a message asks for or returns a replica's value that its get does not wait for. `end` must include the get's response. */
export function isUnawaitedRead({ type, from, to, request }: MessageView, end: ClusterView): boolean {
  const get = request === undefined ? undefined : end.requests.recent.get(request);
  if (get?.outcome !== 'ok' || (type !== 'ReadReplica' && type !== 'ReturnReplica')) return false;

  return !get.counted.includes(type === 'ReadReplica' ? to : from);
}

/** Labels one message per link: those of the beat, the followed key's requests and repairs, and hint deliveries. */
export function messageFlows(sprites: readonly MessageSprite[], view: ClusterView, followed: Followed): Flow[] {
  const inStory = ({ id }: MessageView) => id === followed.selected || followed.beat?.messages.includes(id) === true;
  const isOfKey = ({ key, request, type }: MessageView) => {
    if (request === undefined) return key !== undefined && key === followed.key;
    // In a lesson, an earlier write that is still on its way explains what the beat's request finds.
    const isDelayedWrite = followed.prefersValues === true && type === 'ReplicatePut';
    if (isLoadRequest(request) || (request !== (followed.beat?.request ?? request) && !isDelayedWrite)) return false;
    return followed.key === undefined || followed.key === (key ?? view.requests.recent.get(request)?.key);
  };
  const byLink = new Map<string, MessageSprite>();
  const together = new Map<string, number>();
  for (const sprite of sprites) {
    const { flight, phase } = sprite;
    const isHint = flight.type === 'DeliverHint';
    // Without a story, a hint passes too quickly to be read, so its label stays a little longer.
    const lingers = isHint && phase === 'arrived' && followed.beat === undefined;
    if (isTransfer(flight.type) || (phase !== 'flying' && !lingers)) continue;
    if (!inStory(flight) && !isHint && (!isOfKey(flight) || isOtherResponse(flight, followed.beat))) continue;
    const link = followed.regionLink?.(flight) ?? `${flight.from}>${flight.to}`;
    together.set(`${link} ${flight.type}`, (together.get(`${link} ${flight.type}`) ?? 0) + 1);
    if (!byLink.has(link) || inStory(flight) || (isHint && flight.key === followed.key)) byLink.set(link, sprite);
  }
  const all = [...byLink.values()];
  const shown = all.length > MAX_LABELS ? all.filter(({ flight }) => inStory(flight)).slice(0, MAX_LABELS) : all;
  return shown.map(({ flight, along, phase }) => {
    const { name: term, value: carried = [], look } = messageLabel(flight, view);
    // The versions of another key have the same names and colours as those on the cards.
    const isOtherKey = !followed.prefersValues && (flight.key ?? followed.key) !== (followed.key ?? flight.key);
    const value = isOtherKey ? [] : carried;
    const single = followed.hidesRepairName && flight.type === 'RepairReplica' ? 'update' : term;
    const regionLink = followed.regionLink?.(flight);
    const count = regionLink === undefined ? 1 : (together.get(`${regionLink} ${flight.type}`) ?? 1);
    const hasValue = look === 'bare' && value.length > 0 && !followed.hidesValues;
    const counted = count === 1 ? single : `${hasValue ? '' : `${single} `}×${count}`;
    // The nodes of one region stand too close for a label between them.
    const name = followed.regionLink !== undefined && regionLink === undefined ? '' : counted;
    const isBare = look === 'bare' && count === 1 && !isOtherKey;
    const isLong = chipsText(value).length + (isBare ? 0 : name.length) > MAX_LABEL_CHARACTERS;
    const chips = value.map((chip) => (chip.hasHash || (isLong && !followed.prefersValues) ? onlyName(chip) : chip));

    return {
      from: flight.from,
      to: flight.to,
      along,
      name,
      chips: followed.hidesValues ? [] : chips,
      isBare,
      tone: look === 'hint' ? 'warn' : messageTone(flight.type),
      message: flight,
      hasArrived: phase === 'arrived',
      lostAt: lossOf(flight, view),
    };
  });
}

const COPIES: readonly MessageKind[] = ['ReplicatePut', 'DeliverHint', 'RepairReplica'];

/** Returns the followed key's writes, their acks, hints and repairs that are under way, or have arrived after `since`. */
export function copyFlows(view: ClusterView, followed: Followed, since: number): Flow[] {
  const { ended, inFlight } = view.messages;
  const arrived = ended.filter(({ end }) => end?.how === 'delivered' && end.at > since);
  const sprites = [...arrived, ...inFlight.values()]
    .filter(({ type, sentAt }) => COPIES.includes(type) || (type === 'AcknowledgePut' && sentAt > since))
    .map((flight): MessageSprite => ({ flight, along: flight.end ? 0.7 : 0, phase: 'flying', strength: 1 }));

  const flows = messageFlows(sprites, view, { ...followed, beat: undefined });
  return flows.map((flow) => ({ ...flow, isKept: true, hasArrived: flow.message?.end !== undefined }));
}

/** Where a message is lost. The playhead can lie between its sending on a cut link and its loss. */
function lossOf(message: MessageView, { links }: ClusterView): number | undefined {
  const { from, to, sentAt, end } = message;
  if (end === undefined) return (links.cut.get(`${from}>${to}`)?.since ?? Number.NaN) <= sentAt ? MIDDLE : undefined;
  if (end.how === 'delivered') return undefined;

  const position = lossPosition(message, end.how, end.at);
  return position === CUT_MARK ? MIDDLE : Math.min(LAST_LOSS_POSITION, position);
}

/** A healthy replica responds well within this fraction of the timeout, and needs no timer. */
const USUAL_WAIT = 0.4;
/** The line of an expired timer stays until this many timeouts after its message, to explain what is sent instead. */
const EXPIRED_STAY = 1.9;

/**
 * Returns a line for each wait whose message is lost or overdue, and a label on the first that still matters.
 * `isStill` draws no countdown, for reduced motion.
 */
export function timerFlows(waits: readonly ReplicaWait[], at: number, timeoutMs: number, isStill: boolean): Flow[] {
  let hasTimer = false;
  return waits.slice(0, MAX_LABELS).flatMap(({ message, hasTimedOut, isCause }): Flow | readonly [] => {
    const { from, to, sentAt, due, end } = message;
    const elapsed = (at - sentAt) / 1000 / timeoutMs;
    const reach = end === undefined || end.how === 'delivered' ? undefined : lossPosition(message, end.how, end.at);
    const isLost = reach !== undefined && at >= sentAt + reach * (due - sentAt);
    if ((!isLost && elapsed < USUAL_WAIT) || (!isCause && elapsed > (hasTimedOut ? EXPIRED_STAY : 1.5))) return [];
    const isOver = hasTimedOut && elapsed >= 1;
    const left = isStill
      ? `up to ${durationText(timeoutMs)}`
      : `${durationText(Math.ceil(Math.max(0, 1 - elapsed) * timeoutMs))} left`;
    const isLabelled = (!isOver || isCause) && !hasTimer;
    hasTimer ||= isLabelled;
    return {
      from,
      to,
      along: 0.35,
      name: isLabelled ? `${truncateMiddle(to, 10)}: ${isOver ? 'timed out' : left}` : '',
      chips: [],
      tone: isOver ? 'bad' : 'ink2',
      remaining: isOver ? 0 : isStill ? 1 : Math.max(0, 1 - elapsed),
      lostAt: isLost ? (reach < 0.9 ? MIDDLE : LAST_LOSS_POSITION) : undefined,
    };
  });
}

const batchBetween = (sprites: readonly MessageSprite[], from: NodeId, to: NodeId) =>
  sprites.find(
    ({ flight, phase }) => flight.type === 'SendRange' && flight.from === from && flight.to === to && phase !== 'lost',
  );

/** During a join the cards show the keys, so a link has a chip only while its batch travels. */
export function joinFlows(keys: readonly MovingKey[], sprites: readonly MessageSprite[], view: ClusterView): Flow[] {
  if (view.ring.change === undefined) return [];

  return keys.flatMap((moving): Flow | readonly [] => {
    const { key, from, to } = moving;
    if (isHeldBy(view, key, to)) return { from, to, along: 1, name: '', chips: [], tone: 'ink2' };

    const along = batchBetween(sprites, from, to)?.along;
    if (along === undefined) return [];
    return { from, to, along, name: 'copy', chips: [batchChip(view, moving)], isBare: true, tone: 'accent' };
  });
}

/** Each key is requested from its old replica, travels with the batch on its link, and turns green once it is stored. */
export function keyFlows(keys: readonly MovingKey[], sprites: readonly MessageSprite[], view: ClusterView): Flow[] {
  return keys.map(({ key, from, to, others }) => {
    const request = sprites.find(
      ({ flight, phase }) =>
        flight.type === 'StreamRange' && flight.from === to && flight.to === from && phase === 'flying',
    );
    const isStored = view.versions.get(key)?.holders.has(to) === true;
    if (request !== undefined && !isStored)
      return { from: to, to: from, along: request.along, name: 'request keys', chips: [], tone: 'ink2' };
    const batch = batchBetween(sprites, from, to);
    const chips = [keyChip(view, key)];
    const along = isStored ? 1 : (batch?.along ?? 0);
    const [sending, sent] =
      others.length === 0 ? ['copy', '✓ copied'] : [`+${others.length} more`, `+${others.length} more ✓`];
    return { from, to, along, name: isStored ? sent : sending, chips, tone: isStored ? 'ok' : 'accent' };
  });
}
