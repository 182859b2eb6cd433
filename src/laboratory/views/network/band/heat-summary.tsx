// The centre of the heat map: a dot per node, totals and the legend.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { LayerProps } from '../cards/use-network';
import type { HeatSlice } from '../scene/heat';
import { ALL_SHADES, type HeatMetric, peakSliceCount, shadeColour } from './heat-band';

interface HeatSummaryProps extends Omit<LayerProps, 'scene'> {
  readonly heat: readonly HeatSlice[];
  readonly marked: NodeId | undefined;
}

export function HeatSummary({ frame, view, heat, marked, network }: HeatSummaryProps) {
  const { layout, nodes, scale } = frame;
  const withCards = new Set(network.nodes.map(({ node }) => node));
  const down = nodes.filter((node) => view.nodes.get(node)?.state !== 'live').length;
  const cuts = view.links.cut.size;
  const dot = Math.min(2, (0.7 * Math.PI * layout.inner) / nodes.length); // keep adjacent dots from touching
  const state = [
    countOf(view.versions.size, 'key'),
    down === 0 ? 'all live' : `${down} down`,
    ...(cuts === 0 ? [] : [`${cuts.toLocaleString('en')} link directions cut`]),
  ];

  return (
    <g>
      {nodes.map((node) => {
        if (withCards.has(node)) return null;

        const at = network.points.get(node) ?? layout.centre;
        const state = view.nodes.get(node)?.state ?? 'dead';
        const isLive = state === 'live';
        return (
          <circle
            key={node}
            data-node={node}
            data-state={state}
            cx={at.x}
            cy={at.y}
            r={marked === node ? 6 : isLive ? dot : 4}
            fill={isLive ? (marked === node ? 'var(--ink)' : 'var(--ink-2)') : 'var(--panel)'}
            stroke={isLive ? 'none' : 'var(--bad)'}
            strokeWidth="2"
          />
        );
      })}
      <g
        textAnchor="middle"
        pointerEvents="none"
        transform={`translate(${layout.centre.x} ${layout.centre.y}) scale(${layout.inner > 180 ? scale : 1})`}
      >
        <text y="-30" fontSize="20" fontWeight="650" fill="var(--ink)">
          {marked ?? countOf(nodes.length, 'node')}
        </text>
        <text y="-10" fontSize="12" fill="var(--ink-2)">
          {marked === undefined ? state.join(' · ') : countOf(view.nodes.get(marked)?.keys ?? 0, 'key')}
        </text>
        <Legend metric="keys" label="outside: keys" peak={peakSliceCount(heat, 'keys')} y={16} />
        <Legend metric="requests" label="inside: requests" peak={peakSliceCount(heat, 'requests')} y={38} />
      </g>
    </g>
  );
}

interface LegendProps {
  readonly metric: HeatMetric;
  readonly label: string;
  readonly peak: number;
  readonly y: number;
}

const SWATCH = 11;

function Legend({ metric, label, peak, y }: LegendProps) {
  return (
    <g transform={`translate(0 ${y})`} fontSize="12" fill="var(--ink-2)">
      <text x="-8" textAnchor="end">
        {label}
      </text>
      {ALL_SHADES.map((shade) => (
        <rect
          key={shadeColour(metric, shade)}
          x={2 + shade * SWATCH}
          y="-9"
          width={SWATCH - 1}
          height="10"
          fill={shadeColour(metric, shade)}
        />
      ))}
      <text x={ALL_SHADES.length * SWATCH + 6} textAnchor="start">
        {peak === 0 ? 'none' : `up to ${peak.toLocaleString('en')}`}
      </text>
    </g>
  );
}
