// The script that runs before the user's code. It makes the built-ins deterministic, and makes them agree with V8.
import { DATE_SCRIPT } from './date-script';
import { LOCALE_SCRIPT, SORT_SCRIPT } from './ordering-scripts';

/** The name of the error that using `Intl` throws. */
export const UNSUPPORTED = 'Unsupported';

/** `$approximate` records a built-in whose result may differ from V8's. The code continues with QuickJS's result. */
const CORE_SCRIPT = `
globalThis.window = globalThis.self = globalThis.global = globalThis;
globalThis.process = { env: {} };
globalThis.$approximate = (feature) => void (globalThis.$approximated ??= feature);
globalThis.$refuse = (what, name = 'Refused') => {
  throw Object.assign(new Error(what), { name });
};
globalThis.Intl = new Proxy({}, { get: () => ($approximate('Intl'), $refuse('Intl', '${UNSUPPORTED}')) });
Error.captureStackTrace = () => {};
Math.random = () => $refuse('Math.random');`;

/** Stops the clock at `nowMs` and seeds Math.random (Park-Miller). */
const fixedClockScript = (nowMs: number): string => `{
  globalThis.$nowMs = ${nowMs};
  globalThis.performance = { now: () => 0 };
  let state = 123456789;
  Math.random = () => (state = (state * 48271) % 2147483647) / 2147483647;
}`;

const LAST_MATCH_SCRIPT = `for (const name of ['lastMatch', 'lastParen', 'leftContext', 'rightContext', ...[...'123456789'].map((n) => '$' + n)])
  Object.defineProperty(RegExp, name, { get: () => $approximate('RegExp.' + name) });`;

/** Defines `structuredClone` and a `console` that collects its first lines in `$logs`. */
const CONSOLE_SCRIPT = `{
  const logs = (globalThis.$logs = []);
  const format = (value) => {
    if (typeof value !== 'object' || value instanceof Error) return String(value);
    try {
      return JSON.stringify(value, (_, part) => (part instanceof Set || part instanceof Map ? [...part] : part));
    } catch {
      return '[unprintable]';
    }
  };
  const log = (...values) => void (logs.length < 20 && logs.push(values.map(format).join(' ').slice(0, 300).toWellFormed()));
  globalThis.console = { log, info: log, warn: log, error: log, debug: log, table: log, dir: log };
  for (const name of ['assert', 'group', 'groupCollapsed', 'groupEnd', 'time', 'timeEnd', 'trace']) console[name] = () => {};
  const clone = (value, seen) => {
    if (typeof value === 'function' || typeof value === 'symbol') throw new TypeError('a ' + typeof value + ' cannot be cloned');
    if (typeof value !== 'object' || value === null) return value;
    if (seen.has(value)) return seen.get(value);
    if (value instanceof Date) return new Date(+value);
    if (value instanceof RegExp || ArrayBuffer.isView(value)) return new value.constructor(value);
    const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? [] : {};
    seen.set(value, copy);
    if (value instanceof Map) for (const [key, part] of value) copy.set(clone(key, seen), clone(part, seen));
    else if (value instanceof Set) for (const part of value) copy.add(clone(part, seen));
    else for (const key of Object.keys(value))
      Object.defineProperty(copy, key, { value: clone(value[key], seen), writable: true, enumerable: true, configurable: true });
    return copy;
  };
  globalThis.structuredClone = (value) => clone(value, new Map());
}`;

/** Every isolated call compiles the prelude, so a script is included only if the code mentions what it defines. */
const OPTIONAL_SCRIPTS: readonly (readonly [RegExp, string])[] = [
  [/\bDate\b|structuredClone/, DATE_SCRIPT],
  [/console|structuredClone/, CONSOLE_SCRIPT],
  [/localeCompare|toLocale/, LOCALE_SCRIPT],
  [/\b(sort|toSorted)\b(?!\(\))/, SORT_SCRIPT],
  [/RegExp\.(\$|last|left|right)/, LAST_MATCH_SCRIPT],
];

export const scriptsNeededBy = (code: string): readonly string[] =>
  OPTIONAL_SCRIPTS.flatMap(([mention, script]) => (mention.test(code) ? script : []));

/** `needed` comes from `scriptsNeededBy`. Without `nowMs`, the clock and Math.random fail. */
export function prelude(needed: readonly string[], nowMs: number | undefined): string {
  const scripts = OPTIONAL_SCRIPTS.flatMap(([, script]) => (needed.includes(script) ? script : []));
  // QuickJS's own Date reads the real clock.
  if (!needed.includes(DATE_SCRIPT)) scripts.push('delete globalThis.Date;');
  if (nowMs !== undefined) scripts.push(fixedClockScript(nowMs));
  return [CORE_SCRIPT, ...scripts].join('\n');
}
