// Converts a merge function passed through the API to source text, which is saved with the run.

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
