// Fits the hash ring into its room, and gives each bead its box and its look.
import type { NodeId } from '#base/ids.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { NODE_LOOKS, type NodeLook, type PlacedLabel } from '../../picture/geometry/label';
import { type Box, boxAround, centreOf } from '../../picture/geometry/label-placement';
import { clamp, type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { estimateWidth, LABEL_FONT_PX } from '../../picture/geometry/text-fit';
import { type Bead, type BeadSpacing, type Beads, magnifyBeads, markTokens, spreadAllBeads } from './beads';
import type { Place, TokenRing, Walk } from './walk';

export interface KnownKey extends Place {
  readonly key: string;
  /** Its short name. Without one, it is only a dot. */
  readonly name: string | undefined;
}

/** What the drawing shows. It has nothing that a lesson hides. */
export interface WalkModel {
  readonly ring: TokenRing;
  /** Undefined without a key. It has no steps while the replicas are secret. */
  readonly walk: Walk | undefined;
  /** The texts that can name the key, longest first. */
  readonly keyNames: readonly string[];
  /** The keys besides the walk's own. The first get their names placed first. */
  readonly otherKeys?: readonly KnownKey[];
  readonly down: readonly NodeId[];
  /** The running nodes that the key's coordinator or fallbacks cannot reach. */
  readonly cutOff?: readonly NodeId[];
  /** Whether the tokens that are not on the walk are left out. */
  readonly hasOnlyWalk?: boolean;
  /** Whether a walk without steps has a short arrow, which shows only its direction. */
  readonly showsDirection?: boolean;
  /** The name of the place at the top, where the hashes wrap around. */
  readonly zero?: string | undefined;
  /** Set if the positions are a problem's givens. Every token, number and key is then drawn, however crowded. */
  readonly numberOf?: (token: bigint) => string;
  /** A word for some nodes, such as "joins". It stands at each of their tokens. */
  readonly states?: ReadonlyMap<string, string> | undefined;
  /** Set only in a picture without versions, because a colour must not mean both. */
  readonly colourOf?: (node: NodeId) => string;
}

export interface WalkRoom {
  /** Everything stays inside it. */
  readonly bounds: Box;
  readonly fontPx: number;
  /** Set if the ring is a part of a larger picture. By default, it fills the bounds. */
  readonly circle?: { readonly centre: Point; readonly radius: number };
  /** Whether the ordinals stand inside the ring, because it has no room or other labels outside. */
  readonly isOutsideTaken?: boolean;
}

export interface RingOfBeads extends Omit<Beads, 'beads'> {
  readonly model: WalkModel;
  readonly room: WalkRoom;
  readonly centre: Point;
  readonly radius: number;
  /** The size of the names. */
  readonly fontPx: number;
  /** How far the beads, or their lens, reach to each side of the ring. */
  readonly halfWidth: number;
  /** Undefined if the lens covers that place. */
  readonly zero: string | undefined;
  readonly keyRadius: number;
  readonly spacing: BeadSpacing;
  readonly beads: readonly (Bead & { readonly label: PlacedLabel })[];
}

const MAX_NAMED_TOKENS = 40;
/** Named beads take at most this share of the ring if a smaller font allows it, so that uneven ranges still show. */
const COMFORTABLE_SHARE = 0.88;
/** Up to this share of the ring, the gaps grow by up to this factor, so that a key's dot stands clear of the beads. */
const AIRY = { share: 0.82, gaps: 1.7 };
/** Beyond the whole ring, the gaps between the beads shrink, which is better than losing their names. */
const CROWDED_SHARE = 1.12;
const MAX_NAME_CHARACTERS = { given: 16, roomy: 8, low: 5 };
/** Many givens with long names shrink to this size, so that none covers another. */
const MIN_GIVEN_FONT_PX = 4;
/** The font is chosen for a lens of this many beads, and not for the key's own, so that every key has the same ring. */
const LENS_BEADS = 17;
/** In units of the font size. */
const EM = { bead: 1.85, padding: 0.5, gap: 0.9, key: 0.42, maxRadius: 18 };
/** The room outside the beads for the lens and the ordinals. A low ring has only `low` above and below. */
const MARGIN = { xEm: 2.4, yEm: 1.1, yPx: 7, lowPx: 4 };
const LOW_RING_PX = 150;
const LENS_PADDING_PX = 3;

export function layOutBeads(model: WalkModel, room: WalkRoom): RingOfBeads {
  const { tokens } = model.ring;
  const hasGivens = model.numberOf !== undefined;
  const leastPx = hasGivens ? MIN_GIVEN_FONT_PX : LABEL_FONT_PX;
  const largestPx = Math.max(leastPx, Math.floor(room.fontPx));
  const sizes = Array.from({ length: largestPx - leastPx + 1 }, (_, i) => sizeRing(model, room, largestPx - i));
  const smallest = sizeRing(model, room, leastPx);
  const shareOf = (count: number, { spacing }: RingSize) => (count * (spacing.bead + spacing.gap)) / TURN;

  const namesAll =
    hasGivens || (tokens.length <= MAX_NAMED_TOKENS && shareOf(tokens.length, smallest) <= CROWDED_SHARE);
  const count = namesAll ? tokens.length : LENS_BEADS;
  const size = sizes.find((each) => shareOf(count, each) <= COMFORTABLE_SHARE) ?? smallest;
  if (!namesAll) return withBoxes(model, room, size, magnifyBeads(tokens, model.walk, size.spacing));

  const { bead, gap } = size.spacing;
  const spacing = { bead, gap: clamp((AIRY.share * TURN) / count - bead, gap, AIRY.gaps * gap) };
  return withBoxes(model, room, { ...size, spacing }, spreadAllBeads(tokens, model.walk, spacing));
}

/** Lays out only the walk, for a picture that draws the ring itself. `marked` beads have no names, and never move. */
export function layOutWalk(model: WalkModel, room: WalkRoom, form: 'marked' | 'magnified'): RingOfBeads {
  const { ring, walk } = model;
  const size = sizeRing(model, room, room.fontPx);
  const placed =
    form === 'marked' ? markTokens(ring.tokens, walk) : magnifyBeads(ring.tokens, walk, size.spacing, false);
  return withBoxes(model, room, size, placed);
}

function withBoxes(model: WalkModel, room: WalkRoom, size: RingSize, placed: Beads): RingOfBeads {
  const beads = placed.beads
    .filter(({ step }) => step !== undefined || !model.hasOnlyWalk)
    .map((bead) => ({ ...bead, label: beadLabel(model, size, bead) }));
  const scale = Math.max(...beads.map((bead) => bead.scale), Number(beads.length === 0));
  const halfWidth = (scale * size.beadHeight) / 2 + (placed.lens ? LENS_PADDING_PX : 0);
  return { ...size, ...placed, model, room, beads, halfWidth, zero: coversZero(placed) ? undefined : model.zero };
}

const coversZero = ({ lens }: Beads): boolean => lens !== undefined && (lens.start < 0 || lens.end > TURN);

type RingSize = ReturnType<typeof sizeRing>;

const beadWidth = (name: string, fontPx: number): number =>
  Math.max(EM.bead * fontPx, estimateWidth(name, fontPx) + EM.padding * fontPx);

function sizeRing({ ring, numberOf }: WalkModel, { bounds, circle, isOutsideTaken }: WalkRoom, fontPx: number) {
  const isLow = bounds.height < LOW_RING_PX;
  const characters = numberOf ? MAX_NAME_CHARACTERS.given : MAX_NAME_CHARACTERS[isLow ? 'low' : 'roomy'];
  const nameOf = (node: NodeId) => truncateMiddle(node, characters);
  const longest = ring.nodes.reduce((most, node) => (node.length >= most.length ? node : most));
  const width = beadWidth(nameOf(longest), fontPx);
  const beadHeight = EM.bead * fontPx;
  const across = (bounds.width - width) / 2 - MARGIN.xEm * fontPx;
  const down =
    (bounds.height - beadHeight) / 2 - (isLow || isOutsideTaken ? MARGIN.lowPx : MARGIN.yEm * fontPx + MARGIN.yPx);
  const radius = Math.max(0.6 * width, circle?.radius ?? Math.min(across, down, EM.maxRadius * fontPx));
  const centre = circle?.centre ?? centreOf(bounds);

  const angleOfChord = (px: number) => 2 * Math.asin(px / 2 / radius);
  const spacing = { bead: angleOfChord(width), gap: angleOfChord(EM.gap * fontPx) };
  return { centre, radius, fontPx, beadHeight, keyRadius: EM.key * fontPx, spacing, nameOf };
}

const LOOKS = {
  passive: { ink: 'var(--ink)', frame: { fill: 'var(--panel)', stroke: 'var(--field-line)' } },
  replica: NODE_LOOKS.acting,
  fallback: { ink: 'var(--warn)', frame: { fill: 'var(--warn-soft)', stroke: 'var(--warn)' } },
  skipped: { ink: 'var(--ink-2)', frame: { fill: 'var(--panel)', stroke: 'var(--field-line)', isDashed: true } },
} as const;

function lookOf({ down, cutOff = [], states, colourOf }: WalkModel, { node, step, more, scale }: Bead): NodeLook {
  if (more !== undefined) return NODE_LOOKS.plain;
  if (down.includes(node)) return NODE_LOOKS.down;
  if (step === undefined) {
    const { ink, frame } = scale < 1 ? NODE_LOOKS.bystander : LOOKS.passive;
    return { ink, frame: { ...frame, stroke: colourOf?.(node) ?? frame.stroke, isDashed: states?.has(node) === true } };
  }
  return cutOff.includes(node) ? NODE_LOOKS.down : LOOKS[step.kind];
}

function beadLabel(
  model: WalkModel,
  { centre, radius, fontPx, beadHeight, nameOf }: RingSize,
  bead: Bead,
): PlacedLabel {
  const { node, angle, scale, step, more } = bead;
  const { ink, frame } = lookOf(model, bead);
  const text = more === undefined ? nameOf(node) : `+${more}`;
  const rank = more === undefined ? step?.rank : undefined;
  const width = scale < 1 ? scale * beadHeight : beadWidth(text, fontPx);

  return {
    lines: scale < 1 ? [] : [{ text, fill: ink, weight: rank === undefined ? 600 : 700 }],
    box: boxAround(pointAtAngle(centre, radius, angle), width, scale * beadHeight),
    fontPx,
    frame: { ...frame, isRound: true },
    ...(step?.kind !== 'skipped' && { part: step === undefined ? 'token' : 'preference-list' }),
    data: {
      ...(more === undefined && { 'data-bead': node }),
      ...(step && { 'data-step': more === undefined ? step.kind : 'more' }),
      ...(rank !== undefined && { 'data-rank': rank }),
    },
  };
}
