// The story and the diagnosis of one request, picked out of the traffic around it.
import { usFromMs } from '../../base/ids';
import { fateOfWrite, isLoss } from '../facts/write-fate';
import type { TraceLog } from '../log/trace-log';
import type { TrafficMark } from '../views/views';
import { obstacleText } from './anomaly-text';
import type { Beat } from './beat';
import { byValue, fateText } from './fate-text';
import { Story } from './story';

/** Returns the request's beats, with its hints and read repair. Empty if the trace no longer has its beginning. */
export function beatsOfRequest(trace: TraceLog, { request, key, at, latencyUs }: TrafficMark): readonly Beat[] {
  const first = trace.indexAfter(at - latencyUs - 1);
  const start = trace.copyAtIndex(first);
  const end = trace.indexAfter(at + usFromMs(start.cluster.settings?.requestTimeoutMs ?? 0));

  const story = new Story(key, undefined, { start, only: request });
  for (let index = first; index < end; index++) {
    const event = trace.eventAt(index);
    if (event !== undefined) story.add(event, index, trace.eventAt(index + 1));
  }

  return story
    .beats()
    .filter((beat) => (beat.request === request && beat.topic !== 'traffic') || beat.topic === 'read-repair')
    .map((beat) => ({ ...beat, request }));
}

/** Returns the sentences that explain a mark: what delayed its response, the response, or why its write was lost. */
export function diagnoseMark(trace: TraceLog, mark: TrafficMark, beats: readonly Beat[]): readonly string[] {
  const { key = '', request, at, lostAt, via } = mark;
  if (mark.response === 'unanswered') return [`The client has had no response, because ${obstacleText(mark)}.`];
  if (mark.isTimedOut) {
    const effect = mark.op === 'get' ? '' : ' The write may still take effect.';
    return [`The client gave up, because ${via} had not responded in time.${effect}`];
  }

  if (lostAt !== undefined) {
    const view = trace.copyAtIndex(trace.indexAfter(lostAt));
    const fate = fateOfWrite(view, key, request);
    if (isLoss(fate)) return ['The client was told that this write succeeded.', fateText(fate, byValue(view, key))];
  }

  const own = beats.filter(({ topic }) => topic === 'request');
  const delay = own.find((beat) => beat.at < at && beat.kind === 'timed-out');
  const response = own.filter(
    (beat) => beat.at === at && beat.kind !== 'request-sent' && beat.kind !== 'read-answered',
  );
  return [...(delay ? [delay] : []), ...response].map(({ text }) => text);
}
