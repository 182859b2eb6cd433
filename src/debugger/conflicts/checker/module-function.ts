// Finds a merge function in the user's own module and calls it directly, outside the sandbox.
import { getOrInsert } from '#base/collections.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { isPromise } from '#base/maybe-promise.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { parseParameters } from '#base/text/parameters.ts';
import { isIdentifier, withProperty } from '#simulator/sandbox/modules/call-line.ts';
import type { Binding, Evaluated, FoundFunction } from '#simulator/sandbox/modules/load-modules.ts';
import { decodeValue, encodeValue } from '#simulator/sandbox/value-codec.ts';
import type { KnownNames } from './call-names';
import { freezeClock } from './frozen-clock';
import type { GuessedCall } from './guess-call';
import type { Evaluator } from './run-call';

type Callable = (...args: unknown[]) => unknown;

/** Called before each call of the merge function. Returns a callback to run after it, with what the call threw. */
export type CallListener = () => (thrown?: unknown) => void;

export interface CallOptions {
  /** The time at which the clock stands still during a call. */
  readonly nowMs: number;
  readonly onCall?: CallListener | undefined;
}

export interface ModuleFunction {
  /** The function's path among the module's exports, such as `Resolver.resolve`. */
  readonly name: string;
  /** Its `callee` is in the scope of `evaluate`. */
  readonly found: GuessedCall['found'];
  /** If the function was guessed: it and the other exports that are named like merge functions. */
  readonly functions: readonly FoundFunction[];
  readonly evaluate: Evaluator;
}

const isClass = (value: unknown): value is new () => object =>
  typeof value === 'function' && /^class\b/.test(String(value));
const isCallable = (value: unknown): value is Callable => typeof value === 'function' && !isClass(value);
const memberOf = (owner: unknown, name: string): unknown => (Object(owner) as Record<string, unknown>)[name];

const needsInstance = (owner: unknown, name: string): owner is new () => object => isClass(owner) && !(name in owner);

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
  // A CommonJS module also exposes its exports under `default` and `module.exports`.
  const isRepeated = (path: string) => path.startsWith('default.') && paths.includes(path.slice('default.'.length));
  return paths.filter((path) => !isRepeated(path) && !path.startsWith('module.exports'));
}

/** True for a name such as `isMergeable` or `hasConflicts`, which mentions merging but returns a boolean. */
export const isPredicateName = (path: string): boolean =>
  /(^|\.)(is|are|has|can|should|needs|must|will)[A-Z_][^.]*$/.test(path);

function chooseMergeExport(exported: readonly string[]): string {
  const paths = exported.every(isPredicateName) ? exported : exported.filter((path) => !isPredicateName(path));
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

function findPath(exports: object, exportName: string | undefined): string {
  const paths = [...new Set([...exportedFunctions(exports), ...methodsOf(exports)])];
  const inner = paths.filter((path) => path.startsWith(`${exportName}.`));
  if (exportName === undefined || inner.length > 0) return chooseMergeExport(inner.length > 0 ? inner : paths);

  const path = paths.find((one) => one === exportName) ?? paths.find((one) => one.endsWith(`.${exportName}`));
  if (path !== undefined || isCallable(followPath(exports, exportName).member)) return path ?? exportName;
  throw new LabError(
    'bad-arguments',
    `The module has no function "${exportName}"${didYouMean(exportName, paths)}. It exports: ${paths.join(', ') || 'no function'}.`,
  );
}

/** The name of the default export in a call. */
function defaultName(module: object): string {
  const main = memberOf(module, 'default');
  const names = typeof main === 'function' ? [main.name, 'merge'] : ['handler'];
  const isUsable = (name: string) =>
    isIdentifier(name) && !/(^|_)default$/.test(name) && (memberOf(module, name) ?? main) === main;
  return names.find(isUsable) ?? 'defaultExport';
}

/** Turns the path of a function among the exports into an expression, such as `new Resolver().resolve`. */
export function calleeOf(exports: object, path: string): string {
  const [name = '', ...members] = path.split('.');
  let callee = name === 'default' ? defaultName(exports) : name.replace(/[^\w$]|^(?=\d)/g, '_');
  let owner = memberOf(exports, name);
  for (const member of members) {
    callee = withProperty(needsInstance(owner, member) ? `new ${callee}()` : callee, member);
    owner = memberOf(owner, member);
  }
  return callee;
}

function followPath(exports: object, path: string) {
  let owner: unknown;
  let member: unknown = exports;
  for (const part of path.split('.')) {
    owner = needsInstance(member, part) ? instantiate(member, part) : member;
    member = memberOf(owner, part);
  }
  return { owner, member };
}

/** Finds the merge function in a module's exports, an object or a function. Throws LabError `bad-arguments`. */
export function findModuleFunction(
  module: object,
  exportName: string | undefined,
  options: CallOptions,
): ModuleFunction {
  if (isClass(module)) return findModuleFunction({ [module.name]: module }, exportName, options);
  if (isCallable(module) && exportName === undefined)
    return { ...findModuleFunction({ default: module }, 'default', options), name: module.name || 'default' };

  const name = findPath(module, exportName);
  const { owner, member } = followPath(module, name);
  const merge = member as Callable;
  const isEqual = merge === memberOf(owner, 'resolve') ? memberOf(owner, 'isEqual') : undefined;
  const isHandler = isCallable(isEqual) && isEqual !== merge;
  const callee = calleeOf(module, name);
  const found = { callee, source: String(merge), parameters: parseParameters(String(merge)), isHandler };

  const isGuess = exportName === undefined && name !== 'default';
  const rivals = Object.entries(isGuess ? module : {}).filter(
    ([key, value]) =>
      isIdentifier(key) && /merge|resolve/i.test(key) && !isPredicateName(key) && isCallable(value) && value !== merge,
  );
  const functions = [...rivals, [callee, merge] as const].map(([key, value]) => ({
    callee: key,
    root: key,
    aliases: [key],
    source: String(value),
    isDefault: false,
    isExported: true,
    isHandler: isHandler && key === callee,
  }));

  // The module may itself be an instance or a conflict handler, and a call has no name for it.
  const [first = '', method] = name.split('.');
  const bound = Object.assign(merge.bind(owner), isHandler && { isEqual: isEqual.bind(owner) });
  const root = { [calleeOf(module, first)]: method === undefined ? bound : memberOf(module, first) };
  return { name, found, functions, evaluate: evaluatorIn({ ...Object.fromEntries(rivals), ...root }, options) };
}

function instantiate(Class: new () => object, method: string): object {
  try {
    return new Class();
  } catch (thrown) {
    const call = `new ${Class.name}(…).${method}(base, local, remote)`;
    const message = `new ${Class.name}() failed: ${thrownMessage(thrown)}. Give the constructor’s arguments with --call "${call}".`;
    throw new LabError('bad-arguments', message, { cause: thrown });
  }
}

/** Puts a module's exports in the scope of the user's own call, under the names that they have in the sandbox. */
export function exposeExports(module: object, options: CallOptions): Evaluator {
  const main = memberOf(module, 'default') ?? module;
  const aliases = typeof main === 'function' ? { merge: main, [main.name]: main } : { handler: main, ...main };
  return evaluatorIn({ defaultExport: main, ...aliases, ...module }, options);
}

/** The names that a call can use, and how the module exports them. */
export function bindingsOf(module: object): readonly Binding[] {
  const named = Object.keys(module).filter((name) => name !== 'default');
  const main = 'default' in module ? [{ name: defaultName(module), exportedAs: 'default' }] : [];
  return [...named.map((name) => ({ name, exportedAs: name })), ...main.filter(({ name }) => !named.includes(name))];
}

export const knownNamesOf = (module: object): KnownNames => ({
  variables: bindingsOf(module).map(({ name }) => name),
  functions: exportedFunctions(module),
});

const toSuccess = (result: unknown): Evaluated => ({ value: encodeValue(result) });

function toFailure(thrown: unknown): Evaluated {
  const { name } = Object(thrown) as { readonly name?: string };
  // An undefined name may be a global that the user's program has, such as `window`.
  return { name, error: `${name ?? 'it throws'}: ${thrownMessage(thrown)}`, needsProgram: name === 'ReferenceError' };
}

/** REQUIRES: no caller contains code from a data file, because callers run with the user's rights. */
function evaluatorIn(scope: object, { nowMs, onCall }: CallOptions): Evaluator {
  const compiled = new Map<string, Callable>();
  return (caller, args) => {
    const onReturn = onCall?.();
    const clock = freezeClock(nowMs);
    const succeed = (result: unknown) => {
      const outcome = toSuccess(result);
      clock.release();
      onReturn?.();
      const { isRead, localTime } = clock;
      return { ...outcome, ...(isRead && { nowMs }), ...(localTime && { localTime }) };
    };
    const fail = (thrown: unknown) => {
      clock.release();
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
