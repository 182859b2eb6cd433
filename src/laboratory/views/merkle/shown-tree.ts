// Removes the parts that a lesson hides from a Merkle tree. The view, the figure and their spoken texts use the result.
import type { DiagramPart } from '../../guidance/parts';
import { inNameOrder, partsOfNode, type TreeScene } from './merkle-scene';

export interface ShownTree {
  readonly scene: TreeScene;
  readonly hasTree: boolean;
  readonly hasHashes: boolean;
  readonly hasKeys: boolean;
  readonly hasLabels: boolean;
  readonly hasCost: boolean;
  /** Whether a sentence may state the result of the comparison. */
  readonly hasHeadline: boolean;
  /** The same for the figure, whose note is about its tree. */
  readonly hasNote: boolean;
}

export function shownTreeOf(whole: TreeScene, hidden: readonly DiagramPart[]): ShownTree {
  const shows = (part: string) => !hidden.some((each) => each === part);
  // The headline and the cost both count the keys that differ.
  const hasCount = shows('difference-count');
  const hasHeadline = hasCount && shows('headline');

  return {
    scene: {
      ...inNameOrder(whole),
      onlyTotals: !hasCount,
      numbersBoxes: !shows('bucket-numbers'),
      isHidden: (id) => !['tree', ...partsOfNode(whole, id).split(' ')].every(shows),
    },
    hasTree: shows('tree'),
    hasHashes: shows('hash'),
    hasKeys: shows('keys'),
    hasLabels: shows('label'),
    hasCost: hasCount && shows('cost'),
    hasHeadline,
    hasNote: hasHeadline && shows('tree') && shows('root'),
  };
}
