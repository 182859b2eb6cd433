// Words a period of traffic: its conditions, its counts and its main fact.

import type { NodeId } from '#base/ids.ts';
import { quantileUs } from '#base/latency-histogram.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { countText, timeSpanText } from '../../text/units';
import { hasManySiblings, offeredIn } from '../../traffic/outcomes';
import { hasFault } from '../../traffic/periods';
import type {
  ClusterView,
  Conditions,
  NodeFault,
  TrafficCounts,
  TrafficPeriod,
  TrafficTotals,
} from '../../views/views';
import { agree, nodesText } from './wording';

export type TrafficFacts = Pick<ClusterView, 'traffic' | 'loads'>;

export interface PeriodName {
  /** For a band or a row: `n3 down`. */
  readonly label: string;
  /** For a narrow band, the longest first: `4 nodes down`, `4 down`. */
  readonly shortLabels: readonly string[];
  /** Opens a sentence: `With n3 down`. */
  readonly opening: string;
  readonly kind: 'fault' | 'ring' | 'healthy';
}

const FAULT_STATES: Readonly<Record<NodeFault['kind'], string>> = {
  down: 'down',
  paused: 'paused',
  full: 'out of disk space',
  rebuilding: 'rebuilding',
  'slow-disk': 'on a slow disk',
  'fast-disk': 'on a fast disk',
  'clock-skew': 'on a skewed clock',
};

/** The most nodes that a partition's label names. */
const MAX_NAMED_NODES = 8;
const MAX_NAMED_SIDE = 4;
const MAX_BOTTLENECKS = 4;
/** A period's latency is worth a mention if its p99 is this many times that of a healthy period. */
const NOTABLE_SLOWDOWN = 2;
const MIN_QUANTILE_SAMPLES = 5;

const listNodes = (nodes: readonly NodeId[]): string =>
  nodesText(nodes.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })));

/** A period, with the conditions of the one before it. */
export interface PeriodInContext {
  readonly period: TrafficPeriod;
  readonly before: Conditions;
}

export const periodInContext = ({ traffic }: TrafficFacts, period: TrafficPeriod): PeriodInContext => ({
  period,
  before: traffic.periods.findLast(({ from }) => from < period.from)?.conditions ?? period.conditions,
});

export const namePeriod = (view: TrafficFacts, period: TrafficPeriod): PeriodName =>
  periodName(periodInContext(view, period));

export function periodName({ period, before }: PeriodInContext): PeriodName {
  const { conditions, wiped } = period;
  const damaged = period.damaged.filter((node) => !wiped.includes(node));
  const { sides, joining, leaving } = conditions;
  const wordings = [
    ...nodeStates(wiped, 'wiped'),
    ...nodeStates(damaged, 'on a damaged disk'),
    ...faultStates(conditions),
    ...nodeStates(joining, 'joining'),
    ...nodeStates(leaving, 'leaving'),
  ];
  const states = wordings.map(([full]) => full);

  if (conditions.cutOffDcs !== undefined) {
    const label = `${joinWithAnd(conditions.cutOffDcs)} cut off`;
    return {
      label: [label, ...states].join(', '),
      shortLabels: [label],
      opening: `With ${joinWithAnd([label, ...states])}`,
      kind: 'fault',
    };
  }
  if (sides.length > 0) {
    const named =
      sides.flat().length > MAX_NAMED_NODES ? sides.map(({ length }) => length) : sides.map((side) => side.join(' '));
    const others = states.length > 0 ? `, with ${joinWithAnd(states)}` : '';
    return {
      label: [`partition ${named.join(' | ')}`, ...states].join(', '),
      shortLabels: ['partition'],
      opening: `During the partition${others}`,
      kind: 'fault',
    };
  }
  if (states.length === 0) {
    const { label, opening, shortLabel = label } = nameHealthyPeriod(period, before);
    return { label, shortLabels: [shortLabel], opening, kind: 'healthy' };
  }

  const kind = hasFault(conditions) || wiped.length + damaged.length > 0 ? 'fault' : 'ring';
  // A wipe's period goes on after the node has been rebuilt.
  const isOnlyWipe = wiped.length > 0 && states.length === 1;
  const opening = isOnlyWipe ? `After ${listNodes(wiped)} ${were(wiped.length)} wiped` : `With ${joinWithAnd(states)}`;
  return { label: states.join(', '), shortLabels: wordings[0] ?? [], opening, kind };
}

/** One state of the cluster in full, and then in shorter forms. */
type StateWordings = readonly [string, ...string[]];

/** The shorter forms count the nodes, because a part of their list would name too few. */
function nodeStates(nodes: readonly NodeId[], state: string): readonly StateWordings[] {
  if (nodes.length === 0) return [];

  const counted = nodes.length > 1 ? [`${nodes.length} nodes ${state}`, `${nodes.length} ${state}`] : [];
  return [[`${listNodes(nodes)} ${state}`, ...counted]];
}

function faultStates(conditions: Conditions): readonly StateWordings[] {
  const { faults, cutLinks, isOneLinkCut, changedLinks, sides, downDcs } = conditions;
  const states = [...new Set(faults.map(({ kind }) => kind))].flatMap((kind): readonly StateWordings[] => {
    const nodes = faults.flatMap((fault) => (fault.kind === kind ? fault.node : []));
    const state = FAULT_STATES[kind];
    return downDcs === undefined ? nodeStates(nodes, state) : [[`${joinWithAnd(downDcs)} ${state}`]];
  });
  if (cutLinks > 0 && sides.length === 0) states.push([isOneLinkCut && cutLinks <= 2 ? 'a link cut' : 'links cut']);
  if (changedLinks > 0) states.push(['link latency or loss changed']);
  return states;
}

/** A healthy period is named after the change that began it. */
function nameHealthyPeriod(
  period: TrafficPeriod,
  before: Conditions,
): { label: string; opening: string; shortLabel?: string } {
  const { members, load, perSecond: rate } = period.conditions;
  const after = (label: string) => ({ label, opening: `After ${label}` });

  if (before.members !== members || before.leaving.length > 0)
    return { label: countText(members, 'node'), opening: `With ${countText(members, 'node')}` };
  if (before.cutLinks > 0) return { label: 'healed', opening: 'After the network healed' };

  const recovered = before.downDcs
    ? joinWithAnd(before.downDcs)
    : listNodes([...new Set(before.faults.map(({ node }) => node))]);
  if (before.faults.some(({ kind }) => kind !== 'down')) return after(`${recovered} recovered`);
  if (before.faults.length > 0) return { ...after(`${recovered} restarted`), shortLabel: `${recovered} up` };

  if (load === undefined && before.load !== undefined) return { ...after('traffic stopped'), shortLabel: 'stopped' };
  if (rate !== undefined && before.load !== undefined && (before.load !== load || before.perSecond !== rate))
    return {
      label: `${rate} per second`,
      shortLabel: `${rate}/s`,
      opening: `At ${countText(rate, 'operation')} per second`,
    };
  if (period.overloaded > 0) return { label: 'overloaded', opening: `With ${countText(members, 'node')}` };
  return { label: 'healthy', opening: 'With no fault' };
}

/** Returns the period's main fact as a clause, and its other anomalies as a sentence. */
export function describeCounts({ counts, earlierLost, postponed }: TrafficPeriod): {
  readonly main: string;
  readonly others: string | undefined;
} {
  const earlier = earlierLost > 0 ? [`${countText(earlierLost, 'earlier write')} ${were(earlierLost)} lost`] : [];
  const [main = '', ...others] = countClauses({ ...counts, unanswered: counts.unanswered + postponed }, earlier);
  if (counts.retries > 0)
    others.push(`${countText(counts.requests, 'request')} took ${counts.requests + counts.retries} attempts`);

  return { main, others: others.length === 0 ? undefined : `${joinWithAnd(others)}.` };
}

const were = (count: number): string => (count === 1 ? 'was' : 'were');

/** Words each kind of anomaly, lost writes first and then the most frequent. `worse` are clauses that go before them. */
function countClauses(counts: TrafficCounts, worse: readonly string[] = []): string[] {
  const { requests, unanswered, failed, unknown, reads, stale, backward, writes, lost, siblings } = counts;
  const offered = countText(offeredIn(counts), 'request');

  const clauses = [...worse];
  if (lost > 0) clauses.push(`${lost} of ${countText(writes, 'acknowledged write')} ${were(lost)} later lost`);

  const withSiblings = `${siblings} of ${countText(requests - failed, 'response')} had siblings`;
  const areSiblingsFirst = hasManySiblings(counts) && siblings > stale;
  const effects = [
    { count: unanswered, text: `${unanswered} of ${offered} got no response` },
    { count: failed - unknown, text: `${failed - unknown} of ${offered} failed` },
    { count: unknown, text: `${unknown} of ${offered} had an unknown outcome` },
    { count: areSiblingsFirst ? siblings : 0, text: withSiblings },
    { count: stale, text: `${stale} of ${countText(reads, 'read')} ${were(stale)} stale` },
  ];
  for (const { count, text } of effects.sort((a, b) => b.count - a.count)) if (count > 0) clauses.push(text);
  if (backward > 0) clauses.push(`${backward} of ${countText(reads, 'read')} went backwards`);

  if (clauses.length === 0) clauses.push(successClause(requests));
  if (siblings > 0 && !areSiblingsFirst) clauses.push(withSiblings);
  return clauses;
}

function successClause(requests: number): string {
  if (requests === 0) return 'no request was answered';
  if (requests === 1) return 'the one request succeeded';
  return `${requests === 2 ? 'both' : `all ${requests}`} requests succeeded`;
}

export interface SideCounts {
  readonly nodes: readonly NodeId[];
  readonly counts: TrafficCounts;
}

/** Returns the sides of the period's partition that had clients. */
export const sidesWithClients = ({ conditions, bySide }: TrafficPeriod): readonly SideCounts[] =>
  bySide.flatMap((counts, i) => (offeredIn(counts) > 0 ? { nodes: conditions.sides[i] ?? [], counts } : []));

/** `Via n1 and n2, 68 of 90 requests failed. Via n3, n4 and n5, all 130 requests succeeded.` */
export function sidesText(sides: readonly SideCounts[]): string | undefined {
  const sentences = sides.map(({ nodes, counts }) => {
    const where = nodes.length > MAX_NAMED_SIDE ? `the side of ${nodes.length} nodes` : listNodes(nodes);
    const opening = counts.retries > 0 ? `For the clients that first tried ${where}` : `Via ${where}`;
    return `${opening}, ${joinWithAnd(countClauses({ ...counts, siblings: 0, backward: 0 }))}.`;
  });
  return sentences.join(' ') || undefined;
}

/** `In asia, 65 of 65 requests failed.` The median latency follows if enough succeeded. */
export function datacenterText(dc: string, totals: TrafficTotals): string {
  const median = quantileText(totals, 0.5);
  const clauses = joinWithAnd(countClauses({ ...totals.counts, siblings: 0, backward: 0 }));
  return `In ${dc}, ${clauses}${median === undefined ? '' : ` (median ${median})`}.`;
}

/** Words the period's counts for each datacenter, or else for each side of its partition. */
export function breakdownText(period: TrafficPeriod): string | undefined {
  const datacenters = [...period.byDc]
    .filter(([, { counts }]) => offeredIn(counts) > 0)
    .sort(([a], [b]) => a.localeCompare(b, 'en'));
  if (datacenters.length > 1) return datacenters.map(([dc, totals]) => datacenterText(dc, totals)).join(' ');

  const sides = sidesWithClients(period);
  return sides.length > 1 ? sidesText(sides) : undefined;
}

/** States the period's main fact, without a full stop: `During the partition, 61 of 184 reads were stale`. */
export const mainFact = (view: TrafficFacts, period: TrafficPeriod): string =>
  `${namePeriod(view, period).opening}, ${describeCounts(period).main}`;

/** Formats a quantile of the latency. Undefined if no request succeeded. */
export function latencyText({ latencies }: TrafficTotals, fraction: number): string | undefined {
  const us = quantileUs(latencies, fraction);
  return us === undefined ? undefined : roundedText(us);
}

/** As `latencyText`, but undefined if so few requests succeeded that a quantile would mislead. */
export function quantileText(totals: TrafficTotals, fraction: number): string | undefined {
  const samples = totals.latencies.reduce((sum, [, count]) => sum + count, 0);
  return samples < MIN_QUANTILE_SAMPLES ? undefined : latencyText(totals, fraction);
}

const roundedText = (us: number): string => timeSpanText(us < 10_000 ? us : Math.round(us / 1000) * 1000);

/** Words a period's latency if requests had waited for it, or if a fault made it much higher than before. */
export function slowdownText({ traffic }: TrafficFacts, period: TrafficPeriod): string | undefined {
  const { from, delayed, conditions, latencies } = period;
  const p99 = quantileText(period, 0.99);
  const slowest = `The p99 latency of successful requests was ${p99}`;
  if (delayed > 0)
    return `${delayed} of these requests had been waiting since an earlier period.${p99 ? ` ${slowest}.` : ''}`;

  const healthy = traffic.periods.findLast(
    (each) =>
      each.from < from && each.conditions.load !== undefined && !hasFault(each.conditions) && each.latencies.length > 0,
  );
  if (healthy === undefined || p99 === undefined || !hasFault(conditions)) return undefined;

  const [us = 0, healthyUs = 0] = [latencies, healthy.latencies].map((each) => quantileUs(each, 0.99));
  return us < NOTABLE_SLOWDOWN * healthyUs
    ? undefined
    : `${slowest}, against ${roundedText(healthyUs)} without a fault.`;
}

export interface Bottleneck {
  readonly nodes: readonly NodeId[];
  readonly members: number;
}

/** Returns the nodes that were too busy, if that made requests fail. */
export function bottleneckOf({ counts, overloaded, conditions, bottlenecks }: TrafficPeriod): Bottleneck | undefined {
  const mayBeOverloaded = overloaded > 0 || (counts.unchecked > 0 && counts.failed > 0);
  return bottlenecks.length > 0 && mayBeOverloaded ? { nodes: bottlenecks, members: conditions.members } : undefined;
}

export function overloadText({ nodes, members }: Bottleneck): string {
  if (nodes.length > MAX_BOTTLENECKS && nodes.length < members)
    return `${nodes.length} of the ${members} nodes are overloaded and reject work.`;
  if (nodes.length > 1 && nodes.length >= members) return `All ${nodes.length} nodes are overloaded and reject work.`;
  return `The bottleneck is ${listNodes(nodes)}, which ${agree(nodes, 'is overloaded and rejects', 'are overloaded and reject')} work.`;
}

export function bottleneckText(period: TrafficPeriod): string | undefined {
  const bottleneck = bottleneckOf(period);
  return bottleneck && overloadText(bottleneck);
}
