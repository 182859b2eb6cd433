// What the story knows about one request while it is in progress.

import type { LabTime, NodeId } from '../../base/ids';
import { LAB, type Target } from '../events/event';
import type { ReplicaStatus } from '../facts/replicas';
import type { Beat } from './beat';
import type { ClusterFacts, NodeEvent } from './cluster-facts';

export interface StoryRequest {
  readonly received: NodeEvent<'RequestReceived'>;
  readonly client: string;
  /** The first beat. Undefined if the request is only counted in a summary. */
  opening: Beat | undefined;
  /** `brief`: the user has seen such a request twice, so it gets more beats only if something unusual happens. */
  detail: 'full' | 'brief';
  isRoutine: boolean;
  coordinator: NodeId | undefined;
  needed: number;
  readonly targets: Target[];
  /** The targets that were added after another timed out or rejected the request. */
  readonly replacements: Set<NodeId>;
  /** The replicas that have responded in the current phase. */
  responders: NodeId[];
  /** What each replica held when it responded to a read. */
  readonly returned: Map<NodeId, string>;
  /** The nodes that held those versions only as hints. */
  readonly readFromHint: Set<NodeId>;
  /** How those versions compared with the key's current ones at that moment. */
  readonly statuses: Map<NodeId, ReplicaStatus['status']>;
  /** How many of the responses have counted towards the quorum. */
  counted: number;
  /** `keeps`: under last-write-wins, the coordinator's own version, if it wins against the new one. */
  write: { readonly value: string; readonly keeps: string | undefined; readonly detail: string } | undefined;
  /** Whether a beat has given the clock of `write`. */
  isClockGiven: boolean;
  merge: NodeEvent<'SiblingsMerged'> | undefined;
  refusal: NodeEvent<'RequestRefused'> | undefined;
  /** When the first message was lost. Later losses are left to the timeouts that they cause. */
  lostAt: LabTime | undefined;
  /** The coordinator has decided the outcome, which may still be on its way to the client. */
  isDecided: boolean;
  isAnswered: boolean;
  isClosed: boolean;
}

/** Returns the node that received the request. There is none if it was down, and the lab responded in its place. */
export const entryNodes = ({ received: { node } }: StoryRequest): readonly NodeId[] =>
  String(node) === LAB ? [] : [node];

/** Describes the operation, as in `put cart = “pen”`. */
export function operationText({ received: { op, key, value } }: StoryRequest, facts: ClusterFacts): string {
  return `${op} ${facts.keyText(key)}${op === 'put' ? ` = ${facts.quoted(key, value)}` : ''}`;
}

/** Names the quorum that the request waits for: `W=2`, `PR=2` or `W=each_quorum`. */
export function quorumText({ received: { op, quorum } }: StoryRequest, needed: number): string {
  const [name, any, home] = op === 'get' ? ['R', quorum?.r, quorum?.pr] : ['W', quorum?.w, quorum?.pw];
  if (any === 'local_quorum' || any === 'each_quorum') return `${name}=${any}`;
  return `${name}=${needed}${home ? `, P${name}=${home}` : ''}`;
}
