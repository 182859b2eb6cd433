// What the player says about a shared run as a whole: its length before it plays, and its summary at the end.
import { useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { MESSAGE_SECONDS, messageSecondsOf } from '#simulator/lab/playback/replay-pace.ts';
import { runSummaryText, summariseRun } from '#simulator/trace/headlines/run-summary.ts';
import { useAnnouncement } from '../announcer/announcer';
import { ReplayStatus } from '../components/replay-status';
import { useLab, useStatus, useViewSelector } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
import { playableUntil } from '../playback/rerun-playback';
import { usePercent, useReplayProgress } from '../state/restoring';
import { shownRun, useRuns } from '../state/runs';
import { storyTempo } from '../story/story-pace';

/** At the automatic speed, the playing time depends on all the captions. At the highest speed, it cannot be known. */
export function RecordingLength() {
  const { trace } = useLab();
  const { now, speed } = useStatus();
  const beats = useNarration((story) => story.beats);
  const isNarrated = useNarration((story) => story.isNarrated);
  const isIncomplete = useReplayProgress(useLab()) !== undefined || beats.some(({ isLoading }) => isLoading);
  const source = useRuns((runs) => shownRun(runs)?.source);
  if (speed === 'max') return source && countOf(source.commands.length, 'action');
  if (isIncomplete || !isNarrated) return 'Measuring the playing time…';

  const exact =
    typeof speed === 'number'
      ? (now - trace.beginsAt) / 1e6 / speed
      : (messageSecondsOf(speed) / MESSAGE_SECONDS) * storyTempo(beats, trace.beginsAt, now).seconds;
  const seconds = Math.max(1, Math.round(exact));
  return <time dateTime={`PT${seconds}S`}>Plays for {minutesText(seconds)}</time>;
}

const minutesText = (seconds: number): string =>
  [seconds >= 60 && `${Math.floor(seconds / 60)} min`, seconds % 60 > 0 && `${seconds % 60} s`]
    .filter(Boolean)
    .join(' ');

/** Appears while playback has caught up with the replay of its run. */
export function ReplayWait() {
  const lab = useLab();
  const percent = usePercent(useReplayProgress(lab));
  const isWaiting = useViewSelector(({ at }) => at >= playableUntil(lab));
  if (percent === undefined || !isWaiting) return null;

  return (
    <div className="rounded-lg border border-line bg-raised px-3 py-1.5">
      <ReplayStatus label="Replaying the rest of the run" percent={percent} />
    </div>
  );
}

export const RecordingSummary = () =>
  useReplayProgress(useLab()) === undefined ? <Summary /> : <div className="flex-1" />;

function Summary() {
  const { trace } = useLab();
  const [text] = useState(() => runSummaryText(summariseRun(trace)));
  useAnnouncement(`Summary: ${text}`, 'result');

  return (
    <div className="@container flex min-w-0 flex-1 items-center justify-center">
      <p
        data-summary=""
        className="text-center text-[0.8125rem] leading-tight font-semibold text-balance wrap-anywhere @md:text-[0.9375rem] @xl:text-[1.0625rem] @5xl:text-xl"
      >
        <span className="text-accent">Summary: </span>
        {text}
      </p>
    </div>
  );
}
