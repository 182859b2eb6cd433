// Exercises in which the student chooses settings for a fixed workload.

import { get, kill, put, type Step, scheduleSteps, setLatency, start } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import { isRebuiltWithFewHashes } from '../../exercises/goals/failures';
import { balancedOwnershipGoal, readsOwnWrites, toleratesOneFailure } from '../../exercises/goals/settings';
import { wipedNodeTarget } from '../../exercises/targets';

const CAPACITIES = { n1: 4, n2: 1, n3: 1, n4: 2, n5: 1 };
const BY_CAPACITY = Object.entries(CAPACITIES).map(([id, capacity]) => ({ id, capacity }));

export const EVEN_LOAD: Exercise = {
  name: 'even-load',
  title: 'Virtual nodes and load balancing',
  line: 'Distribute keys in proportion to capacity',
  goal: 'Choose a token allocation that gives no node more than 1.15 times its fair share of the ring. n1 has capacity 4, n4 has capacity 2, and the others have capacity 1.',
  settings: {},
  choices: [
    { label: '4 tokens each', settings: { tokensPerNode: 4 } },
    { label: '512 tokens each', settings: { tokensPerNode: 512 } },
    { label: '4 tokens × capacity', settings: { nodes: BY_CAPACITY, tokensPerNode: 4 } },
    { label: '512 tokens × capacity', settings: { nodes: BY_CAPACITY, tokensPerNode: 512 } },
  ],
  actions: [],
  needs: [],
  show: { capacities: CAPACITIES },
  par: 1,
  hints: [
    'Each box is a node’s disk, as wide as its capacity. A red one has too large a share.',
    'A larger machine needs more tokens. With few tokens, shares vary widely by chance.',
    'Choose 512 tokens × capacity.',
  ],
  explains:
    'Each token (virtual node) owns a range of random length. With hundreds of tokens the lengths average out, so a node’s share is roughly proportional to its token count.',
  goalOf: balancedOwnershipGoal(CAPACITIES),
};

const KEYS = ['cart:alice', 'cart:carol'];
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

export const ANY_ONE_MAY_DIE: Exercise = {
  name: 'any-one-may-die',
  title: 'Replication factor and fault tolerance',
  line: 'Tolerate any one node failure with the fewest replicas',
  goal: 'Choose the fewest replicas that keep every key readable and writable while each node in turn crashes and restarts. R and W must each be a majority of the replicas.',
  settings: { consistency: 'cp' },
  choices: [
    { label: '1 replica', settings: { n: 1, r: 1, w: 1 } },
    { label: '2 replicas', settings: { n: 2, r: 2, w: 2 } },
    { label: '3 replicas, R 2, W 3', settings: { n: 3, r: 2, w: 3 } },
    { label: '3 replicas, R 2, W 2', settings: { n: 3, r: 2, w: 2 } },
    { label: '5 replicas, R 3, W 3', settings: { n: 5, r: 3, w: 3 } },
  ],
  given: () =>
    scheduleSteps([
      ...KEYS.map((key): [number, Step] => [500, put('phone', key, 'first')]),
      ...NODES.flatMap((node): [number, Step][] => [
        [3000, kill(node)],
        ...KEYS.flatMap((key): [number, Step][] => [
          [1200, put('phone', key, `without ${node}`)],
          [1200, get('laptop', key)],
        ]),
        [1200, start(node)],
      ]),
    ]),
  actions: [],
  needs: [],
  show: { stage: 'traffic', omits: ['failure-detection'] },
  par: 1,
  hints: [
    'Select a failed request in the plot. How many responses did it need, and how many arrived?',
    'With one node down, N − 1 replicas remain. R and W must not exceed that, and a majority is more than half of N.',
    'Choose N = 3, with R and W that two replicas can satisfy.',
  ],
  explains:
    'Majority quorums need 2f + 1 replicas to tolerate f failures. Three replicas tolerate one failure; two tolerate none.',
  goalOf: toleratesOneFailure,
};

const ROUNDS = 10;

export const READ_YOUR_OWN: Exercise = {
  name: 'read-your-own',
  title: 'Read-your-writes consistency',
  line: 'Choose quorums so that a client reads its own writes',
  goal: 'Choose R and W so that phone always reads its own write. Ten times, it puts cart:alice via n1 and immediately gets it via n4. The replicas are n1, n3 and n4, and the link n1–n4 is slow.',
  settings: {},
  choices: [
    { label: 'R 1, W 1', settings: { r: 1, w: 1 } },
    { label: 'R 1, W 2', settings: { r: 1, w: 2 } },
    { label: 'R 2, W 1', settings: { r: 2, w: 1 } },
    { label: 'R 2, W 2', settings: { r: 2, w: 2 } },
  ],
  given: () =>
    scheduleSteps([
      [500, setLatency('n1', 'n4', 300, 400)],
      ...Array.from({ length: ROUNDS }, (_, i): [number, Step][] => [
        [2000, put('phone', 'cart:alice', `round ${i + 1}`, 'n1')],
        [0, get('phone', 'cart:alice', 'n4')],
      ]).flat(),
    ]),
  actions: [],
  needs: [],
  show: { stage: 'traffic', omits: ['hint', 'read-repair', 'anti-entropy'] },
  par: 1,
  hints: [
    'Select a stale read in the plot. Which replicas responded, and which had acknowledged the preceding put?',
    'The read and write quorums must share at least one replica.',
    'Choose R + W > N, where N = 3.',
  ],
  explains:
    'When R + W > N and only the key’s N replicas count, every read quorum overlaps every write quorum. A read then reaches at least one replica with the last acknowledged write.',
  goalOf: readsOwnWrites,
};

export const CHEAP_RESCUE: Exercise = {
  name: 'cheap-rescue',
  title: 'Merkle trees and repair cost',
  line: 'Rebuild a wiped disk with few hash comparisons',
  goal: 'Choose a Merkle tree size, wipe a node’s disk, and let anti-entropy rebuild it by comparing at most 50 hashes in total. Each key range has its own tree.',
  settings: {},
  choices: [1024, 256, 64, 16, 4].map((merkleBuckets) => ({
    label: `${merkleBuckets} buckets`,
    settings: { merkleBuckets },
  })),
  given: () =>
    scheduleSteps(Array.from({ length: 40 }, (_, i) => [50, put('phone', `user:${i + 1}`, { name: `user ${i + 1}` })])),
  takesMs: 5000,
  actions: ['wipe'],
  needs: [],
  show: { stage: 'merkle' },
  par: 2,
  hints: [
    'A tree with 16 buckets has 31 hashes. The picture shows the tree of one range, and the limit is for all of them.',
    'After a wipe, every bucket that contains a key differs, so a deeper tree saves no data transfer.',
    'Choose 4 buckets. Wipe n4 from its menu, and press “Wait 10 s”.',
  ],
  explains:
    'When all keys differ, a deeper Merkle tree only adds hash comparisons. It pays off when few keys differ, because replicas then exchange smaller buckets.',
  goalOf: isRebuiltWithFewHashes,
  variation: { target: wipedNodeTarget('n4') },
};
