// Groups simultaneous link cuts into intervals for the timeline.
import { groupBy } from '../../../base/collections';
import type { CutBar } from '../../../trace/log/fault-history';

/** An interval with a constant set of cut links, so that a partition appears as one bar. */
export interface CutInterval {
  readonly from: number;
  readonly to: number;
  readonly links: readonly CutBar[];
}

/** Splits the cuts into intervals within [from, to]. A cut that has not healed extends to `to`. */
export function cutIntervals(cuts: readonly CutBar[], from: number, to: number): readonly CutInterval[] {
  const shown = cuts.filter((bar) => bar.since < to && (bar.until ?? to) > from);
  const edges = [...new Set(shown.flatMap((bar) => [Math.max(from, bar.since), Math.min(to, bar.until ?? to)]))].sort(
    (a, b) => a - b,
  );
  return edges.flatMap((edge, i) => {
    const next = edges[i + 1];
    if (next === undefined) return [];
    const links = shown.filter((bar) => bar.since <= edge && (bar.until ?? to) >= next);
    return links.length === 0 ? [] : [{ from: edge, to: next, links }];
  });
}

/** Beyond this, the history may have no bar for some of the links. */
const MAX_COUNTED_LINKS = 3000;

/** Labels a set of cut links: `n1 – n5 cut` (both directions), `n1 → n5 cut` (one direction) or `6 links cut`. */
export function cutText(links: readonly CutBar[]): string {
  if (links.length > MAX_COUNTED_LINKS) return 'many links cut';

  const pairs = groupBy(links, ({ from, to }) => [from, to].sort().join(' '));
  if (pairs.size > 2) return `${pairs.size} links cut`;
  const names = [...pairs.values()].map(([one, other]) =>
    one === undefined ? '' : other === undefined ? `${one.from} → ${one.to}` : [one.from, one.to].sort().join(' – '),
  );
  return `${names.join(', ')} cut`;
}
