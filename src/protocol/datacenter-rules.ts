// Validates the assignment of nodes to datacenters, at creation and for ring changes (rule 41).
import { type Reason, reasonFor } from '../base/reasons';

type ReplicasPerDc = Readonly<Record<string, number>> | undefined;
type Members = readonly { readonly id: string; readonly dc?: string | undefined }[];

/** The node limit with datacenters. Each node lists its links to other datacenters, so the cost is quadratic. */
const MAX_DATACENTER_NODES = 128;

/**
 * Returns an error if a node's datacenter is missing or not listed in `replicasPerDc`, or if there are too many nodes.
 */
export function dcAssignmentError(replicasPerDc: ReplicasPerDc, members: Members): Reason | undefined {
  if (replicasPerDc === undefined) {
    const node = members.find(({ dc }) => dc !== undefined);
    return node && reasonFor('dc-unexpected', node.id, String(node.dc));
  }
  if (members.length > MAX_DATACENTER_NODES) return reasonFor('dc-too-many-nodes', MAX_DATACENTER_NODES);
  const node = members.find(({ dc }) => dc === undefined || !Object.hasOwn(replicasPerDc, dc));
  if (node === undefined) return undefined;
  const known = Object.keys(replicasPerDc);
  return node.dc === undefined
    ? reasonFor('dc-missing', node.id, known)
    : reasonFor('dc-unknown', node.id, node.dc, known);
}

/** Returns a reason if a datacenter has fewer nodes than replicas. */
export function dcShortageError(replicasPerDc: ReplicasPerDc, members: Members): Reason | undefined {
  for (const [name, replicas] of Object.entries(replicasPerDc ?? {})) {
    const count = members.filter(({ dc }) => dc === name).length;
    if (count < replicas) return reasonFor('dc-too-few-nodes', name, count, replicas);
  }
  return undefined;
}
