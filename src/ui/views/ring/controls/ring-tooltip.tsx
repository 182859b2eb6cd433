// The ring's tooltip, placed near the pointer so that it does not cover a node.

import type { NodeId } from '../../../../base/ids';
import { type Box, candidateBoxesAround, choosePosition, diagramBounds } from '../geometry/label-placement';
import type { Point, RingLayout } from '../geometry/ring-geometry';

interface RingTooltipProps {
  readonly text: string;
  readonly at: Point;
  readonly layout: RingLayout;
  readonly boxes: ReadonlyMap<NodeId, Box>;
  readonly scale: number;
}

export function RingTooltip({ text, at, layout, boxes, scale }: RingTooltipProps) {
  const width = Math.min(layout.width - 8, (text.length * 6.6 + 18) * scale);
  const height = 24 * scale;
  const candidates = candidateBoxesAround(at, { width: 32, height: 32 }, width, height);
  const box = choosePosition(candidates, { boxes: [...boxes.values()], band: undefined }, diagramBounds(layout))?.box;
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
