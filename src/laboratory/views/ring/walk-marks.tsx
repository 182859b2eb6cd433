// Draws a ring of beads, and a key's walk on it: the lens, the arrow, the beads, the key and their labels.
import type { ReactNode } from 'react';
import { arcPath } from '../picture/geometry/band-path';
import { distance, type Point, pointAtAngle, TURN } from '../picture/geometry/ring-geometry';
import { CENTRED, estimateWidth, LABEL_FONT_PX, UNTRANSLATED } from '../picture/geometry/text-fit';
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

/** A key's dot, relative to that of the walk's key. */
const DOT_SCALE = { given: 1, named: 0.75, unnamed: 0.37 };

interface BeadRingProps extends WalkMarksProps {
  /** Whether each token's range is drawn. REQUIRES: every token has a bead. */
  readonly hasRanges?: boolean;
}

export function BeadRing({ layout, hasRanges = false, children }: BeadRingProps) {
  const { model, centre, radius, keyRadius, drawnAngle } = layout;

  return (
    <>
      <circle cx={centre.x} cy={centre.y} r={radius} fill="none" stroke="var(--line-strong)" strokeWidth="2" />
      {hasRanges && <Ranges layout={layout} />}
      <WalkMarks layout={layout}>
        {children}
        {model.otherKeys?.map((other) => {
          const { x, y } = pointAtAngle(centre, radius, drawnAngle(other));
          const named = model.numberOf ? 'given' : 'named';
          const r = keyRadius * DOT_SCALE[other.name === undefined ? 'unnamed' : named];
          return <circle key={other.key} data-key={other.key} cx={x} cy={y} r={r} fill="var(--ink-2)" />;
        })}
      </WalkMarks>
    </>
  );
}

const RANGE_PX = { margin: 2, gap: 3 };

/** A range names its owner if it is this long, and no key's dot is this near its middle. In units of the font size. */
const OWNER_EM = { length: 2.5, dot: 1.6 };

/** A range is a rounded strip that begins after the previous bead, and ends around its own. */
function Ranges({ layout }: { readonly layout: WalkLayout }) {
  const { model, beads, centre, radius, halfWidth, spacing, fontPx, drawnAngle } = layout;
  const half = halfWidth + RANGE_PX.margin;
  const clearance = spacing.bead / 2 + (half + RANGE_PX.margin + RANGE_PX.gap) / radius;
  const ownerPx = Math.max(LABEL_FONT_PX, 0.8 * fontPx);
  const dots = [...(model.otherKeys ?? []), ...(model.walk ? [model.walk] : [])].map((key) =>
    pointAtAngle(ORIGIN, radius, drawnAngle(key)),
  );

  return (
    <g transform={`translate(${centre.x} ${centre.y})`} strokeWidth={2 * half} strokeLinecap="round">
      {beads.map(({ token, node, angle, step }, i) => {
        const previous = (beads.at(i - 1)?.angle ?? 0) - (i === 0 ? TURN : 0);
        const start = Math.min(previous + clearance, angle);
        const middle = pointAtAngle(ORIGIN, radius, (previous + angle) / 2);
        const owner = `${node}’s`;
        const hasRoom =
          (angle - start) * radius >= OWNER_EM.length * fontPx &&
          estimateWidth(owner, ownerPx) <= 2 * half &&
          dots.every((dot) => distance(dot, middle) >= OWNER_EM.dot * fontPx);

        return (
          <g key={token} data-range={node}>
            <path
              d={arcPath(radius, { start, end: angle })}
              fill="none"
              stroke={`color-mix(in srgb, ${model.colourOf?.(node) ?? 'var(--ink-2)'} 24%, var(--stage))`}
            />
            {hasRoom && step === undefined && (
              <text {...middle} {...CENTRED} {...UNTRANSLATED} fontSize={ownerPx} fill="var(--ink)">
                {owner}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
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

/** The length of an arrow that shows only the direction. */
const DIRECTION_EM = 3.2;
const CASING_PX = 3;

/** One arrow along the ring, from the key to the edge of the last bead. Its casing sets it off from a coloured band. */
function WalkArrow({ layout }: { readonly layout: WalkLayout }) {
  const { keyAngle, radius, fontPx } = layout;
  const tip = tipOf(layout);
  if (tip === undefined || keyAngle === undefined) return null;

  const weight = (HEAD_EM * fontPx) / HEAD_PX;
  const neck = tip - (0.8 * HEAD_PX * weight) / radius;
  const d = arcPath(radius, { start: keyAngle, end: Math.max(keyAngle, neck) });
  const head = [neck, tip].map((angle) => pointAtAngle(ORIGIN, radius, angle));

  return (
    <g data-walk="">
      <path d={d} stroke="var(--panel)" strokeWidth={0.27 * fontPx + CASING_PX} />
      <Arrow d="" points={head} colour="var(--panel)" weight={1.25 * weight} />
      <path d={d} stroke="var(--accent)" strokeWidth={0.27 * fontPx} />
      <Arrow d="" points={head} colour="var(--accent)" weight={weight} />
    </g>
  );
}

function tipOf({ model, beads, keyAngle = 0, radius, fontPx }: WalkLayout): number | undefined {
  const last = beads.findLast(({ step }) => step !== undefined);
  if (last === undefined) return model.showsDirection ? keyAngle + (DIRECTION_EM * fontPx) / radius : undefined;

  // The ring leaves a wide bead through its end at the top, and through its long edge at the side.
  const { width, height } = last.label.box;
  const [along, across] = [Math.abs(Math.cos(last.angle)), Math.abs(Math.sin(last.angle))];
  const reach = Math.min(height / 2 / across, height / 2 + ((width - height) / 2) * along);
  return last.angle - (reach + 1) / radius;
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
