// Describes gossip and failure detector events.
import type { MembershipEvent } from '#store/protocol/membership/membership-events.ts';
import type { Descriptions } from './shared-text';
import { labTimeText, timeSpanText } from './units';

export const MEMBERSHIP_DESCRIPTIONS: Descriptions<MembershipEvent> = {
  HeartbeatRaised: (event, who) =>
    `${who} raised its heartbeat to ${event.heartbeat} (incarnation ${event.incarnation})`,
  MembershipMerged: (event, who) => {
    const rose = event.rose.map(([node, incarnation, heartbeat]) => `${node} ${incarnation}.${heartbeat}`).join(', ');
    return `${who} received gossip from ${event.from}: ${rose === '' ? 'nothing new' : rose}`;
  },
  NodeSuspected: (event, who) =>
    `${who} suspects ${event.of}: its heartbeat has not increased for ${timeSpanText(event.at - event.lastRoseAt)}`,
  SuspicionConfirmed: (event, who) =>
    `${event.by} confirmed to ${who} that ${event.of} is silent: confirmation ${event.count} of ${event.needed}`,
  SuspicionDenied: (event, who) => `${event.by} told ${who} that it does not suspect ${event.of}`,
  NodeDeclaredDown: (event, who) =>
    `${who} marked ${event.of} down (incarnation ${event.incarnation}): confirmed by ${event.confirmers.join(', ')}`,
  VerdictLearned: (event, who) =>
    `${who} learned from ${event.from} that ${event.of} is down (incarnation ${event.incarnation})`,
  NodeSeenUp: (event, who) =>
    `${who} sees ${event.of} up again (incarnation ${event.incarnation}); it was ${event.was}`,
  SuspicionRefuted: (event, who) =>
    `${who} heard from ${event.heardFrom} that it is suspected and refutes it with incarnation ${event.incarnation}`,
  PingsSent: (event, who) =>
    `${who} searches for reachable fallbacks with pings: ${event.pinged} sent, ${event.remaining} still to send, ${event.responders} answered so far`,
  SelfDoubted: (event, who) =>
    `${who} considers itself isolated: it has heard from no peer since ${labTimeText(event.lastHeardAt)}`,
  SelfDoubtEnded: (event, who) => `${who} heard from ${event.heardFrom} and no longer considers itself isolated`,
};
