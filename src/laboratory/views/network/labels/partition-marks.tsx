// Paints a partition, in the Overview, its small map and Gossip: each side's tint and label, and the line between them.
import { memo } from 'react';
import { centreOf } from '../../picture/geometry/label-placement';
import type { Point } from '../../picture/geometry/ring-geometry';
import { type PartitionShape, REGION_MARGIN_PX } from '../layout/partition-layout';
import { sideColours } from '../scene/partition-sides';
import { LINE_EM, type SideLabel } from './side-labels';

const pathOf = (points: readonly Point[]) =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;

export const PartitionRegions = memo(function PartitionRegions({ partition }: { readonly partition: PartitionShape }) {
  const line = partition.lines.map(pathOf).join('');
  return (
    <g pointerEvents="none" strokeLinejoin="round">
      {partition.regions.map(({ side, outline }) => (
        <path
          key={side.number}
          data-region={side.name}
          d={`${pathOf(outline)}Z`}
          fill={sideColours(side).tint}
          stroke={sideColours(side).tint}
          strokeWidth={2 * REGION_MARGIN_PX}
          className="forced-colors:fill-stage forced-colors:stroke-stage"
        />
      ))}
      <path d={line} fill="none" stroke="var(--stage)" strokeWidth={2 * REGION_MARGIN_PX + 1} strokeLinecap="round" />
      <path
        data-gap=""
        d={line}
        fill="none"
        stroke="var(--bad)"
        strokeWidth="3"
        strokeLinecap="butt"
        strokeDasharray="9 6"
      />
    </g>
  );
});

export function SideLabels({ labels }: { readonly labels: readonly SideLabel[] }) {
  return labels.map(({ side, name, availability, hasSummary, isUnavailable, box, fontPx, lines, isCentred }) => {
    const middle = centreOf(box);
    const x = isCentred ? middle.x : box.x;
    const parts = name === '' ? availability : [name, ...availability];
    const yOf = (i: number) => middle.y + (lines > 1 ? (i - (parts.length - 1) / 2) * LINE_EM * fontPx : 0);
    return (
      <g
        key={side.number}
        data-part="side"
        data-side={hasSummary ? side.name : undefined}
        fontSize={fontPx}
        dominantBaseline="central"
      >
        <text
          x={x}
          y={yOf(0)}
          textAnchor={isCentred ? 'middle' : undefined}
          fill={sideColours(side).ink}
          className="forced-colors:fill-ink"
        >
          {parts.map((part, i) => (
            <tspan
              key={part}
              {...(lines > 1 && { x, y: yOf(i) })}
              fontWeight={part === name ? 700 : isUnavailable ? 600 : 500}
              fill={part !== name && isUnavailable ? 'var(--bad)' : undefined}
            >
              {i < parts.length - 1 ? `${part} ` : part}
            </tspan>
          ))}
        </text>
      </g>
    );
  });
}
