// The lines of a Merkle tree. The whole tree is always there, faintly, and the paths to the differing buckets light up.

import { centreOf } from '../picture/geometry/label-placement';
import type { Point } from '../picture/geometry/ring-geometry';
import { pathThrough } from '../picture/picture-layout';
import type { PlacedNode, TreeLayout } from './merkle-layout';
import {
  differsAt,
  isAboveRepair,
  isAhead,
  levelOf,
  type TreeScene,
  treeNodeState,
  withoutHidden,
} from './merkle-scene';

interface TreeBranchesProps {
  readonly scene: TreeScene;
  readonly layout: TreeLayout;
  /** The stroke width of a lit path. */
  readonly pathWidth: number;
}

const FAINT = 'var(--line-strong)';
const FAINT_OPACITY = 0.65;
/** Branches that would be closer than this are drawn as one. */
const MIN_PITCH = 3.5;

export function TreeBranches({ scene, layout, pathWidth }: TreeBranchesProps) {
  const nodes = withoutHidden(scene, layout.nodes);
  const { levels } = layout;
  const folded = nodes.filter(({ id, isExpanded }) => !isExpanded && levelOf(id) < scene.depth);

  return (
    <g strokeWidth={pathWidth / 3}>
      {folded.map((node) => {
        const edges = edgesBelow(centreOf(node.box), node, levels.slice(levelOf(node.id) + 1));
        const lit = withoutHidden(scene, edges).filter(({ id }) => differsAt(scene, id));
        const dots = edges.map(({ to }) => `M${to.x} ${to.y}h0.01`).join('');
        return (
          <g key={node.id} stroke={FAINT}>
            <path d={pathOf(edges)} strokeOpacity={FAINT_OPACITY} />
            <path d={dots} strokeWidth={1.15 * pathWidth} />
            {lit.length > 0 && <path d={pathOf(lit)} stroke="var(--warn)" strokeOpacity={FAINT_OPACITY} />}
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

/** The line to the tree node `id`. */
interface Edge {
  readonly id: number;
  readonly from: Point;
  readonly to: Point;
}

type Subtree = Pick<PlacedNode, 'id' | 'left' | 'right'>;

const pathOf = (edges: readonly Edge[]): string => edges.map(({ from, to }) => pathThrough([from, to])).join('');

/** The edges of a full binary tree, down through the y of each of `levels`. */
function edgesBelow(from: Point, { id, left, right }: Subtree, levels: readonly number[]): readonly Edge[] {
  const [y, ...lower] = levels;
  if (y === undefined) return [];

  const middle = (left + right) / 2;
  if (middle - left < MIN_PITCH) return [{ id, from, to: { x: middle, y: lower.at(-1) ?? y } }];

  const halves = [
    { id: 2 * id, left, right: middle },
    { id: 2 * id + 1, left: middle, right },
  ];
  return halves.flatMap((half) => {
    const to = { x: (half.left + half.right) / 2, y };
    return [{ id: half.id, from, to }, ...edgesBelow(to, half, lower)];
  });
}
