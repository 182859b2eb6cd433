// What the story knows about one request while it is in progress.

import type { LabTime, NodeId } from '#base/ids.ts';
import { LAB, type Target } from '../events/event';
import type { ReplicaStatus } from '../facts/replicas';
import { contactWith } from '../projections/exchanges';
import type { Beat } from './beat';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { ClientOperation } from './statements/request-statements';
import type { StatementOfKind } from './statements/statement';
import { type Named, versionsText } from './statements/terms';

export interface StoryRequest {
  readonly received: NodeEvent<'RequestReceived'>;
  /** The first beat. Undefined if the request is only counted in a summary. */
  opening: Beat | undefined;
  /** `brief`: the user has seen such a request twice, so it gets more beats only if something unusual happens. */
  detail: 'full' | 'brief';
  isRoutine: boolean;
  /** The beat in which the entry node forwards the write. */
  forwarding: Beat | undefined;
  coordinator: NodeId | undefined;
  needed: number;
  readonly targets: Target[];
  /** The targets that were added after another timed out or rejected the request. */
  readonly replacements: Set<NodeId>;
  /** The replicas that have responded in the current phase. */
  responders: NodeId[];
  /** Each node that has begun to coordinate it, with the replicas that have acknowledged that node's write. */
  readonly coordinations: { readonly node: NodeId; readonly acknowledged: Set<NodeId> }[];
  /** What each replica held when it responded to a read. */
  readonly returned: Map<NodeId, readonly Named[]>;
  /** A replica changed while the read was under way, so it may have read its disk before that. */
  hasRaced: boolean;
  /** The nodes that held those versions only as hints. */
  readonly readFromHint: Set<NodeId>;
  /** How those versions compared with the key's current ones at that moment. */
  readonly statuses: Map<NodeId, ReplicaStatus['status']>;
  /** How many of the responses have counted towards the quorum. */
  counted: number;
  /** `keeps`: under last-write-wins, the coordinator's own version, if it wins against the new one. */
  write:
    | {
        readonly created: StatementOfKind<'version-created'>;
        readonly labelled: Named;
        readonly keeps: Named | undefined;
      }
    | undefined;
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

/** Whether a cut or a crash stopped the request's message to the node, or the response. */
export function wasUnreachable({ received }: StoryRequest, node: NodeId, { view }: ClusterFacts): boolean {
  const { is, because } = contactWith(view.requests.exchanges.get(received.request), node) ?? {};
  return is === 'lost' && (because === 'cut' || because === 'down');
}

export function operationOf({ received }: StoryRequest, facts: ClusterFacts): ClientOperation {
  const { client, op, key } = received;
  return { client, op, key: facts.keyName(key), value: op === 'put' ? facts.nameOfPut(received) : undefined };
}

/** Returns what each responder held, in words, or undefined for one that held nothing. */
export const responseTexts = ({ responders, returned }: StoryRequest): readonly (string | undefined)[] =>
  responders.map((node) => {
    const versions = returned.get(node);
    return versions && versionsText(versions);
  });

/** Two coordinators can work on a write at once. Returns the responders of one that reached its quorum. */
export function decidingResponders(
  { coordinations, responders }: StoryRequest,
  { node, needed }: NodeEvent<'RequestAnswered'>,
): NodeId[] {
  if (coordinations.length < 2) return responders;

  const quorums = coordinations.filter(({ acknowledged }) => acknowledged.size >= Math.max(1, needed));
  const own = quorums.findLast((quorum) => quorum.node === node);
  const deciding = own ?? (responders.length < needed ? quorums[0] : undefined);
  return deciding === undefined ? responders : [...deciding.acknowledged];
}
