// Pointer handling for the timeline: drag to pan, wheel or pinch to zoom, click to select or seek.

import { type PointerEvent, type RefObject, useEffect, useEffectEvent, useRef } from 'react';
import { pointerPosition } from '../common/canvas';
import { type Plot, type TimeWindow, timeAtX, timePerPx } from './timeline-scale';

export interface TimelineGestureActions {
  readonly plot: Plot;
  window(): TimeWindow;
  zoom(factor: number, at: number): void;
  move(byUs: number): void;
  point(x: number, y: number, touch: boolean): void;
  leave(): void;
  click(x: number, y: number, touch: boolean): void;
  /** Whether the lanes overflow. If so, the wheel scrolls them while the pointer is over their labels. */
  readonly lanesScroll: boolean;
}

interface Press {
  readonly x: number;
  readonly y: number;
  moved: boolean;
}

const DRAG_THRESHOLD_PX = 4;

/** Returns the canvas's pointer handlers. Also listens for the wheel on the canvas and on the playhead above it. */
export function useTimelineGestures(
  canvas: RefObject<HTMLCanvasElement | null>,
  playhead: RefObject<HTMLElement | null>,
  actions: TimelineGestureActions,
) {
  const presses = useRef(new Map<number, Press>());

  const onWheel = useEffectEvent((event: WheelEvent) => {
    const { plot } = actions;
    if (canvas.current === null) return;
    const x = event.clientX - canvas.current.getBoundingClientRect().left;
    if (actions.lanesScroll && x < plot.left) return;
    event.preventDefault();
    const window = actions.window();
    if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) actions.move(event.deltaX * timePerPx(window, plot));
    else actions.zoom(Math.exp(event.deltaY * 0.0016), timeAtX(x, window, plot));
  });

  useEffect(() => {
    const elements = [canvas.current, playhead.current];
    const listener = (event: WheelEvent) => onWheel(event);
    for (const element of elements) element?.addEventListener('wheel', listener, { passive: false });
    return () => {
      for (const element of elements) element?.removeEventListener('wheel', listener);
    };
  }, [canvas, playhead]);

  const panOrPinchZoom = (press: Press, x: number, event: PointerEvent<HTMLCanvasElement>) => {
    const window = actions.window();
    const other = [...presses.current].find(([id]) => id !== event.pointerId)?.[1];
    if (other === undefined) {
      actions.move((press.x - x) * timePerPx(window, actions.plot));
      return;
    }
    const before = Math.abs(press.x - other.x);
    const after = Math.abs(x - other.x);
    if (before > 8 && after > 8) actions.zoom(before / after, timeAtX(other.x, window, actions.plot));
  };

  return {
    onPointerDown: (event: PointerEvent<HTMLCanvasElement>) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      presses.current.set(event.pointerId, { ...pointerPosition(event), moved: false });
    },
    onPointerMove: (event: PointerEvent<HTMLCanvasElement>) => {
      const { x, y } = pointerPosition(event);
      const press = presses.current.get(event.pointerId);
      if (press === undefined) {
        actions.point(x, y, event.pointerType === 'touch');
        return;
      }
      if (!press.moved && Math.hypot(x - press.x, y - press.y) < DRAG_THRESHOLD_PX) return;
      panOrPinchZoom(press, x, event);
      presses.current.set(event.pointerId, { x, y, moved: true });
    },
    onPointerUp: (event: PointerEvent<HTMLCanvasElement>) => {
      const press = presses.current.get(event.pointerId);
      presses.current.delete(event.pointerId);
      if (press !== undefined && !press.moved) actions.click(press.x, press.y, event.pointerType === 'touch');
    },
    onPointerCancel: (event: PointerEvent<HTMLCanvasElement>) => presses.current.delete(event.pointerId),
    onPointerLeave: () => actions.leave(),
  };
}
