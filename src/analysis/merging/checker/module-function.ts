// Finds a merge function in the user's own module and calls it directly, outside the sandbox.
import { LabError, thrownMessage } from '../../../base/lab-error';
import { isPromise, type MaybePromise } from '../../../base/maybe-promise';
import { didYouMean } from '../../../base/text/did-you-mean';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { dateMs, isDate } from '../model/clock';

type Callable = (...args: unknown[]) => unknown;

/** Called before each call of the merge function. Returns a callback to run after the call. */
export type CallListener = () => () => void;

export interface ModuleFunction {
  /** The function's path among the module's exports, such as `Resolver.resolve`. */
  readonly name: string;
  readonly source: string;
  /** The `isEqual` method beside a `resolve` method, as in an RxDB conflict handler. */
  readonly isEqual: ModuleFunction | undefined;
  /** Returns the result as JSON, as a node would store it. `withDates` passes times as Date objects. */
  call(
    args: readonly unknown[],
    withDates: boolean,
  ): MaybePromise<{ readonly value: OptionalJson } | { readonly thrown: unknown }>;
}

const isClass = (value: unknown): value is new () => object =>
  typeof value === 'function' && /^class\b/.test(String(value));
const isCallable = (value: unknown): value is Callable => typeof value === 'function' && !isClass(value);
const memberOf = (owner: unknown, name: string): unknown => (Object(owner) as Record<string, unknown>)[name];

/** The names of an object's or a class's own and inherited methods. */
function methodsOf(owner: unknown): readonly string[] {
  if (owner === null || (typeof owner !== 'object' && !isClass(owner))) return [];
  const holders = [owner, isClass(owner) ? owner.prototype : Object.getPrototypeOf(owner)];
  return holders
    .filter((holder) => holder !== null && holder !== Object.prototype && holder !== Array.prototype)
    .flatMap((holder) => Object.entries(Object.getOwnPropertyDescriptors(holder)))
    .flatMap(([name, { value }]) => (isCallable(value) && name !== 'constructor' ? name : []));
}

function exportedFunctions(module: object): readonly string[] {
  const paths = Object.entries(module).flatMap(([name, value]) =>
    isCallable(value) ? name : methodsOf(value).map((method) => `${name}.${method}`),
  );
  // A CommonJS module exposes its exports twice: by name and under `default`.
  return paths.filter(
    (path) =>
      !paths.includes(path.replace(/^(default|module\.exports)\./, '')) ||
      !path.includes('.') ||
      !/^(default|module)\./.test(path),
  );
}

function chooseMergeExport(paths: readonly string[]): string {
  const [name] =
    [/^default$/, /^(default\.)?merge$/, /./, /(^|\.)(merge|resolve)$/, /(^|\.)\w*(merge|resolve|conflict)\w*$/i]
      .map((pattern) => paths.filter((path) => pattern.test(path)))
      .find((matches) => matches.length === 1) ?? [];
  if (name !== undefined) return name;
  throw new LabError(
    'bad-arguments',
    paths.length === 0 ? 'The module exports no function.' : `Name the export to check: ${paths.join(', ')}.`,
  );
}

/** Finds the merge function in a module's exports, an object or a function. Throws LabError `bad-arguments`. */
export function findModuleFunction(
  module: object,
  exportName: string | undefined,
  onCall?: CallListener,
): ModuleFunction {
  if (isCallable(module) && exportName === undefined)
    return toModuleFunction(module.name || 'default', module, undefined, onCall);
  const exports = isClass(module) ? { [module.name]: module } : module;
  const paths = [...new Set([...exportedFunctions(exports), ...methodsOf(exports)])];
  const inner = paths.filter((path) => path.startsWith(`${exportName}.`));
  const name =
    exportName === undefined || inner.length > 0
      ? chooseMergeExport(inner.length > 0 ? inner : paths)
      : paths.includes(exportName)
        ? exportName
        : (paths.find((path) => path.endsWith(`.${exportName}`)) ?? exportName);
  let [owner, member]: unknown[] = [undefined, exports];
  for (const part of name.split('.')) {
    owner = isClass(member) && !(part in member) ? instantiate(member) : member;
    member = memberOf(owner, part);
  }
  if (isCallable(member)) return toModuleFunction(name, member, owner, onCall);
  throw new LabError(
    'bad-arguments',
    `The module has no function "${name}"${didYouMean(name, paths)}. It exports: ${paths.join(', ') || 'no function'}.`,
  );
}

function instantiate(Class: new () => object): object {
  try {
    return new Class();
  } catch (thrown) {
    const message = `new ${Class.name}() failed: ${thrownMessage(thrown)}. Export an instance and name its method.`;
    throw new LabError('bad-arguments', message, { cause: thrown });
  }
}

function toModuleFunction(
  name: string,
  merge: Callable,
  owner: unknown,
  onCall: CallListener | undefined,
): ModuleFunction {
  const wrapThrown = (thrown: unknown) => ({ thrown });
  const isEqual = merge === memberOf(owner, 'resolve') ? memberOf(owner, 'isEqual') : undefined;
  return {
    name,
    source: String(merge),
    isEqual: isCallable(isEqual) && isEqual !== merge ? toModuleFunction('isEqual', isEqual, owner, onCall) : undefined,
    call(args, withDates) {
      // Remember each date's original text, so that a date which the function returns unchanged keeps its format.
      const dates = new Map<string, string>();
      const copyArgument = (value: unknown): unknown => {
        if (withDates && isDate(value) && value.includes(':')) {
          // biome-ignore lint/style/noRestrictedGlobals: converts a given time and does not read the clock
          const date = new Date(dateMs(value));
          dates.set(date.toJSON(), value);
          return date;
        }
        if (typeof value !== 'object' || value === null) return value;
        return Array.isArray(value)
          ? value.map(copyArgument)
          : Object.fromEntries(Object.entries(value).map(([key, part]) => [key, copyArgument(part)]));
      };
      const toStoredJson = (result: unknown) => {
        const text = JSON.stringify(result, (_, part) =>
          typeof part === 'number' && !Number.isFinite(part) ? String(part) : (dates.get(part) ?? part),
        );
        return { value: text === undefined ? undefined : (JSON.parse(text) as OptionalJson) };
      };
      const onReturn = onCall?.();
      let outcome: ReturnType<ModuleFunction['call']>;
      try {
        // Copy each argument separately, because the function may change one argument and read another.
        const result = merge.apply(owner, args.map(copyArgument));
        if (isPromise(result)) return Promise.resolve(result).then(toStoredJson).catch(wrapThrown).finally(onReturn);
        outcome = toStoredJson(result);
      } catch (thrown) {
        outcome = wrapThrown(thrown);
      }
      onReturn?.();
      return outcome;
    },
  };
}
