// Lays out a Merkle tree above the cards of its buckets. The view, the Overview's figure and lessons share this layout:
// with less room, the nodes take smaller shapes and the cards list fewer keys.

import { sum } from 'd3';
import type { Size } from '../../browser/use-size';
import { type Box, boxAround, centreOf } from '../picture/geometry/label-placement';
import { clamp } from '../picture/geometry/ring-geometry';
import type { PictureLayout } from '../picture/picture-layout';
import { type Branch, chainOf, drawnTree, leavesOf, SMALL_DEPTH } from './drawn-tree';
import { levelOf, type TreeScene } from './merkle-scene';

/**
 * From the most to the least detailed: both replicas' names and hashes on one line, a line for each replica, only the
 * hashes, only whether they are equal, and only that colour.
 */
export type NodeShape = 'named' | 'stack' | 'line' | 'sign' | 'dot';

export interface PlacedNode extends Pick<Branch, 'id' | 'last'> {
  readonly box: Box;
  readonly shape: NodeShape;
  readonly parent: PlacedNode | undefined;
  readonly isExpanded: boolean;
  /** The part of the picture's width that a leaf has. */
  readonly left: number;
  readonly right: number;
}

/** The card below a bucket or a folded subtree. */
export interface PlacedCard {
  readonly node: PlacedNode;
  readonly box: Box;
}

/** Stands for the empty halves on one side of a node or a chain. It is in the row of the only child, `beside`. */
export interface PlacedStub {
  readonly parent: PlacedNode;
  readonly beside: PlacedNode;
  readonly halves: number;
  readonly box: Box;
}

export interface MerkleLayout extends PictureLayout {
  /** In reading order: each node comes before its subtrees. */
  readonly nodes: readonly PlacedNode[];
  /** The y of the buckets' lower edges. */
  readonly base: number;
  readonly cards: readonly PlacedCard[];
  readonly stubs: readonly PlacedStub[];
  /** The lines of each card's heading, and those that it has for keys. */
  readonly headingLines: number;
  readonly keyLines: number;
}

export interface MerkleRequest {
  /** The whole trees, so that no node moves while a round descends them. */
  readonly scene: TreeScene;
  /** The bucket that is drawn in any case. */
  readonly focus: number | undefined;
  readonly hasHashes: boolean;
  readonly hasKeys: boolean;
  /** Set if the picture cannot scroll, and must fit however low its room is. */
  readonly mustFit?: boolean;
}

/** `chain` is what the number of its levels adds to a chain's size. */
const SHAPES: Readonly<Record<NodeShape, Size & { readonly chain: Size }>> = {
  named: { width: 196, height: 30, chain: { width: 0, height: 16 } },
  stack: { width: 80, height: 40, chain: { width: 0, height: 16 } },
  line: { width: 102, height: 22, chain: { width: 26, height: 0 } },
  sign: { width: 22, height: 20, chain: { width: 24, height: 0 } },
  dot: { width: 9, height: 9, chain: { width: 0, height: 0 } },
};
/** What a box's number adds to its width. */
const NUMBER_WIDTH = 24;
const ROOT_WIDTH = 230;
const GAP = { column: 4, leastRow: 5, mostRow: 46, stem: 10 };
const COLUMN = { least: 76, focus: 250, most: 290 };
const KEY_LINES = { wanted: 3, few: 5, most: 7 };

export const CARD = { line: 24, headingLine: 20, frame: 8, wide: 215 } as const;

export function layOutMerkle(request: MerkleRequest, room: Size): MerkleLayout {
  const { scene, focus, hasHashes, mustFit } = request;
  const tree = drawnTree(scene, focus, {
    withKeys: Math.floor(room.width / COLUMN.least),
    bare: Math.floor(room.width / (SHAPES.sign.width + GAP.column)),
  });
  const leaves = leavesOf(tree);
  const focused = leaves.find(({ id }) => id - 2 ** scene.depth === focus);
  const hasColumns = leaves.length * COLUMN.least <= room.width;

  // Where the cards do not fit side by side, only the focused bucket has one.
  const carded = leaves.filter((leaf) => leaf.id > 1 && (hasColumns || leaf === focused));
  const keyCounts = carded.map(({ id }) => scene.counts?.keys[id - 2 ** scene.depth] ?? 1);
  const keys = request.hasKeys ? Math.max(0, ...keyCounts) : 0;
  const isWide = !hasColumns || room.width / leaves.length >= CARD.wide + 2 * GAP.column;
  const fullHeading = isWide || mustFit ? 1 : 2;
  const cardHeight = (headingLines: number, keyLines: number): number =>
    carded.length === 0 ? 0 : GAP.stem + CARD.frame + headingLines * CARD.headingLine + keyLines * CARD.line;

  const fits = (shape: NodeShape, keyLines: number): boolean => {
    const { heights, column } = measure(tree, scene, shape);
    const height = sum(heights) + (heights.length - 1) * GAP.leastRow + cardHeight(fullHeading, keyLines);
    return leaves.length * column <= room.width && height <= room.height;
  };
  const withHashes: readonly NodeShape[] = hasHashes ? ['named', 'stack', 'line'] : [];
  const shape =
    withHashes.find((each) => fits(each, Math.min(keys, KEY_LINES.wanted))) ??
    [...withHashes.toReversed(), 'sign' as const].find((each) => fits(each, Math.min(keys, 1))) ??
    (mustFit || leaves.length * measure(tree, scene, 'sign').column > room.width ? 'dot' : 'sign');

  const { heights, column, sizeOf } = measure(tree, scene, shape);
  const rowGaps = Math.max(1, heights.length - 1);
  const free = room.height - sum(heights) - rowGaps * GAP.leastRow;
  const headingLines = mustFit && keys > 0 && free < cardHeight(1, 1) ? 0 : fullHeading;
  const fittingLines = Math.floor((free - cardHeight(headingLines, 0)) / CARD.line);
  const keyLines = Math.min(keys, clamp(fittingLines, 1, KEY_LINES.most));
  const below = cardHeight(headingLines, keyLines);
  const leastGap = mustFit ? -SHAPES.dot.height : GAP.leastRow;
  const gap = clamp((room.height - sum(heights) - below) / rowGaps, leastGap, GAP.mostRow);

  const rows = heights.map((height, row) => sum(heights.slice(0, row)) + row * gap + height / 2);
  const base = sum(heights) + (heights.length - 1) * gap;
  const least = hasColumns ? Math.max(column, COLUMN.least) : column;
  const spans = spansOf(leaves, hasColumns ? focused : undefined, room.width, least);
  const xOf = (branch: Branch): number => {
    const span = spans.get(branch);
    return span ? (span.left + span.right) / 2 : sum(branch.children, xOf) / branch.children.length;
  };

  const place = (branch: Branch, row: number, parent: PlacedNode | undefined): readonly PlacedNode[] => {
    const { id, last, children } = branch;
    const { width, height } = sizeOf(branch);
    const x = clamp(xOf(branch), width / 2, room.width - width / 2);
    const box = boxAround({ x, y: rows.at(levelOf(id) === scene.depth ? -1 : row) ?? 0 }, width, height);
    const span = id === 1 ? { left: 0, right: room.width } : { left: x, right: x, ...spans.get(branch) };

    const own = id === 1 && shape !== 'stack' ? 'named' : shape;
    const placed = { id, last, box, shape: own, parent, isExpanded: children.length > 0, ...span } as const;
    return [placed, ...children.flatMap((child) => place(child, row + 1, placed))];
  };
  const nodes = place(tree, 0, undefined);

  const cards = nodes
    .filter((node) => carded.some(({ id }) => id === node.id))
    .map((node) => {
      const width = hasColumns ? node.right - node.left - GAP.column : Math.min(room.width, COLUMN.most);
      const x = clamp((node.left + node.right - width) / 2, 0, room.width - width);
      return { node, box: { x, y: base + GAP.stem, width, height: below - GAP.stem } };
    });

  const hidesFewKeys = keyLines < keys && keys <= KEY_LINES.few && scene.depth <= SMALL_DEPTH;
  const isCrowded = hidesFewKeys || (hasHashes && !withHashes.includes(shape));
  const stubs = mustFit ? [] : nodes.flatMap((node) => stubsBeside(node, nodes, room.width));
  return { nodes, base, cards, stubs, headingLines, keyLines, isCrowded, width: room.width, height: base + below };
}

const STUB = { width: 70, height: 20, leastGap: 4, mostGap: 70 };

/** Only a node that has its row to itself has room for the empty halves above it. */
function stubsBeside(beside: PlacedNode, nodes: readonly PlacedNode[], width: number): readonly PlacedStub[] {
  const { parent, box } = beside;
  const { x, y } = centreOf(box);
  const isAlone = nodes.every((other) => other === beside || Math.abs(centreOf(other.box).y - y) > STUB.height);
  const isOnlyChild = nodes.every((other) => other === beside || other.parent !== parent);
  const gap = Math.min(STUB.mostGap, Math.min(x, width - x) - box.width / 2 - STUB.width);
  if (parent === undefined || !isAlone || !isOnlyChild || gap < STUB.leastGap) return [];

  // An odd node is a right child, so the half on its left is empty.
  const path = [...chainOf(parent).slice(1), beside.id];
  return [-1, 1].flatMap((side) => {
    const halves = path.filter((id) => (id % 2 === 1 ? -1 : 1) === side).length;
    const centre = { x: x + side * (box.width / 2 + gap + STUB.width / 2), y };
    return halves === 0 ? [] : { parent, beside, halves, box: boxAround(centre, STUB.width, STUB.height) };
  });
}

/** A folded subtree gets at least this much height for its faint branches. */
const FOLDED_HEIGHT = 14;

/** Returns each node's size, the height of each row, and the width that a leaf's column needs. */
function measure(tree: Branch, scene: TreeScene, shape: NodeShape) {
  const sizeOf = ({ id, last }: Branch): Size => {
    if (id === 1 && shape !== 'stack') return { width: ROOT_WIDTH, height: shape === 'named' ? 30 : 26 };

    const { width, height, chain } = SHAPES[shape];
    const number = scene.numbersBoxes && shape !== 'sign' ? NUMBER_WIDTH : 0;
    return id === last
      ? { width: width + number, height }
      : { width: width + chain.width, height: height + chain.height };
  };

  const heights: number[] = [];
  let bucketHeight = 0;
  let widest = 0;
  const visit = (branch: Branch, row: number): void => {
    const { width, height } = sizeOf(branch);
    if (row > 0) widest = Math.max(widest, width);
    if (levelOf(branch.id) === scene.depth) bucketHeight = height;
    else heights[row] = Math.max(heights[row] ?? 0, height);
    for (const child of branch.children) visit(child, row + 1);
  };
  visit(tree, 0);

  return { sizeOf, heights: [...heights, bucketHeight || FOLDED_HEIGHT], column: widest + GAP.column };
}

/** Gives the leaves equal columns, in the middle of `width`. The focused one takes what the others can spare. */
function spansOf(leaves: readonly Branch[], focused: Branch | undefined, width: number, least: number) {
  const others = leaves.length - 1;
  const equal = Math.min(COLUMN.most, width / leaves.length);
  const wide = focused === undefined ? equal : Math.max(equal, Math.min(COLUMN.focus, width - others * least));
  const narrow = others === 0 ? 0 : Math.min(equal, (width - wide) / others);

  let right = (width - wide - others * narrow) / 2;
  return new Map(
    leaves.map((leaf) => {
      const left = right;
      right += leaf === (focused ?? leaves[0]) ? wide : narrow;
      return [leaf, { left, right }];
    }),
  );
}
