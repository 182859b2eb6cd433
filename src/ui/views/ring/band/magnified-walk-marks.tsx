// Draws the enlarged piece of the ring on which a key's walk lies, and the beam that joins it to the whole ring.
import { Arrow } from '../../picture/picture';
import { pathThrough } from '../../picture/picture-layout';
import type { KeyMarks } from '../geometry/key-marks';
import type { Band } from '../geometry/label-placement';
import type { MagnifiedWalk } from '../geometry/magnified-walk';
import { pointAtAngle } from '../geometry/ring-geometry';
import { LabelMarks } from '../labels/label-marks';

interface MagnifiedWalkMarksProps {
  readonly walk: MagnifiedWalk;
  /** The whole ring and the walk on it. */
  readonly whole: { readonly band: Band; readonly marks: KeyMarks };
}

const TOKEN_RADIUS = 7;

export function MagnifiedWalkMarks({ walk: { arc, dot, tokens, badges, labels }, whole }: MagnifiedWalkMarksProps) {
  const name = labels.find(({ part }) => part === 'key')?.box;
  const walked = [dot, ...arc.filter(({ x }) => x > dot.x)];
  const source = pointAtAngle(
    whole.band.centre,
    whole.band.outer,
    (whole.marks.angle + (whole.marks.stops.at(-1)?.angle ?? whole.marks.angle)) / 2,
  );

  return (
    <g data-magnified-walk="" fill="none" strokeLinecap="round">
      <path d={`${pathThrough([...arc, source])}z`} fill="var(--accent)" opacity="0.08" />
      <path d={pathThrough(arc.slice(0, -1))} stroke="var(--line-strong)" strokeWidth="6" />
      <path d={pathThrough(walked.slice(0, -1))} stroke="var(--accent)" strokeWidth="6" />
      <Arrow points={walked} colour="var(--accent)" />
      {tokens.map(({ x, y, isSkipped }) => (
        <circle
          key={x}
          data-skipped={isSkipped ? '' : undefined}
          cx={x}
          cy={y}
          r={TOKEN_RADIUS}
          fill="var(--panel)"
          stroke={isSkipped ? 'var(--field-line)' : 'var(--accent)'}
          strokeWidth="2.5"
        />
      ))}
      {name && <path d={`M${dot.x} ${dot.y}V${name.y}`} stroke="var(--ink)" strokeWidth="1.5" />}
      <circle cx={dot.x} cy={dot.y} r={TOKEN_RADIUS + 2} fill="var(--ink)" stroke="var(--stage)" strokeWidth="1.5" />
      <LabelMarks labels={[...badges, ...labels]} />
    </g>
  );
}
