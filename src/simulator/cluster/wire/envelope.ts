// The data sent between nodes: batches of messages, each with an ID and a due time.
import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import type { Message } from '#store/protocol/messages.ts';
import type { MessageKind } from './lab-event';

export interface Envelope {
  /** The message's ID; empty for an untraced message. */
  readonly id: MessageId;
  /** Orders messages on one link: 2 × the message number, plus 1 for a duplicate. */
  readonly order: number;
  readonly due: LabTime;
  readonly message: Message;
  /** Set if the message belongs to a load request that is left out of the trace. */
  readonly untraced?: true;
}

/** All messages from one node to another in one simulation window. */
export interface Batch {
  readonly session: number;
  readonly window: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's number, which breaks ties between events at the same instant. */
  readonly source: number;
  readonly envelopes: readonly Envelope[];
}

/**
 * The purpose of a message. `request` (client traffic) and `upkeep` (anti-entropy, transfers, purges) count as pending
 * work. `gossip` and `question` (suspicion checks, pings) do not, because they can go on forever. The `auto` speed slows down
 * for `request` and `question` messages.
 */
export type MessageClass = 'request' | 'upkeep' | 'question' | 'gossip';

export const MESSAGE_CLASS: Readonly<Record<MessageKind, MessageClass>> = {
  CoordinateWrite: 'request',
  AcceptWrite: 'request',
  ReportWrite: 'request',
  ReplicatePut: 'request',
  AcknowledgePut: 'request',
  RefuseHint: 'request',
  RefuseWrite: 'request',
  ReadReplica: 'request',
  ReturnReplica: 'request',
  RefuseRead: 'request',
  RejectOverloaded: 'request',
  ExtendTimeout: 'request',
  RepairReplica: 'request',
  DeliverHint: 'request',
  AcknowledgeHint: 'request',
  CompareMerkle: 'upkeep',
  AnswerMerkle: 'upkeep',
  ListBucket: 'upkeep',
  AnswerBucket: 'upkeep',
  ExchangeCopies: 'upkeep',
  ReturnCopies: 'upkeep',
  RefuseOutdated: 'request',
  StreamCopies: 'upkeep',
  SendCopies: 'upkeep',
  StreamRange: 'upkeep',
  SendRange: 'upkeep',
  ReportRangesReceived: 'upkeep',
  HandOffKey: 'upkeep',
  AcknowledgeHandOff: 'upkeep',
  ProposeRingChange: 'gossip',
  RefuseRingChange: 'gossip',
  AmendRing: 'gossip',
  AskRing: 'gossip',
  AdoptRing: 'gossip',
  AcknowledgeRing: 'gossip',
  ClaimRing: 'gossip',
  PromiseRing: 'gossip',
  ConfirmTombstone: 'upkeep',
  AnswerTombstone: 'upkeep',
  ReapTombstone: 'upkeep',
  AcknowledgeReap: 'upkeep',
  Gossip: 'gossip',
  AskSuspicion: 'question',
  AnswerSuspicion: 'question',
  Ping: 'question',
  AnswerPing: 'question',
};

export const countsAsPendingWork = (type: MessageKind): boolean =>
  MESSAGE_CLASS[type] === 'request' || MESSAGE_CLASS[type] === 'upkeep';

export const slowsPlayback = (type: MessageKind): boolean =>
  MESSAGE_CLASS[type] === 'request' || MESSAGE_CLASS[type] === 'question';

export const keyOf = (message: Message): string | undefined => ('key' in message ? message.key : undefined);
export const requestOf = (message: Message): RequestId | undefined =>
  'request' in message ? message.request : undefined;
