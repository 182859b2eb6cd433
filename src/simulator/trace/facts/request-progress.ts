// When a request is over, and which other request it overlapped.
import { type LabTime, usFromMs } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { ClusterView, MessageView, RequestView } from '../views/views';
import { isResponsive } from './faults';
import { ringWaitCause } from './ring-wait';

type Cluster = Pick<ClusterView, 'nodes' | 'cluster' | 'messages'>;

const isPaused = ({ nodes }: Cluster, node: RequestView['via']): boolean =>
  node !== 'lab' && nodes.get(node)?.paused === true;

/**
 * Whether running the clock will bring the request to its end. It has ended once its client has the response, and the
 * coordinator has closed it, has stopped, has passed the timeout, or lacks only the responses of paused replicas. A get
 * also lasts until its read repair is stored. An unanswered request at a paused node makes no progress.
 */
export function isUnderWay(view: Cluster, request: RequestView, now: LabTime): boolean {
  const { outcome, via, coordinator, closedAt, startedAt, replicas } = request;
  if (outcome === 'running') return !isPaused(view, via);
  if (now - startedAt >= usFromMs(view.cluster.settings?.requestTimeoutMs ?? 0)) return false;
  if (closedAt !== undefined) return request.op === 'get' && isRepairing(view, request, now);
  if (coordinator === undefined || !isResponsive(view, coordinator)) return false;

  const silent = replicas.filter(({ state }) => state === 'waiting' || state === 'timed-out');
  const waitsOnlyForPaused = silent.length > 0 && silent.every(({ node }) => isPaused(view, node));
  return !waitsOnlyForPaused;
}

/** A replica reads its own version and then writes, and may have to wait for one other write. */
const DISK_OPERATIONS_PER_REPAIR = 3;

function isRepairing(view: Cluster, { key, closedAt }: RequestView, now: LabTime): boolean {
  const isRepair = (message: MessageView) =>
    message.type === 'RepairReplica' &&
    message.key === key &&
    message.sentAt === closedAt &&
    !isPaused(view, message.to);

  const { inFlight, ended } = view.messages;
  const storedAt = now - DISK_OPERATIONS_PER_REPAIR * usFromMs(view.cluster.settings?.disk.maxMs ?? 0);
  const justArrived = ended.slice(ended.findLastIndex(({ end }) => (end?.at ?? 0) < storedAt) + 1);
  return justArrived.some(isRepair) || [...inFlight.values()].some(isRepair);
}

/** Leaves out the requests of generated traffic. */
export const requestsUnderWay = (view: ClusterView, now: LabTime): readonly RequestView[] =>
  [...view.requests.recent.values()].filter((each) => !isLoadRequest(each.request) && isUnderWay(view, each, now));

export const hasTraffic = ({ traffic }: Pick<ClusterView, 'traffic'>): boolean =>
  traffic.periods.at(-1)?.conditions.load !== undefined;

/** Whether running the clock will advance traffic, a request or a change of the ring. */
export function hasWorkUnderWay(view: ClusterView, now: LabTime): boolean {
  const { change, joining, leaving } = view.ring;
  const isChanging = change !== undefined || joining.length > 0 || leaving.length > 0;
  return (
    hasTraffic(view) || (isChanging && ringWaitCause(view) === undefined) || requestsUnderWay(view, now).length > 0
  );
}

/** Returns a write of the same key that was unanswered at some moment between the start of the get and its response. */
export function writeOverlapping(get: RequestView, requests: Iterable<RequestView>): RequestView | undefined {
  if (get.op !== 'get') return undefined;

  const endOf = ({ answeredAt }: RequestView) => answeredAt ?? Number.POSITIVE_INFINITY;
  return [...requests].findLast(
    (other) =>
      other.op !== 'get' &&
      other.key === get.key &&
      !isLoadRequest(other.request) &&
      other.startedAt < endOf(get) &&
      get.startedAt < endOf(other),
  );
}
