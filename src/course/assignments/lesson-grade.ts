// Grades an assigned lesson. Its result is self-reported: the grader replays nothing.
import { LESSONS } from '../content/lessons/index';
import { currentItemName, type LessonItem } from './assignment';
import type { Answer } from './item-work';

export interface LessonGrade {
  /** `skipped`: the student finished the lesson, but skipped a task or watched its solution. */
  readonly status: 'solved' | 'skipped';
  readonly points: number;
  readonly reason: string;
}

/** Whether the lesson has a checked task or a problem. */
export function hasTasks(item: LessonItem): boolean {
  const file =
    item.kind === 'own-lesson' ? item.lesson : LESSONS.find((each) => Object(each).name === currentItemName(item));
  const steps: readonly object[] = Object(file).steps ?? [];
  return steps.some((step) => 'task' in step || 'problem' in step);
}

/** Submissions of earlier releases have no `task` in their answer. */
export function gradeLesson(item: LessonItem, { task }: Answer): LessonGrade {
  const isRequired = item.requireTasks === true;
  const isSolved = task === 'solved' || !hasTasks(item) || (task === undefined && !isRequired);
  if (isSolved) return { status: 'solved', points: item.points, reason: '' };

  return {
    status: 'skipped',
    points: isRequired ? 0 : item.points,
    reason: 'The lesson was finished, but a task was skipped or its solution was shown.',
  };
}
