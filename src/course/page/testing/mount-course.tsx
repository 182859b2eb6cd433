// Mounts the whole screen with the course's parts in it. After each test it closes the lesson.

import { afterEach } from 'vitest';
import { type MountOptions, unmount } from '#laboratory/testing/mount.tsx';
import { mountLaboratory } from '#laboratory/testing/mount-page.tsx';
import { COURSE } from '../course-product';
import { COURSE_SLOTS } from '../course-slots';
import { LESSON_SOURCES } from '../items/lesson-sources';
import { leaveLesson, startLesson } from '../session/commands';

// This runs before the laboratory's hook, which closes the labs.
afterEach(() => {
  unmount();
  leaveLesson();
});

const PRODUCTS = [COURSE];

export const mountWithCourse = (options?: MountOptions) =>
  mountLaboratory({ ...options, slots: COURSE_SLOTS, products: PRODUCTS });

/** Opens a lesson at a step, which counts from 0. `lesson` is the name of a built-in one, or JSON source. */
export async function mountLesson(lesson: string, step: number, options?: MountOptions): Promise<void> {
  await mountWithCourse(options);
  await startLesson(LESSON_SOURCES.get(lesson) ?? lesson, { step });
}
