// A short-answer problem as plain data, and the definition of a kind of problem. See docs/exercises.md.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import type { TokenRange } from '#store/protocol/ring/chosen-tokens.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import type { ChapterName } from '../content/lessons/chapters';
import type { AnswerFormat, Values } from './answers';
import type { ProblemOptions } from './problem-options';

export interface Problem {
  /** The teacher's own text. */
  readonly wording?: string;
  readonly question: string;
  /** The givens and conventions that make the answer unique. */
  readonly rules: readonly string[];
  readonly figure: Figure;
  /** In the order in which a student works them out. */
  readonly parts: readonly Part[];
  /** Set if the parts ask for each write's clock and, from the second write on, for the versions stored after it. */
  readonly writes?: readonly PosedWrite[];
  /** The cluster that demonstrates the answer, and the lesson steps that it plays. */
  readonly config: SettingsInput;
  readonly steps: readonly DemonstrationStep[];
}

export interface PosedWrite {
  readonly name: string;
  readonly via: string;
  /** The versions that its client had read. */
  readonly read: Values;
  readonly context: Values;
  readonly clock: Values;
  readonly siblings: Values;
}

/** A step as a lesson file has it (docs/lessons.md). It is validated when the lesson opens. */
interface DemonstrationStep {
  readonly scene?: { readonly config?: SettingsInput };
  readonly setup?: readonly unknown[];
  readonly do?: readonly unknown[];
  readonly captions?: Readonly<Record<string, boolean>>;
  readonly say: string;
  readonly show: Readonly<Record<string, string | readonly string[]>>;
}

export interface Part {
  /** The name of one of the kind's topics. */
  readonly topic: string;
  readonly label: string;
  readonly format: AnswerFormat;
  readonly expected: Values;
  /** Gives a set credit for each right member. A list always earns credit up to its first mistake. */
  readonly hasPartialCredit?: true;
  /** Names the mistake in a wrong answer. */
  readonly explain: (given: Values) => string;
  /** Returns this part as it follows from the student's answer to the first part, so that a mistake costs only once. */
  readonly followFrom?: (first: Values) => Part;
  /** The first part's answer that this part assumes, such as `R = 2`. */
  readonly premise?: string;
}

export type Figure = RingFigure | TableFigure | TreeFigure | ReplicasFigure;

/** Two quorums of the sizes `r` and `w` are shown only with feedback. */
interface ReplicasFigure {
  readonly kind: 'replicas';
  readonly count: number;
  readonly r: number;
  readonly w: number;
}

export interface RingFigure {
  readonly kind: 'ring';
  readonly range: TokenRange;
  /** Sorted by token. */
  readonly tokens: readonly { readonly node: string; readonly token: number }[];
  readonly keys: readonly { readonly name: string; readonly token: number }[];
  /** Nodes that are joining, leaving or unreachable, each with the word for its state. */
  readonly states?: ReadonlyMap<string, string>;
  /** The tokens that the first key's search passes; no rank if it skips one. Shown only with feedback. */
  readonly walk?: readonly { readonly token: number; readonly rank: number | undefined }[];
}

interface TableFigure {
  readonly kind: 'tables';
  readonly tables: readonly {
    readonly title: string;
    readonly columns: readonly string[];
    readonly rows: readonly (readonly (string | number)[])[];
  }[];
}

/** Two Merkle trees in heap order. A box shows its hashes once the answer to the first part names it. */
export interface TreeFigure {
  readonly kind: 'tree';
  readonly showsAllHashes: boolean;
  readonly boxes: readonly { readonly name: string; readonly hashes: readonly [string, string] }[];
}

/** A teacher's numbers as typed, by field name. */
export type FormTexts = Readonly<Record<string, string>>;

export interface FormField<Value> {
  readonly label: string;
  /** Set if the text has one entry a line. */
  readonly isList?: true;
  /** Throws LabError `bad-problem`. */
  readonly read: (text: string) => Value;
  readonly write: (value: Value) => string;
}

/** Parts that a teacher keeps or drops together. */
interface Topic {
  readonly name: string;
  readonly title: string;
  /** Asked only if the teacher chooses it. */
  readonly isOptional?: true;
}

/** The teacher's choices, to which a kind fits its question, rules and demonstration. */
export interface Choices {
  readonly asks: (topic: string) => boolean;
  readonly anyOrder: boolean;
}

interface About {
  readonly name: string;
  readonly title: string;
  readonly chapter: ChapterName;
  readonly topics: readonly Topic[];
  readonly allowsAnyOrder?: true;
}

interface Generator<Numbers> {
  readonly generate: (random: RandomStream) => Numbers;
  /** Throws a LabError if the numbers are inconsistent. Parts that are not asked are removed from the result. */
  readonly pose: (numbers: Numbers, choices: Choices) => Problem;
}

interface Definition<Numbers> extends About, Generator<Numbers> {
  /** The released versions before this one, from version 1. A change to a seed's numbers or marks needs a new one. */
  readonly earlier?: readonly Generator<Numbers>[];
  readonly form?: { readonly [Name in keyof Numbers]: FormField<Numbers[Name]> };
  /** Well-known examples, by title. */
  readonly examples?: Readonly<Record<string, FormTexts>>;
}

export interface ProblemKind<Numbers = unknown> extends About {
  readonly version: number;
  readonly previous: ProblemKind<Numbers> | undefined;
  /** Whether each seed has the same numbers as in version 1. */
  readonly hasOriginalNumbers: boolean;
  /** Empty if the kind takes no numbers from a teacher. */
  readonly fields: readonly { readonly name: string; readonly label: string; readonly isList: boolean }[];
  readonly examples: Readonly<Record<string, FormTexts>>;
  numbersOf(seed: number): Numbers;
  /** Throws LabError `bad-problem` if the options do not fit the kind. */
  generated(seed: number, options?: ProblemOptions): Problem;
  /** Returns a generated problem's numbers as they would be typed in the form. */
  textsOf(seed: number): FormTexts;
  /** Throws LabError `bad-problem` or `bad-config`. */
  fromTexts(texts: FormTexts, options?: ProblemOptions): Problem;
}

export function defineKind<Numbers>(definition: Definition<Numbers>): ProblemKind<Numbers> {
  const { generate, pose, form, examples = {}, earlier = [], ...about } = definition;
  const fields = Object.entries(form ?? {}) as [keyof Numbers & string, FormField<unknown>][];
  const numbersOf = (seed: number): Numbers => generate(randomStream(seed, `problem ${about.name}`));
  const previous = earlier.at(-1);

  const poseWith = (numbers: Numbers, options: ProblemOptions = {}): Problem => {
    const choices = choicesOf(about, options);
    const problem = pose(numbers, choices);
    const parts = problem.parts.filter(({ topic }) => choices.asks(topic));
    check(parts.length > 0, 'Choose at least one part that applies to these numbers');

    return { ...problem, parts, ...(options.wording ? { wording: options.wording } : {}) };
  };

  return {
    ...about,
    version: earlier.length + 1,
    previous: previous && defineKind({ ...definition, ...previous, earlier: earlier.slice(0, -1) }),
    hasOriginalNumbers: earlier.every((each) => each.generate === generate),
    examples,
    fields: fields.map(([name, { label, isList = false }]) => ({ name, label, isList })),
    numbersOf,
    generated: (seed, options) => poseWith(numbersOf(seed), options),
    textsOf(seed) {
      const numbers = numbersOf(seed);
      return Object.fromEntries(fields.map(([name, { write }]) => [name, write(numbers[name])]));
    },
    fromTexts(texts, options) {
      check(fields.length > 0, `“${about.title}” has only generated numbers`);
      const values = fields.map(([name, { label, read }]) => {
        try {
          return [name, read((texts[name] ?? '').replaceAll('−', '-').trim())];
        } catch (cause) {
          throw new LabError('bad-problem', `${label}: ${thrownMessage(cause)}`, { cause });
        }
      });
      return poseWith(Object.fromEntries(values) as Numbers, options);
    },
  };
}

export const askedTopics = ({ topics }: About, { parts }: ProblemOptions): readonly string[] =>
  parts ?? topics.flatMap(({ name, isOptional }) => (isOptional ? [] : name));

function choicesOf(about: About, options: ProblemOptions): Choices {
  const { anyOrder = false } = options;
  const asked = askedTopics(about, options);
  const names = about.topics.map(({ name }) => name);
  const unknown = asked.find((name) => !names.includes(name));

  check(unknown === undefined, `“${about.title}” has no part '${unknown}'. Its parts are ${names.join(', ')}`);
  check(!anyOrder || about.allowsAnyOrder === true, `“${about.title}” has no replicas to accept in any order`);

  return { asks: (topic) => asked.includes(topic), anyOrder };
}

/** Throws LabError `bad-problem` unless the condition holds. */
export function check(condition: boolean, message: string): asserts condition {
  if (!condition) throw new LabError('bad-problem', `${message}.`);
}
