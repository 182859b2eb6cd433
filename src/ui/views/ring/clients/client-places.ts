// Puts each client's pill at its own place in a lane, and shows its entry node by an arrow or by a name tag.
import type { Size } from '../../../browser/use-size';
import { textEm } from '../cards/card-text';
import { type Box, boxAround, boxesOverlap, insetBox, isBoxInside, labelPlacer } from '../geometry/label-placement';
import type { Point } from '../geometry/ring-geometry';
import { MIN_FONT_PX } from '../layout/card-sizes';
import type { Lane } from '../layout/network-layout';
import { boxesOnRoute, curveAround, type Route } from './request-curve';

export interface Pill {
  readonly name: string;
  /** Undefined if the nodes leave no room for a lane. */
  readonly lane: Lane | undefined;
  /** The index of its place in the lane. */
  readonly place: number;
  /** Its forms, best first. The last is its name. */
  readonly sizes: readonly Size[];
  /** The entry node's box, if that is to be shown. */
  readonly target: Box | undefined;
  /** Where the entry node's links end. */
  readonly linkEnds: readonly Point[];
  readonly wantsArrow: boolean;
  /** Its arrow and its tag stay inside this area. */
  readonly bounds: Box;
}

export interface Tag {
  readonly box: Box;
  readonly fontPx: number;
}

export interface PillPlace {
  /** Undefined if the lane has no room for it. */
  readonly box: Box | undefined;
  /** The index of its form. */
  readonly size: number;
  readonly route: Route | undefined;
  readonly tag: Tag | undefined;
}

/** The first two clients have the ends of the lane. Each further one halves a gap, so that it moves nobody. */
const PLACES = [0, 1, 0.5, 0.25, 0.75, 0.125, 0.375, 0.625];
const MARGIN_PX = 2;
const TAG_EM = { padding: 0.9, height: 1.35, inset: 0.5, overlap: 0.25, maxText: 7, lowNode: 3.4 };

/** A pill grows towards the middle of its lane. */
function boxInLane(lane: Lane, place: number, { width, height }: Size): Box {
  const share = PLACES[place % PLACES.length] ?? 0;
  return lane.edge === 'left'
    ? { x: lane.x, y: lane.y + share * (lane.height - height), width, height }
    : { x: lane.x + share * (lane.width - width), y: lane.y, width, height };
}

/** `pills` has the latest client first. `solids` includes the nodes. */
export function placePills(pills: readonly Pill[], solids: readonly Box[], fontPx: number): readonly PillPlace[] {
  const forms = chooseForms(pills);
  const taken = [...solids, ...forms.flatMap(({ box }) => box ?? [])];
  const apartFrom = (...own: readonly (Box | undefined)[]) =>
    taken.filter((box) => !own.some((each) => each?.x === box.x && each.y === box.y));

  const routes = pills.map(({ target, linkEnds, wantsArrow, bounds }, i) => {
    const pill = forms[i]?.box;
    const route =
      wantsArrow && pill && target ? curveAround(pill, target, apartFrom(pill, target), bounds, linkEnds) : undefined;
    // Arrows may cross, but must not share an end.
    if (route) taken.push(...boxesOnRoute(route.slice(-2)));
    return route;
  });
  taken.push(...routes.flatMap((route) => boxesOnRoute(route ?? [])));

  return pills.map(({ name, target, bounds }, i) => {
    const route = routes[i];
    const tag = target && !route ? placeTag(name, target, apartFrom(target), bounds, fontPx) : undefined;
    if (tag) taken.push(insetBox(tag.box, -1, 0));
    return { box: forms[i]?.box, size: forms[i]?.size ?? 0, route, tag };
  });
}

/** Each pill takes its best form that leaves the others their names. The latest says what happened even if it cannot. */
function chooseForms(pills: readonly Pill[]) {
  const options = pills.map(({ lane, place, sizes }) =>
    sizes.flatMap((form, size) => {
      const box = lane && boxInLane(lane, place, form);
      return box && isBoxInside(box, insetBox(lane, -MARGIN_PX, -MARGIN_PX)) ? { box, size } : [];
    }),
  );
  const chosen = options.map((forms) => forms.at(-1));
  const isClearOf =
    (others: typeof chosen) =>
    ({ box }: { readonly box: Box }) =>
      !others.some((other) => other && boxesOverlap(insetBox(box, -MARGIN_PX, -MARGIN_PX), other.box));

  for (const [i, forms] of options.entries()) {
    const free = forms.filter(isClearOf(chosen.slice(0, i)));
    const wanted = i === 0 && free.length > 1 ? free.slice(0, -1) : free;
    chosen[i] = wanted.find(isClearOf(chosen.slice(i + 1))) ?? wanted.at(-1);
  }
  return chosen.map((form) => ({ box: form?.box, size: form?.size }));
}

/** A tag sits on the node's top edge if it can, and otherwise on another edge. */
function placeTag(name: string, node: Box, taken: readonly Box[], bounds: Box, pillFontPx: number): Tag | undefined {
  const fontPx = Math.max(MIN_FONT_PX, 0.85 * pillFontPx);
  const width = Math.ceil((Math.min(TAG_EM.maxText, textEm(name)) + TAG_EM.padding) * fontPx);
  const height = Math.ceil(TAG_EM.height * fontPx);
  const inset = TAG_EM.inset * fontPx;
  // A low tile's text begins at its edge.
  const overlap = node.height < TAG_EM.lowNode * fontPx ? 1 : TAG_EM.overlap * fontPx;

  const along = Math.max(0, node.width - width - 2 * inset);
  const lefts = [0, 0.5, 1].map((share) => node.x + (node.width - width - along) / 2 + share * along);
  const boxes = [
    ...[node.y + overlap - height, node.y + node.height - overlap].flatMap((y) =>
      lefts.map((x) => ({ x, y, width, height })),
    ),
    ...[node.x - width / 2 + 1, node.x + node.width + width / 2 - 1].map((x) =>
      boxAround({ x, y: node.y + height }, width, height),
    ),
  ];
  const box = labelPlacer(bounds, taken)(boxes);
  return box && { box, fontPx };
}
