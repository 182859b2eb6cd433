// Divides the stage between the toolbar, the clients, the hash ring and the network. The division does not depend on
// faults or requests, so that nothing but the nodes moves when they happen. Only a low stage leaves parts out for them.
import type { Size } from '../../../browser/use-size';
import { type Box, distanceToBox, insetBox } from '../geometry/label-placement';
import { MAGNIFIED_HEIGHT_EM } from '../geometry/magnified-walk';
import { clamp, layoutRing, type RingLayout } from '../geometry/ring-geometry';
import { type CardStyle, cardHeight, LAPTOP_FONT_PX } from './card-sizes';

/** The room for the magnified walk of the selected key. */
export interface Lens {
  /** For the text above the walk. Its height may be 0. */
  readonly heading: Box;
  readonly walk: Box;
  /** Whether the whole ring is drawn below it. Otherwise the walk takes the ring's place. */
  readonly hasRing: boolean;
}

export interface StageLayout extends CardStyle {
  /** Its radii are 0 if it is not drawn. */
  readonly ring: RingLayout;
  readonly lens?: Lens | undefined;
  readonly network: Box;
  readonly clientSlots: readonly Box[];
  readonly clientFontPx: number;
  /** Whether it leaves parts out to make room for the nodes' values. */
  readonly isReduced?: boolean;
  /** Whether the only client's slot has a single line. */
  readonly hasClientLine?: boolean;
  /** The areas of the toolbar and of the guarantees indicator. */
  readonly corners: readonly Box[];
}

export interface StageRequest extends Size {
  /** `beside`: a small ring beside the network. `large`: a large one beside it. `around`: the ring contains the nodes. */
  readonly ring: 'none' | 'beside' | 'large' | 'around';
  /** Two nodes with wide cards, below their clients. */
  readonly isPair: boolean;
  readonly isCompact: boolean;
  /** Regions have the whole stage, and show their clients inside their panels. */
  readonly hasRegions?: boolean;
  readonly hasClients: boolean;
  /** Gives the network the stage, except for one line for a client if there are any. */
  readonly isMinimal?: boolean;
  /** Whether the picture is about the small ring, which a low stage must then keep. */
  readonly needsRing?: boolean;
  /** Whether a key's walk is magnified, if a small ring has room for that. */
  readonly hasWalk?: boolean;
  /** Whether a large ring magnifies the walk too. */
  readonly isStudied?: boolean;
  /** A join needs a wider network, for the keys that cross it. */
  readonly hasJoin?: boolean;
  /** `heal` is only the buttons that take a fault back. */
  readonly toolbar: 'none' | 'heal' | 'full';
  /** Whether the top right corner has the guarantees indicator even without a toolbar. */
  readonly hasIndicator?: boolean;
  /** Whether the top left corner names the selected key. */
  readonly hasTitle: boolean;
  /** The page's text size relative to the default. It is above 1 on a projector. */
  readonly textScale: number;
}

const FONT_PX = { least: 13, most: 25, largeType: 20, client: 20, besideLens: 14 };
/** The font grows by 1 px for this many px of the stage's mean side. */
const STAGE_PX_PER_FONT_PX = 46;
/** A stage with at least this mean side, in px, has a laptop's font. */
const LAPTOP_SIDE_PX = 700;
/** In px at the default text size. */
const TOOLBAR = { height: 48, smallHeight: 34, width: 500, indicatorWidth: 300, indicatorHeight: 42 };
const TOOLBAR_COLUMNS = { none: 0, heal: 42, full: 80 };
const TITLE_EM = 2.2;
const MIN_WIDE = { widthEm: 41, largeRingWidthEm: 56, ratio: 1.2 };
const MIN_SIDE_RING_PX = 170;
/** If the ring between the clients keeps this height, their text is as large as the cards'. */
const ROOMY_SIDE_RING_PX = 220;
const MIN_LARGE_RING_PX = 130;
/** The most that a large ring takes of the stage's width. */
const LARGE_RING_SHARE = { plain: 0.52, join: 0.43 };
/** In a lower area, five cards would stand in rows, where a link passes behind the card between its ends. */
const MIN_OVAL_PX = 160;
/** The first screen's text above the magnified walk has four lines. */
const HEADING_EM = { plain: 2, introduced: 6.2 };
/** The clients' cards shrink to give the ring its `wanted` height, and the text above the walk gives way to it. */
const RING_BELOW_LENS_PX = { least: 64, wanted: 116 };
/** As a share of the walk's width. */
const MAX_RING_BELOW_LENS = 0.75;
const CLIENT_LINES = 2;
const CLIENT_LINE_EM = { width: 32, height: 1.9, gap: 0.4 };

/** Whether the toolbar's buttons are small. */
export const isNarrowStage = ({ width }: Size, textScale: number): boolean => width < 620 * textScale;

export function layoutStage(request: StageRequest): StageLayout {
  const { width, height, textScale, isCompact, isPair, hasTitle } = request;
  const hasToolbar = request.toolbar !== 'none';
  const isLargeType = textScale > 1 && !isCompact;
  const least = isLargeType && width > 500 ? FONT_PX.largeType : FONT_PX.least;
  const side = Math.sqrt(width * height);
  const grown = Math.max(
    (side / STAGE_PX_PER_FONT_PX) * (isPair ? 1.25 : 1),
    side < LAPTOP_SIDE_PX ? 0 : LAPTOP_FONT_PX,
  );
  const fontPx = clamp(grown, least, FONT_PX.most * textScale);
  const style = { fontPx, isLargeType, shape: isPair ? 'wide' : 'plain' } as const;
  if (isCompact) return { ...style, ...layoutCompact(request), clientSlots: [], clientFontPx: fontPx, corners: [] };

  const bar = (isNarrowStage(request, textScale) ? TOOLBAR.smallHeight : TOOLBAR.height) * textScale;
  const margin = width < 500 || request.isMinimal ? 5 : 12;
  const belowTitle = hasTitle ? TITLE_EM * fontPx : margin;
  const belowIndicator = request.hasIndicator ? TOOLBAR.indicatorHeight * textScale : 0;
  const top = hasToolbar ? bar + margin / 2 : Math.max(belowTitle, belowIndicator);
  const corners = hasToolbar
    ? [
        { x: 0, y: 0, width: TOOLBAR.width * textScale, height: bar },
        { x: width - TOOLBAR.indicatorWidth, y: 0, width: TOOLBAR.indicatorWidth, height: bar },
      ]
    : [];

  const area = { x: margin, y: top, width: width - 2 * margin, height: height - top - margin };
  if (request.hasRegions) {
    const ring = layoutRing(request, undefined, 0);
    return { ...style, network: area, ring, clientSlots: [], clientFontPx: fontPx, corners };
  }

  if (request.isMinimal) return { ...style, ...belowClientLine(request, area, fontPx), corners };

  // Beside a large ring on a narrow stage, the nodes would form one column and hide the transfers between them.
  const minWidthEm = request.ring === 'large' && !request.hasClients ? MIN_WIDE.largeRingWidthEm : MIN_WIDE.widthEm;
  const isWide = !isPair && width >= minWidthEm * fontPx && width >= MIN_WIDE.ratio * height;
  const parts = isWide ? sideBySide(request, area, fontPx, corners) : stacked(request, area, fontPx);
  return { ...style, ...parts, corners };
}

function layoutCompact(request: StageRequest) {
  const { width, height, toolbar, textScale, ring } = request;
  const gutter = TOOLBAR_COLUMNS[toolbar] * textScale;
  const network = insetBox({ x: gutter, y: 0, width: width - gutter, height }, 6, 6);
  return { network, ring: layoutRing(request, ring === 'none' ? undefined : network, 0) };
}

function belowClientLine(request: StageRequest, area: Box, fontPx: number) {
  const { hasClients } = request;
  const width = Math.min(area.width, CLIENT_LINE_EM.width * fontPx);
  const line = { x: area.x + (area.width - width) / 2, y: area.y, width, height: CLIENT_LINE_EM.height * fontPx };
  const taken = hasClients ? line.height + CLIENT_LINE_EM.gap * fontPx : 0;

  return {
    clientFontPx: fontPx,
    clientSlots: hasClients ? [line] : [],
    hasClientLine: hasClients,
    network: { ...area, y: area.y + taken, height: area.height - taken },
    ring: layoutRing(request, undefined, 0),
  };
}

/** The ring stands between two clients in a column, and the network has the rest. */
function sideBySide(request: StageRequest, area: Box, fontPx: number, corners: readonly Box[]) {
  const clientFontPx = sideClientFontPx(request, area, fontPx);
  const column = { ...area, width: Math.round(0.3 * area.width) };
  const widthPx = 16 * (request.ring === 'beside' && request.hasWalk ? fontPx : clientFontPx);
  const client = { width: Math.min(column.width, widthPx), height: cardHeight(CLIENT_LINES, clientFontPx) };
  const slotAt = (y: number, x = column.x + (column.width - client.width) / 2) => ({ ...client, x, y });
  const bottom = area.y + area.height - client.height;
  const labelsPx = ringLabelsPx(fontPx);
  const restFrom = (x: number) => ({ ...area, x, width: area.x + area.width - x });

  if (request.ring === 'around') {
    const centre = { x: request.width / 2, y: request.height / 2 };
    const narrow = { width: Math.min(client.width, 14 * clientFontPx) };
    const clientSlots = [area.y, bottom].map((y) => ({ ...slotAt(y, area.x), ...narrow }));
    const reach = [...corners, ...clientSlots].map((box) => distanceToBox(box, centre) + labelsPx / 2);
    const side = Math.min(request.height, 2 * Math.min(...reach));
    const square = { x: centre.x - side / 2, y: centre.y - side / 2, width: side, height: side };
    return { clientFontPx, clientSlots, network: square, ring: layoutRing(request, square, labelsPx) };
  }

  if (request.ring === 'large') {
    const share = request.hasJoin ? LARGE_RING_SHARE.join : LARGE_RING_SHARE.plain;
    const square = { ...area, width: Math.min(area.height + 2 * labelsPx, share * area.width) };
    const rest = restFrom(area.x + square.width + fontPx);
    return { clientFontPx, ...withClientAbove(request, rest, client), ring: layoutRing(request, square, labelsPx) };
  }

  if (request.ring === 'none') {
    const inset = clamp((area.height - 2 * client.height) / 5, 0, 4 * fontPx);
    const tops = area.height > 2 * client.height + 4 ? [area.y + inset, bottom - inset] : [area.y];
    const clientSlots = tops.map((y) => slotAt(y, area.x));
    // The margin is for the outlines of quorums.
    const network = insetBox(
      restFrom(area.x + client.width + 2 * fontPx),
      0.6 * fontPx,
      area.height > 20 * fontPx ? 0.4 * fontPx : 0,
    );
    return { clientFontPx, clientSlots, network, ring: layoutRing(request, undefined, 0) };
  }

  const fitting = area.height - 2 * client.height >= MIN_SIDE_RING_PX * request.textScale ? 2 : 1;
  const count = request.hasClients ? fitting : 0;
  const between = {
    ...column,
    y: area.y + Math.min(1, count) * client.height,
    height: area.height - count * client.height,
  };
  return {
    clientFontPx,
    clientSlots: [area.y, bottom].slice(0, count).map((y) => slotAt(y)),
    network: restFrom(area.x + column.width + 1.5 * fontPx),
    ...withLens(request, between, fontPx, layoutRing(request, insetBox(between, -fontPx / 2, 0), labelsPx)),
  };
}

function sideClientFontPx({ ring, hasWalk, textScale }: StageRequest, area: Box, fontPx: number): number {
  const cardsPx = 2 * cardHeight(CLIENT_LINES, fontPx);
  const usual = area.height - cardsPx >= ROOMY_SIDE_RING_PX ? fontPx : Math.max(FONT_PX.least, 0.92 * fontPx);
  if (ring !== 'beside' || !hasWalk) return usual;

  const freePx = area.height - MAGNIFIED_HEIGHT_EM * fontPx - RING_BELOW_LENS_PX.wanted;
  return Math.min(usual, Math.max(FONT_PX.besideLens * textScale, (fontPx * freePx) / cardsPx));
}

/** Puts the magnified walk above the ring in `area`, or in place of the `whole` ring if both do not fit. */
function withLens(request: StageRequest, area: Box, fontPx: number, whole: RingLayout) {
  const height = MAGNIFIED_HEIGHT_EM * fontPx;
  const wanted = HEADING_EM[request.hasClients ? 'plain' : 'introduced'] * fontPx;
  const rest = area.height - height - wanted;
  if (!request.hasWalk || rest < (request.hasClients ? -wanted : 0)) return { ring: whole };

  const dropsHeading = request.hasClients && rest < RING_BELOW_LENS_PX.wanted;
  const headingHeight = dropsHeading ? 0 : wanted;
  const below = area.height - height - headingHeight;
  const hasRing = below >= RING_BELOW_LENS_PX.least;
  const side = hasRing ? Math.min(below, MAX_RING_BELOW_LENS * area.width) : 0;
  const heading = { ...area, y: area.y + (area.height - headingHeight - height - side) / 2, height: headingHeight };
  const walk = { ...area, y: heading.y + heading.height, height };
  const ring = hasRing ? layoutRing(request, { ...area, y: walk.y + height, height: side }, fontPx / 2) : whole;
  return { ring, lens: { heading, walk, hasRing } };
}

/** The clients and the ring share a row above the network. */
function stacked(request: StageRequest, area: Box, fontPx: number) {
  const { ring, isPair, hasClients } = request;
  const clientFontPx = clamp(area.width / 30, FONT_PX.least, isPair ? fontPx : Math.min(fontPx, FONT_PX.client));
  const height = cardHeight(CLIENT_LINES, clientFontPx);
  const gap = clientFontPx / 2;
  const labelsPx = ringLabelsPx(clientFontPx);
  const restFrom = (y: number) => ({ ...area, y, height: area.y + area.height - y });

  if (ring === 'large' || ring === 'beside') {
    const isLarge = ring === 'large';
    const fitsTwo = !isLarge && 2 * height + gap <= 0.43 * area.height;
    const column = fitsTwo ? 2 * height + gap : height;
    const row = isLarge ? largeRingHeight(area) : clamp(0.3 * area.height, column, 15 * fontPx);
    const network = restFrom(area.y + row + (isLarge ? 0 : gap));

    // With a client on each side of the ring, neither's arrow passes behind the other.
    const flank = { y: area.y + (row - height) / 2, width: 14 * clientFontPx, height };
    const between = insetBox({ ...area, height: row }, flank.width, 0);
    if (!isLarge && between.width >= row) {
      const clientSlots = [area.x, between.x + between.width].map((x) => ({ ...flank, x }));
      return { clientFontPx, clientSlots, network, ring: layoutRing(request, between, labelsPx) };
    }

    const client = {
      x: area.x,
      y: area.y + (row - column) / 2,
      width: hasClients ? Math.min((isLarge ? 0.39 : 0.54) * area.width, 16 * clientFontPx) : 0,
      height,
    };
    const slots = fitsTwo ? [client, { ...client, y: client.y + height + gap }] : [client];
    const clientSlots = hasClients ? slots : [];

    const beside = { x: client.x + client.width, y: area.y, width: area.width - client.width, height: row };
    return { clientFontPx, clientSlots, network, ring: layoutRing(request, beside, labelsPx) };
  }

  const width = Math.min((area.width - gap) / 2, (isPair ? 19.5 : 16) * clientFontPx);
  const inset = isPair ? 0 : (area.width - 2 * width) / 4;
  const lefts = hasClients ? [area.x + inset, area.x + area.width - inset - width] : [];
  const clientSlots = lefts.map((x) => ({ x, y: area.y, width, height }));
  const network = hasClients ? restFrom(area.y + height + clamp(0.06 * area.height, gap, 2 * fontPx)) : area;
  return {
    clientFontPx,
    clientSlots,
    network,
    ring: layoutRing(request, ring === 'none' ? undefined : network, labelsPx),
  };
}

/** Leaves room for an oval of cards below, unless the ring would then be too small to read. */
function largeRingHeight({ width, height }: Size): number {
  const aboveOval = height - MIN_OVAL_PX;
  return Math.min(width, 0.56 * height, aboveOval < MIN_LARGE_RING_PX ? height : aboveOval);
}

/** Gives one client the top of an area, if that leaves the network most of it. */
function withClientAbove({ hasClients }: StageRequest, area: Box, client: Size) {
  if (!hasClients || area.height < 3 * client.height) return { clientSlots: [], network: area };

  const taken = 1.2 * client.height;
  const slot = { ...client, x: area.x + (area.width - client.width) / 2, y: area.y };
  return { clientSlots: [slot], network: { ...area, y: area.y + taken, height: area.height - taken } };
}

/** The margin around the ring for the names of the key and its owners. */
const ringLabelsPx = (fontPx: number): number => 1.3 * fontPx + 6;
