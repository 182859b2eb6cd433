// Which responses count towards a request's quorum.
import type { EventOf } from '../events/event';

/**
 * A `surplus` response came in time but brought the quorum no closer, as that of a joining node or of another datacenter
 * may. A `late` one came after the quorum was met.
 */
export type ResponseCount = 'counted' | 'surplus' | 'late';

/** `before` is the coordinator's count before this response. A get that waits for all nodes uses every response. */
export function countOfResponse(
  { answered, needed }: EventOf<'ReplicaAnswered'>,
  before: number,
  waitsForAll: boolean,
): ResponseCount {
  if (waitsForAll) return 'counted';
  if (before >= needed) return 'late';
  return answered > before ? 'counted' : 'surplus';
}
