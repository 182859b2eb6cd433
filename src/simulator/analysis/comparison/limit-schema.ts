// A limit on one figure of a run. Design tasks and the briefs of lessons both consist of limits.
import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';

const limitSchema = exactObject('field', {
  figure: z.string().max(60),
  /** The highest value that passes. */
  max: z.number().min(0),
  /** Whether `max` is a percentage, such as that of all reads, rather than a count. */
  percent: z.boolean().optional(),
  /** The clients of each of these datacenters must meet the limit on their own. Default: all clients together. */
  regions: z.array(z.string().max(32)).min(1).max(20).optional(),
});

export const limitsSchema = z.array(limitSchema).min(1, 'must have a limit').max(20);
export type Limit = z.output<typeof limitSchema>;
