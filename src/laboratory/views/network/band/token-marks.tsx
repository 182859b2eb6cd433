// Marks the tokens on the ring if there are few. If each node has one token, a line joins the node to its token.
import { memo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { nodeColour } from '#laboratory/format/node-colours.ts';
import { centreOf } from '../../picture/geometry/label-placement';
import { angleOf, pointAtAngle } from '../../picture/geometry/ring-geometry';
import { tokensToLabel } from '../layout/network-mode';
import type { NetworkFrame } from '../scene/use-network-frame';

interface TokenMarksProps {
  readonly frame: NetworkFrame;
  /** The node whose tokens get a tick, however many there are. */
  readonly marked: NodeId | undefined;
}

/** How far a tick reaches beyond the band, in px. */
const TICK_PX = 5;

export const TokenMarks = memo(function TokenMarks({ frame, marked }: TokenMarksProps) {
  const { layout, mode, fixed, ring, indexOf } = frame;
  const { centre, inner, outer } = layout;

  const marks = tokensToLabel(frame).map(({ token, node }) => {
    const mark = pointAtAngle(centre, (inner + outer) / 2, angleOf(token));
    const slot = fixed?.slots.get(node);
    return (
      <g key={token} data-token={node} data-part={`token node:${node}`} stroke={nodeColour(indexOf(node))}>
        {slot && <path d={`M${mark.x} ${mark.y}L${centreOf(slot).x} ${centreOf(slot).y}`} strokeWidth="2.4" />}
        <circle cx={mark.x} cy={mark.y} r={(outer - inner) / 2} fill="var(--panel)" strokeWidth="3" />
      </g>
    );
  });

  const ticks = (marks.length > 0 || ring.slotOf !== undefined ? [] : ring.tokens)
    .filter(({ node }) => node === marked)
    .map(({ token }) =>
      [inner - TICK_PX, outer + TICK_PX].map((radius) => pointAtAngle(centre, radius, angleOf(token))),
    )
    .map((ends) => `M${ends.map(({ x, y }) => `${x} ${y}`).join('L')}`);

  const seam = `M${centre.x} ${centre.y - inner + 8}V${centre.y - outer - 10}`;
  return (
    <>
      {mode === 'tokens' && marks.length > 0 && <path data-part="wrap" d={seam} stroke="var(--ink)" strokeWidth="2" />}
      {marks}
      {ticks.length > 0 && <path data-tokens-of={marked} d={ticks.join('')} stroke="var(--ink)" strokeWidth="2" />}
    </>
  );
});
