// Finds the node from which a hint comes.
import type { NodeId } from '#base/ids.ts';
import type { FactView } from '../views/views';

/** Returns the node that keeps a hint of `key` for `owner`. Undefined if none does, or if several do. */
export function onlyHintHolder({ hints }: Pick<FactView, 'hints'>, owner: NodeId, key: string): NodeId | undefined {
  const held = [...hints.held.values()].filter((hint) => hint.owner === owner && hint.key === key);
  return held.length === 1 ? held[0]?.holder : undefined;
}
