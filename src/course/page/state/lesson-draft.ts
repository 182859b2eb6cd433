// The stored draft lesson. The code that validates it is loaded only if there is one, so a student's page never needs it.
import { z } from 'zod';
import { create } from 'zustand';
import { textDigest } from '#base/sha256.ts';
import { isEqual, WorkDocument } from '#laboratory/state/work-document.ts';

const draftSchema = z.looseObject({ origin: z.string().optional(), isEdited: z.boolean() });

export const storedLessonDraft = new WorkDocument<z.output<typeof draftSchema>>({
  name: 'lesson-draft',
  schema: draftSchema,
  empty: { isEdited: false },
  isOwnWork: ({ isEdited }) => isEdited,
  async loadReader() {
    const editing = await import('../../lessons/editing/draft');
    return (draft) => (draft.lesson === undefined || editing.draftSchema.safeParse(draft).success ? draft : undefined);
  },
  merge: (stored, changed, base) => (!stored.isEdited || isEqual(stored.lesson, base.lesson) ? changed : undefined),
});

/** The id of the run in which the teacher records more actions: a copy of the draft's cluster. */
export const useRecordingRun = create<string | undefined>()(() => undefined);

/** Whether this browser's draft was previewed as, or opened from, the lesson file `text`. */
export function isDraftOfThisBrowser(text: string): boolean {
  const { origin } = storedLessonDraft.value;
  return origin !== undefined && origin === textDigest(text);
}
