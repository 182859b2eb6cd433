// The grid's canvas. A click selects a node, a double click kills or starts it, and a drag selects a block.
import { type PointerEvent, useEffect, useMemo, useRef } from 'react';
import type { NodeId } from '../../../base/ids';
import type { Size } from '../../browser/use-size';
import { beginDrawing, drawAndRecord, pointerPosition } from '../common/canvas';
import { useTheme } from '../common/use-theme';
import { distance, type Point } from '../ring/geometry/ring-geometry';
import { useStableValue } from '../ring/scene/use-stable-value';
import type { Grouping } from './cell-groups';
import { drawGrid } from './draw-grid';
import { layoutGrid, nodesBetween } from './grid-layout';
import type { GridPicture } from './grid-picture';

interface GridCanvasProps {
  readonly size: Size;
  readonly grouping: Grouping;
  readonly picture: GridPicture;
  readonly selected: readonly NodeId[];
  readonly isCompact: boolean;
  readonly onSelect: (nodes: readonly NodeId[]) => void;
  readonly onToggle: (() => void) | undefined;
}

const HEADING_PX = { full: 24, compact: 6 };
const DRAG_THRESHOLD_PX = 5;

export function GridCanvas({ size, grouping, isCompact, onSelect, onToggle, ...changing }: GridCanvasProps) {
  const theme = useTheme();
  const canvas = useRef<HTMLCanvasElement>(null);
  const pressedAt = useRef<Point>(undefined);
  const { picture, selected } = useStableValue(changing);
  const headingPx = isCompact ? HEADING_PX.compact : HEADING_PX.full * theme.scale;
  const layout = useMemo(() => layoutGrid(grouping.groups, size, headingPx), [grouping, size, headingPx]);
  const isPartitioned = grouping.sides.length > 0;

  useEffect(() => {
    const context = canvas.current && beginDrawing(canvas.current, layout.width, layout.height);
    const drawing = { layout, picture, selected, isPartitioned, isCompact, theme };
    if (canvas.current && context) drawAndRecord(canvas.current, context, (on) => drawGrid(on, drawing));
  }, [layout, picture, selected, isPartitioned, isCompact, theme]);

  const press = (event: PointerEvent<HTMLElement>) => {
    if (event.button !== 0) return;
    pressedAt.current = pointerPosition(event);
    event.currentTarget.setPointerCapture(event.pointerId);
  };
  const move = (event: PointerEvent<HTMLElement>) => {
    const from = pressedAt.current;
    const at = pointerPosition(event);
    if (from === undefined) event.currentTarget.title = nodesBetween(layout, at, at)[0] ?? '';
    else if (distance(from, at) >= Math.max(DRAG_THRESHOLD_PX, 1.5 * layout.pitch))
      onSelect(nodesBetween(layout, from, at));
  };
  const release = (event: PointerEvent<HTMLElement>) => {
    const from = pressedAt.current;
    const at = pointerPosition(event);
    if (from !== undefined) onSelect(nodesBetween(layout, from, distance(from, at) < DRAG_THRESHOLD_PX ? from : at));
  };

  const counts = picture.classes.flatMap(({ label, nodes }) => (nodes.length === 0 ? [] : `${label}: ${nodes.length}`));
  const titles = layout.headings.map(({ title }) => title);
  return (
    <canvas
      ref={canvas}
      role="img"
      aria-label={[`Grid of ${grouping.nodes.length} nodes`, ...titles, ...counts].join('; ')}
      className="absolute inset-0 size-full cursor-crosshair touch-pan-y touch-pinch-zoom"
      onPointerDown={press}
      onPointerMove={move}
      onPointerUp={release}
      onLostPointerCapture={() => {
        pressedAt.current = undefined;
      }}
      onDoubleClick={onToggle}
    />
  );
}
