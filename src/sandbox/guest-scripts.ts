// Helper scripts that run inside the sandbox with the user's code. They are strings, because only QuickJS runs them.

/**
 * Disables the current time and Math.random, so that every node computes the same merge. Dates can still be parsed and
 * compared; a time without a zone is UTC.
 */
export const DETERMINISM_PRELUDE = `{
  const refuse = (what) => () => {
    throw Object.assign(new Error(what), { name: 'Refused' });
  };
  Math.random = refuse('Math.random');
  const Real = Date;
  const own = Real.prototype;
  for (const name of Object.getOwnPropertyNames(own)) {
    const [, verb, part] = /^(get|set)UTC(.*)$/.exec(name) ?? [];
    if (verb !== undefined) own[verb + part] = own[name];
  }
  own.getTimezoneOffset = () => 0;
  own.toString = own.toLocaleString = own.toUTCString;
  const hasZone = (text) => /(Z|UTC|GMT|[+-]\\d\\d:?\\d\\d)\\s*$/i.test(text) || /^\\d{4}(-\\d\\d){0,2}$/.test(text);
  const parse = (text) => Real.parse(hasZone(text) ? text : text + (/T\\d/.test(text) ? 'Z' : ' UTC'));
  const now = refuse('The clock');
  globalThis.Date = class Date extends Real {
    constructor(...given) {
      if (given.length === 0) now();
      super(given.length > 1 ? Real.UTC(...given) : typeof given[0] === 'string' ? parse(given[0]) : given[0]);
    }
    static now = now;
    static parse = (text) => parse(String(text));
  };
}`;

/** Calls the merge function and checks its result for values that JSON would silently drop or change. */
export const CALL_SCRIPT = `(() => {
  const { parse, stringify } = JSON;
  const article = (word) => (/^[aeiou]/i.test(word) ? 'an ' : 'a ') + word;
  const flawOf = (part, path, above) => {
    if (part === null || typeof part === 'boolean') return undefined;
    if (typeof part === 'string') return /[\\ud800-\\udfff]/u.test(part) ? { path, is: 'half of a character' } : undefined;
    if (typeof part === 'number') return Number.isFinite(part) ? undefined : { path, is: String(part) };
    if (part === undefined) return { path, is: 'nothing' };
    if (typeof part !== 'object') return { path, is: article(typeof part) };
    if (above.includes(part)) return { path, is: 'something that contains itself' };
    if (above.length >= 200) return { path, is: 'something nested more than 200 deep' };
    const kind = Object.getPrototypeOf(part)?.constructor?.name;
    const inside = [...above, part];
    if (Array.isArray(part)) {
      for (let i = 0; i < part.length; i++) {
        const flaw = flawOf(part[i], path + '[' + i + ']', inside);
        if (flaw !== undefined) return flaw;
      }
      return undefined;
    }
    if (kind !== undefined && kind !== 'Object') return { path, is: article(kind) };
    for (const field of Object.keys(part)) {
      const flaw = part[field] === undefined ? undefined : flawOf(part[field], path === '' ? field : path + '.' + field, inside);
      if (flaw !== undefined) return flaw;
    }
    return undefined;
  };
  const encode = (value, isDeletion) => {
    const flaw = value === undefined && isDeletion ? undefined : flawOf(value, '', []);
    // No prototypes: the function may have defined Object.prototype.toJSON.
    if (flaw === undefined) return stringify({ __proto__: null, value });
    return stringify({ __proto__: null, flaw: { __proto__: null, path: '' + flaw.path, is: '' + flaw.is } });
  };
  return (merge, given) => {
    if (typeof merge !== 'function') return '{"isFunction":false}';
    const [[base], boxes] = parse(given);
    const isDeletion = boxes.some((box) => box.length === 0);
    const value = merge(base, boxes.map(([sibling]) => sibling));
    return value instanceof Promise ? value.then((result) => encode(result, isDeletion)) : encode(value, isDeletion);
  };
})()`;

/** Checks that the user's code evaluates to a function, without calling it. */
export const TYPE_CHECK_SCRIPT = `(merge) => '{"isFunction":' + (typeof merge === 'function') + '}'`;

/** Defines `structuredClone` and a `console` that collects its first lines in `$logs`. */
export const GLOBALS_PRELUDE = `{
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

/** Sandbox code that adapts each signature to `(base, siblings)`. Other signatures use SPREAD_ADAPTER. */
export const SIGNATURE_ADAPTERS: Readonly<Record<string, string | undefined>> = {
  '(base, siblings)': undefined,
  '(siblings)': '(merge) => (base, siblings) => merge(siblings)',
  '(a, b)': '(merge) => (base, [a, b]) => merge(a, b)',
  '(base, ours, theirs)': '(merge) => (base, [a, b]) => merge(base, a, b)',
};

/** A placeholder for undefined in the JSON arguments of SPREAD_ADAPTER. */
export const UNDEFINED_MARK = '\0undefined';

/**
 * Adapts a function of any signature by spreading a JSON argument list. The adapter returns `json`, the whole return
 * value as text, and `result`, the merged value that CALL_SCRIPT checks.
 */
export const SPREAD_ADAPTER = `(merge) => (text, [wrapper]) => {
  const revive = (part) => {
    if (part === ${JSON.stringify(UNDEFINED_MARK)}) return undefined;
    if (typeof part === 'object' && part !== null) for (const key of Object.keys(part)) part[key] = revive(part[key]);
    return part;
  };
  const box = (whole) => ({ json: JSON.stringify(whole), result: wrapper === undefined ? whole : whole?.[wrapper] });
  const result = merge(...revive(JSON.parse(text)));
  return result instanceof Promise ? result.then(box) : box(result);
}`;

/** An adapter that returns the name of the user's function instead of calling it. */
export const NAME_ADAPTER = '(merge) => () => merge.name';

/** Wraps a script so that it accepts an RxDB conflict handler (an object with a `resolve` method) as the function. */
export const withRxdbHandlerSupport = (script: string): string =>
  `((call) => (own, given) => call(own?.resolve?.bind?.(own) ?? own, given))(${script})`;

/** Like CALL_SCRIPT, but wraps the function in `adapter` first. */
export const adaptedCallScript = (adapter: string): string =>
  `((call, adapt) => (own, given) => call(typeof own === 'function' ? adapt(own) : own, given))(${CALL_SCRIPT}, ${adapter})`;

/** Wraps an adapter so that the call returns the console output instead of its result or error. */
export const consoleAdapter = (adapter = '(merge) => merge'): string =>
  `(merge) => async (base, siblings) => { try { await (${adapter})(merge)(base, siblings); } finally { return $logs; } }`;
