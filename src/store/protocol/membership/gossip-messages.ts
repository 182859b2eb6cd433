// Messages for gossip and failure detection (rules 22 to 24).
import type { NodeId } from '#base/ids.ts';
import type { RingVersion } from '../ring/configuration';

export type GossipMessage = Gossip | AskSuspicion | AnswerSuspicion | Ping | AnswerPing;

/** The sender's membership table (rule 22), including the nodes it has marked down (rule 23). */
export interface Gossip {
  readonly kind: 'Gossip';
  readonly table: readonly GossipRow[];
  /** The sender's ring version. If the receiver has another version, the newer configuration goes to the older node. */
  readonly ring: RingVersion;
}

export interface GossipRow {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly heartbeat: number;
  /** True if the sender has marked this incarnation down. */
  readonly down: boolean;
}

/** Asks whether the receiver is reachable, in a search for fallbacks (rule 48). */
interface Ping {
  readonly kind: 'Ping';
}

interface AnswerPing {
  readonly kind: 'AnswerPing';
}

export interface AskSuspicion {
  readonly kind: 'AskSuspicion';
  readonly suspect: NodeId;
  readonly incarnation: number;
  readonly heartbeat: number;
}

export interface AnswerSuspicion {
  readonly kind: 'AnswerSuspicion';
  readonly suspect: NodeId;
  /** The suspect's latest incarnation and heartbeat known to the responder. */
  readonly incarnation: number;
  readonly heartbeat: number;
  /** True if the responder has also seen no new heartbeat for `suspectAfterMs`. */
  readonly confirms: boolean;
}
