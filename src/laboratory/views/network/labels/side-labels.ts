// Places the label of each side of a partition. Its place is chosen for the longest text, so a change of text does not
// move it.
import { cross, extent, range } from 'd3';
import {
  type Box,
  boxAround,
  boxesOverlap,
  centreOf,
  distanceToBox,
  insetBox,
  isBoxInside,
} from '../../picture/geometry/label-placement';
import { isInsidePolygon } from '../../picture/geometry/link-hits';
import { segmentsOf } from '../../picture/geometry/message-paths';
import type { Side } from '../../picture/geometry/node-groups';
import type { Point } from '../../picture/geometry/ring-geometry';
import { LABEL_FONT_PX, textEm } from '../../picture/geometry/text-fit';
import type { NetworkLayout } from '../layout/network-layout';
import type { PartitionShape, SideRegion } from '../layout/partition-layout';
import { clearanceOf, linksAmong } from '../layout/side-outlines';
import { availabilityLabel, type SideSummary } from '../scene/side-summary';

export interface SidePlace {
  readonly side: Side;
  readonly box: Box;
  readonly fontPx: number;
  readonly lines: number;
  /** The text of a band begins at its left edge, clear of the messages that cross the line. */
  readonly isCentred: boolean;
}

export interface SideLabel extends SidePlace {
  /** Either can be empty. */
  readonly name: string;
  /** Its lines. */
  readonly availability: readonly string[];
  /** Whether it is known what the side can do, even if the label has no room to say so. */
  readonly hasSummary: boolean;
  /** Whether the side cannot serve reads or writes. */
  readonly isUnavailable: boolean;
}

interface LabelStyle {
  readonly fontPx: number;
  /** The factor by which the whole picture is scaled. Default: 1. */
  readonly scale?: number;
  /** Whether the labels need room to say what their sides can do. */
  readonly hasAvailability: boolean;
  /** The clients' docks, and the room into which they may soon grow. */
  readonly docks?: readonly { readonly box: Box; readonly reach: Box }[];
}

export const LINE_EM = 1.3;
/** The sizes to try, in em: for words, for marks, for a name and for a letter. Costs are in px of distance. */
const FORMS = [
  { width: 10.6, lines: 2, cost: 0 },
  { width: 14.4, lines: 1, cost: 0 },
  { width: 5.8, lines: 3, cost: 120 },
  { width: 7.4, lines: 2, cost: 330 },
  { width: 4.1, lines: 3, cost: 380 },
  { width: 3.6, lines: 1, cost: 700 },
  { width: 1.2, lines: 1, cost: 1100 },
];
const NAME_FORMS = FORMS.slice(-2);
const FONTS = [
  { share: 1, cost: 0 },
  { share: 0.82, cost: 70 },
  { share: 0.66, cost: 170 },
];
const COSTS = { link: 110, dockReach: 400 };
const MARGIN_PX = { card: 3, line: 7 };
const GRID = { columns: 10, rows: 8 };
const BAND_FONT_SHARE = 0.62;

const leastFontPx = ({ scale = 1 }: LabelStyle): number => LABEL_FONT_PX / Math.min(1, scale);

/** A side without room for even a letter has no place. */
export function placeSideLabels(partition: PartitionShape, slots: NetworkLayout['slots'], style: LabelStyle) {
  return partition.regions.flatMap((region): SidePlace | [] => {
    const { side, heading } = region;
    if (heading === undefined) return bestPlace(region, partition, slots, style) ?? [];

    const fontPx = Math.max(leastFontPx(style), BAND_FONT_SHARE * heading.height);
    return { side, box: heading, fontPx, lines: 1, isCentred: false };
  });
}

function bestPlace(region: SideRegion, partition: PartitionShape, slots: NetworkLayout['slots'], style: LabelStyle) {
  const { side, outline } = region;
  const cards = [...slots.values()];
  const own = side.nodes.flatMap((node) => slots.get(node) ?? []);
  const { docks = [] } = style;
  const solids = [...cards, ...docks.map(({ box }) => box)].map((card) =>
    insetBox(card, -MARGIN_PX.card, -MARGIN_PX.card),
  );
  const borders = partition.lines.flatMap(segmentsOf);
  const links = linksAmong(own);
  const bounds = boundsOf(outline);

  const isFree = (box: Box) =>
    !solids.some((solid) => boxesOverlap(solid, box)) &&
    borders.every((border) => clearanceOf(border, box) >= MARGIN_PX.line) &&
    isBoxInside(box, partition.area) &&
    isInsidePolygon(centreOf(box), outline);
  const distanceCost = (box: Box) => Math.min(...own.map((card) => distanceToBox(card, centreOf(box)))) / 2;
  const coverCost = (box: Box) =>
    COSTS.link * Math.sqrt(links.filter((link) => clearanceOf(link, box) < 0).length) +
    (docks.some(({ reach }) => boxesOverlap(reach, box)) ? COSTS.dockReach : 0);

  const sizes = cross(style.hasAvailability ? FORMS : NAME_FORMS, FONTS, (form, font) => ({
    ...form,
    fontPx: Math.max(leastFontPx(style), font.share * style.fontPx),
    cost: form.cost + font.cost,
  })).sort((a, b) => a.cost - b.cost);

  let best: (SidePlace & { readonly cost: number }) | undefined;
  for (const { width, lines, fontPx, cost: least } of sizes) {
    if (best !== undefined && least >= best.cost) break;
    for (const box of candidates(width * fontPx, lines * LINE_EM * fontPx, own, bounds)) {
      const near = least + distanceCost(box);
      const cost = near < (best?.cost ?? Infinity) && isFree(box) ? near + coverCost(box) : Infinity;
      if (cost < (best?.cost ?? Infinity)) best = { side, box, fontPx, lines, cost, isCentred: true };
    }
  }
  return best;
}

function boundsOf(points: readonly Point[]): Box {
  const [left = 0, right = 0] = extent(points, ({ x }) => x);
  const [top = 0, bottom = 0] = extent(points, ({ y }) => y);
  return { x: left, y: top, width: right - left, height: bottom - top };
}

/** The boxes on a coarse grid, and those that are next to a card or in line with one. */
function candidates(width: number, height: number, cards: readonly Box[], area: Box): readonly Box[] {
  const stops = (axis: 'x' | 'y', size: 'width' | 'height', length: number, count: number) => {
    const away = length / 2 + 2 * MARGIN_PX.card;
    const grid = range(count + 1).map((i) => area[axis] + length / 2 + 1 + ((area[size] - length - 2) * i) / count);
    const near = cards.flatMap((card) => [card[axis] - away, centreOf(card)[axis], card[axis] + card[size] + away]);
    return [...new Set([...near, ...grid].map(Math.round))];
  };
  const [xs, ys] = [stops('x', 'width', width, GRID.columns), stops('y', 'height', height, GRID.rows)];
  return xs.flatMap((x) => ys.map((y) => boxAround({ x, y }, width, height)));
}

const AVAILABILITY_MARKS = { hidden: '?', yes: '✓', no: '✕', maybe: '?' };
/** A text may shrink to this share of its font before a shorter one replaces it. */
const LEAST_FONT_SHARE = 0.72;

/** Returns a text in words and one in marks, each in two halves. */
function availabilityTexts(summary: SideSummary): readonly (readonly string[])[] {
  const { read, write, quorum } = summary;
  const marks = [`read ${AVAILABILITY_MARKS[read]}`, `write ${AVAILABILITY_MARKS[write]}`];
  if (quorum === undefined && read === write && read === 'yes') return [['can read', 'and write'], marks];
  if (quorum === undefined && read === write && read === 'no') return [['cannot read', 'or write'], marks];
  return [[`${availabilityLabel('read', summary)},`, availabilityLabel('write', summary)], marks];
}

/** Returns the fullest label that fits its place. A side's name goes before what the side can do. */
export function fillSideLabel(place: SidePlace, summary: SideSummary | undefined, isNamed: boolean): SideLabel | [] {
  const { side, box, lines } = place;
  const [name, letter] = isNamed ? [side.name, side.shortName] : ['', ''];
  const texts =
    summary === undefined ? [] : availabilityTexts(summary).map((halves) => (lines > 2 ? halves : [halves.join(' ')]));
  const forms = [
    ...texts.flatMap((availability) => [name, ''].map((each) => ({ name: each, availability }))),
    ...(isNamed ? [name, letter] : []).map((each) => ({ name: each, availability: [] })),
  ];

  const fitting = forms
    .map((form) => {
      const parts = lines > 1 ? [form.name, ...form.availability] : [`${form.name} ${form.availability}`.trim()];
      return { ...form, fontPx: Math.min(place.fontPx, box.width / Math.max(...parts.map(textEm))) };
    })
    .find(({ fontPx }) => fontPx >= Math.max(LABEL_FONT_PX, LEAST_FONT_SHARE * place.fontPx) - 0.01);
  const isUnavailable = summary?.read === 'no' || summary?.write === 'no';
  return fitting === undefined ? [] : { ...place, ...fitting, isUnavailable, hasSummary: summary !== undefined };
}
