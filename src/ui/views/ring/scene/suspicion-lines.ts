// Computes one line for each node that suspects a peer, and one for each node that has marked the focused node down.
import type { NodeId } from '../../../../base/ids';
import type { ClusterView } from '../../../../trace/views/views';
import { linkSegment, type Point } from '../geometry/ring-geometry';

export interface SuspicionLine {
  readonly believer: NodeId;
  readonly subject: NodeId;
  readonly kind: 'suspected' | 'down';
  readonly a: Point;
  readonly b: Point;
}

/** Maximum number of suspicion lines. Beyond it, the markers on the nodes alone are easier to read. */
const MAX_LINES = 24;

export function suspicionLines(
  points: ReadonlyMap<NodeId, Point>,
  nodeRadius: number,
  view: Pick<ClusterView, 'membership' | 'nodes'>,
  focus: NodeId | undefined,
): readonly SuspicionLine[] {
  const lines: SuspicionLine[] = [];
  for (const [believer, row] of view.membership) {
    if (view.nodes.get(believer)?.state !== 'live') continue;
    for (const [subject, { status }] of row) {
      if (believer === subject || status === 'up' || (status === 'down' && subject !== focus)) continue;
      const from = points.get(believer);
      const to = points.get(subject);
      const segment = from === undefined || to === undefined ? undefined : linkSegment(from, to, nodeRadius + 4);
      if (segment !== undefined) lines.push({ believer, subject, kind: status, ...offsetFromLink(segment) });
    }
  }
  const ofFocus = lines.filter(({ subject }) => subject === focus);
  const shown = lines.length > MAX_LINES ? ofFocus : lines;
  return shown.slice(0, MAX_LINES);
}

const SIDE = 7;

/** Offsets a line sideways, so that it overlaps neither the link nor a suspicion in the opposite direction. */
function offsetFromLink({ a, b }: Pick<SuspicionLine, 'a' | 'b'>): Pick<SuspicionLine, 'a' | 'b'> {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const dx = (-(b.y - a.y) / length) * SIDE;
  const dy = ((b.x - a.x) / length) * SIDE;
  return { a: { x: a.x + dx, y: a.y + dy }, b: { x: b.x + dx, y: b.y + dy } };
}
