// Calls user code with JSON arguments, and rejects a result that JSON would silently drop or change. Saved traces
// depend on the reasons of its errors.
import { messageFields, reasonFor } from '#base/reasons.ts';
import { dateMs, isDateTime } from '#base/text/date-text.ts';
import type { CustomMergeResult, MergeError } from '#store/protocol/versions/custom-merge.ts';
import { MAX_MESSAGE_LENGTH, sandboxErrorReason } from '../call-error';
import type { CodeFailure, LoadedModules } from '../modules/load-modules';
import type { Codec } from '../modules/module-scripts';
import type { Sandbox } from '../sandbox';

/** A placeholder for undefined in the JSON text of the arguments. */
const UNDEFINED_MARK = '\0undefined';

const JSON_CODEC: Codec = {
  decode: `((parse) => ({ args, needsReviving, Date: dates }) => {
    const times = new Map(dates);
    const revive = (part) => {
      if (part === ${JSON.stringify(UNDEFINED_MARK)}) return undefined;
      if (times.has(part)) return new Date(times.get(part));
      if (typeof part === 'object' && part !== null) for (const key of Object.keys(part)) part[key] = revive(part[key]);
      return part;
    };
    return needsReviving ? revive(parse(args)) : parse(args);
  })(JSON.parse)`,
  encode: `((stringify, tagOf) => (whole, { wrapper, rootPath, allowsInstances, Date: dates }) => {
    const article = (word) => (/^[aeiou]/i.test(word) ? 'an ' : 'a ') + word;
    const flawOf = (part, path, above) => {
      if (part === null || typeof part === 'boolean') return undefined;
      if (typeof part === 'string') return /[\\ud800-\\udfff]/u.test(part) ? [path, 'half of a character'] : undefined;
      if (typeof part === 'number') return Number.isFinite(part) ? undefined : [path, String(part)];
      if (part === undefined) return [path, 'nothing'];
      if (typeof part !== 'object') return [path, article(typeof part)];
      if (above.includes(part)) return [path, 'something that contains itself'];
      if (above.length >= 200) return [path, 'something nested more than 200 deep'];

      const inside = [...above, part];
      if (Array.isArray(part)) {
        for (let i = 0; i < part.length; i++) {
          const flaw = flawOf(part[i], path + '[' + i + ']', inside);
          if (flaw !== undefined) return flaw;
        }
        return undefined;
      }
      const kind = Object.getPrototypeOf(part)?.constructor?.name ?? 'Object';
      if (allowsInstances && typeof part.toJSON === 'function') return flawOf(part.toJSON(), path, inside);
      if (kind !== 'Object' && !(allowsInstances && tagOf.call(part) === '[object Object]')) return [path, article(kind)];
      for (const field of Object.keys(part)) {
        const isSkipped = part[field] === undefined || (kind !== 'Object' && typeof part[field] === 'function');
        const flaw = isSkipped ? undefined : flawOf(part[field], path === '' ? field : path + '.' + field, inside);
        if (flaw !== undefined) return flaw;
      }
      return undefined;
    };

    const value = wrapper === undefined ? whole : whole?.[wrapper];
    const [path, is] = (value === undefined ? undefined : flawOf(value, rootPath, [])) ?? [];
    if (is !== undefined) return { __proto__: null, flaw: { __proto__: null, path: '' + path, is: '' + is } };

    // A time that was passed as a Date gets its original text back.
    const texts = new Map(dates?.map(([text, ms]) => [ms, text]));
    const restore = function (key, part) { return (this[key] instanceof Date && texts.get(+this[key])) || part; };
    return { __proto__: null, json: stringify(whole, dates && restore) };
  })(JSON.stringify, Object.prototype.toString)`,
};

export interface JsonCall {
  /** The source of the function to call, in the scope of the user's code. */
  readonly caller: string;
  /** JSON values in which any part may be undefined. */
  readonly args: readonly unknown[];
  /** The only property of the result that must be JSON. */
  readonly wrapper?: string | undefined;
  /** What an error message calls the result. */
  readonly rootPath?: string;
  /** Passes times as Date objects. */
  readonly withDates?: boolean;
  /** Writes a class instance or a Date as JSON.stringify does, instead of rejecting it. */
  readonly allowsInstances?: boolean;
  readonly nowMs?: number | undefined;
}

/** An error in an imported file has no line in the main source, so its message names the file. */
export function toMergeError({ thrown, error, file, line, missingImport }: CodeFailure): MergeError {
  if (thrown === undefined || file || missingImport !== undefined)
    return { ...messageFields(reasonFor('error', error)), line: undefined };
  return { ...messageFields(sandboxErrorReason(thrown, 'merge')), line };
}

/** The line to blame for an invalid result is that of the `return` statement, if there is exactly one. */
export function invalidResultError(source: string, flaw?: { readonly path: string; readonly is: string }): MergeError {
  const reason = flaw
    ? reasonFor('merge-not-json', flaw.is, flaw.path.slice(0, MAX_MESSAGE_LENGTH))
    : reasonFor('merge-no-result');
  const lines = source.split('\n').flatMap((line, i) => (/\breturn\b/.test(line) ? [i + 1] : []));
  return { ...messageFields(reason), line: lines.length === 1 ? lines[0] : undefined };
}

export function callWithJson(run: Sandbox, modules: LoadedModules, source: string, call: JsonCall): CustomMergeResult {
  const { caller, wrapper, rootPath = '', withDates = false, allowsInstances = withDates, nowMs } = call;
  const dates: [string, number][] = [];
  let needsReviving = withDates;
  const args = JSON.stringify(call.args, (_, part) => {
    if (withDates && isDateTime(part)) dates.push([part, dateMs(part)]);
    needsReviving ||= part === undefined;
    return part === undefined ? UNDEFINED_MARK : part;
  });

  // The key "Date" also makes the loader define that class.
  const payload = { args, needsReviving, wrapper, rootPath, allowsInstances, ...(withDates && { Date: dates }) };
  const evaluated = modules.evaluateWith(run, JSON_CODEC, caller, payload, nowMs);
  if ('error' in evaluated) return { ok: false, error: toMergeError(evaluated) };

  const { json, flaw } = evaluated.value as { json?: string; flaw?: { path: string; is: string } };
  if (flaw !== undefined) return { ok: false, error: invalidResultError(source, flaw) };
  return { ok: true, value: json === undefined ? undefined : JSON.parse(json) };
}
