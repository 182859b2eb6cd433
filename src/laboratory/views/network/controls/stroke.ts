// Interprets a drag on the network. A line cuts the links that it crosses; a loop partitions off the nodes inside it.
import type { NodeId } from '#base/ids.ts';
import { isLoop, linksCrossed, nodesInside } from '../../picture/geometry/link-hits';
import type { Point } from '../../picture/geometry/ring-geometry';
import type { ShownLink } from '../scene/link-lines';

export interface Stroke {
  readonly path: readonly Point[];
  /** Shift was held, which forces a lasso even if the path is open. */
  readonly lasso: boolean;
}

export type StrokeAction = { readonly links: readonly ShownLink[]; readonly tooltip: string } & (
  | { readonly kind: 'knife' }
  | { readonly kind: 'lasso'; readonly inside: readonly NodeId[] }
);

export function interpretStroke(
  stroke: Stroke,
  links: readonly ShownLink[],
  points: ReadonlyMap<NodeId, Point>,
): StrokeAction {
  const inside = nodesInside(stroke.path, points);
  const splitsCluster = inside.length > 0 && inside.length < points.size;
  if (stroke.lasso || (splitsCluster && isLoop(stroke.path))) return interpretLasso(inside, links, points.size);
  const crossed = linksCrossed(stroke.path, links);
  const open = links.filter((link) => link.cut !== 'both' && crossed.includes(link));
  const tooltip = open.length === 0 ? 'Drag across links to cut them' : `Release to cut ${linkNamesText(open)}`;
  return { kind: 'knife', links: open, tooltip };
}

function interpretLasso(inside: readonly NodeId[], links: readonly ShownLink[], all: number): StrokeAction {
  const within = new Set(inside);
  const severed = links.filter((link) => link.cut !== 'both' && within.has(link.from) !== within.has(link.to));
  const useless = inside.length === 0 || inside.length === all;
  const rest = all - inside.length;
  const names = inside.length > 6 ? `${inside.length} nodes` : inside.join(' ');
  const tooltip = useless
    ? 'Draw a loop around nodes to partition them from the rest'
    : `Release to partition ${names} from the other ${rest}`;
  return { kind: 'lasso', inside: useless ? [] : inside, links: useless ? [] : severed, tooltip };
}

function linkNamesText(links: readonly ShownLink[]): string {
  if (links.length > 3) return `${links.length} links`;
  return links.map(({ from, to }) => `${from}–${to}`).join(', ');
}
