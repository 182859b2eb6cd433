// Moves the boxes of a `Picture` from one layout to the next. Each box that has an id is measured after every change,
// and glides from where it was. Nothing runs between two changes.
import { type RefObject, useContext, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { frameClock } from '../../browser/frame-clock';
import { OnSlide } from '../../screen/use-screen';
import type { Point } from './geometry/ring-geometry';

export const MOVE_MS = 700;
/** The delay between two boxes that move in turn. */
const TURN_MS = 360;
/** A box that moves less than this stays near enough to its lines. */
const MAX_DRIFT_PX = 24;
const EASING = 'ease-in-out';
/** A travelling box covers what it passes. Its fill is a shadow, because an animated background can crash Chromium. */
const TRAVELLING = { zIndex: 3, boxShadow: 'inset 0 0 0 2em var(--accent-soft), 0 0 0 2px var(--accent)' };

interface Origin {
  /** The id of the box out of which this one comes when it first appears. Without it, the box fades in. */
  readonly from?: string | undefined;
  /** The number of boxes that move before this one. Set for one that travels between others, and that no line joins. */
  readonly turn?: number | undefined;
}

/** The attributes that let an element move. `id` must be unique in its picture, and the same in every layout. */
export const moving = (id: string, { from, turn }: Origin = {}) => ({
  'data-motion': id,
  'data-motion-from': from,
  'data-motion-turn': turn,
});

/** The sizes are those of the element's style, and empty for one that its content sizes. */
type Box = Point & Pick<CSSStyleDeclaration, 'width' | 'height'>;

/** Unlike a bounding rectangle, this ignores scrolling and running animations. */
function measure(element: HTMLElement): Box {
  let x = 0;
  let y = 0;
  for (let each: Element | null = element; each instanceof HTMLElement; each = each.offsetParent) {
    x += each.offsetLeft;
    y += each.offsetTop;
  }
  return { x, y, width: element.style.width, height: element.style.height };
}

/** Offsets are rounded, so a smaller change is none. */
const differ = (a: number, b: number): boolean => Math.abs(a - b) > 1;

class Motion {
  private boxes: ReadonlyMap<string, Box> | undefined;
  private roomWidth: number | undefined;

  update(picture: HTMLElement): void {
    if (frameClock.reducedMotion.matches || picture.dataset.still !== undefined) {
      this.boxes = undefined;
      return;
    }

    const elements = [...picture.querySelectorAll<HTMLElement>('[data-motion]')];
    if (elements.length === 0) return;

    const { boxes: before, roomWidth } = this;
    const boxes = new Map(elements.map((element) => [element.dataset.motion ?? '', measure(element)]));
    this.boxes = boxes;
    this.roomWidth = picture.parentElement?.clientWidth;
    // The first layout is simply there, and a picture follows its window at once.
    if (before === undefined || roomWidth !== this.roomWidth) return;

    const shifts = new Map<Element | null | undefined, { readonly x: number; readonly y: number }>();
    let hasLayoutMoved = false;
    for (const element of elements) {
      const { motion: id = '', motionFrom: from = '', motionTurn: turn = 0 } = element.dataset;
      const box = boxes.get(id);
      const former = before.get(id);
      const start = former ?? before.get(from) ?? boxes.get(from);
      const timing = { duration: MOVE_MS, easing: EASING, delay: TURN_MS * Number(turn), fill: 'backwards' } as const;
      if (box === undefined || start === undefined) {
        element.animate({ opacity: [0, 1] }, { ...timing, duration: MOVE_MS / 2 });
        continue;
      }

      // A box inside another is already carried along by it.
      const carried = shifts.get(element.parentElement?.closest('[data-motion]')) ?? { x: 0, y: 0 };
      const shift = { x: start.x - box.x, y: start.y - box.y };
      shifts.set(element, shift);
      const hasMoved = differ(shift.x, carried.x) || differ(shift.y, carried.y);
      if (hasMoved) {
        const translate = [`${shift.x - carried.x}px ${shift.y - carried.y}px`, '0px 0px'];
        element.animate({ translate }, { ...timing, composite: 'add' });
        if (element.dataset.motionTurn !== undefined) element.animate([TRAVELLING, TRAVELLING], timing);
        // A new box does not wait for its turn on top of its origin.
        if (former === undefined) element.animate({ opacity: [0, 1] }, { ...timing, duration: MOVE_MS / 4 });
      }

      if (former === undefined || former.width === '' || box.width === '') continue;
      hasLayoutMoved ||= element.dataset.motionTurn === undefined && Math.hypot(shift.x, shift.y) > MAX_DRIFT_PX;
      for (const side of ['width', 'height'] as const)
        if (former[side] !== box[side]) element.animate({ [side]: [former[side], box[side]] }, timing);
    }

    // The lines are drawn for the new layout, so they wait for the boxes that they join.
    if (!hasLayoutMoved) return;
    for (const lines of picture.querySelectorAll('[data-lines]'))
      lines.animate({ opacity: [0, 0, 1], offset: [0, 0.75, 1] }, MOVE_MS);
  }
}

/** Animates the picture's boxes after each render, and after a part of the picture has rendered by itself. */
export function useMotion(): RefObject<HTMLDivElement | null> {
  const picture = useRef<HTMLDivElement>(null);
  const [motion] = useState(() => new Motion());

  useLayoutEffect(() => {
    if (picture.current !== null) motion.update(picture.current);
  });
  useEffect(() => {
    const element = picture.current;
    if (element === null) return;

    const observer = new MutationObserver(() => motion.update(element));
    observer.observe(element, { subtree: true, attributeFilter: ['data-motion'] });
    return () => observer.disconnect();
  }, [motion]);

  return picture;
}

/**
 * Counts from 0 to `last`, one step every `stepMs`, and starts again for another `id`. With reduced motion or on a
 * slide, it is at `last` at once.
 */
export function useSteps(id: string, last: number, stepMs: number): number {
  const [reached, setReached] = useState({ id, step: 0 });
  if (reached.id !== id) setReached({ id, step: 0 });
  const isStill = useContext(OnSlide) || frameClock.reducedMotion.matches;
  const step = isStill ? last : Math.min(last, reached.id === id ? reached.step : 0);

  useEffect(() => {
    if (step === last) return;

    const timer = setTimeout(() => setReached({ id, step: step + 1 }), stepMs);
    return () => clearTimeout(timer);
  }, [id, step, last, stepMs]);

  return step;
}
