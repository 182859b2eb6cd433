// Runs the user's code. Edit operations and the invariant run in the sandbox; the merge function may also run directly.

import { getOrInsert } from '../../../base/collections';
import { LabError } from '../../../base/lab-error';
import { expectSync, isPromise, type MaybePromise, runSteps, type Steps } from '../../../base/maybe-promise';
import { parseParameters } from '../../../base/text/parameters';
import { formatMergeError } from '../../../protocol/versions/custom-merge';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { callWithJson, type JsonResult } from '../../../sandbox/calls/json-call';
import { fixedTimeFor, latestTimeIn } from '../../../sandbox/fixed-time';
import { type CallPlan, callFromSignature, parseCall } from '../../../sandbox/modules/call-line';
import { findDefaultCall } from '../../../sandbox/modules/default-call';
import {
  type CallOutput,
  type CodeFailure,
  type Evaluated,
  type FoundFunction,
  type LoadedModules,
  loadModules,
  NO_FUNCTION,
} from '../../../sandbox/modules/load-modules';
import { findMainFunction } from '../../../sandbox/modules/main-function';
import { type BatchingSandbox, type Sandbox, sandbox } from '../../../sandbox/sandbox';
import { encodeValue } from '../../../sandbox/value-codec';
import { valueText } from '../model/diff';
import { type Conflict, isObject } from '../model/field';
import { mentionsJsonParse } from '../model/json-strings';
import type { MergeCheck } from './check-input';
import type { ModuleFunction } from './module-function';
import { type PlainData, plainDataOf } from './plain-data';
import { asPassed, type Evaluator, type MergeResult, type ObservedConflict, observeConflict } from './run-call';

interface EditArguments {
  readonly client: string;
  readonly id: string;
  /** The edit's logical time: greater than that of every edit that the client has seen. */
  readonly tick: number;
  readonly seed: number;
}

export interface LoadedCode {
  /** Empty for an anonymous function, or if the user wrote the call. */
  readonly name: string;
  readonly parameters: readonly string[];
  /** For a function in the sandbox, this includes the rest of its file. */
  readonly source: string;
  readonly functionSource: string;
  readonly isDirect: boolean;
  readonly isHandler: boolean;
  /** How a node calls the function. Undefined if it is called directly, or if the user wrote the call. */
  readonly signatureOnNodes: string | undefined;
  readonly sandbox: BatchingSandbox;
  /** Undefined for a function that is called directly. */
  readonly modules: LoadedModules | undefined;
  readonly data: PlainData;
  /** False if the code cannot look inside strings that hold JSON text. */
  readonly readsJson: boolean;
  /** The function's name in a call. */
  readonly callee: string;
  /** The functions among which it was chosen. */
  readonly functions: readonly FoundFunction[];
  readonly evaluate: Evaluator;
  /** The user's call, or else the translation of the signature. */
  callFor(signature: string): string;
  observeOwnConflict(signature: string): Steps<ObservedConflict>;
  /** Runs a task that makes many calls. A long source is compiled only once for it, so its variables keep their values. */
  runTask<T>(task: () => Steps<T>): MaybePromise<T>;
  /** True if calls can be batched: some code runs in the sandbox, and no direct call has returned a promise. */
  canBatch(): boolean;
  /** Returns a message if a call needed a feature that the sandbox lacks. */
  missingFeature(): string | undefined;
  /** `run` is a batch of the sandbox. By default, each call is isolated. */
  calledAs(signature: string, run?: Sandbox): UserCode;
}

export interface UserCode {
  readonly editNames: readonly string[];
  merge(conflict: Conflict): MaybePromise<MergeResult>;
  /** What the `isEqual` of an RxDB conflict handler says about two documents. Undefined stands for a deleted one. */
  isEqual(a: OptionalJson, b: OptionalJson): boolean | 'promise';
  /** Throws LabError `bad-config` if the operation fails. */
  edit(name: string, value: OptionalJson, args: EditArguments): OptionalJson;
  /** Returns a message if the invariant rejects the result. Deletions are never rejected. */
  checkInvariant(merged: OptionalJson, conflict: Conflict): string | undefined;
}

// Wraps a user's edit operation and gives it a seeded `random` (Park-Miller). The operation may mutate its argument
// instead of returning a value.
const EDIT_ADAPTER = `(edit) => (value, { seed, ...context }) => {
  let state = seed + 1;
  const random = () => (state = (state * 48271) % 2147483647) / 2147483647;
  const edited = edit(value, { ...context, random, pick: (items) => items[Math.floor(random() * items.length)] });
  return edited === undefined ? value : edited;
}`;

const INVARIANT_ADAPTER = '(invariant) => (...args) => invariant(...args) ?? true';

const USE_MODULE = 'To call the function directly, name its file: check-merge FILE --module PATH.';

type ModelFunction = (run: Sandbox, ...args: readonly unknown[]) => JsonResult;

/** Loads an edit or the invariant. `adapter` is sandbox code that wraps the function. */
function loadModelFunction(isolated: Sandbox, name: string, source: string, adapter: string): ModelFunction {
  const reject = ({ error }: CodeFailure) => new LabError('bad-arguments', `Cannot compile ${name}: ${error}.`);
  const modules = loadModules(isolated, source, { isSloppy: true });
  if ('error' in modules) throw reject(modules);

  const main = findMainFunction(source, modules.functions);
  if (main === undefined) throw reject(modules.skipped[0] ?? NO_FUNCTION);
  return (run, ...args) => callWithJson(run, modules, source, { caller: `(${adapter})(${main.callee})`, args });
}

/** A longer source takes too long to compile for every call. */
const MAX_ISOLATED_LENGTH = 5000;
const MAX_CACHED_CALLS = 5000;

/** Describes a result that only the sandbox causes, and says how to get around it. */
function findSandboxProblem(result: Partial<CodeFailure> & CallOutput): string | undefined {
  const { error, name, missingImport, unsupported } = result;
  if (error === undefined) return unsupported && `The sandbox cannot reproduce ${unsupported}. ${USE_MODULE}`;

  const advice = sandboxAdvice({ error, name, missingImport, unsupported });
  return advice && `The function cannot run in the sandbox (${error}). ${advice}`;
}

function sandboxAdvice({ name, missingImport, unsupported }: CodeFailure): string | undefined {
  if (missingImport !== undefined) return `Add its source to "imports". ${USE_MODULE}`;
  if (name === 'Refused') return `With a "call", it gets a fixed clock and seed. ${USE_MODULE}`;
  return name === 'ReferenceError' || unsupported !== undefined ? USE_MODULE : undefined;
}

interface Target extends Omit<ModuleFunction, 'evaluate'> {
  readonly modules?: LoadedModules;
  readonly signature?: string | undefined;
  evaluatorFor(run: Sandbox): Evaluator;
}

function loadInSandbox(check: MergeCheck, isolated: Sandbox): Target {
  const { mergeFunction, imports, call, base, siblings } = check;
  if (mergeFunction === undefined)
    throw new LabError(
      'bad-arguments',
      'Invalid mergeFunction: must be the source text of a function, unless you name a module.',
    );
  const rejection = (failure: CodeFailure) =>
    new LabError(
      'bad-arguments',
      `Cannot compile mergeFunction: ${failure.error}. ${sandboxAdvice(failure) ?? ''}`.trim(),
    );

  const nowMs = call === undefined ? undefined : fixedTimeFor([base, siblings]);
  const modules = loadModules(isolated, mergeFunction, { imports, nowMs, tracksInfluence: true });
  if ('error' in modules) throw rejection(modules);

  const found = call === undefined ? findDefaultCall(isolated, modules, mergeFunction) : undefined;
  const main = call === undefined ? found?.main : { callee: '', source: '', isHandler: false };
  if (main === undefined) throw rejection(modules.skipped[0] ?? NO_FUNCTION);

  const cache = new Map<string, Evaluated>();
  return {
    ...main,
    name: mergeFunction.includes(main.callee.replace(/^.*\./, '')) ? main.callee : '',
    modules,
    signature: found?.signature,
    evaluatorFor: (run) => (caller, args) => {
      if (run !== isolated) return modules.evaluate(run, caller, args);
      if (cache.size >= MAX_CACHED_CALLS) cache.clear();
      return getOrInsert(cache, caller + JSON.stringify(encodeValue(args)), () => modules.evaluate(run, caller, args));
    },
  };
}

/** Compiles the model's edits and invariant. */
function loadModelCode({ model, base, siblings }: MergeCheck, isolated: Sandbox) {
  const invariant =
    model.invariant === undefined
      ? undefined
      : loadModelFunction(isolated, 'the invariant', model.invariant, INVARIANT_ADAPTER);
  const edits = new Map<string, ModelFunction>();
  for (const [name, source] of Object.entries(model.edits ?? {}))
    edits.set(name, loadModelFunction(isolated, `the edit "${name}"`, source, EDIT_ADAPTER));
  const startTime = latestTimeIn([base, siblings]);

  return (run: Sandbox): Omit<UserCode, 'merge' | 'isEqual'> => ({
    editNames: [...edits.keys()],
    edit(name, value, { tick, ...args }) {
      const context = { ...args, time: startTime + tick };
      const result = edits.get(name)?.(run, value, context);
      if (result?.ok && result.value !== undefined) return result.value;
      const reason = result?.ok === false ? formatMergeError(result.error) : 'it returns nothing';
      throw new LabError('bad-config', `The edit "${name}" failed on ${valueText(value)}: ${reason}.`);
    },
    checkInvariant(merged, { base, siblings }) {
      if (invariant === undefined || merged === undefined) return undefined;
      const result = invariant(run, merged, base, siblings);
      if (!result.ok) return formatMergeError(result.error);
      if (result.value === true) return undefined;
      return typeof result.value === 'string' ? result.value : `it returned ${valueText(result.value)}`;
    },
  });
}

/** Rejects with LabError `bad-arguments` if a source is not a function. */
export async function loadUserCode(check: MergeCheck, direct: ModuleFunction | undefined): Promise<LoadedCode> {
  const isolated = await sandbox();
  const isDirect = direct !== undefined;
  const target: Target = isDirect ? { ...direct, evaluatorFor: () => direct.evaluate } : loadInSandbox(check, isolated);
  const modelCodeIn = loadModelCode(check, isolated);
  const source = direct?.source ?? check.mergeFunction ?? '';

  const readsJson = isDirect || mentionsJsonParse(source, check.call, ...Object.values(check.imports ?? {}));
  const data = plainDataOf(check, readsJson);

  const plans = new Map<string, CallPlan>();
  const callFor = (signature: string) => check.call ?? callFromSignature(target.callee, signature);
  const planFor = (signature: string) => getOrInsert(plans, signature, () => parseCall(callFor(signature)));

  let isAsync = false;
  let missingFeature: string | undefined;
  let taskBatch: Sandbox | undefined;

  const codeIn = (run: Sandbox, plan: CallPlan): UserCode => ({
    ...modelCodeIn(run),
    merge(conflict) {
      const result = data.merge(target.evaluatorFor(run), plan, conflict);
      if (isPromise(result)) isAsync = true;
      else if (!isDirect) missingFeature ??= findSandboxProblem(result);
      return result;
    },
    isEqual(...values) {
      if (plan.isEqualCaller === undefined) return false;

      const states = asPassed(plan, { base: undefined, siblings: values.map(data.print) }).siblings;
      const stateOf = (one: OptionalJson) => ({ _deleted: one === undefined, ...[one, ...states].find(isObject) });
      const args = [...states.map(stateOf), 'upstream-check-if-equal'];
      const result = expectSync(target.evaluatorFor(run)(plan.isEqualCaller, args));
      return 'value' in result && (result.value === 'promise' ? 'promise' : result.value === true);
    },
  });

  const runTask = <T>(task: () => Steps<T>): MaybePromise<T> => {
    if ((target.modules?.length ?? 0) <= MAX_ISOLATED_LENGTH) return runSteps(task());

    const result = isolated.batch((run) => {
      taskBatch = run;
      return expectSync(runSteps(task()));
    });
    taskBatch = undefined;
    return result ?? runSteps(task());
  };

  const usesSandbox = !isDirect || check.model.invariant !== undefined || check.model.edits !== undefined;
  return {
    name: target.name,
    parameters: parseParameters(target.source),
    source,
    functionSource: target.source,
    isDirect,
    isHandler: target.isHandler,
    signatureOnNodes: target.signature,
    sandbox: isolated,
    modules: target.modules,
    data,
    readsJson,
    callee: target.callee,
    functions: target.modules?.functions ?? target.functions ?? [],
    evaluate: (caller, args) => target.evaluatorFor(taskBatch ?? isolated)(caller, args),
    callFor,
    runTask,
    observeOwnConflict: (signature) => observeConflict(target.evaluatorFor(isolated), planFor(signature), check),
    canBatch: () => usesSandbox && !isAsync && taskBatch === undefined,
    missingFeature: () => missingFeature,
    calledAs: (signature, run = isolated) => codeIn(taskBatch ?? run, planFor(signature)),
  };
}
