// Which keys move when a node joins or leaves: with hash mod n, on a ring, and with replicas (rule 5).
import { nodeId } from '#base/ids.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import { createRing } from '#store/protocol/ring/ring.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { answerText, pair, sorted } from '../../answers';
import { CLOCKWISE_RULE, clockwiseFrom, ringConfig, ringFigure } from '../../clusters';
import { checkNames, KEYS_FIELD, N_FIELD, NODES_FIELD, RANGE_FIELD, type RingNode, wordsOf } from '../../form-fields';
import { type Choices, check, defineKind, type FormField, type Part, type Problem } from '../../problem';
import { allNodes, generate, generateVersion1, isJoin, type Numbers, nodesAfter } from './numbers';

/** The `keys` stage draws no more nodes than this. */
const MAX_COLUMNS = 8;

function pose(numbers: Numbers, { asks }: Choices): Problem {
  const { range, nodes, keys, n, change } = numbers;
  const all = allNodes(numbers);
  const names = all.map(({ id }) => id);
  checkNames([...names, ...keys.map(({ name }) => name)]);
  check(names.includes(change.id), `${change.id} cannot leave, because it is not one of the nodes`);
  check(isJoin(numbers) || nodes.length > n, `N = ${n} needs at least ${n} nodes after ${change.id} has left`);
  settingsFrom(ringConfig({ ...numbers, nodes: all }));

  const single = ringConfig({ ...numbers, n: 1 });
  const modulo = { ...single, placement: 'modulo', nodes: nodes.map(({ id }) => ({ id })) } as const;
  const onRing = stageOf(numbers, 'ring', n === 1 ? 'On the ring' : 'On the ring, N = 1', single);
  const stages = [
    ...(range[0] < 0 ? [] : [stageOf(numbers, 'modulo', 'With hash mod n', modulo)]),
    onRing,
    ...(n === 1 ? [] : [stageOf(numbers, 'replicas', `On the ring, N = ${n}`, ringConfig(numbers))]),
  ].filter(({ part }) => asks(part.topic));

  const ranges = asks('range') ? movedRanges(numbers) : [];
  const rangeStep = { ...onRing.step, say: ranges.map(({ text }) => text).join(' ') };
  const parts = [...stages.map(({ part }) => part), ...ranges.flatMap((moved) => moved.parts)];
  const verb = isJoin(numbers) ? 'joins' : 'leaves';
  const place = isJoin(numbers) ? ` at ${change.tokens.join(' and ')}` : '';

  return {
    question: `${change.id} ${verb}${place}. ${stages.length > 0 ? 'Which keys move, and where?' : 'Which range moves?'}`,
    rules: rulesOf(numbers, parts),
    figure: { ...ringFigure({ ...numbers, nodes: all }), states: new Map([[change.id, verb]]) },
    parts,
    config: {},
    steps: [...stages.map(({ step }) => step), ...(asks('range') ? [rangeStep] : [])],
  };
}

function rulesOf(numbers: Numbers, parts: readonly Part[]): string[] {
  const has = (...topics: string[]): boolean => parts.some(({ topic }) => topics.includes(topic));
  const numbered = (nodes: readonly RingNode[]): string =>
    nodes.map(({ id }, i) => `${id}\u00a0=\u00a0${i}`).join(', ');
  const rules: string[] = [];

  if (has('modulo', 'ring', 'replicas')) rules.push('List only the keys that move, each with the node that gains it.');
  if (has('modulo'))
    rules.push(
      `Hash mod n ignores the ring: n is the number of nodes, numbered ${numbered(numbers.nodes)} before, and ${numbered(nodesAfter(numbers))} after.`,
    );
  if (has('replicas')) rules.push(`${CLOCKWISE_RULE} Its N replicas are on N different nodes from there.`);
  else if (has('ring', 'range')) rules.push(CLOCKWISE_RULE);

  return rules;
}

function stageOf({ nodes, keys, change }: Numbers, topic: string, label: string, config: SettingsInput) {
  const settings = settingsFrom(config);
  const isModulo = settings.placement === 'modulo';
  const joining = change.tokens.length === 0 ? undefined : isModulo ? { id: change.id } : change;
  const id = nodeId(change.id);
  const ringChange: RingChange = joining
    ? { kind: 'add', member: { ...joining, id, capacity: 1, rack: undefined } }
    : { kind: 'remove', node: id };

  const before = createRing(settings);
  const after = createRing(settings, [ringChange]);
  const moves = keys.map(({ name, token }) => {
    const had = before.preference(before.tokenOf(name), settings.n);
    const has = after.preference(after.tokenOf(name), settings.n);
    return { name, token, had, has, pairs: has.filter((node) => !had.includes(node)).map((node) => pair(name, node)) };
  });

  const part: Part = {
    topic,
    label,
    format: {
      type: 'pairs',
      names: keys.map(({ name }) => name),
      targets: sorted([...nodes.map((node) => node.id), change.id]),
    },
    expected: sorted(moves.flatMap(({ pairs }) => pairs)),
    explain(given) {
      const givenFor = (name: string): string => given.filter((one) => one.startsWith(pair(name, ''))).join();
      const wrong = moves.find(({ name, pairs }) => givenFor(name) !== pairs.join());
      if (wrong === undefined) return '';
      const { name, token, had, has, pairs } = wrong;
      const remainder = ({ length }: readonly unknown[]): string => `${token} mod ${length} = ${token % length}`;
      if (isModulo)
        return `Every key’s remainder is computed again, even between nodes that stay. For “${name}”, ${remainder(before.nodes)} gave ${had}, and ${remainder(after.nodes)} gives ${has}.`;
      const lists = `“${name}” at ${token} was on ${had.join(', ')}`;
      if (pairs.length === 0)
        return `${lists}, and stays there. On a ring, only the ranges that ${change.id} gains or loses move.`;
      return `${lists}, and is now on ${has.join(', ')}. ${settings.n === 1 ? 'A node owns the range that ends at its token.' : 'A node also replicates the ranges of the nodes before it, so more keys move than with N = 1.'}`;
    },
  };

  const step: Problem['steps'][number] = {
    scene: { config },
    setup: [...keys.map(({ name }) => ({ put: [name, 'in stock'] })), { whenIdle: true }],
    do: [joining ? { addNode: joining } : { removeNode: change.id }, { whenIdle: true }],
    captions: { '*': false, 'keys-sent': true },
    say: `${label}, these keys move: ${answerText(part.format, part.expected)}.`,
    show: { stage: isModulo && nodes.length < MAX_COLUMNS ? 'keys' : 'replicas', panels: ['transfers'] },
  };
  return { part, step };
}

const CHANGE_FIELD: FormField<RingNode> = {
  label: 'The change, such as “E joins at 30” or “B leaves”',
  read(text) {
    const [id = '', verb = '', ...rest] = wordsOf(text).filter((word) => !/^(at|and)$/i.test(word));
    const isJoin = /^joins$/i.test(verb) && rest.length > 0 && rest.every((word) => /^-?\d+$/.test(word));
    check(
      isJoin || (/^leaves$/i.test(verb) && rest.length === 0),
      'write a name, then “joins at” a token, or “leaves”',
    );
    return { id, tokens: rest.map(Number) };
  },
  write: ({ id, tokens }) => (tokens.length === 0 ? `${id} leaves` : `${id} joins at ${tokens.join(' ')}`),
};

export const MOVED_KEYS = defineKind<Numbers>({
  name: 'moved-keys',
  title: 'Keys that move',
  chapter: 'consistent-hashing',
  topics: [
    { name: 'modulo', title: 'The keys that move with hash mod n' },
    { name: 'ring', title: 'The keys that move on the ring' },
    { name: 'replicas', title: 'The keys that move with N replicas' },
    { name: 'range', title: 'The range that moves, and from or to whom', isOptional: true },
  ],
  earlier: [{ generate: generateVersion1, pose }],
  generate,
  pose,
  form: { range: RANGE_FIELD, nodes: NODES_FIELD, keys: KEYS_FIELD, change: CHANGE_FIELD, n: N_FIELD },
});

/**
 * Asks for the ranges whose owner changes (rule 5). Returns, for each token of the node that joins or leaves, two parts
 * and a sentence with their answers.
 */
function movedRanges(numbers: Numbers): readonly { readonly parts: readonly Part[]; readonly text: string }[] {
  const { range, change } = numbers;
  const ring = ringFigure({ ...numbers, nodes: allNodes(numbers) });
  const own = ring.tokens.filter(({ node }) => node === change.id);
  const direction = isJoin(numbers) ? 'from' : 'to';

  return own.map(({ token }) => {
    const order = clockwiseFrom(ring, token);
    const previous = order.at(-1)?.token ?? token;
    const first = previous === range[1] ? range[0] : previous + 1;
    const neighbour = order.find(({ node }) => node !== change.id)?.node ?? '';
    const which = own.length > 1 ? ` (token ${token})` : '';
    const text = `The range ${first} to ${token} moves ${direction} ${neighbour}.`;

    const parts: Part[] = [
      {
        topic: 'range',
        label: `First and last hash of the range whose owner changes${which}`,
        format: { type: 'range', range },
        expected: [String(first), String(token)],
        explain: () =>
          `${change.id}’s range starts just after the previous token, ${previous}, and includes its own token: ${first} to ${token}.`,
      },
      {
        topic: 'range',
        label: `That range${which} moves ${direction}`,
        format: { type: 'choice', names: sorted(ring.tokens.flatMap(({ node }) => (node === change.id ? [] : node))) },
        expected: [neighbour],
        explain: () => `Without ${change.id}, the first token clockwise from ${token} is ${neighbour}’s. ${text}`,
      },
    ];
    return { parts, text };
  });
}
