// During a join, the members stand in a column and the new node faces them, so that each sender has a long link of its own.
import type { NodeId } from '#base/ids.ts';
import { type Box, boxAround, centreOf } from '../../picture/geometry/label-placement';
import { type CardStyle, cardHeight, cardSizes } from './card-sizes';
import type { NetworkLayout } from './network-layout';

/** The least length of a link, on which a key's chip travels. */
const LINK_EM = 9;
/** A narrower card would cut off a key's name. */
const CARD_EM = 12.5;
const MAX_PITCH = 1.6;

/** Returns undefined if the column does not fit. The new node's card has a line for each member. */
export function layoutJoin(
  nodes: readonly NodeId[],
  joining: NodeId,
  area: Box,
  style: CardStyle,
): NetworkLayout | undefined {
  const members = nodes.filter((node) => node !== joining);
  const card = cardSizes(style, CARD_EM * style.fontPx)
    .slice(0, -1)
    .map(({ size }) => size)
    .find(
      ({ lines, width, height, fontPx, gap }) =>
        lines === 1 &&
        2 * width + LINK_EM * fontPx <= area.width &&
        members.length * (height + gap.height) - gap.height <= area.height,
    );
  if (card === undefined) return undefined;

  const { width, height, fontPx } = card;
  const { y } = centreOf(area);
  const pitch = Math.min(MAX_PITCH * height, (area.height - height) / Math.max(1, members.length - 1));
  const slots = new Map(
    members.map((node, i) => {
      const centre = { x: area.x + width / 2, y: y + (i - (members.length - 1) / 2) * pitch };
      return [node, boxAround(centre, width, height)];
    }),
  );
  slots.set(joining, boxAround({ x: area.x + area.width - width / 2, y }, width, cardHeight(members.length, fontPx)));

  const hub = { node: joining, lines: members.length };
  return { slots, card, tile: undefined, panels: [], axis: 'y', hub };
}

/** A link starts at the right end of a member's card. From its centre, it would seem to leave the neighbouring card. */
export const linkEndsFacing = (hub: NodeId, boxes: ReadonlyMap<NodeId, Box>): ReadonlyMap<NodeId, Box> =>
  new Map(
    [...boxes].map(([node, box]) => {
      const width = node === hub ? box.width : box.height / 2;
      return [node, { ...box, x: box.x + box.width - width, width }];
    }),
  );
