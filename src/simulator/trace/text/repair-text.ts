// Describes anti-entropy and tombstone events.
import { assertUnreachable } from '#base/assert.ts';
import type { RepairEvent } from '#store/protocol/repair/repair-events.ts';
import type { EventOf } from '../events/event';
import { type Descriptions, dotsText } from './shared-text';
import { countText, labTimeText, sizeText } from './units';

const MAX_NAMED = 5;

export const REPAIR_DESCRIPTIONS: Descriptions<RepairEvent> = {
  AntiEntropyStarted: (event, who) =>
    `${who} compares its ${countText(event.keys, 'key')} in range ${event.range} with ${event.peer} (${event.round})`,
  MerkleLevelCompared: (event, who) => {
    const differing = event.nodes.filter(({ mine, theirs }) => mine !== theirs).length;
    const what = event.level === 0 ? 'the roots' : `${countText(event.nodes.length, 'node')} of level ${event.level}`;
    const found =
      differing === 0
        ? 'they agree'
        : event.level === 0
          ? 'they differ'
          : `${differing} ${differing === 1 ? 'differs' : 'differ'}`;
    return `${who} and ${event.peer} compared ${what} of range ${event.range}: ${found} (${event.round})`;
  },
  BucketsExchanged: (event, who) =>
    `${who} and ${event.peer} listed ${countText(event.keys, 'key')} in ${bucketsText(event.buckets)} of range ${event.range}: ${differingKeysText(event)} (${event.round})`,
  AntiEntropyEnded: (event, who) =>
    `${who} and ${event.peer}, range ${event.range}: ${roundOutcomeText(event)} (${event.round})`,
  TombstoneReaped: (event, who) =>
    `${who} purged the tombstone ${dotsText(event.dots)} of ${event.key}: ${event.because === 'confirmed' ? 'all home replicas had it' : 'its grace period expired'}`,
  KeyResurrected: (event, who) =>
    `${event.key} was resurrected at ${who} with ${dotsText(event.dots)}: its tombstone was purged at ${labTimeText(event.reapedAt)}`,
};

const bucketsText = (buckets: readonly number[]): string =>
  `${buckets.length === 1 ? 'bucket' : 'buckets'} ${buckets.join(', ')}`;

function differingKeysText({ differing }: EventOf<'BucketsExchanged'>): string {
  if (differing.length === 0) return 'none differs any more';
  const named = differing.slice(0, MAX_NAMED).map(({ key }) => key);
  const more = differing.length > named.length ? ` and ${differing.length - named.length} more` : '';
  return `${differing.length === 1 ? 'one differs' : `${differing.length} differ`}, ${named.join(', ')}${more}`;
}

function roundOutcomeText(event: EventOf<'AntiEntropyEnded'>): string {
  const cost = `${sizeText(event.sentBytes)} sent, a full copy would be ${sizeText(event.fullCopyBytes)}`;
  const repaired = `${event.repairedHere} repaired here and ${event.repairedThere} there`;
  switch (event.outcome) {
    case 'agreed':
      return 'replicas agree';
    case 'exchanged':
      return `${repaired}, ${countText(event.hashes, 'hash', 'hashes')} compared, ${cost}`;
    case 'silent':
      return `timed out; ${repaired}`;
    case 'other-ring':
      return `postponed because their ring versions differ; ${repaired}`;
    case 'preempted':
      return `postponed for a requested repair; ${repaired}`;
    default:
      return assertUnreachable(event.outcome);
  }
}
