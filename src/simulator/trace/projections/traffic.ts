// Projects what clients saw over time: a mark for each request, counts for each period, and the backlog of repairs.
import { type LabTime, labTime, type NodeId, type RequestId } from '#base/ids.ts';
import { isTracedLoadRequest, loadOf } from '#base/load-request-ids.ts';
import { isOverload } from '#base/reasons.ts';
import type { EventOf, LabEvent } from '../events/event';
import { changesFaults, isGone } from '../facts/faults';
import {
  copyReview,
  initialReview,
  type KeyReview,
  type LossChange,
  noteChanges,
  reviewKeys,
} from '../traffic/key-review';
import {
  addCounts,
  addTotals,
  markOf,
  NO_COUNTS,
  NO_TOTALS,
  totalsOfCount,
  totalsOfRecord,
  totalsWith,
} from '../traffic/outcomes';
import { changesCuts, completeSides, mayChangeConditions, updatePeriods } from '../traffic/periods';
import { addToSeries, amendMark, removeMark, type Series, SLICE_US } from '../traffic/slices';
import { setBounded } from '../views/bounded';
import type {
  Backlog,
  ClusterView,
  RecordChange,
  TrafficMark,
  TrafficPeriod,
  TrafficTotals,
  TrafficView,
} from '../views/views';
import { MAX_LOADS } from './loads';
import type { Projection } from './projection';

const REVIEW_INTERVAL_US = SLICE_US / 2;
/** A crowd of writes is reviewed sooner, before the `versions` view evicts the first of them. */
const MAX_UNREVIEWED_WRITES = 100;
/** Ten minutes of one node's stall. Older counts that end are taken from the present instead. */
const MAX_STALLS = 6_000;
/** A checkpoint shares the slices, and a pointer costs about this share of a map entry. */
const SLICE_WEIGHT = 1 / 8;

/** Where a request is counted: by its time, its load and the node where it entered. */
interface Place {
  readonly at: number;
  readonly load: RequestId | undefined;
  readonly node: NodeId | 'lab';
}

type Stall = Place & { readonly count: number };

export interface TrafficState extends Series {
  readonly periods: TrafficPeriod[];
  readonly lostByLoad: Map<RequestId, number>;
  lastLost: TrafficView['lastLost'];
  readonly open: TrafficView['open'];
  readonly byLoad: Map<RequestId, Map<NodeId | 'lab', TrafficTotals>>;
  /** For the loads that are not fully traced: when their unanswered requests were counted, and how many each time. */
  stalls: readonly Stall[];
  hasChangedCuts: boolean;
  /** The first event that marked a node down since the faults last changed. It may precede the first period. */
  detection: LabEvent | undefined;
  readonly review: KeyReview;
  nextReviewAt: number;
  unreviewedWrites: number;
}

export const trafficProjection: Projection<TrafficState> = {
  initial: () => ({
    slices: [],
    markCount: 0,
    backlog: { hints: 0, differing: 0 },
    periods: [],
    lostByLoad: new Map(),
    lastLost: undefined,
    open: new Map(),
    byLoad: new Map(),
    stalls: [],
    hasChangedCuts: false,
    detection: undefined,
    review: initialReview(),
    nextReviewAt: 0,
    unreviewedWrites: 0,
  }),
  copy: (state) => ({
    ...state,
    slices: [...state.slices],
    periods: [...state.periods],
    lostByLoad: new Map(state.lostByLoad),
    byLoad: new Map([...state.byLoad].map(([load, nodes]) => [load, new Map(nodes)])),
    review: copyReview(state.review),
  }),
  weight: ({ slices, periods, byLoad, review }) =>
    Math.ceil(SLICE_WEIGHT * (slices.length + periods.length)) +
    [...byLoad.values()].reduce((sum, { size }) => sum + size, 0) +
    review.changed.size +
    review.differing.size +
    review.reviewed.size,
  apply(state: TrafficState, event: LabEvent, whole: ClusterView): void {
    const { kind } = event;
    if (kind === 'MessageSent' || kind === 'MessageDelivered') return;

    if (changesFaults(event)) state.detection = undefined;
    if (kind === 'NodeDeclaredDown') state.detection ??= event;

    const period = state.periods.at(-1);
    const isFirst = period === undefined;
    if (isFirst && whole.records.changes.length === 0 && kind !== 'LoadStarted') return;
    if (isFirst) state.review.isAllChanged = true;

    if (state.hasChangedCuts && !changesCuts(event)) completeSides(state.periods, whole);
    state.hasChangedCuts = changesCuts(event);
    if (isFirst || mayChangeConditions(event)) updatePeriods(state.periods, event, whole);

    if (state.periods.at(-1)?.from !== period?.from) {
      // A fault usually has its most hints at its very end, after its last sample.
      const backlog = { ...state.backlog, hints: hintsWaiting(whole) };
      if (!isFirst) raisePeak(state, period.from, backlog);
      raisePeak(state, event.at, backlog);
    }

    for (const change of whole.records.changes) countRecord(state, change, whole);
    record(state, event, whole);
    noteChanges(state.review, event, whole);
    if (isReviewDue(state, event, whole)) sampleBacklog(state, event, whole);
  },
};

function record(state: TrafficState, event: LabEvent, whole: ClusterView): void {
  const { at } = event;
  switch (event.kind) {
    case 'LoadStarted':
      if (event.trace === 'all' || event.reads === 1) return;
      state.backlog = { ...state.backlog, differing: undefined };
      changePeriod(state, at, ({ peakBacklog }) => ({ peakBacklog: { ...peakBacklog, differing: undefined } }));
      return;
    case 'LoadCounted':
      if (!isUntraced(event.load, whole)) return;
      for (const count of event.nodes)
        addAt(state, whole, { at: at - 1, load: event.load, node: count.node }, totalsOfCount(count));
      return;
    case 'LoadStalled':
      countStalled(state, event, whole);
      return;
    case 'NodeDeclaredDown': {
      const isDetection = event === state.detection;
      changePeriod(state, at, ({ markedDown = { node: event.of, at, isDetection } }) => ({ markedDown }));
      return;
    }
    case 'UtilisationReported':
      if (event.rejected > 0) recordBottleneck(state, event);
      return;
    default:
  }
}

const isUntraced = (load: RequestId, { loads }: ClusterView): boolean =>
  (loads.all.get(load)?.plan.trace ?? 'all') !== 'all';

/** Whether the request is a traced sample of a load whose metrics already count it. */
const isSample = (request: RequestId, whole: ClusterView): boolean =>
  isTracedLoadRequest(request) && isUntraced(loadOf(request), whole);

const loadIn = (request: RequestId): RequestId | undefined =>
  isTracedLoadRequest(request) ? loadOf(request) : undefined;

/** An unanswered request counts at the time when it stalled. If it ends after all, it moves to the time of its end. */
function countRecord(state: TrafficState, { before, after }: RecordChange, whole: ClusterView): void {
  const { request, node, outcome, end } = after;
  const wasUnanswered = before?.outcome === 'unanswered';
  if (outcome === 'unanswered' ? wasUnanswered : outcome === 'pending' && !wasUnanswered) return;

  const isCounted = !isSample(request, whole);
  const due = { at: before?.stalledAt ?? after.at, load: loadIn(request), node };
  if (wasUnanswered) removeMark(state, { request: before.request, at: due.at });
  if (wasUnanswered && isCounted) addAt(state, whole, due, totalsWith({ unanswered: -1 }));
  if (outcome === 'pending') return;

  const totals = totalsOfRecord(after, whole.requests.recent.has(request));
  const mark = markOf(after, totals.counts);
  addAt(state, whole, { ...due, at: mark.at }, isCounted ? totals : NO_TOTALS, mark);
  if (!isCounted) return;

  state.unreviewedWrites += totals.counts.writes;
  if (end?.kind === 'RequestAnswered' && outcome !== 'ok' && isOverload(end.reasonData))
    changePeriod(state, end.at, ({ overloaded }) => ({ overloaded: overloaded + 1 }));
  if (end !== undefined && wasUnanswered) countLateEnd(state, due.at, end.at, 1);
}

function countLateEnd(state: TrafficState, dueAt: number, endedAt: number, count: number): void {
  if (!state.periods.some(({ from }) => dueAt < from && from <= endedAt)) return;

  changePeriod(state, dueAt, ({ postponed }) => ({ postponed: postponed + count }));
  changePeriod(state, endedAt, ({ delayed }) => ({ delayed: delayed + count }));
}

/** Adds totals to everything that counts them: the slice, the period, the side of a partition, the datacenter and the load. */
function addAt(
  state: TrafficState,
  { nodes: cluster }: ClusterView,
  { at, load, node }: Place,
  totals: TrafficTotals,
  mark?: TrafficMark,
): void {
  addToSeries(state, at, totals, mark);

  const dc = cluster.get(node as NodeId)?.dc;
  changePeriod(state, at, (period) => ({
    ...addTotals(period, totals),
    byDc:
      dc === undefined
        ? period.byDc
        : new Map(period.byDc).set(dc, addTotals(period.byDc.get(dc) ?? NO_TOTALS, totals)),
    bySide: period.conditions.sides.map((side, i) => {
      const counts = period.bySide[i] ?? NO_COUNTS;
      return side.includes(node as NodeId) ? addCounts(counts, totals.counts) : counts;
    }),
  }));

  if (load === undefined) return;
  const nodes = state.byLoad.get(load) ?? new Map();
  nodes.set(node, addTotals(nodes.get(node) ?? NO_TOTALS, totals));
  setBounded(state.byLoad, load, nodes, MAX_LOADS);
}

/** The requests that are no longer unanswered are taken from the oldest counts, because a node resumes with those. */
function countStalled(
  state: TrafficState,
  { at, load, via: node, unanswered }: EventOf<'LoadStalled'>,
  whole: ClusterView,
): void {
  const change = unanswered - (state.byLoad.get(load)?.get(node)?.counts.unanswered ?? 0);
  if (change > 0) {
    const stall = { at: at - 1, load, node, count: change };
    addAt(state, whole, stall, totalsWith({ unanswered: change }));
    state.stalls = [...state.stalls.slice(1 - MAX_STALLS), stall];
    return;
  }

  let left = -change;
  state.stalls = state.stalls.flatMap((stall) => {
    const taken = stall.load === load && stall.node === node ? Math.min(left, stall.count) : 0;
    left -= taken;
    if (taken === 0) return stall;

    addAt(state, whole, stall, totalsWith({ unanswered: -taken }));
    countLateEnd(state, stall.at, at - 1, taken);
    return taken === stall.count ? [] : { ...stall, count: stall.count - taken };
  });
  if (left > 0) addAt(state, whole, { at: at - 1, load, node }, totalsWith({ unanswered: -left }));
}

function recordBottleneck(state: TrafficState, event: EventOf<'UtilisationReported'>): void {
  const node = event.node as NodeId;
  const intervalStart = Math.max(event.at - event.intervalUs, state.periods[0]?.from ?? 0);
  changePeriod(state, intervalStart, ({ bottlenecks }) =>
    bottlenecks.includes(node) ? {} : { bottlenecks: [...bottlenecks, node] },
  );
}

/** Besides the regular reviews, there is one wherever a run is likely to stop. */
function isReviewDue(
  { nextReviewAt, unreviewedWrites, open }: TrafficState,
  event: LabEvent,
  { ring }: ClusterView,
): boolean {
  switch (event.kind) {
    case 'DiskWiped':
    case 'DiskImported':
    case 'LoadEnded':
      return true;
    case 'RequestAnswered':
    case 'RequestClosed':
      if (open.size === 0 && !isTracedLoadRequest(event.request)) return true;
      break;
    case 'RingAdopted':
      if ([...ring.removed.values()].some(({ at }) => at === event.at)) return true;
      break;
    case 'VersionStored':
      if (open.size === 0 && event.cause === 'coordinated') return true; // an abandoned attempt, after the traffic
      break;
    default:
  }
  return event.at >= nextReviewAt || unreviewedWrites >= MAX_UNREVIEWED_WRITES;
}

function sampleBacklog(state: TrafficState, { kind, at }: LabEvent, whole: ClusterView): void {
  const { review, backlog } = state;
  state.nextReviewAt = (Math.floor(at / REVIEW_INTERVAL_US) + 1) * REVIEW_INTERVAL_US;
  state.unreviewedWrites = 0;
  if (review.changed.size === 0 && !review.isAllChanged) return;

  // What the review at a load's end finds was lost during the load, not in the period that starts now.
  const lostAt = kind === 'LoadEnded' ? labTime(Math.max(0, at - 1)) : at;
  for (const change of reviewKeys(review, whole))
    if (!isSample(change.request, whole)) recordLoss(state, change, lostAt, whole);

  const hints = hintsWaiting(whole);
  const differing = backlog.differing === undefined ? undefined : review.differing.size;
  if (hints === backlog.hints && differing === backlog.differing) return;

  state.backlog = { hints, differing };
  addToSeries(state, at, NO_TOTALS);
  raisePeak(state, at, state.backlog);
}

function raisePeak(state: TrafficState, at: LabTime, { hints, differing }: Backlog): void {
  changePeriod(state, at, ({ peakBacklog: peak }) => ({
    peakBacklog: {
      hints: Math.max(peak.hints, hints),
      differing: differing === undefined ? undefined : Math.max(peak.differing ?? 0, differing),
    },
  }));
}

export function hintsWaiting(view: ClusterView): number {
  let hints = 0;
  for (const { node, hintsHeld } of view.nodes.values()) if (!isGone(view, node)) hints += hintsHeld;
  return hints;
}

function recordLoss(state: TrafficState, change: LossChange, now: LabTime, whole: ClusterView): void {
  const { request, key, at, node, isLost } = change;
  const lost = isLost ? 1 : -1;
  const load = loadIn(request);

  amendMark(state, change, isLost ? now : undefined);
  addAt(state, whole, { at, load, node }, totalsWith({ lost }));
  changePeriod(state, now, ({ from, earlierLost }) =>
    at < from ? { earlierLost: Math.max(0, earlierLost + lost) } : {},
  );
  if (isLost) state.lastLost = { request, key };
  if (load !== undefined) setBounded(state.lostByLoad, load, (state.lostByLoad.get(load) ?? 0) + lost, MAX_LOADS);
}

function changePeriod(
  { periods }: TrafficState,
  at: number,
  change: (period: TrafficPeriod) => Partial<TrafficPeriod>,
): void {
  const index = periods.findLastIndex(({ from }) => from <= at);
  const period = periods[index];
  if (period !== undefined) periods[index] = { ...period, ...change(period) };
}
