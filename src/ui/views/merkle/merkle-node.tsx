// Draws one Merkle tree node: both replicas' hashes and, if it is collapsed, a summary of its subtree.
import { truncateMiddle } from '../../format/truncate';
import type { PlacedNode, TreeLayout } from './merkle-layout';
import { isEmptyAt, levelOf, type NodeState, type TreeScene } from './merkle-scene';
import { captionOf, describeTreeNode, shortHashes, treeNodeName } from './merkle-text';

export const STATE_COLOURS: Readonly<Record<NodeState, string>> = {
  differs: 'var(--warn)',
  matches: 'var(--ok)',
  unvisited: 'var(--line-strong)',
  pending: 'var(--accent)',
};

/** SVG path of an equals sign. The signs are drawn as paths because the bundled fonts lack ≠. */
const EQUALS = 'M-4 -2h8M-4 2h8';
const SIGNS: Readonly<Record<NodeState, string>> = {
  differs: `${EQUALS}M2.5 -5.5l-5 11`,
  matches: EQUALS,
  unvisited: EQUALS,
  pending: 'M-4 0h8m-3 -3l3 3l-3 3',
};
const PARTS: Readonly<Record<NodeState, string>> = {
  differs: 'differing',
  matches: 'skipped',
  unvisited: '',
  pending: '',
};

interface ShapeProps {
  readonly scene: TreeScene;
  readonly layout: TreeLayout;
  readonly node: PlacedNode;
}

interface TreeNodeProps extends ShapeProps {
  readonly isTabStop: boolean;
  readonly isSelected: boolean;
  readonly onFocus: () => void;
  readonly onOpen: () => void;
}

export function TreeNode({ isTabStop, isSelected, onFocus, onOpen, ...shape }: TreeNodeProps) {
  const { scene, layout, node } = shape;
  const { id, x, y, width, state, isExpanded } = node;
  const isBucket = levelOf(id) === scene.depth;
  const box = { x: -width / 2, y: -layout.boxHeight / 2, width, height: layout.boxHeight, rx: 6 };
  const label = describeTreeNode(scene, id);

  return (
    <g
      role="treeitem"
      aria-label={label}
      aria-level={levelOf(id) + 1}
      aria-expanded={isBucket ? undefined : isExpanded}
      aria-selected={isSelected}
      tabIndex={isTabStop ? 0 : -1}
      data-hash={id}
      data-state={state}
      data-part={[id === 1 && 'root', isBucket && 'bucket', PARTS[state]].filter(Boolean).join(' ')}
      transform={`translate(${x} ${y})`}
      dominantBaseline="central"
      className="cursor-pointer motion-safe:transition-opacity motion-safe:duration-300 motion-safe:starting:opacity-0"
      onFocus={onFocus}
      onClick={onOpen}
    >
      <title>{label}</title>
      {layout.isRoomy && !isExpanded && state !== 'pending' && <CollapsedSubtree {...shape} />}
      <rect {...box} fill="var(--panel)" />
      <rect
        {...box}
        fill={STATE_COLOURS[state]}
        fillOpacity={state === 'unvisited' ? 0 : 0.07}
        stroke={STATE_COLOURS[state]}
        strokeWidth={(state === 'differs' ? 1.5 : 1) + (isSelected ? 1 : 0)}
        strokeDasharray={state === 'pending' || isEmptyAt(scene, id) ? '3 3' : undefined}
        className="transition-colors duration-300"
      />
      <Hashes {...shape} />
      {scene.numbersBoxes && !isBucket && (
        <text x={id === 1 ? box.x - 12 : box.x + 2} y={id === 1 ? 0 : box.y - 7} fontWeight={600} fill="var(--ink)">
          {id}
        </text>
      )}
    </g>
  );
}

const textColourOf = (state: NodeState): string => (state === 'unvisited' ? 'var(--ink-2)' : STATE_COLOURS[state]);

function Hashes({ scene, layout, node }: ShapeProps) {
  const { id, width, state, caption } = node;
  const known = scene.hashes.get(id);
  const hashes = known === undefined ? ['····', '····'] : shortHashes(known);
  const left = -width / 2;
  const renderSign = (x: number) => (
    <path
      d={SIGNS[state]}
      transform={`translate(${x} 0)`}
      fill="none"
      stroke={textColourOf(state)}
      strokeWidth={1.4}
      strokeLinecap="round"
    />
  );

  if (layout.isRoomy) {
    return (
      <>
        {scene.pair.map((name, side) => (
          <g key={name} className="font-mono" transform={`translate(0 ${side * 16 - 8})`}>
            <text x={left + 27} textAnchor="end" fontWeight={600} fill="var(--ink)">
              {truncateMiddle(name, 3)}
            </text>
            <text x={left + 33} fill={state === 'unvisited' ? 'var(--ink-2)' : 'var(--ink)'}>
              {hashes[side]}
            </text>
          </g>
        ))}
        {renderSign(left + 73)}
      </>
    );
  }

  if (isEmptyAt(scene, id)) {
    return (
      <text textAnchor="middle" fill={textColourOf(state)}>
        empty
      </text>
    );
  }

  const centre = left + 47;
  return (
    <>
      {scene.pair.map((name, side) => (
        <text key={name} x={centre + side * 50 - 25} textAnchor="middle" className="font-mono" fill="var(--ink)">
          {hashes[side]}
        </text>
      ))}
      {renderSign(centre)}
      <text x={-left - 8} textAnchor="end" fill={textColourOf(state)}>
        {caption}
      </text>
    </>
  );
}

/** The maximum length of a caption below a box, in characters. */
const MAX_CAPTION = 14;

/** Draws the summary below an unexpanded node: a bucket's name and key count, or a triangle for a subtree. */
function CollapsedSubtree({ scene, layout, node }: ShapeProps) {
  const [what, verb] = captionOf(scene, node.id);
  const top = layout.boxHeight / 2;
  const isBucket = levelOf(node.id) === scene.depth;
  const renderTwoLines = (x: number, y: number, first: string, second: string) => (
    <g textAnchor="middle" fill={textColourOf(node.state)}>
      <text x={x} y={y} fontWeight={600}>
        {first}
      </text>
      <text x={x} y={y + 15}>
        {second}
      </text>
    </g>
  );
  if (isBucket) {
    const long = `${what} ${verb}`;
    return renderTwoLines(0, top + 12, treeNodeName(node.id, scene), long.length <= MAX_CAPTION ? long : what);
  }
  if (node.triangleX === undefined) return null;
  const x = node.triangleX - node.x;
  const base = layout.rowHeight - top + 4;
  const half = node.width / 2 - 4;
  const colour = STATE_COLOURS[node.state];
  return (
    <>
      <path
        d={`M0 ${top}L${x + half} ${base}H${x - half}z`}
        fill={colour}
        fillOpacity={0.12}
        stroke={colour}
        strokeDasharray="3 3"
      />
      {renderTwoLines(x, base + 12, what, verb)}
    </>
  );
}
