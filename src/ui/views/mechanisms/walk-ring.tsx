// Draws the grey hash ring around the origin. It is turned so that the key is at the top, below its magnified walk.
import { memo, useMemo } from 'react';
import type { NodeId } from '../../../base/ids';
import { countOf } from '../../../base/text/count-of';
import type { Ring } from '../../../lab/settings/ring-queries';
import { bandPath } from '../ring/geometry/band-path';
import { angleOf, clamp, pointAtAngle, rangeArcs, TURN } from '../ring/geometry/ring-geometry';
import { CENTRED, estimateWidth } from '../ring/geometry/text-fit';
import { roleFontPx, type Walk } from './walk';
import { stepColour } from './walk-line';

interface WalkRingProps {
  readonly ring: Ring;
  readonly walk: Walk | undefined;
  /** The node whose ranges stand out. */
  readonly marked: NodeId | undefined;
  readonly radius: number;
  readonly fontPx: number;
}

const SKIPPED = 'color-mix(in srgb, var(--accent) 45%, var(--panel))';
const ORIGIN = { x: 0, y: 0 };
/** Ranges that are narrower on average are not separated. */
const MIN_RANGE_PX = 3;

export const WalkRing = memo(function WalkRing({ ring, walk, marked, radius, fontPx }: WalkRingProps) {
  const { tokens } = ring;
  const { start = 0, steps = [] } = walk ?? {};
  const thickness = clamp(0.11 * radius, 6, fontPx);
  const inner = radius - thickness;
  const arcs = useMemo(() => (marked ? rangeArcs(tokens).filter(({ node }) => node === marked) : []), [tokens, marked]);

  const gaps = (tokens.length * MIN_RANGE_PX > TURN * radius ? [] : tokens)
    .map(({ token }) => [inner - 0.5, radius + 0.5].map((each) => pointAtAngle(ORIGIN, each, angleOf(token) - start)))
    .map((ends) => `M${ends.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`);

  const [heading, detail] = centreText(ring, marked);
  const fits = (text: string, px: number) => estimateWidth(text, px) < 1.7 * inner;
  const hasDetail = fits(detail, roleFontPx(fontPx));

  return (
    <>
      <circle r={inner + thickness / 2} fill="var(--panel)" stroke="var(--line-strong)" strokeWidth={thickness} />
      {steps.map((step, i) => (
        <path
          key={`${step.node} ${step.angle}`}
          d={bandPath(inner - 0.5 * thickness, radius + 1, { start: steps[i - 1]?.angle ?? 0, end: step.angle })}
          fill={step.kind === 'skipped' ? SKIPPED : stepColour(step)}
        />
      ))}
      {marked !== undefined && (
        <path
          data-ranges-of={marked}
          d={arcs
            .map((arc) => bandPath(inner - 3, radius, { start: arc.start - start, end: arc.end - start }))
            .join('')}
          fill="var(--ink)"
          stroke="var(--ink)"
        />
      )}
      <path d={gaps.join('')} stroke="var(--panel)" strokeWidth="1.3" />
      {walk !== undefined && (
        <g data-part="key" fill="var(--ink)">
          <rect x={-2} y={-radius - 1} width={2} height={2 * thickness} />
          <circle cx={-1} cy={2 * thickness - radius} r={0.45 * thickness} />
        </g>
      )}
      {fits(heading, fontPx) && (
        <text y={hasDetail ? -0.6 * fontPx : 0} fontSize={fontPx} fontWeight={600} fill="var(--ink)" {...CENTRED}>
          {heading}
        </text>
      )}
      {fits(heading, fontPx) && hasDetail && (
        <text y={0.8 * fontPx} fontSize={roleFontPx(fontPx)} fill="var(--ink-2)" {...CENTRED}>
          {detail}
        </text>
      )}
    </>
  );
});

/** Such as `80 ranges`. Under `modulo` placement, the ring has slots instead. */
export const rangesText = ({ tokens, slotOf }: Ring): string => countOf(tokens.length, slotOf ? 'slot' : 'range');

function centreText(ring: Ring, marked: NodeId | undefined): readonly [string, string] {
  if (marked === undefined) return [rangesText(ring), `shared by ${countOf(ring.nodes.length, 'node')}`];
  return [rangesText(ring), `${marked} owns ${ring.tokens.filter(({ node }) => node === marked).length}`];
}
