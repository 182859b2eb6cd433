// During a ring change, names the old and new owners of the largest ranges that move.
import type { NodeId } from '#base/ids.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { NetworkFrame } from '../scene/use-network-frame';

export interface ChangedRange {
  /** The middle of the range. */
  readonly angle: number;
  readonly text: string;
}

const MAX_LABELS = 4;

/** Returns the largest ranges that are changing owner, or else the largest ranges of the node that has `joined`. */
export function changedRanges(
  { moves, arcs }: Pick<NetworkFrame, 'moves' | 'arcs'>,
  joined: NodeId | undefined,
): readonly ChangedRange[] {
  if (moves.length === 0 && joined === undefined) return [];
  const name = (node: NodeId) => truncateMiddle(node, 10);
  const largest = <Arc extends { readonly start: number; readonly end: number }>(
    all: readonly Arc[],
    textOf: (arc: Arc) => string,
  ) =>
    all
      .toSorted((a, b) => b.end - b.start - (a.end - a.start))
      .slice(0, MAX_LABELS)
      .map((arc) => ({ angle: (arc.start + arc.end) / 2, text: textOf(arc) }));
  if (moves.length > 0) return largest(moves, ({ from, to }) => `${name(from)} → ${name(to)}`);
  return largest(
    arcs.filter(({ node }) => node === joined),
    ({ node }) => `${name(node)}’s range`,
  );
}
