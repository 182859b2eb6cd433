// The network's layout, a pure function from nodes to boxes. Nodes stand on an oval, or in one panel for each group.
// It knows neither the key nor the request, so these cannot move a node.
import type { NodeId } from '#base/ids.ts';
import { type Box, boxAround, centreOf, insetBox } from '../../picture/geometry/label-placement';
import type { NodeGroup } from '../../picture/geometry/node-groups';
import { MAX_NODES_WITH_LINKS, type Point } from '../../picture/geometry/ring-geometry';
import { inRows, onNearestOval, onOval, rowsHeight } from './arrangements';
import { type CardSize, type CardStyle, cardSizes, DOCK_EM, dockFontPx, tileSizes } from './card-sizes';

export interface Panel {
  readonly group: NodeGroup;
  readonly box: Box;
  /** The strip that is kept free for the group's name. Its height is 0 if there is no room for one. */
  readonly heading: Box;
  /** Set for a region's panel, which has a footer for its clients. */
  readonly region?: { readonly footer: Box; readonly fontPx: number };
}

export interface NetworkLayout {
  /** The space of each node. Slots do not overlap. */
  readonly slots: ReadonlyMap<NodeId, Box>;
  /** All nodes are cards, or all are tiles, so one of these is undefined. */
  readonly card: CardSize | undefined;
  readonly tile: CardSize | undefined;
  readonly panels: readonly Panel[];
  /** The direction in which the panels follow each other. */
  readonly axis: 'x' | 'y';
  /** A node with a taller card than the others. Only its links are drawn. */
  readonly hub?: { readonly node: NodeId; readonly lines: number };
}

export interface NetworkRequest extends CardStyle {
  readonly area: Box;
  readonly nodes: readonly NodeId[];
  /** Empty, or contains each node once. */
  readonly groups: readonly NodeGroup[];
  /** A compact picture has only tiles, and its panels have no headings. */
  readonly isCompact: boolean;
  /** The card sizes to try, if not those of the style. */
  readonly sizes?: ReturnType<typeof cardSizes>;
  /** Whether to keep strips above and below the nodes free for the clients' docks. */
  readonly hasDocks?: boolean;
  /** Whether the groups are the sides of a partition, whose headings then stand next to its line. */
  readonly isPartition?: boolean;
}

/** More groups than this share one area, because each would have a sliver. */
const MAX_PANELS = 8;
/** In a larger cluster, nodes that play no part have only a heading. */
export const MAX_NODES_WITH_EQUAL_CARDS = 6;
/** In units of the preferred font size. */
const PANEL_EM = { gap: 0.9, heading: 1.5, padding: 0.6, tightPadding: 0.35 };
/** In the units of a card size's cost. Without a strip, a client is drawn only if its node has free room beside it. */
const STRIP_COSTS = { both: 0, top: 0.3, none: 4 };
/** How many cards stand side by side on an oval of up to so many nodes, with the room between them. */
const COLUMNS = [
  { nodes: 2, columns: 2.15 },
  { nodes: 4, columns: 2.6 },
  { nodes: 6, columns: 3.05 },
  { nodes: 8, columns: 3.6 },
  { nodes: Number.POSITIVE_INFINITY, columns: 4.6 },
];
/** A few cards keep these shares of the area between them, for the messages' labels. */
const ROOMY_GAP = { width: 0.06, height: 0.045 };
/** An area that is lower or narrower than this many lines of text has tight panels. */
const TIGHT_AREA_EM = 24;
const LOW_AREA_EM = 18;
/** In units of a dock's font size. */
const MIN_PANEL_EM = 8;
/** A panel that needs an oval gets this many times as much of the spare room as one with a row. */
const OVAL_WEIGHT = { x: 2, y: 12 };

/** Tries ever smaller cards, and then ever smaller tiles. Always succeeds. */
export function layoutNetwork(given: NetworkRequest): NetworkLayout {
  const request = { ...given, groups: given.groups.length > MAX_PANELS ? [] : given.groups };
  const { area, nodes, groups } = request;
  const homes = homesOf(nodes, area);
  const variants = variantsFor(request, groups.length);
  const tiles = tileSizes(nodes, request.fontPx, !request.isCompact);

  for (const option of [...cardOptions(request, variants), ...tileOptions(tiles, variants)]) {
    const layout = arrange(request, { ...option, homes });
    if (layout !== undefined) return layout;
  }

  const tile = tiles.at(-1);
  const slots = new Map([...homes].map(([node, at]) => [node, boxAround(at, tile?.width ?? 0, tile?.height ?? 0)]));
  return { slots, card: undefined, tile, panels: [], axis: 'y' };
}

function cardOptions(request: NetworkRequest, variants: readonly Variant[]): readonly Option[] {
  const { area, nodes, groups, isCompact, isPartition, hasDocks } = request;
  if (isCompact || nodes.length > MAX_NODES_WITH_LINKS) return [];

  // A partition must not make the cards grow.
  const usual = isPartition && hasDocks ? layoutNetwork({ ...request, groups: [], isPartition: false }) : undefined;
  if (usual?.tile !== undefined) return [];

  const isFew = nodes.length <= MAX_NODES_WITH_EQUAL_CARDS;
  const { columns = 1 } = COLUMNS.find((each) => nodes.length <= each.nodes) ?? {};
  const roomy = { width: ROOMY_GAP.width * area.width, height: ROOMY_GAP.height * area.height };
  const sizes = request.sizes ?? cardSizes(request, area.width / columns, isFew && !groups.length ? roomy : undefined);

  // Many nodes lose their cards before the clients lose their room.
  const allowed = variants.filter(({ strips }) => isFew || !hasDocks || strips !== 'none');
  return sizes
    .filter(({ size }) => size.width <= (usual?.card ?? size).width)
    .flatMap(({ size, cost }) => allowed.map((variant) => ({ ...variant, size, cost: cost + variant.cost })))
    .sort((a, b) => a.cost - b.cost);
}

/** Each step to a smaller tile has a cost, but even tiles without names cost less than hiding the clients. */
const TILE_COSTS = { step: 0.45, nameless: 2 };

const tileOptions = (tiles: readonly CardSize[], variants: readonly Variant[]): readonly Option[] =>
  tiles
    .flatMap((size, i) => {
      const cost = i * TILE_COSTS.step + (size.fontPx === 0 ? TILE_COSTS.nameless : 0);
      return variants.map((variant) => ({ ...variant, size, cost: cost + variant.cost }));
    })
    .sort((a, b) => a.cost - b.cost);

/** Roughly where each node stands while there are no groups. */
const homesOf = (nodes: readonly NodeId[], area: Box): ReadonlyMap<NodeId, Point> =>
  new Map(
    nodes.map((node, i) => {
      const angle = (2 * Math.PI * (i - 0.5)) / nodes.length;
      const { x, y } = centreOf(area);
      return [node, { x: x + 0.4 * area.width * Math.sin(angle), y: y - 0.4 * area.height * Math.cos(angle) }];
    }),
  );

interface Variant extends Pick<NetworkLayout, 'axis'> {
  /** In a row, a link can be hidden behind the nodes between its ends. */
  readonly mayUseRows: boolean;
  readonly strips: keyof typeof STRIP_COSTS;
  /** In the units of a card size's cost. */
  readonly cost: number;
}

/** Panels are best above each other. Two nodes stay side by side. */
function variantsFor({ nodes, hasDocks }: NetworkRequest, groupCount: number): readonly Variant[] {
  const [best, other] = nodes.length === 2 ? (['x', 'y'] as const) : (['y', 'x'] as const);
  const along = (axis: 'x' | 'y', cost: number) => [
    { axis, mayUseRows: false, cost },
    { axis, mayUseRows: true, cost: cost + (groupCount === 0 ? 0.79 : 0.25) },
  ];

  const variants = [...along(best, 0), ...(groupCount === 0 ? [] : along(other, 0.4))];
  return (hasDocks ? (['both', 'top', 'none'] as const) : (['none'] as const)).flatMap((strips) =>
    variants.map((variant) => ({ ...variant, strips, cost: variant.cost + STRIP_COSTS[strips] })),
  );
}

/** Returns the height of the strips above and below the nodes. Panels above each other have one strip each. */
function stripsOf({ fontPx, groups }: NetworkRequest, { strips, size, axis }: Attempt, panel = 0) {
  const height =
    strips === 'none' ? 0 : (DOCK_EM.height + DOCK_EM.plug) * dockFontPx(size.lines > 0 ? size.fontPx : fontPx) + 1;
  if (groups.length > 0 && axis === 'y') return panel === 0 ? { top: height, bottom: 0 } : { top: 0, bottom: height };
  return { top: height, bottom: strips === 'both' ? height : 0 };
}

const betweenStrips = (area: Box, { top, bottom }: ReturnType<typeof stripsOf>): Box => ({
  ...area,
  y: area.y + top,
  height: area.height - top - bottom,
});

function paddingOf({ area, fontPx }: NetworkRequest): number {
  const isTight = Math.min(area.width, area.height) < TIGHT_AREA_EM * fontPx;
  return (isTight ? PANEL_EM.tightPadding : PANEL_EM.padding) * fontPx;
}

interface Option extends Variant {
  readonly size: CardSize;
}

interface Attempt extends Option {
  readonly homes: ReadonlyMap<NodeId, Point>;
}

function arrange(request: NetworkRequest, attempt: Attempt): NetworkLayout | undefined {
  const { area, nodes, groups } = request;
  const [card, tile] = attempt.size.lines > 0 ? [attempt.size, undefined] : [undefined, attempt.size];
  if (groups.length === 0) {
    const slots = placeUngrouped(nodes, betweenStrips(area, stripsOf(request, attempt)), attempt);
    return slots && { slots: new Map(slots), card, tile, panels: [], axis: 'y' };
  }

  const panels = divide(request, attempt);
  const placed = panels?.map(({ group, content }) => placeGroup(group.nodes, content, attempt));
  if (panels === undefined || placed === undefined || placed.includes(undefined)) return undefined;

  const slots = new Map(placed.flatMap((each) => each ?? []));
  return { slots, card, tile, panels, axis: attempt.axis };
}

/** Gives each group the room that it needs and a share of the rest. */
function divide(request: NetworkRequest, attempt: Attempt) {
  const { area, groups, fontPx, isCompact, isPartition } = request;
  const { axis, size, mayUseRows } = attempt;
  const { top, bottom } = stripsOf(request, attempt);
  const gap = PANEL_EM.gap * fontPx;
  const padding = paddingOf(request);
  const heading = isCompact ? 0 : PANEL_EM.heading * fontPx;
  const strip = Math.max(heading, padding);
  const frame = { width: 2 * padding, height: strip + padding + top + bottom };

  const room = (axis === 'y' ? area.height : area.width) - gap * (groups.length - 1);
  // Side by side in a low area, each panel needs only the width of its columns.
  const isLow = area.height < LOW_AREA_EM * fontPx;
  const widthOf = ({ length }: readonly NodeId[]) => {
    if (!mayUseRows || (!isLow && size.lines > 0)) return area.width / (groups.length + 1);

    const rows = Math.floor((area.height - frame.height + size.gap.height) / (size.height + size.gap.height));
    return Math.ceil(length / Math.max(0, rows)) * (size.width + size.gap.width) - size.gap.width + frame.width;
  };
  // Even a panel with one small tile has room for a dock.
  const leastWidth = top === 0 ? 0 : MIN_PANEL_EM * dockFontPx(size.lines > 0 ? size.fontPx : fontPx);
  const needs = groups.map(({ nodes }) =>
    axis === 'y'
      ? frame.height + rowsHeight(nodes.length, area.width - frame.width, size)
      : Math.max(widthOf(nodes), leastWidth),
  );
  const spare = needs.reduce((left, need) => left - need, room);
  if (!(spare >= 0)) return undefined;

  // Three or more nodes need room to stand out of line.
  const weightOf = ({ nodes }: NodeGroup) => (nodes.length <= 2 ? 1 : axis === 'y' ? OVAL_WEIGHT.y : OVAL_WEIGHT.x);
  const weights = groups.reduce((sum, group) => sum + weightOf(group), 0);
  let start = area[axis];
  return groups.map((group, i) => {
    const extent = (needs[i] ?? 0) + (spare * weightOf(group)) / weights;
    const box = axis === 'y' ? { ...area, y: start, height: extent } : { ...area, x: start, width: extent };
    start += extent + gap;

    const isAtTop = axis === 'x' || i === 0;
    const hasFooter = isPartition && isAtTop;
    const y = box.y + (hasFooter ? 0 : strip);
    const inner = { ...insetBox(box, padding, 0), y, height: box.height - strip - padding };
    return {
      group,
      box,
      heading: { ...inner, y: hasFooter ? box.y + box.height - strip : box.y, height: heading },
      content: betweenStrips(inner, stripsOf(request, attempt, i)),
    };
  });
}

type Slots = readonly (readonly [NodeId, Box])[];

function slotsAt(nodes: readonly NodeId[], centres: readonly Point[] | undefined, size: CardSize): Slots | undefined {
  return centres?.flatMap((centre, i) => {
    const node = nodes[i];
    return node === undefined ? [] : [[node, boxAround(centre, size.width, size.height)] as const];
  });
}

function placeUngrouped(nodes: readonly NodeId[], area: Box, { size, mayUseRows }: Attempt): Slots | undefined {
  const oval = nodes.length <= MAX_NODES_WITH_LINKS ? onOval(nodes.length, area, size) : undefined;
  return slotsAt(nodes, oval ?? (mayUseRows ? inRows(nodes.length, area, size, 3 * size.fontPx) : undefined), size);
}

function placeGroup(nodes: readonly NodeId[], area: Box, { size, homes, mayUseRows }: Attempt): Slots | undefined {
  const from = nodes.flatMap((node) => homes.get(node) ?? []);
  const oval = homes.size <= MAX_NODES_WITH_LINKS ? onNearestOval(from, area, size) : undefined;
  if (oval !== undefined || !mayUseRows) return slotsAt(nodes, oval, size);

  // A single row of cards keeps the order from left to right that an oval would have.
  const rows = inRows(nodes.length, area, size, 2 * size.fontPx);
  const xOf = (node: NodeId) => Math.round(homes.get(node)?.x ?? 0);
  const isOneRow = size.lines > 0 && rows?.[0]?.y === rows?.at(-1)?.y;
  return slotsAt(isOneRow ? nodes.toSorted((a, b) => xOf(a) - xOf(b)) : nodes, rows, size);
}
