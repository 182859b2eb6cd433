// Exercises about creating, resolving and merging siblings.
import { cut, get, heal, put, scheduleSteps } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import {
  areSiblingsResolved,
  bothEditsKeptGoal,
  hasReadSiblings,
  wroteOnBothSides,
} from '../../exercises/goals/siblings';

const CART = 'cart:alice';

export const TWO_TRUTHS: Exercise = {
  name: 'two-truths',
  title: 'Concurrent writes and siblings',
  line: 'Make a read return two siblings',
  goal: 'Make a read return two siblings: two concurrent values of the same key.',
  settings: {},
  actions: ['kill', 'cut'],
  needs: ['requests', 'context'],
  show: { stage: 'versions' },
  par: 3,
  hints: [
    'The clients phone and laptop each keep their own causal context.',
    'Two writes are concurrent when neither client has seen the other’s value.',
    'Put a value as phone. Switch to laptop and put another value without reading first. Then get the key.',
  ],
  explains:
    'A put replaces only the versions in its causal context. The store cannot order concurrent writes, so it keeps them as siblings for the application to resolve.',
  goalOf: hasReadSiblings,
  variation: { key: 'cart:alice' },
};

export const BACK_TO_ONE: Exercise = {
  name: 'back-to-one',
  title: 'Resolving siblings',
  line: 'Replace two siblings with one value',
  goal: 'Resolve the two siblings of cart:alice so that all its replicas store the same single value.',
  settings: {},
  given: () =>
    scheduleSteps([
      [500, put('phone', 'cart:alice', ['pen', 'ink'])],
      [500, cut('n1 n2', 'n3 n4 n5')],
      [10, put('phone', 'cart:alice', ['pen', 'ink', 'cup'], 'n1')],
      [0, put('laptop', 'cart:alice', ['pen'], 'n3')],
      [1000, heal('n1 n2', 'n3 n4 n5')],
    ]),
  settlesMs: 15_000,
  actions: ['kill', 'cut'],
  needs: ['requests', 'context'],
  show: { stage: 'versions' },
  par: 2,
  hints: [
    'The client’s causal context for the key appears below its form.',
    'A put replaces the versions in its context, so the context must cover both siblings.',
    'Get cart:alice, then put the resolved value as the same client.',
  ],
  explains:
    'A read returns the siblings with one context that covers them all. A write with that context replaces every sibling, so any item that the client leaves out of its value is gone.',
  goalOf: areSiblingsResolved,
  variation: { key: 'cart:alice' },
};

export const KEEP_WRITING: Exercise = {
  name: 'keep-writing',
  title: 'Write availability in a partition',
  line: 'Write on both sides of a partition, then reconcile',
  goal: 'Write the same key on both sides of a partition. Heal it, then replace both versions with one value on all home replicas.',
  settings: {},
  actions: ['kill', 'cut'],
  needs: ['requests', 'context', 'mode', 'versions'],
  par: 6,
  hints: [
    '“Partition” splits the network, and “via” selects the node that receives a request.',
    'Use a different client on each side. The final put needs a context that covers both versions.',
    'Partition n1 and n2 from the rest. Put as phone via n1 and as laptop via n3. Heal, get the key, and then put the resolved value.',
  ],
  explains:
    'Sloppy quorums let a side with too few home replicas accept writes by using fallbacks. The cost is concurrent versions, which a client must reconcile after the partition heals.',
  goalOf: wroteOnBothSides,
  variation: { key: 'cart:alice' },
};

/** Saved results contain this exact text, including its comment, so it must not change. */
const THREE_WAY_SET = `// Items that are there or not: ["pen", "ink", …]. What one side removes is gone, what one adds is there.
(base = [], siblings) => {
  const [ours, theirs] = siblings.map((items = []) => items);
  const kept = base.filter((item) => ours.includes(item) && theirs.includes(item));
  const added = [...ours, ...theirs].filter((item) => !base.includes(item));
  return [...new Set([...kept, ...added])].sort();
};
`;

export const SAVE_THE_CART: Exercise = {
  name: 'save-the-cart',
  title: 'Merging shopping carts',
  line: 'Choose a merge function that preserves deletions',
  goal: 'Choose a merge function that preserves both edits to a cart of ink and pen. During a partition, phone removes the pen and laptop adds a cup. Afterwards, tablet reads the cart.',
  settings: { conflicts: 'merge' },
  choices: [
    { label: 'union', mergeFunction: '(base, siblings) => [...new Set(siblings.flat())].sort()' },
    {
      label: 'intersection',
      mergeFunction: '(base, [ours, theirs]) => ours.filter((item) => theirs.includes(item))',
    },
    {
      label: 'the longer cart',
      mergeFunction: '(base, siblings) => siblings.toSorted((a, b) => b.length - a.length)[0]',
    },
    { label: 'three-way merge', mergeFunction: THREE_WAY_SET },
  ].map(({ label, mergeFunction }) => ({ label, settings: { mergeFunction } })),
  given: () =>
    scheduleSteps([
      [500, put('phone', CART, ['ink', 'pen'])],
      [500, get('laptop', CART)],
      [500, cut('n1 n2', 'n3 n4 n5')],
      [100, put('phone', CART, ['ink'], 'n1')],
      [0, put('laptop', CART, ['cup', 'ink', 'pen'], 'n4')],
      [1000, heal('n1 n2', 'n3 n4 n5')],
      [15_000, get('tablet', CART)],
    ]),
  actions: [],
  needs: [],
  show: { stage: 'versions' },
  par: 1,
  hints: [
    'The Versions view shows both carts and their common ancestor.',
    'An item in only one sibling was either added there or removed from the other. The ancestor shows which.',
    'Choose the three-way merge.',
  ],
  explains:
    'Two siblings alone cannot distinguish an addition from a deletion. A three-way merge compares each with their common ancestor and applies both sets of changes.',
  goalOf: bothEditsKeptGoal({
    reader: 'tablet',
    removed: { item: 'pen', by: 'phone' },
    added: { item: 'cup', by: 'laptop' },
  }),
};
