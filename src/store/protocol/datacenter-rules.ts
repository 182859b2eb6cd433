// Validates the assignment of nodes to datacenters, at creation and for ring changes, and their links (rules 41, 43).
import { type Reason, reasonFor } from '#base/reasons.ts';

type ReplicasPerDc = Readonly<Record<string, number>> | undefined;
type Members = readonly { readonly id: string; readonly dc?: string | undefined }[];

/** Returns an error if a node's datacenter is missing or not listed in `replicasPerDc`. */
export function dcAssignmentError(replicasPerDc: ReplicasPerDc, members: Members): Reason | undefined {
  if (replicasPerDc === undefined) {
    const node = members.find(({ dc }) => dc !== undefined);
    return node && reasonFor('dc-unexpected', node.id, String(node.dc));
  }
  const node = members.find(({ dc }) => dc === undefined || !Object.hasOwn(replicasPerDc, dc));
  if (node === undefined) return undefined;
  const known = Object.keys(replicasPerDc);
  return node.dc === undefined
    ? reasonFor('dc-missing', node.id, known)
    : reasonFor('dc-unknown', node.id, node.dc, known);
}

/** Returns a message for each entry of `dcLinks` that does not name a new pair of known datacenters. */
export function dcLinkErrors(
  replicasPerDc: ReplicasPerDc,
  dcLinks: readonly { readonly between: readonly [string, string] }[] | undefined,
): string[] {
  if (dcLinks === undefined) return [];
  if (replicasPerDc === undefined) return ['dcLinks needs datacenters: set replicasPerDc and give each node a dc'];

  const known = Object.keys(replicasPerDc);
  return dcLinks.flatMap(({ between }, i) => {
    const [a, b] = between;
    const unknown = between.find((dc) => !known.includes(dc));
    if (unknown !== undefined)
      return `dcLinks.${i} names '${unknown}', which is not in replicasPerDc: use one of ${known.join(', ')}`;
    if (a === b) return `dcLinks.${i} names '${a}' twice: name two datacenters, or set link for the links within one`;

    const first = dcLinks.findIndex((other) => other.between.includes(a) && other.between.includes(b));
    if (first === i) return [];
    return `dcLinks.${i} repeats the pair ${a} and ${b} of dcLinks.${first}: keep one entry, which applies in both directions`;
  });
}

/** Returns a reason if a datacenter has fewer nodes than replicas. */
export function dcShortageError(replicasPerDc: ReplicasPerDc, members: Members): Reason | undefined {
  for (const [name, replicas] of Object.entries(replicasPerDc ?? {})) {
    const count = members.filter(({ dc }) => dc === name).length;
    if (count < replicas) return reasonFor('dc-too-few-nodes', name, count, replicas);
  }
  return undefined;
}
