// What became of a request at each node that it needed.
import type { LabTime, MessageId, NodeId } from '#base/ids.ts';

/** Why a replica rejected its part of a request. */
export type Rejection = 'hint-limit' | 'overloaded' | 'disk-full' | 'rebuilding' | 'newer-ring';

/** `suspected`: it was believed to be down, although reachable. `dropped` and `delayed`: the user did that to a message. */
export type Hindrance =
  | Rejection
  | 'down'
  | 'paused'
  | 'cut'
  | 'suspected'
  | 'dropped'
  | 'delayed'
  | 'lossy-link'
  | 'slow-link'
  | 'slow-disk'
  | 'queued';

export interface Contact {
  /** `lost`: the message or its response was. `late`: the sender gave up on it. `waiting`: none of these, so far. */
  readonly is: 'not-asked' | 'waiting' | 'lost' | 'refused' | 'late' | 'answered';
  /** The node that sent the request there, or skipped it. Undefined for the client, or if no node got that far. */
  readonly from: NodeId | undefined;
  /** Undefined if nothing hindered the request there, or the trace does not show what did. */
  readonly because: Hindrance | undefined;
}

/** One node's request to another, or to itself. A node that coordinates a forwarded write is asked twice. */
export interface Exchange {
  readonly node: NodeId;
  readonly contact: Contact;
  /** When `contact` last changed. */
  readonly at: LabTime;
  /** The response is on its way, so the state of the node no longer matters. */
  readonly hasResponded: boolean;
  /** The request and its responses, for as long as their fate can change `contact`. */
  readonly messages: readonly MessageId[];
}
