// Heat map for large rings. The outer band shows keys per slice of the token space; the inner band shows requests.
import type { NodeId } from '#base/ids.ts';
import { bandPath } from '../../picture/geometry/band-path';
import { type RangeArc, type RingLayout, TURN } from '../../picture/geometry/ring-geometry';
import { type HeatSlice, REQUEST_BAND, SHADES, SLICES, shadeOf } from '../scene/heat';

interface HeatBandProps {
  readonly layout: RingLayout;
  readonly heat: readonly HeatSlice[];
  readonly arcs: readonly RangeArc[];
  /** The node whose token ranges are highlighted. */
  readonly marked: NodeId | undefined;
  readonly hovered: number | undefined;
}

/** Shade 0 means an empty slice. */
export const ALL_SHADES = Array.from({ length: SHADES + 1 }, (_, shade) => shade);

export type HeatMetric = 'keys' | 'requests';
const COLOURS = { keys: 'var(--accent)', requests: 'var(--warn)' } as const;

/** Blends from grey at shade 0 to the metric's full colour. */
export const shadeColour = (metric: HeatMetric, shade: number): string =>
  `color-mix(in srgb, ${COLOURS[metric]} ${shade === 0 ? 0 : 15 + (85 * shade) / SHADES}%, var(--line))`;

export const peakSliceCount = (heat: readonly HeatSlice[], metric: HeatMetric): number =>
  Math.max(...heat.map((each) => each[metric]));

export function HeatBand({ layout, heat, arcs, marked, hovered }: HeatBandProps) {
  const { inner, outer, centre } = layout;
  const rims = {
    keys: [inner, outer],
    requests: [inner - REQUEST_BAND.gap - REQUEST_BAND.thick, inner - REQUEST_BAND.gap],
  } as const;
  const slicePath = (index: number, [from, to]: readonly [number, number]): string =>
    bandPath(from, to, { start: (index * TURN) / SLICES, end: ((index + 1) * TURN) / SLICES });
  return (
    <g transform={`translate(${centre.x} ${centre.y})`}>
      {(['keys', 'requests'] as const).map((metric) => {
        const peak = peakSliceCount(heat, metric);
        return ALL_SHADES.map((shade) => (
          <path
            key={`${metric} ${shade}`}
            data-heat={metric}
            d={heat
              .filter((slice) => shadeOf(slice[metric], peak) === shade)
              .map(({ index }) => slicePath(index, rims[metric]))
              .join('')}
            fill={shadeColour(metric, shade)}
            stroke="var(--stage)"
            strokeWidth="1"
          />
        ));
      })}
      {hovered !== undefined && (
        <path
          d={slicePath(hovered, [rims.requests[0] - 1, outer + 1])}
          fill="none"
          stroke="var(--ink)"
          strokeWidth="2"
        />
      )}
      {marked !== undefined && <path d={nodeRangesPath(marked, arcs, outer + 3)} fill="var(--ink)" />}
    </g>
  );
}

/** Path data for a node's token ranges, each at least 2 px wide. */
function nodeRangesPath(node: NodeId, arcs: readonly RangeArc[], from: number): string {
  const minAngle = 2 / from;
  return arcs
    .filter((range) => range.node === node)
    .map(({ start, end }) => bandPath(from, from + 4, { start, end: Math.max(end, start + minAngle) }))
    .join('');
}
