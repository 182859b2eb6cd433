// Runs pasted code on the user's own conflict, for the conflict debugger.
import { LabError, tryIgnoringLabError } from '../../../base/lab-error';
import { expectSync, runSteps } from '../../../base/maybe-promise';
import { fixedTimeFor } from '../../../sandbox/fixed-time';
import { callFromSignature, parseCall } from '../../../sandbox/modules/call-line';
import { findDefaultCall } from '../../../sandbox/modules/default-call';
import {
  type Binding,
  type CodeFailure,
  type LoadedModules,
  loadModules,
  NO_FUNCTION,
} from '../../../sandbox/modules/load-modules';
import { rankFunctions } from '../../../sandbox/modules/main-function';
import { type Sandbox, sandbox } from '../../../sandbox/sandbox';
import { findOmittedParameters, resemblesUserData } from '../checker/calling';
import { type MergeCheck, type MergeCheckInput, parseMergeCheck } from '../checker/check-input';
import type { CallDoubt } from '../checker/own-verdict';
import { buildReplay, type Replay } from '../checker/replay';
import {
  asPassed,
  type MergeResult,
  NO_VALUE,
  type ObservedConflict,
  observeConflict,
  runCall,
} from '../checker/run-call';
import { type Conflict, isPresent } from '../model/field';
import { plainConflict, toPlain } from '../model/tagged';
import {
  type CallTrial,
  type GuessedCall,
  guessCalls,
  isOptionsParameter,
  withEmptyArguments,
  yieldChangedTarget,
} from './guess-call';

export interface DebugRun {
  /** The user's call, or else the best guess. */
  readonly call?: string | undefined;
  /** A call for each of the file's functions and methods, best first. */
  readonly offers?: readonly string[];
  /** Set if the call is a guess that does not fit the function. */
  readonly doubt?: CallDoubt | undefined;
  /** The names that a call can use, and how the file exports them. */
  readonly bindings?: readonly Binding[];
  /** If the call changes an argument and returns nothing: a call that yields the argument. */
  readonly targetCall?: string | undefined;
  /** The top-level statements that failed, and whose effect is missing. */
  readonly skipped?: readonly CodeFailure[];
  /** The error of loading the code, or of the call in the given order. */
  readonly failure?: CodeFailure | undefined;
  /** Undefined if the code does not load, lacks an import or does not end. */
  readonly observed?: ObservedConflict;
  readonly replay?: Replay;
}

function trialOf(modules: LoadedModules, run: Sandbox, { base, siblings }: Conflict): CallTrial {
  const conflict = { base, siblings: siblings.slice(0, 2) };
  return {
    conflict,
    tryCall(call, data = conflict) {
      const plan = tryIgnoringLabError(() => parseCall(call));
      if (plan === undefined) return { error: 'the call is invalid', kind: 'crashed' };
      return expectSync(runCall((...args) => modules.evaluate(run, ...args), plan, asPassed(plan, data)));
    },
  };
}

/** Returns the reason why a guess may be to blame for the result of the user's conflict. */
function findDoubt(guess: GuessedCall, modules: LoadedModules, trial: CallTrial): CallDoubt | undefined {
  const { call, found, signature } = guess;
  const data = plainConflict(trial.conflict);
  const isUseless = (result: MergeResult) =>
    'error' in result
      ? result.missingImport === undefined && result.unsupported === undefined
      : result.value !== undefined && !resemblesUserData(toPlain(result.value), data);
  const result = trial.tryCall(call);
  const fails = isUseless(result);

  const names = findOmittedParameters({ ...found, functionSource: found.source }, signature, false)
    .filter(({ name, isOptional }) => !isOptional && (fails || !isOptionsParameter(name)))
    .map(({ name }) => name);
  // If the error is the same with an empty object in their place, they did not cause it.
  const filled = names.length > 0 && 'error' in result ? trial.tryCall(withEmptyArguments(guess, trial)) : undefined;
  const isSameError = filled !== undefined && 'error' in filled && 'error' in result && filled.error === result.error;
  if (names.length > 0 && !isSameError) return { kind: 'omitted-parameters', names };

  const isOnlyExport = found.isExported && modules.functions.filter(({ isExported }) => isExported).length === 1;
  if (!fails || found.isDefault || isOnlyExport || modules.functions.length === 1) return undefined;

  // Any merge function can merge a version with itself. If this one can, it fails because of the conflict.
  const sibling = trial.conflict.siblings.find(isPresent);
  const trivial = trial.tryCall(call, { base: trial.conflict.base ?? sibling, siblings: [sibling, sibling] });
  return isUseless(trivial) ? { kind: 'wrong-function' } : undefined;
}

/** Returns the calls to offer, best first, and the doubt about the best one. */
async function offerCalls(check: MergeCheck, modules: LoadedModules) {
  const isolated = await sandbox();
  const ranked = rankFunctions(modules.functions);
  const onNodes = findDefaultCall(isolated, modules, check.mergeFunction ?? '');
  const declared = check.signature && onNodes && callFromSignature(onNodes.main.callee, check.signature);

  const offers = isolated.batch((run) => {
    const trial = trialOf(modules, run, check);
    const guesses = guessCalls(ranked, trial);
    const [best] = guesses;
    const doubt = best && !declared ? findDoubt(best, modules, trial) : undefined;
    const filled = best && doubt?.kind === 'omitted-parameters' ? [withEmptyArguments(best, trial)] : [];
    return { calls: guesses.map(({ call }) => call).toSpliced(1, 0, ...filled), doubt };
  }) ?? { calls: guessCalls(ranked).map(({ call }) => call), doubt: undefined };

  return { ...offers, calls: [...new Set(declared ? [declared, ...offers.calls] : offers.calls)] };
}

async function makeCall(check: MergeCheck, modules: LoadedModules, call: string): Promise<DebugRun> {
  const run = await sandbox();
  const ran = await runSteps(observeConflict((...args) => modules.evaluate(run, ...args), parseCall(call), check));
  const explain = (result: MergeResult) => ('error' in result ? modules.explain(result) : result);
  const observed = { ...ran, results: [explain(ran.results[0]), explain(ran.results[1])] } as const;

  const [given] = observed.results;
  const failure = 'error' in given ? given : undefined;
  const exceedsLimit = failure?.name === 'InternalError' && failure.unsupported === undefined;
  if (failure?.missingImport !== undefined || exceedsLimit) return { failure };

  const targetCall = failure?.error === NO_VALUE ? yieldChangedTarget(call, trialOf(modules, run, check)) : undefined;
  const merged = 'value' in given ? given.value : undefined;
  const { base, siblings, mergeFunction, imports: mergeImports } = check;
  const conflict = { base, siblings, merged, error: failure?.error };
  const replay = await buildReplay(conflict, { mergeFunction, mergeCall: call, mergeImports });
  return { failure, observed, targetCall, replay };
}

/** Bad input is returned as a failure. */
export async function runDebugCall(input: MergeCheckInput): Promise<DebugRun> {
  let loaded: DebugRun = {};
  try {
    const check = parseMergeCheck(input);
    const { mergeFunction = '', imports, base, siblings } = check;
    const nowMs = fixedTimeFor([base, siblings]);
    const modules = loadModules(await sandbox(), mergeFunction, { imports, nowMs, tracksInfluence: true });
    if ('error' in modules) return { failure: modules };

    const { calls: offers, doubt } = await offerCalls(check, modules);
    const call = check.call ?? offers[0];
    if (call === undefined) return { offers, failure: modules.skipped[0] ?? NO_FUNCTION };

    const skipped = modules.skipped.filter(({ isDeferred }) => !isDeferred);
    loaded = { call, offers, skipped, bindings: modules.bindings, doubt: check.call === undefined ? doubt : undefined };
    return { ...loaded, ...(await makeCall(check, modules, call)) };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return { ...loaded, failure: { error: thrown.message } };
  }
}
