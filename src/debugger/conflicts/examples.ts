// Example conflicts with their models, and templates for two CRDTs whose state has a fixed shape.
import type { Conflict } from './model/field';
import type { ModelSpec } from './model/model-spec';

export const CRDT_TEMPLATES = {
  'PN-counter': `// Each client counts its own increments in p and its decrements in n. The value is sum(p) - sum(n).
(base, siblings) => {
  const states = siblings.filter((state) => state !== undefined);
  if (!states.every((state) => state?.p && state.n))
    throw new Error('this template needs values like { "p": { "phone": 3 }, "n": { "laptop": 1 } }');
  const highest = (side) => {
    const clients = [...new Set(states.flatMap((state) => Object.keys(state[side])))].sort();
    return Object.fromEntries(clients.map((id) => [id, Math.max(...states.map((state) => state[side][id] ?? 0))]));
  };
  return { p: highest('p'), n: highest('n') };
};
`,
  'Observed-remove set': `// Every add has a unique tag, and a remove lists the tags that it has seen.
// An item is in the set while it has a tag that is not removed, so a concurrent add wins.
(base, siblings) => {
  const states = siblings.filter((state) => state !== undefined);
  if (!states.every((state) => Array.isArray(state?.adds) && Array.isArray(state.removed)))
    throw new Error('this template needs values like { "adds": [{ "item": "pen", "tag": "t1" }], "removed": [] }');
  const adds = new Map(states.flatMap((state) => state.adds).map((add) => [add.tag, add]));
  return {
    adds: [...adds.keys()].sort().map((tag) => adds.get(tag)),
    removed: [...new Set(states.flatMap((state) => state.removed))].sort(),
  };
};
`,
};

export interface ConflictExample extends Conflict {
  readonly model: ModelSpec;
  /** Default: the template generated from the model. */
  readonly mergeFunction?: string | undefined;
}

const cartLine = (sku: string, qty: number) => ({ sku, qty });
const taggedPen = (tag: string) => ({ item: 'pen', tag });

export const EXAMPLES: Readonly<Record<string, ConflictExample>> = {
  Cart: {
    base: [cartLine('pen', 1), cartLine('ink', 2)],
    siblings: [[cartLine('ink', 3)], [cartLine('pen', 1), cartLine('ink', 2), cartLine('cup', 1)]],
    model: {},
  },
  Set: { base: ['pen', 'ink'], siblings: [['ink'], ['pen', 'ink', 'cup']], model: {} },
  Counter: { base: 10, siblings: [12, 9], model: { fields: { $: 'counter' } } },
  Profile: {
    base: { name: 'Alice', city: 'Rome' },
    siblings: [
      { name: 'Alice', city: 'Oslo' },
      { name: 'Alice B.', city: 'Rome' },
    ],
    model: {},
  },
  'PN-counter': {
    base: { p: { phone: 3 }, n: {} },
    siblings: [
      { p: { phone: 5 }, n: {} },
      { p: { phone: 3 }, n: { laptop: 1 } },
    ],
    model: { fields: { p: 'per-client-counter', n: 'per-client-counter' } },
    mergeFunction: CRDT_TEMPLATES['PN-counter'],
  },
  'Observed-remove set': {
    base: { adds: [taggedPen('t1')], removed: [] },
    siblings: [
      { adds: [taggedPen('t1')], removed: ['t1'] },
      { adds: [taggedPen('t1'), taggedPen('t2')], removed: [] },
    ],
    model: {
      fields: { adds: 'set', removed: 'set' },
      edits: {
        add: "(set, { id, pick }) => { set.adds.push({ item: pick(['pen', 'ink']), tag: id }); }",
        remove:
          '(set, { pick }) => { const { item } = pick(set.adds); set.removed = [...new Set([...set.removed, ...set.adds.filter((add) => add.item === item).map((add) => add.tag)])]; }',
      },
    },
    mergeFunction: CRDT_TEMPLATES['Observed-remove set'],
  },
};
