// Request routing uses the local membership view: a suspected node is skipped before it is marked down (rule 17).
import type { NodeId } from '../../base/ids';
import type { Core } from '../core';

export const isHealthy = (core: Core, node: NodeId): boolean => node === core.self || core.members.isUp(node);

/**
 * True if the node is marked down. A suspected node that the user has abandoned counts too, because the last live node
 * has no peer to confirm its suspicion.
 */
export const isDown = (core: Core, node: NodeId): boolean =>
  core.members.get(node)?.status === 'down' || (isAbandoned(core, node) && !isHealthy(core, node));

/**
 * True if the user has declared the node permanently lost, by removing it a second time. It never votes again (rule
 * 33).
 */
export const isAbandoned = ({ ringState: { configuration, requests } }: Core, node: NodeId): boolean =>
  configuration.abandoned?.includes(node) === true || requests.some(({ abandons }) => abandons === node);

/** True if the node is healthy and may become claimant. */
export const canBeClaimant = (core: Core, node: NodeId): boolean => isHealthy(core, node) && !isAbandoned(core, node);
