// Canvas helpers: device pixel ratio scaling, layer caching, and a record of each canvas's last drawing for SVG export.
import type { PointerEvent } from 'react';

type Draw = (context: CanvasRenderingContext2D) => void;

const drawings = new WeakMap<Element, Draw>();

/** Draws on the canvas and remembers `draw` for SVG export. `drawFast` is a cheaper equivalent for the screen. */
export function drawAndRecord(
  canvas: HTMLCanvasElement,
  context: CanvasRenderingContext2D,
  draw: Draw,
  drawFast = draw,
): void {
  drawings.set(canvas, draw);
  drawFast(context);
}

export const shallowEqual = (one: readonly unknown[], other: readonly unknown[]): boolean =>
  one.length === other.length && one.every((part, i) => Object.is(part, other[i]));

/** Draws one layer at opacity `alpha`. The cache passes 1 and applies the opacity when it copies the layer. */
export type Layer = (context: CanvasRenderingContext2D, alpha: number) => void;

/** Caches an expensive, rarely changing layer in an offscreen canvas. */
export class CachedLayer {
  readonly #canvas = document.createElement('canvas');
  #deps: readonly unknown[] = [];
  #isCached = false;

  /** Draws the layer, from the cache if `deps` are unchanged since the previous call. `size` is in CSS px. */
  drawOn(
    context: CanvasRenderingContext2D,
    size: { readonly width: number; readonly height: number },
    deps: readonly unknown[],
    layer: Layer,
    alpha: number,
  ): void {
    if (!shallowEqual(deps, this.#deps)) {
      this.#deps = deps;
      this.#isCached = false;
      layer(context, alpha);
      return;
    }
    if (!this.#isCached) {
      const offscreen = beginDrawing(this.#canvas, size.width, size.height);
      if (offscreen !== undefined) layer(offscreen, 1);
      this.#isCached = true;
    }
    context.save();
    context.resetTransform();
    context.globalAlpha = alpha;
    context.drawImage(this.#canvas, 0, 0);
    context.restore();
  }
}

export const lastDrawingOf = (canvas: HTMLCanvasElement): Draw | undefined => drawings.get(canvas);

/** Resizes and clears the canvas. Returns a context scaled to CSS px, or undefined if the browser has no 2D canvas. */
export function beginDrawing(
  canvas: HTMLCanvasElement,
  width: number,
  height: number,
): CanvasRenderingContext2D | undefined {
  const ratio = Math.min(3, globalThis.devicePixelRatio || 1);
  const pixelWidth = Math.round(width * ratio);
  const pixelHeight = Math.round(height * ratio);
  if (canvas.width !== pixelWidth || canvas.height !== pixelHeight) {
    canvas.width = pixelWidth;
    canvas.height = pixelHeight;
  }
  const context = canvas.getContext('2d') ?? undefined;
  context?.setTransform(ratio, 0, 0, ratio, 0, 0);
  context?.clearRect(0, 0, width, height);
  return context;
}

/** Returns the pointer's position within the element that handles the event, in CSS px. */
export function pointerPosition(event: PointerEvent): { readonly x: number; readonly y: number } {
  const box = event.currentTarget.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}

export type LineSegment = Readonly<Record<'x1' | 'y1' | 'x2' | 'y2', number>>;

/** Strokes the segments as one path, in the context's current style. */
export function strokeSegments(context: CanvasRenderingContext2D, segments: readonly LineSegment[]): void {
  context.beginPath();
  for (const { x1, y1, x2, y2 } of segments) {
    context.moveTo(x1, y1);
    context.lineTo(x2, y2);
  }
  context.stroke();
}
