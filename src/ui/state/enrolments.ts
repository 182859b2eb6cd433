// The assignments that were opened in this browser, with the student's name and id.

import { z } from 'zod';
import { currentLessonName } from '../../course/content/lessons/former-names';
import { readStored, writeStored } from '../browser/local-storage';

const STORAGE_KEY = 'ringside.assignments';
const MAX_ENROLMENTS = 50;

const enrolmentSchema = z.object({
  id: z.string(),
  title: z.string(),
  link: z.string(),
  lessons: z.array(z.string().transform(currentLessonName)),
  student: z.object({ name: z.string(), id: z.string() }),
  /** A hash of each item's work in the submission file that was last saved or restored. */
  savedHashes: z.array(z.string()).default([]),
});

type Enrolment = z.output<typeof enrolmentSchema>;

/** Holds the enrolments if storage is blocked. */
let inMemory: readonly Enrolment[] = [];

/** Returns the enrolments, most recently opened first. */
export const readEnrolments = (): readonly Enrolment[] => readStored(STORAGE_KEY, z.array(enrolmentSchema)) ?? inMemory;

export const findEnrolment = (id: string): Enrolment | undefined => readEnrolments().find((each) => each.id === id);

export function saveEnrolment(enrolment: Enrolment): void {
  inMemory = [enrolment, ...readEnrolments().filter(({ id }) => id !== enrolment.id)].slice(0, MAX_ENROLMENTS);
  writeStored(STORAGE_KEY, inMemory);
}
