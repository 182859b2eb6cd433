// What the page does with a file of each type in ../files/file-types.ts, unless the worker has turned it into a run.
import { openLessonFile, openProgressFile } from '#course/page/files/open-course-files.ts';
import { openConflictFile } from '#debugger/page/open-conflict-file.ts';
import type { FileOpeners } from '#laboratory/context/file-handlers.ts';

export const FILE_OPENERS: FileOpeners = {
  lesson: openLessonFile,
  progress: openProgressFile,
  conflict: openConflictFile,
};
