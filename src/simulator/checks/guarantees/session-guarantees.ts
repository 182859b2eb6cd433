// Checks monotonic reads and read-your-writes (Terry et al., “Session guarantees”, 1994): a get returns nothing older
// than what the same client has read or written. A client without a name is identified by the node that it
// contacts. `ap` mode guarantees neither (rule 17).
import { firstAttemptOf } from '#base/attempts.ts';
import { getOrInsert } from '#base/collections.ts';
import type { NodeId, RequestId } from '#base/ids.ts';
import { covers, versionId } from '../../trace/events/causality';
import type { Dot, EventOf, ResponseEvent } from '../../trace/events/event';
import type { TracedRequest } from '../../trace/events/traced-requests';
import { isLater } from '../trace-model/ancestry';
import { deletedByPurgedTombstoneTest } from '../trace-model/key-history';
import type { Run } from '../trace-model/run';
import type { CheckResult, Subject, Violation } from '../trace-model/verdict';

/** What one client has seen of one key: the highest counter of each actor, and the request that observed it. */
type SessionState = ReadonlyMap<string, { readonly counter: number; readonly by: string }>;

interface Clients {
  readonly known: Map<string, SessionState>;
  /** For each pending request: its client, and the versions that the client had seen when it sent the request. */
  readonly atCall: Map<RequestId, { readonly client: string; readonly via: string; readonly known: SessionState }>;
}

export const checkMonotonicReads = (run: Run): CheckResult => checkSessionGuarantee(run, returnedDots);

export function checkReadYourWrites(run: Run): CheckResult {
  return checkSessionGuarantee(run, (response) => {
    if (response.op === 'get') return [];
    const versions = run.histories.get(response.key)?.byRequest.get(response.request) ?? [];
    // Skip a write that created two versions: a read may return either, and the client cannot tell them apart.
    return versions.length === 1 ? versions.map(({ dot }) => dot) : [];
  });
}

function checkSessionGuarantee(run: Run, learns: (response: ResponseEvent) => readonly Dot[]): CheckResult {
  const { events, histories, settings } = run;
  const clients: Clients = { known: new Map(), atCall: new Map() };
  const violations: Violation[] = [];
  const examined: Subject[] = [];
  const abandoned = new Set(events.flatMap((event) => (event.kind === 'ClientTimedOut' ? event.request : [])));
  for (const event of events) {
    if (event.kind === 'RequestReceived') recordRequestStart(clients, event);
    if (event.kind !== 'RequestAnswered' || event.outcome !== 'ok' || abandoned.has(event.request)) continue;
    const called = clients.atCall.get(event.request);
    clients.atCall.delete(event.request);
    if (called?.via !== event.node) continue;
    if (event.op === 'get' && called.known.size > 0) {
      examined.push(event);
      const isForgotten = deletedByPurgedTombstoneTest(settings, histories.get(event.key));
      const isMissed = (dot: Dot) => misses(run, event, dot) && !isForgotten(dot);
      violations.push(...staleReadViolations(called.known, event, isMissed));
    }
    recordKnownDots(clients, called.client, event, learns(event));
  }
  return { examined, violations };
}

function recordRequestStart({ known, atCall }: Clients, event: EventOf<'RequestReceived'>): void {
  const client = JSON.stringify([event.client ?? { via: event.node }, event.key]);
  if (!atCall.has(event.request))
    atCall.set(event.request, { client, via: event.node, known: known.get(client) ?? new Map() });
}

function recordKnownDots(
  { known }: Clients,
  client: string,
  { op, request }: ResponseEvent,
  dots: readonly Dot[],
): void {
  const before = known.get(client);
  const newerDots = dots.filter(({ actor, counter }) => counter > (before?.get(actor)?.counter ?? 0));
  if (newerDots.length === 0) return;
  // Copy the map, because pending requests still refer to the old one.
  const after = new Map(before);
  for (const { actor, counter } of newerDots) after.set(actor, { counter, by: `${op} ${request}` });
  known.set(client, after);
}

const returnedDots = ({ op, siblings }: ResponseEvent): readonly Dot[] =>
  op === 'get' ? (siblings ?? []).map(({ dot }) => dot) : [];

const indexes = new WeakMap<Run['operations'], ReadonlyMap<RequestId, TracedRequest>>();

const operationsById = (operations: Run['operations']) =>
  getOrInsert(
    indexes,
    operations,
    () => new Map(operations.map((each) => [firstAttemptOf(each.received.request), each])),
  );

function misses(
  { settings, histories, operations }: Run,
  { key, context, siblings }: ResponseEvent,
  dot: Dot,
): boolean {
  // In `cp` mode, compare with the returned version, because the read's context may have been truncated.
  const [shown] = siblings ?? [];
  if (settings.consistency === 'cp' && shown !== undefined) return isLater(dot, shown.dot);
  if (settings.conflicts !== 'last-write-wins' || shown === undefined) return !covers(context, dot);

  // A context also covers a write that lost to an older one, and need not cover one that a newer one has overwritten.
  const [returned, known] = [shown.dot, dot].map((each) => {
    const version = histories.get(key)?.ancestry.find(each);
    return version && operationsById(operations).get(firstAttemptOf(version.request));
  });
  return covers(context, dot) ? precedes(returned, known) : !precedes(known, returned);
}

const precedes = (one: TracedRequest | undefined, other: TracedRequest | undefined): boolean =>
  one?.answered?.outcome === 'ok' && other !== undefined && one.answered.at < other.received.at;

function staleReadViolations(
  known: SessionState,
  { at, node, key, request }: ResponseEvent,
  isMissed: (dot: Dot) => boolean,
): readonly Violation[] {
  return [...known]
    .filter(([actor, { counter }]) => isMissed({ actor, counter }))
    .slice(0, 1)
    .map(([actor, { counter, by }]) => ({
      at,
      node: node as NodeId,
      key,
      message: `get ${request} of ${key} through ${node} misses ${versionId({ actor, counter })}, which its client had already read or written in ${by}`,
    }));
}
