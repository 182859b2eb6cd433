// How a teacher adapts a problem. Assignments, lesson files and addresses have the same options.
import { z } from 'zod';

export const MAX_WORDING_CHARACTERS = 1000;

export const problemOptionsSchema = z.object({
  /** The topics to ask. Default: all of the kind's topics that are not optional. */
  parts: z.array(z.string().max(60)).max(10).optional(),
  /** Plain text that precedes the question. */
  wording: z.string().max(MAX_WORDING_CHARACTERS).optional(),
  /** Accepts a key's replicas in any order. */
  anyOrder: z.boolean().optional(),
});

export type ProblemOptions = z.output<typeof problemOptionsSchema>;
