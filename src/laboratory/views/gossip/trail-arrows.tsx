// The arrows that first brought the followed heartbeat to each table, numbered by hop.

import type { HeartbeatTrail } from '#simulator/trace/facts/heartbeat-trail.ts';
import { boxAround, insetBox, labelPlacer } from '../picture/geometry/label-placement';
import { Arrow, inBox, Lines } from '../picture/picture';
import { arrowPath, type GossipLayout, type LinkPath, linkPath, MIN_ARROW_LENGTH } from './network-layout';

const BADGE = 24;
const LOST_WIDTH = 64;
/** A label may cover this much of a card's edge. */
const CARD_PADDING = 5;
/** The shares of its link at which a label may rest, and how far beside the link. */
const RESTS = [0, -24, 24].flatMap((shift) =>
  [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1].map((share) => ({ share, shift })),
);
/** Where the link has its cross. */
const CUT_SHARE = 0.4;

export function TrailArrows({ trail, layout }: { readonly trail: HeartbeatTrail; readonly layout: GossipLayout }) {
  const cards = [...layout.cards.values()].map((box) => insetBox(box, CARD_PADDING, CARD_PADDING));
  const place = labelPlacer({ ...layout, x: 0, y: 0 }, cards);

  const losses = trail.lostTo.flatMap((to) => {
    const path = linkPath(layout, trail.node, to);
    const box = path && place([boxAround(path.at(trail.node < to ? CUT_SHARE : 1 - CUT_SHARE), LOST_WIDTH, BADGE)]);
    return box === undefined ? [] : { to, box };
  });

  const arrows = trail.hops.flatMap((hop) => {
    const path = arrowPath(layout, hop.from, hop.to);
    if (path === undefined) return [];

    const rests = RESTS.filter(({ shift }) => shift !== 0 || path.length >= MIN_ARROW_LENGTH);
    const boxes = rests.map(({ share, shift }) => boxAround(besideLink(path, share, shift), BADGE, BADGE));
    return { ...hop, path, box: place(boxes) ?? boxes[0], isLatest: hop === trail.hops.at(-1) };
  });

  return (
    <div className="pointer-events-none absolute inset-0">
      <Lines size={layout}>
        {arrows.map(({ to, path, isLatest }) => (
          <Arrow
            key={to}
            d={path.d}
            points={[path.at(0.97), path.at(1)]}
            colour="var(--accent)"
            weight={isLatest ? 1.5 : 1.1}
          />
        ))}
      </Lines>
      {losses.map(({ to, box }) => (
        <div
          key={to}
          role="img"
          aria-label={`Message from ${trail.node} to ${to}: lost`}
          style={inBox(box)}
          className="flex items-center justify-center rounded-full border-[0.12em] border-current bg-bad-soft text-xs font-semibold text-bad"
        >
          ✕ lost
        </div>
      ))}
      {arrows.map(({ from, to, count, box }) => (
        <div
          key={to}
          role="img"
          aria-label={`Hop ${count}: from ${from} to ${to}`}
          data-hop={`${from}>${to}`}
          style={box && inBox(box)}
          className="flex items-center justify-center rounded-full bg-accent text-sm font-bold text-accent-ink"
        >
          {count}
        </div>
      ))}
    </div>
  );
}

/** Shifts along an axis, so that the label stays in the gap between two rows or columns of cards. */
function besideLink({ at }: LinkPath, share: number, shift: number) {
  const [start, end, { x, y }] = [at(0), at(1), at(share)];
  return Math.abs(end.y - start.y) > Math.abs(end.x - start.x) ? { x: x + shift, y } : { x, y: y + shift };
}
