// Decides how to call a merge function for which the user wrote no call.

import { parameterName } from '#base/text/parameters.ts';
import {
  declaredSignature,
  invalidSignature,
  likelySignature,
  parseSignature,
  roleOf,
  rolesIn,
  SIGNATURES,
  suggestedSignature,
} from '../merge-signature';
import type { Sandbox } from '../sandbox';
import type { LoadedModules } from './load-modules';
import { findMainFunction, type RankedFunction } from './main-function';

export interface DefaultCall {
  readonly main: RankedFunction;
  readonly signature: string;
  /** Says why the signature may be wrong. */
  readonly warning: string | undefined;
}

/**
 * Calls a function as `(base, siblings)` on probes, and returns true if it treats the array of siblings as one side: it
 * reads a field of the array, returns it, copies its indexes, or joins its items with those of the base.
 */
const PROBE_SCRIPT = `async (merge) => {
  const members = { [Symbol.toPrimitive]: () => 1, [Symbol.iterator]: function* () {}, then: undefined, length: 0 };
  const anything = new Proxy(function () {}, { get: (_, name) => (name in members ? members[name] : anything), apply: () => anything });
  const watch = (target, read) => new Proxy(target, {
    get: (_, name) => (read.add(name), name in target || name === 'toJSON' ? target[name] : anything[name]),
    ownKeys: () => (read.add('keys'), Reflect.ownKeys(target)),
  });
  const attempt = async (...args) => {
    try { return [await merge(...args)]; } catch { return []; }
  };

  const [ofBase, ofSiblings] = [new Set(), new Set()];
  const siblings = watch([{ b: 1 }, { c: 1 }], ofSiblings);
  const [record] = await attempt(watch({ a: 1 }, ofBase), siblings);
  const isField = (name) => !['length', 'then'].includes(name) && (ofBase.has(name) || (typeof name === 'string' && !(name in [])));
  if (!ofSiblings.has('0') && !ofSiblings.has('1') && [...ofSiblings].some(isField)) return true;
  const hasIndexes = !Array.isArray(record) && Object.hasOwn(Object(record), 0) && Object.hasOwn(record, 'a');
  if (hasIndexes || (record === siblings && ofBase.size > 0)) return true;

  const [item, lists] = [{ id: 0 }, [[{ id: 1 }], [{ id: 2 }]]];
  const [list] = await attempt([item], [...lists]);
  return Array.isArray(list) && list.includes(item) && list.some((one) => lists.includes(one));
}`;

/** Parameter names alone never decide this: `(local, remote) => remote.flat()` works as `(base, siblings)`. */
function takesSides(run: Sandbox, modules: LoadedModules, main: RankedFunction, likely: string): boolean {
  const { callee, parameters, source } = main;
  const { framework, args = [] } = parseSignature(likely) ?? {};
  if (framework === undefined && !rolesIn(args).includes('remote')) return false;
  // With one parameter, it cannot see the siblings at all.
  if (parameters.length < 2) return true;

  const words: readonly string[] = source.match(/[\w$]+/g) ?? [];
  const needsMore = parameters.slice(2).some((parameter) => {
    const name = parameterName(parameter);
    return roleOf(name) !== undefined && !parameter.includes('=') && words.indexOf(name) < words.lastIndexOf(name);
  });
  if (needsMore) return true;

  const probed = modules.evaluate(run, `() => (${PROBE_SCRIPT})((...$args) => ${callee}(...$args))`, []);
  return 'value' in probed && probed.value === true;
}

/** Returns undefined if the source has no function. The decision never depends on the data that is merged. */
export function findDefaultCall(run: Sandbox, modules: LoadedModules, source: string): DefaultCall | undefined {
  const main = findMainFunction(source, modules.functions);
  if (main === undefined) return undefined;

  const declared = declaredSignature(source);
  if (declared !== undefined) return { main, signature: declared, warning: undefined };

  const likely = main.isHandler ? 'rxdb' : likelySignature(main.parameters, main.source);
  const signature = takesSides(run, modules, main, likely) ? likely : SIGNATURES[0];
  return { main, signature, warning: warningAbout(source, main, signature) };
}

function warningAbout(source: string, main: RankedFunction, signature: string): string | undefined {
  const invalid = invalidSignature(source);
  if (invalid !== undefined)
    return `The signature ${invalid} is not valid, so the merge function is called as ${signature}. Write one such as (local, remote, base).`;

  const suggested = suggestedSignature(main.parameters, main.source);
  if (suggested === undefined || signature !== SIGNATURES[0]) return undefined;
  return `The merge function is called as (base, siblings), but its parameters look like ${suggested}. Write the call, or add the line "// @signature ${suggested}" to its source.`;
}
