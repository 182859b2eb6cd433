// The layout of a picture of placement: the nodes stand inside the hash ring, each at its only token.
import type { NodeId } from '#base/ids.ts';
import { boxAround } from '../../picture/geometry/label-placement';
import { type Point, pointAtAngle, type RingLayout, TURN } from '../../picture/geometry/ring-geometry';
import { spreadAroundRing } from '../../picture/geometry/token-positions';
import { areApart } from './arrangements';
import { type CardSize, type CardStyle, cardSizes, tileSizes } from './card-sizes';
import type { NetworkLayout } from './network-layout';

/** The room inside the band for the keys' dots, in px. */
const DOTS_PX = 15;
/** All cards together are about this many radii wide. */
const WIDTH_PER_RADIUS = 3.4;
/** The least angles between neighbours to try, as shares of an even spacing. */
const SPACINGS = [0, 0.4, 0.55, 0.7, 0.85, 0.97];

/** Returns undefined if the ring is too small for its nodes. `angles` is where they belong, in clockwise order. */
export function layoutInsideRing(
  ring: RingLayout,
  angles: ReadonlyMap<NodeId, number>,
  style: CardStyle,
  isCompact: boolean,
): NetworkLayout | undefined {
  const nodes = [...angles.keys()];
  const widthPx = (WIDTH_PER_RADIUS * ring.inner) / (nodes.length + 0.5);
  const sizes = isCompact ? tileSizes(nodes, style.fontPx) : cardSizes(style, widthPx).map(({ size }) => size);

  for (const size of sizes)
    for (const spacing of SPACINGS) {
      const spread = spreadAroundRing([...angles.values()], (spacing * TURN) / nodes.length);
      const centres = spread.flatMap((angle) => outermostCentre(ring, angle, size) ?? []);
      if (centres.length < nodes.length || !areApart(centres, size)) continue;

      const slots = new Map(
        nodes.map((node, i) => [node, boxAround(centres[i] ?? ring.centre, size.width, size.height)]),
      );
      const [card, tile] = isCompact ? [undefined, size] : [size, undefined];
      return { slots, card, tile, panels: [], axis: 'y' };
    }
  return undefined;
}

/** Returns the centre of the box at `angle` whose outer corner just clears the band. */
function outermostCentre({ centre, inner }: RingLayout, angle: number, { width, height }: CardSize): Point | undefined {
  const limit = inner - DOTS_PX;
  const along = (Math.abs(Math.sin(angle)) * width + Math.abs(Math.cos(angle)) * height) / 2;
  const radius = Math.sqrt(along ** 2 + limit ** 2 - (width ** 2 + height ** 2) / 4) - along;
  return radius > 0 ? pointAtAngle(centre, radius, angle) : undefined;
}
