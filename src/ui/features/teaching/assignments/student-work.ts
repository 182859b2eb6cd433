// Moves a student's work between this browser's stores and a submission file.
import { assertUnreachable } from '../../../../base/assert';
import { hexOf, utf8 } from '../../../../base/bytes';
import { sha256Of } from '../../../../base/sha256';
import {
  type Assignment,
  assignmentLink,
  currentItemName,
  type Item,
  itemKey,
  parseAssignmentLink,
  studentTaskLink,
  type TaskItem,
} from '../../../../course/assignments/assignment';
import { withChangedId } from '../../../../course/assignments/problem-tries';
import {
  type Answer,
  parseSubmission,
  pickAnswerFields,
  resultFileFromAnswer,
  type Student,
  type Work,
  workOnItem,
} from '../../../../course/assignments/submission';
import { countCommands } from '../../../../course/grading/attempt';
import { parseResultFile } from '../../../../course/grading/result-file';
import { assignedLessonName, markLessonDone, markTask, useProgress } from '../../../state/course-progress';
import { findEnrolment, saveEnrolment } from '../../../state/enrolments';
import { assignmentRoute } from '../../../state/routes';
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

type ItemWork = Work[string];

export async function collectWork(assignment: Assignment, studentId: string): Promise<Work> {
  const entries = assignment.items.map(async (item) => [
    itemKey(item),
    await readItemWork(assignment, item, studentId),
  ]);
  return Object.fromEntries(await Promise.all(entries));
}

async function readItemWork(assignment: Assignment, item: Item, studentId: string): Promise<ItemWork> {
  switch (item.kind) {
    case 'lesson':
    case 'own-lesson':
      return readLessonWork(progressName(assignment, item));
    case 'design':
      return readDesignWork({ assignment, item, studentId });
    case 'code':
      return readCodeWork(item.name);
    case 'problem':
      return readProblemWork({ assignment, item, studentId });
    case 'exercise':
    case 'custom':
      return readTaskWork(studentTaskLink(assignment, item, studentId));
    default:
      return assertUnreachable(item);
  }
}

const progressName = ({ id }: Assignment, item: Item): string =>
  item.kind === 'own-lesson' ? assignedLessonName(assignmentRoute(id), item.lesson.name) : currentItemName(item);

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

/** Hashes each item that has work. Times are left out, because they change when a student only looks at an exercise. */
export const workHashes = (work: Work): readonly string[] =>
  Object.entries(work).flatMap(([key, { solution, attempt }]) => {
    if (solution === undefined && attempt === undefined) return [];
    const answers = [solution, attempt].map(
      (answer) =>
        answer && [answer.choice, answer.commands, answer.source ?? answer.answers ?? answer.choices ?? answer.task],
    );
    return hexOf(sha256Of(utf8(JSON.stringify([key, answers])))).slice(0, 16);
  });

/** Records which work is in a submission file. */
export function markSaved(assignmentId: string, hashes: readonly string[]): void {
  const enrolment = findEnrolment(assignmentId);
  if (enrolment !== undefined) saveEnrolment({ ...enrolment, savedHashes: [...hashes] });
}

/**
 * Registers the student for the assignment in this browser. If the teacher has published a new version, the work on
 * unchanged items is carried over.
 */
export async function enrol(assignment: Assignment, student: Student): Promise<void> {
  const { id, title, items } = assignment;
  const link = assignmentLink(assignment);
  const before = findEnrolment(id);
  if (before !== undefined && before.link !== link) {
    const earlier = parseAssignmentLink(before.link);
    await storeWork(earlier, assignment, student.id, await collectWork(earlier, student.id), 0);
  }
  saveEnrolment({
    id,
    title,
    link,
    student,
    lessons: items.flatMap((item) => (item.kind === 'lesson' ? currentItemName(item) : [])),
    savedHashes: before?.savedHashes ?? [],
  });
}

/** Keeps the enrolled student's tries at problems under a new id, so that changing the id gives no further try. */
export async function carryTriesTo(assignment: Assignment, studentId: string): Promise<void> {
  const formerId = findEnrolment(assignment.id)?.student.id;
  if (formerId === undefined || formerId === studentId) return;

  markSaved(assignment.id, []); // any saved submission has the former id
  for (const item of assignment.items) {
    if (item.kind !== 'problem') continue;
    const work = await readProblemWork({ assignment, item, studentId: formerId });
    await addProblemWork({ assignment, item, studentId }, withChangedId(work, formerId, studentId));
  }
}

/**
 * Imports a submission's work into this browser and returns the assignment's id. If the text does not come from a file,
 * `savedHashes` says which of its work is in one. Rejects with a LabError.
 */
export async function restoreSubmission(
  text: string,
  open?: Assignment,
  savedHashes?: readonly string[],
): Promise<string> {
  const { link, student, work, savedAtMs } = parseSubmission(text);
  const saved = parseAssignmentLink(link);
  const current = open?.id === saved.id ? open : parseAssignmentLink(findEnrolment(saved.id)?.link ?? link);
  await storeWork(saved, current, student.id, work, savedAtMs);
  // A file with another name is another student's, who must not inherit the tries in this browser.
  if (findEnrolment(current.id)?.student.name === student.name) await carryTriesTo(current, student.id);
  await enrol(current, student);
  markSaved(current.id, savedHashes ?? workHashes(work));
  return current.id;
}

/** Blanks the fields that a teacher can change without invalidating a student's work. */
const ADJUSTABLE = {
  points: undefined,
  requireTasks: undefined,
  tries: undefined,
  answers: undefined,
  wording: undefined,
  anyOrder: undefined,
};

const itemFingerprint = (item: Item): string => JSON.stringify({ ...item, name: currentItemName(item), ...ADJUSTABLE });

/**
 * Stores the work on items that are identical in `from` and `to`. Never overwrites a newer attempt or a shorter
 * solution.
 */
async function storeWork(
  from: Assignment,
  to: Assignment,
  studentId: string,
  work: Work,
  savedAtMs: number,
): Promise<void> {
  const unchanged = new Set(from.items.map(itemFingerprint));
  for (const item of to.items.filter((each) => unchanged.has(itemFingerprint(each)))) {
    const itemWork = workOnItem(work, item);
    switch (item.kind) {
      case 'lesson':
      case 'own-lesson':
        storeLesson(progressName(to, item), itemWork);
        break;
      case 'design':
        await addDesignWork({ assignment: to, item, studentId }, itemWork);
        break;
      case 'code':
        await storeCode(item.name, itemWork);
        break;
      case 'problem':
        await addProblemWork({ assignment: to, item, studentId }, itemWork);
        break;
      case 'exercise':
      case 'custom':
        await storeTask(to, item, studentId, itemWork, savedAtMs);
        break;
      default:
        assertUnreachable(item);
    }
  }
}

function storeLesson(name: string, { solution }: ItemWork): void {
  if (solution !== undefined) markLessonDone(name);
  if (solution?.task === 'solved' || solution?.task === 'skipped') markTask(name, solution.task);
}

async function storeTask(
  assignment: Assignment,
  item: TaskItem,
  studentId: string,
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
