// Coding exercises about versions and conflicts.
import type { CodingExercise } from '../../coding/coding-exercise';
import { concurrentCartEditsScenario, partitionedWritesScenario } from './scenarios';

export const COMPARE_CLOCKS: CodingExercise<'compareClocks'> = {
  name: 'compare-clocks',
  title: 'Compare vector clocks',
  line: 'Decide whether two versions are ordered or concurrent',
  task: [
    'A vector clock maps node names to counters. A missing entry counts as 0.',
    'Return `"before"` if `a` is an ancestor of `b`, `"after"` if `b` is an ancestor of `a`, `"equal"` if all counters match, and `"concurrent"` otherwise.',
    'Nodes call your function whenever two versions of a key meet. They discard the ancestor and keep concurrent versions as siblings.',
  ],
  functionName: 'compareClocks',
  parameters: ['a', 'b'],
  comment: ['a, b: vector clocks, such as { n1: 2, n3: 1 }', 'Returns "before", "after", "equal" or "concurrent".'],
  examples: [
    { title: 'An older version', args: [{ n1: 9 }, { n1: 10 }], expected: 'before' },
    {
      title: 'A newer version',
      args: [
        { n1: 2, n2: 1 },
        { n1: 1, n2: 1 },
      ],
      expected: 'after',
    },
    {
      title: 'The same version',
      args: [
        { n1: 1, n2: 3 },
        { n2: 3, n1: 1 },
      ],
      expected: 'equal',
    },
    {
      title: 'A conflict',
      args: [
        { n1: 2, n2: 1 },
        { n1: 1, n2: 2 },
      ],
      expected: 'concurrent',
    },
  ],
  hints: [
    'Compare the clocks node by node, and include nodes that appear in only one of them.',
    'Answer two questions: is any counter larger in `a`, and is any counter larger in `b`?',
    '`Object.keys(a).some((node) => a[node] > (b[node] ?? 0))` answers the first. Each combination of answers is one result.',
  ],
  explanation:
    'Vector clocks form a partial order. Reducing them to one number orders concurrent writes too, and then one of those writes is lost (Dynamo §4.4).',
  solution: `function compareClocks(a, b) {
  const isAhead = (x, y) => Object.keys(x).some((node) => x[node] > (y[node] ?? 0));
  if (isAhead(a, b)) return isAhead(b, a) ? 'concurrent' : 'after';
  return isAhead(b, a) ? 'before' : 'equal';
}`,
  settings: { nodes: 3, w: 1, versioning: 'plain' },
  scenario: partitionedWritesScenario,
};

const PEN = { node: 'n1', counter: 1, value: 'pen' };
const INK = { node: 'n1', counter: 2, value: 'ink' };
const CUP = { node: 'n2', counter: 1, value: 'cup' };
const WITH_PEN = { clock: { n1: 1 }, siblings: [PEN] };

export const RECONCILE: CodingExercise<'reconcile'> = {
  name: 'reconcile-siblings',
  title: 'Reconcile siblings',
  line: 'Keep concurrent versions and drop overwritten ones',
  task: [
    'A replica stores the `siblings` of a key and one vector `clock`. Each sibling is identified by its dot: the `node` that coordinated the write, and that node’s `counter`. A `value` of `null` is a tombstone, which is a version like any other.',
    'A replica has seen a write if its clock entry for the write’s node is at least the write’s counter. If it has seen a write but no longer stores it, that write was overwritten.',
    'Return every sibling of `local` and `incoming` that was not overwritten, once each and in any order. The node stores exactly those.',
  ],
  functionName: 'reconcile',
  parameters: ['local', 'incoming'],
  comment: [
    'local, incoming: { clock: { n1: 2 }, siblings: [{ node, counter, value }] }',
    'Returns an array of the siblings to keep.',
  ],
  examples: [
    { title: 'An overwrite', args: [WITH_PEN, { clock: { n1: 2 }, siblings: [INK] }], expected: [INK] },
    { title: 'Concurrent writes', args: [WITH_PEN, { clock: { n2: 1 }, siblings: [CUP] }], expected: [PEN, CUP] },
    { title: 'Identical replicas', args: [WITH_PEN, WITH_PEN], expected: [PEN] },
  ],
  hints: [
    'Decide for each sibling separately. Either replica may be the outdated one, or both.',
    'A sibling survives if the other replica also stores it, or has never seen it.',
    'Keep the local siblings that `incoming` stores or has not seen. Add the incoming siblings whose `counter > (local.clock[node] ?? 0)`.',
  ],
  explanation:
    'This is the merge of dotted version vectors. It is commutative, associative and idempotent, so replicas converge even if messages are reordered or repeated.',
  solution: `function reconcile(local, incoming) {
  const hasSeen = (replica, s) => (replica.clock[s.node] ?? 0) >= s.counter;
  const stores = (replica, s) => replica.siblings.some((t) => t.node === s.node && t.counter === s.counter);
  return [
    ...local.siblings.filter((s) => stores(incoming, s) || !hasSeen(incoming, s)),
    ...incoming.siblings.filter((s) => !hasSeen(local, s)),
  ];
}`,
  settings: { nodes: 3, w: 1 },
  scenario: partitionedWritesScenario,
};

export const MERGE_CARTS: CodingExercise<'mergeCarts'> = {
  name: 'merge-carts',
  title: 'Write a cart merge',
  line: 'Apply two concurrent edits without restoring removed items',
  task: [
    'A cart maps items to quantities. Two clients started from the cart `base` and concurrently wrote `ours` and `theirs`.',
    'Return the cart with both clients’ changes applied. Changes add up: if each client adds one pen, the result has two more pens than `base`. Leave out items whose quantity ends at 0 or below.',
    'The coordinator calls your function when a request finds siblings, and returns your cart to the client.',
  ],
  functionName: 'mergeCarts',
  parameters: ['base', 'ours', 'theirs'],
  comment: ['base, ours, theirs: carts, such as { pen: 2, ink: 1 }', 'Returns the merged cart.'],
  examples: [
    { title: 'Different items added', args: [{}, { pen: 1 }, { cup: 2 }], expected: { pen: 1, cup: 2 } },
    { title: 'An item removed', args: [{ ink: 1, pen: 1 }, { ink: 1 }, { ink: 2, pen: 1 }], expected: { ink: 2 } },
    { title: 'The same item added', args: [{ pen: 1 }, { pen: 2 }, { pen: 3 }], expected: { pen: 4 } },
  ],
  hints: [
    'Compare each cart with `base` to find what its client changed.',
    'Treat a missing item as quantity 0. A removal is then a negative change.',
    'For every item in either cart, compute `ours + theirs - base` and keep it if it is positive.',
  ],
  explanation:
    'Merging carts by union lets removed items reappear (Dynamo §4.4). The common ancestor distinguishes an item that one client added from an item that the other removed.',
  solution: `function mergeCarts(base, ours, theirs) {
  const cart = {};
  for (const item in { ...ours, ...theirs }) {
    const quantity = (ours[item] ?? 0) + (theirs[item] ?? 0) - (base[item] ?? 0);
    if (quantity > 0) cart[item] = quantity;
  }
  return cart;
}`,
  settings: { nodes: 3, w: 1, conflicts: 'merge' },
  scenario: concurrentCartEditsScenario,
};
