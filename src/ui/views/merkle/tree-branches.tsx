// The lines of a Merkle tree. The whole tree is always there, faintly, and the paths to the differing buckets light up.
import { pathThrough } from '../picture/picture-layout';
import { centreOf } from '../ring/geometry/label-placement';
import type { Point } from '../ring/geometry/ring-geometry';
import type { PlacedNode, TreeLayout } from './merkle-layout';
import { isAboveRepair, isAhead, levelOf, type TreeScene, treeNodeState } from './merkle-scene';

interface TreeBranchesProps {
  readonly scene: TreeScene;
  readonly layout: TreeLayout;
  /** The stroke width of a lit path. */
  readonly pathWidth: number;
}

const FAINT = 'var(--line-strong)';
const FAINT_OPACITY = 0.55;
/** Branches that would be closer than this are drawn as one. */
const MIN_PITCH = 4;

export function TreeBranches({ scene, layout: { nodes, levels }, pathWidth }: TreeBranchesProps) {
  const folded = nodes.filter(({ id, isExpanded }) => !isExpanded && levelOf(id) < scene.depth);

  return (
    <g strokeWidth={pathWidth / 3}>
      {folded.map((node) => {
        const state = treeNodeState(scene, node.id);
        const edges = edgesBelow(centreOf(node.box), node, levels.slice(levelOf(node.id) + 1));
        return (
          <g
            key={node.id}
            data-subtree={node.id}
            data-part={state === 'matches' ? 'skipped' : undefined}
            stroke={state === 'differs' ? 'var(--warn)' : FAINT}
          >
            <path d={edges.map(pathThrough).join('')} strokeOpacity={FAINT_OPACITY} />
            <path d={edges.map(([, { x, y }]) => `M${x} ${y}h0.01`).join('')} strokeWidth={1.15 * pathWidth} />
          </g>
        );
      })}
      {nodes.map(({ id, box, parent }) => {
        if (parent === undefined) return null;

        const colour = litColour(scene, id);
        return (
          <path
            key={id}
            d={pathThrough([centreOf(parent.box), centreOf(box)])}
            stroke={colour ?? FAINT}
            strokeOpacity={colour ? 1 : FAINT_OPACITY}
            strokeWidth={colour && !scene.pending.has(id) ? pathWidth : undefined}
            strokeDasharray={scene.pending.has(id) ? '2 5' : undefined}
            className="duration-500 motion-safe:transition-[stroke]"
          />
        );
      })}
    </g>
  );
}

/** The colour of the edge that leads to a node, unless it stays faint. */
function litColour(scene: TreeScene, id: number): string | undefined {
  if (isAhead(scene, id)) return undefined;
  if (scene.pending.has(id)) return 'var(--accent)';
  if (treeNodeState(scene, id) === 'differs') return 'var(--warn)';
  return isAboveRepair(scene, id) ? 'var(--ok)' : undefined;
}

type Span = Pick<PlacedNode, 'left' | 'right'>;

/** The edges of a full binary tree from `top` down through the y of each of `levels`. */
function edgesBelow(
  top: Point,
  { left, right }: Span,
  levels: readonly number[],
): readonly (readonly [Point, Point])[] {
  const [y, ...lower] = levels;
  if (y === undefined) return [];

  const middle = (left + right) / 2;
  if (middle - left < MIN_PITCH) return [[top, { x: middle, y: lower.at(-1) ?? y }]];

  const halves = [
    { left, right: middle },
    { left: middle, right },
  ];
  return halves.flatMap((half) => {
    const child = { x: (half.left + half.right) / 2, y };
    return [[top, child] as const, ...edgesBelow(child, half, lower)];
  });
}
