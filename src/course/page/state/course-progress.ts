// Tracks completed lessons and exercises. Progress stays in this browser unless the user exports it to a file.

import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';
import { parseFile } from '#base/text/parse-file.ts';
import { requestPersistence } from '#laboratory/state/persistent-storage.ts';
import { currentLessonName, currentQuestionId } from '../../content/lessons/former-names';
import { type Enrolment, latestEnrolment, readEnrolments, useOwner } from './enrolments';
import { assignmentRoute } from './routes';
import { followOwner } from './student-documents';

export interface Progress {
  readonly lessons: readonly string[];
  /** The number of commands in the student's shortest solution, by exercise name. */
  readonly exercises: Readonly<Record<string, number>>;
  /** How each lesson's checked task ended. `skipped` includes watching the solution. */
  readonly tasks: Readonly<Record<string, 'solved' | 'skipped'>>;
  /** The predictions that were ever wrong, by `lesson/step` from 0: how often they were answered since, and the result. */
  readonly predictions: Readonly<Record<string, { readonly answers: number; readonly isRight: boolean }>>;
  /** For a lesson that came from a file or from a corrected id: the student id under which it was done. */
  readonly earnedBy?: Readonly<Record<string, string>> | undefined;
}

const FORMAT = 'ringside-progress';
const VERSION = 3;
const MAX_LESSONS = 1000;

const name = z.string().min(1).max(200);
const commands = z.int().min(0).max(1_000_000);
const done = {
  lessons: z.array(name.transform(currentLessonName)).max(MAX_LESSONS),
  exercises: z.record(name, commands),
  tasks: z.record(name, z.enum(['solved', 'skipped'])).default({}),
  predictions: z
    .record(name.transform(currentQuestionId), exactObject('field', { answers: commands, isRight: z.boolean() }))
    .default({}),
  earnedBy: z.record(name, name).optional(),
};
/** Merged progress may have more lessons than a file. */
const storedSchema = z.object({ ...done, lessons: z.array(done.lessons.element) });
const fileSchema = exactObject('field', {
  format: z.literal(FORMAT, `must be "${FORMAT}"`),
  version: z.literal([1, 2, VERSION], `this version is not supported: Ringside reads versions 1 to ${VERSION}`),
  ...done,
});

export const NO_PROGRESS: Progress = { lessons: [], exercises: {}, tasks: {}, predictions: {} };

export const storedProgress = followOwner<Progress>({
  name: 'progress',
  schema: storedSchema,
  empty: NO_PROGRESS,
  merge: mergeProgress,
  isOwnWork: () => false, // watching the demo is progress too
});

export const useProgress = storedProgress.useValue;

/** The name under which a teacher's own lesson counts as done. It cannot be that of a built-in lesson. */
export const assignedLessonName = (assignmentRoute: string, lesson: string): string => `${assignmentRoute}/${lesson}`;

/** Returns the signed-in person's enrolments that give points for the lesson whose progress has this name. */
export const enrolmentsWithLesson = (lesson: string): readonly Enrolment[] =>
  readEnrolments().filter(
    ({ id, lessons }) => lessons.includes(lesson) || lesson.startsWith(assignedLessonName(assignmentRoute(id), '')),
  );

/** The student may have enrolled for a lesson's assignment under another id than they signed in with. */
function addLessonProgress(lesson: string, more: Partial<Progress>): void {
  addProgress(more);
  for (const { owner } of enrolmentsWithLesson(lesson)) {
    if (owner !== useOwner.getState()) void addProgressOf(owner, more);
    requestPersistence(); // this progress earns points
  }
}

export const markLessonDone = (lesson: string): void => addLessonProgress(lesson, { lessons: [lesson] });

/** Shows the progress at once, and resolves when it is stored. Never rejects. */
export const markExerciseSolved = (
  exercise: string,
  solved: { readonly commands: number },
  owner = useOwner.getState(),
): Promise<void> => addProgressOf(owner, { exercises: { [exercise]: solved.commands } });

/** A solved task stays solved. */
export const markTask = (lesson: string, result: Progress['tasks'][string]): void =>
  addLessonProgress(lesson, { tasks: { [lesson]: result } });

export function recordPrediction(lesson: string, step: number, isRight: boolean): void {
  const id = `${lesson}/${step}`;
  const answers = storedProgress.value.predictions[id]?.answers ?? 0;
  if (answers > 0 || !isRight) addProgress({ predictions: { [id]: { answers: answers + 1, isRight } } });
}

export interface MissedPrediction {
  readonly lesson: string;
  readonly step: number;
}

/** Returns the predictions whose latest answer was wrong, those with the fewest answers first. */
export const missedPredictions = ({ predictions }: Progress): readonly MissedPrediction[] =>
  Object.entries(predictions)
    .filter(([, { isRight }]) => !isRight)
    .sort(([, a], [, b]) => a.answers - b.answers)
    .map(([id]) => {
      const [lesson = '', step] = id.split('/');
      return { lesson, step: Number(step) };
    });

/** Returns the progress as it leaves its student, so that the grader can flag lessons that another id hands in. */
export function signedProgress(progress: Progress, studentId: string): Progress {
  const signed = [...progress.lessons, ...Object.keys(progress.tasks)].map((lesson) => [lesson, studentId]);
  return { ...progress, earnedBy: { ...Object.fromEntries(signed), ...progress.earnedBy } };
}

export function serializeProgress(progress: Progress): string {
  const student = latestEnrolment()?.student;
  const content = student === undefined ? progress : signedProgress(progress, student.id);
  return `${JSON.stringify({ format: FORMAT, version: VERSION, ...content }, undefined, 2)}\n`;
}

/** Merges an exported file into the current progress. Throws LabError `bad-progress` if the file is invalid. */
export function importProgress(text: string): void {
  const advice = 'This is not a progress file. Choose a file saved with “Export progress”.';
  addProgress(parseFile(text, fileSchema, 'bad-progress', 'The progress file is invalid', advice));
}

function addProgress(more: Partial<Progress>): void {
  storedProgress.set(mergeProgress(storedProgress.value, { ...NO_PROGRESS, ...more }));
}

function addProgressOf(owner: string, more: Partial<Progress>): Promise<void> {
  return storedProgress.of(owner).add({ ...NO_PROGRESS, ...more });
}

function mergeProgress(one: Progress, other: Progress): Progress {
  const exercises = { ...one.exercises };
  for (const [exercise, count] of Object.entries(other.exercises))
    exercises[exercise] = Math.min(count, exercises[exercise] ?? count);
  const tasks = { ...one.tasks };
  for (const [lesson, result] of Object.entries(other.tasks)) if (tasks[lesson] !== 'solved') tasks[lesson] = result;
  const predictions = { ...one.predictions };
  for (const [id, latest] of Object.entries(other.predictions))
    if (latest.answers > (predictions[id]?.answers ?? 0)) predictions[id] = latest;
  const lessons = [...new Set([...one.lessons, ...other.lessons])];

  // A lesson is credited to whoever first got furthest in it.
  const isFurther = (lesson: string): boolean => lessonRank(other, lesson) > lessonRank(one, lesson);
  const credits = [
    ...Object.entries(one.earnedBy ?? {}).filter(([lesson]) => !isFurther(lesson)),
    ...Object.entries(other.earnedBy ?? {}).filter(([lesson]) => isFurther(lesson)),
  ];
  return {
    lessons,
    exercises,
    tasks,
    predictions,
    ...(credits.length > 0 && { earnedBy: Object.fromEntries(credits) }),
  };
}

const lessonRank = ({ lessons, tasks }: Progress, lesson: string): number =>
  tasks[lesson] === 'solved' ? 2 : Number(lessons.includes(lesson));
