// Opens a lesson or saved progress that the user has dropped on the page or chosen.
import { toast } from '#laboratory/browser/toast.ts';
import type { FileToOpen } from '#laboratory/context/file-handlers.ts';
import { startLesson } from '../session/commands';
import { importProgress, storedProgress } from '../state/course-progress';
import { lessonHash } from '../state/lesson-links';

export async function openLessonFile({ text }: FileToOpen): Promise<void> {
  await startLesson(text, { hash: lessonHash(text) });
}

export async function openProgressFile({ text }: FileToOpen): Promise<void> {
  await storedProgress.load();
  importProgress(text);
  toast('The progress in this file was merged with your progress in this browser.');
}
