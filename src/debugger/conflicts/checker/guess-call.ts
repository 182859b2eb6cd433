// Proposes a call for each function of a file, by trying a few on the user's conflict.
import { tryIgnoringLabError } from '#base/lab-error.ts';
import type { Steps } from '#base/maybe-promise.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { likelySignature, parseSignature, roleOf, SIGNATURES, WITH_DATES } from '#simulator/sandbox/merge-signature.ts';
import { callFromSignature, parseCall, withProperty } from '#simulator/sandbox/modules/call-line.ts';
import type { RankedFunction } from '#simulator/sandbox/modules/main-function.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { editedPlaces } from '../model/edit-outcomes';
import { type Conflict, isArray, isObject, textOf } from '../model/field';
import { mapConflict } from '../model/json-strings';
import { mapParts, plainConflict, toPlain } from '../model/tagged';
import { equalVersions, resemblesUserData } from './calling';
import { asPassed, type Evaluator, type MergeResult, mergeAsCalled, NO_VALUE, runCall } from './run-call';

export interface CallTrial {
  /** The base and two siblings. */
  readonly conflict: Conflict;
  /** The base and all siblings. */
  readonly whole: Conflict;
  /** `data` replaces the conflict. */
  readonly tryCall: (call: string, data?: Conflict) => Steps<MergeResult>;
}

export function trialOf(evaluate: Evaluator, { base, siblings }: Conflict): CallTrial {
  const conflict = { base, siblings: siblings.slice(0, 2) };
  return {
    conflict,
    whole: { base, siblings },
    *tryCall(call, data = conflict) {
      const plan = tryIgnoringLabError(() => parseCall(call));
      if (plan === undefined) return { error: 'the call is invalid', kind: 'crashed' };
      return yield* mergeAsCalled(plan, asPassed(plan, data), (some) => runCall(evaluate, plan, some));
    },
  };
}

const MAX_TRIED_FUNCTIONS = 12;
/** Small, so that a merge function that crashes still outranks a helper that works. */
const POINTS_FOR_WORKING = 1.5;
const OPTIONS_PARAMETER = /^_?(opt|config|settings|strategy|context|ctx|path|depth)/i;

export const isOptionsParameter = (name: string): boolean => OPTIONS_PARAMETER.test(name);

export interface GuessedCall {
  readonly call: string;
  readonly found: Pick<RankedFunction, 'callee' | 'parameters' | 'source' | 'isHandler'>;
  /** The arguments that `call` passes. */
  readonly signature: string;
}

export const callAs = (found: GuessedCall['found'], signature: string): GuessedCall => ({
  call: callFromSignature(found.callee, signature),
  found,
  signature,
});

/** Adds to the signature what `completeCall` added to the call, as far as a signature can say it. */
export function fullSignature({ call, signature }: GuessedCall): string {
  const { wrapper, withDates } = parseCall(call);
  const args = signature.replace(WITH_DATES, '');
  const result = wrapper === undefined || args.includes('=>') ? '' : ` => { ${wrapper} }`;
  return args + result + (withDates ? WITH_DATES : '');
}

/** The plausible calls of a function, most likely first. */
export function candidateCalls(found: GuessedCall['found']): readonly GuessedCall[] {
  const { callee, parameters, source, isHandler } = found;
  const inputs = parameters.filter((name, i) => i < 2 || !isOptionsParameter(name));
  const likely = isHandler ? 'rxdb' : likelySignature(inputs, source);
  const callsAs = (...signatures: string[]) => signatures.map((signature) => callAs(found, signature));

  const [, instance, method] = /^(new .+\(\))\.(.+)$/.exec(callee) ?? [];
  if (instance !== undefined && likely === '(siblings)') {
    const others = ['remote', `Object.assign(${instance}, remote)`];
    const targets = [`Object.assign(${instance}, local)`, `(local = Object.assign(${instance}, local))`];
    const calls = others.flatMap((other) => targets.map((target) => `${target}.${method}(${other})`));
    return [...calls.map((call) => ({ call, found, signature: likely })), ...callsAs(likely)];
  }

  // The only parameter may be an object with the versions, which the function reads as `options.base`.
  const read = [...source.matchAll(/([\w$]+)\??\.([\w$]+)/g)].filter(([, owner]) => owner === parameters[0]);
  const asObject = `({ ${[...new Set(read.map(([, , name = '']) => name))].filter(roleOf).join(', ')} })`;
  if (likely === '(siblings)' && parseSignature(asObject) !== undefined) return callsAs(asObject, likely);

  if (inputs[0]?.startsWith('...')) return callsAs('(a, b)');
  const hidesParameters = inputs.length === 0 || (inputs.length === 1 && /\barguments\b/.test(source));
  if (hidesParameters && likely.includes('siblings')) return callsAs(likely, '(a, b)');
  if (likely === '(a, b)' && roleOf(inputs[1] ?? '') === undefined) return callsAs(likely, SIGNATURES[0]);
  return callsAs(likely);
}

/** Passes an empty object for each parameter that the guess leaves out. */
export function withEmptyArguments({ found, signature }: GuessedCall, trial: CallTrial): Steps<string> {
  const missing = found.parameters.length - (parseSignature(signature)?.args.length ?? 0);
  const filled = signature.replace(/\b_\b/g, '{}').replace(/\)$/, `${', {}'.repeat(Math.max(0, missing))})`);
  return completeCall(callFromSignature(found.callee, filled), trial);
}

/** For a call that returns nothing, returns one that yields the argument that it changes. */
export function* yieldChangedTarget(call: string, { conflict, tryCall }: CallTrial): Steps<string | undefined> {
  const [local, remote] = conflict.siblings;
  const expression = call.trim().replace(/;$/, '');

  for (const [name, before] of Object.entries({ local, remote, base: conflict.base })) {
    const awaiting = `(await ${expression}, ${name})`;
    const result = yield* tryCall(awaiting);
    if ('error' in result || textOf(result.value) === textOf(before)) continue;

    const immediate = `(${expression}, ${name})`;
    const early = yield* tryCall(immediate);
    return 'value' in early && textOf(early.value) === textOf(result.value) ? immediate : awaiting;
  }
  return undefined;
}

const WRAPPER_NAMES = /^(merged|resolved|result|value|data|doc|document|record|winner|state)/;

/** Returns the property of a result that holds the merged value, if the result is not that value itself. */
function wrapperNameIn(result: OptionalJson, data: Conflict): string | undefined {
  if (typeof result !== 'object' || result === null) return undefined;
  // A function that takes two sides may return the array of siblings as one of them.
  if (isArray(result) && result.map(textOf).join() === data.siblings.map(textOf).join()) return undefined;

  const known = new Set([data.base, ...data.siblings].filter(isObject).flatMap(Object.keys));
  // An object has the keys 0 and 1 if a function that takes two sides has copied the array of siblings into it.
  const isOwn = (name: string) => !known.has(name) && (isArray(result) || !/^\d+$/.test(name));
  const parts = Object.entries(result).filter(([name, part]) => isOwn(name) && resemblesUserData(part, data));
  const isDocument = known.size > 0 && [...known].every((key) => key in result);
  const [name = ''] =
    parts.find(([key]) => WRAPPER_NAMES.test(key)) ??
    parts.find(([, part]) => !isDocument && textOf(part) === textOf(data.siblings[0])) ??
    parts.find(([, part]) => !resemblesUserData(result, data) && Object.keys(part ?? {}).length > 0) ??
    [];
  return /^[\w$]+$/.test(name) ? name : undefined;
}

/** If the whole value is JSON text, the function may return it parsed. */
const parsedIfText = (value: OptionalJson) =>
  typeof value === 'string' ? ((tryParseJson(value) as OptionalJson) ?? value) : value;

/** Equal versions come first, because a function may fail on a conflict, or describe it in an extra property. */
function* findWrapper(call: string, { conflict, tryCall }: CallTrial): Steps<string | undefined> {
  for (const probe of [equalVersions(conflict), conflict]) {
    const result = yield* tryCall(call, probe);
    if ('error' in result) continue;

    const data = mapConflict(plainConflict(probe), parsedIfText);
    const value = toPlain(result.value) ?? null;
    if (textOf(value) === textOf(data.siblings[0])) return undefined;

    const name = wrapperNameIn(mapParts(value, parsedIfText), data);
    if (name !== undefined) return name;
  }
  return undefined;
}

/** Completes a call whose merged value is in a property or an argument, or that needs Date objects. */
export function* completeCall(call: string, trial: CallTrial): Steps<string> {
  const withDates: CallTrial = { ...trial, tryCall: (inner, data) => trial.tryCall(`withDates(${inner})`, data) };
  const [, dated] = /^withDates\((.*)\)$/s.exec(call) ?? [];
  const result = yield* trial.tryCall(call);
  const hasFailed = 'error' in result && result.error !== NO_VALUE;
  if (dated !== undefined || (hasFailed && 'value' in (yield* withDates.tryCall(call))))
    return `withDates(${yield* completeCall(dated ?? call, withDates)})`;

  const wrapper = yield* findWrapper(call, trial);
  if (wrapper !== undefined) return withProperty(call, wrapper);

  const isMerged = 'value' in result && resemblesUserData(toPlain(result.value), plainConflict(trial.conflict));
  return isMerged || hasFailed ? call : ((yield* yieldChangedTarget(call, trial)) ?? call);
}

/** A function for other data may find none of its fields, and return an empty object. */
export const isEmptied = (value: Conflict['base'], { siblings }: Conflict): boolean =>
  textOf(toPlain(value)) === '{}' && siblings.every((one) => textOf(one) !== '{}');

/** Counts the places that a call gets wrong. Infinity if it gives nothing like the user's data. */
function* countMistakes(call: string, { conflict, tryCall }: CallTrial): Steps<number> {
  const result = yield* tryCall(call);
  if ('error' in result) return result.missingImport === undefined ? Infinity : 0;

  const data = plainConflict(conflict);
  const value = toPlain(result.value);
  if (value !== undefined && (!resemblesUserData(value, data) || isEmptied(value, data))) return Infinity;

  const places = editedPlaces(data, { value });
  return places.filter(({ edits }) => edits.every(({ outcome }) => outcome === 'dropped' || outcome === 'unknown'))
    .length;
}

/** Completes the calls, and returns the first one with the fewest mistakes. */
export function* findBestCall(guesses: readonly GuessedCall[], trial: CallTrial) {
  let best: (GuessedCall & { readonly mistakes: number }) | undefined;
  for (const guess of guesses) {
    const call = yield* completeCall(guess.call, trial);
    const mistakes = yield* countMistakes(call, trial);
    if (best === undefined || mistakes < best.mistakes) best = { ...guess, call, mistakes };
  }
  if (best === undefined) throw new Error('broken invariant: there is a call to try');
  return best;
}

/** Returns one call for each function, best first. Without a trial, only names and parameters count. */
export function* guessCalls(functions: readonly RankedFunction[], trial?: CallTrial): Steps<readonly GuessedCall[]> {
  const guesses: (GuessedCall & { readonly score: number })[] = [];
  for (const [i, found] of functions.entries()) {
    const tried = trial && i < MAX_TRIED_FUNCTIONS ? yield* findBestCall(candidateCalls(found), trial) : undefined;
    const guess = tried ?? candidateCalls(found)[0];
    const works = tried !== undefined && tried.mistakes < Infinity;
    if (guess !== undefined) guesses.push({ ...guess, score: found.score + (works ? POINTS_FOR_WORKING : 0) });
  }
  return guesses.sort((a, b) => b.score - a.score);
}
