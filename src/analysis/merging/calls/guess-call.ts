// Proposes a call for each function of a file, by trying a few on the user's conflict. A guess only fills the Call line.
import { likelySignature, parseSignature, roleOf, SIGNATURES } from '../../../base/text/merge-signature';
import { callFromSignature, withProperty } from '../../../sandbox/modules/call-line';
import type { RankedFunction } from '../../../sandbox/modules/main-function';
import { findWrapperName, resemblesUserData } from '../checker/calling';
import { type MergeResult, NO_VALUE } from '../checker/run-call';
import { editedPlaces } from '../model/edit-outcomes';
import { type Conflict, textOf } from '../model/field';
import { plainConflict, toPlain } from '../model/tagged';

export interface CallTrial {
  /** The base and two siblings. */
  readonly conflict: Conflict;
  /** `data` replaces the conflict. */
  readonly tryCall: (call: string, data?: Conflict) => MergeResult;
}

const MAX_TRIED_FUNCTIONS = 12;
/** Small, so that a merge function that crashes still outranks a helper that works. */
const POINTS_FOR_WORKING = 1.5;
const OPTIONS_PARAMETER = /^_?(opt|config|settings|strategy|context|ctx|path|depth)/i;

export const isOptionsParameter = (name: string): boolean => OPTIONS_PARAMETER.test(name);

export interface GuessedCall {
  readonly call: string;
  readonly found: RankedFunction;
  /** The arguments that `call` passes. */
  readonly signature: string;
}

/** The plausible calls of a function, most likely first. */
function candidateCalls(found: RankedFunction): readonly GuessedCall[] {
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
  if (inputs.length < 2 && likely.includes('siblings')) return callsAs(likely, '(a, b)');
  if (likely === '(a, b)' && roleOf(inputs[1] ?? '') === undefined) return callsAs(likely, SIGNATURES[0]);
  return callsAs(likely);
}

/** Passes an empty object for each parameter that the guess leaves out. */
export function withEmptyArguments({ found, signature }: GuessedCall, trial: CallTrial): string {
  const missing = found.parameters.length - (parseSignature(signature)?.args.length ?? 0);
  const filled = signature.replace(/\b_\b/g, '{}').replace(/\)$/, `${', {}'.repeat(Math.max(0, missing))})`);
  return completeCall(callFromSignature(found.callee, filled), trial);
}

/** For a call that returns nothing, returns one that yields the argument that it changes. */
export function yieldChangedTarget(call: string, { conflict, tryCall }: CallTrial): string | undefined {
  const [local, remote] = conflict.siblings;
  const expression = call.trim().replace(/;$/, '');

  for (const [name, before] of Object.entries({ local, remote, base: conflict.base })) {
    const awaiting = `(await ${expression}, ${name})`;
    const result = tryCall(awaiting);
    if ('error' in result || textOf(result.value) === textOf(before)) continue;

    const immediate = `(${expression}, ${name})`;
    const early = tryCall(immediate);
    return 'value' in early && textOf(early.value) === textOf(result.value) ? immediate : awaiting;
  }
  return undefined;
}

/** Completes a call whose merged value is in a property or an argument, or that needs Date objects. */
function completeCall(call: string, trial: CallTrial): string {
  const result = trial.tryCall(call);
  if ('value' in result) {
    const data = plainConflict(trial.conflict);
    const value = toPlain(result.value);
    const wrapper = findWrapperName(value, data.siblings[0], data);
    if (wrapper !== undefined) return withProperty(call, wrapper);
    if (resemblesUserData(value, data)) return call;
  } else if (result.error !== NO_VALUE) {
    const withDates = { ...trial, tryCall: (inner: string) => trial.tryCall(`withDates(${inner})`) };
    return 'value' in withDates.tryCall(call) ? `withDates(${completeCall(call, withDates)})` : call;
  }
  return yieldChangedTarget(call, trial) ?? call;
}

/** Counts the places that a call gets wrong. Infinity if it gives nothing like the user's data. */
function countMistakes(call: string, { conflict, tryCall }: CallTrial): number {
  const result = tryCall(call);
  if ('error' in result) return result.missingImport === undefined ? Infinity : 0;

  const data = plainConflict(conflict);
  const value = toPlain(result.value);
  if (value !== undefined && !resemblesUserData(value, data)) return Infinity;

  const places = editedPlaces(data, { value });
  return places.filter(({ edits }) => edits.every(({ outcome }) => outcome === 'dropped' || outcome === 'unknown'))
    .length;
}

/** Returns one call for each function, best first. Without a trial, only names and parameters count. */
export function guessCalls(functions: readonly RankedFunction[], trial?: CallTrial): readonly GuessedCall[] {
  const guesses = functions.flatMap((found, i) => {
    const candidates = candidateCalls(found);
    const untried = candidates.slice(0, 1).map((guess) => ({ ...guess, score: found.score }));
    if (trial === undefined || i >= MAX_TRIED_FUNCTIONS) return untried;

    const [best] = candidates
      .map((guess) => ({ ...guess, call: completeCall(guess.call, trial) }))
      .map((guess) => ({ ...guess, mistakes: countMistakes(guess.call, trial) }))
      .filter(({ mistakes }) => mistakes < Infinity)
      .sort((a, b) => a.mistakes - b.mistakes);
    return best === undefined ? untried : [{ ...best, score: found.score + POINTS_FOR_WORKING }];
  });
  return guesses.sort((a, b) => b.score - a.score);
}
