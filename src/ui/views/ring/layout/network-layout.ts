// The network's layout, a pure function from nodes to boxes. Nodes stand on an oval, or in one panel for each group.
import type { NodeId } from '../../../../base/ids';
import { type Box, boxAround, boxesOverlap, centreOf, insetBox } from '../geometry/label-placement';
import type { NodeGroup } from '../geometry/node-groups';
import { clamp, MAX_NODES_WITH_LINKS, type Point } from '../geometry/ring-geometry';
import { inRows, onNearestOval, onOval, rowsHeight } from './arrangements';
import { type CardSize, type CardStyle, cardHeight, cardSizes, pillFontPx, tileSizes } from './card-sizes';

export interface Panel {
  readonly group: NodeGroup;
  readonly box: Box;
  /** The strip that is kept free for the group's name. Its height is 0 if there is no room for one. */
  readonly heading: Box;
  /** Set for a region's panel, which has a footer for its clients. */
  readonly region?: { readonly footer: Box; readonly fontPx: number };
}

export interface Lane extends Box {
  readonly edge: 'left' | 'top';
}

export interface NetworkLayout {
  /** The space of each node. Slots do not overlap. */
  readonly slots: ReadonlyMap<NodeId, Box>;
  /** The nodes that are drawn as cards. The others are tiles. */
  readonly withCards: ReadonlySet<NodeId>;
  /** Undefined if no node has a card. */
  readonly card: CardSize | undefined;
  readonly tile: CardSize | undefined;
  readonly panels: readonly Panel[];
  /** The direction in which the panels follow each other. */
  readonly axis: 'x' | 'y';
  /** The strips that are kept free for clients: one in each panel, or one in all. */
  readonly lanes?: readonly Lane[];
  /** The space into which a card of one line may grow, if it needs a second. */
  readonly tallSlots?: ReadonlyMap<NodeId, Box>;
  /** A node with a taller card than the others. Only its links are drawn. */
  readonly hub?: { readonly node: NodeId; readonly lines: number };
}

export interface NetworkRequest extends CardStyle {
  readonly area: Box;
  readonly nodes: readonly NodeId[];
  /** Empty, or contains each node once. */
  readonly groups: readonly NodeGroup[];
  /** The nodes that keep their cards if not all can have one, most important first. */
  readonly featured: readonly NodeId[];
  /** A compact picture has only tiles, and its panels have no headings. */
  readonly isCompact: boolean;
  /** The card sizes to try, if not those of the style. */
  readonly sizes?: ReturnType<typeof cardSizes>;
  readonly hasLanes?: boolean;
  /** How far the panels at the top extend above `area`. */
  readonly headroom?: number;
  /** Whether the groups are the sides of a partition, whose headings then stand next to its line. */
  readonly isPartition?: boolean;
}

/** More groups than this share one area, because each would have a sliver. */
const MAX_PANELS = 8;
/** In a larger cluster, nodes that play no part have only a heading. */
export const MAX_NODES_WITH_EQUAL_CARDS = 6;
const MAX_FEATURED = 12;
/** In units of the preferred font size. */
const PANEL_EM = { gap: 0.9, heading: 1.5, padding: 0.6, tightPadding: 0.35 };
/** In units of a pill's font size. An area of at least `roomyArea` has a lane for wider pills. */
const LANE_EM = { left: 9.9, roomyLeft: 14, roomyArea: 60, top: 5, lowTop: 3.6 };
/** In the units of a card size's cost. Without a lane, a client takes whatever room the nodes leave. */
const LANE_COSTS = { left: 0, top: 0.25, none: 3 };
/** An area that is lower or narrower than this many lines of text has tight panels. */
const TIGHT_AREA_EM = 24;
const LINE_CLEARANCE_SHARE = 0.24;
const LOW_AREA_EM = 18;

/** Tries ever smaller cards for all nodes, then tiles with cards for ever fewer featured nodes. Always succeeds. */
export function layoutNetwork(request: NetworkRequest): NetworkLayout {
  const { area, nodes, isCompact } = request;
  const groups = request.groups.length > MAX_PANELS ? [] : request.groups;
  const homes = homesOf(nodes, area);
  const firstFitting = (options: readonly Option[], tile: CardSize | undefined, withCards: readonly NodeId[]) => {
    for (const option of options) {
      const layout = arrange({ ...request, groups }, { ...option, tile, withCards: new Set(withCards), homes });
      if (layout !== undefined) return layout;
    }
    return undefined;
  };

  const variants = variantsFor(request, groups.length);
  // Among many nodes, some lose their cards before the clients lose their lane.
  const needsLane = request.hasLanes && nodes.length > MAX_NODES_WITH_EQUAL_CARDS;
  // A partition must not make the cards grow.
  const usual =
    request.isPartition && request.hasLanes
      ? layoutNetwork({ ...request, groups: [], isPartition: false }).card
      : undefined;
  const options = (isCompact ? [] : (request.sizes ?? cardSizes(request)))
    .filter(({ size }) => size.width <= (usual ?? size).width)
    .flatMap(({ size, cost }) => variants.map((variant) => ({ ...variant, card: size, cost: cost + variant.cost })))
    .filter(({ lane }) => !needsLane || lane !== 'none')
    .sort((a, b) => a.cost - b.cost);
  const allCards = nodes.length <= MAX_NODES_WITH_LINKS ? firstFitting(options, undefined, nodes) : undefined;
  if (allCards !== undefined) return allCards;

  const tiles = tileSizes(nodes, request.fontPx);
  const featured = request.featured.filter((node) => nodes.includes(node)).slice(0, MAX_FEATURED);
  for (let count = featured.length; count > 0; count--)
    for (const tile of tiles.filter(({ fontPx }) => fontPx > 0)) {
      const layout = firstFitting(options, tile, featured.slice(0, count));
      if (layout !== undefined) return layout;
    }

  const withoutCards = variants.map((variant) => ({ ...variant, card: undefined }));
  for (const tile of tiles) {
    const layout = firstFitting(withoutCards, tile, []);
    if (layout !== undefined) return layout;
  }

  const tile = tiles.at(-1);
  const slots = new Map([...homes].map(([node, at]) => [node, boxAround(at, tile?.width ?? 0, tile?.height ?? 0)]));
  return { slots, withCards: new Set(), card: undefined, tile, panels: [], axis: 'y' };
}

/** The free space around a tall slot: at least, and enough to show the link to the card below. */
const TALL_SLOT_GAP_EM = { least: 0.3, link: 2.2 };

/** Finds room for a second line: below a card if possible, and otherwise above it. `wanted` are the nodes with values. */
export function withTallSlots(layout: NetworkLayout, area: Box, wanted: readonly NodeId[]): NetworkLayout {
  const { card, slots, panels, lanes = [] } = layout;
  if (card?.lines !== 1) return layout;

  const height = cardHeight(2, card.fontPx);
  const gap = TALL_SLOT_GAP_EM.least * card.fontPx;
  const strips = [...panels.map(({ heading }) => heading), ...lanes].map((box) => insetBox(box, 1, gap));
  const tallSlots = new Map<NodeId, Box>();
  const lowestFirst = [...slots].sort(
    ([a, { y }], [b, other]) => Number(wanted.includes(b)) - Number(wanted.includes(a)) || other.y - y,
  );

  for (const [node, slot] of lowestFirst.filter(([each]) => layout.withCards.has(each))) {
    const bounds = panels.find(({ group }) => group.nodes.includes(node))?.box ?? area;
    const others = [...new Map([...slots, ...tallSlots]).values(), ...strips];
    const column = others.filter((box) => box !== slot && boxesOverlap(box, { ...slot, y: box.y }));
    const above = column.filter(({ y }) => y < slot.y).map((box) => box.y + box.height);
    const below = column.filter(({ y }) => y > slot.y).map(({ y }) => y);

    const highest = Math.min(slot.y, Math.max(area.y - 2 * gap, bounds.y, ...above) + gap);
    const lowest = Math.min(slot.y, Math.min(bounds.y + bounds.height, ...below) - gap - height);
    const nextCard = Math.min(...column.filter((box) => box.y > slot.y && !strips.includes(box)).map(({ y }) => y));
    const y = Math.max(nextCard - TALL_SLOT_GAP_EM.link * card.fontPx - height, slot.y + slot.height - height);
    if (highest <= lowest) tallSlots.set(node, { ...slot, y: clamp(y, highest, lowest), height });
  }
  return { ...layout, tallSlots };
}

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
  readonly lane: keyof typeof LANE_COSTS;
  /** In the units of a card size's cost. */
  readonly cost: number;
}

/** Panels are best above each other. Two nodes stay side by side. */
function variantsFor({ nodes, hasLanes }: NetworkRequest, groupCount: number): readonly Variant[] {
  const [best, other] = nodes.length === 2 ? (['x', 'y'] as const) : (['y', 'x'] as const);
  const along = (axis: 'x' | 'y', cost: number) => [
    { axis, mayUseRows: false, cost },
    { axis, mayUseRows: true, cost: cost + (groupCount === 0 ? 0.79 : 0.25) },
  ];

  const variants = [...along(best, 0), ...(groupCount === 0 ? [] : along(other, 0.4))];
  // Tiles must not move to make way for another lane when other nodes get the cards.
  const hasTiles = nodes.length > MAX_NODES_WITH_LINKS;
  const isOnlyTop = nodes.length === 2 || (hasTiles && groupCount === 0);
  const edges = isOnlyTop ? (['top', 'none'] as const) : (['left', 'top', 'none'] as const);
  return (hasLanes ? edges : (['none'] as const)).flatMap((lane) =>
    variants.map((variant) => ({ ...variant, lane, cost: variant.cost + LANE_COSTS[lane] })),
  );
}

/** Returns the room that a lane takes at the left and at the top. */
function laneSize({ area, fontPx }: NetworkRequest, { lane, card, tile }: Attempt) {
  // Tiles stay in place whatever the size of the cards among them.
  const em = pillFontPx(tile === undefined ? (card?.fontPx ?? fontPx) : fontPx);
  const leftEm = area.width >= LANE_EM.roomyArea * pillFontPx(fontPx) ? LANE_EM.roomyLeft : LANE_EM.left;
  const topEm = area.height < LOW_AREA_EM * fontPx ? LANE_EM.lowTop : LANE_EM.top;
  return { left: lane === 'left' ? leftEm * em : 0, top: lane === 'top' ? topEm * em : 0 };
}

function splitOffLane(area: Box, { left, top }: ReturnType<typeof laneSize>) {
  const content = { x: area.x + left, y: area.y + top, width: area.width - left, height: area.height - top };
  const lane: Lane = left > 0 ? { ...area, width: left, edge: 'left' } : { ...area, height: top, edge: 'top' };
  return { content, lanes: left + top > 0 ? [lane] : [] };
}

function paddingOf({ area, fontPx }: NetworkRequest): number {
  const isTight = Math.min(area.width, area.height) < TIGHT_AREA_EM * fontPx;
  return (isTight ? PANEL_EM.tightPadding : PANEL_EM.padding) * fontPx;
}

type Option = Variant & Pick<NetworkLayout, 'card'>;

interface Attempt extends Option, Pick<NetworkLayout, 'tile' | 'withCards'> {
  readonly homes: ReadonlyMap<NodeId, Point>;
}

function arrange(request: NetworkRequest, attempt: Attempt): NetworkLayout | undefined {
  const { area, nodes, groups } = request;
  const { card, tile, withCards } = attempt;
  if (groups.length === 0) {
    const padding = attempt.lane === 'left' ? paddingOf(request) : 0;
    const { content, lanes } = splitOffLane(insetBox(area, padding, padding), laneSize(request, attempt));
    const slots = placeUngrouped(nodes, content, attempt);
    return slots && { slots: new Map(slots), withCards, card, tile, lanes, panels: [], axis: 'y' };
  }

  const panels = divide(request, attempt);
  const placed = panels?.map(({ group, content }) => placeGroup(group.nodes, content, attempt));
  if (panels === undefined || placed === undefined || placed.includes(undefined)) return undefined;

  const slots = new Map(placed.flatMap((each) => each ?? []));
  return { slots, withCards, card, tile, panels, lanes: panels.flatMap(({ lanes }) => lanes), axis: attempt.axis };
}

/** Gives each group the room that it needs and a share of the rest. */
function divide(request: NetworkRequest, attempt: Attempt) {
  const { area, groups, fontPx, isCompact, isPartition, headroom = 0 } = request;
  const { axis, card, tile, mayUseRows } = attempt;
  const lane = laneSize(request, attempt);
  const gap = PANEL_EM.gap * fontPx;
  const padding = paddingOf(request);
  const heading = isCompact ? 0 : PANEL_EM.heading * fontPx;
  const strip = Math.max(heading, padding);
  const frame = { width: 2 * padding + lane.left, height: strip + padding + lane.top };

  const room = (axis === 'y' ? area.height : area.width) - gap * (groups.length - 1);
  // Side by side in a low area, each panel needs only the width of its columns of cards.
  const isLow = area.height < LOW_AREA_EM * fontPx;
  const widthOf = ({ length }: readonly NodeId[]) => {
    if (!isLow || !mayUseRows || card === undefined || tile !== undefined) return area.width / (groups.length + 1);

    const rows = Math.floor((area.height - frame.height + card.gap.height) / (card.height + card.gap.height));
    return Math.ceil(length / Math.max(0, rows)) * (card.width + card.gap.width) - card.gap.width + frame.width;
  };
  const needs = groups.map(({ nodes }) =>
    axis === 'y' ? frame.height + heightOfGroup(nodes, area.width - frame.width, attempt) : widthOf(nodes),
  );
  const spare = needs.reduce((left, need) => left - need, room);
  if (!(spare >= 0)) return undefined;

  // Three or more nodes need room to stand out of line.
  const weightOf = ({ nodes }: NodeGroup) => (nodes.length > 2 ? 2 : 1);
  const weights = groups.reduce((sum, group) => sum + weightOf(group), 0);
  let start = area[axis];
  return groups.map((group, i) => {
    const extent = (needs[i] ?? 0) + (spare * weightOf(group)) / weights;
    const box = axis === 'y' ? { ...area, y: start, height: extent } : { ...area, x: start, width: extent };
    start += extent + gap;

    const isAtTop = axis === 'x' || i === 0;
    const hasFooter = isPartition && isAtTop;
    // A side with room to spare keeps its nodes away from the line, where messages are lost.
    const slack = (extent - (needs[i] ?? 0)) * LINE_CLEARANCE_SHARE;
    const clearance = isPartition && !isAtTop && group.nodes.length > 2 ? slack : 0;
    const y = box.y + (hasFooter ? Math.max(0, padding - headroom) : strip + clearance);
    const inner = { ...insetBox(box, padding, 0), y, height: box.height - strip - padding - clearance };
    return {
      group,
      box: hasFooter ? { ...box, y: box.y - headroom, height: box.height + headroom } : box,
      heading: { ...inner, y: hasFooter ? box.y + box.height - strip : box.y, height: heading },
      ...splitOffLane(inner, lane),
    };
  });
}

function heightOfGroup(nodes: readonly NodeId[], width: number, { card, tile, withCards }: Attempt): number {
  const cardCount = nodes.filter((node) => withCards.has(node)).length;
  const cards = card === undefined ? 0 : rowsHeight(cardCount, width, card);
  if (tile === undefined) return cards;

  return rowsHeight(nodes.length, width, tile) + (cards > 0 ? cards + 2 * tile.gap.height : 0);
}

type Slots = readonly (readonly [NodeId, Box])[];

function slotsAt(nodes: readonly NodeId[], centres: readonly Point[] | undefined, size: CardSize): Slots | undefined {
  return centres?.flatMap((centre, i) => {
    const node = nodes[i];
    return node === undefined ? [] : [[node, boxAround(centre, size.width, size.height)] as const];
  });
}

/** The corners of a rectangle inside an oval of tiles keep this share of the area's size from its edges. */
const OVAL_CORNER = 0.07;

/** Tiles stand on an oval around the cards if they can. */
function placeUngrouped(nodes: readonly NodeId[], area: Box, attempt: Attempt): Slots | undefined {
  const { card, tile, withCards, mayUseRows } = attempt;
  if (tile === undefined) {
    if (card === undefined) return undefined;
    const rows = mayUseRows ? inRows(nodes.length, area, card, 3 * card.fontPx) : undefined;
    return slotsAt(nodes, onOval(nodes.length, area, card) ?? rows, card);
  }

  const tiles = slotsAt(nodes, onOval(nodes.length, area, tile), tile);
  if (tiles === undefined) return placeGroup(nodes, area, attempt);
  if (card === undefined) return tiles;

  const inside = insetBox(area, tile.width + OVAL_CORNER * area.width, tile.height + OVAL_CORNER * area.height);
  const featured = nodes.filter((node) => withCards.has(node));
  const cards = placeGroup(featured, inside, { ...attempt, tile: undefined });
  const isCovered = ([, box]: Slots[number]) => cards?.some(([, other]) => boxesOverlap(box, other));
  return cards === undefined || tiles.some(isCovered) ? undefined : [...tiles, ...cards];
}

/** Tiles fill rows below the cards. A node with a card leaves its tile's place empty, so that the others do not move. */
function placeGroup(nodes: readonly NodeId[], area: Box, attempt: Attempt): Slots | undefined {
  const { card, tile, withCards, homes, mayUseRows } = attempt;
  const place = (members: readonly NodeId[], within: Box, size: CardSize) => {
    if (members.length === 0) return [];

    const from = members.flatMap((node) => homes.get(node) ?? []);
    const oval = members.length <= MAX_NODES_WITH_LINKS ? onNearestOval(from, within, size) : undefined;
    if (oval !== undefined || !mayUseRows) return slotsAt(members, oval, size);

    // A single row keeps the order from left to right that an oval would have.
    const rows = inRows(members.length, within, size, 2 * size.fontPx);
    const xOf = (node: NodeId) => Math.round(homes.get(node)?.x ?? 0);
    const isOneRow = size.lines > 0 && rows?.[0]?.y === rows?.at(-1)?.y;
    return slotsAt(isOneRow ? members.toSorted((a, b) => xOf(a) - xOf(b)) : members, rows, size);
  };

  if (tile === undefined) return card && place(nodes, area, card);
  if (card === undefined) return place(nodes, area, tile);

  const featured = nodes.filter((node) => withCards.has(node));
  const height = featured.length === 0 ? area.height : rowsHeight(nodes.length, area.width, tile);
  if (height > area.height) return undefined;

  const below = { ...area, y: area.y + area.height - height, height };
  const tiles = slotsAt(nodes, inRows(nodes.length, below, tile, 0), tile);
  const cards = place(featured, { ...area, height: area.height - height - 2 * tile.gap.height }, card);
  return tiles && cards && [...tiles, ...cards];
}
