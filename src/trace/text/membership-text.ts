// Describes gossip and failure detector events.
import { assertUnreachable } from '../../base/assert';
import type { MembershipEvent } from '../../protocol/membership/membership-events';
import type { LabEvent } from '../events/event';
import { sourceText } from './shared-text';
import { labTimeText, timeSpanText } from './units';

export function describeMembershipEvent(event: Extract<LabEvent, MembershipEvent>): string {
  const who = sourceText(event);
  switch (event.kind) {
    case 'HeartbeatRaised':
      return `${who} raised its heartbeat to ${event.heartbeat} (incarnation ${event.incarnation})`;
    case 'MembershipMerged': {
      const rose = event.rose.map(([node, incarnation, heartbeat]) => `${node} ${incarnation}.${heartbeat}`).join(', ');
      return `${who} received gossip from ${event.from}: ${rose === '' ? 'nothing new' : rose}`;
    }
    case 'NodeSuspected':
      return `${who} suspects ${event.of}: its heartbeat has not increased for ${timeSpanText(event.at - event.lastRoseAt)}`;
    case 'SuspicionConfirmed':
      return `${event.by} confirmed to ${who} that ${event.of} is silent: confirmation ${event.count} of ${event.needed}`;
    case 'SuspicionDenied':
      return `${event.by} told ${who} that it does not suspect ${event.of}`;
    case 'NodeDeclaredDown':
      return `${who} marked ${event.of} down (incarnation ${event.incarnation}): confirmed by ${event.confirmers.join(', ')}`;
    case 'VerdictLearned':
      return `${who} learned from ${event.from} that ${event.of} is down (incarnation ${event.incarnation})`;
    case 'NodeSeenUp':
      return `${who} sees ${event.of} up again (incarnation ${event.incarnation}); it was ${event.was}`;
    case 'SuspicionRefuted':
      return `${who} heard from ${event.heardFrom} that it is suspected and refutes it with incarnation ${event.incarnation}`;
    case 'PingsSent':
      return `${who} searches for reachable fallbacks with pings: ${event.pinged} sent, ${event.remaining} still to send, ${event.responders} answered so far`;
    case 'SelfDoubted':
      return `${who} considers itself isolated: it has heard from no peer since ${labTimeText(event.lastHeardAt)}`;
    case 'SelfDoubtEnded':
      return `${who} heard from ${event.heardFrom} and no longer considers itself isolated`;
    default:
      return assertUnreachable(event);
  }
}
