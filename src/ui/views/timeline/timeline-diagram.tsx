// The timeline: a space-time diagram of messages, requests and faults, with the playhead.

import { useEffect, useReducer, useRef } from 'react';
import { useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { useActions, useLab, useStatus, useView } from '../../context/lab-context';
import { useShownLesson } from '../../state/lesson-player';
import { useInCourse, useRuns } from '../../state/runs';
import { type DrawRunTracks, RunTracks } from './run-tracks';
import { TimelineBody } from './timeline-body';
import { TimelineLegend } from './timeline-legend';
import { DEFAULT_WINDOW_US, useTimeWindow } from './use-time-window';

export function TimelineDiagram() {
  const [body, size] = useSize<HTMLDivElement>();
  const control = useTimeWindow();
  const drawer = useRef<DrawRunTracks>(undefined);
  const { live } = useView();
  const { backToNow } = useActions();
  const lab = useLab();
  const inCourse = useInCourse();
  const compares = useRuns((runs) => runs.compares !== false);
  // Lessons and exercises hide the run list to enlarge the node lanes, unless they have runs to compare.
  const lesson = useShownLesson();
  const showsRuns = useRuns(({ runs, shown }) =>
    inCourse
      ? compares || Boolean(lesson?.beside.length) || runs.some(({ fork }) => fork?.run === shown)
      : runs.length > 0,
  );
  const { transport } = useStatus();
  const [, forceRender] = useReducer((times: number) => times + 1, 0);
  const isLong = lab.now() > DEFAULT_WINDOW_US;
  // Viewing history may have moved the window, so resume following on return to the live view.
  const wasLive = useRef(live);
  useEffect(() => {
    if (live && !wasLive.current) control.follow();
    wasLive.current = live;
  }, [live, control]);
  return (
    <section aria-label="Timeline" className="flex h-full min-h-0 flex-col overflow-hidden bg-bg select-none">
      <header className="@container flex h-8 shrink-0 items-center gap-3 px-4 text-xs text-ink-2">
        <h2 className="min-w-0 truncate" title="Drag the playhead to go back">
          <span className="font-medium text-ink">Timeline</span> · drag the playhead to go back
        </h2>
        {!(control.follows && live) && lesson === undefined && (
          <Button
            look="link"
            className="shrink-0 text-xs"
            onClick={() => {
              backToNow();
              control.follow();
            }}
          >
            follow live
          </Button>
        )}
        {isLong && transport !== 'playing' && lesson === undefined && (
          <Button
            look="link"
            className="shrink-0 text-xs"
            onClick={() => {
              control.zoom(Number.POSITIVE_INFINITY, 0, { now: lab.now(), playing: false });
              forceRender(); // if the window had already stopped following, zooming alone triggers no render
            }}
          >
            whole run
          </Button>
        )}
        {showsRuns && (
          <Button
            look="link"
            aria-pressed={compares}
            className="shrink-0 text-xs"
            onClick={() => useRuns.setState({ compares: !compares })}
          >
            {compares ? 'one at a time' : 'side by side'}
          </Button>
        )}
        <TimelineLegend />
      </header>
      {showsRuns && <RunTracks drawer={drawer} />}
      <div ref={body} data-diagram="timeline" className="relative min-h-0 flex-1 overflow-hidden">
        {size !== undefined && size.height > 24 && (
          <TimelineBody key={lab.seed} size={size} control={control} drawBeside={drawer} />
        )}
      </div>
    </section>
  );
}
