// The arrows of one operation through the cards of an engine's layout.

import { isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import type { StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import { type Box, boxAround, centreOf, labelPlacer } from '../picture/geometry/label-placement';
import { clamp, interpolatePoint, type Point } from '../picture/geometry/ring-geometry';
import { bottomOf, estimateWidth, FONT, rightOf } from '../picture/picture-layout';
import { CARD, type EngineLayout, filterOf, GAP, hasFilter, type Place, type PlacedCard } from './storage-layout';
import type { StoragePicture } from './storage-picture';

export interface Arrows {
  readonly arrows: readonly (readonly Point[])[];
  /** For each arrow of a read, the number of its steps after which the arrow is drawn. */
  readonly turns?: readonly number[];
  /** The name of the arrows' operation. */
  readonly label: { readonly text: string; readonly box: Box } | undefined;
}

/** An arrow turns this far below a card, in the gap between two rows. */
const TURN_BELOW = 10;
/** An arrow that skips cards passes between the first row and the buttons above the picture. */
const TURN_ABOVE = 13;
/** An arrow into the disk passes between its name and its button. */
const HEADING = { name: 182, shortName: 70, button: 150 } as const;
/** A get or put sets out from here, below the name of the memory. */
const ORIGIN = { x: 22, belowTop: 82 } as const;
const MAX_LABEL_WIDTH = 165;

/** Joins two cards through the gaps between the cards. REQUIRES: `from` is not below or right of `to` in its row. */
function route(layout: EngineLayout, from: PlacedCard, to: PlacedCard): readonly Point[] {
  const { cards, vacancies, isWide, width } = layout;
  const a = from.box;
  const b = to.box;
  const free = clamp(centreOf(b).x, isWide ? HEADING.name : HEADING.shortName, width - HEADING.button);
  const end = { x: clamp(free, b.x + 8, rightOf(b) - 8), y: b.y };

  if (from.row === to.row) {
    const y = a.y + Math.min(a.height, 120) / 2;
    const isNext = b.x - rightOf(a) < GAP.column + 1;
    const above = a.y - TURN_ABOVE;
    const start = rightOf(a) - 4;
    if (isNext)
      return [
        { x: rightOf(a), y },
        { x: b.x, y },
      ];
    return [{ x: start, y: a.y }, { x: start, y: above }, { ...end, y: above }, end];
  }

  const isAbove = end.x > a.x + 4 && end.x < rightOf(a) - 4;
  const start = { x: isAbove ? end.x : centreOf(a).x, y: bottomOf(a) };
  const below = start.y + TURN_BELOW;
  const others = [...cards.filter(({ place }) => place !== 'log' || !isWide), ...vacancies];
  const passed = others.filter(({ box }) => box.y > start.y && bottomOf(box) < b.y);
  if (passed.length === 0) return isAbove ? [start, end] : [start, { ...start, y: below }, { ...end, y: below }, end];

  // A way past the rows between them leads through a gap in those, or else along their right edge.
  const isClear = (x: number) => passed.every(({ box }) => x < box.x - 4 || x > rightOf(box) + 4);
  const gaps = passed.map(({ box }) => rightOf(box) + GAP.column / 2).filter((x) => x < width - HEADING.button);
  const edge = gaps.find(isClear) ?? Math.max(...passed.map(({ box }) => rightOf(box))) + 5;
  if (edge > Math.max(a.x, b.x) && edge < Math.min(rightOf(a), rightOf(b)))
    return [
      { ...start, x: edge },
      { ...end, x: edge },
    ];

  const above = b.y - GAP.row + TURN_BELOW - 2;
  return [start, { ...start, y: below }, { x: edge, y: below }, { x: edge, y: above }, { ...end, y: above }, end];
}

/** In a narrow picture, a request comes from above. */
function entryOf({ isWide }: EngineLayout, { box }: PlacedCard): readonly Point[] {
  const x = rightOf(box) - 2 * CARD.line - 20;
  if (!isWide)
    return [
      { x, y: 4 },
      { x, y: box.y },
    ];

  const y = Math.min(ORIGIN.belowTop, bottomOf(box) - 4);
  return [
    { x: ORIGIN.x, y },
    { x: box.x, y },
  ];
}

export function arrowsOf(
  layout: EngineLayout,
  { read, merge, levels }: StoragePicture,
  headline: StorageHeadline,
): Arrows {
  const cardsAt = (places: readonly (Place | undefined)[]) =>
    places.flatMap((wanted) => layout.cards.filter(({ place }) => place === wanted));
  const chain = (places: readonly (Place | undefined)[]) =>
    cardsAt(places).flatMap((to, i, all) => all.slice(i - 1, i).map((from) => route(layout, from, to)));

  const entering = cardsAt(['memtable']).map((memtable) => entryOf(layout, memtable));
  const named = (text: string, arrows: readonly (readonly Point[])[]) => ({
    arrows,
    label: labelOn(layout, text, arrows[0] ?? []),
  });

  if (merge !== undefined) {
    const [inputs = [], outputs = []] = levels.map(({ tables }) => cardsAt(tables.map(({ table }) => table)));
    const lowest = inputs.filter(({ row }) => row + 1 === outputs[0]?.row);
    const down = ({ box }: PlacedCard) => [0, GAP.row].map((dy) => ({ x: centreOf(box).x, y: bottomOf(box) + dy }));
    return named('', lowest.map(down));
  }

  if (read !== undefined) {
    // A read goes from filter to filter, and down to the disk only where one says “maybe”.
    const arrows: (readonly Point[])[] = [...entering];
    const turns = entering.map(() => 1);
    let last: Place | undefined;
    for (const [i, step] of read.steps.entries()) {
      const { place, outcome } = step;
      const [filter] = typeof place === 'number' && hasFilter(step) ? cardsAt([filterOf(place)]) : [];
      for (const points of chain([last, filter?.place, outcome === 'filtered' ? undefined : place])) {
        arrows.push(points);
        turns.push(i + 1);
      }
      // A table without a filter is off the way too.
      if (filter !== undefined || typeof place !== 'number') last = filter?.place ?? place;
    }
    const keyed = 'name' in headline ? `get “${headline.name}”` : 'get';
    const hasKey = layout.isWide && estimateWidth(keyed, FONT.large) <= MAX_LABEL_WIDTH;
    return { ...named(entering.length === 0 ? '' : hasKey ? keyed : 'get', arrows), turns };
  }

  switch (headline.kind) {
    case 'put': {
      const [origin] = entering[0] ?? [];
      const fork = origin && layout.isWide ? { ...origin, x: HEADING.name - 8 } : undefined;
      const logged = cardsAt(['log']).flatMap(({ box }) => (fork ? [[fork, { ...fork, y: box.y }]] : []));
      return named(isClientTombstone(headline.entry) ? 'delete' : 'put', [...entering, ...logged]);
    }
    case 'replayed':
      return named(
        'replay',
        chain(['memtable', 'log']).map((points) => points.toReversed()),
      );
    case 'flushed':
      return named('flush', chain(['memtable', headline.table]));
    default:
      return named('', []);
  }
}

/** Puts the text beside the longest part of an arrow that has room for it. */
function labelOn(layout: EngineLayout, text: string, points: readonly Point[]): Arrows['label'] {
  const width = estimateWidth(text, FONT.large);
  const height = CARD.line;
  const middles = points.slice(1).map((to, i) => interpolatePoint(points[i] ?? to, to, 0.5));
  const candidates = middles.toReversed().flatMap(({ x, y }, i, { length }) => {
    const isLevel = points[length - 1 - i]?.y === y;
    const shifts = isLevel ? [0, -12, -32].map((dx) => [dx, -height / 2 - 5]) : [[width / 2 + 10, 0]];
    return shifts.map(([dx = 0, dy = 0]) => boxAround({ x: x + dx, y: y + dy }, width, height));
  });

  const taken = [...layout.cards, ...layout.vacancies].map(({ box }) => box);
  for (const [i, to] of points.slice(1).entries()) {
    const from = points[i] ?? to;
    taken.push(boxAround(interpolatePoint(from, to, 0.5), Math.abs(to.x - from.x) + 2, Math.abs(to.y - from.y) + 2));
  }

  const box = text === '' ? undefined : labelPlacer({ ...layout, x: 0, y: 0 }, taken)(candidates);
  return box && { text, box };
}
