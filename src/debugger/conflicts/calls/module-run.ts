// Runs a function of the user's own module on their conflict, outside the sandbox, for `ringside-lab debug`.
import { parse } from 'acorn';
import { LabError } from '#base/lab-error.ts';
import { runSteps } from '#base/maybe-promise.ts';
import { shellWord, withShellNote } from '#base/text/shell-word.ts';
import { fixedTimeFor } from '#simulator/sandbox/fixed-time.ts';
import { parseCall } from '#simulator/sandbox/modules/call-line.ts';
import { PARSER_OPTIONS } from '#simulator/sandbox/modules/parse-source.ts';
import { requireKnownNames } from '../checker/call-names';
import { type MergeCheck, parseMergeCheck } from '../checker/check-input';
import { chooseModuleCall } from '../checker/choose-call';
import { candidateCalls } from '../checker/guess-call';
import {
  bindingsOf,
  type CallListener,
  type CallOptions,
  calleeOf,
  exportedFunctions,
  exposeExports,
  findModuleFunction,
  isPredicateName,
  knownNamesOf,
} from '../checker/module-function';
import { type Evaluator, findResultShape, observeConflict } from '../checker/run-call';
import { loadOwnInvariant } from '../checker/user-code';
import type { DebugRun } from './debug-run';

export interface ModuleCall {
  readonly module: object;
  /** Without it, the call is guessed. */
  readonly call: string | undefined;
  readonly onCall: CallListener;
  /** Says where an error was thrown. `line` is set only for a place in the module's own file. */
  locate(thrown: unknown): { readonly text: string; readonly line: number | undefined } | undefined;
  /** Returns and forgets the console output so far. */
  takeLogs(): readonly string[];
}

/** Throws LabError `bad-arguments`. */
export const validateCall = (call: string): void => void parseCall(call);

/** Returns the line of the syntax error in a JavaScript or JSON file, if it has one. */
export function findSyntaxError(path: string, text: string): number | undefined {
  if (!/\.([cm]?js|json)$/.test(path)) return undefined;

  const lineIn = (sourceType: 'module' | 'commonjs') => {
    try {
      parse(path.endsWith('.json') ? `(${text})` : text, { ...PARSER_OPTIONS, sourceType });
      return undefined;
    } catch (thrown) {
      return (thrown as { readonly loc?: { readonly line: number } }).loc?.line;
    }
  };
  return lineIn('commonjs') && lineIn('module');
}

/** A call of the function as `debug` would guess it. With a conflict, it is tried, so that it yields the merged value. */
async function suggestCall(module: object, path: string, check: MergeCheck | undefined, options: CallOptions) {
  try {
    const main = findModuleFunction(module, path, options);
    return check ? (await runSteps(chooseModuleCall(check, main))).call : candidateCalls(main.found)[0]?.call;
  } catch (thrown) {
    if (!(thrown instanceof LabError) || thrown.code !== 'bad-arguments') throw thrown;
    return `${calleeOf(module, path)}(base, local, remote)`; // its class needs arguments, which only the user knows
  }
}

/**
 * Returns the path of the default export or the only candidate. Rejects with LabError `bad-arguments`, which lists a call
 * for each candidate.
 */
export async function chooseExport(module: object, input: unknown, onCall: CallListener): Promise<string> {
  const paths = exportedFunctions(module).filter((path) => !isPredicateName(path));
  if (paths.includes('default')) return 'default';

  const named = paths.filter((path) => /(merge|resolve|reconcile|conflict)[^.]*$/i.test(path));
  const [only, ...others] = named.length > 0 ? named : paths;
  if (only === undefined)
    throw new LabError('bad-arguments', 'The module exports no merge function. Export it, or give --call.');
  if (others.length === 0) return only;

  // A function whose name does not mention merging may do anything, so it is not run.
  const check = input === undefined || named.length === 0 ? undefined : parseMergeCheck(input);
  const options = { onCall, nowMs: fixedTimeFor([check?.base, check?.siblings]) };
  const lines = ['The module has several candidates. Add the call that your program makes:'];
  for (const path of [only, ...others])
    lines.push(withShellNote(`  --call ${shellWord((await suggestCall(module, path, check, options)) ?? '')}`));
  throw new LabError('bad-arguments', lines.join('\n'));
}

/** Rejects with LabError `bad-arguments` on bad input. */
export async function runModuleCall(input: unknown, target: ModuleCall): Promise<DebugRun> {
  const { module, onCall, locate, takeLogs } = target;
  const check = parseMergeCheck(input);
  const nowMs = fixedTimeFor([check.base, check.siblings]);
  const guessCall = async () => {
    const main = findModuleFunction(module, await chooseExport(module, input, onCall), { nowMs, onCall });
    return runSteps(chooseModuleCall(check, main));
  };
  const { call, doubt } = target.call === undefined ? await guessCall() : { call: target.call, doubt: undefined };

  let lastThrown: unknown;
  const recordThrown: CallListener = () => {
    const onReturn = onCall();
    return (thrown) => {
      lastThrown = thrown;
      onReturn();
    };
  };
  const evaluate = exposeExports(module, { nowMs, onCall: recordThrown });
  const evaluateWithPlace: Evaluator = async (caller, args) => {
    takeLogs();
    const evaluated = { ...(await evaluate(caller, args)), logs: takeLogs() };
    const place = locate(lastThrown);
    if (!('error' in evaluated)) return evaluated;

    const error = place ? `${place.text}: ${evaluated.error}` : evaluated.error;
    return { ...evaluated, error, ...(place?.line !== undefined && { file: '', line: place.line }) };
  };

  const observed = await runSteps(
    observeConflict(evaluateWithPlace, parseCall(call), check, await loadOwnInvariant(check)),
  );
  const [given] = observed.results;
  requireKnownNames(call, given, knownNamesOf(module));
  const shape = await findResultShape(evaluateWithPlace, parseCall(call), check);
  return { call, doubt, observed, shape, bindings: bindingsOf(module), failure: 'error' in given ? given : undefined };
}
