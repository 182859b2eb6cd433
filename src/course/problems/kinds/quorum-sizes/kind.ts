// The least quorum that overlaps a given one, and the failures that each tolerates (rule 20).
import { type NodeId, nodeId } from '#base/ids.ts';
import { pick, type RandomStream } from '#base/random.ts';
import { countOf } from '#base/text/count-of.ts';
import { countReachable, planTargets } from '#store/protocol/ring/preference.ts';
import { letters, NO_REPAIR, upTo } from '../../clusters';
import { N_FIELD } from '../../form-fields';
import { type Choices, check, defineKind, type FormField, type Part, type Problem } from '../../problem';

interface Quorum {
  readonly name: 'R' | 'W';
  readonly size: number;
}

interface Numbers {
  readonly n: number;
  readonly quorum: Quorum;
}

function generate(random: RandomStream): Numbers {
  const n = random.integer(3, 9);
  return { n, quorum: { name: pick(random, ['R', 'W']), size: random.integer(1, n) } };
}

function pose({ n, quorum }: Numbers, { asks }: Choices, whose: 'your' | 'the' = 'your'): Problem {
  check(quorum.size <= n, `${quorum.name} must not exceed N = ${n}`);
  const nodes = letters(n).map(nodeId);
  const reached = (down: readonly NodeId[]): number =>
    countReachable(planTargets(nodes, n, (node) => !down.includes(node), false, new Map()));
  const tolerated = (size: number): number => upTo(n).findLast((down) => reached(nodes.slice(0, down)) >= size) ?? 0;
  // A quorum overlaps the given one exactly if the other replicas cannot form it.
  const least = reached(nodes.slice(0, quorum.size)) + 1;
  const asked = quorum.name === 'R' ? 'W' : 'R';
  const [r, w] = asked === 'R' ? [least, quorum.size] : [quorum.size, least];
  const failures = (what: string, name: string, size: number): Part => ({
    topic: what,
    label: `The most replicas that can be down while ${what} still succeed`,
    format: { type: 'number' },
    expected: [String(tolerated(size))],
    explain: ([given]) =>
      `${Number(given) === size ? `${name} counts the replicas that must be up, not those that may fail. ` : ''}${name} = ${size} of the ${n} replicas must respond, so N − ${name} = ${tolerated(size)} may be down.`,
    followFrom([first]) {
      const own = Number(first);
      const isUsable = name === asked && asks('least') && own >= 1 && own <= n;
      const assumed = isUsable ? own : size;
      return { ...failures(what, name, assumed), premise: `${name} = ${assumed}` };
    },
  });

  const asksFailures = asks('reads') || asks('writes');
  const question = asks('least')
    ? `How large must ${asked} be${asksFailures ? ', and how many replicas may fail' : ''}?`
    : `${asked} = ${least}. How many replicas may fail?`;
  const conventions = [
    ...(asks(asked === 'R' ? 'reads' : 'writes') ? [`Use ${whose} least ${asked} to count the failures.`] : []),
    ...(asked === 'W' ? ['Two write quorums need not overlap.'] : []),
  ];

  return {
    question: `N = ${n} and ${quorum.name} = ${quorum.size}. ${question}`,
    rules: [
      'A read needs responses from R of the key’s N replicas, and a write from W.',
      ...(asks('least') && conventions.length > 0 ? [conventions.join(' ')] : []),
    ],
    figure: { kind: 'replicas', count: n, r, w },
    parts: [
      {
        topic: 'least',
        label: `The least ${asked} with which every read quorum overlaps every write quorum`,
        format: { type: 'number' },
        expected: [String(least)],
        explain: ([given]) =>
          Number(given) < least
            ? `With ${asked} = ${given}, R + W = ${Number(given) + quorum.size} does not exceed N = ${n}, so a read can use only replicas that the write missed. R + W > N needs ${asked} = ${least}.`
            : `${asked} = ${given} is more than necessary. One shared replica is enough, so R + W = N + 1 gives ${asked} = ${least}.`,
      },
      failures('reads', 'R', r),
      failures('writes', 'W', w),
    ],
    config: {
      ...NO_REPAIR,
      nodes: nodes.map((id, i) => ({ id, tokens: [8 * i] })),
      tokenRange: [0, 8 * n - 1],
      n,
      r,
      w,
      suspectAfterMs: 60_000,
    },
    steps: stepsOf(nodes, r, w),
  };
}

/** Version 1 marks every part against the right quorum. */
function poseVersion1(numbers: Numbers, choices: Choices): Problem {
  const problem = pose(numbers, choices, 'the');
  return {
    ...problem,
    parts: problem.parts.map(({ followFrom: _, ...part }) => part),
  };
}

/** REQUIRES: R + W = N + 1. */
function stepsOf(nodes: readonly NodeId[], r: number, w: number): Problem['steps'] {
  const writers = nodes.slice(0, w);
  const missed = nodes.slice(w);
  const first = nodes[0];
  const shared = writers.at(-1);
  const last = nodes.at(-1);
  const show = {
    stage: 'ring',
    key: 'price',
    hide: ['ranges', 'gossip', 'role'],
  };
  const captions = { 'log-replayed': false, 'node-restarted': false };
  const kill = (some: readonly NodeId[]) => some.map((node) => ({ kill: node }));
  const oneTooFew = {
    do: [{ kill: shared }, { get: 'price', via: last }, { get: 'price', via: last, r: r - 1 }],
    say: `With one more replica down, the read fails. A read with R = ${r - 1} succeeds, but overlaps no replica of the write and returns the old price, 10.`,
  };
  const failedWrite = {
    scene: {},
    setup: kill(nodes.slice(w - 1)),
    do: [{ put: ['price', 14], client: 'shop', via: first }],
    say: `With ${countOf(missed.length + 1, 'replica')} down, a write cannot collect W = ${w} acknowledgements.`,
  };
  return [
    {
      setup: [{ put: ['price', 10], client: 'shop', via: first, w: 'all' }, { whenIdle: true }, ...kill(missed)],
      do: [{ put: ['price', 12], client: 'shop', via: first }, { whenIdle: true }],
      say: `With ${countOf(missed.length, 'replica')} down, a write of the price 12 still succeeds with W = ${w}.`,
    },
    {
      setup: [...missed.map((node) => ({ start: node })), ...kill(writers.slice(0, -1)), { runFor: 100 }],
      do: [{ get: 'price', via: last }, { whenIdle: true }],
      say: `With ${countOf(w - 1, 'replica')} down, a read still succeeds with R = ${r}. Only ${shared} also took part in the write, which is enough to return 12.`,
    },
    ...(r > 1 ? [oneTooFew] : []),
    ...(w > 1 ? [failedWrite] : []),
  ].map((step) => ({ ...step, show, captions }));
}

const QUORUM_FIELD: FormField<Quorum> = {
  label: 'The given quorum, such as “W = 3”',
  read(text) {
    const [, name, size] = /^([RW])\s*=?\s*([1-9]\d*)$/.exec(text.toUpperCase()) ?? [];
    check(name === 'R' || name === 'W', 'write R or W, and a number from 1 to N');
    return { name, size: Number(size) };
  },
  write: ({ name, size }) => `${name} = ${size}`,
};

export const QUORUM_SIZES = defineKind<Numbers>({
  name: 'quorum-sizes',
  title: 'Quorum sizes',
  chapter: 'quorum-overlap',
  topics: [
    { name: 'least', title: 'The least quorum that overlaps' },
    { name: 'reads', title: 'The failures that reads tolerate' },
    { name: 'writes', title: 'The failures that writes tolerate' },
  ],
  earlier: [{ generate, pose: poseVersion1 }],
  generate,
  pose,
  form: { n: N_FIELD, quorum: QUORUM_FIELD },
});
