// The timeline's scale: conversion between lab time and pixels, following, panning, zooming and ticks.
import { instantText } from '../../../trace/text/units';

/** The visible time range, in µs of lab time. */
export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}

export interface Plot {
  readonly left: number;
  readonly right: number;
}

const MIN_WINDOW_US = 2_000;
const MAX_WINDOW_US = 3_600_000_000;
/** Where the current time sits in a window that follows playback, as a fraction of the window's width. */
export const NOW_AT = 0.9;
const PAGE_STARTS_AT = 0.6;
const PAGE_TURNS_AT = 0.98;

export const xAtTime = (time: number, window: TimeWindow, plot: Plot): number =>
  plot.left + ((time - window.from) / (window.to - window.from)) * (plot.right - plot.left);

export const timePerPx = (window: TimeWindow, plot: Plot): number =>
  (window.to - window.from) / (plot.right - plot.left);

export const timeAtX = (x: number, window: TimeWindow, plot: Plot): number =>
  window.from + ((x - plot.left) / Math.max(1, plot.right - plot.left)) * (window.to - window.from);

/** Returns the lab time that plays in eight real seconds at this pace, clamped to between 60 ms and 60 s. */
export const windowLengthAtPace = (pace: number): number =>
  Math.min(60_000_000, Math.max(60_000, (Number.isFinite(pace) ? pace : 4) * 8_000_000));

/** Returns a window that shows `now` at the fraction `NOW_AT` of its width, but never starts before time zero. */
export function windowFollowingNow(now: number, lengthUs: number): TimeWindow {
  const from = Math.max(0, now - NOW_AT * lengthUs);
  return { from, to: from + lengthUs };
}

/**
 * Returns the window that follows playback a page at a time, which is steadier and cheaper than scrolling. The window
 * stays still until `now` nears its right edge. If its length changes, `now` keeps its position on screen.
 */
export function windowFollowingByPage(window: TimeWindow, now: number, lengthUs: number): TimeWindow {
  const place = (now - window.from) / (window.to - window.from);
  const isInside = place >= 0 && place <= PAGE_TURNS_AT;
  if (isInside && Math.abs(window.to - window.from - lengthUs) < 1) return window;
  const from = Math.max(0, now - (isInside ? place : PAGE_STARTS_AT) * lengthUs);
  return { from, to: from + lengthUs };
}

/** Moves the window length one animation frame closer to `wanted`. Returns `wanted` once it is within 2 %. */
export function easedLength(length: number, wanted: number): number {
  const ratio = wanted / length;
  return Math.abs(Math.log(ratio)) < 0.02 ? wanted : length * ratio ** 0.12;
}

/**
 * Zooms around the time `fixed`; a `factor` below 1 zooms in. Zooming out stops once the whole run is visible. The
 * window shows no more time after `now` than it does during playback.
 */
export function zoomWindow(
  window: TimeWindow,
  factor: number,
  fixed: number,
  now = Number.POSITIVE_INFINITY,
): TimeWindow {
  const length = window.to - window.from;
  const longest = Math.min(MAX_WINDOW_US, Math.max(length, now / NOW_AT));
  const wanted = Math.min(longest, Math.max(MIN_WINDOW_US, length * factor));
  const share = (fixed - window.from) / length;
  const from = Math.max(0, Math.min(fixed - share * wanted, now - NOW_AT * wanted));
  return { from, to: from + wanted };
}

/** Pans the window, never before time zero. */
export function panWindow(window: TimeWindow, byUs: number): TimeWindow {
  const length = window.to - window.from;
  const from = Math.max(0, window.from + byUs);
  return { from, to: from + length };
}

/** Pans the window to include `time`, if it does not already. */
export function revealTime(window: TimeWindow, time: number): TimeWindow {
  const length = window.to - window.from;
  if (time < window.from) return panWindow(window, time - window.from - 0.2 * length);
  if (time > window.to) return panWindow(window, time - window.to + 0.2 * length);
  return window;
}

export interface Tick {
  readonly at: number;
  readonly text: string;
}

const STEPS = [1, 2, 5];

/** Returns ticks at round times, at least `gapPx` apart. */
export function ticksOf(window: TimeWindow, plot: Plot, gapPx: number): readonly Tick[] {
  const minStep = ((window.to - window.from) * gapPx) / Math.max(1, plot.right - plot.left);
  const power = 10 ** Math.floor(Math.log10(Math.max(1, minStep)));
  const step = STEPS.map((factor) => factor * power).find((candidate) => candidate >= minStep) ?? 10 * power;
  const ticks: Tick[] = [];
  for (let at = Math.ceil(window.from / step) * step; at <= window.to; at += step)
    ticks.push({ at, text: tickText(at, step) });
  return ticks;
}

/** Formats a tick with the decimals that the step requires. */
function tickText(us: number, step: number): string {
  const decimals = Math.max(0, Math.min(6, Math.ceil(6 - Math.log10(step) - 1e-9)));
  return instantText((us / 1_000_000).toFixed(decimals));
}
