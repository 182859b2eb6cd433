// Calls a named function in the user's code, passing JSON arguments. Its error messages are recorded in the trace.

import { getOrInsert, setNewest } from '#base/collections.ts';
import { messageFields, type Reason, reasonFor } from '#base/reasons.ts';
import type { Json } from '#store/protocol/value.ts';
import { sandboxErrorReason } from '../call-error';
import { type CodeFailure, type LoadedModules, loadModules } from '../modules/load-modules';
import type { Codec } from '../modules/module-scripts';
import type { Sandbox } from '../sandbox';

export interface CallError {
  readonly message: string;
  /** The structured reason behind `message`. Needed only if the error can reach a trace. */
  readonly reasonData?: Reason;
  /** The line in the source, counted from 1. */
  readonly line?: number | undefined;
  /** Set if the call exceeded the step, stack or memory limit. Repeating such a call is expensive. */
  readonly isOverLimit?: true;
}

export interface CallResult {
  /** The returned value; undefined if the function failed or returned undefined. */
  readonly output?: Json;
  readonly error?: CallError;
  /** The first lines printed with console.log. */
  readonly logs: readonly string[];
}

const MAX_JSON_LENGTH = 20_000;
const MAX_CACHED_CALLS = 2000;
const MAX_CACHED_SOURCES = 20;

/** The result is its JSON text, which is empty for undefined. */
const CODEC: Codec = {
  decode: '(args) => args',
  encode: `((stringify) => (value) => {
    const text = stringify(value, (_, part) => {
      const type = [Set, Map, Promise, Function].find((type) => part instanceof type);
      const found = type ? 'a ' + type.name : typeof part === 'number' && !isFinite(part) ? String(part) : '';
      if (found) throw new TypeError('the result contains ' + found + '. Return plain arrays, objects, strings and finite numbers');
      return part;
    });
    return text ?? '';
  })(JSON.stringify)`,
};

type NamedFunction = (args: readonly unknown[]) => CallResult;

const failedCall = (reason: Reason): CallResult => ({ error: messageFields(reason), logs: [] });

function toCallError({ thrown, error, line, missingImport }: CodeFailure): CallError {
  if (thrown === undefined || missingImport !== undefined) return messageFields(reasonFor('error', error));

  const isOverLimit = thrown.name === 'InternalError';
  return { ...messageFields(sandboxErrorReason(thrown, 'code')), line, ...(isOverLimit && { isOverLimit }) };
}

function callByName(run: Sandbox, modules: LoadedModules, name: string, args: readonly unknown[]): CallResult {
  const evaluated = modules.evaluateWith(run, CODEC, name, args);
  const { logs = [] } = evaluated;
  if ('error' in evaluated) return { error: toCallError(evaluated), logs };

  const text = String(evaluated.value);
  if (text.length > MAX_JSON_LENGTH) return failedCall(reasonFor('code-long-result', MAX_JSON_LENGTH));
  return text === '' ? { logs } : { output: JSON.parse(text) as Json, logs };
}

function loadNamedFunction(run: Sandbox, name: string, source: string): NamedFunction {
  const modules = loadModules(run, source, { isSloppy: true });
  if ('error' in modules) return () => ({ error: toCallError(modules), logs: [] });

  // A student should see a mistake in a top-level statement, even if the function does not depend on it.
  const failure = modules.skipped.find(({ missingImport }) => missingImport === undefined);
  if (failure !== undefined) return () => ({ error: toCallError(failure), logs: [] });
  if (!modules.functions.some(({ aliases }) => aliases.includes(name)))
    return () => failedCall(reasonFor('code-missing', name));

  // Caching is safe, because every call starts from a fresh runtime.
  const results = new Map<string, CallResult>();
  return (args) => {
    const given = JSON.stringify(args);
    if (given.length > MAX_JSON_LENGTH) return failedCall(reasonFor('code-long-arguments', MAX_JSON_LENGTH));
    if (results.size >= MAX_CACHED_CALLS) results.clear();
    return getOrInsert(results, given, () => callByName(run, modules, name, args));
  };
}

/** The functions that were used last, oldest first. */
const loaded = new Map<string, NamedFunction>();

/** Returns a function that calls `name`, as declared in `source`, in the sandbox. REQUIRES: `name` is an identifier. */
export function compileNamedFunction(run: Sandbox, name: string, source: string): NamedFunction {
  const key = `${name} ${source}`;
  const named = loaded.get(key) ?? loadNamedFunction(run, name, source);

  setNewest(loaded, key, named, MAX_CACHED_SOURCES);
  return named;
}
