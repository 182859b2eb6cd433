// Coding exercises about repairing replicas.
import type { CodingExercise } from '../../coding/coding-exercise';
import { divergingReplicasScenario, missedWritesScenario } from './scenarios';

const exampleResponse = (node: string, clock: Record<string, number> | null) => ({
  node,
  isFallback: false,
  timedOut: false,
  clock,
});

export const READ_REPAIR_TARGETS: CodingExercise<'readRepairTargets'> = {
  name: 'read-repair-targets',
  title: 'Choose read-repair targets',
  line: 'Find the replicas that returned stale data',
  task: [
    'After a read, the coordinator has one entry in `responses` for each node that it contacted. `clock` is the node’s vector clock, or `null` if it lacks the key or `timedOut`. `merged` is the merge of all those clocks.',
    'Return the names of the home replicas that responded and are behind `merged`, in any order. Do not repair a node that timed out, or a fallback (`isFallback`).',
    'The coordinator sends the merged versions to the nodes that you return.',
  ],
  functionName: 'readRepairTargets',
  parameters: ['merged', 'responses'],
  comment: [
    'merged: a vector clock, such as { n1: 2, n3: 1 }',
    'responses: [{ node, isFallback, timedOut, clock }, ...]',
    'Returns an array of node names.',
  ],
  examples: [
    {
      title: 'All up to date',
      args: [{ n1: 1, n2: 1 }, [exampleResponse('n1', { n1: 1, n2: 1 }), exampleResponse('n2', { n2: 1, n1: 1 })]],
      expected: [],
    },
    {
      title: 'One stale replica',
      args: [{ n1: 2 }, [exampleResponse('n1', { n1: 2 }), exampleResponse('n2', { n1: 1 })]],
      expected: ['n2'],
    },
    {
      title: 'Concurrent versions',
      args: [{ n1: 2, n2: 2 }, [exampleResponse('n1', { n1: 2, n2: 1 }), exampleResponse('n2', { n1: 1, n2: 2 })]],
      expected: ['n1', 'n2'],
    },
  ],
  hints: [
    'Remove the fallbacks and the nodes that timed out first.',
    'A replica that lacks the key is behind, and so is one whose clock lacks an entry of `merged`.',
    'A replica is behind if `(clock?.[node] ?? 0) < merged[node]` for some node in `merged`.',
  ],
  explanation:
    'Read repair reuses the responses that a read has already collected, so it is cheap. It only repairs keys that are read, which is why anti-entropy is needed too.',
  solution: `function readRepairTargets(merged, responses) {
  const isBehind = (clock) => Object.keys(merged).some((node) => (clock?.[node] ?? 0) < merged[node]);
  return responses.filter((r) => !r.isFallback && !r.timedOut && isBehind(r.clock)).map((r) => r.node);
}`,
  settings: { nodes: 4 },
  scenario: missedWritesScenario,
};

export const MERKLE_DIFF: CodingExercise<'merkleDiff'> = {
  name: 'merkle-diff',
  title: 'Diff two Merkle trees',
  line: 'Descend only into the subtrees that differ',
  task: [
    'Two replicas compare their binary Merkle trees one level per round trip, starting at the root. `nodes` holds the tree nodes just compared: each has its `index` within the level and the hashes `mine` and `theirs`. The hash of an empty subtree is `null`.',
    'Every level is numbered from 0, left to right. Return the indexes to compare on the next level: the children of all nodes that differ. If `isLeafLevel` is true, return the indexes of the differing leaves instead. The order does not matter.',
    'Anti-entropy follows your indexes down the tree and exchanges the keys in the leaves that you return.',
  ],
  functionName: 'merkleDiff',
  parameters: ['nodes', 'isLeafLevel'],
  comment: ['nodes: [{ index: 2, mine: "9f3a", theirs: "c410" }, ...]', 'Returns an array of indexes.'],
  examples: [
    { title: 'Equal roots', args: [[{ index: 0, mine: '9f3a', theirs: '9f3a' }], false], expected: [] },
    {
      title: 'The right half differs',
      args: [
        [
          { index: 0, mine: '07be', theirs: '07be' },
          { index: 1, mine: '9f3a', theirs: 'c410' },
        ],
        false,
      ],
      expected: [2, 3],
    },
    {
      title: 'A leaf differs',
      args: [
        [
          { index: 0, mine: '52d1', theirs: 'e86c' },
          { index: 1, mine: null, theirs: null },
        ],
        true,
      ],
      expected: [0],
    },
  ],
  hints: [
    'Several nodes on a level can differ. A subtree that is empty on only one side differs too.',
    '`nodes` is usually only part of a level, so use `index` and not the position in the array.',
    'The children of node `index` are `2 * index` and `2 * index + 1`.',
  ],
  explanation:
    'Equal hashes rule out a whole subtree. Replicas that agree compare one hash, and finding one differing leaf takes two more per level (Dynamo §4.7).',
  solution: `function merkleDiff(nodes, isLeafLevel) {
  const differing = nodes.filter(({ mine, theirs }) => mine !== theirs).map(({ index }) => index);
  return isLeafLevel ? differing : differing.flatMap((index) => [2 * index, 2 * index + 1]);
}`,
  settings: { nodes: 3, antiEntropy: true, antiEntropyIntervalMs: 1000, merkleBuckets: 8, hintedHandoff: false },
  scenario: divergingReplicasScenario,
};
