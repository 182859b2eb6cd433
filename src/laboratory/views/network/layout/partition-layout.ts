// Lays out a partitioned network, for the Overview, its small map and Gossip. If each side's nodes are neighbours, the
// cards stay where they are and the line runs between them. Otherwise each side gets a band.
import { type Box, boxesOverlap, insetBox, isBoxInside } from '../../picture/geometry/label-placement';
import type { OutlinedSide, Side } from '../../picture/geometry/node-groups';
import { MAX_NODES_WITH_LINKS, type Point } from '../../picture/geometry/ring-geometry';
import { DOCK_EM } from './card-sizes';
import type { NetworkLayout } from './network-layout';
import { cornersOf, type DockRooms, outlineSides } from './side-outlines';

export interface SideRegion extends OutlinedSide {
  /** The strip that a band keeps free for its label. */
  readonly heading?: Box | undefined;
}

export interface PartitionShape {
  /** The regions cover this area. */
  readonly area: Box;
  readonly regions: readonly SideRegion[];
  readonly lines: readonly (readonly Point[])[];
}

interface LayoutInArea extends NetworkLayout {
  readonly area: Box;
  /** The font size of the clients' docks, if the picture has any. */
  readonly dockFontPx?: number | undefined;
}

export interface PartitionedLayout extends LayoutInArea {
  /** Undefined without a partition, or if it has too many sides to draw. */
  readonly partition?: PartitionShape;
}

/** A region is painted this far beyond its outline, which rounds its corners and leaves a margin around the cards. */
export const REGION_MARGIN_PX = 5;

/** `whole` is the layout without a partition. `inBands` returns one with a panel for each side. */
export function layoutPartition(
  whole: LayoutInArea,
  sides: readonly Side[],
  inBands: () => LayoutInArea,
): PartitionedLayout {
  if (sides.length === 0) return whole;

  const { area } = whole;
  const cards = sides.map(({ nodes }) => nodes.flatMap((node) => whole.slots.get(node) ?? []));
  const canStay = whole.slots.size <= MAX_NODES_WITH_LINKS && whole.panels.length === 0;
  const found = canStay ? outlineSides(cards, area, dockRoomsOf(whole)) : undefined;
  if (found === undefined) return withBands(inBands(), sides);

  const regions = sides.map((side, i) => ({ side, outline: found.outlines[i] ?? [] }));
  return { ...whole, partition: { area, regions, lines: found.lines } };
}

/** The boxes above, below and beside each card that have room for the narrowest dock and its cable. */
function dockRoomsOf({ slots, area, dockFontPx }: LayoutInArea): DockRooms {
  if (dockFontPx === undefined) return [];

  const cards = [...slots.values()];
  const [width, height, plug] = [
    DOCK_EM.leastWidth * dockFontPx,
    DOCK_EM.height * dockFontPx,
    DOCK_EM.plug * dockFontPx,
  ];
  const isFree = (room: Box) => isBoxInside(room, area) && !cards.some((card) => boxesOverlap(card, room));

  return cards.map((card) => {
    const x = card.x + (card.width - width) / 2;
    const top = card.y + (card.height - height) / 2;
    const rooms = [
      ...[card.y - height - plug, card.y + card.height].map((y) => ({ x, y, width, height: height + plug })),
      ...[card.x - width - plug, card.x + card.width].map((left) => ({
        x: left,
        y: top,
        width: width + plug,
        height,
      })),
    ];
    return rooms.map((room) => insetBox(room, 1, 1)).filter(isFree);
  });
}

function withBands(layout: LayoutInArea, sides: readonly Side[]): PartitionedLayout {
  const { panels, axis, area } = layout;
  if (panels.length === 0) return layout;

  const size = axis === 'x' ? 'width' : 'height';
  const borders = panels.slice(1).map(({ box }, i) => {
    const before = panels[i]?.box ?? box;
    return (before[axis] + before[size] + box[axis]) / 2;
  });
  const strip = (from: number, to: number): Box => ({ ...area, [axis]: from, [size]: to - from });

  const regions = sides.map((side, i) => {
    const band = strip(borders[i - 1] ?? area[axis], borders[i] ?? area[axis] + area[size]);
    const heading = panels[i]?.heading;
    return { side, outline: cornersOf(band), heading: heading?.height ? heading : undefined };
  });
  const lines = borders.map((at) => cornersOf(strip(at, at)).filter((_, corner) => corner % 2 === 0));
  return { ...layout, partition: { area, regions, lines } };
}
