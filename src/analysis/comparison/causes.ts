// Finds a request behind a figure, and takes the cause of its outcome from that request's story.
import { joinWithAnd } from '../../base/text/format-list';
import type { TraceLog } from '../../trace/log/trace-log';
import { beatsOfRequest, diagnoseMark } from '../../trace/story/single-request';
import { namePeriod } from '../../trace/story/traffic-text';
import { countText, timeSpanText } from '../../trace/text/units';
import { isUnserved, kindOfMark } from '../../trace/traffic/outcomes';
import type { MarkKind, RequestView, TrafficMark } from '../../trace/views/views';
import { type LimitResult, metricOf } from './limits';
import type { Metric } from './metrics';

export interface Cause {
  readonly mark: TrafficMark;
  /** What the request's client saw, and when. */
  readonly example: string;
  /** One sentence of the story. Undefined if the story gives no cause. */
  readonly why: string | undefined;
}

/** For each kind of mark: what happened to its request, and the kind of the beat that says why. */
const OUTCOMES: Readonly<Record<Exclude<MarkKind, 'ok'>, readonly [text: string, beat?: string]>> = {
  failed: ['failed'],
  unanswered: ['got no response'],
  lost: ['was acknowledged and later lost'],
  stale: ['missed an acknowledged write', 'stale-read-explained'],
  backward: ['went backwards', 'read-went-back'],
  siblings: ['returned siblings', 'siblings-explained'],
};

/** Returns the requests that a count includes, in order, or the one whose latency is nearest to a percentile's `value`. */
export function marksBehind(
  { name, mark: kind }: Metric,
  value: number,
  marks: readonly TrafficMark[],
): readonly TrafficMark[] {
  if (name === 'unservedReads') return marks.filter((mark) => mark.op === 'get' && isUnserved(mark));
  if (name === 'failed' && !marks.some(({ response }) => response === 'failed')) return marks.filter(isUnserved);
  if (kind !== undefined) return marks.filter((mark) => kindOfMark(mark) === kind);
  if (name !== 'p50Ms' && name !== 'p99Ms') return [];

  const distance = ({ latencyUs }: TrafficMark) => Math.abs(latencyUs - 1000 * value);
  const successes = marks.filter((mark) => !isUnserved(mark));
  return successes.sort((a, b) => distance(a) - distance(b)).slice(0, 1);
}

/** Explains a missed limit by one request. Undefined if the figure is not about single requests. */
export function causeOf(trace: TraceLog, { limit, value, region }: LimitResult): Cause | undefined {
  const view = trace.latest();
  const metric = metricOf(limit);
  const isInRegion = ({ node }: TrafficMark) =>
    region === undefined || (node !== 'lab' && view.nodes.get(node)?.dc === region);
  const marks = marksBehind(metric, value, view.traffic.slices.flatMap((slice) => slice.marks).filter(isInRegion));

  // The first and the last are often special cases, such as a request that a crash interrupts.
  const mark = marks[marks.length >> 1];
  if (mark === undefined) return undefined;

  const period = view.traffic.periods.findLast(({ from }) => from <= mark.at);
  const opening = period === undefined ? 'In this run' : namePeriod(view, period).opening;
  const { outcome, why } = explainMark(trace, mark, metric.mark === undefined ? 'ok' : kindOfMark(mark));
  const request = `a ${mark.op ?? 'request'}${mark.via === 'lab' ? '' : ` via ${mark.via}`}`;
  return { mark, example: `${opening}, ${request} ${outcome}.`, why };
}

/** With the kind `ok`, explains the request's latency. */
function explainMark(trace: TraceLog, mark: TrafficMark, kind: MarkKind): { outcome: string; why: string | undefined } {
  const beats = mark.at - mark.latencyUs < trace.beginsAt ? [] : beatsOfRequest(trace, mark);
  const textOf = (wanted: string) => beats.find((beat) => beat.kind === wanted && beat.at <= mark.at)?.text;
  const { requests, cluster } = trace.copyAtIndex(trace.indexAfter(mark.at));
  if (kind === 'ok')
    return {
      outcome: waitText(mark, requests.recent.get(mark.request)),
      why: textOf('timed-out') ?? textOf('request-queued'),
    };

  const [outcome, beat] = OUTCOMES[kind];
  if (beat !== undefined) return { outcome, why: textOf(beat) };

  // Without fallbacks, a timeout decides the request, and its beat says so.
  const isStrict = cluster.settings?.consistency === 'ap' && !cluster.settings.hintedHandoff;
  const timeout = kind === 'failed' && isStrict ? textOf('timed-out') : undefined;
  return { outcome, why: timeout ?? diagnoseMark(trace, mark, beats).at(-1) };
}

function waitText({ latencyUs }: TrafficMark, request: RequestView | undefined): string {
  const time = timeSpanText(latencyUs < 10_000 ? latencyUs : 1000 * Math.round(latencyUs / 1000));
  const counted = request?.counted ?? [];
  if (counted.length === 0) return `took ${time}`;
  return `took ${time} to collect ${countText(counted.length, 'response')}, from ${joinWithAnd(counted)}`;
}
