// Draws a key's walk on a ring of beads: the lens, the arrow, the beads, the key and their labels.
import type { ReactNode } from 'react';
import { arcPath } from '../picture/geometry/band-path';
import { type Point, pointAtAngle } from '../picture/geometry/ring-geometry';
import { LabelMarks } from '../picture/label-marks';
import { Arrow } from '../picture/picture';
import { pathThrough } from '../picture/picture-layout';
import type { WalkLayout } from './walk/walk-layout';

const ORIGIN = { x: 0, y: 0 };

interface WalkMarksProps {
  readonly layout: WalkLayout;
  /** Drawn above the lens and beneath the arrow. */
  readonly children?: ReactNode;
}

export function WalkMarks({ layout, children }: WalkMarksProps) {
  const { centre, radius, beads, labels, keyAngle, keyRadius, lens } = layout;
  const transform = `translate(${centre.x} ${centre.y})`;
  const key = keyAngle === undefined ? undefined : pointAtAngle(centre, radius, keyAngle);

  return (
    <>
      {lens && (
        <g data-lens="" transform={transform}>
          <path d={lensPath(layout, lens)} fill="var(--accent-soft)" stroke="var(--accent)" strokeOpacity="0.6" />
          <path d={arcPath(radius, lens)} fill="none" stroke="var(--line-strong)" strokeWidth="2" />
        </g>
      )}
      {children}
      <g transform={transform} fill="none">
        <WalkArrow layout={layout} />
      </g>
      <LabelMarks labels={labels} />
      <LabelMarks labels={beads.map(({ label }) => label)} />
      {key && <circle data-part="key" cx={key.x} cy={key.y} r={keyRadius} fill="var(--ink)" stroke="var(--panel)" />}
    </>
  );
}

/** The length of an arrow's head at the weight 1, in px. */
const HEAD_PX = 11;
const HEAD_EM = 0.72;

/** One arrow along the ring, from the key to the edge of the last bead. */
function WalkArrow({ layout: { beads, keyAngle, radius, fontPx } }: { readonly layout: WalkLayout }) {
  const last = beads.findLast(({ step }) => step !== undefined);
  if (last === undefined || keyAngle === undefined) return null;

  // The ring leaves a wide bead through its end at the top, and through its long edge at the side.
  const { width, height } = last.label.box;
  const [along, across] = [Math.abs(Math.cos(last.angle)), Math.abs(Math.sin(last.angle))];
  const reach = Math.min(height / 2 / across, height / 2 + ((width - height) / 2) * along);
  const weight = (HEAD_EM * fontPx) / HEAD_PX;
  const tip = last.angle - (reach + 1) / radius;
  const neck = tip - (0.8 * HEAD_PX * weight) / radius;

  return (
    <g data-walk="">
      <path
        d={arcPath(radius, { start: keyAngle, end: Math.max(keyAngle, neck) })}
        stroke="var(--accent)"
        strokeWidth={0.27 * fontPx}
      />
      <Arrow
        d=""
        points={[neck, tip].map((angle) => pointAtAngle(ORIGIN, radius, angle))}
        colour="var(--accent)"
        weight={weight}
      />
    </g>
  );
}

const LENS = { points: 60, taperBeads: 2.2 };

/** A band around the beads that narrows to a point at both ends. */
function lensPath({ radius, halfWidth, spacing, beads }: WalkLayout, { start, end }: NonNullable<WalkLayout['lens']>) {
  const firstNamed = beads.find(({ scale }) => scale === 1)?.angle ?? end;
  const taper = Math.min(LENS.taperBeads * spacing.bead, firstNamed - start);
  const edge = (side: 1 | -1): Point[] =>
    Array.from({ length: LENS.points + 1 }, (_, i) => {
      const angle = start + (end - start) * Math.sin((Math.PI / 2) * (i / LENS.points)) ** 2;
      const rise = Math.min(1, (angle - start) / taper, (end - angle) / taper);
      const half = halfWidth * Math.max(0, rise * (2 - rise)) ** 0.7;
      return pointAtAngle(ORIGIN, radius + side * half, angle);
    });
  return `${pathThrough([...edge(1), ...edge(-1).toReversed()])}Z`;
}
