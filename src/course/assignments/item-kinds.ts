// Each kind of item that an assignment can have: its title, its checks and how it is marked.

import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { limitText } from '#simulator/analysis/comparison/limits.ts';
import { getExercise } from '../content/exercises/index';
import { MAX_REASON_CHARACTERS, parseDesignWork } from '../design/design-answer';
import { type Choices, choicesSchema, choicesText, designJobText, validateDesignTask } from '../design/design-task';
import { validateLesson } from '../lessons/lesson';
import { getProblemKind } from '../problems/kinds/index';
import { problemNote, problemOfSeed } from './assigned-problem';
import {
  type Assigned,
  CATALOGUE,
  currentItemName,
  type DesignItem,
  type Item,
  type LessonItem,
  roundPoints,
  type TaskItem,
} from './assignment';
import { type Answer, type ItemWork, resultFileFromAnswer } from './item-work';
import { gradeLesson } from './lesson-grade';
import { gradeProblem, type ProblemGrade } from './problem-tries';

/** What the grader knows about an answer before it replays anything. */
export interface Mark {
  /** `ungraded`: a replay of `result` decides. */
  readonly status: 'solved' | 'failed' | 'skipped' | 'ungraded';
  readonly reason?: string;
  /** Default: all of the item's points if it is solved, and otherwise none. */
  readonly points?: number;
  /** The text of the grading job. */
  readonly result?: string;
  /** The student's tries, if the item is a problem. */
  readonly marked?: ProblemGrade;
  /** The student's settings, if the item is a design task. */
  readonly choices?: Choices;
  /** What the student says about a design task. `reason` is untrusted text, and undefined unless it was asked for. */
  readonly reported?: {
    readonly tries: number | undefined;
    readonly reason: string | undefined;
    readonly isReasonCut: boolean;
  };
}

/** Each says why an item cannot be solved, or nothing. They are passed in, so that reading a link loads no cluster. */
interface Replays {
  commands(item: TaskItem): Promise<string | undefined>;
  designs(item: DesignItem): Promise<string | undefined>;
}

interface ItemKind<Kind extends Item> {
  /** Throws LabError `bad-assignment` for an unknown name. */
  title(item: Kind): string;
  /** Tells the teacher how the item is posed and graded. */
  note(item: Kind): string;
  /** Throws if the item is invalid in a way that the schema cannot see. */
  check?(item: Kind): unknown;
  /** Replays a solution, unless the test suite covers the item. */
  verify?(item: Kind, replays: Replays): Promise<string | undefined> | undefined;
  /** `answer` is the solution in `work`, or else its attempt. */
  mark(assigned: Assigned<Kind>, answer: Answer, work: ItemWork): Mark;
}

const variationNote = (varies: unknown): string =>
  varies ? 'A variant for each student' : 'The same for all students';

const markByReplay = (
  { assignment, item, studentId }: Assigned<TaskItem | Extract<Item, { kind: 'code' }>>,
  answer: Answer,
): Mark => ({ status: 'ungraded', result: resultFileFromAnswer(assignment, item, studentId, answer) });

const ANY_LESSON: Pick<ItemKind<LessonItem>, 'note' | 'mark'> = {
  note: ({ requireTasks }) =>
    `Completion is self-reported${requireTasks ? '. A student can watch a solution with Show me, and then repeat it for the points' : ''}`,
  mark: ({ item }, answer) => gradeLesson(item, answer),
};

const ITEM_KINDS: { readonly [Name in Item['kind']]: ItemKind<Extract<Item, { kind: Name }>> } = {
  lesson: {
    ...ANY_LESSON,
    title: (item) => `Lesson: ${catalogueTitle(item)}`,
  },
  'own-lesson': {
    ...ANY_LESSON,
    title: ({ lesson }) => `Lesson: ${lesson.title}`,
    check: ({ lesson }) => validateLesson(lesson),
  },
  code: {
    title: (item) => `Coding: ${catalogueTitle(item)}`,
    note: () => variationNote(false),
    mark: markByReplay,
  },
  exercise: {
    title: catalogueTitle,
    note: ({ name }) => variationNote(getExercise(name).variation),
    verify: (item, replays) => (item.settings ?? item.allow) && replays.commands(item),
    mark: markByReplay,
  },
  custom: {
    title: ({ definition }) => definition.title,
    note: ({ definition }) => variationNote(definition.variantKey),
    verify: (item, replays) => replays.commands(item),
    mark: markByReplay,
  },
  problem: {
    title({ name, problem }) {
      const number = /-(\d+)$/.exec(name)?.[1];
      return `Problem: ${getProblemKind(problem).title}${number === undefined ? '' : ` (${number})`}`;
    },
    note: problemNote,
    check: (item) => problemOfSeed(item, 1),
    mark(assigned, _answer, work) {
      const marked = gradeProblem(assigned, work);
      const { score, reason } = marked;
      const points = roundPoints(score * assigned.item.points);
      return { status: score === 1 ? 'solved' : 'failed', reason, points, marked };
    },
  },
  design: {
    title: ({ task }) => `Design: ${task.title}`,
    note({ task, solution }) {
      const limits = task.limits.map(limitText).join(' · ');
      return solution === undefined ? limits : `${limits}. One solution: ${choicesText(task, solution)}`;
    },
    check: ({ task }) => validateDesignTask(task),
    verify: (item, replays) => replays.designs(item),
    mark({ item }, answer, work) {
      const { tries, reason = '' } = parseDesignWork(work).attempt ?? {};
      const reported = {
        tries: tries?.length || undefined,
        reason: item.asksReason ? reason.slice(0, MAX_REASON_CHARACTERS).trim() : undefined,
        isReasonCut: item.asksReason === true && reason.length > MAX_REASON_CHARACTERS,
      };
      const choices = choicesSchema.safeParse(answer.choices).data ?? {};
      return { status: 'ungraded', result: designJobText(item.task, choices), choices, reported };
    },
  },
};

/** REQUIRES: the result's functions are given only this item. */
export const kindOf = (item: Item): ItemKind<Item> => ITEM_KINDS[item.kind];

export const itemTitle = (item: Item): string => kindOf(item).title(item);

function catalogueTitle(item: Extract<Item, { kind: keyof typeof CATALOGUE }>): string {
  const entries = CATALOGUE[item.kind];
  const title = entries.find(({ name }) => name === currentItemName(item))?.title;
  if (title !== undefined) return title;

  const names = entries.map(({ name }) => name);
  throw new LabError(
    'bad-assignment',
    `Invalid assignment: there is no ${item.kind} '${item.name}'${didYouMean(item.name, names)}.`,
  );
}
