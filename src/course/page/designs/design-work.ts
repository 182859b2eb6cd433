// Stores a student's work on a design task in this browser.

import { z } from 'zod';
import { textDigest } from '#base/sha256.ts';
import type { Assigned, DesignItem } from '../../assignments/assignment';
import { formerIdsOf, type ItemWork, withFormerIds } from '../../assignments/item-work';
import { type DesignWork, designWorkSchema, mergeDesignWork, parseDesignWork } from '../../design/design-answer';
import {
  assignedDocument,
  documentName,
  formerIdsSchema,
  type Owned,
  readLegacyAnswer,
  typedKind,
} from '../state/work-store';

export type AssignedDesign = Assigned<DesignItem> & Owned;

const designsSchema = designWorkSchema.extend({ formerIds: formerIdsSchema });

const withReason = ({ attempt, solution }: DesignWork, reason: string | undefined): DesignWork => ({
  attempt: attempt && { ...attempt, reason },
  solution,
});

/** A pass does not outlast a change of the task's rules, but the written reason does. */
export function designDocuments(assigned: AssignedDesign) {
  const { assignment, item, studentId } = assigned;
  const { settings, limits, seeds, scenario } = item.task;
  const place = [assignment.id, item.name];
  const rules = [settings, limits, seeds, scenario];
  const readLegacy = async (): Promise<DesignWork> =>
    parseDesignWork(await readLegacyAnswer(`design=${textDigest(JSON.stringify([...place, studentId, ...rules]))}`));

  return {
    reason: assignedDocument(assigned, {
      ...typedKind(documentName('reason', JSON.stringify(place)), z.string()),
      readLegacy: async () => (await readLegacy()).attempt?.reason,
    }),
    designs: assignedDocument<z.output<typeof designsSchema>>(assigned, {
      name: documentName('design', JSON.stringify([place, rules])),
      schema: designsSchema,
      empty: { formerIds: [] },
      merge: (stored, changed) => ({
        ...mergeDesignWork(stored, changed),
        formerIds: [...new Set([...stored.formerIds, ...changed.formerIds])],
      }),
      readLegacy: () => readLegacy().then((work) => (work.attempt ?? work.solution) && withReason(work, undefined)),
    }),
  };
}

export async function readDesignWork(assigned: AssignedDesign): Promise<ItemWork> {
  const documents = designDocuments(assigned);
  const [designs, reason] = await Promise.all([documents.designs.refresh(), documents.reason.refresh()]);
  return withFormerIds(withReason(designs, reason ?? undefined), designs.formerIds, assigned.studentId);
}

/** Adds work from the task's page or from a submission. A stored solution stays unless another replaces it. */
export async function addDesignWork(assigned: AssignedDesign, given: ItemWork): Promise<void> {
  const { designs, reason } = designDocuments(assigned);
  const work = parseDesignWork(given);
  await designs.add({ ...withReason(work, undefined), formerIds: formerIdsOf(given) });
  await reason.add(work.attempt?.reason || null);
}
