// Draws the selected key's token and the clockwise arc to its numbered replicas. Fallback nodes are dashed.
import type { NodeId } from '../../../../base/ids';
import { nodeColour } from '../../../format/node-colours';
import { BADGE_RADIUS, type KeyMarks } from '../geometry/key-marks';
import type { RingLayout } from '../geometry/ring-geometry';

interface SelectedKeyProps {
  readonly layout: RingLayout;
  readonly marks: KeyMarks;
  readonly name: string;
  readonly token: string;
  /** The replication factor N. Badges with a rank above N mark fallback nodes. */
  readonly replicaCount: number;
  readonly indexOf: (node: NodeId) => number;
  readonly isLive: (node: NodeId) => boolean;
  readonly scale: number;
}

export function SelectedKey({ layout, marks, name, token, replicaCount, indexOf, isLive, scale }: SelectedKeyProps) {
  const { dot, foot } = marks;

  return (
    <g data-selected-key="" data-part="key">
      <path
        transform={`translate(${layout.centre.x} ${layout.centre.y})`}
        d={marks.walk}
        fill="none"
        stroke="var(--ink-2)"
        strokeWidth={1.6 * scale}
      />
      <line x1={foot.x} y1={foot.y} x2={dot.x} y2={dot.y} stroke="var(--ink)" strokeWidth="1.6" />
      <circle cx={dot.x} cy={dot.y} r={5 * scale} fill="var(--ink)">
        <title>{`${name} ${token}`}</title>
      </circle>
      {marks.badges.map((badge) => {
        const fallback = badge.rank > replicaCount;
        const live = isLive(badge.node);
        return (
          <g key={badge.node} data-rank={badge.rank} data-part="preference-list">
            <title>{`${badge.node}: ${fallback ? `fallback ${badge.rank - replicaCount}` : `replica ${badge.rank} of ${replicaCount}`}${live ? '' : ', down'}`}</title>
            <line
              x1={badge.foot.x}
              y1={badge.foot.y}
              x2={badge.at.x}
              y2={badge.at.y}
              stroke="var(--ink-2)"
              strokeWidth="1"
            />
            <circle
              cx={badge.at.x}
              cy={badge.at.y}
              r={BADGE_RADIUS}
              fill="var(--stage)"
              stroke={live ? nodeColour(indexOf(badge.node)) : 'var(--bad)'}
              strokeWidth="2"
              strokeDasharray={fallback || !live ? '3 2.4' : undefined}
            />
            <text
              x={badge.at.x}
              y={badge.at.y}
              textAnchor="middle"
              dominantBaseline="central"
              fontSize={12}
              fontWeight={fallback ? 500 : 700}
              fill={fallback ? 'var(--ink-2)' : 'var(--ink)'}
            >
              {badge.rank}
            </text>
          </g>
        );
      })}
    </g>
  );
}
