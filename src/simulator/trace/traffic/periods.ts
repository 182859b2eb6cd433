// Divides a run into periods, at each change of its faults, membership or load.

import type { NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { cutOffDatacenters, wholeDatacenters } from '../facts/datacenters';
import { changesFaults, faultsOfNode, isGone } from '../facts/faults';
import { sidesOf } from '../facts/partition';
import { pushBounded } from '../views/bounded';
import { MAX_LISTED_LINKS } from '../views/cut-matrix';
import { isLoadRunning } from '../views/load-views';
import type { ClusterView, Conditions, NodeFault, TrafficPeriod } from '../views/views';
import { NO_TOTALS } from './outcomes';

/** Beyond this limit the oldest periods are dropped. Their requests stay in the slices. */
const MAX_PERIODS = 500;
/** Finding the sides costs n² for each link that changes, so in a larger cluster it waits for the last of them. */
const MAX_NODES_WITH_SIDES = 16;

const RING_AND_LOAD_EVENTS: ReadonlySet<LabEvent['kind']> = new Set([
  'RingAdopted',
  'RingChangeProposed',
  'RingChangeRefused',
  'LoadStarted',
  'LoadStopped',
  'LoadEnded',
]);
/** These can make a fault milder or worse without beginning or ending it. */
const ADJUSTMENTS: ReadonlySet<LabEvent['kind']> = new Set(['DiskChanged', 'NodeClockSet']);

export const mayChangeConditions = (event: LabEvent): boolean =>
  changesFaults(event) || event.kind === 'BitFlipped' || RING_AND_LOAD_EVENTS.has(event.kind);

/** Begins a period if the event has changed the conditions. All changes of one instant begin one period. */
export function updatePeriods(periods: TrafficPeriod[], event: LabEvent, view: ClusterView): void {
  const last = periods.at(-1);
  if (last?.from === event.at && changesCuts(event) && view.links.cut.size > MAX_LISTED_LINKS) return; // see completeSides

  const conditions = withDatacenters(conditionsAfter(event, view, last?.conditions), view);
  const wiped = event.kind === 'DiskWiped' ? [event.subject] : [];
  const flipped = event.kind === 'BitFlipped' ? [event.subject] : [];
  if (
    last &&
    wiped.length + flipped.length === 0 &&
    !ADJUSTMENTS.has(event.kind) &&
    areSame(last.conditions, conditions)
  )
    return;

  if (last?.from !== event.at) {
    const empty = {
      ...NO_TOTALS,
      bySide: [],
      byDc: new Map(),
      postponed: 0,
      delayed: 0,
      earlierLost: 0,
      peakBacklog: { hints: 0, differing: undefined },
      markedDown: undefined,
      overloaded: 0,
      bottlenecks: [],
    };
    // A disk stays damaged when the traffic starts or stops.
    const damaged = event.kind.startsWith('Load') ? (last?.damaged ?? []) : flipped;
    pushBounded(periods, { ...empty, from: event.at, conditions, wiped, damaged }, MAX_PERIODS);
    return;
  }
  periods[periods.length - 1] = {
    ...last,
    conditions,
    wiped: [...last.wiped, ...wiped],
    damaged: [...new Set([...last.damaged, ...flipped])],
  };
}

export const changesCuts = ({ kind }: LabEvent): boolean => kind === 'LinkCut' || kind === 'LinkHealed';

/** Finds a large cluster's sides and cuts. Call it after the last of the links that change at one instant. */
export function completeSides(periods: TrafficPeriod[], view: ClusterView): void {
  const last = periods.at(-1);
  if (last === undefined || view.nodes.size <= MAX_NODES_WITH_SIDES) return;
  periods[periods.length - 1] = {
    ...last,
    conditions: withDatacenters({ ...last.conditions, cutLinks: view.links.cut.size, sides: presentSides(view) }, view),
  };
}

function withDatacenters(conditions: Conditions, view: ClusterView): Conditions {
  if (view.cluster.settings?.replicasPerDc === undefined) return conditions;

  const { sides, faults } = conditions;
  const areAllDown = faults.length > 0 && faults.every(({ kind }) => kind === 'down');
  const downDcs = areAllDown
    ? wholeDatacenters(
        view,
        faults.map(({ node }) => node),
      )
    : undefined;
  return { ...conditions, cutOffDcs: cutOffDatacenters(view, sides), downDcs };
}

const presentSides = (view: ClusterView): Conditions['sides'] =>
  sidesOf(
    [...view.nodes.keys()].filter((node) => !isGone(view, node)),
    view,
  );

export const hasFault = ({ faults, cutLinks, changedLinks }: Conditions): boolean =>
  faults.length + cutLinks + changedLinks > 0;

function conditionsAfter(event: LabEvent, view: ClusterView, before: Conditions | undefined): Conditions {
  const { nodes, links, ring, loads } = view;
  const isSmall = nodes.size <= MAX_NODES_WITH_SIDES;
  const isPresent = (node: NodeId) => !isGone(view, node);
  const countLinks = (all: ReadonlyMap<string, { readonly from: NodeId; readonly to: NodeId }>) =>
    isSmall ? [...all.values()].filter(({ from, to }) => isPresent(from) && isPresent(to)).length : all.size;

  const cutEnds = new Set(links.cut.size > 2 ? [] : [...links.cut.values()].flatMap(({ from, to }) => [from, to]));
  const keptSides = changesCuts(event) ? [] : (before?.sides ?? []);

  const running = [...loads.all.values()].filter(isLoadRunning);
  const rates = running.filter(({ stoppedAt }) => stoppedAt === undefined).map(({ plan }) => plan.perSecond);
  const isStopping = running.length > 0 && rates.length === 0;

  return {
    faults: faultsAfter(event, view, before?.faults).filter(({ node }) => isPresent(node)),
    cutLinks: countLinks(links.cut),
    changedLinks: countLinks(links.changed),
    ...(cutEnds.size === 2 && { isOneLinkCut: true }),
    sides: isSmall || before === undefined ? presentSides(view) : keptSides,
    members: ring.members.length,
    joining: ring.joining,
    leaving: ring.leaving,
    load: running.at(-1)?.plan.load,
    perSecond: isStopping ? before?.perSecond : totalRate(rates),
  };
}

function totalRate(rates: readonly (number | undefined)[]): number | undefined {
  if (rates.length === 0 || rates.includes(undefined)) return undefined;
  return Math.round(100 * rates.reduce((sum: number, rate = 0) => sum + rate, 0)) / 100;
}

/** Examines only the event's node where it can, because a cluster may have 10,000. */
function faultsAfter(
  event: LabEvent,
  { nodes, cluster }: ClusterView,
  before: readonly NodeFault[] | undefined,
): readonly NodeFault[] {
  const faultsOf = (node: NodeId): NodeFault[] => {
    const state = nodes.get(node);
    const kinds = state === undefined ? [] : faultsOfNode(state);
    return kinds.map((kind): NodeFault => {
      if (kind !== 'disk-latency') return { node, kind: kind === 'crashed' ? 'down' : kind };
      return { node, kind: meanMs(state?.disk) < meanMs(cluster.settings?.disk) ? 'fast-disk' : 'slow-disk' };
    });
  };
  if (before === undefined || event.kind === 'LabOpened') return [...nodes.keys()].flatMap(faultsOf);

  const subject = 'subject' in event ? event.subject : event.node;
  if (subject === 'lab' || !changesFaults(event)) return before;
  return [...before.filter(({ node }) => node !== subject), ...faultsOf(subject)];
}

const meanMs = ({ minMs, maxMs } = { minMs: 0, maxMs: 0 }): number => (minMs + maxMs) / 2;

const areSame = (one: Conditions, other: Conditions): boolean =>
  one.cutLinks === other.cutLinks &&
  one.faults.length === other.faults.length &&
  JSON.stringify(one) === JSON.stringify(other);
