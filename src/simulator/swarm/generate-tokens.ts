// Gives a generated cluster a ring with chosen numbers (rule 2).
import { pick, type RandomStream } from '#base/random.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';

/** Returns a small token range, on which keys often hit a node's token exactly. */
export function generateChosenTokens(random: RandomStream, config: SettingsInput): SettingsInput {
  const { placement, nodes } = settingsFrom(config);
  if (placement === 'modulo') return { tokenRange: [0, 255] };
  const low = pick(random, [0, 1, -128]);
  const free = random.sample(
    Array.from({ length: 256 }, (_, i) => low + i),
    3 * nodes.length,
  );
  return {
    placement: placement === 'equal-partitions' ? 'virtual-nodes' : placement,
    tokenRange: [low, low + 255],
    nodes: nodes.map(({ rack, ...node }) => ({
      ...node,
      ...(rack && { rack }),
      tokens: free.splice(0, random.integer(1, 3)),
    })),
  };
}
