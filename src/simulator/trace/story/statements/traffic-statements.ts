// Statements about generated traffic: the counts of a period, and the first example of each anomaly.
import type { NodeId } from '#base/ids.ts';
import type { EventOf, LoadPlan, Operation } from '../../events/event';
import { OUTCOME_WORDS } from '../../text/outcome-words';
import { countText, timeSpanText } from '../../text/units';
import { offeredIn } from '../../traffic/outcomes';
import type { TrafficPeriod } from '../../views/views';
import type { KeyName } from './terms';
import { type Bottleneck, describeCounts, overloadText, type PeriodInContext, periodName } from './traffic-text';
import { type Failure, failureOf, nodesText, shortReason } from './wording';

type Example = {
  readonly op: Operation;
  readonly key: KeyName;
  readonly via: NodeId | undefined;
};

/** How an attempt ended: with a node's response, or when its client stopped waiting. */
export type AttemptEnd = { readonly reported: Failure } | { readonly gaveUpAfterMs: number };

const ANOMALIES = {
  'traffic-stale': ['is stale: it misses an acknowledged write', 'is stale'],
  'traffic-backward': ['goes backwards: it misses a version that an earlier read returned', 'goes backwards'],
  'traffic-siblings': ['returns siblings: concurrent versions, which the store keeps', 'returns siblings'],
};

export const TRAFFIC_WORDINGS = {
  'load-started': ({ plan, isFirst }: { plan: LoadPlan; isFirst: boolean }) => {
    const { perSecond, clients = 0, keys, blind, reads } = plan;
    const pace =
      perSecond === undefined ? countText(clients, 'client') : `${countText(perSecond, 'operation')} per second`;
    const writes = blind || reads === 1 ? '' : ' Each update is a get and then a put.';
    return `${isFirst ? 'Traffic starts' : 'Another workload starts'}: ${pace} on ${countText(keys, 'key')}.${writes}`;
  },
  'load-ended': (_: object) => 'The traffic stops.',

  /** A period without requests has a beat only if writes were lost in it. */
  'traffic-period': ({ period, before }: PeriodInContext) => {
    const { main } = describeFinalCounts(period);
    const isIdle = offeredIn(period.counts) + period.postponed === 0;
    return [periodName({ period, before }).opening, 'In this period'].map(
      (opening) => `${opening}, ${isIdle ? 'earlier acknowledged writes were lost' : main}.`,
    );
  },
  'period-counts': ({ period }: { period: TrafficPeriod }) => describeFinalCounts(period).others ?? '',
  'traffic-bottleneck': (bottleneck: Bottleneck) => overloadText(bottleneck),

  'traffic-failed': (example: Example & { isUnknown: boolean; isLastRejected: boolean; end: AttemptEnd }) => {
    const ends = `${exampleText(example)} ${OUTCOME_WORDS[example.isUnknown ? 'unknown' : 'failed'].verb}`;
    const last = example.isLastRejected ? ' from an earlier attempt. The last one fails' : '';
    return [`${ends}${last}: ${endText(example.end)}.`, `${ends}.`];
  },
  'traffic-unanswered': ({ via, isPaused }: { via: NodeId; isPaused: boolean }) =>
    isPaused
      ? `Requests via ${via} wait without a response, because ${via} is paused.`
      : `Requests via ${via} get no response: ${via} is down, and this load has no failover.`,
  'traffic-anomaly': (example: Example & { beat: keyof typeof ANOMALIES }) =>
    ANOMALIES[example.beat].map((text) => `${exampleText(example)} ${text}.`),
  'traffic-lost': ({ key, holders }: { key: KeyName; holders: readonly NodeId[] }) =>
    holders.length === 0
      ? `An acknowledged write of ${key.text} is lost.`
      : `A replica has discarded an acknowledged write of ${key.text}, which is still on ${nodesText(holders)}.`,

  'traffic-retry': (example: Example & { end: AttemptEnd }) => [
    `${exampleText(example)} is sent again: ${endText(example.end)}.`,
    `${exampleText(example)} does not succeed, so it is sent again.`,
  ],
  'traffic-duplicate': ({ key }: { key: KeyName }) =>
    `A retried put of key ${key.text} took effect more than once, so its value is now its own sibling.`,
  'retries-add-load': ({ requests, retries }: { from: number; requests: number; retries: number }) =>
    `Retries add to the overload: the clients made ${requests + retries} attempts for ${countText(requests, 'request')}.`,
  'traffic-failover': (failover: { from: string; to: string; isOnlyOther: boolean; addedUs: number }) => {
    const { from, to, isOnlyOther, addedUs } = failover;
    return isOnlyOther
      ? `No node runs in ${from}, so its clients go to ${to}, which adds ${timeSpanText(addedUs)} to each request.`
      : `No node runs in ${from}, so its clients go elsewhere. The first goes to ${to}, which adds ${timeSpanText(addedUs)}.`;
  },

  'traffic-hints': ({ node, owner }: { node: NodeId; owner: NodeId }) =>
    `Writes that miss a replica wait as hints: ${node} keeps one for ${owner}.`,
  'hint-limit': ({ node, limit }: { node: NodeId; limit: number }) =>
    `${node} has reached the hint limit of ${limit}, so it rejects further hints.`,
  'gossip-marked-down': ({ of, isPartition }: { node: NodeId; of: NodeId; isPartition: boolean }) =>
    `Gossip marks ${isPartition ? 'unreachable nodes' : of} as down, so coordinators stop waiting for ${isPartition ? 'them' : 'it'}.`,
  'traffic-hints-drained': ({ differ }: { differ: boolean }) =>
    `Hinted handoff has finished: no hint is waiting.${differ ? ' Some replicas still differ.' : ''}`,
  'traffic-converged': (_: object) => 'The replicas of every key agree again.',
};

/** A beat never changes, but the count of lost writes can, so only Traffic shows it. Retries have their own beat. */
const describeFinalCounts = (period: TrafficPeriod) =>
  describeCounts({ ...period, counts: { ...period.counts, lost: 0, retries: 0 }, earlierLost: 0 });

const exampleText = ({ op, key, via }: Example): string =>
  `A ${op} of key ${key.text}${via === undefined ? '' : ` via ${via}`}`;

export const attemptEndOf = (end: EventOf<'RequestAnswered' | 'ClientTimedOut'>): AttemptEnd =>
  end.kind === 'ClientTimedOut' ? { gaveUpAfterMs: end.afterMs } : { reported: failureOf(end) };

export const endText = (end: AttemptEnd): string =>
  'reported' in end ? shortReason(end.reported) : `its client gave up after ${timeSpanText(1000 * end.gaveUpAfterMs)}`;
