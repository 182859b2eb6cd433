// Stores a student's work on a design task in this browser.

import { textDigest } from '../../../../base/sha256';
import { tryParseJson } from '../../../../base/text/json-text';
import type { Assigned, DesignItem } from '../../../../course/assignments/assignment';
import { type DesignWork, mergeDesignWork, parseDesignWork } from '../../../../course/design/design-answer';
import { readAttempt, writeAttempt } from '../../../state/work-store';

export type AssignedDesign = Assigned<DesignItem>;

/** Includes the task's rules, so that a pass does not outlast a change of its limits. */
function keyOf({ assignment, item, studentId }: AssignedDesign): string {
  const { settings, limits, seeds, scenario } = item.task;
  const identity = JSON.stringify([assignment.id, item.name, studentId, settings, limits, seeds, scenario]);
  return `design=${textDigest(identity)}`;
}

export const readDesignWork = async (assigned: AssignedDesign): Promise<DesignWork> =>
  parseDesignWork(tryParseJson((await readAttempt(keyOf(assigned)))?.exercise ?? '{}'));

/** Adds work from the task's page or from a submission. A stored solution stays unless another replaces it. */
export async function addDesignWork(assigned: AssignedDesign, given: unknown): Promise<void> {
  const exercise = JSON.stringify(mergeDesignWork(await readDesignWork(assigned), parseDesignWork(given)));
  await writeAttempt(keyOf(assigned), { exercise, hints: 0, savedAtMs: Date.now() });
}
