// Statements about an operator's flush, compaction or repair that has to wait, does nothing or fails. The work of one
// that runs is narrated by the statements about storage and anti-entropy.
import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import type { OperatorOutcome } from '#store/protocol/operator/operation.ts';

type Requested = { readonly node: NodeId } & (
  | { readonly action: 'flush' | 'compact' }
  | { readonly action: 'repair'; readonly peer: NodeId }
);

export const OPERATOR_WORDINGS = {
  'operation-waits': (request: Requested) =>
    `${request.node} is paused, so its ${workText(request)} waits until it resumes.`,
  'operation-unsuccessful': outcomeText,
};

function workText(request: Requested): string {
  if (request.action === 'repair') return `repair with ${request.peer}`;
  return request.action === 'flush' ? 'flush' : 'compaction';
}

function outcomeText(ended: Requested & { outcome: Exclude<OperatorOutcome, 'ok'> }): string {
  const { node, action, outcome } = ended;
  const work = workText(ended);

  switch (outcome) {
    case 'nothing-to-do':
      if (action === 'repair')
        return `${node} and ${ended.peer} replicate no common range, so they have nothing to compare.`;
      return `${node} has nothing to ${action}, because ${action === 'flush' ? 'its memtable is empty' : 'it has no SSTables'}.`;
    case 'node-down':
      return `${node} is down, so its ${work} does not run.`;
    case 'interrupted':
      return `${node} stopped before it reported the end of its ${work}.`;
    case 'disk-full':
      return `${node}’s disk is full, so its ${work} does not run.`;
    case 'corrupt':
      return `${node}’s ${work} fails on a corrupt SSTable, and leaves its input tables unchanged.`;
    case 'silent':
      return `${node} gives up its ${work}, because no response arrives in time.`;
    case 'other-ring':
      return `${node} gives up its ${work}, because the ring has changed. Repeat it once both know the new ring.`;
    default:
      return assertUnreachable(outcome);
  }
}
