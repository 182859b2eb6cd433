// Marks the tokens on the ring if there are few. If each node has one token, a line joins the node to its token.
import { memo } from 'react';
import { nodeColour } from '../../../format/node-colours';
import { centreOf } from '../geometry/label-placement';
import { angleOf, pointAtAngle, type Token } from '../geometry/ring-geometry';
import type { RingFrame } from '../scene/use-ring-frame';

const MAX_NAMED_TOKENS = 24;

/** Empty if there are too many tokens to label, or under `modulo` placement, which has slots instead. */
export const tokensToLabel = ({ ring: { tokens, slotOf }, isPlacement }: RingFrame): readonly Token[] =>
  isPlacement && slotOf === undefined && tokens.length <= MAX_NAMED_TOKENS ? tokens : [];

export const TokenMarks = memo(function TokenMarks({ frame }: { readonly frame: RingFrame }) {
  const { layout, inside, isAtTokens, indexOf } = frame;
  const { centre, inner, outer } = layout;

  const marks = tokensToLabel(frame).map(({ token, node }) => {
    const mark = pointAtAngle(centre, (inner + outer) / 2, angleOf(token));
    const slot = isAtTokens ? inside?.slots.get(node) : undefined;
    return (
      <g key={token} data-token={node} data-part={`token node:${node}`} stroke={nodeColour(indexOf(node))}>
        {slot && <path d={`M${mark.x} ${mark.y}L${centreOf(slot).x} ${centreOf(slot).y}`} strokeWidth="2.4" />}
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
