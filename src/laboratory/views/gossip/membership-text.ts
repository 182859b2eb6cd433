// Describes one entry of a node's membership table.

import { ageText } from '#simulator/trace/headlines/gossip-headline.ts';
import type { MemberStatusView, NodeView } from '#simulator/trace/views/views.ts';

export interface MembershipCell {
  readonly believer: string;
  readonly subject: string;
  readonly belief: MemberStatusView | undefined;
  readonly believerState: NodeView['state'];
  readonly at: number;
}

export type CellState = 'own' | 'unknown' | MemberStatusView['status'];

export const CELL_SHAPES: Readonly<Record<CellState, string>> = {
  own: '◇',
  unknown: '·',
  up: '●',
  suspected: '◐',
  down: '✕',
};

export const CELL_COLOURS: Readonly<Record<CellState, string>> = {
  own: 'text-ink-2',
  unknown: 'text-ink-2',
  up: 'text-ok',
  suspected: 'text-warn',
  down: 'text-bad',
};

export function membershipCellState({
  believer,
  subject,
  belief,
}: Pick<MembershipCell, 'believer' | 'subject' | 'belief'>): CellState {
  if (believer === subject) return 'own';
  return belief === undefined ? 'unknown' : belief.status;
}

export function describeMembership({ believer, subject, belief, believerState, at }: MembershipCell): string {
  const staleNote = believerState === 'live' ? '' : ` ${believer} is not running: this is its last membership view.`;
  if (belief === undefined)
    return `The history has no heartbeat of ${subject} at ${believer} for this time.${staleNote}`;
  const beat = `${belief.heartbeat > 0 ? `heartbeat ${belief.heartbeat}` : 'the heartbeat'} of incarnation ${belief.incarnation}`;
  if (believer === subject) return `${believer} itself: ${beat}.${staleNote}`;
  const heartbeatText = `${beat} last increased ${ageText(at - belief.roseAt)} ago`;
  const span = ageText(at - belief.statusSince);
  switch (belief.status) {
    case 'up':
      return `${believer} considers ${subject} up: ${heartbeatText}.${staleNote}`;
    case 'suspected':
      return `${believer} has suspected ${subject} for ${span}: ${heartbeatText}; ${confirmedText(belief)}.${staleNote}`;
    case 'down':
      return `${believer} marked ${subject} down ${span} ago${belief.confirmers.length === 0 ? ', learned by gossip' : `: ${belief.confirmers.join(', ')} confirmed`}; ${heartbeatText}.${staleNote}`;
  }
}

function confirmedText({ confirmers, needed }: MemberStatusView): string {
  if (confirmers.length === 0) return needed > 0 ? `0 of ${needed} confirmations` : 'no confirmations yet';
  return `${confirmers.join(', ')} confirmed: ${confirmers.length} of ${needed}`;
}
