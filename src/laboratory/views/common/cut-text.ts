// The cut links of a diagram, in words.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { isCut } from '#simulator/trace/facts/faults.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';

const MAX_NAMED_LINKS = 6;
const MAX_NAMED_NODES = 8;

export const namesOrCount = (nodes: readonly NodeId[]): string =>
  nodes.length > MAX_NAMED_NODES ? countOf(nodes.length, 'node') : joinWithAnd(nodes);

/** Returns one sentence for the partition, which stands for all links across it, and one for each other cut link. */
export function describeCuts(view: ClusterView, sides: readonly (readonly NodeId[])[]): readonly string[] {
  const [first, ...others] = sides.map(namesOrCount);
  const partition = others.length === 0 ? [] : [`A partition separates ${first} from ${others.join(', and from ')}.`];

  const sideOf = new Map(sides.flatMap((nodes, side) => nodes.map((node) => [node, side] as const)));
  const links = [...view.links.cut.values()].filter(
    ({ from, to }) => sideOf.get(from) === sideOf.get(to) && (from < to || !isCut(view, to, from)),
  );
  if (links.length > MAX_NAMED_LINKS) return [...partition, `${links.length} links are cut.`];

  const sentences = links.map(({ from, to }) =>
    isCut(view, to, from)
      ? `The link between ${from} and ${to} is cut.`
      : `The link from ${from} to ${to} is cut in that direction only.`,
  );
  return [...partition, ...sentences];
}
