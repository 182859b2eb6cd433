// The merge function that the user last wrote for a key of the cluster, with its call and its imports.

import { useEffect } from 'react';
import { z } from 'zod';
import type { MergeCode } from '#laboratory/context/products.ts';
import { WorkDocument } from '#laboratory/state/work-document.ts';

const draftSchema = z.object({
  /** Undefined until the user writes one. */
  text: z.string().optional().catch(undefined),
  options: z
    .object({ mergeCall: z.string().optional(), mergeImports: z.record(z.string(), z.string()).optional() })
    .catch({}),
});

export const storedMergeFunction = new WorkDocument<z.output<typeof draftSchema>>({
  name: 'merge-function',
  schema: draftSchema,
  empty: { options: {} },
  merge: (_, changed) => changed, // the debugger keeps the other tab's function among its earlier work
  isOwnWork: () => false, // it copies the debugger's form, which knows whether the user has edited it
  fromLegacy: ([text, options]) => ({ text, options }),
});

export const useMergeFunctionDraft = storedMergeFunction.useValue;

/** Loads the draft, and returns it in the form of a cluster's settings. */
export function useDraftedMergeCode(): MergeCode {
  const { text, options } = useMergeFunctionDraft();
  useEffect(() => void storedMergeFunction.load(), []);
  return { mergeFunction: text, ...options };
}
