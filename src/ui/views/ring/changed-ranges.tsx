// Explains the token band during a ring change: names the new owners of the largest ranges that move, and adds a legend.
import type { NodeId } from '../../../base/ids';
import { truncateMiddle } from '../../format/truncate';
import type { AnnotationPlacer } from './annotation-placer';
import { distanceToBox } from './label-placement';
import type { RingLayout } from './ring-geometry';
import { LABEL_FONT_PX, textWidth } from './text-fit';
import type { RingFrame } from './use-ring-scene';

export interface ChangedRange {
  /** The middle of the range. */
  readonly angle: number;
  readonly text: string;
}

const MAX_LABELS = 4;
const LINE_PX = 17;

/** Returns the largest ranges that are changing owner, or else the largest ranges of the node that has `joined`. */
export function changedRanges(
  { moves, arcs }: Pick<RingFrame, 'moves' | 'arcs'>,
  joined: NodeId | undefined,
): readonly ChangedRange[] {
  if (moves.length === 0 && joined === undefined) return [];
  const name = (node: NodeId) => truncateMiddle(node, 10);
  const largest = <Arc extends { readonly start: number; readonly end: number }>(
    all: readonly Arc[],
    textOf: (arc: Arc) => string,
  ) =>
    all
      .toSorted((a, b) => b.end - b.start - (a.end - a.start))
      .slice(0, MAX_LABELS)
      .map((arc) => ({ angle: (arc.start + arc.end) / 2, text: textOf(arc) }));
  if (moves.length > 0) return largest(moves, ({ to }) => `goes to ${name(to)}`);
  return largest(
    arcs.filter(({ node }) => node === joined),
    ({ node }) => `${name(node)}’s range`,
  );
}

/** Draws the legend in the top left corner, unless it would cover the ring or another label. */
export function drawBandLegend(placer: AnnotationPlacer, layout: RingLayout, isChanging: boolean, scale: number) {
  const lines = [
    'Dot at the rim: a key’s hash',
    'Arc: one node’s range of hashes',
    'Arrows: up to 3 sample keys',
    ...(isChanging ? ['Inner arc: changes owner'] : []),
  ];
  const width = Math.max(...lines.map((line) => textWidth(line, 500))) * scale;
  const box = { x: 14 * scale, y: 6 * scale, width, height: lines.length * LINE_PX * scale };
  if (distanceToBox(box, layout.centre) < layout.outer || placer.reserveIfFree(box) === undefined) return null;
  return (
    <g data-part="band-legend" fontSize={LABEL_FONT_PX * scale} fill="var(--ink-2)" dominantBaseline="central">
      {lines.map((line, i) => (
        <text key={line} x={box.x} y={box.y + (i + 0.5) * LINE_PX * scale}>
          {line}
        </text>
      ))}
    </g>
  );
}
