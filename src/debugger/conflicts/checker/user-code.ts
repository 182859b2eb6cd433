// Runs the user's code. Edit operations and the invariant run in the sandbox; the merge function may also run directly.

import { getOrInsert } from '#base/collections.ts';
import { withoutMetadata } from '#base/couchdb-revision.ts';
import { LabError } from '#base/lab-error.ts';
import { expectSync, isPromise, type MaybePromise, runSteps, type Steps } from '#base/maybe-promise.ts';
import { callWithJson } from '#simulator/sandbox/calls/json-call.ts';
import { fixedTimeFor, latestTimeIn } from '#simulator/sandbox/fixed-time.ts';
import { type CallPlan, parseCall } from '#simulator/sandbox/modules/call-line.ts';
import {
  type CallOutput,
  type CodeFailure,
  type Evaluated,
  type LoadedModules,
  loadModules,
  NO_FUNCTION,
} from '#simulator/sandbox/modules/load-modules.ts';
import { findMainFunction } from '#simulator/sandbox/modules/main-function.ts';
import { type BatchingSandbox, type Sandbox, sandbox } from '#simulator/sandbox/sandbox.ts';
import { encodeValue } from '#simulator/sandbox/value-codec.ts';
import { type CustomMergeResult, formatMergeError } from '#store/protocol/versions/custom-merge.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { bodiesOf, hasMetadata, isNewKey, namesMetadata } from '../model/ancestry';
import { valueText } from '../model/diff';
import { type Conflict, isObject } from '../model/field';
import { mentionsJsonParse } from '../model/json-strings';
import { plainConflict, toPlain } from '../model/tagged';
import type { KnownNames } from './call-names';
import { MAX_RESULT_LENGTH, type MergeCheck } from './check-input';
import { type ChosenCall, chooseModuleCall, chooseSandboxCall } from './choose-call';
import { callAs, fullSignature } from './guess-call';
import { type CallListener, exposeExports, findModuleFunction, knownNamesOf } from './module-function';
import { type PlainData, plainDataOf } from './plain-data';
import { asPassed, type Evaluator, type InvariantCheck, type MergeResult } from './run-call';

interface EditArguments {
  readonly client: string;
  readonly id: string;
  /** The edit's logical time: greater than that of every edit that the client has seen. */
  readonly tick: number;
  readonly seed: number;
}

export interface LoadedCode extends Pick<ChosenCall, 'found' | 'doubt' | 'callOnNodes'> {
  /** Empty for an anonymous function, or if no signature describes the call. */
  readonly name: string;
  /** The user's call, or else the chosen one. */
  readonly call: string;
  /** The arguments that `call` passes. */
  readonly signature: string;
  readonly isDirect: boolean;
  readonly sandbox: BatchingSandbox;
  /** Undefined for a function that is called directly. */
  readonly modules: LoadedModules | undefined;
  readonly names: KnownNames;
  readonly data: PlainData;
  /** False if the code cannot look inside strings that hold JSON text. */
  readonly readsJson: boolean;
  readonly evaluate: Evaluator;
  /** Runs a task that makes many calls. A long source is compiled only once for it, so its variables keep their values. */
  runTask<T>(task: () => Steps<T>): MaybePromise<T>;
  /** True if calls can be batched: some code runs in the sandbox, and no direct call has returned a promise. */
  canBatch(): boolean;
  /** Returns a message if a call needed a feature that the sandbox lacks. */
  missingFeature(): string | undefined;
  /** Makes `call`, unless the signature is another one. `run` is a batch of the sandbox; by default, calls are isolated. */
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

type ModelFunction = (run: Sandbox, ...args: readonly unknown[]) => CustomMergeResult;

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

/** The user's own module. Either the check has a call, or the function is found by its `exportName`. */
interface DirectModule {
  readonly module: object;
  readonly exportName: string | undefined;
  readonly onCall: CallListener | undefined;
}

interface Target {
  readonly name: string;
  readonly chosen: ChosenCall;
  readonly modules?: LoadedModules;
  readonly names: KnownNames;
  evaluatorFor(run: Sandbox): Evaluator;
}

/** Nothing is known about the function of a call that the user wrote. */
function writtenCall(call: string): ChosenCall {
  const found = { callee: '', parameters: [], source: '', isHandler: false };
  return { call, found, signature: parseCall(call).signature, doubt: undefined };
}

async function loadDirectly(check: MergeCheck, { module, exportName, onCall }: DirectModule): Promise<Target> {
  const options = { onCall, nowMs: fixedTimeFor([check.base, check.siblings]) };
  const names = knownNamesOf(module);
  if (check.call !== undefined) {
    const evaluate = exposeExports(module, options);
    return { name: '', names, chosen: writtenCall(check.call), evaluatorFor: () => evaluate };
  }
  const main = findModuleFunction(module, exportName, options);
  const chosen = await runSteps(chooseModuleCall(check, main));
  return { name: main.name, names, chosen, evaluatorFor: () => main.evaluate };
}

function loadInSandbox(check: MergeCheck, isolated: BatchingSandbox, hasClock: boolean): Target {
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

  const nowMs = hasClock ? fixedTimeFor([base, siblings]) : undefined;
  const modules = loadModules(isolated, mergeFunction, {
    imports,
    nowMs,
    tracksInfluence: true,
    maxReplyLength: MAX_RESULT_LENGTH,
  });
  if ('error' in modules) throw rejection(modules);

  const chosen = call === undefined ? chooseSandboxCall(check, modules, isolated).chosen : writtenCall(call);
  if (chosen === undefined) throw rejection(modules.skipped[0] ?? NO_FUNCTION);
  const { callee } = chosen.found;

  const cache = new Map<string, Evaluated>();
  return {
    name: mergeFunction.includes(callee.replace(/^.*\./, '')) ? callee : '',
    chosen,
    modules,
    names: {
      variables: modules.bindings.map(({ name }) => name),
      functions: modules.functions.map((one) => one.callee),
    },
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

/** The model's invariant for the user's own conflict, if there is one. Rejects with LabError `bad-arguments`. */
export async function loadOwnInvariant(check: MergeCheck): Promise<InvariantCheck | undefined> {
  const { model, ancestry } = check;
  if (model.invariant === undefined) return undefined;

  const isolated = await sandbox();
  const { checkInvariant } = loadModelCode({ ...check, model: { invariant: model.invariant } }, isolated)(isolated);
  const isBaseUnknown = check.base === undefined && !isNewKey(ancestry, model);
  const hidesMetadata = !namesMetadata(model.invariant);

  return (merged, given) => {
    const isDocument = hidesMetadata && hasMetadata(given);
    const conflict = plainConflict(isDocument ? bodiesOf(given) : given);
    const value = toPlain(isDocument ? withoutMetadata(merged) : merged);
    const rejection = checkInvariant(value, conflict);
    // Without the base, a rejection is certain only if it does not depend on the base.
    const dependsOnBase = () =>
      conflict.siblings.some((base) => checkInvariant(value, { ...conflict, base }) !== rejection);
    return rejection !== undefined && isBaseUnknown && dependsOnBase() ? undefined : rejection;
  };
}

/**
 * Without `hasClock`, code in the sandbox cannot read the time, as on a cluster without a call. Rejects with LabError
 * `bad-arguments` if a source is not a function.
 */
export async function loadUserCode(
  check: MergeCheck,
  direct: DirectModule | undefined,
  hasClock: boolean,
): Promise<LoadedCode> {
  const isolated = await sandbox();
  const isDirect = direct !== undefined;
  const target = isDirect ? await loadDirectly(check, direct) : loadInSandbox(check, isolated, hasClock);
  const modelCodeIn = loadModelCode(check, isolated);

  const readsJson =
    isDirect || mentionsJsonParse(check.mergeFunction, check.call, ...Object.values(check.imports ?? {}));
  const data = plainDataOf(check, readsJson);

  const { call, found } = target.chosen;
  const signature = check.call === undefined ? fullSignature(target.chosen) : target.chosen.signature;
  const plans = new Map([[signature, parseCall(call)]]);
  const planFor = (other: string) => getOrInsert(plans, other, () => parseCall(callAs(found, other).call));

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
    ...target.chosen,
    name: callAs(found, signature).call === call ? target.name : '',
    signature,
    isDirect,
    sandbox: isolated,
    modules: target.modules,
    names: target.names,
    data,
    readsJson,
    evaluate: (caller, args) => target.evaluatorFor(taskBatch ?? isolated)(caller, args),
    runTask,
    canBatch: () => usesSandbox && !isAsync && taskBatch === undefined,
    missingFeature: () => missingFeature,
    calledAs: (other, run = isolated) => codeIn(taskBatch ?? run, planFor(other)),
  };
}
