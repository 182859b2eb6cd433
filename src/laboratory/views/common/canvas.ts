// Canvas helpers: device pixel ratio scaling, and a record of each canvas's last drawing for SVG export.
import type { MouseEvent } from 'react';

type Draw = (context: CanvasRenderingContext2D) => void;

const drawings = new WeakMap<Element, Draw>();

/** Draws on the canvas and remembers `draw` for SVG export. */
export function drawAndRecord(canvas: HTMLCanvasElement, context: CanvasRenderingContext2D, draw: Draw): void {
  drawings.set(canvas, draw);
  draw(context);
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
export function pointerPosition(event: MouseEvent): { readonly x: number; readonly y: number } {
  const box = event.currentTarget.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}
