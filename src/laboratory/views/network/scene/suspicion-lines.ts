// Computes one line for each node that suspects a peer, and one for each node that has marked the focused node down.
import type { NodeId } from '#base/ids.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Box } from '../../picture/geometry/label-placement';
import { linkSegment, shiftSideways } from '../../picture/geometry/message-paths';
import type { Point } from '../../picture/geometry/ring-geometry';

export interface SuspicionLine {
  readonly believer: NodeId;
  readonly subject: NodeId;
  readonly kind: 'suspected' | 'down';
  readonly a: Point;
  readonly b: Point;
}

/** Maximum number of suspicion lines. Beyond it, the markers on the nodes alone are easier to read. */
const MAX_LINES = 24;
/** A line runs beside its link, so that it overlaps neither the link nor a suspicion in the opposite direction. */
const SIDE_PX = 7;

export function suspicionLines(
  boxes: ReadonlyMap<NodeId, Box>,
  view: Pick<ClusterView, 'membership' | 'nodes'>,
  focus: NodeId | undefined,
): readonly SuspicionLine[] {
  const lines: SuspicionLine[] = [];
  for (const [believer, row] of view.membership) {
    if (view.nodes.get(believer)?.state !== 'live') continue;
    for (const [subject, { status }] of row) {
      if (believer === subject || status === 'up' || (status === 'down' && subject !== focus)) continue;
      const from = boxes.get(believer);
      const to = boxes.get(subject);
      const segment = from === undefined || to === undefined ? undefined : linkSegment(from, to, 6);
      if (segment !== undefined) lines.push({ believer, subject, kind: status, ...shiftSideways(segment, SIDE_PX) });
    }
  }
  const ofFocus = lines.filter(({ subject }) => subject === focus);
  const shown = lines.length > MAX_LINES ? ofFocus : lines;
  return shown.slice(0, MAX_LINES);
}
