// The traffic's time series. Recent slices have a mark for each request. Older ones keep only their totals and are merged,
// so that a run of any length fits in bounded memory.
import { countWhile } from '#base/collections.ts';
import type { LabTime, RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { Backlog, TrafficMark, TrafficSlice, TrafficTotals } from '../views/views';
import { addTotals, NO_TOTALS } from './outcomes';

export const SLICE_US = 500_000;
export const MAX_SLICES = 1_600;
/** About as many requests as the page's trace retains. */
export const MAX_MARKS = 12_000;
/** A crowded slice stops taking ordinary marks first, then anomalies, and hand-made requests last. */
const MARKS_PER_SLICE = { ordinary: 150, anomaly: 175, handMade: 200 };
/** Merging leaves at most this many slices of the older half. */
const MERGED_SLICES = 400;

export interface Series {
  slices: TrafficSlice[];
  /** The number of marks in all slices. */
  markCount: number;
  backlog: Backlog;
}

/** Adds requests that ended at `at`, or that were due then and are unanswered, and records the current backlog. */
export function addToSeries(series: Series, at: number, totals: TrafficTotals, mark?: TrafficMark): void {
  const index = openSlice(series, at);
  const slice = series.slices[index] as TrafficSlice;
  const isMarked = mark !== undefined && slice.marks.length < markLimitFor(mark);
  const marks = isMarked
    ? slice.marks.toSpliced(slice.marks.findLastIndex((each) => each.at <= at) + 1, 0, mark)
    : slice.marks;
  const isLatest = index === series.slices.length - 1;
  series.slices[index] = {
    ...slice,
    ...addTotals(slice, totals),
    marks,
    backlog: isLatest ? series.backlog : slice.backlog,
  };

  if (isMarked && ++series.markCount > MAX_MARKS) dropOldestMarks(series);
  if (series.slices.length > MAX_SLICES) mergeOlderHalf(series);
}

/** Removes the mark of a request that was due at `at` and is no longer unanswered. */
export function removeMark(
  series: Series,
  { request, at }: { readonly request: RequestId; readonly at: LabTime },
): void {
  const index = countWhile(series.slices, ({ to }) => to <= at);
  const slice = series.slices[index];
  if (slice === undefined) return;

  const marks = slice.marks.filter((mark) => mark.request !== request);
  series.markCount -= slice.marks.length - marks.length;
  series.slices[index] = { ...slice, marks };
}

/** Changes the mark of a write that was acknowledged at `at`. */
export function amendMark(
  { slices }: Series,
  { request, at }: { readonly request: RequestId; readonly at: LabTime },
  lostAt: LabTime | undefined,
): void {
  const index = countWhile(slices, ({ to }) => to <= at);
  const slice = slices[index];
  if (slice === undefined) return;

  slices[index] = {
    ...slice,
    marks: slice.marks.map((mark) => (mark.request === request ? { ...mark, lostAt } : mark)),
  };
}

/** Merges the slices that begin in the same multiple of `widthUs`. The result has no marks. */
export function mergeSlices(slices: readonly TrafficSlice[], widthUs: number): TrafficSlice[] {
  const merged: TrafficSlice[] = [];
  for (const slice of slices) {
    const last = merged.at(-1);
    if (last !== undefined && Math.floor(last.from / widthUs) === Math.floor(slice.from / widthUs))
      merged[merged.length - 1] = { ...last, ...addTotals(last, slice), to: slice.to, backlog: slice.backlog };
    else merged.push({ ...slice, marks: [] });
  }
  return merged;
}

/** Returns the least width that divides a span into at most `count` slices. Widths double, so that merges nest. */
export function sliceWidthFor(spanUs: number, count: number): number {
  let widthUs = SLICE_US;
  while (widthUs * count < spanUs) widthUs *= 2;
  return widthUs;
}

function markLimitFor({ request, response }: TrafficMark): number {
  if (!isLoadRequest(request)) return MARKS_PER_SLICE.handMade;
  return response === 'ok' ? MARKS_PER_SLICE.ordinary : MARKS_PER_SLICE.anomaly;
}

/** Returns the index of the slice that contains `at`, which it creates if necessary. */
function openSlice({ slices, backlog }: Series, at: number): number {
  const index = countWhile(slices, ({ to }) => to <= at);
  if ((slices[index]?.from ?? Number.POSITIVE_INFINITY) <= at) return index;

  const from = Math.floor(at / SLICE_US) * SLICE_US;
  slices.splice(index, 0, { ...NO_TOTALS, from, to: from + SLICE_US, marks: [], backlog });
  return index;
}

function dropOldestMarks(series: Series): void {
  const index = series.slices.findIndex(({ marks }) => marks.length > 0);
  const slice = series.slices[index] as TrafficSlice;
  series.markCount -= slice.marks.length;
  series.slices[index] = { ...slice, marks: [] };
}

function mergeOlderHalf(series: Series): void {
  const older = series.slices.splice(0, MAX_SLICES / 2);
  const spanUs = (older.at(-1)?.to ?? 0) - (older[0]?.from ?? 0);
  for (const { marks } of older) series.markCount -= marks.length;
  series.slices.unshift(...mergeSlices(older, sliceWidthFor(spanUs, MERGED_SLICES)));
}
