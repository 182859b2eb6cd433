// During a join, the cards show sample keys in place of values: first on their old replicas, and then on the new node.
import type { NodeId } from '#base/ids.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { batchChip, isHeldBy, type MovingKey } from '../scene/moving-keys';
import type { CardValue } from './card-values';

type KeyRow = readonly (CardValue & { readonly word: string })[];

const MAX_NAME_CHARACTERS = 6;

/** Returns a row for each sample key that the node has received or gives up. A deleted key is struck through. */
export function joinRows(view: ClusterView, keys: readonly MovingKey[], node: NodeId): readonly KeyRow[] {
  const deleted = view.ring.moves?.handedOffBy.get(node);

  return keys.flatMap((moving): KeyRow[] => {
    const { key, from, to, has, others } = moving;
    const chip = { ...batchChip(view, moving), id: key };
    if (isHeldBy(view, key, node) && (node === from || node === to)) {
      const source = `from ${truncateMiddle(from, MAX_NAME_CHARACTERS)}`;
      const task = has.includes(from) ? 'to copy' : 'to move';
      const isCopied = isHeldBy(view, key, to);
      const word = node === to ? source : isCopied ? 'copied' : task;
      const counted = isCopied ? others.filter((other) => isHeldBy(view, other, to)) : others;
      return [[{ ...chip, status: 'stored', word: others.length === 0 ? word : `${1 + counted.length} ${word}` }]];
    }

    return node === from && deleted !== undefined
      ? [[{ ...chip, status: 'replaced', word: `${deleted} deleted` }]]
      : [];
  });
}
