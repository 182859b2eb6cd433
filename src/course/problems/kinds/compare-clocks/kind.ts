// How two vector clocks are ordered, and their merge (rule 13).
import { pick, type RandomStream } from '#base/random.ts';
import { type Clock, compareClocks, mergeClocks, type Order } from '#store/protocol/versions/clock.ts';
import { answerText, clockValues, counterIn, readAnswer, sorted, type Values } from '../../answers';
import { letters, NO_REPAIR, upTo } from '../../clusters';
import { checkNames, namesField } from '../../form-fields';
import { type Choices, check, defineKind, type FormField, type Problem } from '../../problem';

interface Numbers {
  readonly nodes: readonly string[];
  /** Clocks in any notation that an answer may have. */
  readonly x: string;
  readonly y: string;
}

const MAX_NODES = 8;
/** The cluster performs every write that a clock counts. */
const MAX_WRITES = 200;
const RELATIONS: Readonly<Record<Order, string>> = {
  ancestor: 'before',
  descendant: 'after',
  equal: 'equal',
  concurrent: 'concurrent',
};
const MERGE_RULE = 'The merged clock is the context that a read of both versions returns. No new write happens.';

const clockText = (clock: Values): string => answerText({ type: 'clock' }, clock);

function generate(random: RandomStream): Numbers {
  const nodes = letters(random.integer(3, 4));
  const common = nodes.map((_, i) => random.integer(i === 0 ? 1 : 0, 3));
  const [first, second, third] = random.sample(nodes, 3);
  const ahead = random.chance(0.5) ? [first] : [first, third];
  const [x, y] = pick(random, [
    [ahead, []],
    [ahead, []],
    [[], ahead],
    [[], ahead],
    [ahead, [second]],
    [[second], ahead],
    [[first], [second]],
    [[], []],
  ]);
  const raised = (some: readonly (string | undefined)[]): string =>
    clockText(
      clockValues(nodes.map((node, i) => [node, (common[i] ?? 0) + (some.includes(node) ? random.integer(1, 2) : 0)])),
    );
  return { nodes, x: raised(x), y: raised(y) };
}

const resultName = (value: string): string => `wrote_${value.replace(/\W/g, '')}`;

function readClock(nodes: readonly string[], name: string, text: string): Values {
  const reading = readAnswer({ type: 'clock', names: nodes }, text);
  check(
    'values' in reading && reading.values.length > 0,
    `Write clock ${name} with a counter above 0, such as ${nodes[0]}:2, using only ${nodes.join(', ')}`,
  );
  const writes = nodes.reduce((sum, node) => sum + counterIn(reading.values, node), 0);
  check(writes <= MAX_WRITES, `The counters of ${name} must add up to at most ${MAX_WRITES}`);
  return reading.values;
}

function pose(numbers: Numbers, { asks }: Choices): Problem {
  const { nodes } = numbers;
  checkNames(nodes);
  check(nodes.length > 0 && nodes.length <= MAX_NODES, `Name 1 to ${MAX_NODES} nodes`);
  const x = readClock(nodes, 'X', numbers.x);
  const y = readClock(nodes, 'Y', numbers.y);

  const toClock = (values: Values): Clock =>
    nodes
      .toSorted()
      .map((actor) => ({ actor, counter: counterIn(values, actor), timeMs: 0 }))
      .filter(({ counter }) => counter > 0);
  const relation = RELATIONS[compareClocks(toClock(x), toClock(y))];
  const merged = clockValues(mergeClocks(toClock(x), toClock(y)).map(({ actor, counter }) => [actor, counter]));

  const ahead = (a: Values, b: Values) => nodes.filter((node) => counterIn(a, node) > counterIn(b, node));
  const lead = (name: string, a: Values, b: Values): string => {
    const [node] = ahead(a, b);
    return node === undefined
      ? `${name} is ahead in no entry`
      : `${name} is ahead at ${node} (${counterIn(a, node)} > ${counterIn(b, node)})`;
  };
  const verdict = `${lead('X', x, y)}, and ${lead('Y', y, x)}, so ${relation === 'before' || relation === 'after' ? `X is ${relation} Y` : `they are ${relation}`}.`;

  const writes = (value: string, from: Values, to: Values, after: string | undefined) =>
    nodes
      .flatMap((via) => upTo(counterIn(to, via) - counterIn(from, via)).map(() => via))
      .map((via, i, all) => ({
        put: ['cart', i === all.length - 1 ? value : 'earlier'],
        via,
        as: resultName(value),
        ...((i > 0 || after !== undefined) && { context: resultName(i > 0 ? value : (after ?? '')) }),
      }));
  const common = clockValues(nodes.map((node) => [node, Math.min(counterIn(x, node), counterIn(y, node))]));
  const shared = { before: 'X', after: 'Y', equal: 'X = Y' }[relation] ?? 'ancestor';
  const writers = nodes.filter((node) => counterIn(merged, node) > 0);
  const base = common.length === 0 ? undefined : shared;

  return {
    question: `Two versions of a key have the clocks X and Y. ${asks('order') ? 'How are they related?' : 'What is their merge?'}`,
    rules: [
      `A missing entry counts as 0.${asks('order') ? ' “Before” means that X is an ancestor of Y.' : ''}`,
      ...(asks('merge') ? [MERGE_RULE] : []),
    ],
    figure: {
      kind: 'tables',
      tables: [
        {
          title: 'Vector clocks',
          columns: ['Version', 'Clock'],
          rows: [
            ['X', clockText(x)],
            ['Y', clockText(y)],
          ],
        },
      ],
    },
    parts: [
      {
        topic: 'order',
        label: 'Compared with Y, X is',
        format: { type: 'choice', names: Object.values(RELATIONS) },
        expected: [relation],
        explain: () => `Compare entry by entry, not by the sums. ${verdict}`,
      },
      {
        topic: 'merge',
        label: 'The merged clock',
        format: { type: 'clock', names: writers, allNames: nodes },
        expected: merged,
        explain(given) {
          const node = nodes.find((each) => counterIn(given, each) !== counterIn(merged, each)) ?? '';
          const [a, b, right] = [x, y, merged].map((clock) => counterIn(clock, node));
          const mistake =
            counterIn(given, node) > (right ?? 0) ? 'A merge neither adds counters nor increments one. It' : 'A merge';
          return `${mistake} keeps the larger counter of each node: for ${node}, max(${a}, ${b}) = ${right}.`;
        },
      },
    ],
    config: {
      ...NO_REPAIR,
      nodes: sorted(writers).map((id) => ({ id })),
      n: writers.length,
      r: writers.length,
      w: 1,
      suspectAfterMs: 600_000,
    },
    steps: [
      {
        // The nodes that are ahead in X and in Y are disjoint, so a partition keeps the two histories apart.
        setup: [
          ...writes(shared, [], common, undefined),
          { whenIdle: true },
          ...(writers.length > 1 ? [{ partition: writers.map((node) => [node]) }] : []),
          ...writes('X', common, x, base),
          ...writes('Y', common, y, base),
          { whenIdle: true },
          { heal: [] },
        ],
        do: [{ get: 'cart', via: writers[0] }],
        say: `${verdict} A read of all replicas returns ${{ before: 'only Y', after: 'only X', equal: 'one version' }[relation] ?? 'both as siblings'}, with the context ${clockText(merged)}.`,
        show: { stage: 'ring', key: 'cart', panels: ['clocks'], hide: ['ranges', 'gossip', 'role', 'status'] },
      },
    ],
  };
}

const clockField = (label: string): FormField<string> => ({ label, read: String, write: String });

export const COMPARE_CLOCKS = defineKind<Numbers>({
  name: 'compare-clocks',
  title: 'Comparing clocks',
  chapter: 'vector-clocks',
  topics: [
    { name: 'order', title: 'The order of the clocks' },
    { name: 'merge', title: 'The merged clock' },
  ],
  generate,
  pose,
  form: { nodes: namesField('Nodes'), x: clockField('Clock X'), y: clockField('Clock Y') },
});
