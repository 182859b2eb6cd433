// Stores a student's work on a design task: the design that they ran last, and the last one that passed.
import { z } from 'zod';
import { hexOf, utf8 } from '../../../../base/bytes';
import { sha256Of } from '../../../../base/sha256';
import { tryParseJson } from '../../../../base/text/json-text';
import type { Assigned, DesignItem } from '../../../../course/assignments/assignment';
import { choicesSchema } from '../../../../course/design/design-task';
import { readAttempt, writeAttempt } from '../../../state/work-store';

export type AssignedDesign = Assigned<DesignItem>;

const answerSchema = z.object({ choices: choicesSchema }).optional().catch(undefined);
const workSchema = z.object({ attempt: answerSchema, solution: answerSchema });

export type DesignWork = z.output<typeof workSchema>;

const parseWork = (given: unknown): DesignWork => workSchema.safeParse(given).data ?? {};

/** Includes the task's rules, so that a pass does not outlast a change of its limits. */
function keyOf({ assignment, item, studentId }: AssignedDesign): string {
  const { settings, limits, seeds, scenario } = item.task;
  const identity = JSON.stringify([assignment.id, item.name, studentId, settings, limits, seeds, scenario]);
  return `design=${hexOf(sha256Of(utf8(identity)))}`;
}

export const readDesignWork = async (assigned: AssignedDesign): Promise<DesignWork> =>
  parseWork(tryParseJson((await readAttempt(keyOf(assigned)))?.exercise ?? '{}'));

/** Adds work from the task's page or from a submission. A stored solution stays unless another replaces it. */
export async function addDesignWork(assigned: AssignedDesign, given: unknown): Promise<void> {
  const stored = await readDesignWork(assigned);
  const { attempt = stored.attempt, solution = stored.solution } = parseWork(given);
  const exercise = JSON.stringify({ attempt, solution });
  await writeAttempt(keyOf(assigned), { exercise, hints: 0, savedAtMs: Date.now() });
}
