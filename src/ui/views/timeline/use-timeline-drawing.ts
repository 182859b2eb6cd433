// Draws the timeline's canvas and moves its playhead, outside React, and only when something has changed.
import { type RefObject, useEffect, useRef, useState } from 'react';
import type { TimelineTracks } from '../../../trace/log/timeline-tracks';
import { frameClock, useFrame } from '../../browser/frame-clock';
import { useRethrow } from '../../browser/use-rethrow';
import { useLab, useStatus, useView } from '../../context/lab-context';
import { useStoryStore } from '../../state/story-store';
import { useUiStore } from '../../state/ui-store';
import { beginDrawing, CachedLayer, drawAndRecord, shallowEqual } from '../common/canvas';
import { type CompositeLayer, drawTimeline, type TimelineDrawOptions } from './draw-timeline';
import type { DrawRunTracks } from './run-tracks';
import type { TimelineTarget } from './timeline-hits';
import type { TimelineLayout } from './timeline-layout';
import { type TimeWindow, timePerPx, xAtTime } from './timeline-scale';
import { buildTimelineScene, type TimelineScene } from './timeline-scene';
import type { TimeWindowControl } from './use-time-window';

interface DrawingInputs extends Pick<TimelineDrawOptions, 'layout' | 'scroll' | 'theme'> {
  readonly canvas: RefObject<HTMLCanvasElement | null>;
  readonly playhead: RefObject<HTMLDivElement | null>;
  readonly drawBeside: RefObject<DrawRunTracks | undefined>;
  readonly tracks: TimelineTracks;
  readonly control: TimeWindowControl;
  readonly hovered: TimelineTarget | undefined;
}

interface Drawn {
  readonly scene: TimelineScene;
  readonly deps: readonly unknown[];
  readonly window: TimeWindow;
  readonly time: number;
  readonly seen: number;
}

const EMPTY_DRAWING: Drawn = {
  scene: { arrows: [], bursts: [], spans: [], joined: [], downtimes: [], cuts: [], reloads: [] },
  deps: [],
  window: { from: 0, to: 1 },
  time: -1,
  seen: -1,
};
/** A movement of fewer px than this is too small to see, so it causes no redraw. */
const VISIBLE_PX = 0.4;
/** While no request is pending, the playhead moves in steps of this many px, so that most frames need no repaint. */
const IDLE_STEP_PX = 10;
/** After this much idle time, one more redraw caches the layers so that the next seek is fast. */
const CACHE_DELAY_MS = 200;

export function useTimelineDrawing(inputs: DrawingInputs) {
  const lab = useLab();
  const { live } = useView();
  const { pace } = useStatus();
  const selectedMessage = useUiStore((ui) => ui.selectedMessage);
  const selectedRequest = useUiStore((ui) => ui.selectedRequest);
  const beats = useStoryStore((story) => story.beats);
  const drawn = useRef(EMPTY_DRAWING);
  const playheadX = useRef(0);
  const [layers] = useState(() => ({ ground: new CachedLayer(), messages: new CachedLayer() }));

  const cacheTimer = useRef<ReturnType<typeof setTimeout>>(undefined);

  /** Moves the window and the playhead. Returns whether the window has changed. */
  const advanceWindowAndPlayhead = (time: number, minStepPx = 0): boolean => {
    const { playhead, tracks, control, layout } = inputs;
    const before = control.current();
    tracks.catchUp(lab.trace);
    if (live) control.advance(time, { pace, busy: tracks.busy }, pace === 0 || frameClock.reducedMotion.matches);
    const hasMoved = control.current() !== before;
    const x = xAtTime(time, control.current(), layout.plot);
    if (!hasMoved && Math.abs(x - playheadX.current) < minStepPx) return false;
    playheadX.current = x;
    inputs.drawBeside.current?.(control.current(), layout.plot);
    movePlayhead(playhead.current, x, layout);
    return hasMoved;
  };

  const draw = (time: number) => {
    const { canvas, tracks, control, layout, scroll, theme, hovered } = inputs;
    const window = control.current();
    if (canvas.current === null) return;

    const known = lab.now();
    const knownUntil = live ? Math.min(time, known) : known;
    const selectionDeps = hasAggregatedItems(drawn.current.scene) ? [selectedRequest, selectedMessage] : [];
    const deps = [
      devicePixelRatio,
      window.from,
      window.to,
      knownUntil,
      tracks,
      tracks.seen,
      layout,
      scroll,
      ...selectionDeps,
    ];
    const moment = { window, layout, scroll, knownUntil, selectedRequest, selectedMessage };
    const isNew = !shallowEqual(deps, drawn.current.deps);
    const scene = isNew ? buildTimelineScene(tracks, moment) : drawn.current.scene;
    drawn.current = { scene, deps, window, time, seen: tracks.seen };

    const context = beginDrawing(canvas.current, layout.width, layout.height);
    if (context === undefined) return;
    const options: TimelineDrawOptions = {
      layout,
      window,
      scroll,
      theme,
      dimAfter: live ? undefined : time,
      beginsAt: lab.trace.beginsAt,
      beats,
      selectedMessage,
      selectedRequest,
      hovered: hovered?.kind === 'arrow' ? hovered.drawn.arrow : hovered?.kind === 'span' ? hovered.span : undefined,
    };

    const drawAllLayers = (on: CanvasRenderingContext2D): void => drawTimeline(on, scene, options);
    // While paused or viewing history the base layers are static, so use the cache.
    const composite: CompositeLayer = (name, layer, alpha) =>
      layers[name].drawOn(context, layout, [...deps, theme], layer, alpha);
    const isStatic = !live || pace === 0;
    drawAndRecord(
      canvas.current,
      context,
      drawAllLayers,
      isStatic ? () => drawTimeline(context, scene, options, composite) : drawAllLayers,
    );

    clearTimeout(cacheTimer.current);
    if (isNew && isStatic) cacheTimer.current = setTimeout(redraw, CACHE_DELAY_MS);
  };
  const rethrow = useRethrow();
  const redraw = () => {
    try {
      advanceWindowAndPlayhead(frameClock.now());
      draw(frameClock.now());
    } catch (thrown) {
      rethrow(thrown); // timers and gestures call this too
    }
  };
  // Redraw as rarely as possible. The window stands still while the playhead crosses it, so gossip and bursts are
  // redrawn only when the view refreshes. The growing arrows of a pending request are redrawn on every second frame.
  const skip = useRef(false);
  useFrame((time) => {
    const { tracks, control, layout } = inputs;
    const grows = !live || (tracks.busy && drawn.current.scene.bursts.length === 0);
    const hasMoved = advanceWindowAndPlayhead(time, grows ? 0 : IDLE_STEP_PX);
    skip.current = !skip.current;
    const next = { window: control.current(), time, seen: tracks.seen };
    if (hasMoved || (grows && !skip.current && !isChangeInvisible(drawn.current, next, layout))) draw(time);
    return hasMoved ? time : Number.POSITIVE_INFINITY;
  });
  // Also redraw on render: hover, selection, size and theme can change while paused.
  useEffect(redraw);
  return { drawn, redraw };
}

/** Whether the scene has bursts or joined request bars. If so, selecting an item must rebuild the scene. */
const hasAggregatedItems = ({ bursts, joined }: TimelineScene): boolean => bursts.length + joined.length > 0;

/**
 * Whether everything has moved by less than `VISIBLE_PX` since the last drawing. New events count as invisible if the
 * playhead has advanced, because they lie within that tiny advance.
 */
function isChangeInvisible(drawn: Drawn, next: Omit<Drawn, 'scene' | 'deps'>, { plot }: TimelineLayout): boolean {
  const shiftUs = Math.max(
    Math.abs(next.window.from - drawn.window.from),
    Math.abs(next.window.to - drawn.window.to),
    Math.abs(next.time - drawn.time),
  );
  return (next.seen === drawn.seen || next.time > drawn.time) && shiftUs / timePerPx(next.window, plot) < VISIBLE_PX;
}

function movePlayhead(element: HTMLDivElement | null, x: number, { plot }: TimelineLayout): void {
  if (element === null) return;
  element.style.visibility = x >= plot.left - 1 && x <= plot.right + 8 ? 'visible' : 'hidden';
  element.style.transform = `translateX(${(x - 12).toFixed(1)}px)`;
}
