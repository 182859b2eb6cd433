// Translates the consistency levels that a client requested into replica counts (rules 38 to 40, 44, 45). It
// deliberately shares no code with the protocol, so that a mistake there is not repeated in the checks.
import type { EventOf, QuorumLevel } from '../../trace/events/event';
import type { Run } from './run';

export type ReceivedEvent = EventOf<'RequestReceived'>;

/** Replicas needed in one datacenter or, if `dc` is undefined, anywhere. */
type Demand = readonly [dc: string | undefined, needed: number];

const majorityOf = (replicas: number): number => (replicas >> 1) + 1;

function requiredReplicaCounts({ settings, datacenters }: Run, level: QuorumLevel, via: string): readonly Demand[] {
  if (level === 'one') return [[undefined, 1]];
  if (level === 'quorum') return [[undefined, majorityOf(settings.n)]];
  if (level === 'all') return [[undefined, settings.n]];
  if (typeof level === 'number') return [[undefined, level]];
  return Object.entries(settings.replicasPerDc ?? {})
    .filter(([dc]) => level === 'each_quorum' || dc === datacenters.get(via))
    .map(([dc, replicas]) => [dc, majorityOf(replicas)]);
}

/** Returns the size of the request's quorum: the larger of its R and PR, or of its W and PW. */
export function quorumSize(run: Run, { op, node, quorum = {} }: ReceivedEvent): number {
  const { r = run.settings.r, w = run.settings.w, pr = 0, pw = 0 } = quorum;
  const sizeOf = (level: QuorumLevel): number =>
    requiredReplicaCounts(run, level, node).reduce((sum, [, needed]) => sum + needed, 0);
  return Math.max(...(op === 'get' ? [r, pr] : [w, pw]).map(sizeOf));
}

/**
 * Describes the first requested consistency level that is not met, if any. `owners` are the home replicas that
 * responded directly or through a fallback; `homes` are those that responded directly.
 */
export function describeUnmetLevel(
  run: Run,
  { node, quorum = {} }: ReceivedEvent,
  owners: Iterable<string>,
  homes: Iterable<string>,
): string | undefined {
  for (const [option, level] of Object.entries(quorum)) {
    const nodes = [...(option === 'pr' || option === 'pw' ? homes : owners)];
    for (const [dc, needed] of requiredReplicaCounts(run, level, node)) {
      const { length } = nodes.filter((one) => dc === undefined || run.datacenters.get(one) === dc);
      if (length < needed)
        return `${option.toUpperCase()}=${level} had ${length} of ${needed} replicas${dc === undefined ? '' : ` in ${dc}`}`;
    }
  }
  return undefined;
}
