// Checks reported outcomes (rules 16, 17, 20): an `ok` write is durable for W distinct home replicas, an `ok` read had
// R responses, and a `failed` write is never stored anywhere. A request that specifies its own quorum must meet that
// quorum (rules 38 to 40, 44, 45). Must hold at all times.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId, RequestId } from '#base/ids.ts';
import { versionId } from '../../trace/events/causality';
import type { Dot, EventOf, LabEvent, ResponseEvent } from '../../trace/events/event';
import { ReplicaTracker } from '../trace-model/replica-tracker';
import { describeUnmetLevel, quorumSize, type ReceivedEvent } from '../trace-model/requested-quorum';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf, type Violation } from '../trace-model/verdict';
import { VersionCoverage } from '../trace-model/version-coverage';

interface RequestTally {
  readonly received: ReceivedEvent;
  readonly primaries: Set<NodeId>;
  /** Maps each contacted node to the home replica that it stands in for. A home replica maps to itself. */
  readonly ownerOf: Map<NodeId, NodeId>;
  readonly answeredFor: Set<NodeId>;
  /** The nodes that responded. Unlike `answeredFor`, this lists a fallback node itself. */
  readonly responders: Set<NodeId>;
  /** By version. `homes`: home replicas that store it. `owners`: those, plus home replicas with a hint for it. */
  readonly durable: Map<string, { readonly dot: Dot; readonly owners: Set<NodeId>; readonly homes: Set<NodeId> }>;
  answer: ResponseEvent | undefined;
}

interface CheckState {
  readonly run: Run;
  readonly copies: ReplicaTracker;
  readonly all: Map<RequestId, RequestTally>;
  /** By key: writes that have created a version but have no response yet. */
  readonly open: Map<string, Set<RequestTally>>;
  readonly accounted: VersionCoverage;
}

export function checkQuorumAccounting(run: Run): CheckResult {
  const accounted = new VersionCoverage(run);
  const state: CheckState = { run, copies: new ReplicaTracker(), all: new Map(), open: new Map(), accounted };
  const violations = run.events.flatMap((event) => {
    state.copies.apply(event);
    accounted.apply(event);
    return checkEvent(state, event);
  });
  const examined = [...state.all.values()].flatMap(({ answer }) =>
    answer?.outcome === 'ok' || (answer?.outcome === 'failed' && answer.op !== 'get') ? answer : [],
  );
  return { examined, violations };
}

function checkEvent(state: CheckState, event: LabEvent): readonly Violation[] {
  switch (event.kind) {
    case 'RequestReceived': {
      if (!state.all.has(event.request)) state.all.set(event.request, newTally(event));
      return [];
    }

    case 'CoordinationStarted': {
      const tally = state.all.get(event.request);
      for (const node of event.preference) tally?.primaries.add(node);
      for (const { node, standsInFor } of event.targets) tally?.ownerOf.set(node, standsInFor ?? node);
      return [];
    }

    case 'ReplicaTimedOut':
    case 'ReplicaRefused': {
      const tally = state.all.get(event.request);
      if (event.replacement !== undefined && tally !== undefined) {
        tally.ownerOf.set(event.replacement, tally.ownerOf.get(event.replica) ?? event.replica);
      }
      return [];
    }

    case 'ReplicaAnswered': {
      const tally = state.all.get(event.request);
      tally?.responders.add(event.replica);
      tally?.answeredFor.add(tally.ownerOf.get(event.replica) ?? event.replica);
      return [];
    }

    case 'StorePhaseStarted': {
      // A `cp` request counts its store phase separately from its read phase. Start the new count with the replicas
      // that already hold the version.
      const tally = state.all.get(event.request);
      tally?.answeredFor.clear();
      tally?.responders.clear();
      for (const node of event.held) {
        tally?.answeredFor.add(node);
        tally?.responders.add(node);
      }
      return [];
    }

    case 'VersionMinted':
      return onVersionCreated(state, event);
    case 'VersionStored':
      recordDurableCopy(state, event.key, event.node as NodeId, 'replica', (dot) =>
        state.accounted.isCoveredByReplica(event.key, event, dot),
      );
      return [];
    case 'HintStored':
      recordDurableCopy(state, event.key, event.owner, 'hint', (dot) =>
        state.accounted.isCoveredByHint(event.key, event, dot),
      );
      return [];

    case 'RequestAnswered':
      return checkResponse(state, event);
    default:
      return [];
  }
}

const newTally = (received: ReceivedEvent): RequestTally => ({
  received,
  responders: new Set(),
  primaries: new Set(),
  ownerOf: new Map(),
  answeredFor: new Set(),
  durable: new Map(),
  answer: undefined,
});

function onVersionCreated(
  { all, open, copies, accounted }: CheckState,
  event: EventOf<'VersionMinted'>,
): readonly Violation[] {
  const { request, key, dot, at, node } = event;
  const tally = all.get(request);
  if (tally === undefined) return [];
  if (tally.answer?.outcome === 'failed') {
    const message = `${versionId(dot)} of ${key} was created for ${request}, which was reported as failed with nothing stored`;
    return [{ at, node: nodeOf(node), key, message }];
  }
  // A replica that already holds a newer register version counts as having stored this write.
  const owners = [...tally.primaries].filter((primary) => {
    const own = copies.replicaOn(primary, key);
    return own !== undefined && accounted.isCoveredByReplica(key, own, dot);
  });
  tally.durable.set(versionId(dot), { dot, owners: new Set(owners), homes: new Set(owners) });
  if (tally.answer === undefined) getOrInsert(open, key, () => new Set()).add(tally);
  return [];
}

function recordDurableCopy(
  { open }: CheckState,
  key: string,
  owner: NodeId,
  as: 'replica' | 'hint',
  has: (dot: Dot) => boolean,
): void {
  for (const { primaries, durable } of open.get(key) ?? []) {
    if (!primaries.has(owner)) continue;
    for (const { dot, owners, homes } of durable.values()) {
      if (homes.has(owner) || !has(dot)) continue;
      owners.add(owner);
      if (as === 'replica') homes.add(owner);
    }
  }
}

function checkResponse({ run, all, open }: CheckState, event: ResponseEvent): readonly Violation[] {
  const tally = all.get(event.request);
  // Check only the response that the client receives: from the node it contacted, or from the lab if that node died.
  if (tally === undefined || tally.answer !== undefined || (event.node !== tally.received.node && event.node !== 'lab'))
    return [];
  tally.answer = event;
  open.get(tally.received.key)?.delete(tally);
  const wrong =
    (event.op === 'get' ? checkRead(tally, event) : checkWrite(tally, event)) ??
    checkPerRequestQuorum(run, tally, event);
  if (wrong === undefined) return [];
  const { at, node, key, op, request, outcome } = event;
  const message = `${op} ${request} of ${key} returned ${outcome}, ${wrong}`;
  return [{ at, node: nodeOf(node), key, message }];
}

function checkRead({ answeredFor }: RequestTally, { outcome, needed }: ResponseEvent): string | undefined {
  if (outcome !== 'ok' || answeredFor.size >= needed) return undefined;
  return `but only ${answeredFor.size} of R=${needed} replicas had answered${nodeListText(answeredFor)}`;
}

function checkWrite({ durable }: RequestTally, { outcome, needed }: ResponseEvent): string | undefined {
  if (outcome === 'failed' && durable.size > 0) {
    return `meaning nothing was stored, but ${[...durable.keys()].join(' and ')} was created for it`;
  }
  if (outcome !== 'ok') return undefined;
  const best = [...durable.values()].reduce<ReadonlySet<NodeId>>(
    (most, { owners }) => (owners.size > most.size ? owners : most),
    new Set(),
  );
  return best.size >= needed
    ? undefined
    : `but it was durable for only ${best.size} of W=${needed} home replicas${nodeListText(best)}`;
}

function checkPerRequestQuorum(
  run: Run,
  tally: RequestTally,
  { op, outcome, needed }: ResponseEvent,
): string | undefined {
  const { received, answeredFor, responders, primaries, durable } = tally;
  if (outcome !== 'ok' || received.quorum === undefined) return undefined;
  const { consistency, r, w } = run.settings;
  const size = quorumSize(run, received);
  if (needed !== size) return `but its quorum was ${needed} instead of the requested ${size}`;
  if (consistency !== 'ap' && size < Math.min(r, w)) return `but '${consistency}' must reject a quorum of ${size}`;
  const attempts =
    op === 'get'
      ? [{ owners: answeredFor, homes: [...responders].filter((node) => primaries.has(node)) }]
      : [...durable.values()];
  const unmet = attempts.map(({ owners, homes }) => describeUnmetLevel(run, received, owners, homes));
  return unmet.includes(undefined) ? undefined : `but ${unmet[0]}`;
}

const nodeListText = (nodes: ReadonlySet<NodeId>): string => (nodes.size === 0 ? '' : ` (${[...nodes].join(', ')})`);
