// The path of one request through the cluster: its coordinator, and the nodes that rejected it or timed out.
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { versionText } from '#store/protocol/ring/configuration.ts';
import type { EventOf, LabEvent } from '../../trace/events/event';
import type { ReceivedEvent } from '../trace-model/requested-quorum';
import type { AdoptedRing } from '../trace-model/ring-history';
import type { ClusterHistory } from './cluster-history';

type Rejection = EventOf<'ReplicaRefused'>['because'] | 'outdated-ring';

export interface Attempt {
  readonly received: ReceivedEvent;
  readonly entry: NodeId;
  readonly entryRing: AdoptedRing | undefined;
  /** The node that was last asked to coordinate. */
  coordinator: NodeId;
  coordinatorRing: AdoptedRing | undefined;
  forwardedAt: number;
  /** The nodes that did not accept the forwarded write in time. */
  readonly silentCoordinators: NodeId[];
  readonly timedOut: NodeId[];
  /** If a fallback coordinates: the targets for the home replica that it stands in for. They count as one with it. */
  duplicates: readonly NodeId[];
  /** When each of the `silentCoordinators` timed out. */
  readonly forwardTimeoutsAt: number[];
  /** By coordinator: when its replicas timed out. */
  readonly replicaTimeoutsAt: Map<string, number[]>;
  readonly rejections: Map<NodeId, Rejection>;
  /** How long the request waited in each node's queue (rule 47). */
  readonly queuedUs: Map<string, number>;
}

export const beginAttempt = (received: ReceivedEvent, entry: NodeId, history: ClusterHistory): Attempt => ({
  received,
  entry,
  entryRing: history.ringAt(entry),
  coordinator: entry,
  coordinatorRing: history.ringAt(entry),
  forwardedAt: received.at,
  silentCoordinators: [],
  timedOut: [],
  duplicates: [],
  forwardTimeoutsAt: [],
  replicaTimeoutsAt: new Map(),
  rejections: new Map(),
  queuedUs: new Map(),
});

function duplicatesIn({ node: coordinator, targets }: EventOf<'CoordinationStarted'>): readonly NodeId[] {
  const owner = targets.find(({ node }) => node === coordinator)?.standsInFor;
  return targets.flatMap(({ node, standsInFor = node }) => (node !== coordinator && standsInFor === owner ? node : []));
}

/** REQUIRES: the event belongs to the attempt's request. */
export function advanceAttempt(attempt: Attempt, event: LabEvent, history: ClusterHistory): void {
  const setCoordinator = (node: NodeId): void => {
    attempt.coordinator = node;
    attempt.coordinatorRing = history.ringAt(node);
  };

  switch (event.kind) {
    case 'RequestForwarded':
      setCoordinator(event.to);
      attempt.forwardedAt = event.at;
      break;
    case 'CoordinatorSilent':
      attempt.silentCoordinators.push(event.asked);
      attempt.forwardTimeoutsAt.push(event.at);
      if (event.next !== undefined) setCoordinator(event.next);
      break;
    case 'CoordinationStarted':
    case 'RequestRefused':
      if (event.node === attempt.entry) setCoordinator(attempt.entry);
      else if (event.node === attempt.coordinator) setCoordinator(attempt.coordinator);
      if (event.kind === 'CoordinationStarted' && event.node === attempt.coordinator)
        attempt.duplicates = duplicatesIn(event);
      break;
    case 'ReplicaTimedOut':
      if (event.node === attempt.coordinator) attempt.timedOut.push(event.replica);
      getOrInsert(attempt.replicaTimeoutsAt, event.node, () => []).push(event.at);
      break;
    case 'ReplicaRefused':
      attempt.rejections.set(event.replica, event.because);
      break;
    case 'RequestQueued':
      attempt.queuedUs.set(event.node, (attempt.queuedUs.get(event.node) ?? 0) + event.waitUs);
      break;
    case 'RequestAnswered':
      if (event.reasonData?.code === 'coordinator-hint-limit') attempt.rejections.set(attempt.coordinator, 'no-hint');
      break;
    case 'RequestOutdated':
      if (event.ring !== versionText(attempt.coordinatorRing ?? { term: 0, epoch: 0 }))
        attempt.rejections.set(event.replica, 'outdated-ring');
      break;
    default:
  }
}
