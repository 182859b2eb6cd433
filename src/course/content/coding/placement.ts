// Coding exercises about choosing the nodes for a request.
import type { CodingExercise } from '../../coding/coding-exercise';
import { keysAroundRingScenario, writesDuringOutageScenario } from './scenarios';

const RING = ['n1', 'n2', 'n2', 'n3'].map((node, i) => ({ token: 10 * (i + 1), node }));

export const PREFERENCE_LIST: CodingExercise<'preferenceList'> = {
  name: 'preference-list',
  title: 'Build the preference list',
  line: 'Find the replicas of a key on a ring with virtual nodes',
  task: [
    '`ring` lists the virtual nodes in ascending order of `token`. Each belongs to a physical `node`. The ring wraps around after the last token.',
    'Start at the first token that is greater than or equal to `keyToken` and walk clockwise. Return the first `n` distinct physical nodes, in that order. The ring has at least `n` of them.',
    'Coordinators send every read and write to the nodes that you return.',
  ],
  functionName: 'preferenceList',
  parameters: ['ring', 'keyToken', 'n'],
  comment: ['ring: [{ token: 10, node: "n1" }, ...], sorted by token', 'Returns an array of n node names.'],
  examples: [
    { title: 'Two neighbours', args: [RING, 5, 2], expected: ['n1', 'n2'] },
    { title: 'Two tokens of one node', args: [RING, 15, 2], expected: ['n2', 'n3'] },
    { title: 'Wrapping around', args: [RING, 25, 3], expected: ['n2', 'n3', 'n1'] },
  ],
  hints: [
    'Find the starting index first. Where does a key after the last token start?',
    'Advance with `(i + 1) % ring.length` and skip nodes that are already in your list.',
    'Start at `Math.max(0, ring.findIndex(({ token }) => token >= keyToken))` and loop until the list has `n` nodes.',
  ],
  explanation:
    'Consecutive virtual nodes may belong to one machine. Skipping them puts the N replicas on N machines, so one failure removes only one replica (Dynamo §4.3).',
  solution: `function preferenceList(ring, keyToken, n) {
  const start = Math.max(0, ring.findIndex(({ token }) => token >= keyToken));
  const nodes = [...ring.slice(start), ...ring.slice(0, start)].map(({ node }) => node);
  return [...new Set(nodes)].slice(0, n);
}`,
  settings: { nodes: 4, tokensPerNode: 3 },
  scenario: keysAroundRingScenario,
};

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

export const SLOPPY_TARGETS: CodingExercise<'sloppyTargets'> = {
  name: 'sloppy-targets',
  title: 'Choose sloppy-quorum targets',
  line: 'Replace unavailable replicas with fallbacks that hold hints',
  task: [
    '`nodes` lists all nodes clockwise from a key. The first `n` are its home replicas and the rest are fallbacks. `down` lists the nodes that the coordinator considers unavailable.',
    'Return `{ node }` for each available home replica. Replace the first unavailable one with the first available fallback, the second with the second, and so on while fallbacks remain. Return a fallback as `{ node, hintFor }`, where `hintFor` is the replica that it replaces. The order of the targets does not matter.',
    'The coordinator contacts your targets. A fallback later hands the write to its `hintFor` node.',
  ],
  functionName: 'sloppyTargets',
  parameters: ['nodes', 'n', 'down'],
  comment: [
    'nodes, down: arrays of node names',
    'Returns targets, such as [{ node: "n1" }, { node: "n4", hintFor: "n2" }].',
  ],
  examples: [
    { title: 'No failures', args: [NODES, 2, []], expected: [{ node: 'n1' }, { node: 'n2' }] },
    {
      title: 'A home replica is down',
      args: [NODES, 3, ['n2']],
      expected: [{ node: 'n1' }, { node: 'n3' }, { node: 'n4', hintFor: 'n2' }],
    },
    { title: 'An unused fallback is down', args: [NODES, 2, ['n5']], expected: [{ node: 'n1' }, { node: 'n2' }] },
  ],
  hints: [
    'Split `nodes` into home replicas and fallbacks. Fallbacks can be down too.',
    'Use each fallback at most once. There may be fewer fallbacks than you need.',
    'Put the available fallbacks in a queue, and `shift()` one off for each home replica that is down.',
  ],
  explanation:
    'A sloppy quorum keeps accepting writes while home replicas are down, and the hint returns each write to its owner. Until then, read and write quorums may not overlap (Dynamo §4.6).',
  solution: `function sloppyTargets(nodes, n, down) {
  const isUp = (node) => !down.includes(node);
  const homes = nodes.slice(0, n);
  const absent = homes.filter((node) => !isUp(node));
  const fallbacks = nodes.slice(n).filter(isUp).slice(0, absent.length);
  return [...homes.filter(isUp).map((node) => ({ node })), ...fallbacks.map((node, i) => ({ node, hintFor: absent[i] }))];
}`,
  settings: { nodes: 6, readRepair: false },
  scenario: writesDuringOutageScenario,
};
