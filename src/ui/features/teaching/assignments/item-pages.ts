// For each kind of item in an assignment: the page on which a student works, and where this browser keeps the work.

import { withholdsPoints } from '../../../../course/assignments/assigned-problem';
import {
  type Assigned,
  currentItemName,
  hintParameter,
  type Item,
  type LessonItem,
  roundPoints,
  studentTaskLink,
  type TaskItem,
} from '../../../../course/assignments/assignment';
import {
  type Answer,
  type ItemWork,
  pickAnswerFields,
  resultFileFromAnswer,
} from '../../../../course/assignments/item-work';
import { gradeLesson } from '../../../../course/assignments/lesson-grade';
import { gradeProblem } from '../../../../course/assignments/problem-tries';
import { parseDesignWork } from '../../../../course/design/design-answer';
import { countCommands } from '../../../../course/grading/attempt';
import { parseResultFile } from '../../../../course/grading/result-file';
import { encodeLessonLink } from '../../../../lab/runs/run-link';
import { assignedLessonName, markLessonDone, markTask, useProgress } from '../../../state/course-progress';
import {
  assignmentRoute,
  codingRoute,
  designTaskRoute,
  lessonRoute,
  problemRoute,
  withBackRoute,
} from '../../../state/routes';
import {
  readAttempt,
  readSavedCode,
  readSolutions,
  updateSavedCode,
  writeAttempt,
  writeSolution,
} from '../../../state/work-store';
import { addDesignWork, readDesignWork } from '../../course/designs/design-work';
import { addProblemWork, readProblemWork } from '../../course/problems/problem-work';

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
  read(assigned: Assigned<Kind>): ItemWork | Promise<ItemWork>;
  store(assigned: Assigned<Kind>, work: ItemWork, savedAtMs: number): Promise<unknown>;
  /** Is asked only if the work has a solution. Undefined means that the item is done, with all of its points. */
  progress?(assigned: Assigned<Kind>, work: ItemWork): Progress | undefined;
}

/** `nameOf` gives the name under which the student's progress is saved. */
const lessonWork = <Kind extends LessonItem>(
  nameOf: (assigned: Assigned<Kind>) => string,
): Omit<ItemPage<Kind>, 'route'> => ({
  read: (assigned) => readLessonWork(nameOf(assigned)),
  store: async (assigned, work) => storeLesson(nameOf(assigned), work),
  progress({ item }, { solution = {} }) {
    const { status, points } = gradeLesson(item, solution);
    if (status !== 'skipped') return undefined;

    const prefix = item.requireTasks ? 'Task skipped. Solve it yourself for ' : 'Done, task skipped · ';
    return { points, isDone: !item.requireTasks, prefix };
  },
});

const EXERCISE_PAGE: ItemPage<TaskItem> = {
  route: ({ assignment, item, studentId }) => `#${studentTaskLink(assignment, item, studentId)}`,
  read: ({ assignment, item, studentId }) => readTaskWork(studentTaskLink(assignment, item, studentId)),
  store: storeTask,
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
    read: ({ item }) => readCodeWork(item.name),
    store: ({ item }, work) => storeCode(item.name, work),
  },
  exercise: EXERCISE_PAGE,
  custom: EXERCISE_PAGE,
  problem: {
    route: ({ assignment, item }) => problemRoute(item.problem, { 'part-of': assignment.id, item: item.name }),
    read: readProblemWork,
    store: addProblemWork,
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
function readLessonWork(name: string): ItemWork {
  const { lessons, tasks } = useProgress.getState();
  if (tasks[name] === 'solved') return { solution: { task: 'solved' } };
  return lessons.includes(name) ? { solution: { task: tasks[name] } } : {};
}

async function readCodeWork(name: string): Promise<ItemWork> {
  const code = await readSavedCode(name);
  if (code === undefined) return {};
  return {
    attempt: { source: code.source },
    solution: code.solution === undefined ? undefined : { source: code.solution },
    hints: code.hints,
  };
}

async function readTaskWork(link: string): Promise<ItemWork> {
  const [attempt, [solution]] = await Promise.all([readAttempt(link), readSolutions(link)]);
  return {
    solution: solution && pickAnswerFields(JSON.parse(solution.result)),
    attempt: attempt && { ...pickAnswerFields(JSON.parse(attempt.exercise)), savedAtMs: attempt.savedAtMs },
    hints: attempt?.hints,
  };
}

function storeLesson(name: string, { solution }: ItemWork): void {
  if (solution !== undefined) markLessonDone(name);
  if (solution?.task === 'solved' || solution?.task === 'skipped') markTask(name, solution.task);
}

async function storeTask(
  { assignment, item, studentId }: Assigned<TaskItem>,
  { solution, attempt, hints = 0 }: ItemWork,
  savedAtMs: number,
): Promise<void> {
  const link = studentTaskLink(assignment, item, studentId);
  const resultFileOf = (answer: Answer): string => resultFileFromAnswer(assignment, item, studentId, answer);
  if (solution !== undefined) {
    const result = resultFileOf(solution);
    await writeSolution(link, { name: item.name, commands: countCommands(parseResultFile(result).work), result });
  }
  const editedAtMs = typeof attempt?.savedAtMs === 'number' ? attempt.savedAtMs : savedAtMs;
  if (attempt !== undefined && ((await readAttempt(link))?.savedAtMs ?? 0) <= editedAtMs)
    await writeAttempt(link, { exercise: resultFileOf(attempt), hints, savedAtMs: editedAtMs });
}

/**
 * Stores the work on a coding exercise. Code has no timestamp to compare, so existing local code is replaced only if it
 * is unsolved and the file has a solution.
 */
async function storeCode(name: string, { solution, attempt = solution, hints = 0 }: ItemWork): Promise<void> {
  const local = await readSavedCode(name);
  if (typeof attempt?.source !== 'string' || local?.solution !== undefined) return;
  if (typeof solution?.source === 'string')
    await updateSavedCode(name, { source: attempt.source, solution: solution.source, hints });
  else if (local === undefined) await updateSavedCode(name, { source: attempt.source, hints });
}
