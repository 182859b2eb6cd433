// Opens the course's links, on the page and in an embed: lessons, exercises and the live class.

import { assertUnreachable } from '#base/assert.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { currentHash, entryState, redirect, replaceHash, writeEntry } from '#laboratory/browser/address.ts';
import { reportUnlessCancelled, withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { reloadedStep } from '#laboratory/browser/redeploy.ts';
import { toast } from '#laboratory/browser/toast.ts';
import type { RoutedLink } from '#laboratory/state/routes.ts';
import { startBuiltInLesson } from './lessons/lesson-catalogue';
import { isBuiltInLesson, isLessonFinished } from './session/active-lesson';
import { activeLesson, returnToLesson, startLesson } from './session/commands';
import { type Session, shownLessonOf } from './session/session';
import { isOtherStudentsEntry } from './state/history-student';
import { withWork } from './state/load-work';
import { COURSE_ROUTE, type LinkedLesson, parseLinkRoute } from './state/routes';
import { useTeaching } from './state/teaching';

export function parseCourseLink(hash: string): RoutedLink | undefined {
  const route = parseLinkRoute(hash);
  if (route === undefined) return undefined;

  const activity = { name: route.is, isActivity: true };
  switch (route.is) {
    case 'lesson':
      return {
        ...activity,
        open: (signal) => openBuiltInLesson(route.lesson, hash, signal),
        embed: () => startBuiltInLesson(route.lesson),
      };
    case 'own-lesson':
      return { ...activity, open: (signal) => openOwnLesson(hash, signal), embed: () => embedOwnLesson(hash) };
    case 'exercise':
      return { ...activity, open: (signal) => openExerciseLink(hash, signal), embed: () => embedExercise(hash) };
    case 'teacher':
      return { name: route.is, isActivity: false, open: () => openTeacherLink(route.key) };
    default:
      return assertUnreachable(route);
  }
}

/** Whether the address names the lesson step that is already open, as it does after the browser's Back button. */
function isActiveLessonLink(hash: string, linked?: LinkedLesson): boolean {
  const active = activeLesson();
  if (active === undefined) return false;
  if (linked?.step === undefined) return hash === active.hash && !isLessonFinished(active);

  return isBuiltInLesson(active) && linked.name === active.story.name && linked.step === active.step;
}

/** If the lesson cannot be opened, says why and shows the course page. */
async function openBuiltInLesson(lesson: LinkedLesson, hash: string, signal: AbortSignal): Promise<boolean> {
  if (isActiveLessonLink(hash, lesson)) {
    returnToLesson();
    return true;
  }

  try {
    const step = (await isOtherStudentsEntry()) ? undefined : lesson.step;
    return !signal.aborted && (await startBuiltInLesson({ ...lesson, step }));
  } catch (thrown) {
    if (signal.aborted) throw thrown;

    toast.error(thrownMessage(thrown));
    redirect(COURSE_ROUTE);
    return true;
  }
}

const importDecoder = () => import('#simulator/lab/runs/run-link.ts');

/** Opens a lesson that is encoded in the link. Resumes it if the same student has been at this history entry before. */
async function openOwnLesson(hash: string, signal: AbortSignal): Promise<boolean> {
  if (isActiveLessonLink(hash)) {
    returnToLesson();
    return true;
  }

  const { decodeLessonLink } = await withChunkRetry(importDecoder, { signal });
  const text = signal.aborted ? undefined : decodeLessonLink(hash);
  if (text === undefined) return false;

  const { lessonStep } = entryState();
  if (!Number.isInteger(lessonStep)) return startLesson(text, { hash });

  const { readAttempts } = await withChunkRetry(() => withWork(import('./session/lesson-work')), { signal });
  const isResumed = !(await isOtherStudentsEntry());
  if (signal.aborted) return false;

  const place = { step: Number(lessonStep), attempts: readAttempts({ hash, text }) };
  return startLesson(text, { hash, ...(isResumed && place) });
}

async function embedOwnLesson(hash: string): Promise<boolean> {
  const text = (await withChunkRetry(importDecoder)).decodeLessonLink(hash);
  return text !== undefined && startLesson(text, { hash, step: reloadedStep() });
}

/** The address of a teacher's own lesson has no step, so its history entry keeps that for a reload. */
export function noteLessonStep(session: Session): void {
  const lesson = shownLessonOf(session);
  if (lesson === undefined || isBuiltInLesson(lesson) || lesson.hash !== currentHash()) return;
  if (entryState().lessonStep !== lesson.step) writeEntry('replace', { state: { lessonStep: lesson.step } });
}

const importExerciseCode = () => Promise.all([import('../grading/task'), import('./exercises/open-exercise')]);

async function openExerciseLink(hash: string, signal: AbortSignal): Promise<boolean> {
  const [{ parseTaskLink }, { openExercise }] = await withChunkRetry(() => withWork(importExerciseCode()), { signal });
  const task = parseTaskLink(hash);
  return task === undefined || signal.aborted || openExercise(task);
}

async function embedExercise(hash: string): Promise<boolean> {
  const [{ parseTaskLink }, { openExercise }] = await withChunkRetry(importExerciseCode);
  const task = parseTaskLink(hash);
  if (task?.assignment !== undefined)
    throw new LabError(
      'bad-link',
      'This exercise is part of an assignment, so it cannot be embedded: an embed does not save work.',
    );
  return task !== undefined && openExercise(task);
}

function openLiveClass(key?: string): void {
  withChunkRetry(() => import('./live-class/class-session')).then(
    (session) => session.connectToClass(key),
    reportUnlessCancelled,
  );
}

function openTeacherLink(key: string): Promise<boolean> {
  replaceHash(''); // hide the teacher's key: the screen may be projected
  openLiveClass(key);
  return Promise.resolve(true);
}

/** Rejoins this tab's live class after a reload, unless the address is a teacher's link, which opens its own class. */
export function rejoinLiveClass(): void {
  if (useTeaching.getState().isTeaching && parseLinkRoute(currentHash())?.is !== 'teacher') openLiveClass();
}
