// Finds a request behind a figure, and takes the cause of its outcome from that request's story.
import { groupBy } from '../../base/collections';
import { joinWithAnd } from '../../base/text/format-list';
import { fateOfWrite, isLoss } from '../../trace/facts/write-fate';
import type { TraceLog } from '../../trace/log/trace-log';
import { byValue, lostWriteOf } from '../../trace/story/fate-text';
import { beatsOfRequest, diagnoseMark } from '../../trace/story/single-request';
import { type Statement, wordingsOf } from '../../trace/story/statements/statement';
import { namePeriod } from '../../trace/story/statements/traffic-text';
import { countText, timeSpanText } from '../../trace/text/units';
import { isUnserved, kindOfMark } from '../../trace/traffic/outcomes';
import type { MarkKind, TrafficMark } from '../../trace/views/views';
import { type LimitResult, metricOf } from './limits';
import type { Metric } from './metrics';

export interface Cause {
  readonly mark: TrafficMark;
  /** What the request's client saw, and when. */
  readonly example: string;
  /** The story's statement of the cause, if it makes one. */
  readonly statement: Statement | undefined;
  /** The statement's text, or else why the client got no response. */
  readonly why: string | undefined;
}

type IsCause = (statement: Statement) => boolean;

const is =
  (...kinds: readonly Statement['kind'][]): IsCause =>
  ({ kind }) =>
    kinds.includes(kind);

/** A read whose replicas disagree has a statement about its last response, and then one about the chosen value. */
const completesQuorum: IsCause = (said) =>
  said.kind === 'write-succeeded' ||
  (said.kind === 'read-returned' && said.choice === undefined) ||
  (said.kind === 'read-answered' && said.answered === said.needed);
const lacksHandoff: IsCause = (said) => said.kind === 'timed-out' && said.next === 'no-handoff';

/** For each kind of mark: what happened to its request, and the statements that can say why, the best first. */
const OUTCOMES: Readonly<Record<MarkKind, readonly [text: string, ...causes: IsCause[]]>> = {
  ok: ['took', is('timed-out', 'coordinator-silent'), is('request-queued'), completesQuorum],
  failed: ['returned an error', lacksHandoff, is('request-failed', 'request-unknown')],
  unanswered: ['got no response'],
  lost: ['was acknowledged and later lost', is('loss-explained')],
  stale: ['missed an acknowledged write', is('stale-read-explained'), is('read-stale')],
  backward: ['went backwards', is('read-went-back')],
  siblings: ['returned siblings', is('siblings-explained', 'siblings-from-retry', 'duplicate-survives')],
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
  const [outcome, ...causes] = OUTCOMES[kind];
  const statements = statementsAbout(trace, mark);
  const [statement] = causes.flatMap((isCause) => statements.findLast(isCause) ?? []);
  const [why] = statement === undefined ? diagnoseMark(trace, mark, []) : wordingsOf(statement);

  const period = view.traffic.periods.findLast(({ from }) => from <= mark.at);
  const opening = period === undefined ? 'In this run' : namePeriod(view, period).opening;
  const request = `a ${mark.op ?? 'request'}${mark.via === 'lab' ? '' : ` via ${mark.via}`}`;
  const wait = kind === 'ok' ? ` ${waitText(trace, mark)}` : '';
  return { mark, example: `${opening}, ${request} ${outcome}${wait}.`, statement, why };
}

/** Returns what the story says about the request until its response, and then about the loss of its write. */
function statementsAbout(trace: TraceLog, mark: TrafficMark): readonly Statement[] {
  const { key = '', request, at, latencyUs, lostAt } = mark;
  const beats = at - latencyUs < trace.beginsAt ? [] : beatsOfRequest(trace, mark);
  const statements = beats.flatMap((beat) => (beat.at <= at ? beat.statement : []));
  if (lostAt === undefined) return statements;

  const view = trace.copyAtIndex(trace.indexAfter(lostAt));
  const fate = fateOfWrite(view, key, request);
  if (!isLoss(fate)) return statements;
  return [...statements, { kind: 'loss-explained', ...lostWriteOf(fate, byValue(view, key)) }];
}

/** `186 ms to collect 5 responses, 3 from us and 2 from asia` */
function waitText(trace: TraceLog, { request, at, latencyUs }: TrafficMark): string {
  const { requests, nodes } = trace.copyAtIndex(trace.indexAfter(at));
  const counted = requests.recent.get(request)?.counted ?? [];
  const time = timeSpanText(latencyUs < 10_000 ? latencyUs : 1000 * Math.round(latencyUs / 1000));
  if (counted.length === 0) return time;

  const regions = [...groupBy(counted, (node) => nodes.get(node)?.dc ?? '')];
  const shares = regions.map(([region, { length }]) => `${length} from ${region}`);
  return `${time} to collect ${countText(counted.length, 'response')}${shares.length > 1 ? `, ${joinWithAnd(shares)}` : ''}`;
}
