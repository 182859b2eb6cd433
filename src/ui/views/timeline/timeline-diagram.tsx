// The timeline: a space-time diagram of messages, requests and faults, with the playhead.

import { memo, useEffect, useReducer, useRef } from 'react';
import { useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { Popover } from '../../components/popover';
import { useActions, useLab, useStatus, useView } from '../../context/lab-context';
import { useShows } from '../../session/use-screen';
import { useRuns } from '../../state/runs';
import { beginDrawing } from '../common/canvas';
import { drawLostMarks, drawShape, type Shape } from '../common/message-styles';
import { useTheme } from '../common/use-theme';
import { type DrawRunTracks, RunTracks } from './run-tracks';
import { TimelineBody } from './timeline-body';
import { DEFAULT_WINDOW_US, useTimeWindow } from './use-time-window';

export function TimelineDiagram() {
  const [body, size] = useSize<HTMLDivElement>();
  const control = useTimeWindow();
  const drawer = useRef<DrawRunTracks>(undefined);
  const { live } = useView();
  const { backToNow } = useActions();
  const lab = useLab();
  const inCourse = useShows('course-card');
  // Lessons and exercises hide the run list to enlarge the node lanes, unless they have branches.
  const showsRuns = useRuns(({ runs, shown }) =>
    inCourse ? runs.some(({ fork }) => fork?.run === shown) : runs.length > 0,
  );
  const hasControls = useShows('timeline-controls');
  const { transport } = useStatus();
  const [, forceRender] = useReducer((times: number) => times + 1, 0);
  const isLong = lab.now() > DEFAULT_WINDOW_US;

  // Viewing history may have moved the window, so make it follow playback again on return to the live view.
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
        {!(control.follows && live) && hasControls && (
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
        {isLong && transport !== 'playing' && hasControls && (
          <Button
            look="link"
            className="shrink-0 text-xs"
            onClick={() => {
              control.zoom(Number.POSITIVE_INFINITY, 0, { now: lab.now(), playing: false });
              forceRender(); // zoom() triggers a render only if the window was following playback
            }}
          >
            whole run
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

const COMMON = [
  ['square', 'write'],
  ['ring', 'read'],
  ['check', 'ack'],
  ['diamond', 'hint'],
  ['lost', 'lost'],
] as const;

const MEANINGS: Readonly<Record<SymbolName, string>> = {
  square: 'Write',
  check: 'Acknowledgement',
  ring: 'Read or streaming request',
  answer: 'Response with data',
  diamond: 'Hint delivery or ring update',
  cross: 'Repair or tombstone purge',
  triangle: 'Merkle tree comparison',
  question: 'Membership or tombstone query',
  reply: 'Query reply or rejection',
  dot: 'Gossip',
  lost: 'Lost message',
};

const legendItems = (entries: readonly (readonly [SymbolName, string])[]) =>
  entries.map(([symbol, meaning]) => (
    <li key={symbol} className="flex items-center gap-1">
      <MessageSymbol symbol={symbol} />
      {meaning}
    </li>
  ));

/** Memoised, because the timeline renders on every view change. */
const TimelineLegend = memo(function TimelineLegend() {
  return (
    <div className="ml-auto flex shrink-0 items-center gap-3.5 text-xs">
      <ul className="flex gap-3.5 @max-xl:hidden">{legendItems(COMMON)}</ul>
      <Popover label="Timeline legend" className="w-72 p-3" trigger={<Button look="link">Legend</Button>}>
        {() => (
          <>
            <p className="mb-2 text-ink-2">Each lane is a node. Each line between lanes is a message.</p>
            <ul className="space-y-1">{legendItems(Object.entries(MEANINGS) as [SymbolName, string][])}</ul>
          </>
        )}
      </Popover>
    </div>
  );
});

type SymbolName = Shape | 'lost';

const SIZE = 16;
const CENTRE = SIZE / 2;
const RADIUS = 4.5;

/** A legend symbol, drawn by the code that draws the messages so that the two always match. */
function MessageSymbol({ symbol }: { readonly symbol: SymbolName }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { ink, bad, bg } = useTheme();
  useEffect(() => {
    const context = canvas.current === null ? undefined : beginDrawing(canvas.current, SIZE, SIZE);
    if (context === undefined) return;
    if (symbol === 'lost') drawLostMarks(context, [{ x: CENTRE, y: CENTRE }], RADIUS, bad, bg);
    else drawShape(context, symbol, CENTRE, CENTRE, RADIUS, ink, bg);
  }, [symbol, ink, bad, bg]);
  return <canvas ref={canvas} className="size-4" />;
}
