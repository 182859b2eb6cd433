// Divides the stage between the toolbar, the hash ring and the network. The division does not depend on faults or
// requests, so that nothing but the nodes moves when they happen.
import type { Size } from '#laboratory/browser/use-size.ts';
import { type Box, boxAround, distanceToBox, insetBox } from '../../picture/geometry/label-placement';
import { clamp, layoutRing, type RingLayout } from '../../picture/geometry/ring-geometry';
import { type CardStyle, cardHeight, LAPTOP_FONT_PX } from './card-sizes';

export interface StageLayout extends CardStyle {
  /** Its radii are 0 if it is not drawn. */
  readonly ring: RingLayout;
  /** The room of a ring that stands beside or above the network. */
  readonly ringArea?: Box;
  readonly network: Box;
  readonly hasClients: boolean;
  /** Whether the clients can dock beside a ring above the network, so that it needs no strips for them. */
  readonly isBelowRing?: boolean;
  /** The places of a lesson's context cards. */
  readonly clientSlots: readonly Box[];
  /** The areas of the page's notices and of the toolbar. */
  readonly corners: readonly Box[];
}

export interface StageRequest extends Size {
  /** `large`: the ring stands beside the network. `around`: it contains the nodes. */
  readonly ring: 'none' | 'large' | 'around';
  /** Two nodes with wide cards, below their clients. */
  readonly isPair: boolean;
  readonly isCompact: boolean;
  readonly hasClients: boolean;
  /** A join needs a wider network, for the keys that cross it. */
  readonly hasJoin?: boolean;
  /** `heal` is only the buttons that take a fault back. */
  readonly toolbar: 'none' | 'heal' | 'full';
  /** Whether the top left corner may show a violated guarantee, even without a toolbar. */
  readonly hasIndicator?: boolean;
  /** Whether the top left corner names the selected key. */
  readonly hasTitle: boolean;
  /** The page's text size relative to the default. It is above 1 on a projector. */
  readonly textScale: number;
}

const FONT_PX = { least: 13, most: 25, largeType: 20 };
/** The font grows by 1 px for this many px of the stage's mean side. */
const STAGE_PX_PER_FONT_PX = { pair: 37, network: 40, ring: 46 };
/** A stage whose font would have at least this size has a laptop's font. */
const NEARLY_LAPTOP_FONT_PX = { network: 13.5, ring: 15 };
/** In px at the default text size. */
const TOOLBAR = { height: 48, smallHeight: 34, width: 420, titleWidth: 360, noticeWidth: 260, noticeHeight: 42 };
const TOOLBAR_COLUMNS = { none: 0, heal: 42, full: 80 };
const MIN_WIDE = { widthEm: 41, largeRingWidthEm: 54, ratio: 1.2 };
const MIN_LARGE_RING_PX = 130;
/** The most that a large ring takes of the stage's width. */
const LARGE_RING_SHARE = { plain: 0.52, join: 0.43 };
/** In a lower area, five cards would stand in rows, where a link passes behind the card between its ends. */
const MIN_OVAL_PX = 160;
/** With its margins. */
const SHRINK_BUTTON_PX = 42;
/** In a smaller picture, such as on a phone held sideways, the cards fill the bottom row. In px. */
const CRAMPED = { width: 600, height: 280 };
const CLIENT_SLOT = { widthEm: 19.5, lines: 2 };

/** Whether the toolbar's buttons are small. */
export const isNarrowStage = ({ width }: Size, textScale: number): boolean => width < 620 * textScale;

function styleOf({ width, height, textScale, isCompact, isPair, ring }: StageRequest): CardStyle {
  const isLargeType = textScale > 1 && !isCompact;
  const least = isLargeType && width > 500 ? FONT_PX.largeType : FONT_PX.least;
  const subject = ring === 'none' ? 'network' : 'ring';
  const grown = Math.sqrt(width * height) / STAGE_PX_PER_FONT_PX[isPair ? 'pair' : subject];
  const wanted = grown < NEARLY_LAPTOP_FONT_PX[subject] || isPair ? grown : Math.max(grown, LAPTOP_FONT_PX);

  return { fontPx: clamp(wanted, least, FONT_PX.most * textScale), isLargeType, shape: isPair ? 'wide' : 'plain' };
}

export function layoutStage(request: StageRequest): StageLayout {
  const { width, height, textScale, isCompact, isPair, hasTitle, hasClients } = request;
  const style = styleOf(request);
  const { fontPx } = style;
  if (isCompact) return { ...style, ...layoutCompact(request), hasClients: false, clientSlots: [], corners: [] };

  const hasToolbar = request.toolbar !== 'none';
  const bar = (isNarrowStage(request, textScale) ? TOOLBAR.smallHeight : TOOLBAR.height) * textScale;
  const margin = width < 500 || height < 300 ? 5 : 10;
  const belowTitle = hasTitle ? bar : margin;
  const belowNotices = request.hasIndicator ? TOOLBAR.noticeHeight * textScale : 0;
  const top = hasToolbar ? bar + margin / 2 : Math.max(belowTitle, belowNotices);
  const cornerWidth = hasTitle && request.ring === 'none' ? TOOLBAR.titleWidth : TOOLBAR.noticeWidth;
  const notices = { x: 0, y: 0, width: cornerWidth * textScale, height: Math.min(top, bar) };
  const toolbar = { x: width - TOOLBAR.width * textScale, y: 0, width: TOOLBAR.width * textScale, height: bar };
  const corners = [...(request.hasIndicator || hasTitle ? [notices] : []), ...(hasToolbar ? [toolbar] : [])];

  const area = { x: margin, y: top, width: width - 2 * margin, height: height - top - margin };
  const ring = layoutRing(request, undefined, 0);
  const plain = { ...style, hasClients, corners, ring, network: area, clientSlots: [] };
  if (isPair) return { ...plain, ...belowClients(request, area, fontPx) };
  if (request.ring === 'none') return plain;

  // Beside a large ring on a narrow stage, the nodes would form one column and hide the transfers between them.
  const minWidthEm = request.ring === 'large' && !hasClients ? MIN_WIDE.largeRingWidthEm : MIN_WIDE.widthEm;
  const isWide = width >= minWidthEm * fontPx && width >= MIN_WIDE.ratio * height;
  return { ...plain, ...(isWide ? sideBySide(request, area, fontPx, corners) : stacked(request, area, fontPx)) };
}

/** Whether the button that shrinks the ring follows the toolbar, where the figure's column had the one that enlarges it. */
export const shrinksFromToolbar = ({ ring, network, ringArea }: StageLayout): boolean =>
  ringArea !== undefined && ring.centre.y >= network.y && ring.width >= 900;

/** Otherwise that button stands in a corner beside the ring, which no card or client uses. */
export function shrinkButtonBox(stage: StageLayout): Box {
  const { network, ringArea } = stage;
  const { width, height, centre } = stage.ring;
  const size = { width: SHRINK_BUTTON_PX, height: SHRINK_BUTTON_PX };
  if (shrinksFromToolbar(stage)) return { x: width - size.width - 2, y: 9, ...size };
  if (centre.y < network.y) return { x: width - size.width, y: network.y - size.height, ...size };

  const isCramped = ringArea === undefined && width < CRAMPED.width && height < CRAMPED.height;
  return { x: 0, y: isCramped ? 0 : height - size.height, ...size };
}

function layoutCompact(request: StageRequest) {
  const { width, height, toolbar, textScale, ring } = request;
  const gutter = TOOLBAR_COLUMNS[toolbar] * textScale;
  const network = insetBox({ x: gutter, y: 0, width: width - gutter, height }, 6, 6);
  return { network, ring: layoutRing(request, ring === 'none' ? undefined : network, 0) };
}

/** The ring is left of the network, or has the nodes inside it. */
function sideBySide(request: StageRequest, area: Box, fontPx: number, corners: readonly Box[]) {
  const labelsPx = ringLabelsPx(fontPx);

  if (request.ring === 'around') {
    const centre = { x: request.width / 2, y: request.height / 2 };
    const reach = corners.map((box) => distanceToBox(box, centre) + labelsPx / 2);
    const side = Math.min(request.height, 2 * Math.min(...reach));
    const square = boxAround(centre, side, side);
    return { network: square, ring: layoutRing(request, square, labelsPx) };
  }

  const share = request.hasJoin ? LARGE_RING_SHARE.join : LARGE_RING_SHARE.plain;
  const square = { ...area, width: Math.min(area.height + 2 * labelsPx, share * area.width) };
  const taken = square.width + fontPx;
  const network = { ...area, x: area.x + taken, width: area.width - taken };
  return { network, ringArea: square, ring: layoutRing(request, square, labelsPx) };
}

/** The ring is above the network, or has the nodes inside it. */
function stacked(request: StageRequest, area: Box, fontPx: number) {
  const labelsPx = ringLabelsPx(clientFontPx(area, fontPx));
  if (request.ring === 'around') return { network: area, ring: layoutRing(request, area, labelsPx) };

  const row = { ...area, height: largeRingHeight(area) };
  return {
    isBelowRing: true,
    ringArea: row,
    network: { ...area, y: area.y + row.height, height: area.height - row.height },
    ring: layoutRing(request, row, labelsPx),
  };
}

/** The font size at which two clients' cards fit side by side. */
export const clientFontPx = ({ width }: Size, fontPx: number): number => clamp(width / 30, FONT_PX.least, fontPx);

function belowClients({ hasClients }: StageRequest, area: Box, stageFontPx: number) {
  if (!hasClients) return { network: area };

  const fontPx = clientFontPx(area, stageFontPx);
  const height = cardHeight(CLIENT_SLOT.lines, fontPx);
  const width = Math.min((area.width - fontPx / 2) / 2, CLIENT_SLOT.widthEm * fontPx);
  const taken = height + clamp(0.06 * area.height, fontPx, 2 * fontPx);
  return {
    clientSlots: [area.x, area.x + area.width - width].map((x) => ({ x, y: area.y, width, height })),
    network: { ...area, y: area.y + taken, height: area.height - taken },
  };
}

/** Leaves room for an oval of cards below, unless the ring would then be too small to read. */
function largeRingHeight({ width, height }: Size): number {
  const aboveOval = height - MIN_OVAL_PX;
  return Math.min(width, 0.56 * height, aboveOval < MIN_LARGE_RING_PX ? height : aboveOval);
}

/** The margin around the ring for the names of the key and its owners. */
const ringLabelsPx = (fontPx: number): number => 1.3 * fontPx + 6;
