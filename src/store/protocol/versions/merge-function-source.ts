// The user's merge code as it is saved with a run: its source text, its call and the files that it imports.
import { z } from 'zod';

/** Merges siblings that descend from `base` into one value. Undefined represents a deleted or absent value. */
// biome-ignore lint/suspicious/noExplicitAny: the values have the user's types
export type MergeFunction = (base: any, siblings: readonly any[]) => unknown;

/** Matches calls of `__name`, a helper that tsx and esbuild insert to preserve the names of nested functions. */
const KEEPS_NAMES = /\b__name\(/;

/** Matches method shorthand: `merge(base, siblings) { … }`. */
const IS_METHOD = /^(?!function\b|async\b)[\w$]+\s*\(/;

export function functionSource(merge: MergeFunction): string {
  const written = String(merge);
  const text = IS_METHOD.test(written) ? `function ${written}` : written;
  return KEEPS_NAMES.test(text) ? `(() => { const __name = (one) => one; return ${text}\n})()` : text;
}

/** The limits are the same for a cluster, the checker and the debugger. */
export const MERGE_CODE_LIMITS = { sourceLength: 1_000_000, callLength: 5000, imports: 1000 } as const;

const { sourceLength, callLength, imports } = MERGE_CODE_LIMITS;

export const mergeFunctionSchema = z.union(
  [
    z.string().max(sourceLength, `must be at most ${sourceLength} characters`),
    z.custom<MergeFunction>((given) => typeof given === 'function').transform(functionSource),
  ],
  'must be the text of a function, (base, siblings) => …',
);

export const mergeCallSchema = z
  .string('must be text such as "merge(base, local, remote)"')
  .max(callLength, `must be at most ${callLength} characters`);

export const mergeImportsSchema = z
  .record(z.string().min(1), mergeFunctionSchema, 'must map each imported path to its source text')
  .refine((files) => Object.keys(files).length <= imports, `must have at most ${imports} files`);
