// Recognises the course's files among those that a user opens.
import type { FileType } from '#simulator/interop/files/file-type.ts';

const isLessonText = (text: string): boolean => /"format"\s*:\s*"ringside-lesson"/.test(text);

/** A lesson comes last, because another file may contain one. */
export const COURSE_FILE_TYPES: readonly FileType[] = [
  { name: 'result', isMarked: (format) => format === 'result' },
  { name: 'progress', isMarked: (format) => format === 'progress' },
  {
    name: 'assignment',
    isMarked: (format) => format === 'assignment' || format === 'submission',
    rejection:
      'it belongs to an assignment: open it on the assignment’s page, or under “Grade submissions” on the course page',
  },
  { name: 'lesson', isMarked: (format, text) => format === 'lesson' || isLessonText(text) },
];
