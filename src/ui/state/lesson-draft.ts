// The stored draft lesson. The editor validates the lesson itself, so that a student's page need not load that code.
import { z } from 'zod';
import { textDigest } from '../../base/sha256';
import { isEqual, WorkDocument } from './work-document';

const draftSchema = z.looseObject({ origin: z.string().optional(), isEdited: z.boolean() });

export const storedLessonDraft = new WorkDocument<z.output<typeof draftSchema>>({
  name: 'lesson-draft',
  schema: draftSchema,
  empty: { isEdited: false },
  merge: (stored, changed, base) => (!stored.isEdited || isEqual(stored.lesson, base.lesson) ? changed : undefined),
});

/** Whether this browser's draft was previewed as, or opened from, the lesson file `text`. */
export function isDraftOfThisBrowser(text: string): boolean {
  const { origin } = storedLessonDraft.value;
  return origin !== undefined && origin === textDigest(text);
}
