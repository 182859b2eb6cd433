// Marks that come and go: the line or the card of a drag, the ranges that a ring change moves, and suspicions.
import { nodeColour } from '../../format/node-colours';
import { bandPath } from '../picture/geometry/band-path';
import { pointAtAngle } from '../picture/geometry/ring-geometry';
import { Arrow } from '../picture/picture';
import type { LayerProps } from './cards/use-network';
import type { Stroke } from './controls/stroke';
import type { CardDrag } from './controls/use-network-gestures';
import { JOIN_COLOUR } from './scene/join';
import { sideColours } from './scene/partition-sides';
import type { SuspicionLine } from './scene/suspicion-lines';

/** The line that the user is dragging, above the cards. */
export function GestureStroke({ stroke, loop }: { readonly stroke: Stroke; readonly loop: boolean }) {
  const d = stroke.path.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('');
  return (
    <svg aria-hidden className="pointer-events-none absolute inset-0 z-2 size-full">
      <path
        d={loop ? `${d}Z` : d}
        fill={loop ? 'color-mix(in srgb, var(--accent) 10%, transparent)' : 'none'}
        stroke={loop ? 'var(--accent)' : 'var(--bad)'}
        strokeWidth="2"
        strokeLinecap="round"
        strokeLinejoin="round"
        strokeDasharray={loop ? '6 5' : undefined}
      />
    </svg>
  );
}

/** Follows the pointer while a card is dragged, and says what dropping it would do. The card itself stays. */
export function DraggedCard({ drag: { node, at, to }, width }: { readonly drag: CardDrag; readonly width: number }) {
  return (
    <div className="absolute inset-0 z-3 cursor-grabbing">
      <p
        data-dragged={node}
        className="absolute rounded-xl border-2 border-line-strong bg-panel px-3 py-2 text-base whitespace-nowrap shadow-raised"
        style={{
          left: at.x,
          top: at.y,
          // It shifts with its place, and so never leaves the picture sideways.
          translate: `${(-100 * at.x) / width}% -115%`,
          ...(to && { borderColor: sideColours(to).ink, background: sideColours(to).tint }),
        }}
      >
        {to ? `Move ${node} to ${to.name}` : `Drag ${node} across the line`}
      </p>
    </div>
  );
}

const MIN_THICKNESS = 7;
const GAP = 2;
const BULGE_PX = 3;
const TICK_PX = 12;
const MAX_BOLD_TICKS = 32;

/** Draws the ranges that a ring change moves, in the new owner's colour. They are dashed until streaming completes. */
export function MovingRanges({ frame: { layout, moves, indexOf }, view }: Pick<LayerProps, 'frame' | 'view'>) {
  const rim = layout.inner - GAP;
  const thickness = Math.max(MIN_THICKNESS, layout.outer - layout.inner);
  return (
    <g transform={`translate(${layout.centre.x} ${layout.centre.y})`}>
      {moves.map((move) => {
        const arrived = view.transfers.get(`${move.from} ${move.to}`)?.state === 'complete';
        return (
          <path
            key={`${move.start}`}
            data-moves={`${move.from}>${move.to}`}
            d={bandPath(rim - thickness, rim, move)}
            fill={nodeColour(indexOf(move.to))}
            fillOpacity={arrived ? 1 : 0.6}
            stroke="var(--ink-2)"
            strokeDasharray={arrived ? undefined : '3 2'}
          >
            <title>{`${move.from} → ${move.to}: ${arrived ? 'streamed' : 'moves'}`}</title>
          </path>
        );
      })}
    </g>
  );
}

/** Paints the ranges of which a joining node becomes a replica over the band, and a tick at each of its tokens. */
export function JoinRanges({ frame: { layout, join } }: Pick<LayerProps, 'frame'>) {
  if (join === undefined || join.ranges.length === 0) return null;

  const { centre, inner, outer } = layout;
  const ticks = join.tokens
    .map((angle) => [inner - TICK_PX, outer + BULGE_PX].map((radius) => pointAtAngle(centre, radius, angle)))
    .map((ends) => `M${ends.map(({ x, y }) => `${x} ${y}`).join('L')}`);

  return (
    <g pointerEvents="none">
      <path
        data-joins={join.node}
        transform={`translate(${centre.x} ${centre.y})`}
        d={join.ranges.map((range) => bandPath(inner - BULGE_PX, outer + BULGE_PX, range)).join('')}
        fill={`color-mix(in srgb, ${JOIN_COLOUR} 50%, var(--stage))`}
      />
      <path d={ticks.join('')} stroke={JOIN_COLOUR} strokeWidth={join.tokens.length > MAX_BOLD_TICKS ? 1 : 4} />
    </g>
  );
}

/** Draws an arrow from each observer to the node it suspects or has marked down. Red dashes are for cut links. */
export function NetworkSuspicions({ suspicions }: { readonly suspicions: readonly SuspicionLine[] }) {
  return (
    <g fill="none" strokeLinecap="round" pointerEvents="none">
      {suspicions.map(({ believer, subject, kind, a, b }) => (
        <Arrow
          key={`${believer} ${subject}`}
          data-doubt={`${believer}>${subject}`}
          data-kind={kind}
          points={[a, b]}
          colour="var(--ink-2)"
          strokeWidth={kind === 'down' ? 2.6 : 1.8}
          strokeDasharray="0.1 5"
        />
      ))}
    </g>
  );
}
