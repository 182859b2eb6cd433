// Keeps the answers to the open problem across a reload and a visit to the cluster.
import { useState } from 'react';
import { z } from 'zod';
import { readStored, writeStored } from '#laboratory/browser/local-storage.ts';

const STORAGE_KEY = 'ringside.problem';
const storedSchema = z.object({
  id: z.string(),
  draft: z.object({ typed: z.array(z.string()).readonly(), isChecked: z.boolean() }),
});

type Draft = z.output<typeof storedSchema>['draft'];

/** `id` identifies the problem and its numbers. */
export function useDraftAnswers(id: string): readonly [Draft, (draft: Draft) => void] {
  const [stored, setStored] = useState(() => readStored(STORAGE_KEY, storedSchema, 'sessionStorage'));
  const setDraft = (draft: Draft): void => {
    setStored({ id, draft });
    writeStored(STORAGE_KEY, { id, draft }, 'sessionStorage');
  };
  return [stored?.id === id ? stored.draft : { typed: [], isChecked: false }, setDraft];
}
