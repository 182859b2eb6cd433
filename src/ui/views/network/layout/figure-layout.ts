// Lays out a hash ring whose tokens and keys are given by their angles.
import { nodeId } from '../../../../base/ids';
import { MIN_FONT_PX } from '../../picture/card-text';
import {
  type Label,
  type Line,
  labelSize,
  type NodeLook,
  type PlacedLabel,
  placeLabel,
} from '../../picture/geometry/label';
import {
  around,
  type Box,
  besideBand,
  boxAround,
  diagramBounds,
  labelPlacer,
} from '../../picture/geometry/label-placement';
import { type Point, pointAtAngle, type RangeArc, type RingLayout, TURN } from '../../picture/geometry/ring-geometry';
import { type KeyMarks, layoutKeyMarks, type MarkedStop } from './key-marks';

/** A text that stands beside a token or a key. */
interface Note extends Line {
  readonly isInside?: boolean;
}

interface Mark {
  readonly name: string;
  readonly angle: number;
  readonly notes: readonly Note[];
}

export interface Figure {
  /** In clockwise order, within one turn. */
  readonly tokens: readonly (Mark & NodeLook & { readonly fontPx: number })[];
  readonly keys: readonly Mark[];
  /** The stops of the first key's walk. */
  readonly walk: readonly MarkedStop[];
}

export interface FigureLayout {
  readonly layout: RingLayout;
  readonly arcs: readonly RangeArc[];
  readonly dots: readonly { readonly name: string; readonly at: Point }[];
  readonly walk: KeyMarks | undefined;
  /** The tokens' names, and the notes that have room. Each has its mark's name in `data-name`. */
  readonly labels: readonly PlacedLabel[];
}

const NOTE_GAPS_EM = [0.5, 0.8, 1.1, 1.5, 2, 2.5, 3, 3.6, 4.2];
const NOTE_TURNS = [0, -0.04, 0.04];
const FAR_TURNS = [-0.1, 0.1, -0.16, 0.16, -0.24, 0.24];

export function layOutFigure(
  { tokens, keys, walk }: Figure,
  layout: RingLayout,
  fontPx: number,
  obstacles: readonly Box[] = [],
): FigureLayout {
  const onBand = (angle: number) => pointAtAngle(layout.centre, (layout.inner + layout.outer) / 2, angle);
  const names = tokens.map(({ name, angle, ink, frame, fontPx }): PlacedLabel => {
    const lines = [{ text: name, fill: ink, weight: 700 }];
    const { width, height } = labelSize(lines, fontPx, true);
    return {
      lines,
      frame,
      fontPx,
      box: boxAround(onBand(angle), Math.max(width, height), height),
      data: { 'data-name': name },
    };
  });
  const place = labelPlacer(diagramBounds(layout), [...obstacles, ...names.map(({ box }) => box)], layout);

  const notesOf = ({ name, angle, notes }: Mark): Label[] =>
    notes.map(({ isInside, ...line }) => {
      const gapsAt = (side: number) => NOTE_GAPS_EM.map((em) => side * em * fontPx);
      const [own, other] = isInside ? [gapsAt(-1), gapsAt(1)] : [gapsAt(1), gapsAt(-1)];
      const zones = [NOTE_TURNS, FAR_TURNS].flatMap((turns) =>
        [own, other].map((gaps) => besideBand(layout, angle, gaps, turns)),
      );
      return { fontPx, forms: [[line]], zones, data: { 'data-name': name } };
    });
  const hasBadges = walk.some(({ text }) => text !== '');
  const style = { fontPx: 0.85 * fontPx, arrowGap: hasBadges ? -1.15 * fontPx : undefined, badgeGap: -1.7 * fontPx };
  const marks = keys[0] && walk.length > 0 ? layoutKeyMarks(layout, keys[0].angle, walk, style, place) : undefined;
  // A note without room beside its mark stands anywhere, smaller and on a line. A key's note always has one.
  const notes = [...tokens, ...keys].flatMap((mark) => {
    const subject = pointAtAngle(layout.centre, layout.outer + 2, mark.angle);
    return notesOf(mark).flatMap(
      (note) =>
        placeLabel(keys.includes(mark) ? { ...note, subject } : note, place) ??
        placeLabel(
          { ...note, subject, fontPx: Math.max(MIN_FONT_PX, 0.7 * fontPx), zones: [around(subject, layout.width)] },
          place,
        ) ??
        [],
    );
  });

  return {
    layout,
    arcs: tokens.map(({ name, angle }, i) => ({
      node: nodeId(name),
      start: (tokens.at(i - 1)?.angle ?? 0) - (i === 0 ? TURN : 0),
      end: angle,
    })),
    dots: keys.map(({ name, angle }) => ({ name, at: onBand(angle) })),
    walk: marks,
    labels: [...notes, ...names],
  };
}
