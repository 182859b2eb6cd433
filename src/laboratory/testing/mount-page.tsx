// Mounts the whole laboratory or a lesson. It is apart from mount.tsx so that tests of one view bundle less code.

import { LESSON_SOURCES } from '#course/page/items/lesson-sources.ts';
import { startLesson } from '#course/page/session/commands.ts';
import { LabPage } from '../page/lab-page';
import { type MountOptions, mount } from './mount';

/** Mounts the top bar, the layout for the window's size, the dialogs and the shortcuts. */
export const mountLaboratory = (options?: MountOptions) => mount(<LabPage />, options);

/** Opens a lesson at a step, which counts from 0. `lesson` is the name of a built-in one, or JSON source. */
export async function mountLesson(lesson: string, step: number, options?: MountOptions): Promise<void> {
  await mountLaboratory(options);
  await startLesson(LESSON_SOURCES.get(lesson) ?? lesson, { step });
}
