// Finds the ends of the faults in a row of the answer to "why?".
import type { LabTime, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent, Settings } from '../events/event';
import { isUnreliable } from '../facts/hindrances';
import type { Clause } from './answer';

export type Recovery = EventOf<'NodeStarted' | 'NodeResumed' | 'LinkHealed'>;

export const isRecovery = (event: LabEvent): event is Recovery =>
  event.kind === 'NodeStarted' || event.kind === 'NodeResumed' || event.kind === 'LinkHealed';

/**
 * Whether the event ends the clause's fault. Any recovery of the node can outdate a peer's belief about it, and a
 * removed node that restarts hands its data over.
 */
export function isEndedBy(clause: Clause, node: NodeId, recovery: Recovery): boolean {
  const fault = clause.kind === 'missed' ? clause.because : 'what' in clause && clause.what;
  const isBelief = fault === 'suspected' || fault === 'marked-down';
  const needsRestart = fault === 'down' || fault === 'stopped' || fault === 'removed';
  if (recovery.kind !== 'LinkHealed')
    return (
      recovery.subject === node && (isBelief || fault === 'paused' || (needsRestart && recovery.kind === 'NodeStarted'))
    );

  const peer = clause.kind === 'missed' ? clause.from : 'peer' in clause && clause.peer;
  if (isBelief || fault === 'cut-out') return recovery.from === node && recovery.to === peer;
  return (fault === 'cut' || fault === 'cut-in') && recovery.from === peer && recovery.to === node;
}

export function recoveryClause(node: NodeId, event: Recovery): Clause {
  const { at } = event;
  if (event.kind === 'LinkHealed')
    return { kind: 'peer', peer: event.from === node ? event.to : event.from, what: 'healed', at };
  return { kind: 'changed', what: event.kind === 'NodeStarted' ? 'restarted' : 'resumed', at };
}

/** Returns the periods in which the node's link to `peer` was unreliable, and that ended at `since` or later. */
export function endedLinkFaults(
  events: readonly LabEvent[],
  [node, peer]: readonly [NodeId, NodeId],
  since: LabTime,
  settings: Settings,
): readonly Clause[] {
  const changes = events
    .filter((event) => event.kind === 'LinkChanged')
    .filter(({ from, to }) => from === node && to === peer);

  return changes.flatMap(({ link, at }, i): Clause | [] => {
    const until = changes[i + 1]?.at ?? at;
    if (until === at || until < since || !isUnreliable(link, settings)) return [];
    return { kind: 'past-link', peer, maxMs: link.latency.maxMs, loss: link.loss, at, until };
  });
}
