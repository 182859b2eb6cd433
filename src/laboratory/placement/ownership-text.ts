// Explains how the preference list of a key or range is derived.

import { joinWithAnd } from '#base/text/format-list.ts';
import type { Ownership } from '#simulator/analysis/placement/ownership.ts';
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { tokenLabel } from '../views/picture/geometry/token-text';

/** Explains how the replicas were chosen. `token` is the key's hash, or undefined to explain a whole range. */
export function explainOwnership(
  settings: Settings,
  ring: Ring,
  ownership: Ownership,
  token: bigint | undefined,
): readonly string[] {
  return [
    describePosition(settings, ring, ownership, token),
    describeSuccessors(settings, ownership),
    ...describeSkippedNodes(ownership),
    ...ownership.absent.map(({ node, fallback }) =>
      fallback === undefined
        ? `${node} is unavailable and has no fallback.`
        : `${node} is unavailable, so the next node clockwise, ${fallback}, accepts its writes as a fallback and stores hints for it.`,
    ),
  ];
}

function describePosition(
  { placement }: Settings,
  ring: Ring,
  { nextToken, range, ranges, owners: [owner] }: Ownership,
  token: bigint | undefined,
): string {
  const hash = token === undefined ? undefined : tokenLabel(ring, token);
  if (ring.slotOf !== undefined) {
    const place = hash === undefined ? 'This range holds the hashes' : `The key’s hash is ${hash}`;
    return `${place}${hash === undefined ? ' that leave' : ', which leaves'} remainder ${range} when divided by ${ranges}. That remainder is assigned to ${owner}.`;
  }
  if (placement === 'equal-partitions') {
    const place = hash === undefined ? 'This is' : `The key’s hash, ${hash}, falls into`;
    return `${place} partition ${range + 1} of ${ranges} equal partitions, which is assigned to ${owner}.`;
  }
  return hash === undefined
    ? `A range belongs to the token at its end: here ${tokenLabel(ring, nextToken)}, owned by ${owner}.`
    : `The key’s hash is ${hash}. The next token clockwise is ${tokenLabel(ring, nextToken)}, owned by ${owner}.`;
}

function describeSuccessors({ n, replicasPerDc }: Settings, { owners: [, ...followers] }: Ownership): string {
  if (followers.length === 0) return 'N = 1: there is no other replica.';
  if (replicasPerDc !== undefined) {
    const counts = Object.entries(replicasPerDc).map(([dc, replicas]) => `${replicas} in ${dc}`);
    return `Each datacenter uses its own next nodes clockwise (${counts.join(', ')}), which adds ${joinWithAnd(followers)}: N = ${n}.`;
  }
  return `${joinWithAnd(followers)} ${followers.length === 1 ? 'follows' : 'follow'} clockwise and ${followers.length === 1 ? 'holds' : 'hold'} the other ${followers.length === 1 ? 'replica' : 'replicas'}: N = ${n}.`;
}

function describeSkippedNodes({ passedOver, owners }: Ownership): readonly string[] {
  const duplicates = passedOver.filter(({ node, hasCopy }) => node === hasCopy).map(({ node }) => node);
  const byRack = passedOver.filter(({ node, hasCopy }) => node !== hasCopy);
  return [
    ...(duplicates.length === 0
      ? []
      : [
          `Further tokens of ${joinWithAnd(duplicates)} are skipped: ${duplicates.length === 1 ? 'it has' : 'they have'} a replica already.`,
        ]),
    ...byRack.map(({ node, hasCopy, rack }) =>
      owners.includes(node)
        ? `${node} is placed last in the preference list because ${hasCopy} is in the same rack, ${rack}.`
        : `${node} is skipped because ${hasCopy} already holds a replica in the same rack, ${rack}.`,
    ),
  ];
}
