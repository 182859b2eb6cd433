// Draws the selected key on the ring, its clockwise walk, and the names of its replicas and fallbacks.
import type { NodeId } from '../../../../base/ids';
import { arcPath, bandPath } from '../geometry/band-path';
import type { KeyMarks } from '../geometry/key-marks';
import { centreOf } from '../geometry/label-placement';
import { distance, interpolatePoint, pointAtAngle, type RingLayout } from '../geometry/ring-geometry';
import { CENTRED } from '../geometry/text-fit';

interface SelectedKeyProps {
  readonly layout: RingLayout;
  readonly marks: KeyMarks;
  readonly name: string;
  readonly token: string;
  /** The replication factor N. Owners with a rank above N are fallbacks. */
  readonly replicaCount: number;
  /** The walk is painted on a small ring, which is grey. */
  readonly isLarge: boolean;
  readonly isLive: (node: NodeId) => boolean;
}

/** The arrow shows the direction even if the walk is shorter than this many px. */
const MIN_ARROW_PX = 34;

export function SelectedKey({ layout, marks, name, token, replicaCount, isLarge, isLive }: SelectedKeyProps) {
  const { centre, inner, outer } = layout;
  const { dot, angle, badges } = marks;
  const radius = isLarge ? outer + 3.5 : inner - Math.min(15, inner / 5);
  const end = Math.max(badges.at(-1)?.end ?? angle, angle + MIN_ARROW_PX / radius);
  const tip = pointAtAngle({ x: 0, y: 0 }, radius, end);

  return (
    <g data-selected-key="" data-part="key">
      <g transform={`translate(${centre.x} ${centre.y})`}>
        {!isLarge &&
          badges.map((badge) => (
            <path
              key={badge.node}
              d={bandPath(inner, outer, badge)}
              fill={badge.rank > replicaCount ? 'color-mix(in srgb, var(--accent) 40%, var(--stage))' : 'var(--accent)'}
              stroke="var(--stage)"
            />
          ))}
        <g fill="none" stroke="var(--ink-2)" strokeWidth="1.6">
          <path d={arcPath(radius, { start: angle, end })} />
          <path d="M-6 -3.5L0 0L-6 3.5" transform={`translate(${tip.x} ${tip.y}) rotate(${(end * 180) / Math.PI})`} />
        </g>
      </g>
      {badges.map(({ node, rank, text, box, foot }) => {
        const isFallback = rank > replicaCount;
        const role = isFallback ? `fallback ${rank - replicaCount}` : `replica ${rank} of ${replicaCount}`;
        const at = centreOf(box);
        const tick = interpolatePoint(foot, at, Math.max(0, 1 - (0.8 * box.height) / distance(foot, at)));
        return (
          <g key={node} data-rank={rank} data-part="preference-list">
            <title>{`${node}: ${role}${isLive(node) ? '' : ', down'}`}</title>
            <line x1={foot.x} y1={foot.y} x2={tick.x} y2={tick.y} stroke="var(--field-line)" />
            <text
              {...at}
              {...CENTRED}
              fontSize={box.height}
              fontWeight={isFallback ? 500 : 700}
              fill={!isLive(node) ? 'var(--bad)' : isFallback ? 'var(--ink-2)' : 'var(--accent)'}
              textDecoration={isLive(node) ? undefined : 'line-through'}
            >
              {text}
            </text>
          </g>
        );
      })}
      <circle
        cx={dot.x}
        cy={dot.y}
        r={(outer - inner) / 2 + 2}
        fill="var(--ink)"
        stroke="var(--stage)"
        strokeWidth="1.5"
      >
        <title>{`${name} ${token}`}</title>
      </circle>
    </g>
  );
}
