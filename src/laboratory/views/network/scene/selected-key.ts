// Where the selected key belongs: its token, its replicas and fallbacks, and the walk that finds them.
import type { NodeId } from '#base/ids.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { SMALL_RING_PX } from '../../picture/geometry/ring-geometry';
import { LABEL_FONT_PX } from '../../picture/geometry/text-fit';
import { tokenLabel } from '../../picture/geometry/token-text';
import { placeOfToken, type Walk, walkOf } from '../../ring/walk/walk';
import { hasBand } from '../layout/network-mode';
import type { NetworkFrame } from './use-network-frame';

export interface KeyPlacement {
  readonly name: string;
  readonly token: string;
  /** Undefined if the ring is compact or has no band. It has no steps while the replicas are secret. */
  readonly walk: Walk | undefined;
  /** Whether a walk without steps still shows its direction. */
  readonly showsDirection: boolean;
  /** The nodes on the walk that are down. */
  readonly down: readonly NodeId[];
  readonly replicas: { readonly home: readonly NodeId[]; readonly fallbacks: readonly NodeId[] };
}

interface KeyState {
  readonly name: string;
  readonly fallbacks: readonly NodeId[];
  readonly isLive: (node: NodeId) => boolean;
  readonly hidesReplicas: boolean;
  readonly isPerDatacenter?: boolean;
}

const MAX_FALLBACKS = 3;

const NAME_LENGTHS = [24, 16, 10];

/** Returns ever shorter forms of a key's name, each of which tells it apart from the other `keys`. */
export function keyNames(name: string, keys: () => Iterable<string>): readonly string[] {
  const others = name.length > Math.min(...NAME_LENGTHS) ? [...keys()] : [];
  return [...new Set(NAME_LENGTHS.map((length) => shortKey(name, others, length).text))];
}

/** The font size of the labels around the hash ring. */
export function ringFontPx({ layout: { outer }, scale }: NetworkFrame): number {
  if (outer > 0 && outer < SMALL_RING_PX) return LABEL_FONT_PX;
  return LABEL_FONT_PX * scale;
}

export function keyPlacement(frame: NetworkFrame, key: KeyState): KeyPlacement {
  const { ring, copies, mode } = frame;
  const { name, fallbacks } = key;
  const token = ring.tokenOf(name);
  const order = ring.walk(token);
  const farthest = 1 + order.findLastIndex((node) => fallbacks.includes(node));
  const count = key.hidesReplicas ? 0 : Math.max(copies, Math.min(farthest, copies + MAX_FALLBACKS));
  const placement = {
    name,
    token: tokenText(ring, token),
    replicas: { home: order.slice(0, Math.min(count, copies)), fallbacks },
    showsDirection: true,
    down: order.slice(0, count).filter((node) => !key.isLive(node)),
  };
  if (!hasBand(mode) || frame.isCompact) return { ...placement, walk: undefined };

  const { home } = placement.replicas;
  const standIns = order.slice(copies, count).filter((node) => fallbacks.includes(node));
  const walk = walkOf(ring, placeOfToken(ring, token), {
    replicas: home,
    fallbacks: standIns,
    isPerDatacenter: key.isPerDatacenter,
  });
  return { ...placement, walk };
}

/** Formats the key's token, or its remainder under `modulo` placement. */
const tokenText = (ring: NetworkFrame['ring'], token: bigint): string =>
  ring.slotOf === undefined
    ? tokenLabel(ring, token)
    : `${ring.tokenRange === undefined ? '' : `${token} `}mod ${ring.tokens.length} = ${ring.slotOf(token)}`;
