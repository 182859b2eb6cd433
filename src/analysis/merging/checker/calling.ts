// Chooses the signature with which to call the merge function, and detects a wrong one.

import { type Steps, wait } from '../../../base/maybe-promise';
import {
  isSideName,
  likelySignature,
  parseSignature,
  roleOf,
  rolesIn,
  SIGNATURES,
  suggestedSignature,
  WITH_DATES,
} from '../../../base/text/merge-signature';
import { parseParameters } from '../../../base/text/parameters';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { parseCall } from '../../../sandbox/modules/call-line';
import { valueText } from '../model/diff';
import { type Conflict, isArray, isObject, isPresent, propertyOf, textOf } from '../model/field';
import type { MergeCheck } from './check-input';
import type { MergeResult } from './run-call';
import type { LoadedCode } from './user-code';

/** The user's function and data, and one way to call the function. */
export interface Call {
  readonly check: MergeCheck;
  readonly code: LoadedCode;
  readonly signature: string;
}

export const callMerge = ({ code, signature }: Call, conflict: Conflict): Steps<MergeResult> =>
  wait(code.calledAs(signature).merge(conflict));

/** Returns the user's signature if given, the inferred one for a module's function, or else that of the nodes. */
export function initialSignature({ call, signature, siblings }: MergeCheck, code: LoadedCode): string {
  if (call !== undefined) return parseCall(call).signature;
  if (signature !== undefined || !code.isDirect) return signature ?? code.signatureOnNodes ?? SIGNATURES[0];
  const likely = code.isHandler ? 'rxdb' : likelySignature(code.parameters, code.source);
  return ['(a, b)', '(local, remote)'].includes(likely) &&
    siblings.every((one) => propertyOf(one, '_rev') !== undefined)
    ? 'pouchdb'
    : likely;
}

const argumentRoles = (signature: string) =>
  parseSignature(signature)?.args.map((one) => ('role' in one ? one.role : '_')) ?? [];

/** Returns an alternative signature that the function's parameter names suggest. */
export function signatureFromParameterNames(check: MergeCheck, code: LoadedCode): string | undefined {
  const likely = likelySignature(code.parameters, code.source);
  if (check.signature === undefined)
    return code.signatureOnNodes === SIGNATURES[0] ? suggestedSignature(code.parameters, code.source) : undefined;
  if (parseSignature(check.signature)?.framework !== undefined) return undefined;
  if (parseSignature(likely)?.framework !== undefined) return likely;
  const stated = argumentRoles(check.signature);
  const named = argumentRoles(likely);
  const isNamed =
    code.parameters.some(isSideName) || code.parameters.some((name) => name.length > 1 && roleOf(name) === 'base');
  return isNamed && stated.indexOf('base') !== named.indexOf('base') ? likely : undefined;
}

/** Returns `signature` with `base` in each other position, or nothing if the parameter names confirm its position. */
export function otherArgumentOrders(
  signature: string,
  { parameters }: Pick<LoadedCode, 'parameters'>,
): readonly string[] {
  const roles = argumentRoles(signature);
  const position = roles.indexOf('base');
  if (parameters.length < 3 || !roles.includes('local') || roleOf(parameters[position] ?? '') === 'base') return [];
  const wrapper = signature.slice(signature.lastIndexOf(')') + 1);
  return ['(base, local, remote)', '(local, base, remote)', '(local, remote, base)'].flatMap((one, i) =>
    i === position ? [] : one + wrapper,
  );
}

/** True if the function treats its two siblings differently, such as a client's and a server's version. */
export function distinguishesSides({ signature, code: { parameters } }: Call): boolean {
  const { framework, args = [] } = parseSignature(signature) ?? {};
  if (framework !== undefined) return framework !== 'pouchdb';
  return rolesIn(args).includes('local') && (parameters.some(isSideName) || /local|remote|server/.test(signature));
}

/** True if the value has the JSON type of the user's data and, if it is an object, shares fields with that data. */
export function resemblesUserData(value: OptionalJson, { base, siblings }: Conflict): boolean {
  const samples = [base, ...siblings].filter(isPresent);
  return (
    samples.length === 0 ||
    samples.some((sample) => {
      if (!isObject(sample) || !isObject(value))
        return typeof value === typeof sample && isArray(value) === isArray(sample);
      const names = Object.keys(value);
      return (
        names.length === 0 ||
        names.filter((name) => name in sample).length * 2 >=
          Math.min(names.length, Object.keys(sample).length || Infinity)
      );
    })
  );
}

/**
 * Returns two conflicts for testing a signature: a sibling against itself, which any merge function should handle, and
 * the user's first two siblings.
 */
function probeConflicts({ base, siblings }: Conflict): readonly [Conflict, Conflict] {
  const sibling = siblings.find(isPresent);
  return [
    { base: base ?? sibling, siblings: [sibling, sibling] },
    { base, siblings: siblings.slice(0, 2) },
  ];
}

/** Adds `with dates` to the signature if a module's function crashes on date strings but accepts Date objects. */
export function* detectDateArguments(call: Call): Steps<string> {
  const { check, code, signature } = call;
  if (!code.isDirect || signature.endsWith(WITH_DATES)) return signature;
  const [, own] = probeConflicts(check);
  const asText = yield* callMerge(call, own);
  if (!('error' in asText) || asText.kind !== 'crashed') return signature;
  const asDates = yield* callMerge({ ...call, signature: signature + WITH_DATES }, own);
  return 'error' in asDates ? signature : signature + WITH_DATES;
}

const WRAPPER_NAMES = /^(merged|resolved|result|value|data|doc|document|record|winner|state)/;

/** Returns the property of a result that holds the merged value, if the result is not that value itself. */
export function findWrapperName(result: OptionalJson, local: OptionalJson, data: Conflict): string | undefined {
  if (typeof result !== 'object' || result === null) return undefined;
  // A function that takes two sides may return the array of siblings as one of them.
  if (isArray(result) && result.map(textOf).join() === data.siblings.map(textOf).join()) return undefined;

  const known = new Set([data.base, ...data.siblings].filter(isObject).flatMap(Object.keys));
  // An object has the keys 0 and 1 if a function that takes two sides has copied the array of siblings into it.
  const isOwn = (name: string) => !known.has(name) && (isArray(result) || !/^\d+$/.test(name));
  const parts = Object.entries(result).filter(([name, part]) => isOwn(name) && resemblesUserData(part, data));
  const [name = ''] =
    parts.find(([key]) => WRAPPER_NAMES.test(key)) ??
    parts.find(([, part]) => textOf(part) === textOf(local)) ??
    parts.find(([, part]) => !resemblesUserData(result, data) && Object.keys(part ?? {}).length > 0) ??
    [];
  return /^[\w$]+$/.test(name) ? name : undefined;
}

/** Adds `=> { merged }` to the signature if the function returns the merged value inside an object. */
export function* detectResultWrapper(call: Call): Steps<string> {
  const { check, signature } = call;
  if (signature.includes('=>')) return signature;
  for (const probe of probeConflicts(check)) {
    const result = yield* callMerge(call, probe);
    if ('error' in result || typeof result.value !== 'object' || result.value === null) continue;
    if (textOf(result.value) === textOf(probe.siblings[0])) return signature;
    const name = findWrapperName(result.value, probe.siblings[0], check);
    if (name !== undefined) return signature.replace(new RegExp(`(${WITH_DATES})?$`), (end) => ` => { ${name} }${end}`);
  }
  return signature;
}

/** Returns why the function cannot be checked with this signature, or undefined if the call works. */
export function* findSignatureProblem(call: Call): Steps<string | undefined> {
  const { check } = call;
  const [same, own] = probeConflicts(check);
  const results = [yield* callMerge(call, same), yield* callMerge(call, own)];
  const [trivial, real] = results.map((result) => {
    if (!('error' in result))
      return result.value === undefined || resemblesUserData(result.value, check)
        ? undefined
        : `it returned ${valueText(result.value)}, which does not look like your data`;
    return result.kind === 'declined' && mayDecline(call) ? undefined : `it failed (${result.error})`;
  });
  if (trivial !== undefined && real !== undefined)
    return `The function seems to expect other arguments: even for two equal siblings, ${trivial}. Check the call and the form of the data.`;
  const needsBase = own.base === undefined && check.model.missingBase === undefined && trivial === undefined;
  const last = results.at(-1);
  return needsBase && last !== undefined && 'error' in last && last.kind === 'crashed'
    ? `Without a base, ${real}. Add the siblings' common ancestor as base, or set model.missingBase if siblings may have no ancestor.`
    : undefined;
}

/**
 * Lists the parameters, destructured ones included, that the function uses but the signature leaves undefined. Unless
 * the user wrote the signature (`isStated`), a constant in it is only a placeholder.
 */
export function findOmittedParameters(
  { parameters, functionSource }: Pick<LoadedCode, 'parameters' | 'functionSource'>,
  signature: string,
  isStated: boolean,
): readonly { name: string; isOptional: boolean }[] {
  const { framework, args = [] } = parseSignature(signature) ?? {};
  const omitted = parameters.flatMap((parameter, i) => {
    const argument = args[i];
    if (argument === undefined || ('literal' in argument && !isStated)) {
      const isPatternWithDefault = /^[{[].*[^}\]]$|^[{[].*=\s*(\{\}|\[\])$/s.test(parameter);
      return isPatternWithDefault ? destructured(parameter).map((one) => `${one}=`) : parameter;
    }
    if (!('fields' in argument)) return [];
    const unpacked = [...functionSource.matchAll(/(\{[^{}]*\})\s*=\s*(\w+)/g)].find(([, , name]) => name === parameter);
    const isSupplied = (one: string) => argument.fields.some(([key]) => key === /^\w*/.exec(one)?.[0]);
    return destructured(unpacked?.[1] ?? parameter).filter((one) => !isSupplied(one));
  });
  return (framework === undefined ? omitted : []).flatMap((parameter) => {
    // Destructuring undefined throws, even if the function uses none of the parts.
    if (/^[{[]/.test(parameter)) return { name: parameter.replace(/\s+/g, ' '), isOptional: false };

    const [, name = '', alias = name] = /^(\w+)(?:\s*:\s*(\w+))?/.exec(parameter) ?? [];
    const word = `(?<![\\w$.])${alias}\\b`;
    const test = `([(=,:&|?;{]|=>|return)\\s*${word}\\s*(\\?|\\|\\||&&|[!=]==?\\s*(undefined|null|void))`;
    const isTested = new RegExp(`${test}|${word}\\)?\\?\\.|(!|typeof |if ?\\(|\\.\\.\\.)${word}\\s*[^.[(<>\\s]`);
    const isUsed = name !== '' && functionSource.split(new RegExp(word)).length > 2;
    return isUsed ? { name, isOptional: parameter.includes('=') || isTested.test(functionSource) } : [];
  });
}

/** The parts of a destructuring pattern. Its brackets enclose them like those of a parameter list. */
const destructured = (pattern: string) => (/^[{[]/.test(pattern) ? parseParameters(`(${pattern.slice(1)}`) : []);

/** Whether the function may leave a conflict unresolved. PouchDB resolvers do so by returning nothing. */
export const mayDecline = ({ check, signature }: Call): boolean =>
  check.model.declines ?? parseSignature(signature)?.framework === 'pouchdb';
