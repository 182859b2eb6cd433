// Draws what lies behind groups of nodes: a panel for each datacenter, and quorums.
import { memo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { type Box, centreOf, insetBox } from '../../picture/geometry/label-placement';
import type { Panel } from '../layout/network-layout';
import type { Quorum } from '../scene/participants';

export const GroupPanels = memo(function GroupPanels({ panels }: { readonly panels: readonly Panel[] }) {
  return (
    <g pointerEvents="none">
      {panels.map(({ group, box, region }) => (
        <rect
          key={group.name}
          {...box}
          data-datacenter={group.name}
          data-part="datacenter"
          rx="14"
          fill="var(--group)"
          stroke={region && 'var(--line-strong)'}
          className="forced-colors:stroke-line"
        />
      ))}
    </g>
  );
});

export const QUORUM_COLOURS = { write: 'var(--accent)', read: 'var(--ink-2)' };
/** In em. The read quorum's outline is narrower, so that both show where they overlap. */
const QUORUM_MARGINS = { write: 1, read: 0.55 };

interface QuorumOutlinesProps {
  readonly quorums: readonly Quorum[];
  readonly boxes: ReadonlyMap<NodeId, Box>;
  readonly fontPx: number;
}

/** Surrounds each quorum's nodes with one translucent shape. */
export function QuorumOutlines({ quorums, boxes, fontPx }: QuorumOutlinesProps) {
  return quorums.map(({ op, nodes }) => {
    const margin = QUORUM_MARGINS[op] * fontPx;
    const members = [...boxes].filter(([node]) => nodes.includes(node));
    const centres = members.map(([, box]) => centreOf(box));

    return (
      <g key={op} data-quorum={op} fill={QUORUM_COLOURS[op]} opacity="0.24" pointerEvents="none">
        <path
          d={`M${centres.map(({ x, y }) => `${x} ${y}`).join('L')}Z`}
          stroke={QUORUM_COLOURS[op]}
          strokeWidth={2 * fontPx + 2 * margin}
          strokeLinejoin="round"
        />
        {members.map(([node, box]) => (
          <rect key={node} {...insetBox(box, -margin, -margin)} rx={0.75 * fontPx + margin} />
        ))}
      </g>
    );
  });
}
