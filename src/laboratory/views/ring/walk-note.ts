// The note that says how to read the hash ring.
import { countOf } from '#base/text/count-of.ts';
import { nodeListText } from '../../format/numbers';
import { useProbe } from '../common/pointed-node';
import type { PlacementModel } from './use-placement';

/** While the user explores the ring, it is about that place. */
export function useWalkNote(model: PlacementModel): string {
  const probed = useProbe(({ probe }) => probe?.replicas);
  return probed ? `A key at this place is stored on ${nodeListText(probed)}.` : noteOf(model);
}

export function noteOf(model: PlacementModel): string {
  const { ring, placement, walk } = model;
  if (placement === undefined && ring.slotOf === undefined)
    return `${tokensText(model)} Walk clockwise from a key to ${nodesText(model.n)}.`;
  if (placement === undefined || placement.replicas.length === 0)
    return `${tokensText(model)} A key’s hash decides which nodes store it.`;

  const { slot, replicas, fallbacks } = placement;
  const skipping = walk?.steps.some(({ reason }) => reason === 'again') ? ', skipping repeats' : '';
  const unreachable = replicas.filter((node) => model.cutOff?.includes(node));
  const side =
    unreachable.length > 0
      ? `From ${model.seenFrom}’s side, ${nodeListText(unreachable)} ${unreachable.length === 1 ? 'is' : 'are'} cut off.`
      : undefined;

  if (fallbacks.length > 0) {
    const walked = `The walk ${skipping && 'skips repeats and '}goes on to ${nodeListText(fallbacks)}`;
    if (side !== undefined) return `${side} ${walked}.`;

    const role =
      fallbacks.length === 1 ? 'a fallback that stands in for a replica' : 'fallbacks that stand in for replicas';
    return `${walked}: ${role}.`;
  }

  if (ring.slotOf !== undefined) {
    const chosen = slot === undefined ? 'a slot' : `slot ${slot}`;
    return `The key’s hash mod ${ring.tokens.length} chooses ${chosen}. From there, take ${countOf(replicas.length, 'node')}.`;
  }

  const nodes = nodesText(replicas.length);
  const spreads = walk?.steps.some(({ reason }) => reason === 'rack' || reason === 'datacenter');
  return spreads
    ? `${side ? `${side} ` : ''}Walk clockwise from the key to ${nodes}, spread over racks or regions.`
    : `${side ?? tokensText(model)} Walk clockwise ${skipping ? '' : 'from the key '}to ${nodes}${skipping}.`;
}

const nodesText = (count: number): string => (count === 1 ? 'the next node' : countOf(count, 'distinct node'));

function tokensText({ ring: { tokens, nodes }, noun }: PlacementModel): string {
  const counts = new Map<string, number>();
  for (const { node } of tokens) counts.set(node, (counts.get(node) ?? 0) + 1);

  const isEven = nodes.every((node) => counts.get(node) === tokens.length / nodes.length);
  return isEven
    ? `Each node has ${countOf(tokens.length / nodes.length, noun)}.`
    : `The ring has ${countOf(tokens.length, noun)}.`;
}
