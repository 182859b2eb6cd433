// Lays out a Merkle tree above the bucket that it leads to. The compared nodes get the room that they need, and the rest of
// the tree is drawn faintly between them. The work and the drawing are bounded by the room, not by the number of buckets.

import { sum } from 'd3';
import type { Size } from '../../browser/use-size';
import { type Box, boxAround, centreOf, labelPlacer } from '../picture/geometry/label-placement';
import { clamp, type Point } from '../picture/geometry/ring-geometry';
import { bottomOf, estimateWidth, FONT, type PictureLayout } from '../picture/picture-layout';
import { bucketsUnder, differsAt, isEmptyAt, levelOf, type TreeScene } from './merkle-scene';
import { captionOf, treeNodeName } from './merkle-text';

/** A node shows only whether its hashes are equal, or both hashes on one line, or a line for each replica. */
export type NodeShape = 'sign' | 'line' | 'stack';

export interface PlacedNode {
  readonly id: number;
  readonly box: Box;
  readonly parent: PlacedNode | undefined;
  readonly isExpanded: boolean;
  /** The part of the picture's width that its subtree has. */
  readonly left: number;
  readonly right: number;
}

export interface Caption {
  readonly id: number;
  readonly box: Box;
  readonly text: string;
}

export interface TreeLayout extends PictureLayout {
  /** In reading order: each node comes before its subtrees. */
  readonly nodes: readonly PlacedNode[];
  /** The y of the buckets' lower edges. */
  readonly base: number;
  /** The y of each level's centres, from the root down. */
  readonly levels: readonly number[];
}

export interface MerkleLayout extends TreeLayout {
  readonly shape: NodeShape;
  readonly captions: readonly Caption[];
  /** The line from the focused bucket to its keys. */
  readonly stem: readonly Point[];
  readonly keys: Box;
  readonly cost: Box;
}

export interface MerkleRequest {
  readonly scene: TreeScene;
  /** The whole tree, of which a round has so far compared only `scene`. It decides where the nodes are. */
  readonly outline?: TreeScene | undefined;
  /** The bucket whose keys are shown. The path to it is expanded first. */
  readonly focus: number | undefined;
  /** Whether that path is expanded even where the hashes match. */
  readonly isOpened: boolean;
  readonly hasHashes: boolean;
  /** The heights of the panels below the tree; 0 for one that is left out. */
  readonly keysHeight: number;
  readonly costHeight: number;
}

type TreeRequest = Pick<MerkleRequest, 'scene' | 'focus' | 'isOpened'>;

const SHAPES: Readonly<Record<NodeShape, Size>> = {
  sign: { width: 26, height: 26 },
  line: { width: 102, height: 24 },
  stack: { width: 80, height: 42 },
};
const ROOT = { width: 250, height: 34 };
/** What a box's number adds to its width. */
const NUMBER_WIDTH = 24;
const GAP = 3;
const ROW = { padding: 4, most: 110 };
const LINE = 20;
/** A tree of up to this depth is drawn whole while its roots match. */
const SMALL_DEPTH = 2;
const PANEL = { gap: 14, keys: 700, cost: 250, sideBySide: 720 };

/** A node that is drawn, and the nodes drawn directly below it. */
interface Branch {
  readonly id: number;
  children: readonly Branch[];
}

/** Expands the tree until it has `limit` leaves: first along the path to the focus, then level by level. */
function expand({ scene, focus, isOpened }: TreeRequest, limit: number): Branch {
  const leadsToFocus = (id: number) => {
    const [first, end] = bucketsUnder(id, scene.depth);
    return focus !== undefined && first <= focus && focus < end;
  };
  const isWhole = scene.depth <= SMALL_DEPTH && !isOpened && !differsAt(scene, 1);
  const childrenOf = (id: number): readonly number[] => {
    const isKnown = scene.hashes.has(2 * id) || scene.pending.has(2 * id);
    if (!isKnown || !(isWhole || differsAt(scene, id) || (isOpened && leadsToFocus(id)))) return [];
    return [2 * id, 2 * id + 1];
  };

  const root: Branch = { id: 1, children: [] };
  const queue = [root];
  let leaves = 1;
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const children = childrenOf(next.id).map((id): Branch => ({ id, children: [] }));
    if (children.length === 0 || leaves + children.length - 1 > limit) continue;

    next.children = children;
    leaves += children.length - 1;
    for (const child of children) queue.splice(leadsToFocus(child.id) ? 0 : queue.length, 0, child);
  }
  return root;
}

const leavesOf = (branch: Branch): readonly Branch[] =>
  branch.children.length === 0 ? [branch] : branch.children.flatMap(leavesOf);

const rowsOf = ({ children }: Branch): number => 1 + Math.max(0, ...children.map(rowsOf));

/** Returns the most detailed shape with which the path to a bucket fits. */
function chooseShape(request: MerkleRequest, room: Size) {
  const { scene, hasHashes } = request;
  const sizeOf = (shape: NodeShape) => ({
    ...SHAPES[shape],
    width: SHAPES[shape].width + (scene.numbersBoxes && shape !== 'sign' ? NUMBER_WIDTH : 0),
  });
  const limitOf = (shape: NodeShape) => Math.floor(room.width / (sizeOf(shape).width + GAP));

  const wanted = expand(request, limitOf('sign'));
  const needed = Math.min(leavesOf(wanted).length, scene.numbersBoxes ? Number.POSITIVE_INFINITY : scene.depth + 2);
  const fitsHeight = rowsOf(wanted) * (SHAPES.stack.height + 2 * ROW.padding) + 2 * LINE <= room.height;
  const shapes: readonly NodeShape[] = !hasHashes
    ? []
    : fitsHeight || scene.depth <= SMALL_DEPTH
      ? ['stack']
      : ['line'];
  const shape = shapes.find((each) => needed <= limitOf(each)) ?? 'sign';

  return {
    shape,
    size: sizeOf(shape),
    root: expand(request, limitOf(shape)),
    isCrowded: hasHashes && shape !== 'stack',
  };
}

export function layOutMerkle(request: MerkleRequest, room: Size): MerkleLayout {
  const { outline: scene = request.scene, focus, keysHeight, costHeight } = request;
  const isSideBySide = room.width >= PANEL.sideBySide;
  const panelsHeight = isSideBySide ? Math.max(keysHeight, costHeight) : keysHeight + costHeight;
  const free = room.height - panelsHeight - (panelsHeight > 0 ? 4 : 0);
  const { shape, size, root, isCrowded } = chooseShape({ ...request, scene }, { ...room, height: free });

  // The rows do not move while a round descends, so they are spaced for the whole depth.
  const top = Math.max(ROOT.height, size.height);
  const rowHeight = clamp((free - top - LINE - 8) / scene.depth, size.height + ROW.padding, ROW.most);
  const sizes = { root: shape === 'stack' ? size : ROOT, node: size, rowHeight, width: room.width };
  const { nodes, base, levels } = placeTree(root, scene.depth, sizes);

  const bucket = nodes.find(({ id }) => focus !== undefined && id === 2 ** scene.depth + focus);
  const x = bucket === undefined ? room.width / 2 : centreOf(bucket.box).x;
  const y = base + LINE + 12;
  const stem = bucket !== undefined && keysHeight > 0 ? [base, y].map((end) => ({ x, y: end })) : [];

  return {
    ...{ shape, nodes, base, levels, stem, isCrowded, width: room.width },
    ...panelsOf(request, room.width, { x, y }),
    height: panelsHeight > 0 ? y + panelsHeight : y - 4,
    captions: captionsOf(request.scene, nodes, { x: 0, y: 0, width: room.width, height: y }, base, stem),
  };
}

const DOT = { least: 4, most: 9, mostRow: 64 };

/** Lays out the path to one bucket as dots, below a root of the size `root`. It always fits into `room`. */
export function layOutDots(request: TreeRequest, root: Size, room: Size): TreeLayout {
  const { depth } = request.scene;
  const rowHeight = clamp((room.height - root.height) / depth, 0, DOT.mostRow);
  const side = clamp(rowHeight - 1, DOT.least, DOT.most);
  const branch = expand(request, depth + 1);
  return placeTree(branch, depth, { root, node: { width: side, height: side }, rowHeight, width: room.width });
}

interface TreeSizes {
  readonly root: Size;
  readonly node: Size;
  readonly rowHeight: number;
  readonly width: number;
}

function placeTree(tree: Branch, depth: number, { root, node, rowHeight, width }: TreeSizes): TreeLayout {
  const sizeAt = (level: number) => (level === 0 ? root : node);
  const yOf = (level: number) => root.height + level * rowHeight - sizeAt(level).height / 2;
  const spans = spansOf(leavesOf(tree), width, node.width + GAP);
  const xOf = ({ id, children }: Branch): number =>
    children.length === 0
      ? ((spans.get(id)?.left ?? 0) + (spans.get(id)?.right ?? 0)) / 2
      : sum(children, xOf) / children.length;

  const place = (branch: Branch, parent: PlacedNode | undefined): readonly PlacedNode[] => {
    const { id, children } = branch;
    const size = sizeAt(levelOf(id));
    const x = parent === undefined ? width / 2 : xOf(branch);
    const box = boxAround({ x, y: yOf(levelOf(id)) }, size.width, size.height);

    const placed = { id, box, parent, isExpanded: children.length > 0, left: x, right: x, ...spans.get(id) };
    return [placed, ...children.flatMap((child) => place(child, placed))];
  };

  const base = root.height + depth * rowHeight;
  const levels = Array.from({ length: depth + 1 }, (_, level) => yOf(level));
  return { width, height: base, nodes: place(tree, undefined), base, levels };
}

/** Shares the width among the leaves: each has room for its node, and the rest goes by the number of their buckets. */
function spansOf(leaves: readonly Branch[], width: number, least: number) {
  const weights = leaves.map(({ id }) => 2 ** -levelOf(id));

  // Leaves whose share is too small get the least width, which leaves less for the others.
  let unit = width / sum(weights);
  for (const _ of leaves) {
    const large = weights.filter((weight) => weight * unit > least);
    unit = large.length === 0 ? 0 : (width - least * (leaves.length - large.length)) / sum(large);
  }

  let right = 0;
  return new Map(
    leaves.map(({ id }, i) => {
      const left = right;
      right += Math.max(least, (weights[i] ?? 0) * unit);
      return [id, { left, right }];
    }),
  );
}

/** The keys are below their bucket, which is above `at`. The cost is on the side with more room. */
function panelsOf({ keysHeight, costHeight }: MerkleRequest, width: number, at: Point) {
  if (width < PANEL.sideBySide) {
    const keys = { x: 0, y: at.y, width, height: keysHeight };
    return { keys, cost: { ...keys, y: bottomOf(keys), height: costHeight } };
  }

  const taken = costHeight > 0 ? PANEL.cost + PANEL.gap : 0;
  const isCostLeft = at.x > width - taken - PANEL.gap;
  const keysWidth = Math.min(PANEL.keys, width - taken);
  const from = isCostLeft ? taken : 0;
  const x = clamp(at.x - keysWidth / 2, from, from + width - taken - keysWidth);
  return {
    keys: { x, y: at.y, width: keysWidth, height: keysHeight },
    cost: { x: isCostLeft ? 0 : width - PANEL.cost, y: at.y, width: PANEL.cost, height: costHeight },
  };
}

/** Writes what each leaf stands for below its buckets. Wide leaves choose first. */
function captionsOf(scene: TreeScene, nodes: readonly PlacedNode[], bounds: Box, base: number, stem: readonly Point[]) {
  const line = stem.slice(0, 1).map(({ x, y }) => ({ x: x - 3, y, width: 6, height: 2 * LINE }));
  const place = labelPlacer(bounds, [...nodes.map(({ box }) => box), ...line]);
  const leaves = nodes.filter(
    ({ id, isExpanded }) => !isExpanded && (scene.hashes.has(id) || scene.pair[0] === scene.pair[1]),
  );

  return leaves
    .toSorted((a, b) => b.right - b.left - (a.right - a.left))
    .flatMap(({ id, box, left, right }): Caption | readonly [] => {
      const [what, verb] = captionOf(scene, id);
      const x = (left + right) / 2;
      const isBucket = levelOf(id) === scene.depth;
      const name = scene.numbersBoxes ? [] : [`${treeNodeName(id, scene)}: ${what}`];
      const reason = verb === 'skipped' ? [`same hash: ${what} skipped`] : [];
      if (!isBucket && isEmptyAt(scene, id)) return [];

      // Beside the sizes of the skipped subtrees, a bare count of differing keys would read as a size.
      const isDifference = verb.startsWith('differ');
      const named = isBucket && !isDifference ? name : reason;
      for (const text of [...named, `${what} ${verb}`.trim(), isDifference ? verb : what]) {
        const width = estimateWidth(text, FONT.small);
        const starts = stem[0]?.x === centreOf(box).x ? [x + 6, x - 6 - width] : [x - width / 2];
        const boxes = starts.map((start) => ({ x: start, y: base + 4, width, height: LINE }));
        const below = place(boxes.filter((each) => each.x >= left - 6 && each.x + width <= right + 6));
        if (below) return { id, box: below, text };
      }
      return [];
    });
}
