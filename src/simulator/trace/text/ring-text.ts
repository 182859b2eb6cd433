// Describes ring change and range transfer events.

import { assertUnreachable } from '#base/assert.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { RingEvent } from '#store/protocol/membership/ring-events.ts';
import type { RingChange } from '../events/event';
import type { RingWaitCause } from '../facts/ring-wait';
import type { Descriptions } from './shared-text';
import { countText, percentText } from './units';

export function ringChangeText(change: RingChange): string {
  if (change.kind !== 'remove' && change.isDropped) return `the cancellation of ${change.member.id}’s join`;

  switch (change.kind) {
    case 'add':
      return `the addition of ${change.member.id}`;
    case 'remove':
      return `the removal of ${change.node}`;
    case 'replace':
      return `the replacement of ${change.node} by ${change.member.id}`;
    default:
      return assertUnreachable(change);
  }
}

export const RING_DESCRIPTIONS: Descriptions<RingEvent> = {
  RingChangeProposed: (event, who) => `${who} proposes ${ringChangeText(event.change)}`,
  RingChangeRefused: (event, who) => `${who} rejected ${ringChangeText(event.change)}: ${event.reason}`,
  RingChangeBegun: (event, who) => {
    const gains = event.gains
      .map(({ node, share, ranges }) => `${node} ${percentText(share)} in ${countText(ranges, 'range')}`)
      .join(', ');
    return `${who} begins ${ringChangeText(event.change)}: ${percentText(event.ownedShare)} of the ring changes owner, ${percentText(event.share)} gets a new replica (${gains === '' ? 'nothing moves' : gains})`;
  },
  RingChangeWaits: (event, who) =>
    `${event.change === undefined ? 'A ring change' : ringChangeText(event.change)} is waiting at ${who}: ${event.reason}`,

  ClaimantSought: (event, who) =>
    `${who} requests votes to become claimant in term ${event.term}, replacing ${event.instead}`,
  RingAdopted: (event, who) => {
    const { term, epoch, claimant, change, queue } = event;
    const how = change === undefined ? 'no change in progress' : `${ringChangeText(change)} in progress`;
    const waits = queue.length === 0 ? '' : `, ${countText(queue.length, 'change')} waiting`;
    return `${who} adopted ring ${term}.${epoch} from claimant ${claimant}: ${how}${waits}`;
  },

  RangeStreamStarted: (event, who) => {
    const from = event.keys === 0 ? '' : `, resuming after ${countText(event.keys, 'key')}`;
    return `${event.source} → ${who}: stream of ${countText(event.ranges, 'range')} (${percentText(event.share)} of the ring) begins${from}`;
  },
  RangeStreamProgressed: (event, who) => `${event.source} → ${who}: ${keysAndBytesText(event)} so far`,
  RangeStreamEnded: (event, who) => {
    const missing = event.unreadable === undefined ? '' : `, skipping unreadable data: ${event.unreadable}`;
    return `${event.source} → ${who}: stream complete, ${keysAndBytesText(event)}${missing}`;
  },
  RangesReceived: (event, who) =>
    `${who} received its new ranges from enough previous owners (${event.sources.join(', ')})`,

  KeyHandedOff: (event, who) => {
    const what = event.hintFor === undefined ? '' : `the hint for ${event.hintFor} of `;
    return `${who} handed off ${what}${event.key} to ${event.to.join(', ')} and deleted its own copy`;
  },
  CopiesLeftBehind: (event, who) =>
    `${who} leaves without handing off all its data: the new owners have that data only if another replica sent it; ${event.reason}`,
};

const keysAndBytesText = ({ keys, bytes }: { readonly keys: number; readonly bytes: number }): string =>
  `${countText(keys, 'key')}, ${countText(bytes, 'byte')}`;

const MAX_NAMED = 4;

/** Describes the faults behind a waiting ring change: `n4 is down and the link n1–n6 is cut`. */
export function ringWaitCauseText({ down, paused, cut }: RingWaitCause): string {
  const clause = (names: readonly string[], state: string): string[] => {
    if (names.length === 0) return [];

    const listed = names.length > MAX_NAMED ? [...names.slice(0, 2), `${names.length - 2} more`] : names;
    return [`${joinWithAnd(listed)} ${names.length === 1 ? 'is' : 'are'} ${state}`];
  };

  const links = cut.map((link) => link.join('–'));
  const cuts = clause(links, 'cut').map((text) => `the ${cut.length === 1 ? 'link' : 'links'} ${text}`);
  return joinWithAnd([...clause(down, 'down'), ...clause(paused, 'paused'), ...cuts]);
}

export const awaitedOwnersText = (owners: readonly string[]): string =>
  owners.length === 1
    ? `${owners[0]} is down but is still a home replica, so keys wait to be handed to it until it returns, or is removed or replaced`
    : `${joinWithAnd(owners)} are down but are still home replicas, so keys wait to be handed to them until they return, or are removed or replaced`;
