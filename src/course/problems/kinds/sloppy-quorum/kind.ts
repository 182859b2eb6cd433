// Whether a write succeeds with unreachable replicas, and which fallbacks hold hints (rules 17, 26).
import { pick, type RandomStream } from '#base/random.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { countReachable, planTargets, type RequestPlan } from '#store/protocol/ring/preference.ts';
import { createRing } from '#store/protocol/ring/ring.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { pair, sorted, type Values } from '../../answers';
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
import { KEYS_FIELD, N_FIELD, NODES_FIELD, namesField, numberField, RANGE_FIELD } from '../../form-fields';
import { type Choices, check, defineKind, type Part, type Problem } from '../../problem';

interface Numbers extends RingNumbers {
  readonly w: number;
  readonly down: readonly string[];
  /** Live nodes that neither the client nor the other nodes can reach. */
  readonly cut: readonly string[];
}

/** Long enough for every node to suspect every unreachable one. */
const DETECTION_MS = 8000;

const FALLBACK_RULE =
  'In a sloppy quorum, the next reachable nodes replace all unreachable home replicas, one each, both in clockwise order from the key.';

function generate(random: RandomStream): Numbers {
  const free = spacedTokens(random, 7);
  const nodes = takeNodes(free, 6, 1);
  const key = randomKey(random, free[0] ?? 0);
  const ring = { range: SMALL_RANGE, nodes, keys: [key], n: 3 };
  const order = clockwiseFrom(ringFigure(ring), key.token).map(({ node }) => node);
  const absent = sorted([
    ...random.sample(order.slice(0, 3), pick(random, [1, 1, 2, 2])),
    ...random.sample(order.slice(3), pick(random, [0, 1, 1, 2, 2])),
  ]);
  const down = absent.filter(() => random.chance(0.5));
  return { ...ring, w: pick(random, [2, 2, 3]), down, cut: absent.filter((node) => !down.includes(node)) };
}

function pose(numbers: Numbers, { asks }: Choices): Problem {
  const { nodes, keys, n, w, down, cut } = numbers;
  const [key, second] = keys;
  check(key !== undefined && second === undefined, 'This problem takes one key');
  const names = nodes.map(({ id }) => id);
  const absent = [...down, ...cut];
  for (const [i, node] of absent.entries()) {
    check(names.includes(node), `“${node}” is not one of the nodes`);
    check(absent.indexOf(node) === i, `${node} is listed twice as down or cut off`);
  }
  const config = { ...ringConfig(numbers), w };
  const ring = createRing(settingsFrom(config));
  const walk = ring.walk(ring.tokenOf(key.name));
  const reachable = walk.filter((node) => !absent.includes(node));
  check(reachable.length > 0, 'At least one node must be reachable');
  const planFor = (isSloppy: boolean) => planTargets(walk, n, (node) => !absent.includes(node), isSloppy, new Map());
  const strict = planFor(false);
  const sloppy = planFor(true);
  const outcomeOf = (plan: RequestPlan): string => (countReachable(plan) >= w ? 'succeeds' : 'fails');
  const counted = (plan: RequestPlan): string =>
    `${joinWithAnd(plan.targets.map(({ node }) => node)) || 'no node'} can acknowledge, and W = ${w}, so the write ${outcomeOf(plan)}.`;
  const home = `The home replicas are ${joinWithAnd(strict.preference)}.`;
  const outcomePart = (topic: string, plan: RequestPlan, rule: string): Part => ({
    topic,
    label: `With a ${topic} quorum, the write`,
    format: { type: 'choice', names: ['succeeds', 'fails'] },
    expected: [outcomeOf(plan)],
    explain: () => `${home} ${rule}: ${counted(plan)}`,
  });
  const hints =
    outcomeOf(sloppy) === 'fails' ? [] : sloppy.targets.filter(({ standsInFor }) => standsInFor !== undefined);
  const hintsText = joinWithAnd(hints.map(({ node, standsInFor }) => `${node} holds the hint for ${standsInFor}`));
  const explainHints = (given: Values): string => {
    if (outcomeOf(sloppy) === 'fails')
      return 'The coordinator knows that too few nodes are reachable. It rejects the write, and nothing is stored.';
    if (hints.length === 0) return `${home} No reachable fallback replaces one of them, so there is no hint.`;
    const holders = given.map((one) => one.split('→')[0] ?? '');
    const unreachable = holders.find((node) => absent.includes(node));
    if (unreachable !== undefined)
      return `${unreachable} is unreachable, so it cannot hold a hint. ${home} ${hintsText}.`;
    if (given.length < hints.length)
      return `The write goes to N = ${n} nodes even if fewer would meet W. ${home} ${hintsText}.`;
    return `Fallbacks come after the home replicas, and replace the unreachable ones in order. ${home} ${hintsText}.`;
  };
  const stepFor = (hintedHandoff: boolean, say: string): Problem['steps'][number] => ({
    // With fewer gossip partners, the few reachable nodes may miss each other and suspect each other too.
    scene: { config: { hintedHandoff, fanout: names.length } },
    setup: [
      ...down.map((node) => ({ kill: node })),
      ...(cut.length > 0 ? [{ partition: [cut] }] : []),
      { runFor: DETECTION_MS },
    ],
    do: [{ put: [key.name, 'in stock'], client: 'shop', via: reachable[0] }, { runFor: 200 }],
    say,
    show: { stage: 'ring', key: key.name, hide: ['gossip', 'sides'], highlight: ['hint'] },
  });
  const asksSloppy = asks('sloppy') || asks('hints');

  return {
    question: `N = ${n} and W = ${w}. A client writes “${key.name}”, which hashes to ${key.token}. What happens?`,
    rules: [
      `${CLOCKWISE_RULE} The first N different nodes are its home replicas.`,
      'Nodes that are down or cut off are unreachable, and the coordinator knows it. If fewer than W can acknowledge, it stores nothing.',
      ...(asksSloppy ? [FALLBACK_RULE] : []),
    ],
    figure: {
      ...ringFigure(numbers),
      states: new Map(absent.map((node) => [node, down.includes(node) ? 'down' : 'cut off'])),
    },
    parts: [
      outcomePart('strict', strict, 'Only they count in a strict quorum'),
      outcomePart('sloppy', sloppy, 'Reachable fallbacks count too'),
      {
        topic: 'hints',
        label: 'Hints after the sloppy write: holder → home replica',
        format: { type: 'pairs', names, targets: names },
        expected: sorted(hints.map(({ node, standsInFor = '' }) => pair(node, standsInFor))),
        explain: explainHints,
      },
    ],
    config,
    steps: [
      ...(asks('strict') ? [stepFor(false, `With a strict quorum, ${counted(strict)}`)] : []),
      ...(asksSloppy
        ? [stepFor(true, `With a sloppy quorum, ${counted(sloppy)} ${hintsText || 'No node holds a hint'}.`)]
        : []),
    ],
  };
}

export const SLOPPY_QUORUM = defineKind<Numbers>({
  name: 'sloppy-quorum',
  title: 'Sloppy quorums and hints',
  chapter: 'hinted-handoff',
  topics: [
    { name: 'strict', title: 'The write with a strict quorum' },
    { name: 'sloppy', title: 'The write with a sloppy quorum' },
    { name: 'hints', title: 'The hints' },
  ],
  generate,
  pose,
  form: {
    range: RANGE_FIELD,
    nodes: NODES_FIELD,
    keys: { ...KEYS_FIELD, label: 'The key and its hash' },
    n: N_FIELD,
    w: numberField('W, the write quorum', 1, 12),
    down: namesField('Nodes that are down'),
    cut: namesField('Nodes that are cut off'),
  },
});
