// The ring's tooltip, placed near the pointer so that it does not cover a node.

import type { NodeId } from '../../../../base/ids';
import { candidateBoxesAround, choosePosition, diagramBounds } from '../geometry/label-placement';
import type { Point, RingLayout } from '../geometry/ring-geometry';

interface RingTooltipProps {
  readonly text: string;
  readonly at: Point;
  readonly layout: RingLayout;
  readonly points: ReadonlyMap<NodeId, Point>;
  readonly scale: number;
}

export function RingTooltip({ text, at, layout, points, scale }: RingTooltipProps) {
  const width = Math.min(layout.width - 8, (text.length * 6.6 + 18) * scale);
  const height = 24 * scale;
  const discs = [...points.values()].map((centre) => ({ centre, radius: layout.nodeRadius }));
  const candidates = candidateBoxesAround(at, 16, width, height);
  const box = choosePosition(candidates, { boxes: [], discs, band: undefined }, diagramBounds(layout))?.box;
  if (box === undefined) return null;
  return (
    <div
      className="pointer-events-none absolute z-10 flex items-center justify-center rounded-md bg-ink px-2 text-bg"
      style={{ left: box.x, top: box.y, width: box.width, height: box.height, fontSize: `${12 * scale}px` }}
    >
      <span className="truncate">{text}</span>
    </div>
  );
}
