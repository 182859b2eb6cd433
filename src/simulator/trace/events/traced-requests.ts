// Extracts every attempt that a node received from a trace. client-operations.ts has the same from the clients' side.
import type { RequestId } from '#base/ids.ts';
import type { ValueSummary } from '#store/protocol/value.ts';
import { type EventOf, LAB, type LabEvent } from './event';
import { returnedValues } from './response-values';

export interface TracedRequest {
  readonly received: EventOf<'RequestReceived'>;
  /** Undefined while pending. */
  readonly answered: EventOf<'RequestAnswered'> | undefined;
}

/** Returns the attempts in the order they were received. A client that has given up ignores the response. */
export function collectAttempts(events: readonly LabEvent[]): readonly TracedRequest[] {
  const all = new Map<RequestId, TracedRequest>();
  for (const event of events) {
    if (event.kind === 'RequestReceived' && !all.has(event.request))
      all.set(event.request, { received: event, answered: undefined });
    if (event.kind !== 'RequestAnswered') continue;
    const traced = all.get(event.request);
    // Only the entry node's response reaches the client. If that node died, the lab sends the response in its place.
    if (traced?.answered !== undefined || (event.node !== LAB && event.node !== traced?.received.node)) continue;
    if (traced !== undefined) all.set(event.request, { ...traced, answered: event });
  }
  return [...all.values()];
}

/** Returns the values in the response, excluding tombstones. */
export const responseValues = ({ answered }: TracedRequest): readonly ValueSummary[] =>
  answered === undefined ? [] : returnedValues(answered);

/** Returns the preview text of each value in the response. */
export const responsePreviews = (traced: TracedRequest): readonly string[] =>
  responseValues(traced).map(({ preview }) => preview);
