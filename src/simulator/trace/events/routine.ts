// The events that a cluster emits even if nothing happens to it.
import type { LabEvent } from './event';

/** Whether the event belongs to heartbeat gossip, or to a comparison of Merkle trees that exchanges no keys. */
export function isRoutine(event: LabEvent): boolean {
  switch (event.kind) {
    case 'HeartbeatRaised':
    case 'MembershipMerged':
      return true;
    case 'AntiEntropyStarted':
    case 'MerkleLevelCompared':
      return !event.requested;
    case 'AntiEntropyEnded':
      return event.outcome !== 'exchanged' && !event.requested;
    case 'MessageSent':
    case 'MessageDelivered':
      return isRoutineMessage(event.type);
    case 'MessageLost':
      return event.because !== 'hand' && isRoutineMessage(event.type);
    default:
      return false;
  }
}

export const isRoutineMessage = (type: string): boolean =>
  type === 'Gossip' || type === 'CompareMerkle' || type === 'AnswerMerkle';
