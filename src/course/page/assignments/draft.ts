// The teacher's draft assignment. It is stored, because the teacher leaves the builder to record a run.
import { z } from 'zod';
import { toast } from '#laboratory/browser/toast.ts';
import { type DocumentKind, isEqual, randomId, WorkDocument } from '#laboratory/state/work-document.ts';
import {
  type Assignment,
  assignmentSchema,
  emptyAssignment,
  type Item,
  itemSchema,
} from '../../assignments/assignment';

const draftSchema = assignmentSchema.extend({ title: z.string(), items: z.array(itemSchema) });

/** Merges edits of different fields. Edits of one field, or of two different drafts, conflict. */
function mergeDrafts(stored: Assignment, changed: Assignment, base: Assignment): Assignment | undefined {
  if (isEqual(stored, base)) return changed;
  if (stored.id !== changed.id) return undefined;

  const edited = draftSchema.keyof().options.filter((field) => !isEqual(changed[field], base[field]));
  if (edited.some((field) => !isEqual(stored[field], base[field]))) return undefined;
  return { ...stored, ...Object.fromEntries(edited.map((field) => [field, changed[field]])) };
}

export const DRAFT_KIND: DocumentKind<Assignment> = {
  name: 'assignment-draft',
  schema: draftSchema,
  empty: emptyAssignment(randomId()),
  merge: mergeDrafts,
};

export const storedDraft = new WorkDocument(DRAFT_KIND);
storedDraft.offerDisplaced('draft assignment');

export const useDraft = storedDraft.useValue;

export const changeDraft = (change: Partial<Assignment>): void => storedDraft.set({ ...storedDraft.value, ...change });

/** Replaces the draft and shows a toast with Undo, because the old draft may have exercises that were never saved. */
export function replaceDraft(next: Assignment): void {
  const before = useDraft.getState();
  changeDraft(next);
  if (before.items.length > 0)
    toast('Your previous draft was replaced.', {
      duration: 15_000,
      action: { label: 'Undo', onClick: () => changeDraft(before) },
    });
}

export const addItem = (item: Item): void => changeDraft({ items: [...useDraft.getState().items, item] });
