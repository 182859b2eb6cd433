// Determines the action and tooltip for a click on a link.
import type { NodeId } from '#base/ids.ts';
import { clickedDirection, type LinkHit } from '../../picture/geometry/link-hits';
import type { ShownLink } from '../scene/link-lines';

export interface LinkIntent {
  readonly act: 'cut' | 'cut-one-way' | 'heal';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly tooltip: string;
}

/** A click cuts a healthy link or heals a cut one. Near an arrowhead, or if `oneWay` is set, it cuts one direction. */
export function linkClickAction(hit: LinkHit, cut: ShownLink['cut'], oneWay: boolean): LinkIntent {
  const direction = clickedDirection(hit, oneWay);
  const forwards = direction !== 'back';
  const from = forwards ? hit.line.from : hit.line.to;
  const to = forwards ? hit.line.to : hit.line.from;
  const cutAlready = direction === 'both' ? cut !== 'no' : cut === 'both' || cut === direction;
  if (cutAlready) return { act: 'heal', from, to, tooltip: `Heal ${from} ↔ ${to}` };
  if (direction === 'both') return { act: 'cut', from, to, tooltip: `Cut ${from} ↔ ${to}` };
  return { act: 'cut-one-way', from, to, tooltip: `Cut ${from} → ${to} only` };
}
