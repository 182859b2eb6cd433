// Exports requests as OpenTelemetry spans in OTLP JSON: one trace per request, with a child span per replica.
// Timestamps are shifted so that the run ends at export time, because collectors discard old spans.

import { sha256 } from '@noble/hashes/sha2.js';
import { firstAttemptOf } from '#base/attempts.ts';
import { hexOf, utf8 } from '#base/bytes.ts';
import type { MessageId, RequestId } from '#base/ids.ts';
import type { EventOf, LabEvent } from '../../trace/events/event';
import { responsePreviews, type TracedRequest } from '../../trace/events/traced-requests';
import { collectOperations } from '../../trace/projections/client-operations';

interface Span {
  readonly node: string;
  readonly request: RequestId;
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly failed?: string | undefined;
  readonly attributes: Readonly<Record<string, string | undefined>>;
}

const REPLICA_REQUESTS: readonly string[] = ['ReplicatePut', 'ReadReplica', 'CoordinateWrite'];
const SERVER = 2;
const CLIENT = 3;
const ERROR = 2;

export function exportOtlp(events: readonly LabEvent[], endsAtEpochMs: number): string {
  const end = events.at(-1)?.at ?? 0;
  const nanosOf = (at: number): string => String(BigInt(Math.round(endsAtEpochMs * 1000 + at - end)) * 1000n);
  const roots = collectOperations(events).map((source) => rootSpan(source, end));
  const numbers = new Map(roots.map(({ request }, i) => [request, i + 1]));
  const all = [...roots, ...replicaSpans(events, new Set(numbers.keys()))];
  // Collectors merge spans that share a trace id, so derive ids that differ for each run and each export.
  const exportId = hashHex(JSON.stringify([endsAtEpochMs, events[0], all]));
  const derivedId = (kind: 'trace' | 'span', number: number): string =>
    hashHex(`${exportId} ${kind} ${number}`).slice(0, kind === 'trace' ? 32 : 16);
  const numbered = all.map((span, i) => ({ span, id: i + 1 }));
  const resourceSpans = [...new Set(all.map(({ node }) => node))].map((node) => ({
    resource: { attributes: attributesOf({ 'service.name': node, 'service.namespace': 'ringside' }) },
    scopeSpans: [
      {
        scope: { name: 'ringside' },
        spans: numbered
          .filter(({ span }) => span.node === node)
          .map(({ span, id }) => {
            const root = numbers.get(span.request) ?? 0;
            const isRoot = id === root;
            return {
              traceId: derivedId('trace', root),
              spanId: derivedId('span', id),
              ...(isRoot ? {} : { parentSpanId: derivedId('span', root) }),
              name: span.name,
              kind: isRoot ? SERVER : CLIENT,
              startTimeUnixNano: nanosOf(span.from),
              endTimeUnixNano: nanosOf(span.to),
              attributes: attributesOf(span.attributes),
              status: span.failed === undefined ? {} : { code: ERROR, message: span.failed },
            };
          }),
      },
    ],
  }));
  return JSON.stringify({ resourceSpans });
}

const hashHex = (text: string): string => hexOf(sha256(utf8(text)));

const attributesOf = (fields: Readonly<Record<string, string | undefined>>) =>
  Object.entries(fields).flatMap(([key, text]) => (text === undefined ? [] : { key, value: { stringValue: text } }));

function rootSpan(source: TracedRequest, end: number): Span {
  const { received, answered } = source;
  const { node, request, op, key, client, value, at } = received;
  const failed =
    answered === undefined || answered.outcome === 'ok' ? undefined : (answered.reason ?? answered.outcome);
  return {
    node,
    request,
    name: `${op} ${key}`,
    from: at,
    to: answered?.at ?? end,
    failed,
    attributes: { client, value: value?.preview, values: responsePreviews(source).join(' | ') },
  };
}

/** Returns a span for each request to a replica. The span ends at the replica's response or timeout. */
function replicaSpans(events: readonly LabEvent[], known: ReadonlySet<RequestId>): readonly Span[] {
  const open = new Map<string, EventOf<'MessageSent'>>();
  const lost = new Set<MessageId>();
  const spans: Span[] = [];
  for (const event of events) {
    if (event.kind === 'MessageLost') lost.add(event.id);
    if (event.kind === 'MessageSent' && event.request !== undefined && REPLICA_REQUESTS.includes(event.type))
      open.set(`${event.request} ${event.to}`, event);
    if (event.kind !== 'ReplicaAnswered' && event.kind !== 'ReplicaTimedOut') continue;
    const source = open.get(`${event.request} ${event.replica}`);
    if (source === undefined || !known.has(firstAttemptOf(event.request))) continue;
    open.delete(`${event.request} ${event.replica}`);
    const cause = lost.has(source.id) ? 'the message was lost' : 'the replica timed out';
    spans.push({
      node: event.node,
      request: firstAttemptOf(event.request),
      name: `ask ${event.replica}`,
      from: source.at,
      to: event.at,
      failed: event.kind === 'ReplicaAnswered' ? undefined : cause,
      attributes: { replica: event.replica, message: source.id },
    });
  }
  return spans;
}
