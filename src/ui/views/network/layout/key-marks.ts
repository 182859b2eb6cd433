// Positions a key's dot, its clockwise walk, and a badge for each token at which the walk stops.

import { type Label, labelSize, type NodeLook, type PlacedLabel, placeLabel } from '../../picture/geometry/label';
import { around, type Band, besideBand, type LabelPlacer, radiusBeside } from '../../picture/geometry/label-placement';
import { type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { spreadAnglesAfter } from '../../picture/geometry/token-positions';

export interface MarkedStop extends NodeLook, Pick<Label, 'title' | 'data'> {
  readonly angle: number;
  /** Empty for no badge. */
  readonly text: string;
  /** The colour of the band between the previous stop and this one. */
  readonly paint?: string | undefined;
}

export interface KeyMarks<Stop extends MarkedStop = MarkedStop> {
  readonly angle: number;
  readonly dot: Point;
  readonly arrow: { readonly radius: number; readonly start: number; readonly end: number } | undefined;
  readonly stops: readonly (Stop & { readonly start: number })[];
  readonly badges: readonly (PlacedLabel & { readonly stop: Stop })[];
}

export interface WalkStyle {
  readonly fontPx: number;
  /** The distances from the band, in px. A negative one is inside it. Without the first, there is no arrow. */
  readonly arrowGap: number | undefined;
  readonly badgeGap: number;
}

/** The arrow shows the direction even if the walk is shorter than this. It leaves the key's place free. */
const ARROW_EM = { least: 3.2, start: 0.7 };
/** The gaps at which a badge stands if it has no room at its own. */
const OTHER_GAPS = [3, -6, -24];

/** `stops` are in clockwise order from `angle`. Badges beyond those that fit around the ring are left out. */
export function layoutKeyMarks<Stop extends MarkedStop>(
  band: Band,
  angle: number,
  stops: readonly Stop[],
  { fontPx, arrowGap, badgeGap }: WalkStyle,
  place: LabelPlacer,
): KeyMarks<Stop> {
  const named = stops.filter(({ text }) => text !== '');
  const diagonals = named.map((stop) => Math.hypot(...Object.values(labelSize([stop], fontPx, true))));
  const badgeRadius = radiusBeside(band, badgeGap + Math.sign(badgeGap) * fontPx);
  const spacing = Math.min(TURN / 4, Math.max(0, ...diagonals) / badgeRadius);
  const angles = spreadAnglesAfter(
    angle - 0.8 * spacing,
    named.map((stop) => stop.angle),
    spacing,
  );

  const badges = named.slice(0, TURN / spacing).flatMap((stop, i) => {
    const { text, ink, frame, title = '', data = {} } = stop;
    const at = angles[i] ?? stop.angle;
    const subject = pointAtAngle(band.centre, badgeGap > 0 ? band.outer : band.inner, stop.angle);
    const zones = [besideBand(band, at, [badgeGap, ...OTHER_GAPS]), around(subject)];
    const look = { part: 'preference-list', fontPx, frame, title, data, subject };
    const badge = placeLabel({ ...look, forms: [[{ text, fill: ink, weight: 700 }]], zones }, place);
    return badge === undefined ? [] : { ...badge, stop };
  });

  const radius = radiusBeside(band, arrowGap ?? 0);
  const end = Math.max(stops.at(-1)?.angle ?? angle, angle + (ARROW_EM.least * fontPx) / radius);
  return {
    angle,
    dot: pointAtAngle(band.centre, (band.inner + band.outer) / 2, angle),
    arrow: arrowGap === undefined ? undefined : { radius, start: angle + (ARROW_EM.start * fontPx) / radius, end },
    stops: stops.map((stop, i) => ({ ...stop, start: stops[i - 1]?.angle ?? angle })),
    badges,
  };
}
