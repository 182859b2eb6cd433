// Runs a function of the user's own module on their conflict, outside the sandbox, for `ringside-lab debug`.
import { parse } from 'acorn';
import { LabError } from '../../../base/lab-error';
import { runSteps } from '../../../base/maybe-promise';
import { parseCall } from '../../../sandbox/modules/call-line';
import type { Binding } from '../../../sandbox/modules/load-modules';
import { PARSER_OPTIONS } from '../../../sandbox/modules/parse-source';
import { parseMergeCheck } from '../checker/check-input';
import { chooseModuleCall } from '../checker/choose-call';
import {
  type CallListener,
  calleeOf,
  defaultName,
  exportedFunctions,
  exposeExports,
  findModuleFunction,
} from '../checker/module-function';
import { type Evaluator, observeConflict } from '../checker/run-call';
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

/** Returns the path of the default export or the only candidate. Throws LabError `bad-arguments` with the candidates. */
export function chooseExport(module: object): string {
  const paths = exportedFunctions(module);
  if (paths.includes('default')) return 'default';

  const named = paths.filter((path) => /(merge|resolve|reconcile|conflict)[^.]*$/i.test(path));
  const [only, ...others] = named.length > 0 ? named : paths;
  if (only === undefined)
    throw new LabError('bad-arguments', 'The module exports no function. Export your merge function.');
  if (others.length === 0) return only;

  const calls = [only, ...others].map((path) => `  --call '${calleeOf(module, path)}(…)'`);
  throw new LabError(
    'bad-arguments',
    `The module has several candidates. Choose one, and write its arguments with base, local and remote:\n${calls.join('\n')}`,
  );
}

function bindingsOf(module: object): readonly Binding[] {
  const named = Object.keys(module).filter((name) => name !== 'default');
  const main = 'default' in module ? [{ name: defaultName(module), exportedAs: 'default' }] : [];
  return [...named.map((name) => ({ name, exportedAs: name })), ...main.filter(({ name }) => !named.includes(name))];
}

/** Rejects with LabError `bad-arguments` on bad input. */
export async function runModuleCall(input: unknown, target: ModuleCall): Promise<DebugRun> {
  const { module, onCall, locate, takeLogs } = target;
  const check = parseMergeCheck(input);
  const { call, doubt } =
    target.call === undefined
      ? await runSteps(chooseModuleCall(check, findModuleFunction(module, chooseExport(module), onCall)))
      : { call: target.call, doubt: undefined };

  const bindings = bindingsOf(module);
  let lastThrown: unknown;
  const evaluate = exposeExports(module, () => {
    const onReturn = onCall();
    return (thrown) => {
      lastThrown = thrown;
      onReturn();
    };
  });
  const evaluateWithPlace: Evaluator = async (caller, args) => {
    takeLogs();
    const evaluated = { ...(await evaluate(caller, args)), logs: takeLogs() };
    const place = locate(lastThrown);
    if (!('error' in evaluated)) return evaluated;

    // The name may be a global that the user's program has, such as `window`.
    const needsProgram = evaluated.name === 'ReferenceError';
    if (place === undefined && needsProgram) {
      const names = bindings.map(({ name }) => name).join(', ');
      throw new LabError('bad-arguments', `The call failed: ${evaluated.error}. The module exports: ${names}.`);
    }
    const error = place ? `${place.text}: ${evaluated.error}` : evaluated.error;
    return { ...evaluated, error, needsProgram, ...(place?.line !== undefined && { file: '', line: place.line }) };
  };

  const observed = await runSteps(observeConflict(evaluateWithPlace, parseCall(call), check));
  const [given] = observed.results;
  const replay = { obstacle: 'its nodes cannot load your project’s files' };
  return { call, doubt, observed, replay, bindings, failure: 'error' in given ? given : undefined };
}
