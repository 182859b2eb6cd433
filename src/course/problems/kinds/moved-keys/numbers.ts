// Generates a ring, its keys, and a node that joins or leaves.
import { pick, type RandomStream } from '#base/random.ts';
import {
  clockwiseFrom,
  KEY_NAMES,
  type RingNumbers,
  ringFigure,
  SMALL_RANGE,
  spacedTokens,
  takeNodes,
} from '../../clusters';
import type { RingNode } from '../../form-fields';

export interface Numbers extends RingNumbers {
  /** A node that joins at these tokens, or that leaves if there are none. */
  readonly change: RingNode;
}

const NODES = 4;

export const isJoin = ({ change }: Numbers): boolean => change.tokens.length > 0;

/** Includes the node that joins or leaves. */
export const allNodes = (numbers: Numbers): readonly RingNode[] =>
  isJoin(numbers) ? [...numbers.nodes, numbers.change] : numbers.nodes;

export const nodesAfter = (numbers: Numbers): readonly RingNode[] =>
  isJoin(numbers) ? allNodes(numbers) : numbers.nodes.filter(({ id }) => id !== numbers.change.id);

/** Hash mod n moves most keys. The ring moves fewer even with two replicas, and fewer still with one. */
export function generate(random: RandomStream): Numbers {
  const numbers = draw(random, 5);
  const single = movedOnRing(numbers, 1);
  const replicated = movedOnRing(numbers, 2);

  return single > 0 && single < replicated && replicated < movedByModulo(numbers) ? numbers : generate(random);
}

export function generateVersion1(random: RandomStream): Numbers {
  const numbers = draw(random, 4);
  return movedOnRing(numbers, 1) > 0 ? numbers : generateVersion1(random);
}

function draw(random: RandomStream, keyCount: number): Numbers {
  const free = spacedTokens(random, NODES + 1 + keyCount);
  const all = takeNodes(free, NODES + 1, 1);
  const keys = random.sample(KEY_NAMES, keyCount).map((name, i) => ({ name, token: free[i] ?? 0 }));
  const nodes = all.slice(0, NODES);
  const change = random.chance(0.5) ? { id: pick(random, nodes).id, tokens: [] } : (all[NODES] as RingNode);

  return { range: SMALL_RANGE, nodes, keys: keys.toSorted((a, b) => a.token - b.token), n: 2, change };
}

/** REQUIRES: one token for each node. */
function movedOnRing(numbers: Numbers, n: number): number {
  const ring = ringFigure({ ...numbers, nodes: allNodes(numbers) });
  const rankAt = (hash: number): number =>
    clockwiseFrom(ring, hash).findIndex(({ node }) => node === numbers.change.id);
  return numbers.keys.filter(({ token }) => rankAt(token) < n).length;
}

function movedByModulo(numbers: Numbers): number {
  const { nodes, keys } = numbers;
  const after = nodesAfter(numbers);
  return keys.filter(({ token }) => nodes[token % nodes.length] !== after[token % after.length]).length;
}
