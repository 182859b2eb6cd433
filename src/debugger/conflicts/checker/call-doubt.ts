// Decides whether a guessed call can be trusted with a verdict. It cannot if it does not fit the function, or if another
// reasonable call gives another result.
import type { Steps } from '#base/maybe-promise.ts';
import { parameterName } from '#base/text/parameters.ts';
import { isSideName, parseSignature, roleOf } from '#simulator/sandbox/merge-signature.ts';
import { callFromSignature } from '#simulator/sandbox/modules/call-line.ts';
import type { RankedFunction } from '#simulator/sandbox/modules/main-function.ts';
import { editedPlaces, showsLoss } from '../model/edit-outcomes';
import { type Conflict, isObject, textOf } from '../model/field';
import { plainConflict, toPlain } from '../model/tagged';
import {
  equalVersions,
  findOmittedParameters,
  otherArgumentOrders,
  resemblesUserData,
  signatureFromParameterNames,
} from './calling';
import {
  type CallTrial,
  callAs,
  candidateCalls,
  completeCall,
  findBestCall,
  type GuessedCall,
  guessCalls,
  isEmptied,
  isOptionsParameter,
  withEmptyArguments,
} from './guess-call';
import type { MergeResult } from './run-call';

export interface Candidate {
  readonly call: string;
  readonly result: MergeResult;
}

/** Why a result may be the fault of the guessed call, and not of the function. */
export type CallDoubt =
  | { readonly kind: 'omitted-parameters'; readonly names: readonly string[] }
  | { readonly kind: 'misfit' }
  | { readonly kind: 'candidates'; readonly candidates: readonly Candidate[] };

interface Guess extends GuessedCall {
  /** The functions from which it was chosen. Empty if the user named it. */
  readonly functions: readonly RankedFunction[];
  /** True if the user gave the signature, so that only the function is a guess. */
  readonly isStated: boolean;
}

/** A function that ranks this much lower is still as likely to be the merge function. An export counts for more. */
const SCORE_MARGIN = 2;
const MAX_OTHER_FUNCTIONS = 4;
const DIFF_PARAMETER = /(changes|diff|patch|delta|edits|updates)$/i;
const CALLBACK_PARAMETER = /^(on[A-Z]|log)/;

const placesOf = (value: Conflict['base'], { conflict }: CallTrial) =>
  editedPlaces(plainConflict(conflict), { value: toPlain(value) });

const isUseless = (result: MergeResult, { conflict }: CallTrial): boolean =>
  'error' in result ||
  (result.value !== undefined && !resemblesUserData(toPlain(result.value), plainConflict(conflict)));

/** Any merge function can merge a version with itself. If this one can, it fails only because of the conflict. */
function* mergesEqualVersions(call: string, trial: CallTrial): Steps<boolean> {
  const equal = equalVersions(trial.conflict);
  const first = yield* trial.tryCall(call, equal);
  // A function may decline whenever both sides differ from the base.
  const result = 'declinedWith' in first ? yield* trial.tryCall(call, { ...equal, base: equal.siblings[0] }) : first;
  return 'value' in result && !isUseless(result, trial) && !isEmptied(result.value, equal);
}

function* findOmitted(guess: Guess, result: MergeResult, trial: CallTrial): Steps<readonly string[]> {
  const { found, signature, isStated } = guess;
  const fails = isUseless(result, trial);
  const loses = 'value' in result && placesOf(result.value, trial).some(showsLoss);
  const matters = ({ name, isOptional }: { readonly name: string; readonly isOptional: boolean }) =>
    isOptional
      ? loses && !isOptionsParameter(name) && !CALLBACK_PARAMETER.test(name)
      : fails || !isOptionsParameter(name);

  const omitted = findOmittedParameters(found, signature, isStated);
  const names = omitted.filter(matters).map(({ name }) => name);
  if (names.length === 0 || !('error' in result)) return names;

  // If the error is the same with an empty object in their place, they did not cause it.
  const filled = yield* trial.tryCall(yield* withEmptyArguments(guess, trial));
  return 'error' in filled && filled.error === result.error ? [] : names;
}

/** A call that passes only the changed fields of each side whose parameter is named like `localChanges`. */
function callWithDiffs({ found, signature }: Guess, { base, siblings }: Conflict): readonly string[] {
  const named = (parseSignature(signature)?.args ?? []).flatMap((argument, i) =>
    'fields' in argument ? argument.fields : [[parameterName(found.parameters[i] ?? ''), argument] as const],
  );
  const sides = named.flatMap(([name, part]) => (DIFF_PARAMETER.test(name) && 'role' in part ? part.role : []));
  if (sides.length === 0 || ![base, ...siblings].every(isObject)) return [];

  const changed = '([key, value]) => JSON.stringify(value) !== JSON.stringify(base[key])';
  const call = callFromSignature(found.callee, signature).replace(/(?<![\w$.])(local|remote)(?![\w$:.(])/g, (side) =>
    sides.some((one) => one === side) ? `Object.fromEntries(Object.entries(${side}).filter(${changed}))` : side,
  );
  return [call];
}

/** The other ways to pass the versions that the parameters' names leave open. */
function otherReadings(guess: Guess, conflict: Conflict): readonly string[] {
  const { found, signature } = guess;
  const names = found.parameters.map(parameterName);
  const diffs = callWithDiffs(guess, conflict);
  if (names.some((name) => roleOf(name) === 'base')) return diffs;

  const basePosition = (order: string) => order.split(',').findIndex((part) => part.includes('base'));
  const orders = (basePosition(signature) < 0 ? [] : otherArgumentOrders(signature, found))
    .filter((order) => !isSideName(names[basePosition(order)] ?? ''))
    .map((order) => callFromSignature(found.callee, order));
  return [...diffs, ...orders, ...candidateCalls(found).map(({ call }) => call)];
}

/** The user's signature stands, unless the parameters allow another one that gets more of the conflict right. */
function* findBetterSignature({ found, signature }: Guess, trial: CallTrial): Steps<readonly string[]> {
  const others = [signatureFromParameterNames(signature, found) ?? [], otherArgumentOrders(signature, found)].flat();
  const calls = [signature, ...others].map((one) => callAs(found, one));

  const best = yield* findBestCall(calls, trial);
  return best.signature === signature ? [] : [best.call];
}

/** A reading of the parameters under which every edit is dropped is not one that the author had in mind. */
function* findOtherReadings(guess: Guess, trial: CallTrial): Steps<readonly string[]> {
  if (guess.isStated) return yield* findBetterSignature(guess, trial);

  const calls: string[] = [];
  for (const reading of otherReadings(guess, trial.conflict)) {
    const call = yield* completeCall(reading, trial);
    const result = yield* trial.tryCall(call);
    if ('error' in result || isUseless(result, trial)) continue;

    const edits = placesOf(result.value, trial).flatMap((place) => place.edits);
    if (edits.some(({ outcome }) => outcome !== 'dropped')) calls.push(call);
  }
  return calls;
}

function* findOtherFunctions({ found, functions, signature, isStated }: Guess, trial: CallTrial) {
  const { score = 0 } = functions.find(({ callee }) => callee === found.callee) ?? {};
  const others = functions
    .filter((one) => one.callee !== found.callee && !one.isHelper && one.score >= score - SCORE_MARGIN)
    .slice(0, MAX_OTHER_FUNCTIONS);
  const guessed = isStated
    ? others.map(({ callee }) => callFromSignature(callee, signature))
    : (yield* guessCalls(others, trial)).map(({ call }) => call);

  const calls: string[] = [];
  for (const call of guessed) if (yield* mergesEqualVersions(call, trial)) calls.push(call);
  return calls;
}

/** Returns one call for each distinct pair of results in the two argument orders. */
function* distinctCandidates(calls: readonly string[], { conflict, tryCall }: CallTrial): Steps<readonly Candidate[]> {
  const keyOf = (result: MergeResult) => ('value' in result ? textOf(result.value) : 'error');
  const candidates = new Map<string, Candidate>();
  for (const call of calls) {
    const result = yield* tryCall(call, conflict);
    const swapped = yield* tryCall(call, { ...conflict, siblings: conflict.siblings.toReversed() });
    const key = `${keyOf(result)}\n${keyOf(swapped)}`;
    if (!candidates.has(key)) candidates.set(key, { call, result });
  }
  return [...candidates.values()];
}

/** A function that takes a list may be meant to get all siblings, even if it reads only two of them. */
function* findListCandidates({ call, isStated }: Guess, trial: CallTrial): Steps<readonly Candidate[]> {
  const withAll = call.replace('[local, remote]', 'siblings');
  if (isStated || withAll === call || trial.whole.siblings.length < 3) return [];
  return yield* distinctCandidates([call, withAll], { ...trial, conflict: trial.whole });
}

export function* findDoubt(guess: Guess, trial: CallTrial): Steps<CallDoubt | undefined> {
  const { call, functions, isStated } = guess;
  const result = yield* trial.tryCall(call);
  // No other call would have fared better.
  if (result.unsupported || ('error' in result && (result.needsProgram || result.name === 'InternalError')))
    return undefined;

  const names = yield* findOmitted(guess, result, trial);
  if (names.length > 0) return { kind: 'omitted-parameters', names };

  const others = [...(yield* findOtherFunctions(guess, trial)), ...(yield* findOtherReadings(guess, trial))];
  const rivals = others.filter((other) => other !== call);
  const candidates = rivals.length === 0 ? [] : yield* distinctCandidates([call, ...rivals], trial);
  if (candidates.length > 1) return { kind: 'candidates', candidates };

  const withLists = yield* findListCandidates(guess, trial);
  if (withLists.length > 1) return { kind: 'candidates', candidates: withLists };

  if (!isUseless(result, trial) || (isStated && functions.length < 2)) return undefined;
  return (yield* mergesEqualVersions(call, trial)) ? undefined : { kind: 'misfit' };
}
