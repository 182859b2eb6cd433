// The state of a put or delete while it is routed to its coordinator.
import type { NodeId, RequestId } from '#base/ids.ts';
import type { RequestQuorum } from '../quorum-levels';
import type { Value } from '../value';
import type { Clock } from '../versions/clock';

export interface ClientWrite {
  readonly request: RequestId;
  readonly op: 'put' | 'delete';
  readonly key: string;
  readonly value: Value | undefined;
  readonly context: Clock;
  /** The per-request quorum; undefined if the write uses the cluster's W. */
  readonly quorum: RequestQuorum | undefined;
  /** Earlier forwarding targets that never responded. One of them may have stored the write. */
  readonly mayBeAt: readonly NodeId[];
  /** The node that forwarded the write; undefined if the client contacted this node. */
  readonly origin: NodeId | undefined;
  /** Set on the entry node. Forwards a write whose hint it cannot store; returns false if no coordinator is left. */
  readonly forwardInstead?: () => boolean;
  /** See `CoordinateWrite.stampBy`. */
  readonly stampBy?: number | undefined;
}
