// Paints a layout: its boxes are HTML elements above its lines, which are SVG. Boxes that are `moving` glide to
// their places in the next layout.

import {
  type ComponentProps,
  type CSSProperties,
  type ReactNode,
  type SVGAttributes,
  useContext,
  useMemo,
} from 'react';
import type { Size } from '../../browser/use-size';
import { MainDiagram, OnSlide } from '../../screen/use-screen';
import { useTheme } from '../common/use-theme';
import type { Box } from './geometry/label-placement';
import type { Point } from './geometry/ring-geometry';
import {
  type Fitted,
  FONT,
  fitLayout,
  type PictureLayout,
  pathThrough,
  type Scaling,
  scalesFor,
} from './picture-layout';
import { useMotion } from './picture-motion';

/** Fits a layout into `room`, which is in px. `scaledTo` is the room that decides the text size, if it is another. */
export function useFitted<Layout extends PictureLayout>(
  room: Size,
  layOut: (room: Size) => Layout,
  scaledTo = room,
  inLaboratory: Scaling = 'fixed',
): Fitted<Layout> {
  const { scale } = useTheme();
  const scaling = useContext(MainDiagram) ? 'adapts' : inLaboratory;
  const { width, height } = room;
  const { width: fullWidth, height: fullHeight } = scaledTo;

  return useMemo(
    () => fitLayout({ width, height }, scalesFor({ width: fullWidth, height: fullHeight }, scale, scaling), layOut),
    [width, height, fullWidth, fullHeight, scale, scaling, layOut],
  );
}

/** Scales an element's text and Tailwind's lengths. `text-xs` is then the picture's small text. */
export const scaledStyle = (scale: number, font: number = FONT.large) => ({
  '--unit': `${scale}px`,
  '--spacing': `${4 * scale}px`,
  '--text-xs': `${FONT.small * scale}px`,
  '--text-sm': `${16 * scale}px`,
  fontSize: font * scale,
});

/** A length in the units of the surrounding `Picture`. */
export const units = (length: number): string => `calc(${Math.round(length * 10) / 10} * var(--unit))`;

/** The style that puts an element of a `Picture` into a box. */
export const inBox = ({ x, y, width, height }: Box): CSSProperties => ({
  position: 'absolute',
  left: units(x),
  top: units(y),
  width: units(width),
  height: units(height),
});

interface PictureProps extends ComponentProps<'div'> {
  readonly fitted: Fitted<Size>;
  /** Under traffic, a picture changes too often for the eye to follow its movements, which would only cost CPU time. */
  readonly isStill?: boolean;
}

export function Picture({ fitted: { layout, scale }, isStill = false, className = '', style, ...rest }: PictureProps) {
  const size = { width: Math.floor(layout.width * scale), height: Math.floor(layout.height * scale) };
  const picture = useMotion();
  const isOnSlide = useContext(OnSlide);

  return (
    <div
      {...rest}
      ref={picture}
      data-still={isStill || isOnSlide ? '' : undefined}
      className={`relative m-auto shrink-0 leading-tight whitespace-nowrap data-still:**:transition-none! ${className}`}
      style={{ ...scaledStyle(scale), ...size, ...style }}
    />
  );
}

/** A layer of lines that covers its `Picture`. */
export function Lines({ size, children }: { readonly size: Size; readonly children: ReactNode }) {
  return (
    <svg
      aria-hidden="true"
      data-lines=""
      viewBox={`0 0 ${size.width} ${size.height}`}
      preserveAspectRatio="none"
      fill="none"
      strokeWidth="2"
      strokeLinecap="round"
      strokeLinejoin="round"
      className="pointer-events-none absolute inset-0 size-full overflow-visible"
    >
      {children}
    </svg>
  );
}

interface ArrowProps extends Omit<SVGAttributes<SVGGElement>, 'points'> {
  /** The head is at the last point. */
  readonly points: readonly Point[];
  readonly colour: string;
  /** A curve that replaces the straight lines between the points. */
  readonly d?: string;
  /** Scales the line and the head. */
  readonly weight?: number;
}

export function Arrow({ points, colour, d = pathThrough(points), weight = 1, ...rest }: ArrowProps) {
  const [from, tip] = points.slice(-2);
  if (from === undefined || tip === undefined) return null;

  const degrees = (Math.atan2(tip.y - from.y, tip.x - from.x) * 180) / Math.PI;
  return (
    <g stroke={colour} strokeWidth={2.5 * weight} {...rest}>
      <path d={d} />
      <path
        d="M1 0L-11 -6V6Z"
        transform={`translate(${tip.x} ${tip.y}) rotate(${degrees}) scale(${weight})`}
        fill={colour}
        stroke="none"
      />
    </g>
  );
}
