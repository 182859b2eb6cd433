// The layout of a cluster with regions, a pure function from nodes to boxes: one panel for each region, far enough
// apart for the link between each pair.
import type { NodeId } from '#base/ids.ts';
import { MIN_FONT_PX } from '../../picture/card-text';
import { type Box, boxAround, distanceToBox, insetBox } from '../../picture/geometry/label-placement';
import type { NodeGroup } from '../../picture/geometry/node-groups';
import { interpolatePoint, type Point } from '../../picture/geometry/ring-geometry';
import { areApart, inRows } from './arrangements';
import { type CardSize, cardSizes, tileSizes } from './card-sizes';
import type { NetworkLayout, NetworkRequest, Panel } from './network-layout';

export const MAX_REGIONS = 5;

/** Where each panel stands, from 0 to 1 across the area. */
interface Anchors {
  readonly xs: readonly number[];
  readonly ys: readonly number[];
}

/** The first that fits, among those with a place for each region, is used. */
const ARRANGEMENTS: readonly Anchors[] = [
  { xs: [0, 1], ys: [0.5, 0.5] },
  { xs: [0.5, 0.5], ys: [0, 1] },
  { xs: [0, 1, 0.5], ys: [0, 0, 1] },
  { xs: [0, 1, 1, 0], ys: [0, 0, 1, 1] },
  { xs: [0, 0.5, 1, 0.82, 0.18], ys: [0.3, 0, 0.3, 1, 1] },
  { xs: [0, 0.5, 1, 0.85, 0.15], ys: [0.46, 0, 0.46, 1, 1] },
];

/** In units of the panel's font size. A link has room for its label, and beside cards also for a value on its way. */
const EM = { line: 1.9, padding: 0.5, minWidth: 11, link: { width: 4.4, height: 2.6 }, cardLinkWidth: 8 };
const TIGHT_EM = { ...EM, line: 1.6, padding: 0.25, minWidth: 12.5, link: { width: 4.4, height: 1.2 } };
const NARROW_EM = { ...TIGHT_EM, line: 1.85, minWidth: 9.4 };
const COMPACT_EM = { ...EM, line: 1.35, padding: 0.25, minWidth: 5, link: { width: 3.4, height: 2 } };
const MAX_PANEL_FONT_PX = 20;
/** The cards of one panel take this share of the area's width. */
const CARDS_SHARE = 0.37;
const MAX_CARDS_IN_COLUMN = 3;

/** Tries ever smaller cards, and then tiles, the smaller of them also in tight panels. Undefined if not even dots fit. */
export function layoutRegions(request: NetworkRequest): NetworkLayout | undefined {
  // Panels above each other need the height for their links, so their cards have one line.
  const maxLines = request.groups.length > 2 ? 1 : Number.POSITIVE_INFINITY;
  const largest = Math.max(...request.groups.map(({ nodes }) => nodes.length));
  const columns = request.groups.length === 2 && largest <= MAX_CARDS_IN_COLUMN ? 1 : 2;
  const widthPx = (CARDS_SHARE * request.area.width) / columns;
  const cards = request.isCompact ? [] : cardSizes(request, widthPx).filter(({ size }) => size.lines <= maxLines);
  const sizes = [...cards.map(({ size }) => size), ...tileSizes(request.nodes, request.fontPx)];

  const arrangements = ARRANGEMENTS.filter(({ xs }) => xs.length === request.groups.length);
  const spacings = request.isCompact ? [COMPACT_EM] : [EM, TIGHT_EM, NARROW_EM];

  for (const size of sizes)
    for (const em of size.lines > 0 || size.fontPx > MIN_FONT_PX ? spacings.slice(0, 1) : spacings)
      for (const anchors of arrangements)
        for (let rows = 1; rows <= largest; rows++) {
          const layout = arrange(request, size, em, anchors, { rows, columns: Math.ceil(largest / rows) });
          if (layout !== undefined) return layout;
        }
  return undefined;
}

function arrange(
  { area, groups, isCompact, fontPx: preferred }: NetworkRequest,
  size: CardSize,
  em: typeof EM,
  { xs, ys }: Anchors,
  { rows, columns }: { readonly rows: number; readonly columns: number },
): NetworkLayout | undefined {
  const isCard = size.lines > 0;
  const fontPx = em === EM ? Math.min(MAX_PANEL_FONT_PX, isCard ? size.fontPx : preferred) : MIN_FONT_PX;
  const [line, padding] = [em.line * fontPx, em.padding * fontPx];

  // Tiles cannot show values, so the footer has a line for them. A narrow one also needs a second for its figures.
  const grid = { width: columns * (size.width + size.gap.width), height: rows * (size.height + size.gap.height) };
  const width = Math.max(em.minWidth * fontPx, grid.width - size.gap.width + 2 * padding);
  const footerLines = isCompact ? 0 : 1 + Number(!isCard) + Number(width < 19 * fontPx);
  const height = line + grid.height - size.gap.height + padding + footerLines * line;
  if (width > area.width || height > area.height) return undefined;

  // Five panels stand in three rows, and fewer in at most two.
  const span = Math.min(area.height - height, (groups.length === MAX_REGIONS ? 3.2 : 2.4) * height);
  const centres = xs.map((x, i) => ({
    x: area.x + width / 2 + x * (area.width - width),
    y: area.y + (area.height - span) / 2 + (ys[i] ?? 0) * span,
  }));
  const gap = { width: (isCard ? em.cardLinkWidth : em.link.width) * fontPx, height: em.link.height * fontPx };
  if (!areApart(centres, { ...size, width, height, gap })) return undefined;
  if (hidesLink(centres, width, height, centres.length === 3 ? gap.height : 2 * padding)) return undefined;

  const slots = new Map<NodeId, Box>();
  const panels = groups.map((group: NodeGroup, i): Panel => {
    const box = boxAround(centres[i] ?? area, width, height);
    const inner = insetBox(box, padding, 0);
    const content = { ...inner, y: box.y + line, height: grid.height - size.gap.height };
    for (const [place, centre] of (inRows(group.nodes.length, content, size, 0) ?? []).entries())
      slots.set(group.nodes[place] as NodeId, boxAround(centre, size.width, size.height));

    const footer = { ...inner, y: box.y + height - footerLines * line, height: footerLines * line };
    return { group, box, heading: { ...inner, height: line }, region: { footer, fontPx } };
  });

  return { slots, card: isCard ? size : undefined, tile: isCard ? undefined : size, panels, axis: 'y' };
}

const LINK_SAMPLES = 16;

/** Whether the link between two panels would pass behind a third, or closer to it than `clearance`. */
function hidesLink(centres: readonly Point[], width: number, height: number, clearance: number): boolean {
  const pointsBetween = (a: Point, b: Point) =>
    Array.from({ length: LINK_SAMPLES }, (_, i) => interpolatePoint(a, b, i / LINK_SAMPLES));

  return centres.some((third) => {
    const box = boxAround(third, width, height);
    const others = centres.filter((centre) => centre !== third);
    const points = others.flatMap((a, i) => others.slice(i + 1).flatMap((b) => pointsBetween(a, b)));
    return points.some((point) => distanceToBox(box, point) < clearance);
  });
}
