// Draws one Merkle tree with both replicas' hashes at each node, above a strip of all buckets.

import { type KeyboardEvent, useContext, useMemo, useState } from 'react';
import { useSize } from '../../browser/use-size';
import { MainDiagram, useHiddenParts } from '../../session/use-screen';
import {
  CAPTION_HEIGHT,
  countVisibleLevels,
  layoutTree,
  MIN_ROW,
  type PlacedNode,
  type TreeLayout,
} from './merkle-layout';
import { STATE_COLOURS, TreeNode } from './merkle-node';
import { bucketsUnder, bucketToSelect, differsAt, levelOf, type TreeScene } from './merkle-scene';

/** Lengths are in sixteenths of a rem, so the drawing follows the projector mode's font size. */
const STRIP_HEIGHT = 46;
const LABEL_WIDTH = 56;
const MARGIN = 3;
/** A tree narrower than this has no level labels. */
const NARROW_WIDTH = 480;
const MAX_ZOOM = 1.7;
/** Trees of up to this many rows get two-line boxes even if the view must then scroll, except in a narrow lesson. */
const ALWAYS_ROOMY_ROWS = 4;

interface MerkleTreeProps {
  readonly scene: TreeScene;
  /** The bucket whose keys are listed first. */
  readonly focus: number | undefined;
  /** Whether the user picked the `focus` bucket, rather than the view choosing it. */
  readonly isOpened: boolean;
  readonly onOpen: (bucket: number) => void;
}

export function MerkleTree({ scene: compared, focus, isOpened, onOpen }: MerkleTreeProps) {
  const numbersBoxes = useHiddenParts().includes('bucket-numbers');
  const scene = useMemo(() => ({ ...compared, numbersBoxes }), [compared, numbersBoxes]);
  const [ref, size] = useSize<HTMLDivElement>();

  const rows = countVisibleLevels(scene, isOpened ? focus : undefined);
  const stripHeight = rows > ALWAYS_ROOMY_ROWS ? STRIP_HEIGHT : 0;
  const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  const isNarrow = size !== undefined && size.width < NARROW_WIDTH * rem;
  // A lesson has less height, and its tree must fit without scrolling.
  const isLarge = useContext(MainDiagram);
  const compactHeight = rows * (isNarrow && !isLarge ? MIN_ROW.narrow : MIN_ROW.compact);
  const mayBeCompact = stripHeight > 0 || (isNarrow && isLarge);
  const treeHeight = mayBeCompact ? compactHeight : (rows - 1) * MIN_ROW.roomy + 42 + CAPTION_HEIGHT;
  const minHeight = treeHeight + stripHeight + 2 * MARGIN;

  const drawing = useMemo(() => {
    if (size === undefined || size.width === 0) return undefined;
    const fit = Math.min(size.width / (stripHeight > 0 ? 720 : 480), size.height / Math.max(340, minHeight));
    const scale = Math.max(rem, Math.min(MAX_ZOOM * rem, fit));
    const width = size.width / scale;
    const height = Math.max(minHeight, size.height / scale);
    const left = isNarrow ? 1 : LABEL_WIDTH;
    const space = { width: width - left - 1, height: height - stripHeight - 2 * MARGIN };
    return { width, height, left, space, layout: layoutTree(scene, space, focus, isOpened) };
  }, [size, scene, focus, isOpened, minHeight, stripHeight, rem, isNarrow]);

  return (
    <div ref={ref} className="relative grow" style={{ minHeight: `${minHeight / 16}rem` }}>
      {drawing && (
        <svg
          role="presentation"
          viewBox={`${-drawing.left} ${-MARGIN} ${drawing.width} ${drawing.height}`}
          className="absolute inset-0 size-full overflow-visible"
          fontSize={12}
        >
          {drawing.left === LABEL_WIDTH &&
            drawing.layout.rows.slice(0, deepestLevel(drawing.layout, scene) + 1).map((y, level) => (
              <text key={y} x={-LABEL_WIDTH} y={y} dominantBaseline="central" fill="var(--ink-2)">
                {level === 0 ? 'root' : level === scene.depth ? 'buckets' : `level ${level}`}
              </text>
            ))}
          {stripHeight > 0 && <BucketStrip scene={scene} layout={drawing.layout} {...drawing.space} />}
          <TreeNodes scene={scene} layout={drawing.layout} focus={focus} onOpen={onOpen} />
        </svg>
      )}
    </div>
  );
}

const deepestLevel = ({ nodes }: TreeLayout, scene: TreeScene): number =>
  differsAt(scene, 1) || scene.pending.size > 0 ? scene.depth : Math.max(...nodes.map(({ id }) => levelOf(id)));

const curvePath = (x1: number, y1: number, x2: number, y2: number): string =>
  `M${x1} ${y1}C${x1} ${(y1 + y2) / 2} ${x2} ${(y1 + y2) / 2} ${x2} ${y2}`;

interface NodesProps extends Pick<MerkleTreeProps, 'scene' | 'focus' | 'onOpen'> {
  readonly layout: TreeLayout;
}

// The tree is one tab stop. Arrow keys move within it, and Enter lists the keys below a node.
function TreeNodes({ scene, layout, focus, onOpen }: NodesProps) {
  const { nodes, boxHeight } = layout;
  const [visited, setVisited] = useState(1);
  const current = nodes.find(({ id }) => id === visited) ?? nodes[0];

  const onKeyDown = (event: KeyboardEvent<SVGGElement>): void => {
    if (current === undefined) return;
    const place = nodes.indexOf(current);
    const targets: Readonly<Record<string, PlacedNode | undefined>> = {
      ArrowDown: nodes[place + 1],
      ArrowUp: nodes[place - 1],
      ArrowLeft: current.parent,
      ArrowRight: nodes.find(({ parent }) => parent === current),
    };
    if (event.key === 'Enter' || event.key === ' ') onOpen(bucketToSelect(scene, current.id));
    else if (!(event.key in targets)) return;
    event.preventDefault();
    event.stopPropagation();
    event.currentTarget.querySelector<SVGElement>(`[data-hash="${targets[event.key]?.id}"]`)?.focus();
  };

  return (
    <>
      <g fill="none">
        {nodes.map(
          ({ id, x, y, state, parent }) =>
            parent && (
              <path
                key={id}
                d={curvePath(parent.x, parent.y + boxHeight / 2, x, y - boxHeight / 2)}
                stroke={state === 'matches' ? 'var(--field-line)' : STATE_COLOURS[state]}
                strokeWidth={state === 'differs' ? 2 : 1}
                strokeDasharray={state === 'pending' || state === 'unvisited' ? '3 3' : undefined}
              />
            ),
        )}
      </g>
      <g role="tree" aria-label={`Merkle trees of ${scene.pair.join(' and ')}`} onKeyDown={onKeyDown}>
        {nodes.map((node) => (
          <TreeNode
            key={node.id}
            scene={scene}
            layout={layout}
            node={node}
            isTabStop={node === current}
            isSelected={focus !== undefined && node.id === 2 ** scene.depth + focus}
            onFocus={() => setVisited(node.id)}
            onOpen={() => onOpen(bucketToSelect(scene, node.id))}
          />
        ))}
      </g>
    </>
  );
}

interface BucketStripProps {
  readonly scene: TreeScene;
  readonly layout: TreeLayout;
  readonly width: number;
  /** The tree's height in px, without the row of buckets below it. */
  readonly height: number;
}

/** Draws all buckets of the range as a strip, coloured by whether they match or differ. */
function BucketStrip({ scene, layout, width, height }: BucketStripProps) {
  const buckets = 2 ** scene.depth;
  const top = height + 16;
  const bar = 12;

  const spans = { matches: '', differs: '' };
  const collectBucketSpans = (id: number): void => {
    if (!scene.hashes.has(id)) return;
    const state = differsAt(scene, id) ? 'differs' : 'matches';
    if (state === 'differs' && id < buckets) return void [2 * id, 2 * id + 1].map(collectBucketSpans);
    const [first, end] = bucketsUnder(id, scene.depth);
    const length = Math.max(state === 'differs' ? 2 : 0.5, ((end - first) * width) / buckets - 1);
    spans[state] += `M${(first * width) / buckets} ${top}h${length}v${bar}h${-length}z`;
  };
  collectBucketSpans(1);

  return (
    <g data-part="bucket">
      <rect y={top} width={width} height={bar} fill="var(--raised)" />
      <path d={spans.matches} fill="var(--ok)" opacity={0.3} />
      <path d={spans.differs} fill="var(--warn)" />
      {layout.nodes
        .filter(({ id, state }) => id >= buckets && state === 'differs')
        .map(({ id, x }) => (
          <path
            key={id}
            d={curvePath(x, height, ((id - buckets + 0.5) * width) / buckets, top)}
            fill="none"
            stroke="var(--warn)"
          />
        ))}
      <g fill="var(--ink-2)">
        <text y={top + bar + 14}>bucket 0</text>
        <text x={width / 2} y={top + bar + 14} textAnchor="middle">
          all buckets, in order
        </text>
        <text x={width} y={top + bar + 14} textAnchor="end">
          bucket {buckets - 1}
        </text>
      </g>
    </g>
  );
}
