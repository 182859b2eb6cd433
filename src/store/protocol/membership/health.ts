// Peer health as this node sees it. Requests skip a suspected peer even before it is marked down (rule 17).
import type { NodeId } from '#base/ids.ts';
import type { Core } from '../core';

export const isHealthy = (core: Core, node: NodeId): boolean => node === core.self || core.members.isUp(node);

/**
 * True if the node is marked down. For an abandoned node, suspicion is enough, because no peer may be left to confirm
 * it. A non-member receives no heartbeats, so it assumes that an abandoned node is down.
 */
export const isDown = (core: Core, node: NodeId): boolean =>
  core.members.get(node)?.status === 'down' ||
  (isAbandoned(core, node) && !(core.ringState.isMember && isHealthy(core, node)));

/** True if the user removed the node twice, which declares it permanently lost. It never votes again (rule 33). */
export const isAbandoned = ({ ringState }: Core, node: NodeId): boolean =>
  ringState.configuration.abandoned?.includes(node) === true;

/**
 * `cp`: true if the node is abandoned. Writes since then were ordered without its versions and may have lower counters,
 * so it must not serve, repair or hand off any of them (rule 33).
 */
export const isFencedOff = (core: Core, node: NodeId): boolean =>
  core.settings.consistency === 'cp' && isAbandoned(core, node);

export const canBeClaimant = (core: Core, node: NodeId): boolean => isHealthy(core, node) && !isAbandoned(core, node);
