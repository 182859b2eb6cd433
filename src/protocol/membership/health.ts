// Peer health as this node sees it. Requests skip a suspected peer even before it is marked down (rule 17).
import type { NodeId } from '../../base/ids';
import type { Core } from '../core';

export const isHealthy = (core: Core, node: NodeId): boolean => node === core.self || core.members.isUp(node);

/**
 * True if the node is marked down. For a node declared permanently lost, suspicion is enough, because no peer may be
 * left to confirm it.
 */
export const isDown = (core: Core, node: NodeId): boolean =>
  core.members.get(node)?.status === 'down' || (isAbandoned(core, node) && !isHealthy(core, node));

/** True if the user removed the node twice, which declares it permanently lost. It never votes again (rule 33). */
export const isAbandoned = ({ ringState: { configuration, requests } }: Core, node: NodeId): boolean =>
  configuration.abandoned?.includes(node) === true || requests.some(({ abandons }) => abandons === node);

export const canBeClaimant = (core: Core, node: NodeId): boolean => isHealthy(core, node) && !isAbandoned(core, node);
