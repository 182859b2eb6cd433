// Projects the lifecycle of each client request, and its exchanges with the replicas. An acknowledgement counts when
// the coordinator receives it (ReplicaAnswered), not when it is sent.

import { dropOldest } from '#base/collections.ts';
import { type LabTime, labTime, type NodeId, type RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { versionId } from '../events/causality';
import { type EventOf, LAB, type LabEvent, type ReplicaState, type Target } from '../events/event';
import { isOverwrite } from '../facts/overwrite';
import { countOfResponse } from '../facts/quorum-count';
import { rejectionOf } from '../facts/rejection';
import { isSampleRequest } from '../facts/sample-writes';
import { isBeyondReach } from '../facts/write-fate';
import { setBounded } from '../views/bounded';
import type { ClientEntry, ClusterView, Exchange, ReplicaView, RequestView } from '../views/views';
import { type ClientContexts, recordResponse } from './client-contexts';
import { afterMessageEvent, afterRequestEvent, afterStop } from './exchanges';
import type { Projection } from './projection';
import { endedRecord } from './records';

export const MAX_REQUESTS = 500;
/** This many of them are the user's latest, however much traffic has followed. */
const MAX_OWN_REQUESTS = 100;
const MAX_CLIENT_ENTRIES = 32;

export interface RequestsState {
  readonly recent: Map<RequestId, RequestView>;
  readonly exchanges: Map<RequestId, readonly Exchange[]>;
  readonly own: Set<RequestId>;
  readonly known: ClientContexts;
  readonly entries: Map<string, ClientEntry>;
}

export const requestsProjection: Projection<RequestsState> = {
  initial: () => ({ recent: new Map(), exchanges: new Map(), own: new Set(), known: new Map(), entries: new Map() }),
  copy: ({ recent, exchanges, own, known, entries }) => ({
    recent: new Map(recent),
    exchanges: new Map(exchanges),
    own: new Set(own),
    known: new Map(known),
    entries: new Map(entries),
  }),
  weight: ({ recent, exchanges, known }) => recent.size + exchanges.size + known.size,
  apply(state: RequestsState, event: LabEvent, whole: ClusterView): void {
    recordExchanges(state, event, whole);
    if (event.kind === 'MessageSent' || event.kind === 'MessageDelivered') return;

    if (event.kind === 'LabOpened') abandonOpenRequests(state, event.at);
    const started = requestStartedBy(state, event);
    if (started !== undefined) {
      recordOwner(state, started);
      setAndEvict(state.recent, started.request, started, state.own);
      recordEntry(state, started, whole.cluster.session);
    }
    if (event.kind === 'WriteOverruled') markLastWriteWinsLosers(state, event, isOverwrite(whole.versions, event));

    const request = 'request' in event ? event.request : undefined;
    const view = request === undefined ? undefined : state.recent.get(request);
    if (view === undefined || isFromAbandonedCoordinator(view, event)) return;

    const next = withFreshness(applyRequestEvent(view, event), whole);
    if (next !== view) state.recent.set(view.request, next);
    if (event.kind === 'RequestAnswered' && event.siblings !== undefined && isResponseToClient(view, event))
      recordResponse(state.known, next);
  },
};

const NO_EXCHANGES: readonly Exchange[] = [];

function recordOwner({ own }: RequestsState, started: RequestView): void {
  if (isLoadRequest(started.request) || isSampleRequest(started)) return;

  own.add(started.request);
  dropOldest(own, MAX_OWN_REQUESTS);
}

function oldestOther(requests: ReadonlyMap<RequestId, unknown>, own: ReadonlySet<RequestId>): RequestId | undefined {
  for (const request of requests.keys()) if (!own.has(request)) return request;
  return undefined;
}

function setAndEvict<Value>(map: Map<RequestId, Value>, request: RequestId, value: Value, own: ReadonlySet<RequestId>) {
  map.set(request, value);
  const evicted = map.size > MAX_REQUESTS ? oldestOther(map, own) : undefined;
  if (evicted !== undefined) map.delete(evicted);
}

function recordExchanges({ exchanges, own }: RequestsState, event: LabEvent, whole: ClusterView): void {
  switch (event.kind) {
    case 'NodeKilled':
    case 'NodeCrashed':
    case 'NodePaused':
      for (const [request, before] of exchanges) exchanges.set(request, afterStop(before, event));
      return;

    case 'MessageDelivered':
    case 'MessageLost':
    case 'MessageRetimed': {
      const { inFlight, ended } = whole.messages;
      const { id, request } = (event.kind === 'MessageRetimed' ? inFlight.get(event.id) : ended.at(-1)) ?? {};
      const before = request !== undefined && id === event.id && exchanges.get(request);
      const after = before && afterMessageEvent(before, event, whole);
      if (after && after !== before) exchanges.set(request, after);
      return;
    }

    default: {
      if (!('request' in event) || event.request === undefined) return;

      const before = exchanges.get(event.request) ?? NO_EXCHANGES;
      const after = afterRequestEvent(before, event, whole);
      if (after !== before) setAndEvict(exchanges, event.request, after, own);
    }
  }
}

function recordEntry({ entries }: RequestsState, { client, request, via }: RequestView, session: number): void {
  if (client === undefined || via === 'lab' || isLoadRequest(request)) return;
  setBounded(entries, client, { request, via, session }, MAX_CLIENT_ENTRIES);
}

function withFreshness(view: RequestView, whole: ClusterView): RequestView {
  const { missed, wentBack } = endedRecord(whole.records) ?? {};
  if ((missed ?? wentBack) === undefined) return view;

  const missesLostWrite = missed !== undefined && isBeyondReach(whole, view.key, versionId(missed.dot));
  return { ...view, missed, ...(wentBack && { wentBack }), ...(missesLostWrite && { missesLostWrite }) };
}

/** The reason of a request that a reload has interrupted. No replica is to blame for it. */
export const RELOADED = 'the page was reloaded before the response arrived';

/** Ends the requests that a page reload interrupted. No event reports their outcome. */
function abandonOpenRequests({ recent }: RequestsState, at: LabTime): void {
  for (const view of recent.values()) {
    if (view.outcome === 'running') {
      recent.set(view.request, { ...view, outcome: 'unknown', reason: RELOADED, answeredAt: at, closedAt: at });
    } else if (view.closedAt === undefined && view.replicas.some(({ state }) => state === 'waiting'))
      recent.set(view.request, { ...view, closedAt: at });
  }
}

/** Marks writes that lost under last-write-wins, even if they were acknowledged long ago. */
function markLastWriteWinsLosers(
  { recent }: RequestsState,
  { key, winner, losers }: EventOf<'WriteOverruled'>,
  isOverwritten: boolean,
): void {
  for (const view of recent.values()) {
    const { minted } = view;
    if (view.key !== key || minted === undefined || view.overruledBy !== undefined) continue;
    const lost = losers.some(({ dot }) => dot.actor === minted.actor && dot.counter === minted.counter);
    if (lost) recent.set(view.request, { ...view, overruledBy: winner, ...(isOverwritten && { isOverwritten }) });
  }
}

// Returns a new view if the event starts a request: RequestReceived, or the lab's response when no node could accept
// the request. Late responses to evicted requests are recognised by their old ids and ignored.
function requestStartedBy(state: RequestsState, event: LabEvent): RequestView | undefined {
  if (event.kind === 'RequestReceived') {
    if (state.recent.has(event.request)) return undefined;
    const { request, op, key, value, context, client, all = false, quorum } = event;
    return {
      ...initialRequest(request, op, key, event),
      client,
      value,
      given: context,
      all,
      ...(quorum && { quorum }),
    };
  }
  if (event.kind !== 'RequestAnswered' || event.node !== LAB || state.recent.has(event.request)) return undefined;
  const oldest = oldestOther(state.recent, state.own);
  if (state.recent.size >= MAX_REQUESTS && oldest !== undefined && isEarlierRequest(event.request, oldest)) {
    return undefined;
  }
  return initialRequest(event.request, event.op, event.key, event);
}

/** Compares ids such as `r7` and, from the second session on, `r2.7`. False if either is a load's request. */
function isEarlierRequest(a: RequestId, b: RequestId): boolean {
  const rank = (request: RequestId): number => {
    const [, session = '1', number] = /^r(?:(\d+)\.)?(\d+)$/.exec(request) ?? [];
    return Number(session) * 2 ** 32 + Number(number);
  };
  return rank(a) < rank(b);
}

const initialRequest = (request: RequestId, op: RequestView['op'], key: string, event: LabEvent): RequestView => ({
  request,
  op,
  key,
  client: undefined,
  value: undefined,
  given: undefined,
  all: false,
  via: event.node,
  handedTo: undefined,
  silent: [],
  coordinator: undefined,
  startedAt: event.at,
  answeredAt: undefined,
  closedAt: undefined,
  preference: [],
  targets: [],
  replicas: [],
  skipped: [],
  refusal: undefined,
  answered: 0,
  counted: [],
  needed: 0,
  outcome: 'running',
  reason: undefined,
  reasonCode: undefined,
  siblings: undefined,
  merged: undefined,
  context: [],
  minted: undefined,
  overruledBy: undefined,
  missed: undefined,
});

/** True for a replica result seen by a former coordinator, which may keep working after another has taken over. */
const isFromAbandonedCoordinator = ({ coordinator, via }: RequestView, { kind, node }: LabEvent): boolean =>
  (kind === 'ReplicaAnswered' || kind === 'ReplicaTimedOut' || kind === 'ReplicaRefused') &&
  coordinator !== undefined &&
  node !== coordinator &&
  node !== via;

function applyRequestEvent(view: RequestView, event: LabEvent): RequestView {
  switch (event.kind) {
    case 'VersionMinted':
      return { ...view, minted: event.dot, mintedAt: view.mintedAt ?? event.at };
    case 'RequestForwarded':
      return { ...view, handedTo: event.to };
    case 'CoordinatorSilent':
      return { ...view, silent: [...view.silent, event.asked] };
    case 'CoordinationStarted':
      return applyCoordinationStarted(view, event, event.node as NodeId);
    case 'StorePhaseStarted':
      return applyStorePhase(view, event);

    case 'NodeSkipped': {
      const { skipped: node, because, since, standIn } = event;
      const replicas = withReplica(view.replicas, node, { state: 'skipped', replacedBy: standIn });
      return { ...view, replicas, skipped: [...view.skipped, { node, because, since: labTime(since), standIn }] };
    }
    case 'RequestRefused':
      return applyRejection(view, event, event.node as NodeId);

    case 'ReplicaAnswered': {
      const replicas = withReplica(view.replicas, event.replica, {
        state: 'acknowledged',
        ms: msSinceRequestStart(view, event.at),
        found: view.op === 'get' ? event.found : undefined,
      });
      const counts = view.outcome === 'running' && countOfResponse(event, view.answered, view.all) === 'counted';
      const counted = counts ? [...view.counted, event.replica] : view.counted;
      return { ...view, replicas, counted, answered: event.answered, needed: event.needed };
    }

    case 'ReplicaTimedOut':
      return withFailedReplica(view, event.replica, { state: 'timed-out' }, event.replacement);
    case 'ReplicaRefused': {
      const refusedFor = rejectionOf(event);
      return withFailedReplica(view, event.replica, { state: 'refused', refusedFor }, event.replacement);
    }
    case 'ReadRefused':
    case 'RequestOutdated':
      return withFailedReplica(view, event.replica, { state: 'refused', refusedFor: rejectionOf(event) });

    case 'RequestAnswered':
      return applyResponse(view, event);
    case 'RequestClosed': {
      const replicas = event.replicas.reduce<readonly ReplicaView[]>(
        (list, final) => withReplica(list, final.node, final),
        view.replicas,
      );
      return { ...view, replicas, closedAt: event.at };
    }
    default:
      return view;
  }
}

// When another coordinator takes over, the first one's progress is discarded.
function applyCoordinationStarted(
  view: RequestView,
  event: EventOf<'CoordinationStarted'>,
  coordinator: NodeId,
): RequestView {
  const takenOver = view.coordinator !== undefined && view.coordinator !== coordinator;
  const { preference, targets, needed } = event;
  const before = takenOver ? [] : view.replicas;
  const replicas = targets.reduce<readonly ReplicaView[]>(
    (list, target) => withReplica(list, target.node, waitingReplica(target, preference)),
    before,
  );
  return {
    ...view,
    coordinator,
    refusal: undefined,
    preference,
    targets,
    needed,
    replicas,
    answered: takenOver ? 0 : view.answered,
    counted: takenOver ? [] : view.counted,
    skipped: takenOver ? [] : view.skipped,
  };
}

// A rejected request contacts no replicas. Any earlier coordinator's progress is discarded.
function applyRejection(view: RequestView, event: EventOf<'RequestRefused'>, by: NodeId): RequestView {
  const { preference, needed, reached } = event;
  const skipped = event.skipped.map(({ since, ...rest }) => ({ ...rest, since: labTime(since), standIn: undefined }));
  const replicas = skipped.reduce<readonly ReplicaView[]>(
    (list, { node }) => withReplica(list, node, { state: 'skipped' }),
    [],
  );
  return {
    ...view,
    coordinator: by,
    preference,
    needed,
    targets: [],
    replicas,
    answered: 0,
    counted: [],
    skipped,
    refusal: { by, reached },
  };
}

// Resets the replicas' states when a write moves from its read phase to its store phase, because responses to the read
// do not acknowledge the write.
function applyStorePhase(view: RequestView, { held }: EventOf<'StorePhaseStarted'>): RequestView {
  const replicas = view.replicas.map((replica): ReplicaView => {
    if (replica.state === 'skipped') return replica;
    return held.includes(replica.node)
      ? { ...replica, state: 'acknowledged' }
      : { ...replica, state: 'waiting', ms: undefined, refusedFor: undefined };
  });
  return { ...view, replicas, answered: held.length, counted: held };
}

const waitingReplica = (target: Target, preference: readonly NodeId[]): Partial<ReplicaView> => ({
  role: target.standsInFor === undefined && preference.includes(target.node) ? 'primary' : 'fallback',
  standsInFor: target.standsInFor,
  state: 'waiting',
});

/**
 * Records a request's outcome. A remote coordinator's response is provisional. It is replaced by the response that the
 * client receives, from the entry node or, if that node died, from the lab.
 */
function applyResponse(view: RequestView, event: EventOf<'RequestAnswered'>): RequestView {
  if (!isResponseToClient(view, event) && view.outcome !== 'running') return view;
  const { outcome, reason, needed, siblings, merged, context } = event;
  // The lab or a forwarding node may report fewer acknowledgements than the coordinator did, so keep the higher count.
  const count = Math.max(view.answered, event.answered);
  return {
    ...view,
    answeredAt: event.at,
    outcome,
    reason,
    reasonCode: event.reasonData?.code,
    answered: count,
    needed: needed === 0 ? view.needed : needed,
    siblings: siblings ?? view.siblings,
    merged: merged ?? view.merged,
    context,
  };
}

const isResponseToClient = ({ via }: RequestView, { node }: LabEvent): boolean => node === via || node === LAB;

/** Records that a replica timed out or rejected the request, and adds its replacement, if any. */
function withFailedReplica(
  view: RequestView,
  node: NodeId,
  failure: Partial<ReplicaView>,
  replacement?: NodeId,
): RequestView {
  const replicas = withReplica(view.replicas, node, { ...failure, replacedBy: replacement });
  if (replacement === undefined) return { ...view, replicas };
  const owner = view.replicas.find((replica) => replica.node === node)?.standsInFor ?? node;
  const standsInFor = owner === replacement ? undefined : owner; // a skipped home replica may take its place back
  const waiting = waitingReplica({ node: replacement, standsInFor }, []);
  return { ...view, replicas: withReplica(replicas, replacement, waiting) };
}

function withReplica(
  list: readonly ReplicaView[],
  node: NodeId,
  change: Partial<ReplicaState & ReplicaView>,
): readonly ReplicaView[] {
  if (list.some((replica) => replica.node === node)) {
    return list.map((replica) => (replica.node === node ? { ...replica, ...change } : replica));
  }
  const fresh: ReplicaView = {
    node,
    role: 'primary',
    standsInFor: undefined,
    state: 'waiting',
    ms: undefined,
    replacedBy: undefined,
    refusedFor: undefined,
    found: undefined,
  };
  return [...list, Object.assign(fresh, change)];
}

const msSinceRequestStart = (view: RequestView, at: LabTime): number => (at - view.startedAt) / 1000;
