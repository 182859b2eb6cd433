// Lesson shortcuts: presenter remote keys move between steps, and letters or digits choose an answer.

import { navigate } from '#laboratory/browser/address.ts';
import { reportUnlessCancelled } from '#laboratory/browser/chunk-retry.ts';
import { answerLetter } from '../../lessons/answer-letter';
import { type ActiveLesson, hasOpenTask, isLessonFinished } from '../session/active-lesson';
import { continueLesson, goToPreviousStep, selectAnswer, setPresenting, shownLesson } from '../session/commands';
import { isPresentation } from '../session/session';
import { useSession } from '../session/store';
import { lessonRoute } from '../state/routes';
import { lessonAfter, loadLessons } from './lesson-catalogue';

/** Returns the key's handler, or undefined if the lesson does not override the key. */
export function lessonShortcutHandler(key: string): (() => void) | undefined {
  const active = shownLesson();
  const isPresenting = isPresentation(useSession.getState());
  if (active === undefined) return undefined;
  // An answer key pressed too early or late must not branch the run or open a dialog. Nor must B, which takes a
  // screen reader to the next button, and reaches the page whenever the screen reader has left browse mode.
  const ignore = (isPresenting || !isLessonFinished(active)) && /^[a-e]$/i.test(key) ? () => undefined : undefined;
  if (key === 'PageUp' || (key === 'ArrowLeft' && !isLessonFinished(active))) return goToPreviousStep;
  if (isLessonFinished(active))
    return key === 'PageDown' && isPresenting ? () => void openNextLesson(active).catch(reportUnlessCancelled) : ignore;
  if (key === ' ' && hasOpenTask(active)) return () => undefined; // too easily pressed to skip a task
  if (key === 'PageDown' || key === 'ArrowRight' || (key === ' ' && active.phase !== 'playing')) return continueLesson;
  if (active.phase !== 'asking') return ignore;
  const answers = active.story.steps[active.step]?.ask?.answers ?? [];
  const index = answers.findIndex((_, i) => answerLetter(i) === key.toUpperCase());
  if (index !== -1) return () => selectAnswer(index);
  return /^[1-9]$/.test(key) ? () => selectAnswer(Number(key) - 1) : ignore;
}

/** Lets a presentation remote advance from one lesson to the next. */
async function openNextLesson(active: ActiveLesson): Promise<void> {
  const next = lessonAfter(active, await loadLessons());
  if (next !== undefined) navigate(lessonRoute(next.name));
}

/** Exits presentation mode and returns whether it was active. */
export function leavePresentation(): boolean {
  const isPresenting = isPresentation(useSession.getState());
  setPresenting(false);
  return isPresenting;
}
