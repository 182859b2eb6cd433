// Finds a merge function in the user's own module and calls it directly, outside the sandbox.
import { getOrInsert } from '../../../base/collections';
import { LabError, thrownMessage } from '../../../base/lab-error';
import { isPromise } from '../../../base/maybe-promise';
import { didYouMean } from '../../../base/text/did-you-mean';
import { isIdentifier } from '../../../sandbox/modules/call-line';
import type { Evaluated, FoundFunction } from '../../../sandbox/modules/load-modules';
import { decodeValue, encodeValue } from '../../../sandbox/value-codec';
import type { Evaluator } from './run-call';

type Callable = (...args: unknown[]) => unknown;

/** Called before each call of the merge function. Returns a callback to run after it, with what the call threw. */
export type CallListener = () => (thrown?: unknown) => void;

export interface ModuleFunction {
  /** The function's path among the module's exports, such as `Resolver.resolve`. */
  readonly name: string;
  readonly source: string;
  /** The function's name in the scope of `evaluate`. */
  readonly callee: string;
  /** True for a `resolve` method beside an `isEqual`, as in an RxDB conflict handler. */
  readonly isHandler: boolean;
  /** If the function was guessed: it and the other exports that are named like merge functions, all in that scope. */
  readonly functions?: readonly FoundFunction[];
  readonly evaluate: Evaluator;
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

export function exportedFunctions(module: object): readonly string[] {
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
  let owner: unknown;
  let member: unknown = exports;
  for (const part of name.split('.')) {
    owner = isClass(member) && !(part in member) ? instantiate(member) : member;
    member = memberOf(owner, part);
  }
  const isGuess = exportName === undefined && name !== 'default';
  const rivals = Object.entries(isGuess ? exports : {}).filter(
    ([key, value]) => isIdentifier(key) && /merge|resolve/i.test(key) && isCallable(value) && value !== member,
  );
  if (isCallable(member)) return toModuleFunction(name, member, owner, onCall, Object.fromEntries(rivals));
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
  rivals: Readonly<Record<string, Callable>> = {},
): ModuleFunction {
  const isEqual = merge === memberOf(owner, 'resolve') ? memberOf(owner, 'isEqual') : undefined;
  const isHandler = isCallable(isEqual) && isEqual !== merge;
  const bound = Object.assign(merge.bind(owner), isHandler && { isEqual: isEqual.bind(owner) });

  const lastName = name.slice(name.lastIndexOf('.') + 1);
  const callee = isIdentifier(lastName) && /merge|resolve/i.test(lastName) ? lastName : 'merge';
  const functions = Object.entries({ ...rivals, [callee]: merge }).map(([key, value]) => ({
    callee: key,
    root: key,
    aliases: [key],
    source: String(value),
    isDefault: false,
    isExported: true,
    isHandler: isHandler && key === callee,
  }));
  const evaluate = evaluatorIn({ ...rivals, [callee]: bound }, onCall);
  return { name, callee, source: String(merge), isHandler, functions, evaluate };
}

/** Puts a module's exports in the scope of the user's own call, under the names that they have in the sandbox. */
export function exposeExports(module: object, onCall?: CallListener): ModuleFunction {
  const main = memberOf(module, 'default') ?? module;
  const aliases = typeof main === 'function' ? { merge: main, [main.name]: main } : { handler: main, ...main };
  const scope = { defaultExport: main, ...aliases, ...module };
  return { name: '', callee: '', source: '', isHandler: false, evaluate: evaluatorIn(scope, onCall) };
}

const toSuccess = (result: unknown): Evaluated => ({ value: encodeValue(result) });

function toFailure(thrown: unknown): Evaluated {
  const { name } = Object(thrown) as { readonly name?: string };
  return { name, error: `${name ?? 'it throws'}: ${thrownMessage(thrown)}` };
}

/** REQUIRES: no caller contains code from a data file, because callers run with the user's rights. */
function evaluatorIn(scope: object, onCall: CallListener | undefined): Evaluator {
  const compiled = new Map<string, Callable>();
  return (caller, args) => {
    const onReturn = onCall?.();
    const succeed = (result: unknown) => {
      const outcome = toSuccess(result);
      onReturn?.();
      return outcome;
    };
    const fail = (thrown: unknown) => {
      onReturn?.(thrown);
      return toFailure(thrown);
    };

    try {
      const call = getOrInsert(compiled, caller, () => new Function('$scope', `with ($scope) return ${caller}`)(scope));
      const result = call(...args.map(decodeValue));
      return isPromise(result) ? Promise.resolve(result).then(succeed).catch(fail) : succeed(result);
    } catch (thrown) {
      return fail(thrown);
    }
  };
}
