// Lays out a Merkle tree level by level. Matching subtrees are collapsed, as are differing subtrees that do not fit.
// The work and the drawing are therefore bounded by the available width, not by the number of buckets.
import type { Size } from '../../browser/use-size';
import {
  bucketsUnder,
  differsAt,
  isEmptyAt,
  levelOf,
  type NodeState,
  type TreeScene,
  treeNodeState,
} from './merkle-scene';
import { inlineCaption } from './merkle-text';

export interface PlacedNode {
  readonly id: number;
  /** The centre of the box. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly state: NodeState;
  readonly isExpanded: boolean;
  readonly parent: PlacedNode | undefined;
  /** In a compact layout, the text beside the hashes of a collapsed node. */
  readonly caption: string;
  /** In a roomy layout, the x centre of the triangle that is drawn in place of this node's collapsed subtree. */
  triangleX?: number;
}

export interface TreeLayout {
  readonly nodes: readonly PlacedNode[];
  /** Roomy: two-line boxes with captions below. Compact: one line, with the caption inside. */
  readonly isRoomy: boolean;
  readonly boxHeight: number;
  readonly rowHeight: number;
  /** The vertical centre of each level. */
  readonly rows: readonly number[];
}

export const MIN_ROW = { roomy: 72, compact: 28, narrow: 38 } as const;
/** The room under the last level of a roomy layout, for the buckets' captions. */
export const CAPTION_HEIGHT = 36;
const MAX_ROW = 165;
const ROOMY_BOX = { width: 84, height: 40 } as const;
const COMPACT_BOX = { width: 94, empty: 52, height: 22 } as const;
/** Average character width of 12 px text, in px, estimated on the high side. */
const CHARACTER_WIDTH = 6.3;
const GAP = 5;
/** In a compact layout, a child's horizontal offset from its parent. A constant keeps deep paths near the centre. */
const COMPACT_OFFSET = 92;
/** When the roots match, this many levels below the root are still drawn. */
const PREVIEW_LEVELS = 2;

/** Returns the number of tree levels to draw. The path to bucket `opened` is expanded even where the hashes match. */
export function countVisibleLevels(scene: TreeScene, opened: number | undefined): number {
  if (differsAt(scene, 1) || scene.pending.size > 0) return scene.depth + 1;
  if (!scene.hashes.has(2)) return 2;
  return opened === undefined ? Math.min(scene.depth, PREVIEW_LEVELS + 1) + 1 : scene.depth + 1;
}

/**
 * Positions the tree's nodes. The path to the `focus` bucket is expanded first. If the user opened that bucket
 * (`isOpened`), the path is expanded even where the hashes match.
 */
export function layoutTree(scene: TreeScene, space: Size, focus: number | undefined, isOpened: boolean): TreeLayout {
  const count = countVisibleLevels(scene, isOpened ? focus : undefined);
  const roomyRow = (space.height - ROOMY_BOX.height - CAPTION_HEIGHT) / (count - 1);
  const isRoomy = roomyRow >= MIN_ROW.roomy;
  const boxHeight = isRoomy ? ROOMY_BOX.height : COMPACT_BOX.height;
  const rowHeight = Math.min(MAX_ROW, isRoomy ? roomyRow : (space.height - boxHeight) / (count - 1));
  const rows = Array.from({ length: count }, (_, level) => boxHeight / 2 + level * rowHeight);
  const plan: Plan = { scene, width: space.width, lastLevel: count - 1, isRoomy, focus, isOpened };

  const placed: PlacedNode[] = [];
  let slots: readonly Slot[] = [{ id: 1, x: space.width / 2, parent: undefined }];
  for (const [level, y] of rows.entries()) {
    const { expanded, triangles } = planRow(
      plan,
      slots.flatMap(({ id }) => id ?? []),
    );
    const boxesWithCaptions = (length: 'long' | 'short') =>
      slots.map(({ id }) => boxWidthAndCaption(plan, id, id === undefined || expanded.has(id) ? undefined : length));
    const wordy = boxesWithCaptions('long');
    const boxes = totalWidth(wordy) <= space.width + GAP ? wordy : boxesWithCaptions('short');
    const xs = spreadPositions(
      slots.map(({ x }) => x),
      boxes.map(({ width }) => width),
      space.width,
    );

    const offset = isRoomy ? Math.max(space.width / 2 ** (level + 2), 56) : COMPACT_OFFSET;
    slots = slots.flatMap(({ id, parent }, i): Slot[] => {
      const x = xs[i] ?? 0;
      if (id === undefined) {
        if (parent !== undefined) parent.triangleX = x;
        return [];
      }
      const isExpanded = expanded.has(id);
      const node: PlacedNode = { id, x, y, ...(boxes[i] as Box), state: treeNodeState(scene, id), isExpanded, parent };
      placed.push(node);
      if (isExpanded) return [-1, 1].map((side, k) => ({ id: 2 * id + k, x: x + side * offset, parent: node }));
      return triangles.has(id) ? [{ id: undefined, x, parent: node }] : [];
    });
  }

  const firstBucket = ({ id }: PlacedNode): number => bucketsUnder(id, scene.depth)[0];
  const nodes = placed.sort((a, b) => firstBucket(a) - firstBucket(b) || a.id - b.id);
  return { nodes, isRoomy, boxHeight, rowHeight, rows };
}

interface Plan {
  readonly scene: TreeScene;
  readonly width: number;
  readonly lastLevel: number;
  readonly isRoomy: boolean;
  readonly focus: number | undefined;
  readonly isOpened: boolean;
}

/** A position in a row, taken by a tree node or, if `id` is undefined, by the triangle under a collapsed parent. */
interface Slot {
  readonly id: number | undefined;
  readonly x: number;
  readonly parent: PlacedNode | undefined;
}

type Box = Pick<PlacedNode, 'width' | 'caption'>;

const totalWidth = (boxes: readonly Box[]): number => boxes.reduce((sum, { width }) => sum + width + GAP, 0);

function boxWidthAndCaption(
  { scene, isRoomy }: Plan,
  id: number | undefined,
  length: 'long' | 'short' | undefined,
): Box {
  if (isRoomy || id === undefined) return { width: ROOMY_BOX.width, caption: '' };
  if (isEmptyAt(scene, id)) return { width: COMPACT_BOX.empty, caption: '' };
  if (length === undefined || scene.pending.has(id)) return { width: COMPACT_BOX.width, caption: '' };
  const caption = inlineCaption(scene, id)[length];
  return { width: COMPACT_BOX.width + 6 + caption.length * CHARACTER_WIDTH, caption };
}

/** Decides which nodes of a row are expanded and which get a collapsed-subtree triangle, so that the next row fits. */
function planRow(plan: Plan, ids: readonly number[]) {
  const { scene, lastLevel, isRoomy, focus, isOpened } = plan;
  const isOnPathToFocus = (id: number): boolean => {
    const [first, end] = bucketsUnder(id, scene.depth);
    return focus !== undefined && first <= focus && focus < end;
  };
  const shouldExpand = (id: number): boolean => {
    if (!scene.hashes.has(2 * id) && !scene.pending.has(2 * id)) return false;
    if (differsAt(scene, id)) return true;
    return isOpened ? isOnPathToFocus(id) : !differsAt(scene, 1) && levelOf(id) < PREVIEW_LEVELS;
  };
  const inner = ids.filter((id) => levelOf(id) < lastLevel);
  const triangles = new Set(inner.filter((id) => isRoomy && !scene.pending.has(id) && !isEmptyAt(scene, id)));
  const expanded = new Set<number>();
  const triangleWidth = ROOMY_BOX.width + GAP;
  let free = plan.width + GAP - triangles.size * triangleWidth;
  for (const id of inner.filter(shouldExpand).sort((a, b) => Number(isOnPathToFocus(b)) - Number(isOnPathToFocus(a)))) {
    const children = totalWidth([
      boxWidthAndCaption(plan, 2 * id, 'short'),
      boxWidthAndCaption(plan, 2 * id + 1, 'short'),
    ]);
    const needed = children - (triangles.has(id) ? triangleWidth : 0);
    if (needed > free && expanded.size > 0) break;
    free -= needed;
    expanded.add(id);
    triangles.delete(id);
  }
  // Each row expands at least one node, even if its children do not fit. Drop triangles to make room for them.
  const fitting = triangles.size - Math.ceil(Math.max(0, -free) / triangleWidth);
  return { expanded, triangles: new Set([...triangles].slice(0, Math.max(0, fitting))) };
}

/** Moves boxes as little as possible so that they keep their order, do not overlap and stay within `width`. */
function spreadPositions(ideal: readonly number[], widths: readonly number[], width: number): number[] {
  // Overlapping neighbours merge into a group that is centred on their mean position.
  const groups: { count: number; width: number; leftSum: number }[] = [];
  const leftOf = (group: (typeof groups)[number]): number =>
    Math.max(0, Math.min(width + GAP - group.width, group.leftSum / group.count));
  for (const [i, x] of ideal.entries()) {
    const own = widths[i] ?? 0;
    let group = { count: 1, width: own + GAP, leftSum: x - own / 2 };
    for (
      let last = groups.at(-1);
      last !== undefined && leftOf(last) + last.width > leftOf(group);
      last = groups.at(-1)
    ) {
      groups.pop();
      const leftSum = last.leftSum + group.leftSum - group.count * last.width;
      group = { count: last.count + group.count, width: last.width + group.width, leftSum };
    }
    groups.push(group);
  }
  const xs: number[] = [];
  for (const group of groups) {
    for (let k = 0, left = leftOf(group); k < group.count; k++) {
      const own = widths[xs.length] ?? 0;
      xs.push(left + own / 2);
      left += own + GAP;
    }
  }
  return xs;
}
