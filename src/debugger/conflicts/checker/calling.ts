// Compares a signature with the function's parameters, and a result with the user's data.

import { parseParameters } from '#base/text/parameters.ts';
import { isSideName, likelySignature, parseSignature, roleOf } from '#simulator/sandbox/merge-signature.ts';
import type { RankedFunction } from '#simulator/sandbox/modules/main-function.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Conflict, isArray, isObject, isPresent } from '../model/field';

type Declaration = Pick<RankedFunction, 'parameters' | 'source'>;

const argumentRoles = (signature: string) =>
  parseSignature(signature)?.args.map((one) => ('role' in one ? one.role : '_')) ?? [];

/** Returns the signature that the function's parameter names suggest, if it contradicts the user's. */
export function signatureFromParameterNames(signature: string, { parameters, source }: Declaration) {
  const likely = likelySignature(parameters, source);
  if (parseSignature(signature)?.framework !== undefined) return undefined;
  if (parseSignature(likely)?.framework !== undefined) return likely;

  const stated = argumentRoles(signature);
  const named = argumentRoles(likely);
  const isNamed = parameters.some(isSideName) || parameters.some((name) => name.length > 1 && roleOf(name) === 'base');
  return isNamed && stated.indexOf('base') !== named.indexOf('base') ? likely : undefined;
}

/** Returns `signature` with `base` in each other position, or nothing if the parameter names confirm its position. */
export function otherArgumentOrders(signature: string, { parameters }: Declaration): readonly string[] {
  const roles = argumentRoles(signature);
  const position = roles.indexOf('base');
  if (parameters.length < 3 || !roles.includes('local') || roleOf(parameters[position] ?? '') === 'base') return [];
  const wrapper = signature.slice(signature.lastIndexOf(')') + 1);
  return ['(base, local, remote)', '(local, base, remote)', '(local, remote, base)'].flatMap((one, i) =>
    i === position ? [] : one + wrapper,
  );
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

/** A sibling against itself, which any merge function should handle. */
export function equalVersions({ base, siblings }: Conflict): Conflict {
  const sibling = siblings.find(isPresent);
  return { base: base ?? sibling, siblings: [sibling, sibling] };
}

/**
 * Lists the parameters, destructured ones included, that the function uses but the signature leaves undefined. Unless
 * the user wrote the signature (`isStated`), a constant in it is only a placeholder.
 */
export function findOmittedParameters(
  { parameters, source }: Declaration,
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
    const unpacked = [...source.matchAll(/(\{[^{}]*\})\s*=\s*(\w+)/g)].find(([, , name]) => name === parameter);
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
    const isUsed = name !== '' && source.split(new RegExp(word)).length > 2;
    return isUsed ? { name, isOptional: parameter.includes('=') || isTested.test(source) } : [];
  });
}

/** The parts of a destructuring pattern. Its brackets enclose them like those of a parameter list. */
const destructured = (pattern: string) => (/^[{[]/.test(pattern) ? parseParameters(`(${pattern.slice(1)}`) : []);
