// How long a caption stays, and how fast its messages travel.
import { isLargeCluster } from '#base/cluster-size.ts';
import { type LabTime, labTime } from '#base/ids.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { type CaptionedBeat, captionText } from '#simulator/trace/story/captioned-beat.ts';
import { wordCount } from '#simulator/trace/story/statements/wording.ts';

export const MIN_CAPTION_MS = 1200;

/** A repeat and its messages take half the time. */
export const shareOfTime = ({ isRepeat }: Pick<CaptionedBeat, 'isRepeat'>): number => (isRepeat ? 0.5 : 1);

export const readingMs = (beat: Pick<CaptionedBeat, 'story' | 'text' | 'isRepeat'>): number =>
  shareOfTime(beat) * Math.max(MIN_CAPTION_MS, 400 + 200 * wordCount(captionText(beat)));

/** Returns the flight times of the beat's messages in µs. */
export function flightTimes(beat: Beat, trace: TraceLog): readonly number[] {
  const flights: number[] = [];
  for (let index = beat.index - 1; flights.length < beat.messages.length; index--) {
    const event = trace.eventAt(index);
    if (event?.at !== beat.at) break;
    if (event.kind === 'MessageSent' && beat.messages.includes(event.id)) flights.push(event.due - event.at);
  }
  return flights;
}

/** A round trip takes about this many times as long as the slower of its two messages. */
const ROUND_TRIP = 2.2;

/** After each beat, the news of a failure spreads through a large cluster this slowly, for this much lab time. */
const SPREAD = { pace: 0.2, us: 1_000_000 };

/** Returns the pace at which the beat's messages and their responses can be followed, and until when it applies. */
export function followMessages(
  beat: CaptionedBeat,
  trace: TraceLog,
  messageSeconds: number,
): { until: LabTime; pace: number } | undefined {
  const isSpreading = beat.kind === 'marked-down' || beat.kind === 'news-spreading';
  if (isSpreading && isLargeCluster(trace.latest().nodes.size))
    return { until: labTime(beat.at + SPREAD.us), pace: SPREAD.pace };

  const slowest = Math.max(0, ...flightTimes(beat, trace));
  if (slowest === 0) return undefined;
  const seconds = beat.onlyIn === 'merkle' ? messageSeconds / 3 : messageSeconds; // a descent has many round trips
  const trips = beat.topic === 'gossip' || beat.kind === 'marked-down' ? 1 : ROUND_TRIP;
  return { until: labTime(Math.ceil(beat.at + trips * slowest)), pace: slowest / 1e6 / (seconds * shareOfTime(beat)) };
}
