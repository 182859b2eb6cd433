// What the story knows about one request while it is in progress.
import type { LabTime, NodeId } from '../../base/ids';
import { LAB, type Target } from '../events/event';
import type { AcknowledgedWrite } from '../views/acknowledged-writes';
import type { Beat } from './beat';
import type { NodeEvent, Write } from './cluster-facts';
import { keyText, quoted } from './wording';

export interface StoryRequest {
  readonly received: NodeEvent<'RequestReceived'>;
  readonly client: string;
  /** The acknowledged writes that a read must return in order not to be stale. */
  readonly expected: readonly AcknowledgedWrite[];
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
  write: Write | undefined;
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
export function operationText({ received: { op, key, value } }: StoryRequest): string {
  return op === 'put' ? `put ${keyText(key)} = ${quoted(value)}` : `${op} ${keyText(key)}`;
}
