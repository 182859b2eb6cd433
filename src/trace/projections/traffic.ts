// Projects what clients saw over time: a mark for each request, counts for each period, and the backlog of repairs.
import type { LabTime, NodeId, RequestId } from '../../base/ids';
import { bucketOf } from '../../base/latency-histogram';
import { isTracedLoadRequest, loadOf } from '../../base/load-request-ids';
import { isOverload } from '../../base/reasons';
import { type EventOf, LAB, type LabEvent, type ResponseEvent } from '../events/event';
import { isGone } from '../facts/faults';
import {
  copyReview,
  initialReview,
  type KeyReview,
  type LossChange,
  noteChanges,
  reviewKeys,
} from '../traffic/key-review';
import { addTotals, countResponse, NO_COUNTS, NO_TOTALS, worstResponse } from '../traffic/outcomes';
import { mayChangeConditions, updatePeriods } from '../traffic/periods';
import { addToSeries, amendWrite, type Series, SLICE_US } from '../traffic/slices';
import { setBounded } from '../views/bounded';
import type { ClusterView, TrafficPeriod, TrafficTotals, TrafficView } from '../views/views';
import { MAX_LOADS, sumLoadCounts } from './loads';
import type { Projection } from './projection';

/** The conductor's limit for open requests. */
const MAX_OPEN = 100_000;
const REVIEW_INTERVAL_US = SLICE_US / 2;
/** A crowd of writes is reviewed sooner, before the `versions` view evicts the first of them. */
const MAX_UNREVIEWED_WRITES = 100;
/** A checkpoint shares the slices, and a pointer costs about this share of a map entry. */
const SLICE_WEIGHT = 1 / 8;

export interface TrafficState extends Series {
  readonly periods: TrafficPeriod[];
  readonly lostByLoad: Map<RequestId, number>;
  lastLost: TrafficView['lastLost'];
  readonly open: Map<RequestId, Pick<LabEvent, 'at' | 'node'>>;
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
    review: initialReview(),
    nextReviewAt: 0,
    unreviewedWrites: 0,
  }),
  copy: (state) => ({
    ...state,
    slices: [...state.slices],
    periods: [...state.periods],
    lostByLoad: new Map(state.lostByLoad),
    open: new Map(state.open),
    review: copyReview(state.review),
  }),
  weight: ({ slices, periods, open, review }) =>
    Math.ceil(SLICE_WEIGHT * (slices.length + periods.length)) +
    open.size +
    review.changed.size +
    review.differing.size +
    review.reviewed.size,
  apply(state: TrafficState, event: LabEvent, whole: ClusterView): void {
    const { kind } = event;
    if (kind === 'MessageSent' || kind === 'MessageDelivered') return;

    const isFirst = state.periods.length === 0;
    if (isFirst && kind !== 'RequestReceived' && kind !== 'LoadStarted') return;
    if (isFirst) state.review.isAllChanged = true;
    if (isFirst || mayChangeConditions(event)) updatePeriods(state.periods, event, whole);

    record(state, event, whole);
    noteChanges(state.review, event, whole);
    if (isReviewDue(state, event)) sampleBacklog(state, event.at, whole);
  },
};

function record(state: TrafficState, event: LabEvent, whole: ClusterView): void {
  const { at, node } = event;
  switch (event.kind) {
    case 'LabOpened':
      state.open.clear();
      return;
    case 'RequestReceived':
      if (!state.open.has(event.request)) setBounded(state.open, event.request, { at, node }, MAX_OPEN);
      return;
    case 'RequestAnswered':
      recordResponse(state, event, whole);
      return;
    case 'LoadStarted':
      if (event.trace !== 'all' && event.reads < 1) state.backlog = { ...state.backlog, differing: undefined };
      return;
    case 'LoadCounted':
      if (isUntraced(event.load, whole)) recordMetrics(state, event);
      return;
    case 'NodeDeclaredDown':
      changePeriod(state, at, ({ markedDown = { node: event.of, at } }) => ({ markedDown }));
      return;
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

function recordResponse(state: TrafficState, event: ResponseEvent, whole: ClusterView): void {
  const { request, op, key, at } = event;
  const received = state.open.get(request);
  // Only the entry node's response reaches the client. If that node died, the lab responds in its place.
  if (received === undefined || (event.node !== received.node && event.node !== LAB)) return;
  state.open.delete(request);

  const counts = countResponse(event, whole.requests.recent.get(request));
  const latencyUs = at - received.at;
  const mark = { request, op, key, via: received.node, at, latencyUs, response: worstResponse(counts) };
  if (isSample(request, whole)) {
    addToSeries(state, at, NO_TOTALS, mark);
    return;
  }

  const totals: TrafficTotals = { counts, latencies: counts.failed > 0 ? [] : [[bucketOf(latencyUs), 1]] };
  const overloaded = Number(counts.failed > 0 && isOverload(event.reasonData));
  addToSeries(state, at, totals, mark);
  changePeriod(state, at, (period) => ({ ...addTotals(period, totals), overloaded: period.overloaded + overloaded }));
  state.unreviewedWrites += counts.writes;
}

function recordMetrics(state: TrafficState, { at, nodes }: EventOf<'LoadCounted'>): void {
  if (nodes.length === 0) return;
  const { ok, refused, unknown, lost, siblings, latencies } = sumLoadCounts(nodes);
  const failed = refused + unknown + lost;
  const totals = { counts: { ...NO_COUNTS, requests: ok + failed, failed, siblings, unchecked: ok }, latencies };

  const lastInstant = at - 1;
  addToSeries(state, lastInstant, totals);
  changePeriod(state, lastInstant, (period) => addTotals(period, totals));
}

function recordBottleneck(state: TrafficState, event: EventOf<'UtilisationReported'>): void {
  const node = event.node as NodeId;
  const intervalStart = Math.max(event.at - event.intervalUs, state.periods[0]?.from ?? 0);
  changePeriod(state, intervalStart, ({ bottlenecks }) =>
    bottlenecks.includes(node) ? {} : { bottlenecks: [...bottlenecks, node] },
  );
}

/** Besides the regular reviews, there is one wherever a run is likely to stop. */
function isReviewDue({ nextReviewAt, unreviewedWrites, open }: TrafficState, event: LabEvent): boolean {
  switch (event.kind) {
    case 'DiskWiped':
    case 'DiskImported':
    case 'LoadEnded':
      return true;
    case 'RequestAnswered':
    case 'RequestClosed':
      if (open.size === 0 && !isTracedLoadRequest(event.request)) return true;
      break;
    default:
  }
  return event.at >= nextReviewAt || unreviewedWrites >= MAX_UNREVIEWED_WRITES;
}

function sampleBacklog(state: TrafficState, at: LabTime, whole: ClusterView): void {
  const { review, backlog } = state;
  state.nextReviewAt = (Math.floor(at / REVIEW_INTERVAL_US) + 1) * REVIEW_INTERVAL_US;
  state.unreviewedWrites = 0;
  if (review.changed.size === 0 && !review.isAllChanged) return;

  for (const change of reviewKeys(review, whole)) if (!isSample(change.request, whole)) recordLoss(state, change, at);

  let hints = 0;
  for (const { node, hintsHeld } of whole.nodes.values()) if (!isGone(whole, node)) hints += hintsHeld;
  const differing = backlog.differing === undefined ? undefined : review.differing.size;
  if (hints === backlog.hints && differing === backlog.differing) return;

  state.backlog = { hints, differing };
  addToSeries(state, at, NO_TOTALS);
}

function recordLoss(state: TrafficState, change: LossChange, now: LabTime): void {
  const { request, key, at, isLost } = change;
  const lost = isLost ? 1 : -1;
  const totals = { counts: { ...NO_COUNTS, lost }, latencies: [] };

  amendWrite(state, change, totals, isLost ? now : undefined);
  changePeriod(state, at, (period) => addTotals(period, totals));
  changePeriod(state, now, ({ from, earlierLost }) =>
    at < from ? { earlierLost: Math.max(0, earlierLost + lost) } : {},
  );
  if (isLost) state.lastLost = { request, key };

  if (!isTracedLoadRequest(request)) return;
  const load = loadOf(request);
  setBounded(state.lostByLoad, load, (state.lostByLoad.get(load) ?? 0) + lost, MAX_LOADS);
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
