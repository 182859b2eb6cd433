// The figures of a whole run, by which designs are compared. A figure that was not measured is null, never 0.
import { groupBy } from '../../base/collections';
import { quantileUs } from '../../base/latency-histogram';
import type { LabEvent, MessageKind } from '../events/event';
import { keyStateOf } from '../facts/replicas';
import type { ClusterView, TrafficView } from '../views/views';
import { addTotals, NO_TOTALS } from './outcomes';
import { hasFault } from './periods';

export interface Figures {
  /** Requests that were answered. A read-modify-write counts as two, or as one if its read fails. */
  readonly requests: number;
  /** Requests that were still open at the end. */
  readonly unanswered: number;
  readonly succeeded: number;
  /** Requests that were rejected or have an unknown outcome. */
  readonly failed: number;
  /** Successful reads that were checked, and those that missed an acknowledged write. */
  readonly reads: number;
  readonly staleReads: number | null;
  /** Acknowledged writes that were checked, and those that are lost at the end. */
  readonly writes: number;
  readonly lostWrites: number | null;
  /** Successful responses that had several versions. */
  readonly siblings: number | null;
  /** The latency of successful requests, so that a fast rejection does not improve it. */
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

export function figuresOf(view: ClusterView, messages: MessageCounts): Figures {
  const { traffic, loads } = view;
  const { counts, latencies } = traffic.slices.reduce(addTotals, NO_TOTALS);
  const { requests, failed, reads, writes } = counts;
  const isTraced = [...loads.all.values()].every(({ plan }) => plan.trace === 'all');

  const latencyMs = (fraction: number) => {
    // The metrics of an untraced load mix in the latencies of its failures.
    const us = isTraced || failed === 0 ? quantileUs(latencies, fraction) : undefined;
    return us === undefined ? null : Math.round(us / 100) / 10;
  };

  const keys = [...view.versions.keys()];
  const hints = groupBy(view.hints.held.values(), ({ key }) => key);
  const hasSiblings = (key: string) => keyStateOf(view, key, undefined, hints.get(key) ?? []).siblings.length > 1;

  return {
    requests,
    unanswered: traffic.open.size,
    succeeded: requests - failed,
    failed,
    reads,
    staleReads: reads > 0 ? counts.stale : null,
    writes,
    lostWrites: writes > 0 ? counts.lost : null,
    siblings: requests > failed ? counts.siblings : null,
    p50Ms: latencyMs(0.5),
    p99Ms: latencyMs(0.99),
    messagesPerRequest: isTraced && requests > 0 ? Math.round((100 * messages.request) / requests) / 100 : null,
    repairMessages: isTraced ? messages.repair : null,
    agreementMs: agreementMsOf(traffic),
    differingKeys: traffic.backlog.differing ?? null,
    writtenKeys: keys.length,
    keysWithSiblings: isTraced && keys.length > 0 ? keys.filter(hasSiblings).length : null,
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
