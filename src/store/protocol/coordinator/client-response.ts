// Builds client responses and their trace events.

import type { NodeId, RequestId } from '#base/ids.ts';
import { describeReason, type Reason } from '#base/reasons.ts';
import type { ClientReply } from '../outputs';
import { EMPTY_CLOCK } from '../versions/clock';
import { summariseSiblings } from '../versions/version-set';
import { mergedSummaryField } from './merged-response';
import type { Operation, Outcome } from './outcome';
import type { RequestEvent } from './request-events';

/** Builds a final response that carries no data. */
export const emptyReply = (
  request: RequestId,
  coordinator: NodeId,
  { outcome, reason }: { readonly outcome: Outcome; readonly reason: Reason | undefined },
): ClientReply => ({
  request,
  outcome,
  reason,
  coordinator,
  replicas: [],
  siblings: undefined,
  context: EMPTY_CLOCK,
  closed: true,
});

/** Builds the trace event for a response. `answered` replicas responded, and the quorum was `needed`. */
export function responseEvent(
  { op, key }: { readonly op: Operation; readonly key: string },
  { request, outcome, reason, siblings, merged, context }: Omit<ClientReply, 'coordinator' | 'replicas' | 'closed'>,
  answered: number,
  needed: number,
): Extract<RequestEvent, { readonly kind: 'RequestAnswered' }> {
  return {
    kind: 'RequestAnswered',
    request,
    op,
    key,
    outcome,
    reason: reason && describeReason(reason),
    reasonData: reason,
    answered,
    needed,
    siblings: siblings === undefined ? undefined : summariseSiblings(siblings),
    ...mergedSummaryField(merged),
    context,
  };
}
