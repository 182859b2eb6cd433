// The figures of a whole run, by which designs are compared. A figure that was not measured is null, never 0.

import { groupBy } from '#base/collections.ts';
import { quantileMs } from '#base/latency-histogram.ts';
import type { LabEvent, MessageKind } from '../events/event';
import { keyStateOf } from '../facts/replicas';
import type { ClusterView, TrafficTotals, TrafficView } from '../views/views';
import { addTotals, isUnserved, marksOfGets, NO_TOTALS, offeredIn } from './outcomes';
import { hasFault } from './periods';

export interface Figures {
  /** `requests` and `unanswered` together. A read-modify-write counts as two, or as one if its read does not succeed. */
  readonly offered: number;
  /** Requests that ended, and the attempts that they took. */
  readonly requests: number;
  readonly attempts: number;
  /** Requests without a response at the end, because their node was paused or down. */
  readonly unanswered: number;
  readonly succeeded: number;
  /** Requests that were rejected, timed out or have an unknown outcome, and the last of these alone. */
  readonly failed: number;
  readonly unknown: number;
  /** All gets, and those that failed or are unanswered. Null if some requests have no mark. */
  readonly gets: number | null;
  readonly unservedReads: number | null;
  /** Successful reads that were checked, those that missed an acknowledged write, and those that went backwards. */
  readonly reads: number;
  readonly staleReads: number | null;
  readonly backwardReads: number | null;
  /** Acknowledged writes that were checked, and those that are lost at the end. */
  readonly writes: number;
  readonly lostWrites: number | null;
  /** Successful responses that had several versions. */
  readonly siblings: number | null;
  /** The latency of successful requests from when they were due, so that neither a stall nor a fast rejection improves it. */
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  /** Messages between nodes that served a request. */
  readonly messagesPerRequest: number | null;
  /** Messages of hinted handoff, read repair and anti-entropy. */
  readonly repairMessages: number | null;
  /** The time from the end of the last fault until no key's replicas differed, within 0.5 s. Null if that never came. */
  readonly agreementMs: number | null;
  /** Keys whose replicas differ at the end. */
  readonly differingKeys: number | null;
  /** The keys that were written, and those that have siblings at the end. */
  readonly writtenKeys: number;
  readonly keysWithSiblings: number | null;
}

const REPAIR_MESSAGES: ReadonlySet<MessageKind> = new Set([
  'RepairReplica',
  'DeliverHint',
  'AcknowledgeHint',
  'CompareMerkle',
  'AnswerMerkle',
  'ListBucket',
  'AnswerBucket',
  'ExchangeCopies',
  'ReturnCopies',
]);

export interface MessageCounts {
  request: number;
  repair: number;
}

export function countMessage(counts: MessageCounts, event: LabEvent): void {
  if (event.kind !== 'MessageSent' || event.copyOf !== undefined) return;

  if (REPAIR_MESSAGES.has(event.type)) counts.repair++;
  else if (event.request !== undefined) counts.request++;
}

/** The figures that can also be given for some of the clients, such as those of one datacenter. */
export function clientFigures({ counts, latencies }: TrafficTotals) {
  const { requests, failed, reads, writes } = counts;
  return {
    offered: offeredIn(counts),
    requests,
    attempts: requests + counts.retries,
    unanswered: counts.unanswered,
    succeeded: requests - failed,
    failed,
    unknown: counts.unknown,
    reads,
    staleReads: reads > 0 ? counts.stale : null,
    backwardReads: reads > 0 ? counts.backward : null,
    writes,
    lostWrites: writes > 0 ? counts.lost : null,
    siblings: requests > failed ? counts.siblings : null,
    p50Ms: quantileMs(latencies, 0.5) ?? null,
    p99Ms: quantileMs(latencies, 0.99) ?? null,
  };
}

export function figuresOf(view: ClusterView, messages: MessageCounts): Figures {
  const { traffic } = view;
  const totals = traffic.slices.reduce(addTotals, NO_TOTALS);
  const { requests } = totals.counts;
  const isTraced = view.cluster.untracedPrefixes.length === 0;
  const gets = marksOfGets(traffic);

  const keys = [...view.versions.keys()];
  const hints = groupBy(view.hints.held.values(), ({ key }) => key);
  const hasSiblings = (key: string) => keyStateOf(view, key, undefined, hints.get(key) ?? []).siblings.length > 1;

  return {
    ...clientFigures(totals),
    messagesPerRequest: isTraced && requests > 0 ? Math.round((100 * messages.request) / requests) / 100 : null,
    repairMessages: isTraced ? messages.repair : null,
    agreementMs: agreementMsOf(traffic),
    differingKeys: traffic.backlog.differing ?? null,
    writtenKeys: keys.length,
    keysWithSiblings: isTraced && keys.length > 0 ? keys.filter(hasSiblings).length : null,
    gets: gets?.length ?? null,
    unservedReads: gets?.filter(isUnserved).length ?? null,
  };
}

function agreementMsOf({ periods, slices }: TrafficView): number | null {
  const lastFault = periods.findLastIndex(({ conditions }) => hasFault(conditions));
  const recovery = periods.findLast(
    ({ wiped }, i) => i > lastFault && (wiped.length > 0 || (i > 0 && i === lastFault + 1)),
  );
  if (recovery === undefined) return null;

  const { from } = recovery;
  const current = slices.findLastIndex((slice) => slice.from <= from);
  const agreed = slices.slice(Math.max(0, current)).find(({ backlog }) => backlog.differing === 0);
  return agreed === undefined ? null : Math.max(0, Math.round((agreed.to - from) / 1000));
}
