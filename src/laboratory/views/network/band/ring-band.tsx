// Draws token range ownership around the ring. Uses one path per node, so thousands of ranges stay cheap.
import { memo, useId } from 'react';
import type { NodeId } from '#base/ids.ts';
import { nodeColour, nodePattern } from '#laboratory/format/node-colours.ts';
import { bandPath } from '../../picture/geometry/band-path';
import type { RangeArc, RingLayout } from '../../picture/geometry/ring-geometry';

interface RingBandProps {
  readonly layout: RingLayout;
  readonly arcs: readonly RangeArc[];
  readonly nodes: readonly NodeId[];
  /** The index of a node's colour. Without it, the ranges are grey. */
  readonly indexOf?: ((node: NodeId) => number) | undefined;
  /** Space-separated ids of the nodes that are down. */
  readonly faded?: string;
  readonly highlighted?: NodeId | undefined;
}

export const RingBand = memo(function RingBand({
  layout,
  arcs,
  nodes,
  indexOf,
  faded = '',
  highlighted,
}: RingBandProps) {
  const patterns = useId();
  const paths = bandPaths(layout, arcs);
  const fadedNodes = new Set(faded.split(' '));
  const separator = arcs.length > 400 ? 0 : 1.2;
  return (
    <g transform={`translate(${layout.centre.x} ${layout.centre.y})`}>
      <pattern
        id={`${patterns}striped`}
        width="5"
        height="5"
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <line x1="0" y1="0" x2="0" y2="5" stroke="var(--stage)" strokeWidth="2.2" />
      </pattern>
      <pattern id={`${patterns}dotted`} width="5" height="5" patternUnits="userSpaceOnUse">
        <circle cx="2.5" cy="2.5" r="1.2" fill="var(--stage)" />
      </pattern>
      {nodes.map((node) => {
        const path = paths.get(node);
        if (path === undefined) return null;
        const fill = indexOf ? nodeColour(indexOf(node)) : 'color-mix(in srgb, var(--line-strong) 65%, var(--stage))';
        const pattern = indexOf ? nodePattern(indexOf(node)) : 'solid';
        const muted = fadedNodes.has(node) && indexOf !== undefined;
        const dimmed = highlighted !== undefined && highlighted !== node;
        return (
          <g key={node} opacity={dimmed ? 0.35 : 1} data-band={node}>
            <path
              d={path}
              fill={muted ? `color-mix(in srgb, ${fill} 24%, var(--stage))` : fill}
              stroke="var(--stage)"
              strokeWidth={separator}
            />
            {pattern !== 'solid' && <path d={path} fill={`url(#${patterns}${pattern})`} />}
          </g>
        );
      })}
    </g>
  );
});

function bandPaths({ inner, outer }: RingLayout, arcs: readonly RangeArc[]): ReadonlyMap<NodeId, string> {
  const paths = new Map<NodeId, string>();
  for (const range of arcs) paths.set(range.node, `${paths.get(range.node) ?? ''}${bandPath(inner, outer, range)}`);
  return paths;
}
