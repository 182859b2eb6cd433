// For each kind of item in an assignment: the page on which a student works, and where this browser keeps the work.

import { withBackRoute } from '#laboratory/state/routes.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { withholdsPoints } from '../../assignments/assigned-problem';
import {
  type Assigned,
  currentItemName,
  hintParameter,
  type Item,
  type LessonItem,
  roundPoints,
  studentTaskLink,
  type TaskItem,
} from '../../assignments/assignment';
import {
  type Answer,
  formerIdsOf,
  type ItemWork,
  pickAnswerFields,
  resultFileFromAnswer,
  withFormerIds,
} from '../../assignments/item-work';
import { gradeLesson } from '../../assignments/lesson-grade';
import { gradeProblem, parseProblemWork, withChangedId } from '../../assignments/problem-tries';
import { parseDesignWork } from '../../design/design-answer';
import { countCommands } from '../../grading/attempt';
import { parseResultFile } from '../../grading/result-file';
import { addDesignWork, designDocuments, readDesignWork } from '../designs/design-work';
import { addProblemWork, triesDocument } from '../problems/problem-work';
import { assignedLessonName, NO_PROGRESS, storedProgress } from '../state/course-progress';
import { assignmentRoute, codingRoute, designTaskRoute, lessonRoute, problemRoute } from '../state/routes';
import { codeDocuments, type Owned, variantDocument } from '../state/work-store';

interface Progress {
  /** The points that the student may know of. */
  readonly points: number;
  readonly isDone: boolean;
  readonly isUnmarked?: boolean;
  /** Precedes the item's maximum. */
  readonly prefix: string;
}

interface ItemPage<Kind extends Item> {
  route(assigned: Assigned<Kind>): string;
  read(assigned: Assigned<Kind> & Owned): Promise<ItemWork>;
  store(assigned: Assigned<Kind> & Owned, work: ItemWork, savedAtMs: number): Promise<unknown>;
  /** Returns the work as it counts after a correction of the student's id. Default: all of it, marked with `from`. */
  carry?(work: ItemWork, from: string, to: string): ItemWork;
  /** Whether the student's text has other versions. REQUIRES: the work has been read. */
  hasOtherVersions?(assigned: Assigned<Kind> & Owned): boolean;
  /** Is asked only if the work has a solution. Undefined means that the item is done, with all of its points. */
  progress?(assigned: Assigned<Kind>, work: ItemWork): Progress | undefined;
}

/** `nameOf` gives the name under which the student's progress is saved. */
const lessonWork = <Kind extends LessonItem>(
  nameOf: (assigned: Assigned<Kind>) => string,
): Omit<ItemPage<Kind>, 'route'> => ({
  read: (assigned) => readLessonWork(assigned, nameOf(assigned)),
  store: (assigned, work) => storeLesson(assigned, nameOf(assigned), work),
  progress({ item }, { solution = {} }) {
    const { status, points } = gradeLesson(item, solution);
    if (status !== 'skipped') return undefined;

    const prefix = item.requireTasks ? 'Task skipped. Solve it yourself for ' : 'Done, task skipped · ';
    return { points, isDone: !item.requireTasks, prefix };
  },
});

const EXERCISE_PAGE: ItemPage<TaskItem> = {
  route: ({ assignment, item, studentId }) => `#${studentTaskLink(assignment, item, studentId)}`,
  read: readTaskWork,
  store: storeTask,
  carry: () => ({}), // another id has another variant
};

const ITEM_PAGES: { readonly [Name in Item['kind']]: ItemPage<Extract<Item, { kind: Name }>> } = {
  lesson: {
    ...lessonWork(({ item }) => currentItemName(item)),
    route: ({ item }) => lessonRoute(item.name),
  },
  'own-lesson': {
    ...lessonWork<Extract<Item, { kind: 'own-lesson' }>>(({ assignment, item }) =>
      assignedLessonName(assignmentRoute(assignment.id), item.lesson.name),
    ),
    route: ({ assignment, item }) =>
      withBackRoute(`#${encodeLessonLink(JSON.stringify(item.lesson))}`, assignmentRoute(assignment.id)),
  },
  code: {
    route: ({ assignment, item }) =>
      withBackRoute(`${codingRoute(item.name)}${hintParameter(assignment)}`, assignmentRoute(assignment.id)),
    read: (assigned) => readCodeWork(assigned, assigned.item.name),
    store: (assigned, work) => storeCode(assigned, assigned.item.name, work),
    hasOtherVersions: ({ owner, item }) => codeDocuments(owner, item.name).source.hasOtherVersions,
  },
  exercise: EXERCISE_PAGE,
  custom: EXERCISE_PAGE,
  problem: {
    route: ({ assignment, item }) => problemRoute(item.problem, { 'part-of': assignment.id, item: item.name }),
    read: (assigned) => triesDocument(assigned).refresh(),
    store: addProblemWork,
    carry: (work, from, to) => withChangedId(parseProblemWork(work), from, to),
    progress(assigned, work) {
      if (withholdsPoints(assigned.item)) return { points: 0, isDone: true, isUnmarked: true, prefix: 'Answered · ' };

      const { score } = gradeProblem(assigned, work);
      const points = roundPoints(score * assigned.item.points);
      return score === 1 ? undefined : { points, isDone: false, prefix: `${points} of ` };
    },
  },
  design: {
    route: ({ assignment, item }) => designTaskRoute(assignment.id, item.name),
    read: readDesignWork,
    store: addDesignWork,
    hasOtherVersions: (assigned) => designDocuments(assigned).reason.hasOtherVersions,
    progress({ item }, work) {
      const lacksReason = item.asksReason && !parseDesignWork(work).attempt?.reason?.trim();
      return lacksReason ? { points: item.points, isDone: false, prefix: 'Passed, reason missing · ' } : undefined;
    },
  },
};

/** REQUIRES: the result's functions are given only this item. */
export const pageOf = (item: Item): ItemPage<Item> => ITEM_PAGES[item.kind];

export function itemProgress(assigned: Assigned, work: ItemWork): Progress {
  const { item } = assigned;
  if (work.solution === undefined) return { points: 0, isDone: false, prefix: work.attempt ? 'Started · ' : '' };
  return pageOf(item).progress?.(assigned, work) ?? { points: item.points, isDone: true, prefix: 'Done · ' };
}

/** A solved task counts at once, even if the student leaves before the lesson's last step. */
async function readLessonWork({ owner, studentId }: Owned, name: string): Promise<ItemWork> {
  const { lessons, tasks, earnedBy } = await storedProgress.of(owner).refresh();
  if (tasks[name] !== 'solved' && !lessons.includes(name)) return {};

  return withFormerIds({ solution: { task: tasks[name] } }, [earnedBy?.[name] ?? studentId], studentId);
}

async function readCodeWork({ owner, studentId }: Owned, name: string): Promise<ItemWork> {
  const documents = codeDocuments(owner, name);
  const [source, { solution, hints, formerIds }] = await Promise.all([
    documents.source.refresh(),
    documents.result.refresh(),
  ]);
  if (source === null && solution === undefined && hints === 0) return {};

  const work = {
    attempt: { source: source ?? '' },
    solution: solution === undefined ? undefined : { source: solution },
    hints,
  };
  return withFormerIds(work, formerIds, studentId);
}

const taskDocument = (assigned: Assigned<TaskItem> & Owned) =>
  variantDocument(assigned, studentTaskLink(assigned.assignment, assigned.item, assigned.studentId));

async function readTaskWork(assigned: Assigned<TaskItem> & Owned): Promise<ItemWork> {
  const { attempt, solution } = await taskDocument(assigned).refresh();
  return {
    solution: solution && pickAnswerFields(JSON.parse(solution.result)),
    attempt: attempt && { ...pickAnswerFields(JSON.parse(attempt.exercise)), savedAtMs: attempt.savedAtMs },
    hints: attempt?.hints,
  };
}

async function storeLesson({ owner }: Owned, name: string, work: ItemWork): Promise<void> {
  if (work.solution === undefined) return;

  const { task } = work.solution;
  const [formerId] = formerIdsOf(work);
  await storedProgress.of(owner).add({
    ...NO_PROGRESS,
    lessons: [name],
    tasks: task === 'solved' || task === 'skipped' ? { [name]: task } : {},
    earnedBy: formerId ? { [name]: formerId } : undefined,
  });
}

async function storeTask(
  assigned: Assigned<TaskItem> & Owned,
  { solution, attempt, hints = 0 }: ItemWork,
  savedAtMs: number,
): Promise<void> {
  const { assignment, item, studentId } = assigned;
  const resultFileOf = (answer: Answer): string => resultFileFromAnswer(assignment, item, studentId, answer);
  const solutionOf = (result: string) => ({
    name: item.name,
    commands: countCommands(parseResultFile(result).work),
    result,
  });
  const editedAtMs = typeof attempt?.savedAtMs === 'number' ? attempt.savedAtMs : savedAtMs;

  await taskDocument(assigned).add({
    attempt: attempt && { exercise: resultFileOf(attempt), hints, savedAtMs: editedAtMs },
    solution: solution && solutionOf(resultFileOf(solution)),
  });
}

async function storeCode({ owner }: Owned, name: string, work: ItemWork): Promise<void> {
  const { solution, attempt = solution, hints = 0 } = work;
  const sourceOf = (answer: Answer | undefined) => (typeof answer?.source === 'string' ? answer.source : undefined);
  const { source, result } = codeDocuments(owner, name);

  await result.add({ solution: sourceOf(solution), hints, formerIds: formerIdsOf(work) });
  await source.add(sourceOf(attempt) || null);
}
