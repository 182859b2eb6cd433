// The assignments that were opened in this browser, with the student's name and id.

import { z } from 'zod';
import { currentLessonName } from '../../course/content/lessons/former-names';
import { isEqual, WorkDocument } from './work-document';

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

const withNewest = (all: readonly Enrolment[], newest: readonly Enrolment[]): readonly Enrolment[] =>
  [...newest, ...all.filter(({ id }) => !newest.some((each) => each.id === id))].slice(0, MAX_ENROLMENTS);

export const storedEnrolments = new WorkDocument<readonly Enrolment[]>({
  name: 'enrolments',
  schema: z.array(enrolmentSchema),
  empty: [],
  merge(stored, changed, base) {
    const isEdited = (enrolment: Enrolment): boolean => !base.some((before) => isEqual(before, enrolment));
    return withNewest(stored, isEqual(stored, base) ? changed : changed.filter(isEdited));
  },
});

/** Returns the enrolments, most recently opened first. */
export const readEnrolments = (): readonly Enrolment[] => storedEnrolments.value;

export const findEnrolment = (id: string): Enrolment | undefined => readEnrolments().find((each) => each.id === id);

export const saveEnrolment = (enrolment: Enrolment): void =>
  storedEnrolments.set(withNewest(readEnrolments(), [enrolment]));
