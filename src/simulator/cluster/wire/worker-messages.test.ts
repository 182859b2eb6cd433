import { expect, it } from 'vitest';
import { channelNamesOf } from './worker-messages';

const initialNodes = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);

it('each pair of initial nodes shares its own channel, and both nodes compute the same name for it', () => {
  const nodes = initialNodes(12);
  const pairsOf = (node: string) => channelNamesOf('lab', node, nodes).pairs;
  for (const node of nodes) for (const [other, name] of pairsOf(node)) expect(pairsOf(other).get(node)).toBe(name);
  expect(new Set(nodes.flatMap((node) => [...pairsOf(node).values()])).size).toBe(66);
});

it('a node gets no per-peer BroadcastChannels if it joined later or the cluster has more than 12 nodes', () => {
  expect(channelNamesOf('lab', 'n6', initialNodes(5))).toEqual({ channel: 'ringside/lab/n6', pairs: new Map() });
  expect(channelNamesOf('lab', 'n1', initialNodes(13)).pairs.size).toBe(0);
});
