// Which nodes store a key, on a ring with virtual nodes (rules 3, 4).
import { pick, type RandomStream } from '#base/random.ts';
import { createRing } from '#store/protocol/ring/ring.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { sorted, type Values } from '../../answers';
import {
  CLOCKWISE_RULE,
  clockwiseFrom,
  type RingNumbers,
  randomKey,
  ringConfig,
  ringFigure,
  SMALL_RANGE,
  spacedTokens,
  takeNodes,
} from '../../clusters';
import { KEYS_FIELD, N_FIELD, NODES_FIELD, RANGE_FIELD, type RingKey } from '../../form-fields';
import { commonPrefix } from '../../marking';
import { type Choices, defineKind, type Problem, type RingFigure } from '../../problem';

function generate(random: RandomStream): RingNumbers {
  const free = spacedTokens(random, 11);
  const nodes = takeNodes(free, random.integer(4, 5), 2);
  const tokens = nodes.flatMap((node) => node.tokens);
  const [between = 0] = free;
  const token = pick(random, [between, between, pick(random, tokens), Math.max(...tokens) + 2]);
  return { range: SMALL_RANGE, nodes, keys: [randomKey(random, token)], n: pick(random, [2, 3, 3, 3]) };
}

function pose(numbers: RingNumbers, { anyOrder }: Choices): Problem {
  const { nodes, keys, n } = numbers;
  const config = ringConfig(numbers);
  const ring = createRing(settingsFrom(config));
  const figure = ringFigure(numbers);
  const lists = keys.map((key) => ({ key, expected: ring.preference(ring.tokenOf(key.name), n) }));
  const [only] = lists.length === 1 ? lists : [];
  const order = anyOrder ? 'in any order' : 'in order';

  return {
    question: only
      ? `N = ${n}, and “${only.key.name}” hashes to ${only.key.token}. Which nodes store it, ${order}?`
      : `N = ${n}. Which nodes store each key, ${order}?`,
    rules: [CLOCKWISE_RULE, 'The other replicas follow clockwise. A node stores at most one replica of a key.'],
    figure: { ...figure, ...(only && { walk: walkOf(figure, only.key, only.expected) }) },
    parts: lists.map(({ key, expected }) => ({
      topic: 'replicas',
      label: `${anyOrder ? 'Replicas' : 'Preference list'} of “${key.name}”`,
      format: { type: anyOrder ? 'set' : 'list', names: nodes.map(({ id }) => id) },
      hasPartialCredit: true,
      expected: anyOrder ? sorted(expected) : expected,
      explain: (given) => explain(figure, key, expected, anyOrder ? inOrderOf(expected, given) : given),
    })),
    config,
    steps: lists.map(({ key, expected }) => ({
      do: [{ put: [key.name, 'in stock'], client: 'shop', via: expected[0] }, { whenIdle: true }],
      say: `“${key.name}” hashes to ${key.token}, and the cluster stores it on ${expected.join(', ')}.`,
      show: { stage: 'ring', key: key.name, hide: ['gossip', 'quorum', 'status'] },
    })),
  };
}

function walkOf(figure: RingFigure, key: RingKey, expected: Values): NonNullable<RingFigure['walk']> {
  const order = clockwiseFrom(figure, key.token);
  const firstTokenOf = (name: string | undefined): number => order.findIndex(({ node }) => node === name);
  return order
    .slice(0, firstTokenOf(expected.at(-1)) + 1)
    .map(({ node, token }, i) => ({ token, rank: firstTokenOf(node) === i ? expected.indexOf(node) + 1 : undefined }));
}

/** Puts each right node in its place in the preference list, and the wrong ones in the gaps. */
function inOrderOf(expected: Values, given: Values): Values {
  const wrong = given.filter((node) => !expected.includes(node));
  const placed = expected.flatMap((node) => (given.includes(node) ? node : (wrong.shift() ?? [])));
  return [...placed, ...wrong];
}

function explain(figure: RingFigure, key: RingKey, expected: Values, given: Values): string {
  const index = commonPrefix(given, expected);
  const chosen = given[index];
  const right = expected[index];
  const order = clockwiseFrom(figure, key.token);
  const at = order.find(({ node }) => node === right)?.token ?? 0;
  const next = `The next replica is ${right}, at ${at}.`;
  if (right === undefined)
    return `N = ${expected.length} counts every replica, including the first, so the list ends at ${expected.at(-1)}.`;
  if (chosen !== undefined && given.indexOf(chosen) < index)
    return `${chosen} already has a replica. Two replicas on one server would fail together, so the search skips its other tokens. ${next}`;
  if (at === key.token)
    return `The hash is exactly ${right}’s token. A range includes its end, so ${right} comes first.`;
  if (index === 0 && chosen === order.at(-1)?.node)
    return `${chosen}’s token at ${order.at(-1)?.token} is before the key. Search clockwise: the first token after ${key.token} is ${right}’s, at ${at}.`;
  if (chosen === undefined) return `The key needs N = ${expected.length} different nodes. ${next}`;
  if (at < key.token) return `After ${figure.range[1]} the ring wraps around to ${figure.range[0]}. ${next}`;
  return `Follow the tokens clockwise from ${key.token}, not the names. ${next}`;
}

export const PREFERENCE_LIST = defineKind<RingNumbers>({
  name: 'preference-list',
  title: 'Preference lists',
  chapter: 'replication',
  topics: [{ name: 'replicas', title: 'The replicas of each key' }],
  allowsAnyOrder: true,
  generate,
  pose,
  form: { range: RANGE_FIELD, nodes: NODES_FIELD, keys: KEYS_FIELD, n: N_FIELD },
  examples: {
    'Dynamo’s Figure 2': { range: '0 to 69', nodes: 'A 2, B 12, C 22, D 32, E 42, F 52, G 62', keys: 'K 7', n: '3' },
  },
});
