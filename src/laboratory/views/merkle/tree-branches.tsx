// The lines of a Merkle tree. The paths to the differing buckets light up, and a folded subtree is drawn faintly.

import { centreOf } from '../picture/geometry/label-placement';
import type { Point } from '../picture/geometry/ring-geometry';
import { bottomOf, pathThrough } from '../picture/picture-layout';
import type { MerkleLayout, PlacedNode } from './merkle-layout';
import { isAboveRepair, isOnPathTo, levelOf, type TreeScene, treeNodeState, withoutHidden } from './merkle-scene';

interface TreeBranchesProps {
  readonly scene: TreeScene;
  readonly layout: MerkleLayout;
  /** The bucket of the key in question. Its path stands out unless a comparison colours it. */
  readonly keyBucket: number | undefined;
}

const FAINT = 'var(--line-strong)';
const LIT_WIDTH = 3.5;
/** Branches that would be closer than this are drawn as one. */
const MIN_PITCH = 3.5;

export function TreeBranches({ scene, layout, keyBucket }: TreeBranchesProps) {
  const nodes = withoutHidden(scene, layout.nodes);
  const folded = nodes.filter(({ id, isExpanded }) => !isExpanded && levelOf(id) < scene.depth);

  const line = (key: string, id: number, points: readonly Point[], isInFlight = false) => {
    const colour = isInFlight ? 'var(--accent)' : litColour(scene, id, keyBucket);
    return (
      <path
        key={key}
        d={pathThrough(points)}
        stroke={colour ?? FAINT}
        strokeWidth={colour && !isInFlight ? LIT_WIDTH : undefined}
        strokeDasharray={isInFlight ? '2 5' : undefined}
        className="duration-500 motion-safe:transition-[stroke]"
      />
    );
  };

  return (
    <g strokeWidth={1.4}>
      {folded.map((node) => {
        const from = { x: centreOf(node.box).x, y: bottomOf(node.box) };
        const d = fanBelow(from, node, scene.depth - levelOf(node.last), layout.base);
        return <path key={node.id} d={d} stroke={FAINT} strokeOpacity={0.65} strokeWidth={1} />;
      })}
      {layout.stubs.map(
        ({ parent, beside, box }) =>
          nodes.includes(beside) && (
            <path key={`${box.x} ${box.y}`} d={pathThrough([centreOf(parent.box), centreOf(box)])} stroke={FAINT} />
          ),
      )}
      {nodes.map(
        ({ id, box, parent }) =>
          parent && line(`to ${id}`, id, [centreOf(parent.box), centreOf(box)], scene.pending.has(id)),
      )}
      {layout.cards.map(({ node, box }) => {
        const from = centreOf(node.box);
        const isDrawn = levelOf(node.id) === scene.depth && nodes.includes(node);
        return isDrawn && line(`below ${node.id}`, node.id, [from, { x: from.x, y: box.y }]);
      })}
    </g>
  );
}

/** The colour of the edge that leads to a node, unless it stays faint. */
function litColour(scene: TreeScene, id: number, keyBucket: number | undefined): string | undefined {
  if (treeNodeState(scene, id) === 'differs') return 'var(--warn)';
  if (isAboveRepair(scene, id)) return 'var(--ok)';
  return isOnPathTo(scene, id, keyBucket) ? 'var(--accent)' : undefined;
}

type Span = Pick<PlacedNode, 'left' | 'right'>;

/** The path of a full binary tree of `levels` levels, from `from` down to `base`. */
function fanBelow(from: Point, { left, right }: Span, levels: number, base: number): string {
  if (levels === 0) return '';

  const middle = (left + right) / 2;
  if (middle - left < MIN_PITCH) return pathThrough([from, { x: middle, y: base }]);

  const halves = [
    { left, right: middle },
    { left: middle, right },
  ];
  const paths = halves.map((half) => {
    const to = { x: (half.left + half.right) / 2, y: from.y + (base - from.y) / Math.min(levels, 3) };
    return pathThrough([from, to]) + fanBelow(to, half, levels - 1, base);
  });
  return paths.join('');
}
