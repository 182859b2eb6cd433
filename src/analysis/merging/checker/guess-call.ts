// Proposes a call for each function of a file, by trying a few on the user's conflict. A guess only fills the Call line.
import { tryIgnoringLabError } from '../../../base/lab-error';
import { type Steps, wait } from '../../../base/maybe-promise';
import { likelySignature, parseSignature, roleOf, SIGNATURES } from '../../../base/text/merge-signature';
import { callFromSignature, parseCall, withProperty } from '../../../sandbox/modules/call-line';
import type { RankedFunction } from '../../../sandbox/modules/main-function';
import { editedPlaces } from '../model/edit-outcomes';
import { type Conflict, textOf } from '../model/field';
import { plainConflict, toPlain } from '../model/tagged';
import { findWrapperName, resemblesUserData } from './calling';
import { asPassed, type Evaluator, type MergeResult, NO_VALUE, runCall } from './run-call';

export interface CallTrial {
  /** The base and two siblings. */
  readonly conflict: Conflict;
  /** `data` replaces the conflict. */
  readonly tryCall: (call: string, data?: Conflict) => Steps<MergeResult>;
}

export function trialOf(evaluate: Evaluator, { base, siblings }: Conflict): CallTrial {
  const conflict = { base, siblings: siblings.slice(0, 2) };
  return {
    conflict,
    *tryCall(call, data = conflict) {
      const plan = tryIgnoringLabError(() => parseCall(call));
      if (plan === undefined) return { error: 'the call is invalid', kind: 'crashed' };
      return yield* wait(runCall(evaluate, plan, asPassed(plan, data)));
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

/** The plausible calls of a function, most likely first. */
export function candidateCalls(found: GuessedCall['found']): readonly GuessedCall[] {
  const { callee, parameters, source, isHandler } = found;
  const inputs = parameters.filter((name, i) => i < 2 || !isOptionsParameter(name));
  const likely = isHandler ? 'rxdb' : likelySignature(inputs, source);
  const callsAs = (...signatures: string[]) =>
    signatures.map((signature) => ({ call: callFromSignature(callee, signature), found, signature }));

  const [, instance, method] = /^(new .+\(\))\.(.+)$/.exec(callee) ?? [];
  if (instance !== undefined && likely === '(siblings)') {
    const others = ['remote', `Object.assign(${instance}, remote)`];
    const targets = [`Object.assign(${instance}, local)`, `(local = Object.assign(${instance}, local))`];
    const calls = others.flatMap((other) => targets.map((target) => `${target}.${method}(${other})`));
    return [...calls.map((call) => ({ call, found, signature: likely })), ...callsAs(likely)];
  }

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

/** Completes a call whose merged value is in a property or an argument, or that needs Date objects. */
export function* completeCall(call: string, trial: CallTrial): Steps<string> {
  const result = yield* trial.tryCall(call);
  if ('value' in result) {
    const data = plainConflict(trial.conflict);
    const value = toPlain(result.value);
    const wrapper = findWrapperName(value, data.siblings[0], data);
    if (wrapper !== undefined) return withProperty(call, wrapper);
    if (resemblesUserData(value, data)) return call;
  } else if (result.error !== NO_VALUE) {
    const withDates = { ...trial, tryCall: (inner: string) => trial.tryCall(`withDates(${inner})`) };
    return 'value' in (yield* withDates.tryCall(call)) ? `withDates(${yield* completeCall(call, withDates)})` : call;
  }
  return (yield* yieldChangedTarget(call, trial)) ?? call;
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

/** Returns the call with the fewest mistakes, or undefined if none gives anything like the user's data. */
export function* findWorkingCall(found: GuessedCall['found'], trial: CallTrial): Steps<GuessedCall | undefined> {
  let best: GuessedCall | undefined;
  let fewest = Infinity;
  for (const guess of candidateCalls(found)) {
    const call = yield* completeCall(guess.call, trial);
    const mistakes = yield* countMistakes(call, trial);
    if (mistakes < fewest) [best, fewest] = [{ ...guess, call }, mistakes];
  }
  return best;
}

/** Returns one call for each function, best first. Without a trial, only names and parameters count. */
export function* guessCalls(functions: readonly RankedFunction[], trial?: CallTrial): Steps<readonly GuessedCall[]> {
  const guesses: (GuessedCall & { readonly score: number })[] = [];
  for (const [i, found] of functions.entries()) {
    const working = trial && i < MAX_TRIED_FUNCTIONS ? yield* findWorkingCall(found, trial) : undefined;
    const guess = working ?? candidateCalls(found)[0];
    if (guess !== undefined) guesses.push({ ...guess, score: found.score + (working ? POINTS_FOR_WORKING : 0) });
  }
  return guesses.sort((a, b) => b.score - a.score);
}
