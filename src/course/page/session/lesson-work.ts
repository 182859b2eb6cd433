// The learner's work on the steps of the latest lesson. It is stored per tab, so that it survives a reload.

import { z } from 'zod';
import { readStored } from '#laboratory/browser/local-storage.ts';
import { MAX_MOVES, moveSchema } from '../../lessons/task-schema';
import { type ActiveLesson, attemptsId, attemptsKey } from './active-lesson';

const attemptSchema = z.object({
  moves: z.array(moveSchema).max(MAX_MOVES).readonly(),
  wasMet: z.boolean(),
  metWith: z.array(moveSchema).max(MAX_MOVES).readonly().optional(),
  wasShown: z.boolean(),
  sheet: z.object({ round: z.int().min(0), typed: z.array(z.string()).readonly(), isChecked: z.boolean() }).optional(),
});
const storedSchema = z.object({ lesson: z.string(), attempts: z.array(z.tuple([z.int().min(0), attemptSchema])) });

export function readAttempts(lesson: Pick<ActiveLesson, 'hash' | 'text'>): ActiveLesson['attempts'] {
  const stored = readStored(attemptsKey(lesson), storedSchema, 'sessionStorage');
  return new Map(stored?.lesson === attemptsId(lesson) ? stored.attempts : []);
}
