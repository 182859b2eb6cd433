// Whether this tab is the teacher's tab in a live class. Only such a tab loads the live-class modules.
import { z } from 'zod';
import { create } from 'zustand';
import { readStored, writeStored } from '#laboratory/browser/local-storage.ts';

const STORAGE_KEY = 'ringside.teaching';
const schema = z.object({ isTeaching: z.boolean(), hidesStudentText: z.boolean() });

export type Teaching = z.infer<typeof schema>;

/** Stored per tab, so that a reloaded tab rejoins the class and keeps the students' text hidden meanwhile. */
export const useTeaching = create<Teaching>()(
  () => readStored(STORAGE_KEY, schema, 'sessionStorage') ?? { isTeaching: false, hidesStudentText: false },
);

useTeaching.subscribe((teaching) => writeStored(STORAGE_KEY, teaching, 'sessionStorage'));
