// Runs pasted code on the user's own conflict, for the conflict debugger.
import { LabError, tryIgnoringLabError } from '../../../base/lab-error';
import { expectSync, runSteps } from '../../../base/maybe-promise';
import { callFromSignature, parseCall } from '../../../sandbox/modules/call-line';
import { type CodeFailure, type LoadedModules, loadModules } from '../../../sandbox/modules/load-modules';
import { type Sandbox, sandbox } from '../../../sandbox/sandbox';
import { type MergeCheck, type MergeCheckInput, parseMergeCheck } from '../checker/check-input';
import { findMainFunction, rankFunctions } from '../checker/rank-functions';
import { buildReplay, type Replay } from '../checker/replay';
import { asPassed, NO_VALUE, type ObservedConflict, observeConflict, runCall } from '../checker/run-call';
import { fixedTimeFor, NO_FUNCTION } from '../checker/user-code';
import type { Conflict } from '../model/field';
import { type CallTrial, guessCalls, yieldChangedTarget } from './guess-call';

export interface DebugRun {
  /** The user's call, or else the best guess. */
  readonly call?: string | undefined;
  /** A call for each of the file's functions and methods, best first. */
  readonly offers?: readonly string[];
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
    tryCall(call) {
      const plan = tryIgnoringLabError(() => parseCall(call));
      if (plan === undefined) return { error: 'the call is invalid', kind: 'crashed' };
      return expectSync(runCall((...args) => modules.evaluate(run, ...args), plan, asPassed(plan, conflict)));
    },
  };
}

async function offerCalls(check: MergeCheck, modules: LoadedModules): Promise<readonly string[]> {
  const { batch } = await sandbox();
  const ranked = rankFunctions(modules.functions);
  const guesses = batch((run) => guessCalls(ranked, trialOf(modules, run, check))) ?? guessCalls(ranked);

  const { signature, mergeFunction = '' } = check;
  const main = signature && (await findMainFunction(mergeFunction, ranked));
  const declared = signature && main ? [callFromSignature(main.callee, signature)] : [];
  return [...new Set([...declared, ...guesses])];
}

async function makeCall(check: MergeCheck, modules: LoadedModules, call: string): Promise<DebugRun> {
  const run = await sandbox();
  const observed = await runSteps(observeConflict((...args) => modules.evaluate(run, ...args), parseCall(call), check));

  const [given] = observed.results;
  const failure = 'error' in given ? given : undefined;
  if (failure?.missingImport !== undefined || failure?.name === 'InternalError') return { failure };

  const targetCall = failure?.error === NO_VALUE ? yieldChangedTarget(call, trialOf(modules, run, check)) : undefined;
  const merged = 'value' in given ? given.value : undefined;
  const conflict = { ...observed.conflict, merged, error: failure?.error };
  const replay = await buildReplay(conflict, check.mergeFunction ?? '', modules, call);
  return { failure, observed, targetCall, replay };
}

/** Bad input is returned as a failure. */
export async function runDebugCall(input: MergeCheckInput): Promise<DebugRun> {
  let loaded: DebugRun = {};
  try {
    const check = parseMergeCheck(input);
    const modules = loadModules(await sandbox(), check.mergeFunction ?? '', check.imports, fixedTimeFor(check));
    if ('error' in modules) return { failure: modules };

    const offers = await offerCalls(check, modules);
    const call = check.call ?? offers[0];
    if (call === undefined) return { offers, failure: modules.skipped[0] ?? NO_FUNCTION };

    loaded = { call, offers, skipped: modules.skipped.filter(({ isDeferred }) => !isDeferred) };
    return { ...loaded, ...(await makeCall(check, modules, call)) };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return { ...loaded, failure: { error: thrown.message } };
  }
}
