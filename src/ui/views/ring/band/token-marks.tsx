// Marks the tokens on the ring if there are few. If each node has one token, a line joins the node to its token.
import { memo } from 'react';
import { nodeColour } from '../../../format/node-colours';
import { angleOf, pointAtAngle, type Token, TURN } from '../geometry/ring-geometry';
import type { RingFrame } from '../scene/use-ring-scene';

const MAX_NAMED_TOKENS = 24;
const SPOKE_STEPS = 8;

/** Empty if there are too many tokens to label, or under `modulo` placement, which has slots instead. */
export const tokensToLabel = ({ ring: { tokens, slotOf }, hasBand }: RingFrame): readonly Token[] =>
  hasBand && slotOf === undefined && tokens.length <= MAX_NAMED_TOKENS ? tokens : [];

export const TokenMarks = memo(function TokenMarks({ frame }: { readonly frame: RingFrame }) {
  const { layout, angles, isAtTokens, indexOf } = frame;
  const { centre, inner, outer, orbit, nodeRadius } = layout;
  const marks = tokensToLabel(frame).map(({ token, node }) => {
    const angle = angleOf(token);
    const mark = pointAtAngle(centre, (inner + outer) / 2, angle);
    // If a node was moved to make room for a neighbour, its line to the token curves.
    const offset = (((angles.get(node) ?? angle) - angle + 1.5 * TURN) % TURN) - TURN / 2;
    const spoke = Array.from({ length: SPOKE_STEPS + 1 }, (_, i) => i / SPOKE_STEPS).map((along) => {
      const radius = inner + (orbit + nodeRadius - inner) * along;
      const { x, y } = pointAtAngle(centre, radius, angle + (offset * (1 - Math.cos(Math.PI * along))) / 2);
      return `L${x.toFixed(1)} ${y.toFixed(1)}`;
    });
    return (
      <g key={token} data-token={node} data-part={`token node:${node}`} stroke={nodeColour(indexOf(node))}>
        {isAtTokens && <path d={`M${mark.x} ${mark.y}${spoke.join('')}`} fill="none" strokeWidth="2.4" />}
        <circle cx={mark.x} cy={mark.y} r={(outer - inner) / 2} fill="var(--panel)" strokeWidth="3" />
      </g>
    );
  });
  const seam = `M${centre.x} ${centre.y - inner + 8}V${centre.y - outer - 10}`;
  return (
    <>
      {isAtTokens && marks.length > 0 && <path data-part="wrap" d={seam} stroke="var(--ink)" strokeWidth="2" />}
      {marks}
    </>
  );
});
