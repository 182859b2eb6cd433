// The record of each request as its client saw it. Every figure and verdict about requests is counted from these.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { EventOf, Operation, Outcome } from '../events/event';
import type { AcknowledgedWrite } from './acknowledged-writes';

export interface RequestRecord {
  /** The ID of the latest attempt. */
  readonly request: RequestId;
  /** Both are undefined until a load's client on a stalled node has chosen its operation. */
  readonly op: Operation | undefined;
  readonly key: string | undefined;
  /** Set only while a named client's request waits for a paused node to receive it. */
  readonly client?: string;
  /** When the client meant to send the request. Its latency runs from here, as in wrk2. */
  readonly at: LabTime;
  /** The node that the client tried first; `lab` if a request made by hand reached none. */
  readonly node: NodeId | 'lab';
  /** The node of the latest attempt; `lab` if none could receive it. */
  readonly via: NodeId | 'lab';
  readonly attempts: number;
  /**
   * `pending`: a running node is working on it. `unanswered`: its node is paused, was down when it was due, or was lost
   * in a reload. A response can still follow when a paused node resumes.
   */
  readonly outcome: Outcome | 'pending' | 'unanswered';
  /** For an unanswered request: the reason. */
  readonly obstacle?: 'paused' | 'down' | 'reload' | undefined;
  /** When the request met a paused node, if that was after it was due. */
  readonly stalledAt?: LabTime;
  /** The response to the last attempt, or its timeout. */
  readonly end?: EventOf<'RequestAnswered' | 'ClientTimedOut'>;
  /** The distance of the latest attempt, if its client had to go to another datacenter. */
  readonly oneWayUs?: number | undefined;
  /** The node went down after it had received the last attempt. */
  readonly isInterrupted?: boolean;
  /** A stale read: the newest write that was acknowledged before the read began, and that it missed. */
  readonly missed?: AcknowledgedWrite | undefined;
  /** A read that went backwards: the newest version that it missed although an earlier, finished read had returned it. */
  readonly wentBack?: AcknowledgedWrite | undefined;
}

export interface RecordChange {
  /** Undefined for a new request. */
  readonly before: RequestRecord | undefined;
  readonly after: RequestRecord;
}

export interface RecordsView {
  /** The requests that may still get a response, by their latest attempt. */
  readonly open: ReadonlyMap<RequestId, RequestRecord>;
  /** What the latest event changed. */
  readonly changes: readonly RecordChange[];
  /** When each recent attempt of a write ended with an unknown outcome. It may still take effect. */
  readonly givenUp: ReadonlyMap<RequestId, LabTime>;
}
