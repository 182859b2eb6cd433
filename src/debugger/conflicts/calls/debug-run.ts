// Runs pasted code on the user's own conflict, for the conflict debugger.
import { LabError } from '#base/lab-error.ts';
import { runSteps } from '#base/maybe-promise.ts';
import { fixedTimeFor } from '#simulator/sandbox/fixed-time.ts';
import { parseCall } from '#simulator/sandbox/modules/call-line.ts';
import {
  type Binding,
  type CodeFailure,
  type LoadedModules,
  loadModules,
  NO_FUNCTION,
} from '#simulator/sandbox/modules/load-modules.ts';
import { sandbox } from '#simulator/sandbox/sandbox.ts';
import type { CallDoubt } from '../checker/call-doubt';
import { MAX_RESULT_LENGTH, type MergeCheck, type MergeCheckInput, parseMergeCheck } from '../checker/check-input';
import { chooseSandboxCall } from '../checker/choose-call';
import { trialOf, yieldChangedTarget } from '../checker/guess-call';
import { buildReplay, type Replay } from '../checker/replay';
import {
  type Evaluator,
  findResultShape,
  type MergeResult,
  NO_VALUE,
  type ObservedConflict,
  observeConflict,
  type ResultShape,
} from '../checker/run-call';
import { loadOwnInvariant } from '../checker/user-code';

export interface DebugRun {
  /** The user's call, or else the best guess. */
  readonly call?: string | undefined;
  /** A call for each of the file's functions and methods, best first. */
  readonly offers?: readonly string[];
  /** Set if the call is a guess that cannot be trusted with a verdict. */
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
  readonly shape?: ResultShape;
  readonly skippedImports?: readonly string[];
  /** For a module in Node: what it printed as it loaded, and any warning about loading it. */
  readonly loadLogs?: readonly string[];
}

async function makeCall(check: MergeCheck, modules: LoadedModules, call: string): Promise<DebugRun> {
  const isolated = await sandbox();
  const evaluate: Evaluator = (caller, args) => modules.evaluate(isolated, caller, args);
  const ran = await runSteps(observeConflict(evaluate, parseCall(call), check, await loadOwnInvariant(check)));
  const explain = (result: MergeResult) => ('error' in result ? modules.explain(result) : result);
  const observed = { ...ran, results: [explain(ran.results[0]), explain(ran.results[1])] } as const;

  const [given] = observed.results;
  const failure = 'error' in given ? given : undefined;
  const exceedsLimit = failure?.name === 'InternalError' && failure.unsupported === undefined;
  if (failure?.missingImport !== undefined || exceedsLimit) return { failure };

  const targetCall =
    failure?.error === NO_VALUE ? await runSteps(yieldChangedTarget(call, trialOf(evaluate, check))) : undefined;
  const merged = 'value' in given ? given.value : undefined;
  const { base, siblings, mergeFunction, imports: mergeImports } = check;
  const conflict = { base, siblings, merged, error: failure?.error };
  const replay = await buildReplay(conflict, { mergeFunction, mergeCall: call, mergeImports });
  return { failure, observed, targetCall, replay, shape: await findResultShape(evaluate, parseCall(call), check) };
}

/** Bad input is returned as a failure. */
export async function runDebugCall(input: MergeCheckInput): Promise<DebugRun> {
  let loaded: DebugRun = {};
  try {
    const check = parseMergeCheck(input);
    const { mergeFunction = '', imports, base, siblings } = check;
    const nowMs = fixedTimeFor([base, siblings]);
    const modules = loadModules(await sandbox(), mergeFunction, {
      imports,
      nowMs,
      tracksInfluence: true,
      maxReplyLength: MAX_RESULT_LENGTH,
    });
    if ('error' in modules) return { failure: modules };

    const { offers, chosen } = chooseSandboxCall(check, modules, await sandbox());
    const call = check.call ?? chosen?.call;
    if (call === undefined) return { offers, failure: modules.skipped[0] ?? NO_FUNCTION };

    const skipped = modules.skipped.filter(({ isDeferred }) => !isDeferred);
    loaded = {
      call,
      offers,
      skipped,
      bindings: modules.bindings,
      skippedImports: modules.skippedImports,
      doubt: chosen?.doubt,
    };
    return { ...loaded, ...(await makeCall(check, modules, call)) };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return { ...loaded, failure: { error: thrown.message } };
  }
}
