// A grid with one cell for each node, between its legend and the actions on the selected nodes.

import { useState } from 'react';
import type { NodeId } from '../../../base/ids';
import { useSize } from '../../browser/use-size';
import { useActions } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { countText } from '../../format/numbers';
import { useUiStore } from '../../state/ui-store';
import { useTheme } from '../common/use-theme';
import { hasControls, useLessonStepScene } from '../ring/scene/use-ring-frame';
import type { Grouping } from './cell-groups';
import { CELL_STYLES } from './draw-grid';
import { GridCanvas } from './grid-canvas';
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
  const hasActions = hasControls(useLessonStepScene());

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
  return `${countText(nodes.length, 'node')}${sides.length > 0 ? ` on ${sides.length} sides` : ''}, ${state}`;
}

function Legend({ picture }: Pick<NodeGridProps, 'picture'>) {
  const theme = useTheme();
  const height = picture.circled ? 'min-h-[2lh]' : ''; // a long legend wraps as its counts grow, which would move the cells
  const present = picture.classes.filter(({ nodes }) => nodes.length > 0);

  return (
    <ul aria-label="Cells" className={`flex flex-wrap content-end gap-x-3.5 text-ink-2 max-sm:text-xs ${height}`}>
      {present.map(({ tone, label, nodes }) => (
        <li key={tone} className="flex items-center gap-1">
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
