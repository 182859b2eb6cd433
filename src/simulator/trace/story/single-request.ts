// The story of one request, picked out of the traffic around it.
import { usFromMs } from '#base/ids.ts';
import type { TraceLog } from '../log/trace-log';
import type { TrafficMark } from '../views/views';
import type { Beat } from './beat';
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
