// Removes the parts that a lesson hides from a Merkle tree. The view, the figure and their spoken texts use the result.
import type { DiagramPart } from '../../guidance/parts';
import { inNameOrder, partsOfNode, type TreeScene, withSkipped } from './merkle-scene';

export interface ShownTree {
  readonly scene: TreeScene;
  /** The scene that decides where the nodes are. */
  readonly outline: TreeScene;
  readonly hasTree: boolean;
  readonly hasHashes: boolean;
  readonly hasKeys: boolean;
  readonly hasLabels: boolean;
  readonly hasClocks: boolean;
  readonly hasCost: boolean;
  /** Whether a sentence may state the result of the comparison. */
  readonly hasHeadline: boolean;
  /** The same for the figure, whose note is about its tree. */
  readonly hasNote: boolean;
}

/** `outline` are the whole trees, if `compared` is only what a round has seen of them. */
export function shownTreeOf(compared: TreeScene, hidden: readonly DiagramPart[], outline?: TreeScene): ShownTree {
  const whole = outline ? withSkipped(inNameOrder(compared), inNameOrder(outline)) : inNameOrder(compared);
  const shows = (part: string) => !hidden.some((each) => each === part);
  // The headline and the cost both count the keys that differ.
  const hasCount = shows('difference-count');
  const hasHeadline = hasCount && shows('headline');

  return {
    scene: {
      ...whole,
      keys: shows('keys') ? whole.keys : undefined,
      onlyTotals: !hasCount,
      numbersBoxes: !shows('bucket-numbers'),
      isHidden: (id) => !['tree', ...partsOfNode(whole, id).split(' ')].every(shows),
    },
    outline: { ...(outline ?? whole), numbersBoxes: !shows('bucket-numbers') },
    hasTree: shows('tree'),
    hasHashes: shows('hash'),
    hasKeys: shows('keys'),
    hasLabels: shows('label'),
    hasClocks: shows('clock'),
    hasCost: hasCount && shows('cost'),
    hasHeadline,
    hasNote: hasHeadline && shows('tree') && shows('root'),
  };
}
