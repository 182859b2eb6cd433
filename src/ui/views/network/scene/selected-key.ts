// Where the selected key belongs: its token, its replicas and fallbacks, and their marks on the hash ring.
import type { NodeId } from '../../../../base/ids';
import { truncateMiddle } from '../../../../base/text/truncate';
import { shortKey } from '../../../../trace/text/short-value';
import { nodeColour } from '../../../format/node-colours';
import { colouredLook, NODE_LOOKS } from '../../picture/geometry/label';
import { diagramBounds, labelPlacer } from '../../picture/geometry/label-placement';
import { SMALL_RING_PX } from '../../picture/geometry/ring-geometry';
import { LABEL_FONT_PX } from '../../picture/geometry/text-fit';
import { namesTokenOwners } from '../../picture/geometry/token-positions';
import { ordinal, tokenLabel } from '../../picture/geometry/token-text';
import { placeOfToken, walkOf } from '../../ring/walk/walk';
import { type KeyMarks, layoutKeyMarks, type MarkedStop } from '../layout/key-marks';
import { hasBand, hasNodeColours, hasShrinkButton } from '../layout/ring-mode';
import { shrinkButtonBox } from '../layout/stage-layout';
import type { RingFrame } from './use-ring-frame';

interface WalkStop {
  readonly node: NodeId;
  readonly rank: number;
}

export interface KeyPlacement {
  readonly name: string;
  readonly token: string;
  /** The positions of the key's dot and replica badges. Undefined if the ring is compact or has no band. */
  readonly marks: KeyMarks<MarkedStop & WalkStop> | undefined;
  /** The tokens that the walk passes without stopping. */
  readonly skipped?: readonly bigint[];
  readonly replicas: { readonly home: readonly NodeId[]; readonly fallbacks: readonly NodeId[] };
}

interface KeyState {
  readonly name: string;
  readonly fallbacks: readonly NodeId[];
  readonly isLive: (node: NodeId) => boolean;
  readonly hidesReplicas: boolean;
  readonly isPerDatacenter?: boolean;
  /** Whether the replicas' badges may have their nodes' colours. Default: true. */
  readonly showsOwners?: boolean;
}

const MAX_FALLBACK_BADGES = 3;
const MAX_OWNER_CHARACTERS = 8;
/** A smaller ring has no room for badges inside it. */
const MIN_RADIUS_FOR_BADGES_PX = 120;

const NAME_LENGTHS = [24, 16, 10];

/** Returns ever shorter forms of a key's name, each of which tells it apart from the other `keys`. */
export function keyNames(name: string, keys: () => Iterable<string>): readonly string[] {
  const others = name.length > Math.min(...NAME_LENGTHS) ? [...keys()] : [];
  return [...new Set(NAME_LENGTHS.map((length) => shortKey(name, others, length).text))];
}

/** The font size of the labels around the hash ring. */
export function ringFontPx({ layout: { outer }, scale }: RingFrame): number {
  if (outer > 0 && outer < SMALL_RING_PX) return LABEL_FONT_PX;
  return LABEL_FONT_PX * scale;
}

export function keyPlacement(frame: RingFrame, key: KeyState): KeyPlacement {
  const { ring, copies, layout, mode, stage } = frame;
  const { name, fallbacks } = key;
  const token = ring.tokenOf(name);
  const order = ring.walk(token);
  const farthest = 1 + order.findLastIndex((node) => fallbacks.includes(node));
  const count = key.hidesReplicas ? 0 : Math.max(copies, Math.min(farthest, copies + MAX_FALLBACK_BADGES));
  const placement = {
    name,
    token: tokenText(ring, token),
    replicas: { home: order.slice(0, Math.min(count, copies)), fallbacks },
  };
  if (!hasBand(mode) || frame.isCompact) return { ...placement, marks: undefined };

  const { home } = placement.replicas;
  const standIns = order.slice(copies, count).filter((node) => fallbacks.includes(node));
  const walk = walkOf(ring, placeOfToken(ring, token), {
    replicas: home,
    fallbacks: standIns,
    isPerDatacenter: key.isPerDatacenter,
  });
  const fontPx = ringFontPx(frame);
  // The arrow is outside if cards or a second band fill the ring. Inside a large ring, it clears the ranges that move.
  const arrowGap = -Math.min(24, layout.inner / 4);
  const hasRoomInside = mode === 'placement' && layout.inner >= MIN_RADIUS_FOR_BADGES_PX;
  // Outside the ring, a badge would push its token's name away.
  const badgeGap = hasRoomInside && namesTokenOwners(ring) ? arrowGap - 10 : 0.35 * fontPx;
  const gaps = mode === 'placement' ? { arrowGap, badgeGap } : { arrowGap: 4.5, badgeGap: 11 };
  const button = hasShrinkButton(frame) ? [shrinkButtonBox(stage)] : [];
  const taken = [...stage.clientSlots, ...button, ...(frame.fixed?.slots.values() ?? [stage.network])];
  const place = labelPlacer(diagramBounds(layout), taken, layout);
  const stops = walk.steps.flatMap(({ node, rank, angle }) => (rank === undefined ? [] : { node, rank, angle }));
  const marked = stops.map((stop) => ({ ...stop, ...markOf(frame, key, stop) }));
  const marks = layoutKeyMarks(layout, walk.start, marked, { fontPx, ...gaps }, place);

  const skipped = walk.steps.flatMap((step) => (step.kind === 'skipped' ? step.token : []));
  return { ...placement, skipped, marks };
}

function markOf(
  { ring, mode, copies, indexOf }: RingFrame,
  { isLive, showsOwners = true }: KeyState,
  { node, rank }: WalkStop,
) {
  const isFallback = rank > copies;
  const role = isFallback ? `fallback ${rank - copies}` : `replica ${rank} of ${copies}`;
  const isColoured = hasNodeColours(mode) && showsOwners;
  const look = isColoured
    ? colouredLook(nodeColour(indexOf(node)), isFallback)
    : NODE_LOOKS[isFallback ? 'fallback' : 'acting'];
  // Where the tokens have their owners' names already, the walk gives their order.
  const isNamed = mode === 'tokens' || (mode === 'placement' && namesTokenOwners(ring));

  return {
    ...(isLive(node) ? look : NODE_LOOKS.down),
    text: isNamed ? ordinal(rank) : truncateMiddle(node, MAX_OWNER_CHARACTERS),
    title: `${node}: ${role}${isLive(node) ? '' : ', down'}`,
    data: { 'data-rank': rank },
  };
}

/** Formats the key's token, or its remainder under `modulo` placement. */
const tokenText = (ring: RingFrame['ring'], token: bigint): string =>
  ring.slotOf === undefined
    ? tokenLabel(ring, token)
    : `${ring.tokenRange === undefined ? '' : `${token} `}mod ${ring.tokens.length} = ${ring.slotOf(token)}`;
