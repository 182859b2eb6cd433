// Draws groups of nodes: partition sides as tinted regions with a dividing line, datacenters and quorums as outlines.
import { memo } from 'react';
import { arcPath } from '../geometry/band-path';
import { adjacentNodeRuns, regionsOf } from '../geometry/region-geometry';
import type { Point } from '../geometry/ring-geometry';
import type { Quorum } from '../scene/participants';
import type { RingFrame } from '../scene/use-ring-scene';

const pathThrough = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;

export const NodeRegions = memo(function NodeRegions({ frame }: { readonly frame: RingFrame }) {
  const { layout, angles, sides, isAtTokens } = frame;
  if (sides.length === 0) return <DatacenterOutlines frame={frame} />;
  const regions = regionsOf(layout, angles, sides, isAtTokens);
  const borders = regions.map(({ border }) => pathThrough(border)).join('');
  return (
    <g fill="none" pointerEvents="none">
      {regions.map(({ group, outline, colour }) => {
        const d = `${pathThrough(outline)}Z`;
        return <path key={d} data-region={group.name} d={d} fill={colour} fillOpacity="0.12" />;
      })}
      <path d={borders} stroke="var(--bad)" strokeWidth="2.4" strokeDasharray="7 5" strokeDashoffset="3.5" />
    </g>
  );
});

export const QUORUM_COLOURS = { write: 'var(--accent)', read: 'var(--ink-2)' };

/** Highlights each quorum with a wide translucent line. The read line is narrower, so both show where they overlap. */
export function QuorumOutlines({ frame, quorums }: { readonly frame: RingFrame; readonly quorums: readonly Quorum[] }) {
  return quorums.map(({ op, nodes }) => (
    <path
      key={op}
      data-quorum={op}
      d={`${pathThrough([...frame.angles.keys()].flatMap((node) => (nodes.includes(node) && frame.points.get(node)) || []))}Z`}
      fill={QUORUM_COLOURS[op]}
      stroke={QUORUM_COLOURS[op]}
      opacity="0.24"
      strokeWidth={frame.layout.nodeRadius * (op === 'write' ? 2.9 : 2.5)}
      strokeLinecap="round"
      strokeLinejoin="round"
      pointerEvents="none"
    />
  ));
}

/** Draws a grey rounded outline around each datacenter's nodes. */
function DatacenterOutlines({ frame: { layout, angles, datacenters } }: { readonly frame: RingFrame }) {
  const { centre, orbit, nodeRadius } = layout;
  const width = 2 * nodeRadius + Math.min(16, 0.55 * nodeRadius);
  return adjacentNodeRuns(angles, datacenters).map(({ group, first, last }) => {
    const d = arcPath(orbit, { start: first - 0.001, end: last + 0.001 });
    return (
      <g
        key={first}
        data-datacenter={group.name}
        data-part="datacenter"
        transform={`translate(${centre.x} ${centre.y})`}
        fill="none"
        strokeLinecap="round"
        strokeLinejoin="round"
        pointerEvents="none"
      >
        <path d={d} stroke="var(--field-line)" strokeWidth={width + 2.5} />
        <path d={d} stroke="var(--raised)" strokeWidth={width} />
      </g>
    );
  });
}
