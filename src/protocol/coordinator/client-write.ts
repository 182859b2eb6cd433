// The state of a put or delete while it is routed to its coordinator.
import type { NodeId, RequestId } from '../../base/ids';
import type { RequestQuorum } from '../quorum-levels';
import type { Value } from '../value';
import type { Clock } from '../versions/clock';

export interface ClientWrite {
  readonly request: RequestId;
  readonly op: 'put' | 'delete';
  readonly key: string;
  readonly value: Value | undefined;
  readonly context: Clock;
  /** The write's own quorum; undefined if it uses the cluster's W. */
  readonly quorum: RequestQuorum | undefined;
  /** Nodes that the write was forwarded to earlier without a response. One of them may have stored it. */
  readonly mayBeAt: readonly NodeId[];
  /** The node that forwarded the write; undefined if the client contacted this node. */
  readonly origin: NodeId | undefined;
}
