// The clients' view of a whole trace, for checks and exports. A retried request is one operation, from its first sending
// to the answer that its client got.
import { firstAttemptOf } from '#base/attempts.ts';
import { addTime, type RequestId } from '#base/ids.ts';
import { type EventOf, LAB, type LabEvent, type ResponseEvent } from '../events/event';
import type { TracedRequest } from '../events/traced-requests';
import type { RequestRecord } from '../views/views';
import { applyToViews, initialState } from './cluster-fold';
import { RECORD_EVENTS } from './records';

/** Returns the operations that a node received or whose client gave up, in the order in which they were first sent. */
export function collectOperations(events: readonly LabEvent[]): readonly TracedRequest[] {
  const state = initialState();
  const records = new Map<RequestId, RequestRecord>();
  const receipts = new Map<RequestId, EventOf<'RequestReceived'>>();

  for (const event of events) {
    if (!RECORD_EVENTS.has(event.kind)) continue;
    applyToViews(state, event, ['cluster', 'records']);
    for (const { after } of state.records.changes) records.set(firstAttemptOf(after.request), after);

    if (event.kind !== 'RequestReceived') continue;
    const request = firstAttemptOf(event.request);
    if (!receipts.has(request)) receipts.set(request, event);
  }

  return [...records].flatMap(([request, record]) => {
    const receipt = receipts.get(request) ?? receiptOfUnreceived(record);
    return receipt === undefined
      ? []
      : { received: { ...receipt, request, at: record.at }, answered: answerOf(record) };
  });
}

/** The trace does not have the value of a put that no node received. */
function receiptOfUnreceived({ end, node }: RequestRecord): EventOf<'RequestReceived'> | undefined {
  if (end === undefined) return undefined;

  const { request, op, key, at, seq } = end;
  return { kind: 'RequestReceived', request, op, key, token: '', value: undefined, context: undefined, at, node, seq };
}

/** Whether the operation is a put that no node received, so that it has had no effect and its value is not known. */
export const isUnreceivedPut = ({ received }: TracedRequest): boolean =>
  received.op === 'put' && received.value === undefined;

/** A response from another datacenter still has to travel to its client. */
function answerOf({ end, outcome, oneWayUs = 0 }: RequestRecord): ResponseEvent | undefined {
  if (end === undefined || outcome === 'pending' || outcome === 'unanswered') return undefined;
  if (end.kind === 'RequestAnswered') return { ...end, outcome, at: addTime(end.at, oneWayUs) };

  const { request, op, key, at, seq, afterMs } = end;
  const reason = `the client gave up after ${afterMs} ms`;
  const nothing = { answered: 0, needed: 0, siblings: undefined, context: [] };
  return { kind: 'RequestAnswered', request, op, key, outcome, reason, ...nothing, at, node: LAB, seq };
}
