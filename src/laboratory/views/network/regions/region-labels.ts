// Where the labels of the links between regions stand. The links draw them, and the messages keep clear of them.
import { offeredIn } from '#simulator/trace/traffic/outcomes.ts';
import type { ClusterView, TrafficTotals } from '#simulator/trace/views/views.ts';
import { type Box, boxAround, centreOf, labelPlacer } from '../../picture/geometry/label-placement';
import { distanceToSegment } from '../../picture/geometry/link-hits';
import { linkSegment, type Segment } from '../../picture/geometry/message-paths';
import { interpolatePoint, type Point } from '../../picture/geometry/ring-geometry';
import type { Panel } from '../layout/network-layout';

/** The label stands this far beside or above its link, in em, to leave the line to the messages. */
const OFFSET_EM = { x: 5.5, y: 1.9 };
const SIZE_EM = { width: 7.5, height: 1.7 };
const LONG_LINK_EM = 9;

/** A label with a latency, which is narrower than one with a one-way cut. */
const LATENCY_WIDTH_EM = 4.4;
/** The places along a link to try, from its middle outwards. */
const SPOTS = Array.from({ length: 17 }, (_, i) => 0.5 + (-1) ** i * Math.ceil(i / 2) * 0.05);
/** A label gains nothing from being further than this from other links. */
const CLEARANCE_EM = 2.4;

export interface PanelLink {
  readonly a: Panel;
  readonly b: Panel;
  readonly segment: Segment;
  readonly labelAt: Point;
}

/** Returns a link for each pair of regions. Where links cross, each label takes the clearest place on its own. */
export function panelLinks(panels: readonly Panel[]): readonly PanelLink[] {
  const links = panels.flatMap((a, i) =>
    panels.slice(i + 1).flatMap((b) => {
      const segment = linkSegment(a.box, b.box, 0);
      return segment === undefined ? [] : { a, b, segment };
    }),
  );
  if (panels.length <= 3) return links.map((link) => ({ ...link, labelAt: pointBeside(link, panels.length) }));

  const fontPx = panels[0]?.region?.fontPx ?? 0;
  const everywhere = boxAround({ x: 0, y: 0 }, Number.MAX_VALUE, Number.MAX_VALUE);
  const place = labelPlacer(
    everywhere,
    panels.map(({ box }) => box),
  );

  return links.map((link) => {
    const others = links.filter((other) => other !== link);
    const clearance = (at: Point) =>
      Math.min(CLEARANCE_EM, ...others.map(({ segment: { a, b } }) => distanceToSegment(at, a, b).distance / fontPx));

    const spots = SPOTS.map((fraction) => interpolatePoint(link.segment.a, link.segment.b, fraction));
    const clearest = spots.toSorted((a, b) => clearance(b) - clearance(a));
    const box = place(clearest.map((at) => boxAround(at, LATENCY_WIDTH_EM * fontPx, SIZE_EM.height * fontPx)));
    return { ...link, labelAt: box ? centreOf(box) : interpolatePoint(link.segment.a, link.segment.b, 0.5) };
  });
}

/** `count` is the number of regions, two or three. */
function pointBeside({ a, b, segment }: Omit<PanelLink, 'labelAt'>, count: number): Point {
  const fontPx = a.region?.fontPx ?? 0;
  const [dx, dy] = [Math.abs(segment.b.x - segment.a.x), Math.abs(segment.b.y - segment.a.y)];
  const isSlanted = Math.min(dx, dy) > fontPx;
  const on = interpolatePoint(segment.a, segment.b, 0.5);

  const [upper, lower] = a.box.y < b.box.y ? [a.box, b.box] : [b.box, a.box];
  const isCompact = a.region?.footer.height === 0;
  if (count === 3 && upper.y !== lower.y && !isCompact) {
    const outwards = Math.sign(upper.x - lower.x) * Math.min(OFFSET_EM.x * fontPx, upper.width / 3);
    const belowUpper = upper.y + upper.height + 0.6 * SIZE_EM.height * fontPx;
    return { x: on.x + outwards, y: Math.max(on.y, belowUpper) };
  }

  const isAbove = !isSlanted && dx > LONG_LINK_EM * fontPx;
  return isAbove ? { ...on, y: on.y - OFFSET_EM.y * fontPx } : on;
}

/** Returns the areas of the regions' headings, footers and link labels. */
export function regionTextBoxes(panels: readonly Panel[]): readonly Box[] {
  const fontPx = panels[0]?.region?.fontPx;
  if (fontPx === undefined) return [];

  return [
    ...panels.flatMap(({ heading, region }) => (region ? [heading, region.footer] : [])),
    ...panelLinks(panels).map(({ labelAt }) => boxAround(labelAt, SIZE_EM.width * fontPx, SIZE_EM.height * fontPx)),
  ];
}

/** Returns what a region's clients have seen in the current period of traffic, if there is any. */
export function trafficOf({ traffic }: ClusterView, dc: string | undefined): TrafficTotals | undefined {
  const period = traffic.periods.at(-1);
  const totals = dc === undefined || period?.conditions.load === undefined ? undefined : period.byDc.get(dc);
  return totals !== undefined && offeredIn(totals.counts) > 0 ? totals : undefined;
}
