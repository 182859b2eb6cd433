// The network's layout, a pure function from nodes to boxes. Nodes stand on an oval, or in one panel for each group.
// It knows neither the key nor the request, so these cannot move a node.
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
  /** All nodes are cards, or all are tiles, so one of these is undefined. */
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
/** In units of the preferred font size. */
const PANEL_EM = { gap: 0.9, heading: 1.5, padding: 0.6, tightPadding: 0.35 };
/** In units of a pill's font size. An area of at least `roomyArea` has a lane for wider pills. */
const LANE_EM = { left: 9.9, roomyLeft: 14, roomyArea: 60, slimLeft: 7.4, top: 6.1, lowTop: 3.75, flatTop: 2.4 };
/** In the units of a card size's cost. Without a lane, a client is only a name tag on its entry node. */
const LANE_COSTS = { left: 0, top: 0.25, slimLeft: 1.5, flatTop: 1.7, none: 4 };
/** An area that is lower or narrower than this many lines of text has tight panels. */
const TIGHT_AREA_EM = 24;
const LINE_CLEARANCE_SHARE = 0.24;
const LOW_AREA_EM = 18;

/** Tries ever smaller cards, and then ever smaller tiles. Always succeeds. */
export function layoutNetwork(given: NetworkRequest): NetworkLayout {
  const request = { ...given, groups: given.groups.length > MAX_PANELS ? [] : given.groups };
  const { area, nodes, groups } = request;
  const homes = homesOf(nodes, area);
  const variants = variantsFor(request, groups.length);
  const withLanes = variants.filter(({ lane }) => lane !== 'none' || !request.hasLanes);
  const tiles = tileSizes(nodes, request.fontPx, !request.isCompact);

  for (const option of [...cardOptions(request, variants), ...tileOptions(tiles, withLanes)]) {
    const layout = arrange(request, { ...option, homes });
    if (layout !== undefined) return layout;
  }

  const tile = tiles.at(-1);
  const slots = new Map([...homes].map(([node, at]) => [node, boxAround(at, tile?.width ?? 0, tile?.height ?? 0)]));
  return { slots, card: undefined, tile, panels: [], axis: 'y' };
}

function cardOptions(request: NetworkRequest, variants: readonly Variant[]): readonly Option[] {
  const { nodes, isCompact, isPartition, hasLanes } = request;
  if (isCompact || nodes.length > MAX_NODES_WITH_LINKS) return [];

  // Many nodes lose their cards before the clients lose their room.
  const maxLaneCost = hasLanes && nodes.length > MAX_NODES_WITH_EQUAL_CARDS ? LANE_COSTS.top : LANE_COSTS.none;
  // A partition must not make the cards grow.
  const usual = isPartition && hasLanes ? layoutNetwork({ ...request, groups: [], isPartition: false }) : undefined;
  if (usual?.tile !== undefined) return [];

  return (request.sizes ?? cardSizes(request))
    .filter(({ size }) => size.width <= (usual?.card ?? size).width)
    .flatMap(({ size, cost }) => variants.map((variant) => ({ ...variant, size, cost: cost + variant.cost })))
    .filter(({ lane }) => LANE_COSTS[lane] <= maxLaneCost)
    .sort((a, b) => a.cost - b.cost);
}

/** Each step to a smaller tile has a cost, and a tile without a name has more than any lane. */
const TILE_COSTS = { step: 0.45, nameless: 5 };

const tileOptions = (tiles: readonly CardSize[], variants: readonly Variant[]): readonly Option[] =>
  tiles
    .flatMap((size, i) => {
      const cost = i * TILE_COSTS.step + (size.fontPx === 0 ? TILE_COSTS.nameless : 0);
      return variants.map((variant) => ({ ...variant, size, cost: cost + variant.cost }));
    })
    .sort((a, b) => a.cost - b.cost);

/** The free space around a tall slot: at least, and enough to show the link to the card below. */
const TALL_SLOT_GAP_EM = { least: 0.3, link: 2.2 };

/** Finds room for a second line: below a card if possible, and otherwise by raising the card. */
export function withTallSlots(layout: NetworkLayout, area: Box): NetworkLayout {
  const { card, slots, panels, lanes = [] } = layout;
  if (card?.lines !== 1) return layout;

  const height = cardHeight(2, card.fontPx);
  const gap = TALL_SLOT_GAP_EM.least * card.fontPx;
  const strips = [...panels.map(({ heading }) => heading), ...lanes].map((box) => insetBox(box, 1, gap));
  const tallSlots = new Map<NodeId, Box>();
  const lowestFirst = [...slots].sort(([, a], [, b]) => b.y - a.y);

  for (const [node, slot] of lowestFirst) {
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
  const edges = [...(nodes.length === 2 ? [] : (['left', 'slimLeft'] as const)), 'top', 'flatTop', 'none'] as const;
  return (hasLanes ? edges : (['none'] as const)).flatMap((lane) =>
    variants.map((variant) => ({ ...variant, lane, cost: variant.cost + LANE_COSTS[lane] })),
  );
}

/** Returns the room that a lane takes at the left and at the top. */
function laneSize({ area, fontPx }: NetworkRequest, { lane, size }: Attempt) {
  const leftEm = area.width >= LANE_EM.roomyArea * pillFontPx(fontPx) ? LANE_EM.roomyLeft : LANE_EM.left;
  const topEm = area.height < LOW_AREA_EM * fontPx ? LANE_EM.lowTop : LANE_EM.top;
  const [left = 0, top = 0] = {
    left: [leftEm, 0],
    slimLeft: [LANE_EM.slimLeft, 0],
    top: [0, topEm],
    flatTop: [0, LANE_EM.flatTop],
    none: [],
  }[lane].map((em) => em * pillFontPx(size.lines > 0 ? size.fontPx : fontPx));
  return { left, top };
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
    const padding = attempt.lane === 'left' ? paddingOf(request) : 0;
    const { content, lanes } = splitOffLane(insetBox(area, padding, padding), laneSize(request, attempt));
    const slots = placeUngrouped(nodes, content, attempt);
    return slots && { slots: new Map(slots), card, tile, lanes, panels: [], axis: 'y' };
  }

  const panels = divide(request, attempt);
  const placed = panels?.map(({ group, content }) => placeGroup(group.nodes, content, attempt));
  if (panels === undefined || placed === undefined || placed.includes(undefined)) return undefined;

  const slots = new Map(placed.flatMap((each) => each ?? []));
  return { slots, card, tile, panels, lanes: panels.flatMap(({ lanes }) => lanes), axis: attempt.axis };
}

/** Gives each group the room that it needs and a share of the rest. */
function divide(request: NetworkRequest, attempt: Attempt) {
  const { area, groups, fontPx, isCompact, isPartition, headroom = 0 } = request;
  const { axis, size, mayUseRows } = attempt;
  const lane = laneSize(request, attempt);
  const gap = PANEL_EM.gap * fontPx;
  const padding = paddingOf(request);
  const heading = isCompact ? 0 : PANEL_EM.heading * fontPx;
  const strip = Math.max(heading, padding);
  const frame = { width: 2 * padding + lane.left, height: strip + padding + lane.top };

  const room = (axis === 'y' ? area.height : area.width) - gap * (groups.length - 1);
  // Side by side in a low area, each panel needs only the width of its columns.
  const isLow = area.height < LOW_AREA_EM * fontPx;
  const widthOf = ({ length }: readonly NodeId[]) => {
    if (!mayUseRows || (!isLow && size.lines > 0)) return area.width / (groups.length + 1);

    const rows = Math.floor((area.height - frame.height + size.gap.height) / (size.height + size.gap.height));
    return Math.ceil(length / Math.max(0, rows)) * (size.width + size.gap.width) - size.gap.width + frame.width;
  };
  // Even beside one small tile, a lane has room for a pill.
  const pillEm = attempt.lane === 'none' ? 0 : pillFontPx(size.lines > 0 ? size.fontPx : fontPx);
  const heightOf = ({ length }: readonly NodeId[]) =>
    Math.max(rowsHeight(length, area.width - frame.width, size), LANE_EM.flatTop * pillEm - lane.top);
  const needs = groups.map(({ nodes }) =>
    axis === 'y' ? frame.height + heightOf(nodes) : Math.max(widthOf(nodes), LANE_EM.slimLeft * pillEm),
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
