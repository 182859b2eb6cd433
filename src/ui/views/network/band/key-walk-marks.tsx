// Draws a key on the ring, its clockwise walk, and the tokens at which the walk stops.

import { arcPath, bandPath } from '../../picture/geometry/band-path';
import type { Band } from '../../picture/geometry/label-placement';
import { pointAtAngle } from '../../picture/geometry/ring-geometry';
import { LabelMarks } from '../../picture/label-marks';
import { Arrow } from '../../picture/picture';
import type { KeyMarks } from '../layout/key-marks';

interface KeyWalkMarksProps {
  readonly band: Band;
  readonly marks: KeyMarks;
  readonly title: string;
}

const ORIGIN = { x: 0, y: 0 };
const ARROWHEAD_PX = 9;

export function KeyWalkMarks({ band: { centre, inner, outer }, marks, title }: KeyWalkMarksProps) {
  const { dot, arrow, stops, badges } = marks;
  const painted = stops.filter(({ paint }) => paint !== undefined);
  const half = (outer - inner) / 2;
  // A key whose hash is a token sits inside that token's circle, instead of hiding it.
  const isAtToken = stops[0]?.angle === marks.angle;

  return (
    <g data-selected-key="" data-part="key">
      <g transform={`translate(${centre.x} ${centre.y})`} fill="none">
        {painted.map(({ start, angle, paint, text }) => (
          <path key={`${text} ${angle}`} d={bandPath(inner, outer, { start, end: angle })} fill={paint} />
        ))}
        {painted.map(({ angle, text }) => {
          const { x, y } = pointAtAngle(ORIGIN, inner + half, angle);
          return (
            <circle
              key={`${text} ${angle}`}
              cx={x}
              cy={y}
              r={half}
              fill="var(--panel)"
              stroke="var(--accent)"
              strokeWidth="2.5"
            />
          );
        })}
        {arrow && <WalkArrow {...arrow} colour={painted.length > 0 ? 'var(--accent)' : 'var(--ink-2)'} />}
      </g>
      <LabelMarks labels={badges} />
      <circle
        cx={dot.x}
        cy={dot.y}
        r={isAtToken ? half / 2 + 1 : half + 3}
        fill="var(--ink)"
        stroke="var(--stage)"
        strokeWidth="1.5"
      >
        <title>{title}</title>
      </circle>
    </g>
  );
}

function WalkArrow({ radius, start, end, colour }: NonNullable<KeyMarks['arrow']> & { readonly colour: string }) {
  const neck = end - ARROWHEAD_PX / radius;
  const points = [neck, end].map((angle) => pointAtAngle(ORIGIN, radius, angle));
  return <Arrow d={arcPath(radius, { start, end: neck })} points={points} colour={colour} />;
}
