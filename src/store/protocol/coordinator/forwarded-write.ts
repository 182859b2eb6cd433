// The state of a client write that this node has forwarded to a coordinator (rule 7).
import type { LabTime, NodeId } from '#base/ids.ts';
import type { ClientReply } from '../outputs';
import type { ClientWrite } from './client-write';

export interface ForwardedWrite {
  readonly clientWrite: ClientWrite;
  /** The coordinators tried so far; the current one is last. */
  readonly forwardedTo: NodeId[];
  /** Coordinators that rejected the write. They stored nothing. */
  readonly rejectedBy: NodeId[];
  /** Those of them whose disk is full. */
  readonly fullDisks: NodeId[];
  forwardedAt: LabTime;
  accepted: boolean;
  response: ClientReply | undefined;
}
