// Calls a named function in the user's code, passing JSON arguments. Its error messages are recorded in the trace.

import { getOrInsert } from '../base/collections';
import { messageFields, type Reason, reasonFor } from '../base/reasons';
import type { Json } from '../protocol/value';
import { callError } from './call-error';
import { DETERMINISM_PRELUDE } from './guest-scripts';
import type { Sandbox } from './sandbox';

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
  /** The first lines printed with console.log. Lost if the function throws. */
  readonly logs: readonly string[];
}

const MAX_JSON_LENGTH = 20_000;
const MAX_CACHED_CALLS = 2000;
const MAX_CACHED_SOURCES = 20;

/** Sandbox code that returns one line of JSON for the result, and one for each log entry. */
const CALL_SCRIPT = `(() => {
  const { parse, stringify } = JSON;
  let logs = '';
  let left = 20;
  const show = (part) => typeof part !== 'object' ? String(part) : stringify(part instanceof Set || part instanceof Map ? [...part] : part);
  const log = (...parts) => { if (left-- > 0) logs += '\\n' + stringify('' + parts.map(show).join(' ').slice(0, 300)); };
  globalThis.console = { log, info: log, debug: log, warn: log, error: log };
  const onlyJson = (_, part) => {
    const type = [Set, Map, Promise, Function].find((type) => part instanceof type);
    const found = type ? 'a ' + type.name : typeof part === 'number' && !isFinite(part) ? String(part) : '';
    if (found) throw new TypeError('the result contains ' + found + '. Return plain arrays, objects, strings and finite numbers');
    return part;
  };
  return (declared, given) => typeof declared !== 'function' ? 'missing' : stringify(declared(...parse(given)), onlyJson) + logs;
})()`;

/** Results by script and arguments. Caching is safe, because every call starts from a fresh runtime. */
const caches = new Map<string, Map<string, CallResult>>();

/** Returns a function that calls `name`, as declared in `source`, in the sandbox. REQUIRES: `name` is an identifier. */
export function compileNamedFunction(
  run: Sandbox,
  name: string,
  source: string,
): (args: readonly unknown[]) => CallResult {
  const own = `${source.replace(/^export +(default +)?/gm, '')}\n;typeof ${name} === 'function' && ${name}`;
  const cache = caches.get(own) ?? new Map<string, CallResult>();
  caches.delete(own);
  caches.set(own, cache);
  for (const oldest of [...caches.keys()].slice(0, -MAX_CACHED_SOURCES)) caches.delete(oldest);

  const call = (given: string): CallResult => {
    const ran = run({ before: DETERMINISM_PRELUDE, own, after: CALL_SCRIPT, given });
    if (!ran.ok) {
      const isOverLimit = ran.thrown.name === 'InternalError';
      return { error: { ...callError(ran.thrown, source, 'code'), ...(isOverLimit && { isOverLimit }) }, logs: [] };
    }
    if (ran.text === 'missing') return failedCall(reasonFor('code-missing', name));
    if (ran.text.length > MAX_JSON_LENGTH) return failedCall(reasonFor('code-long-result', MAX_JSON_LENGTH));
    const [output = '', ...lines] = ran.text.split('\n');
    const logs = lines.map((line) => String(JSON.parse(line)));
    return output === 'undefined' ? { logs } : { output: JSON.parse(output) as Json, logs };
  };
  return (args) => {
    const given = JSON.stringify(args);
    if (given.length > MAX_JSON_LENGTH) return failedCall(reasonFor('code-long-arguments', MAX_JSON_LENGTH));
    if (cache.size >= MAX_CACHED_CALLS) cache.clear();
    return getOrInsert(cache, given, () => call(given));
  };
}

const failedCall = (reason: Reason): CallResult => ({ error: messageFields(reason), logs: [] });
