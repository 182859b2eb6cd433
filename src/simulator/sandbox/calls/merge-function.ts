// Turns the user's merge code into the `(base, siblings) => value` that a node calls.

import { getOrInsert } from '#base/collections.ts';
import { LabError } from '#base/lab-error.ts';
import { isPromise, type MaybePromise } from '#base/maybe-promise.ts';
import { messageFields, reasonFor } from '#base/reasons.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { CustomMerge, CustomMergeResult, MergeError } from '#store/protocol/versions/custom-merge.ts';
import { fixedTimeFor } from '../fixed-time';
import { SIGNATURES } from '../merge-signature';
import { callFromSignature, parseCall } from '../modules/call-line';
import { findDefaultCall } from '../modules/default-call';
import { type CodeFailure, loadModules } from '../modules/load-modules';
import { type Sandbox, sandbox } from '../sandbox';
import { prepareCall } from './calling-conventions';
import { callWithJson, invalidResultError, toMergeError } from './json-call';

export type MergeCode = Pick<Settings, 'mergeFunction' | 'mergeCall' | 'mergeImports'>;

export interface LoadedMerge {
  /** Says why the call that nodes make without `mergeCall` may be wrong. */
  readonly warning: string | undefined;
  readonly merge: CustomMerge;
}

/** Why the code cannot be called at all. */
export interface LoadError {
  readonly setting: keyof MergeCode;
  readonly error: MergeError;
}

/** With one of these signatures and no `mergeCall`, null and false are values and do not decline the merge. */
const PLAIN_SIGNATURES: readonly string[] = SIGNATURES.slice(0, 4);
const NO_FUNCTION: MergeError = { ...messageFields(reasonFor('merge-not-a-function')), line: undefined };

const sourceError = (failure: CodeFailure | undefined): LoadError => ({
  setting: failure?.file ? 'mergeImports' : 'mergeFunction',
  error: failure === undefined ? NO_FUNCTION : toMergeError(failure),
});

/**
 * Without `mergeCall`, the code runs as it did in the releases that had no such setting, so that saved runs keep their
 * results: in sloppy mode, without a clock, and returning only plain objects.
 */
export function loadMerge(run: Sandbox, code: MergeCode): LoadedMerge | LoadError {
  const { mergeFunction: source = '', mergeCall, mergeImports: imports } = code;
  const hasCall = mergeCall !== undefined;
  const modules = loadModules(run, source, {
    imports,
    isSloppy: !hasCall,
    nowMs: hasCall ? fixedTimeFor([]) : undefined,
  });
  if ('error' in modules) return sourceError(modules);

  const found = hasCall ? undefined : findDefaultCall(run, modules, source);
  const call = mergeCall ?? (found && callFromSignature(found.main.callee, found.signature));
  if (call === undefined) return sourceError(modules.skipped[0]);

  let plan: ReturnType<typeof parseCall>;
  try {
    plan = parseCall(call);
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return { setting: 'mergeCall', error: { message: thrown.message.replace(/\.$/, ''), line: undefined } };
  }
  const isPlain = found !== undefined && PLAIN_SIGNATURES.includes(found.signature);

  const merge: CustomMerge = (base, siblings) => {
    const prepared = prepareCall(plan.signature, base, siblings);
    if (!('args' in prepared)) return { ok: true, value: prepared.value };

    const called = callWithJson(run, modules, source, {
      ...plan,
      ...prepared,
      rootPath: isPlain ? '' : 'result',
      allowsInstances: hasCall || plan.withDates,
      nowMs: hasCall ? fixedTimeFor([base, siblings]) : undefined,
    });
    if (!called.ok || (isPlain && called.value !== undefined)) return called;

    const { value, isDeclined } = prepared.read(called.value);
    return isDeclined ? { ok: false, error: invalidResultError(source) } : { ok: true, value };
  };
  return { warning: found?.warning, merge };
}

/** Results are cached because a cluster merges the same siblings repeatedly. */
const MAX_CACHED_RESULTS = 1000;
const MAX_CACHED_FUNCTIONS = 20;

const compiled = new Map<string, CustomMerge>();

function toCustomMerge(loaded: LoadedMerge | LoadError): CustomMerge {
  if ('error' in loaded) return () => ({ ok: false, error: loaded.error });

  const results = new Map<string, CustomMergeResult>();
  return (base, siblings) => {
    if (results.size >= MAX_CACHED_RESULTS) results.clear();
    // JSON omits an undefined property, but would write an undefined item as null.
    const key = JSON.stringify([base, ...siblings].map((value) => ({ value })));
    return getOrInsert(results, key, () => loaded.merge(base, siblings));
  };
}

/** Returns a promise only if the sandbox must be loaded. Invalid code yields a function that always returns an error. */
export function compileCustomMerge(code: MergeCode): MaybePromise<CustomMerge> {
  const run = sandbox();
  if (isPromise(run)) return run.then(() => compileCustomMerge(code));

  const key = JSON.stringify([code.mergeFunction, code.mergeCall, code.mergeImports]);
  if (compiled.size >= MAX_CACHED_FUNCTIONS && !compiled.has(key)) compiled.clear();
  return getOrInsert(compiled, key, () => toCustomMerge(loadMerge(run, code)));
}
