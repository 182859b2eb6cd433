// The teacher's draft assignment. It is kept in localStorage, because the teacher leaves the builder to record a run.
import { z } from 'zod';
import { create } from 'zustand';
import { hexOf } from '../../../../base/bytes';
import {
  type Assignment,
  assignmentSchema,
  emptyAssignment,
  type Item,
  itemSchema,
} from '../../../../course/assignments/assignment';
import { readStored, writeStored } from '../../../browser/local-storage';
import { toast } from '../../../browser/toast';

const STORAGE_KEY = 'ringside.assignment-draft';
const draftSchema = assignmentSchema.extend({ title: z.string(), items: z.array(itemSchema) });

export const randomId = (): string => hexOf(crypto.getRandomValues(new Uint8Array(6)));

export const useDraft = create<Assignment>()(() => readStored(STORAGE_KEY, draftSchema) ?? emptyAssignment(randomId()));

export function changeDraft(change: Partial<Assignment>): void {
  useDraft.setState(change);
  // Store only a valid draft: one invalid number would make the whole stored draft unreadable.
  if (draftSchema.safeParse(useDraft.getState()).success) writeStored(STORAGE_KEY, useDraft.getState());
}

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
