// A student's work on a design task, as stored and handed in. Only `choices` is graded; the rest is self-reported.
import { z } from 'zod';
import { isSame } from '#simulator/analysis/comparison/designs.ts';
import { choicesSchema } from './design-task';

export const MAX_REASON_CHARACTERS = 1000;
/** Later tries are graded, but not listed. */
const MAX_TRIES = 500;

const trySchema = z.object({
  choices: choicesSchema,
  isPassed: z.boolean(),
  limits: z.array(z.object({ isMet: z.boolean(), text: z.string() })).readonly(),
});

const attemptSchema = z.object({
  choices: choicesSchema,
  /** Each different design that the student has run, in order. */
  tries: z.array(trySchema).max(MAX_TRIES).optional().catch(undefined),
  /** The page allows no longer one. An edited file's is cut off, and the grader says so. */
  reason: z
    .string()
    .transform((text) => text.slice(0, MAX_REASON_CHARACTERS + 1))
    .optional()
    .catch(undefined),
});

/** The design that ran last, and the last one that passed. A damaged one counts as none. */
export const designWorkSchema = z.object({
  attempt: attemptSchema.optional().catch(undefined),
  solution: z.object({ choices: choicesSchema }).optional().catch(undefined),
});

export type DesignTry = z.output<typeof trySchema>;
export type DesignWork = z.output<typeof designWorkSchema>;

export const parseDesignWork = (given: unknown): DesignWork => designWorkSchema.safeParse(given).data ?? {};

/** The later work's designs and reason replace the earlier ones, and its new tries are appended. */
export function mergeDesignWork(earlier: DesignWork, { attempt, solution = earlier.solution }: DesignWork): DesignWork {
  if (attempt === undefined) return { ...earlier, solution };

  const known = earlier.attempt?.tries ?? [];
  const added = attempt.tries?.filter((one) => !known.some(({ choices }) => isSame(choices, one.choices))) ?? [];
  const tries = [...known, ...added].slice(0, MAX_TRIES);
  return { attempt: { choices: attempt.choices, tries, reason: attempt.reason ?? earlier.attempt?.reason }, solution };
}
