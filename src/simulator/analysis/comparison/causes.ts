// Finds a request behind a figure, and asks why it ended as it did.
import type { TraceLog } from '../../trace/log/trace-log';
import { namePeriod } from '../../trace/story/statements/traffic-text';
import { timeSpanText } from '../../trace/text/units';
import { isUnserved, kindOfMark } from '../../trace/traffic/outcomes';
import type { MarkKind, TrafficMark } from '../../trace/views/views';
import { whyRequest } from '../../trace/why/why';
import { type AnswerText, answerText, latencyText } from '../../trace/why/why-text';
import { type LimitResult, metricOf } from './limits';
import type { Metric } from './metrics';

export interface Cause {
  readonly mark: TrafficMark;
  /** What the request's client saw, and when. */
  readonly example: string;
  /** Undefined if the trace has dropped the request, or its client never chose an operation. */
  readonly why: AnswerText | undefined;
}

const OUTCOMES: Readonly<Record<MarkKind, string>> = {
  ok: 'took',
  failed: 'returned an error',
  unanswered: 'got no response',
  lost: 'was acknowledged and later lost',
  stale: 'missed an acknowledged write',
  backward: 'went backwards',
  siblings: 'returned siblings',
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

  const kind = metric.mark === undefined ? 'ok' : kindOfMark(mark);
  const answer = whyRequest(trace, mark.request, mark.lostAt && trace.indexAfter(mark.lostAt));

  const period = view.traffic.periods.findLast(({ from }) => from <= mark.at);
  const opening = period === undefined ? 'In this run' : namePeriod(view, period).opening;
  const request = `a ${mark.op ?? 'request'}${mark.via === 'lab' ? '' : ` via ${mark.via}`}`;
  const wait = kind === 'ok' ? ` ${timeSpanText(mark.latencyUs)}` : '';
  const why = answer && (kind === 'ok' ? latencyText(answer) : answerText(answer));
  return { mark, example: `${opening}, ${request} ${OUTCOMES[kind]}${wait}.`, why };
}
