// Completes a ring of beads with the words beside them. Ordinals stand outside the ring and notes inside, so that the
// two do not read as one phrase. The start-up scripts do not include this file.
import { truncateMiddle } from '#base/text/truncate.ts';
import { type Label, NODE_LOOKS, type PlacedLabel, placeLabel } from '../../picture/geometry/label';
import {
  around,
  type Band,
  type Box,
  besideBand,
  boxAround,
  insetBox,
  labelPlacer,
  nearestOnEdge,
} from '../../picture/geometry/label-placement';
import { interpolatePoint, type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { LABEL_FONT_PX } from '../../picture/geometry/text-fit';
import { ordinal } from '../../picture/geometry/token-text';
import type { KnownKey, RingOfBeads, WalkModel } from './bead-ring';
import type { Bead } from './beads';

export interface WalkLayout extends RingOfBeads {
  readonly labels: readonly PlacedLabel[];
}

const QUIET = { fill: 'var(--ink-2)', weight: 500, isProse: true };
const KEY_LOOK = { ink: 'var(--panel)', frame: { fill: 'var(--ink)', stroke: 'var(--ink)' } };
const MAX_DATACENTER_CHARACTERS = 8;
/** Distances from the beads, in px. */
const NEAR = [1, 4, 8, 13, 19];
const FAR = [9, 14, 20, 27, 34, 42, 50, 60, 72, 86];
const CORNER_PX = 2;
const inside = (gaps: readonly number[]) => gaps.map((gap) => -gap);

/** Places the labels in the order of their importance. One that has no room is left out, unless it is a given. */
export function withLabels(ring: RingOfBeads, obstacles: readonly Box[] = []): WalkLayout {
  const { model, room, centre, radius, halfWidth, beads, keyAngle } = ring;
  const band = { centre, inner: radius - halfWidth, outer: radius + halfWidth };
  // A round bead leaves the corners of its box free.
  const taken = [...obstacles, ...beads.map(({ label: { box } }) => insetBox(box, CORNER_PX, CORNER_PX))];

  const placeAll = (labels: readonly Label[], reserved: readonly Box[] = []) =>
    labels.flatMap((label) => {
      const place = labelPlacer(room.bounds, [...taken, ...reserved], band);
      const placed = placeLabel(label, place) ?? (model.numberOf && placeLabel(anywhere(label, room.bounds), place));
      if (placed === undefined) return [];

      const { box, subject } = placed;
      taken.push(box);
      if (subject) taken.push(...lineBoxes(subject, nearestOnEdge(box, subject)));
      return placed;
    });

  const numbers = placeAll(beads.flatMap((bead) => numberLabel(band, ring, bead)));
  const ordinals = placeAll(beads.flatMap((bead) => ordinalLabel(band, ring, bead)));
  const keyLine =
    keyAngle === undefined
      ? []
      : lineBoxes(pointAtAngle(centre, band.inner, keyAngle), pointAtAngle(centre, band.inner / 2, keyAngle));
  const notes = placeAll(
    [...beads.filter(isStop), ...beads.filter((bead) => !isStop(bead))].flatMap((bead) =>
      noteLabel(model, band, ring, bead),
    ),
    keyLine,
  );
  const key = placeAll(keyLabel(model, band, ring));
  const placeFirst = (labels: readonly Label[], reserved: readonly Box[] = []) =>
    placeAll(
      labels.filter((label) => placeLabel(label, labelPlacer(room.bounds, [...taken, ...reserved], band))).slice(0, 1),
      reserved,
    );
  const lens = placeFirst(lensLabels(band, ring));
  const zero = placeFirst(
    zeroLabels(band, ring),
    ordinals.map(({ box }) => insetBox(box, -ring.fontPx, 0)),
  );
  const others = placeAll((model.otherKeys ?? []).flatMap((other) => otherKeyLabel(band, ring, other)));
  return { ...ring, labels: [...numbers, ...ordinals, ...notes, ...key, ...lens, ...zero, ...others] };
}

/** A label without room beside its subject is small, and at the end of a longer line. */
const anywhere = (label: Label, { width }: Box): Label => ({
  ...label,
  fontPx: LABEL_FONT_PX,
  zones: label.subject ? [around(label.subject, width)] : [],
});

const isStop = ({ step }: Bead): boolean => step?.rank !== undefined;

const LINE_BOXES = { count: 12, sizePx: 2 };

/** Covers a line with obstacles. */
const lineBoxes = (from: Point, to: Point): readonly Box[] =>
  Array.from({ length: LINE_BOXES.count }, (_, i) =>
    boxAround(interpolatePoint(from, to, i / LINE_BOXES.count), LINE_BOXES.sizePx, LINE_BOXES.sizePx),
  );

const smallPx = ({ fontPx }: RingOfBeads): number => Math.max(LABEL_FONT_PX, 0.86 * fontPx);

function numberLabel(band: Band, { model, fontPx, radius }: RingOfBeads, { token, node, angle }: Bead): Label[] {
  if (model.numberOf === undefined) return [];

  const forms = [[{ text: model.numberOf(token), weight: 400 }]];
  const zones = [besideBand(band, angle, [...NEAR, ...FAR], [0])];
  const subject = pointAtAngle(band.centre, radius, angle);
  return [{ fontPx: Math.max(LABEL_FONT_PX, fontPx), forms, zones, subject, data: { 'data-number': node } }];
}

/** Stands outside the ring, unless the tokens' numbers or names do. */
function ordinalLabel(band: Band, ring: RingOfBeads, { angle, step, more }: Bead): Label[] {
  if (step?.kind !== 'replica' || step.rank === undefined || more !== undefined) return [];

  const forms = [[{ text: ordinal(step.rank), fill: 'var(--accent)', weight: 700, isProse: true }]];
  const sides = ring.model.numberOf || ring.room.isOutsideTaken ? [inside(NEAR), NEAR] : [NEAR, inside(NEAR)];
  const zones = sides.map((gaps) => besideBand(band, angle, gaps, [0, -0.03, 0.03]));
  return [{ part: 'preference-list', fontPx: smallPx(ring), forms, zones }];
}

/** Says what a bead on the walk is, unless it is a running replica. Returns the alternatives, longest first. */
function notesOf({ ring, down, cutOff = [], states }: WalkModel, { node, step, more, scale }: Bead): readonly string[] {
  const state = states?.get(node);
  if (state !== undefined) return [state];
  // The label that names an unnamed bead's token also says that it is skipped.
  if (step === undefined || (step.kind === 'skipped' && scale < 1)) return [];
  if (more !== undefined) return ['more'];
  if (step.reason === 'again') return []; // it is dimmed, and the figure's note says why
  if (step.reason === 'rack') return ['same rack'];
  if (step.reason === 'datacenter')
    return [`enough in ${truncateMiddle(ring.datacenters.get(node) ?? '', MAX_DATACENTER_CHARACTERS)}`, 'skipped'];
  if (down.includes(node)) return step.kind === 'fallback' ? ['fallback, down', 'down'] : ['down'];
  if (cutOff.includes(node)) return ['cut off'];
  return step.kind === 'replica' ? [] : [step.kind];
}

function noteLabel(model: WalkModel, band: Band, ring: RingOfBeads, bead: Bead): Label[] {
  const { angle, step } = bead;
  const colour = step?.kind === 'fallback' ? 'var(--warn)' : QUIET.fill;
  const isFault =
    step?.reason === undefined &&
    [...model.down, ...(model.cutOff ?? []), ...(model.states?.keys() ?? [])].includes(bead.node);
  const forms = notesOf(model, bead).map((text) => [{ ...QUIET, text, fill: isFault ? NODE_LOOKS.down.ink : colour }]);
  if (forms.length === 0) return [];

  const zones = [
    besideBand(band, angle, inside(FAR.slice(0, 6)), [0, 0.06, -0.06, 0.12, -0.12]),
    besideBand(band, angle, FAR.slice(0, 6), [0]),
  ];
  const subject = pointAtAngle(band.centre, ring.radius, angle);
  return [{ fontPx: smallPx(ring), forms, zones, subject, data: { 'data-note': bead.node } }];
}

function keyLabel({ keyNames }: WalkModel, band: Band, { keyAngle, radius, fontPx }: RingOfBeads): Label[] {
  if (keyAngle === undefined) return [];

  const forms = keyNames.map((text) => [{ text, fill: KEY_LOOK.ink }]);
  const zones = [inside(FAR.filter((gap) => gap < band.inner)), FAR].map((gaps) =>
    besideBand(band, keyAngle, gaps, [0, -0.15, -0.3]),
  );
  const subject = pointAtAngle(band.centre, radius, keyAngle);
  return [{ part: 'key', fontPx, forms, zones, subject, frame: KEY_LOOK.frame }];
}

function otherKeyLabel(band: Band, ring: RingOfBeads, other: KnownKey): Label[] {
  if (other.name === undefined) return [];

  const angle = ring.drawnAngle(other);
  const forms = [[{ text: other.name, fill: 'var(--ink)', weight: ring.model.numberOf ? 700 : 500 }]];
  const zones = [[0], [-0.12, 0.12, -0.25, 0.25]].flatMap((turns) =>
    [inside(FAR), FAR].map((gaps) => besideBand(band, angle, gaps, turns)),
  );
  const subject = pointAtAngle(band.centre, ring.radius, angle);
  return [{ fontPx: smallPx(ring), forms, zones, subject, data: { 'data-key-name': other.key } }];
}

/** Points at the end of the lens, or else at its start. */
function lensLabels(band: Band, ring: RingOfBeads): Label[] {
  if (ring.lens === undefined) return [];

  const { start, end } = ring.lens;
  const inset = ring.spacing.bead / 2;
  const forms = [[{ ...QUIET, text: 'magnified', fill: 'var(--accent)' }]];
  return [inside(NEAR), NEAR].flatMap((gaps) =>
    [end - inset, start + inset].map((angle) => ({
      fontPx: smallPx(ring),
      forms,
      zones: [besideBand(band, angle, gaps)],
      subject: pointAtAngle(band.centre, ring.radius, angle),
    })),
  );
}

/** How near its line comes to the ring, in px. It never crosses the walk. */
const ZERO_GAP_PX = 5;

/** Points at the top of the ring from outside, or else from inside, unless the walk's own labels are there. */
function zeroLabels(band: Band, ring: RingOfBeads): Label[] {
  if (ring.zero === undefined) return [];

  const forms = [[{ ...QUIET, text: ring.zero }]];
  const isWalked = ring.beads.some(({ step, angle }) => step !== undefined && angle > TURN);
  return (isWalked ? [1] : [1, -1]).map((side) => ({
    part: 'wrap',
    fontPx: smallPx(ring),
    forms,
    zones: [
      besideBand(
        band,
        0,
        NEAR.map((gap) => side * gap),
        [0, -0.15, 0.15, -0.3, 0.3],
      ),
    ],
    subject: pointAtAngle(band.centre, ring.radius + side * ZERO_GAP_PX, 0),
  }));
}
