// A grid with one cell for each node, between its legend and the actions on the selected nodes.

import { type PointerEvent, useEffect, useMemo, useRef, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { type Size, useSize } from '../../browser/use-size';
import { useActions } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { useScreen } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import { beginDrawing, drawAndRecord, pointerPosition } from '../common/canvas';
import { useTheme } from '../common/use-theme';
import { hasControls } from '../network/scene/use-network-frame';
import { distance, type Point } from '../picture/geometry/ring-geometry';
import { useStableValue } from '../picture/use-stable-value';
import type { Grouping } from './cell-groups';
import { CELL_STYLES, drawGrid } from './draw-grid';
import { layoutGrid, nodesBetween } from './grid-layout';
import type { GridPicture } from './grid-picture';
import { SelectionBar } from './selection-bar';

interface NodeGridProps {
  readonly grouping: Grouping;
  readonly picture: GridPicture;
  /** A line below the cells. An empty one keeps its space. */
  readonly note?: string;
  /** A compact grid has only its cells and a title. */
  readonly isCompact?: boolean;
}

export function NodeGrid({ grouping, picture, note, isCompact = false }: NodeGridProps) {
  const [area, size] = useSize<HTMLDivElement>();
  const { toggleNode } = useActions();
  const canAct = useCanAct();
  const hasActions = useScreen(({ guide }) => hasControls(guide));

  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const [block, setBlock] = useState<readonly NodeId[]>([]);
  const selected = selectedNode === undefined ? block : [selectedNode];
  const onSelect = (nodes: readonly NodeId[]) => {
    setBlock(nodes.length > 1 ? nodes : []);
    useUiStore.getState().select({ selectedNode: nodes.length === 1 ? nodes[0] : undefined });
  };
  const onToggle = canAct && hasActions && selectedNode ? () => void toggleNode(selectedNode) : undefined;

  return (
    <div className="flex min-h-0 min-w-0 grow flex-col gap-1.5">
      {isCompact ? (
        <p className="truncate text-xs text-ink-2">{compactTitle(grouping, picture)}</p>
      ) : (
        <Legend picture={picture} />
      )}
      <div ref={area} className="relative min-h-0 grow select-none">
        {size && <GridCanvas {...{ size, grouping, picture, selected, isCompact, onSelect, onToggle }} />}
      </div>
      {note !== undefined && <p className="min-h-5 font-medium">{note}</p>}
      {!isCompact && hasActions && <SelectionBar nodes={grouping.nodes} selected={selected} onSelect={onSelect} />}
    </div>
  );
}

function compactTitle({ nodes, sides }: Grouping, { classes }: GridPicture): string {
  const down = classes.find(({ tone }) => tone === 'down')?.nodes.length ?? 0;
  const state = down === 0 ? 'all running' : `${down.toLocaleString('en')} down`;
  return `${countOf(nodes.length, 'node')}${sides.length > 0 ? ` on ${sides.length} sides` : ''}, ${state}`;
}

function Legend({ picture }: Pick<NodeGridProps, 'picture'>) {
  const theme = useTheme();
  const height = picture.circled ? 'min-h-[2lh]' : ''; // a long legend wraps as its counts grow, which would move the cells
  const present = picture.classes.filter(({ nodes }) => nodes.length > 0);

  return (
    <ul
      aria-label="Cells"
      className={`flex flex-wrap content-end gap-x-3.5 text-ink-2 max-sm:text-xs low:text-xs ${height}`}
    >
      {present.map(({ tone, label, nodes }) => (
        <li key={tone} className={`flex items-center gap-1 ${tone === 'plain' ? 'low:sr-only' : ''}`}>
          <span
            className="size-3 forced-color-adjust-none"
            style={{ background: theme[CELL_STYLES[tone].colour], opacity: CELL_STYLES[tone].opacity }}
          />
          {label}: <b className="font-semibold text-ink tabular-nums">{nodes.length.toLocaleString('en')}</b>
        </li>
      ))}
      {picture.circled && (
        <li className="flex items-center gap-1">
          <span className="size-3 rounded-full border-2 border-ink" />
          {picture.circled.label}
        </li>
      )}
    </ul>
  );
}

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

function GridCanvas({ size, grouping, isCompact, onSelect, onToggle, ...changing }: GridCanvasProps) {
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
