// Projects the record of each request as its client saw it, from when it was due until its last attempt ended.
import { outcomeAfterAttempt, outcomeWithoutResponse, retryId } from '#base/attempts.ts';
import type { LabTime, RequestId } from '#base/ids.ts';
import { isLabClientRequest, loadOf } from '#base/load-request-ids.ts';
import { type Dot, type EventOf, LAB, type LabEvent, type Outcome } from '../events/event';
import {
  type Expected,
  expectedOf,
  forgetObsoleteVersions,
  judgeRead,
  type KnownVersions,
  noteAcknowledgedWrite,
} from '../facts/read-freshness';
import { setBounded } from '../views/bounded';
import type { FactView, RecordChange, RecordsView, RequestRecord } from '../views/views';
import { MAX_LOADS } from './loads';
import type { Projection } from './projection';

/** The conductor's limit for open requests. */
const MAX_OPEN = 100_000;
const MAX_GIVEN_UP = 10_000;
const NO_CHANGES: readonly RecordChange[] = [];

interface OpenRecord extends RequestRecord {
  /** The outcome of the attempts that have ended. */
  readonly earlier?: Outcome;
  /** Set once a node has received the latest attempt. By then a read has `expected`, and a write later gets a `dot`. */
  readonly receivedAt?: LabTime | undefined;
  readonly expected?: Expected | undefined;
  readonly dot?: Dot;
}

export interface RecordsState extends RecordsView, KnownVersions {
  readonly open: Map<RequestId, OpenRecord>;
  changes: readonly RecordChange[];
  /** The `retries` of each load that has any. */
  readonly retries: Map<RequestId, number>;
  /** Attempts that timed out before a paused node received them. It still does when it resumes. */
  readonly abandoned: Map<RequestId, true>;
  readonly givenUp: Map<RequestId, LabTime>;
}

/** The kinds of event that decide when a request began, and how it ended. */
export const RECORD_EVENTS: ReadonlySet<LabEvent['kind']> = new Set([
  'RequestStalled',
  'ClientFailedOver',
  'RequestReceived',
  'VersionMinted',
  'RequestAnswered',
  'ClientTimedOut',
  'LoadStarted',
  'LoadEnded',
  'NodePaused',
  'NodeKilled',
  'LabOpened',
]);

export const recordsProjection: Projection<RecordsState> = {
  initial: () => ({
    open: new Map(),
    changes: NO_CHANGES,
    retries: new Map(),
    abandoned: new Map(),
    givenUp: new Map(),
    acknowledged: new Map(),
    returned: new Map(),
  }),
  copy: ({ open, changes, retries, abandoned, givenUp, acknowledged, returned }) => ({
    open: new Map(open),
    changes,
    retries: new Map(retries),
    abandoned: new Map(abandoned),
    givenUp: new Map(givenUp),
    acknowledged: new Map(acknowledged),
    returned: new Map(returned),
  }),
  weight: ({ open, abandoned, givenUp, acknowledged, returned }) =>
    open.size + abandoned.size + givenUp.size + acknowledged.size + returned.size,
  apply(state: RecordsState, event: LabEvent, whole: FactView): void {
    state.changes = NO_CHANGES;

    switch (event.kind) {
      case 'RequestStalled':
        recordStall(state, event);
        return;
      case 'ClientFailedOver':
        recordFailover(state, event);
        return;
      case 'RequestReceived':
        recordReceipt(state, event);
        return;
      case 'VersionMinted': {
        const record = state.open.get(event.request);
        if (record !== undefined) state.open.set(event.request, { ...record, dot: event.dot });
        return;
      }
      case 'RequestAnswered':
      case 'ClientTimedOut':
        endAttempt(state, event, whole);
        return;

      case 'LoadStarted':
        if (event.retries !== undefined) setBounded(state.retries, event.load, event.retries, MAX_LOADS);
        return;
      case 'NodePaused':
        markUnanswered(
          state,
          { obstacle: 'paused', stalledAt: event.at },
          ({ via, outcome }) => via === event.subject && outcome === 'pending',
        );
        return;
      case 'LabOpened':
        markUnanswered(state, { obstacle: 'reload' }, ({ outcome }) => outcome === 'pending');
        state.open.clear();
        return;

      // A load's clients never send their stalled requests once their node is down or the load has ended.
      case 'NodeKilled':
        closeUnsent(state, ({ via }) => via === event.subject);
        return;
      case 'LoadEnded':
        closeUnsent(state, ({ request }) => loadOf(request) === event.load);
        return;

      case 'TombstoneReaped':
      case 'ClockTruncated':
        forgetObsoleteVersions(state, event);
        return;
      default:
    }
  },
};

/** Returns the record that the latest event ended with a response or a timeout, if it did. */
export function endedRecord({ changes: [change] }: RecordsView): RequestRecord | undefined {
  return change?.after.end === undefined ? undefined : change.after;
}

function recordStall(state: RecordsState, event: EventOf<'RequestStalled'>): void {
  const { request, op, key, via, at, because, client } = event;
  const before = state.open.get(request);
  const start = before ?? { request, op, key, at, node: via, attempts: 1 };
  // A retry may stall in a later period than the one in which its request was due.
  const cause = { obstacle: because, ...(before?.outcome === 'pending' && { stalledAt: at }) };
  const after = { ...start, ...cause, via, outcome: 'unanswered', ...(client && { client }) } as const;

  if (because === 'paused') setBounded(state.open, request, after, MAX_OPEN);
  state.changes = [{ before, after }];
}

function recordFailover(state: RecordsState, event: EventOf<'ClientFailedOver'>): void {
  const { request, op, key, at, home, oneWayUs } = event;
  const before = state.open.get(request);
  const start = before ?? { request, op, key, at, node: home, via: LAB, attempts: 1, outcome: 'pending' };
  const after: OpenRecord = { ...start, oneWayUs, expected: op === 'get' ? expectedOf(state, key, at) : undefined };

  setBounded(state.open, request, after, MAX_OPEN);
  state.changes = [{ before, after }];
}

function recordReceipt(state: RecordsState, event: EventOf<'RequestReceived'>): void {
  const { request, op, key, at, node } = event;
  const before = state.open.get(request);
  if (before?.receivedAt !== undefined || state.abandoned.delete(request)) return;

  const expected = op === 'get' ? (before?.expected ?? expectedOf(state, key, at)) : undefined;
  const first = event.via ?? node;
  const after: OpenRecord =
    before === undefined
      ? { request, op, key, at, node: first, via: node, attempts: 1, outcome: 'pending', receivedAt: at, expected }
      : { ...before, op, key, via: node, receivedAt: at, expected };

  setBounded(state.open, request, after, MAX_OPEN);
  state.changes = [{ before, after }];
}

function endAttempt(state: RecordsState, end: EventOf<'RequestAnswered' | 'ClientTimedOut'>, whole: FactView): void {
  const before = state.open.get(end.request);
  // Only the entry node's response reaches the client. If that node died, the lab responds in its place.
  if (before === undefined || (end.node !== before.via && end.node !== LAB)) return;
  state.open.delete(end.request);

  const { request, op, key, at, node, via, attempts, earlier, receivedAt, expected, dot, oneWayUs } = before;
  if (end.kind === 'ClientTimedOut' && receivedAt === undefined && via !== LAB)
    setBounded(state.abandoned, request, true, MAX_OPEN);

  const latest = end.kind === 'ClientTimedOut' ? outcomeWithoutResponse(end.op) : end.outcome;
  if (latest === 'unknown') setBounded(state.givenUp, request, end.at, MAX_GIVEN_UP);
  const outcome = outcomeAfterAttempt(earlier, latest);

  const retries = isLabClientRequest(request) ? (state.retries.get(loadOf(request)) ?? 0) : 0;
  if (outcome !== 'ok' && attempts <= retries) {
    const retry = { request: retryId(request, attempts + 1), attempts: attempts + 1, earlier: outcome };
    const after: OpenRecord = { op, key, at, node, via: LAB, outcome: 'pending', ...retry };
    state.open.set(after.request, after);
    state.changes = [{ before, after }];
    return;
  }

  const isInterrupted = end.kind === 'RequestAnswered' && end.node === LAB && via !== LAB;
  let after: RequestRecord = { request, op, key, at, node, via, attempts, outcome, end, isInterrupted, oneWayUs };
  if (end.kind === 'RequestAnswered' && outcome === 'ok') {
    if (expected !== undefined) after = { ...after, ...judgeRead(state, { expected, oneWayUs }, end, whole) };
    else noteAcknowledgedWrite(state, end, { receivedAt: receivedAt ?? at, dot, oneWayUs }, whole);
  }
  state.changes = [{ before, after }];
}

function markUnanswered(
  state: RecordsState,
  cause: Pick<RequestRecord, 'obstacle' | 'stalledAt'>,
  isAffected: (record: RequestRecord) => boolean,
): void {
  state.changes = [...state.open.values()].filter(isAffected).map((before) => {
    const after = { ...before, ...cause, outcome: 'unanswered' } as const;
    state.open.set(after.request, after);
    return { before, after };
  });
}

function closeUnsent({ open }: RecordsState, isAffected: (record: RequestRecord) => boolean): void {
  for (const record of open.values()) if (record.op === undefined && isAffected(record)) open.delete(record.request);
}
