// Chooses the tokens that are drawn as beads, and their angles. If all tokens fit, each has a place that no key changes.
// Otherwise a lens magnifies the key's walk in place. Either way, the beads keep the order of their tokens.
import { countWhile } from '#base/collections.ts';
import { angleOf, clamp, rangeAt, type Token, TURN } from '../../picture/geometry/ring-geometry';
import { spreadAngles } from '../../picture/geometry/token-positions';
import { angleAfter, type Place, type Walk, type WalkStep } from './walk';

export interface Bead extends Token {
  /** Where it is drawn. On a walk, it is never less than the key's angle. */
  readonly angle: number;
  /** 1 for a bead with a name, and less towards the ends of the lens. */
  readonly scale: number;
  readonly step?: WalkStep | undefined;
  /** Set if it stands for this many replicas and fallbacks that have no room. */
  readonly more?: number;
}

export interface Beads {
  /** In clockwise order. Those of the walk are not split by zero. */
  readonly beads: readonly Bead[];
  readonly keyAngle: number | undefined;
  readonly lens?: { readonly start: number; readonly end: number };
  /** Returns the angle at which a place is drawn. */
  readonly drawnAngle: (place: Place) => number;
  /** Returns the place from which a walk would be drawn at this angle, which is between 0 and 2π. */
  readonly placeAt: (angle: number) => Place;
}

/** Lengths along the ring, as angles. */
export interface BeadSpacing {
  readonly bead: number;
  /** The least room between two beads. It holds the key's dot, or the head of the arrow. */
  readonly gap: number;
}

/** A token ends its range, so a place in the next range is at least this share of it further on. */
const LEAST_SHARE = 0.001;

/** Names every token. Crowded beads move apart, but none passes zero, and the key stays between its two neighbours. */
export function spreadAllBeads(tokens: readonly Token[], walk: Walk | undefined, { bead, gap }: BeadSpacing): Beads {
  const pitch = Math.min(bead + gap, TURN / tokens.length);
  const exact = tokens.map(({ token }) => angleOf(token));
  const angles = spreadAngles(exact, pitch).map((angle, i) =>
    Math.min(Math.max(angle, (i + 0.5) * pitch), TURN - (tokens.length - i - 0.5) * pitch),
  );
  const beads = tokens.map((token, i): Bead => ({ ...token, angle: angles[i] ?? 0, scale: 1 }));

  // Zero divides the first token's range into two gaps. The second follows the last token.
  const gapOf = ({ start, first }: Place) => (first === 0 && start > (exact[0] ?? 0) ? tokens.length : first);
  const endsOf = (next: number) => ({
    from: exact[next - 1] ?? 0,
    to: exact[next] ?? TURN,
    earliest: (angles[next - 1] ?? -pitch / 2) + pitch / 2,
    latest: (angles[next] ?? TURN + pitch / 2) - pitch / 2,
  });
  const drawnAngle = (place: Place) => {
    const { from, to, earliest, latest } = endsOf(gapOf(place));
    return earliest + (latest - earliest) * (to > from ? (place.start - from) / (to - from) : 1);
  };
  const placeAt = (angle: number): Place => {
    const next = countWhile(angles, (each) => each < angle);
    const { from, to, earliest, latest } = endsOf(next);
    if (next === tokens.length && to <= from) return placeAt(0); // the last token is at the very end

    const share = latest > earliest ? clamp((angle - earliest) / (latest - earliest), LEAST_SHARE, 1) : 0.5;
    return { start: from + share * (to - from), first: next % tokens.length };
  };
  if (walk === undefined) return { beads, keyAngle: undefined, drawnAngle, placeAt };

  const next = gapOf(walk);
  const wrapped = beads.slice(0, next).map((each) => ({ ...each, angle: each.angle + TURN }));
  const walked = [...beads.slice(next), ...wrapped].map((each, i) => ({ ...each, step: walk.steps[i] }));
  return { beads: walked, keyAngle: drawnAngle(walk), drawnAngle, placeAt };
}

const MARKER_SCALE = { stop: 0.68, skipped: 0.5 };

/** Marks the walk's tokens where they are, for a ring that is drawn to scale and names its tokens already. */
export function markTokens(tokens: readonly Token[], walk: Walk | undefined): Beads {
  const beads = (walk?.steps ?? []).map((step) => ({
    node: step.node,
    token: step.token,
    angle: step.angle,
    scale: MARKER_SCALE[step.kind === 'skipped' ? 'skipped' : 'stop'],
    step,
  }));
  return withPlaces({ beads, keyAngle: walk?.start }, tokens);
}

/** The scales of the beads on each side of the walk, from the walk outwards. The first that has room is used. */
const FLANKS = [[1, 0.62, 0.42, 0.28], [0.62, 0.42, 0.28], [0.4], []];
/** The share of the ring that the lens may take, with beads beside the walk and without. */
const MAX_LENS = { flanked: 0.62, bare: 0.88 };
/** The gap beside a bead that is not on the walk, relative to the usual one. */
const FLANK_GAP = 0.4;
/** The room, in beads, that is shared out in proportion to the tokens' real distances. */
const UNEVEN_BEADS = 1.2;

type Stop = Pick<Bead, 'more'> & { readonly step: WalkStep };

/** Yields ever shorter forms of a walk. Skipped tokens lose their beads before any replica does. */
function* formsOf(steps: readonly WalkStep[]): Generator<readonly Stop[]> {
  const all = steps.map((step) => ({ step }));
  const stops = all.filter(({ step }) => step.kind !== 'skipped');
  yield all;
  yield all.filter(({ step }, i) => step.kind !== 'skipped' || steps[i - 1]?.kind !== 'skipped');
  yield stops;

  const last = stops.at(-1);
  for (let kept = stops.length - 2; last !== undefined && kept >= 0; kept--)
    yield [...stops.slice(0, kept), { ...last, more: stops.length - kept }];
}

type Lens = Pick<Beads, 'beads' | 'keyAngle' | 'lens'>;

/** Leaves the key at its own angle, and stretches its walk from there. Without room or a walk, there are no beads. */
export function magnifyBeads(
  tokens: readonly Token[],
  walk: Walk | undefined,
  spacing: BeadSpacing,
  hasFlanks = true,
): Beads {
  return withPlaces(fittingLens(tokens, walk, spacing, hasFlanks ? FLANKS : [[]]), tokens);
}

function withPlaces(lens: Lens, tokens: readonly Token[]): Beads {
  const bend = bendingBy(lens);
  return {
    ...lens,
    drawnAngle: ({ start }) => bend(start),
    placeAt: (start) => ({ start, first: rangeAt(tokens, start) }),
  };
}

function fittingLens(
  tokens: readonly Token[],
  walk: Walk | undefined,
  spacing: BeadSpacing,
  flanks: typeof FLANKS,
): Lens {
  const { bead, gap } = spacing;
  if (walk === undefined || walk.steps.length === 0) return { beads: [], keyAngle: walk?.start };

  for (const stops of formsOf(walk.steps))
    for (const flank of flanks) {
      const flankLength = flank.reduce((sum, scale) => sum + scale * bead + FLANK_GAP * gap, 0);
      const length = stops.length * (bead + gap) + 2 * gap + 2 * flankLength;
      const spare = MAX_LENS[flank.length > 0 ? 'flanked' : 'bare'] * TURN - length;
      if (spare >= 0 && walk.steps.length + 2 * flank.length <= tokens.length)
        return lensOver(tokens, walk, { stops, flank, spare }, spacing);
    }
  return { beads: [], keyAngle: walk.start };
}

interface LensForm {
  readonly stops: readonly Stop[];
  readonly flank: readonly number[];
  /** The angle by which the walk may grow. */
  readonly spare: number;
}

function lensOver(tokens: readonly Token[], walk: Walk, form: LensForm, { bead, gap }: BeadSpacing): Lens {
  const { start, first, steps } = walk;
  const { stops, flank, spare } = form;
  const span = (steps.at(-1)?.angle ?? start) - start;
  const stretch = Math.min(spare, Math.max(UNEVEN_BEADS * bead, span - stops.length * (bead + gap)));
  const walked = stops.map(({ step, ...more }, i): Bead => {
    const share = span > 0 ? (step.angle - start) / span : 0;
    const forHead = i === stops.length - 1 ? gap / 2 : 0;
    const angle = start + (i + 1) * (bead + gap) - bead / 2 + share * stretch + forHead;
    return { node: step.node, token: step.token, angle, scale: 1, step, ...more };
  });

  const flankFrom = (index: number, from: number, direction: 1 | -1) => {
    let edge = from;
    const beads = flank.flatMap((scale, i) => {
      const token = tokens.at((index + direction * i) % tokens.length);
      edge += direction * (FLANK_GAP * gap + scale * bead);
      return token === undefined ? [] : { ...token, angle: edge - (direction * scale * bead) / 2, scale };
    });
    return { beads, edge: edge + direction * gap };
  };
  const before = flankFrom(first - 1, start - gap / 2, -1);
  const after = flankFrom(first + steps.length, (walked.at(-1)?.angle ?? start) + bead / 2, 1);

  return {
    beads: [...before.beads.toReversed(), ...walked, ...after.beads],
    keyAngle: start,
    lens: { start: before.edge, end: after.edge },
  };
}

/** The share of the ring outside the lens, on each of its sides, in which tokens give way to it. */
const SQUEEZED = 0.3;

/** Returns a function from a real angle to the drawn one. They differ only in or near the lens. */
function bendingBy({ beads, keyAngle = 0, lens }: Lens): (angle: number) => number {
  if (lens === undefined) return (angle) => angle;

  // Each anchor has its real and its drawn distance from the key.
  const anchorOf = ({ token, angle }: Bead) => ({
    real: angleAfter(keyAngle, token),
    drawn: (angle - keyAngle + TURN) % TURN,
  });
  const ahead = [{ real: 0, drawn: 0 }, ...beads.filter(({ angle }) => angle > keyAngle).map(anchorOf)];
  const behind = [...beads.filter(({ angle }) => angle < keyAngle).map(anchorOf), { real: TURN, drawn: TURN }];
  const [from, to] = [lens.end - keyAngle, lens.start - keyAngle + TURN];
  const [realFrom, realTo] = [ahead.at(-1)?.real ?? 0, behind[0]?.real ?? TURN];
  const unmoved = [SQUEEZED, 1 - SQUEEZED]
    .map((share) => from + share * (to - from))
    .filter((at) => at > realFrom && at < realTo)
    .map((at) => ({ real: at, drawn: at }));
  const anchors = [...ahead, { real: realFrom, drawn: from }, ...unmoved, { real: realTo, drawn: to }, ...behind];

  return (angle) => {
    const real = (angle - keyAngle + TURN) % TURN;
    const next = anchors.findIndex((anchor) => anchor.real > real);
    const [a, b] = [anchors[next - 1], anchors[next]];
    return keyAngle + (a && b ? a.drawn + ((b.drawn - a.drawn) * (real - a.real)) / (b.real - a.real) : real);
  };
}

/** Returns the tokens that have no bead, with the angles at which they are drawn. */
export function ticksBeside(tokens: readonly Token[], { beads, drawnAngle }: Beads) {
  const drawn = new Set(beads.map(({ token }) => token));
  return tokens.flatMap(({ node, token }, first) =>
    drawn.has(token) ? [] : { node, angle: drawnAngle({ start: angleOf(token), first }) },
  );
}
