// Chooses the call if the user wrote none. The debugger and the checker both choose here, so that they make the same one.
import { expectSync, runSteps, type Steps } from '#base/maybe-promise.ts';
import { findDefaultCall } from '#simulator/sandbox/modules/default-call.ts';
import type { LoadedModules } from '#simulator/sandbox/modules/load-modules.ts';
import { rankFunctions } from '#simulator/sandbox/modules/main-function.ts';
import type { BatchingSandbox, Sandbox } from '#simulator/sandbox/sandbox.ts';
import { propertyOf } from '../model/field';
import { type CallDoubt, findDoubt } from './call-doubt';
import type { MergeCheck } from './check-input';
import {
  callAs,
  candidateCalls,
  findBestCall,
  type GuessedCall,
  guessCalls,
  trialOf,
  withEmptyArguments,
} from './guess-call';
import type { ModuleFunction } from './module-function';

export interface ChosenCall extends GuessedCall {
  readonly doubt: CallDoubt | undefined;
  /** For code in the sandbox: the call that a cluster makes without `mergeCall`, if that is another one. */
  readonly callOnNodes?: string | undefined;
}

/** `offers` has a call for each function, best first. Nothing is chosen if there is no function, or if the check has a call. */
export function chooseSandboxCall(check: MergeCheck, modules: LoadedModules, isolated: BatchingSandbox) {
  const functions = rankFunctions(modules.functions);
  const isStated = check.signature !== undefined;
  const byDefault = findDefaultCall(isolated, modules, check.mergeFunction ?? '');
  const onNodes = byDefault && callAs(byDefault.main, byDefault.signature);

  /** Code that was written for a cluster may have parameters whose names say nothing, or mislead. */
  const finalistsWith = (guess: GuessedCall | undefined): readonly GuessedCall[] => {
    if (onNodes === undefined || guess === undefined) return [];
    if (isStated) return [onNodes];
    if (guess.found.callee !== onNodes.found.callee || guess.signature === onNodes.signature) return [guess];
    return byDefault?.warning === undefined ? [onNodes, guess] : [guess, onNodes];
  };

  function* choose(run: Sandbox, triesAll: boolean): Steps<{ offers: readonly string[]; chosen?: ChosenCall }> {
    const trial = trialOf((caller, args) => modules.evaluate(run, caller, args), check);
    const guesses = yield* guessCalls(functions, triesAll ? trial : undefined);
    const finalists = finalistsWith(guesses[0]);
    const needsTrial = triesAll && (isStated || finalists.length > 1);
    const best = needsTrial && finalists.length > 0 ? yield* findBestCall(finalists, trial) : finalists[0];
    if (best === undefined) return { offers: [] };

    const offer = (...first: string[]) => [...new Set([...first, ...guesses.map(({ call }) => call)])];
    if (check.call !== undefined) return { offers: offer(best.call) };

    const doubt = yield* findDoubt({ ...best, functions, isStated }, trial);
    const filled = doubt?.kind === 'omitted-parameters' ? [yield* withEmptyArguments(best, trial)] : [];
    const callOnNodes = onNodes?.call === best.call ? undefined : onNodes?.call;
    return { offers: offer(best.call, ...filled), chosen: { ...best, doubt, callOnNodes } };
  }

  // A batch ends if a call exceeds a limit. Trying every function in isolation would then take too long.
  return (
    isolated.batch((run) => expectSync(runSteps(choose(run, true)))) ?? expectSync(runSteps(choose(isolated, false)))
  );
}

export function* chooseModuleCall(
  check: MergeCheck,
  { found, functions, evaluate }: ModuleFunction,
): Steps<ChosenCall> {
  const trial = trialOf(evaluate, check);
  const guesses = candidateCalls(found);
  // A PouchDB resolver never gets histories, so they come from an export, which says nothing about the caller.
  const isPouchDb =
    !check.ancestry?.hasHistories &&
    ['(a, b)', '(local, remote)'].includes(guesses[0]?.signature ?? '') &&
    check.siblings.every((one) => propertyOf(one, '_rev') !== undefined);
  const { signature = isPouchDb ? 'pouchdb' : undefined } = check;

  const best = yield* findBestCall(signature === undefined ? guesses : [callAs(found, signature)], trial);
  const guess = { ...best, functions: rankFunctions(functions), isStated: check.signature !== undefined };
  return { ...best, doubt: yield* findDoubt(guess, trial) };
}
