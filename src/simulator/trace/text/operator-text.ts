// Describes an operator's flush, compaction or repair, and its outcome.
import { assertUnreachable } from '#base/assert.ts';
import type { OperationEnded, OperatorRequest } from '#store/protocol/operator/operation.ts';
import type { EventOf } from '../events/event';
import type { Descriptions } from './shared-text';
import { countText } from './units';

export const OPERATOR_DESCRIPTIONS: Descriptions<OperationEnded> = {
  OperationEnded: (event) => `The ${operationText(event)} ${outcomeText(event)} (${event.operation})`,
};

/** For example, `flush of n1` or `repair of n1 with n2`. */
export function operationText(request: OperatorRequest): string {
  if (request.action === 'repair') return `repair of ${request.subject} with ${request.peer}`;
  return `${request.action === 'flush' ? 'flush' : 'compaction'} of ${request.subject}`;
}

function outcomeText({ action, subject, outcome, totals }: EventOf<'OperationEnded'>): string {
  switch (outcome) {
    case 'ok':
      if (totals === undefined) return 'has finished';
      return `has finished: ${countText(totals.ranges, 'range')} compared, ${countText(totals.repairedHere + totals.repairedThere, 'replica')} updated`;
    case 'nothing-to-do':
      return `had nothing to do: ${action === 'repair' ? 'they replicate no common range' : 'the memtable is empty'}`;
    case 'node-down':
      return `did not run: ${subject} is down`;
    case 'interrupted':
      return `was interrupted: ${subject} stopped`;
    case 'disk-full':
      return `did not run: the disk of ${subject} is full`;
    case 'corrupt':
      return 'failed: an SSTable is corrupt';
    case 'silent':
      return 'failed: the peer did not respond';
    case 'other-ring':
      return 'failed: the ring has changed, or differs between the two';
    default:
      return assertUnreachable(outcome);
  }
}
