// Lays out the timeline: one lane per node, plus a fault lane when needed.
import type { NodeId } from '../../../base/ids';

export type TimelineLayout = Readonly<ReturnType<typeof layoutTimeline>>;

export const FAULTS = 'faults';
const TOP = 12;
export const AXIS = 16;

const MIN_LANE_HEIGHT = 14;
/** The maximum lane height in px. On a tall timeline, lanes may grow to `TALL_LANE_SHARE` of its height instead. */
const MAX_LANE_HEIGHT = 30;
const TALL_LANE_SHARE = 0.11;

export function layoutTimeline(
  width: number,
  height: number,
  nodes: readonly NodeId[],
  faults: boolean,
  scale: number,
) {
  const names = [...nodes, ...(faults ? [FAULTS] : [])];
  const room = height - TOP - AXIS;
  const laneHeight = Math.min(
    Math.max(MAX_LANE_HEIGHT * scale, height * TALL_LANE_SHARE),
    Math.max(MIN_LANE_HEIGHT * scale, room / Math.max(1, names.length)),
  );
  const labelSize = 12 * (scale > 1 ? 1.15 : 1);
  const longest = Math.max(...names.map((name) => Math.min(name.length, 10)));
  const left = Math.min(width * 0.3, Math.max(46, longest * labelSize * 0.64 + 26));
  const contentHeight = TOP + names.length * laneHeight + AXIS;
  return {
    width,
    height,
    plot: { left, right: Math.max(left + 20, width - 14) },
    laneHeight,
    /** Centre of the first lane, before scrolling. */
    firstLaneY: TOP + laneHeight / 2,
    /** Height of all lanes. Exceeds `height` when they scroll. */
    contentHeight,
    lanes: new Map(names.map((name, i) => [name, i])),
    names,
    /** Position of the time axis, below the visible lanes. */
    axisY: Math.min(height, contentHeight) - AXIS / 2,
    labelSize,
  };
}

/** Counts the node lanes scrolled out of view above and below. */
export function countHiddenLanes(
  layout: TimelineLayout,
  scroll: number,
): { readonly above: number; readonly below: number } {
  const lowest = lowestLaneY(layout, scroll);
  const ys = layout.names.filter((name) => name !== FAULTS).map((name) => laneY(layout, name, scroll) ?? 0);
  return { above: ys.filter((y) => y < 0).length, below: ys.filter((y) => y > lowest).length };
}

/** Returns the y below which the fault lane or the axis covers the node lanes. */
export function lowestLaneY(layout: TimelineLayout, scroll: number): number {
  const faultsY = laneY(layout, FAULTS, scroll);
  return faultsY === undefined ? layout.axisY - AXIS / 2 : faultsY - layout.laneHeight * 0.9;
}

/** Returns a lane's centre in px, or undefined for an unknown lane. The fault lane does not scroll. */
export function laneY(layout: TimelineLayout, name: string, scroll: number): number | undefined {
  const lane = layout.lanes.get(name);
  if (name === FAULTS && lane !== undefined) {
    return Math.min(layout.firstLaneY + lane * layout.laneHeight, layout.axisY - AXIS / 2 - layout.laneHeight / 2);
  }
  return lane === undefined ? undefined : layout.firstLaneY + lane * layout.laneHeight - scroll;
}
