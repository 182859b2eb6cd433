// The clock of each of several writes, and the siblings that survive it (rules 9, 10).
import { pick, type RandomStream } from '#base/random.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { valueFrom } from '#store/protocol/value.ts';
import { type Clock, covers, type Dot, mergeClocks } from '#store/protocol/versions/clock.ts';
import { createVersion, EMPTY_SET, type VersionSet } from '#store/protocol/versions/version-set.ts';
import { answerText, clockValues, counterIn, sorted, type Values } from '../../answers';
import { letters, NO_REPAIR, upTo } from '../../clusters';
import { checkNames } from '../../form-fields';
import { firstDifference } from '../../marking';
import { type Choices, check, defineKind, type FormField, type Part, type Problem } from '../../problem';

interface Write {
  readonly value: string;
  readonly via: string;
  /** The write, counted from 1, just after which the client read the key. 0 if it has not read it. */
  readonly readAfter: number;
  /** Replaces `readAfter`: the only versions, counted from 1, that the client read, as on one side of a partition. */
  readonly basedOn?: readonly number[];
}

interface Numbers {
  readonly writes: readonly Write[];
}

const MAX_WRITES = 10;

// Each client has seen its coordinator's previous write, so plain and dotted version vectors give the same answer.
function generate(random: RandomStream): Numbers {
  const writes: Write[] = [];
  for (const i of upTo(4)) {
    const readAfter = i === 0 ? 0 : random.integer(Math.max(1, i - 2), i);
    const unseen = writes.slice(readAfter).map(({ via }) => via);
    writes.push({
      value: `D${i + 1}`,
      via: pick(
        random,
        letters(3).filter((node) => !unseen.includes(node)),
      ),
      readAfter,
    });
  }
  return { writes: writes.some(({ readAfter }, i) => readAfter < i) ? writes : generate(random).writes };
}

/** The versions are named D1, D2, … as in the Versions view. */
const versionName = (index: number): string => `D${index + 1}`;
const valuesOf = (clock: Clock): Values => clockValues(clock.map(({ actor, counter }) => [actor, counter]));
const clockText = (clock: Values): string => answerText({ type: 'clock' }, clock);

function replay(writes: readonly Write[]) {
  const sets: VersionSet[] = [EMPTY_SET];
  const siblingsAfter = (count: number): Values =>
    sorted(sets[count]?.siblings.map(({ writtenUs }) => versionName(writtenUs)) ?? []);
  const versions: { dot: Dot; clock: Clock; history: readonly number[] }[] = [];
  return writes.map(({ value, via, readAfter, basedOn }, i) => {
    const parents = versions.filter((_, j) => basedOn?.includes(j + 1) ?? j < readAfter);
    const context = parents.reduce<Clock>((merged, { clock }) => mergeClocks(merged, clock), []);
    const ancestors = [...new Set(parents.flatMap(({ history }) => history))];
    const unread = versions.findIndex(({ dot }, j) => covers(context, dot) && !ancestors.includes(j));
    check(
      unread === -1,
      `The context of ${versionName(i)} would also cover ${versionName(unread)}, which its client did not read, because one node coordinated both branches. Add ${unread + 1} to its “from”, or give the branches different coordinators`,
    );
    const write = { context, value: valueFrom(value), actor: via, timeMs: 0, writtenUs: i };
    const { set, dot } = createVersion(sets[i] ?? EMPTY_SET, write);
    const clock = mergeClocks(context, [{ ...dot, timeMs: 0 }]);
    sets.push(set);
    versions.push({ dot, clock, history: [...ancestors, i] });
    return {
      name: versionName(i),
      via,
      context: valuesOf(context),
      counters: Object.fromEntries(context.map(({ actor, counter }) => [actor, counter])),
      clock: valuesOf(clock),
      read: basedOn?.map((number) => versionName(number - 1)) ?? siblingsAfter(readAfter),
      before: siblingsAfter(i),
      siblings: siblingsAfter(i + 1),
    };
  });
}

type Outcome = ReturnType<typeof replay>[number];

function explainClock({ name, via, context, clock, read }: Outcome, nodes: Values, given: Values): string {
  const wrong = nodes.find((node) => counterIn(given, node) !== counterIn(clock, node)) ?? via;
  const seen = `${name}’s client had read ${joinWithAnd(read) || 'nothing'}, so its context is ${clockText(context)}.`;
  if (wrong === via)
    return `${seen} The coordinator ${via} numbers its own writes, and this is number ${counterIn(clock, via)}.`;
  return counterIn(given, wrong) > counterIn(clock, wrong)
    ? `${seen} Only the coordinator’s counter rises. Receiving a replica is not a write, and unread versions do not count, so ${wrong} stays at ${counterIn(clock, wrong)}.`
    : `${seen} The new clock keeps every entry of the context, including ${wrong}:${counterIn(clock, wrong)}.`;
}

function explainSiblings({ name, read, before, siblings }: Outcome, all: Values, given: Values): string {
  const wrong = firstDifference(all, given, siblings);
  if (wrong === name) return `The new version ${name} is always stored.`;
  if (siblings.includes(wrong))
    return `${name}’s client had not read ${wrong}. A later write does not win: the two are concurrent, and both stay.`;
  if (read.includes(wrong) && before.includes(wrong))
    return `${name}’s client had read ${wrong}, so ${name} replaces it.`;
  return `${wrong} was not stored when ${name} was written, so it cannot be a sibling now.`;
}

function pose({ writes }: Numbers, { asks }: Choices): Problem {
  const nodes = sorted(writes.map(({ via }) => via));
  checkNames(nodes);
  const outcomes = replay(writes);
  const all = outcomes.map(({ name }) => name);
  const hasValues = writes.some(({ value }, i) => value !== versionName(i));
  const question = asks('clocks')
    ? `What is each version’s clock${asks('siblings') ? ', and which versions survive' : ''}?`
    : 'Which versions survive?';

  return {
    question: `Clients write one key ${writes.length} times. ${question}`,
    rules: [
      writes.some(({ basedOn }) => basedOn !== undefined)
        ? 'A client’s context is the merge of the clocks that it read. “Stored” means what is left once the replicas have exchanged all writes so far.'
        : 'Each write reaches all replicas before the next. A read returns every stored version, and the merge of their clocks as its context.',
      'A version’s clock is its client’s context, with the coordinator’s entry set to the number of writes that it has coordinated, including this one.',
      'A write replaces only versions that its client had read.',
    ],
    figure: {
      kind: 'tables',
      tables: [
        {
          title: 'Writes, in order',
          columns: ['Version', ...(hasValues ? ['Value'] : []), 'Coordinator', 'Its client read the key'],
          rows: writes.map(({ value, via, readAfter, basedOn }, i) => [
            versionName(i),
            ...(hasValues ? [value] : []),
            via,
            basedOn
              ? `and saw only ${joinWithAnd(outcomes[i]?.read ?? [])}`
              : readAfter === 0
                ? 'never'
                : `just after ${versionName(readAfter - 1)}`,
          ]),
        },
      ],
    },
    parts: outcomes.flatMap((outcome, i): Part[] => {
      const clock: Part = {
        topic: 'clocks',
        label: `Clock of ${outcome.name}`,
        format: { type: 'clock', names: nodes },
        expected: outcome.clock,
        explain: (given) => explainClock(outcome, nodes, given),
      };
      const siblings: Part = {
        topic: 'siblings',
        label: `Versions stored after ${outcome.name}`,
        format: { type: 'set', names: all.slice(0, i + 1) },
        expected: outcome.siblings,
        explain: (given) => explainSiblings(outcome, all, given),
      };
      return i === 0 ? [clock] : [clock, siblings];
    }),
    ...(asks('clocks') && asks('siblings') && { writes: outcomes }),
    config: { ...NO_REPAIR, nodes: nodes.map((id) => ({ id })), n: nodes.length, r: 1, w: nodes.length },
    steps: outcomes.map(({ name, via, context, counters, clock, siblings }, i) => {
      const { value, readAfter = 0, basedOn } = writes[i] ?? {};
      const given = basedOn ? { context: counters } : readAfter > 0 && { context: `write${readAfter}` };
      return {
        do: [{ put: ['cart', value], via, as: `write${i + 1}`, ...given }, { whenIdle: true }],
        say: `${via} coordinates ${name} with ${context.length === 0 ? 'no context' : `the context ${clockText(context)}`}, which gives the clock ${clockText(clock)}. The replicas now store ${joinWithAnd(siblings)}.`,
        show: { stage: 'versions', key: 'cart', hide: ['caption'] },
      };
    }),
  };
}

const WRITES_FIELD: FormField<readonly Write[]> = {
  label:
    'Writes, one a line: “pen via A”. Add “after 2” if its client read everything stored after write 2, or “from 2 and 3” if it read only those versions.',
  isList: true,
  read(text) {
    const lines = text.split(/[\n;]/).filter((line) => line.trim() !== '');
    check(lines.length >= 2 && lines.length <= MAX_WRITES, `enter 2 to ${MAX_WRITES} writes`);
    return lines.map((line, i) => {
      const [, value, via, after = '0', from] =
        /^([^{}]{1,60}?)\s+via\s+(\w+)(?:\s+after\s+D?(\d+)|\s+from\s+(D?\d+(?:(?:[\s,]|and)+D?\d+)*))?$/i.exec(
          line.trim(),
        ) ?? [];
      check(
        value !== undefined && via !== undefined,
        `write line ${i + 1} like “pen via A”, “ink via B after 1” or “ink via B from 1”`,
      );
      check(Number(after) <= i, `write ${i + 1} can only come after an earlier write`);
      const basedOn = from === undefined ? undefined : sorted(from.match(/\d+/g) ?? []).map(Number);
      check(
        basedOn?.every((number) => number >= 1 && number <= i) ?? true,
        `write ${i + 1} can only be from earlier writes`,
      );
      return { value, via, readAfter: Number(after), ...(basedOn && { basedOn }) };
    });
  },
  write: (writes) =>
    writes
      .map(
        ({ value, via, readAfter, basedOn }) =>
          `${value} via ${via}${basedOn ? ` from ${basedOn.join(', ')}` : readAfter === 0 ? '' : ` after ${readAfter}`}`,
      )
      .join('\n'),
};

export const WRITE_CLOCKS = defineKind<Numbers>({
  name: 'write-clocks',
  title: 'Clocks of successive writes',
  chapter: 'vector-clocks',
  topics: [
    { name: 'clocks', title: 'The clock of each write' },
    { name: 'siblings', title: 'The versions stored after each write' },
  ],
  generate,
  pose,
  form: { writes: WRITES_FIELD },
  examples: {
    'Dynamo’s Figure 3': {
      writes: 'D1 via Sx\nD2 via Sx after 1\nD3 via Sy after 2\nD4 via Sz after 2\nD5 via Sx after 4',
    },
    'Two clients, one cart': {
      writes:
        'pen via A\ncup via A\npen, ink via A after 1\npen, cup, tea via A after 2\npen, cup, ink, map via A after 3',
    },
  },
});
