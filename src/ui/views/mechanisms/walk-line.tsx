// Draws a key's walk as a magnified, straight piece of the ring.
import { CENTRED, UNTRANSLATED } from '../ring/geometry/text-fit';
import { badgeWidth, placeSteps, roleFontPx, type WalkStep } from './walk';

/** Distances from the top left corner, in units of the font size. */
export const WALK_EM = { badge: 0.95, line: 2.6, role: 3.8, height: 4.5, key: 1.25, steps: 2.7 };

const QUIET = { fill: 'var(--panel)', stroke: 'var(--line-strong)', ink: 'var(--ink-2)', dashes: '3 2' };
const LOOKS = {
  replica: { fill: 'var(--accent)', stroke: 'var(--accent)', ink: 'var(--accent-ink)', dashes: undefined },
  fallback: { fill: 'var(--warn-soft)', stroke: 'var(--warn)', ink: 'var(--warn)', dashes: undefined },
  skipped: QUIET,
  more: QUIET,
};
const DOWN = { fill: 'var(--bad-soft)', stroke: 'var(--bad)', ink: 'var(--bad)', dashes: '3 2' };

export const stepColour = ({ kind }: WalkStep): string => LOOKS[kind].stroke;

interface WalkLineProps {
  readonly steps: readonly WalkStep[];
  /** The nodes that are not running. */
  readonly down: readonly string[];
  readonly width: number;
  readonly fontPx: number;
}

export function WalkLine({ steps, down, width, fontPx }: WalkLineProps) {
  const y = WALK_EM.line * fontPx;
  const keyX = WALK_EM.key * fontPx;
  const head = 0.6 * fontPx;
  const badgeY = WALK_EM.badge * fontPx;

  return (
    <g fontSize={fontPx} fontWeight={600}>
      <path d={`M${keyX} ${y}H${width - head}`} stroke="var(--accent)" strokeWidth={0.2 * fontPx} />
      <path d={`M${width} ${y}l${-head} ${-0.6 * head}v${1.2 * head}Z`} fill="var(--accent)" />
      <g data-part="key" fill="var(--ink)">
        <circle cx={keyX} cy={y} r={0.5 * fontPx} />
        <text x={keyX} y={badgeY} fontSize={roleFontPx(fontPx)} {...CENTRED}>
          hash
        </text>
      </g>
      {placeSteps(steps, WALK_EM.steps * fontPx, width, fontPx).map((step) => {
        const { x, name, role, rank, node = '' } = step;
        const isDown = rank !== undefined && down.includes(node);
        const { fill, stroke, ink, dashes } = isDown ? DOWN : LOOKS[step.kind];
        const badge = { width: badgeWidth(name, fontPx), height: 1.7 * fontPx };

        return (
          <g key={x} data-step={step.kind}>
            <circle cx={x} cy={y} r={0.33 * fontPx} fill="var(--panel)" stroke={stroke} strokeWidth="2" />
            {name !== '' && (
              <>
                <g data-rank={rank} data-part={rank && 'preference-list'}>
                  <rect
                    {...{ ...badge, fill, stroke }}
                    x={x - badge.width / 2}
                    y={badgeY - badge.height / 2}
                    rx={0.42 * fontPx}
                    strokeDasharray={dashes}
                  />
                  <text
                    x={x}
                    y={badgeY}
                    fill={ink}
                    textDecoration={isDown ? 'line-through' : undefined}
                    {...CENTRED}
                    {...UNTRANSLATED}
                  >
                    {name}
                  </text>
                </g>
                <text
                  x={x}
                  y={WALK_EM.role * fontPx}
                  fontSize={roleFontPx(fontPx)}
                  fontWeight={400}
                  fill="var(--ink-2)"
                  {...CENTRED}
                >
                  {role}
                </text>
              </>
            )}
          </g>
        );
      })}
    </g>
  );
}
