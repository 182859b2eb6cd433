// Runs the user's code. Edit operations and the invariant run in the sandbox; the merge function may also run directly.
import { LabError, thrownMessage } from '../../../base/lab-error';
import { isPromise, type MaybePromise } from '../../../base/maybe-promise';
import { parseParameters } from '../../../base/text/main-function';
import { WITH_DATES } from '../../../base/text/merge-signature';
import { formatMergeError, type MergeError } from '../../../protocol/versions/custom-merge';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { meansNoValue, prepareCall, type Resolution } from '../../../sandbox/calling-conventions';
import {
  callIsEqual,
  callMergeFunction,
  callUserFunction,
  describeFunction,
  toJavaScript,
  validateMergeSource,
} from '../../../sandbox/merge-function';
import { type BatchingSandbox, type Sandbox, sandbox } from '../../../sandbox/sandbox';
import { dateMs, isDate } from '../model/clock';
import { valueText } from '../model/diff';
import { type Conflict, isObject, isPresent, textOf } from '../model/field';
import { findJsonStrings, mapConflict } from '../model/json-strings';
import type { MergeCheck } from './check-input';
import type { ModuleFunction } from './module-function';

interface EditArguments {
  readonly client: string;
  readonly id: string;
  /** The edit's logical time: greater than that of every edit that the client has seen. */
  readonly tick: number;
  readonly seed: number;
}

/** `declined`: the function returned nothing or threw its own error, possibly to leave the siblings unmerged. */
export type MergeResult = Resolution | { readonly error: string; readonly kind: 'declined' | 'crashed' };

export interface LoadedCode {
  /** Empty for an anonymous function. */
  readonly name: string;
  readonly parameters: readonly string[];
  /** For a function in the sandbox, this includes the rest of its file. */
  readonly source: string;
  readonly functionSource: string;
  readonly isDirect: boolean;
  readonly isHandler: boolean;
  readonly sandbox: BatchingSandbox;
  /** Converts between the user's values and those that the checker edits. Undefined if they hold no JSON text. */
  readonly json: ReturnType<typeof findJsonStrings>;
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
const EDIT_ADAPTER = `(edit) => (value, [{ seed, ...context }]) => {
  let state = seed + 1;
  const random = () => (state = (state * 48271) % 2147483647) / 2147483647;
  const edited = edit(value, { ...context, random, pick: (items) => items[Math.floor(random() * items.length)] });
  return edited === undefined ? value : edited;
}`;

const INVARIANT_ADAPTER = `(invariant) => (base, [merged, ...siblings]) => {
  const result = invariant(merged, base, siblings);
  return result ?? true;
}`;

const USE_MODULE = 'To call the function directly, name its file: check-merge FILE --module PATH.';

async function compileUserSource(name: string, source: string): Promise<string> {
  const error = await validateMergeSource(source);
  if (error === undefined) return toJavaScript(source);
  if (/^import\s(?!type\s)|\brequire\(/m.test(source))
    throw new LabError('bad-arguments', `Cannot compile ${name}: the sandbox has no imports. ${USE_MODULE}`);
  throw new LabError('bad-arguments', `Cannot compile ${name}: ${formatMergeError(error)}.`);
}

/** The greatest number or date in a value. */
function latestTimeIn(value: unknown): number {
  if (typeof value === 'object' && value !== null) return Math.max(0, ...Object.values(value).map(latestTimeIn));
  return isDate(value) ? dateMs(value) : typeof value === 'number' ? Math.ceil(value) : 0;
}

const NO_VALUE = { error: 'it returns no merged value', kind: 'declined' } as const;
const CRASHES = /^(Type|Range|Reference|Syntax|URI)Error$/;

function sandboxFailure(error: MergeError): MergeResult {
  const { code, args: [name] = [] } = error.reasonData ?? {};
  const isOwn =
    code === 'merge-no-result' || code === 'merge-threw' || (code === 'exception' && !CRASHES.test(String(name)));
  return { error: formatMergeError(error), kind: isOwn ? 'declined' : 'crashed' };
}

function callDirectly(
  direct: ModuleFunction,
  signature: string,
  { base, siblings }: Conflict,
): MaybePromise<MergeResult> {
  const withDates = signature.endsWith(WITH_DATES);
  const call = prepareCall(signature, base, siblings);
  if (!('args' in call)) return call;
  const toMergeResult = (result: Awaited<ReturnType<ModuleFunction['call']>>): MergeResult => {
    if ('value' in result) {
      const resolution = call.read(result.value);
      return resolution.isDeclined ? NO_VALUE : resolution;
    }
    const { name } = Object(result.thrown) as { readonly name?: string };
    return {
      error: `${name ?? 'it throws'}: ${thrownMessage(result.thrown)}`,
      kind: CRASHES.test(name ?? '') ? 'crashed' : 'declined',
    };
  };
  const result = direct.call(call.args, withDates);
  return isPromise(result) ? Promise.resolve(result).then(toMergeResult) : toMergeResult(result);
}

/** Rejects with LabError `bad-arguments` if a source is not a function. */
export async function loadUserCode(
  { mergeFunction, model, base, siblings }: MergeCheck,
  direct: ModuleFunction | undefined,
): Promise<LoadedCode> {
  if (direct === undefined && mergeFunction === undefined)
    throw new LabError(
      'bad-arguments',
      'Invalid mergeFunction: must be the source text of a function, unless you name a module.',
    );
  const isolated = await sandbox();
  const merge = direct === undefined ? await compileUserSource('mergeFunction', mergeFunction ?? '') : '';
  const { name, source } = direct ?? describeFunction(isolated, merge);
  const invariant =
    model.invariant === undefined ? undefined : await compileUserSource('the invariant', model.invariant);
  const edits = new Map<string, string>();
  for (const [name, source] of Object.entries(model.edits ?? {}))
    edits.set(name, await compileUserSource(`the edit "${name}"`, source));
  const startTime = latestTimeIn([base, siblings]);
  let isAsync = false;
  let missingFeature: string | undefined;
  const callMerge = (run: Sandbox, signature: string, conflict: Conflict): MaybePromise<MergeResult> => {
    if (direct !== undefined) {
      const result = callDirectly(direct, signature, conflict);
      isAsync ||= isPromise(result);
      return result;
    }
    const result = callMergeFunction(run, merge, conflict.base, conflict.siblings, signature);
    if (result.ok)
      return !conflict.siblings.includes(undefined) && meansNoValue(result.value, [conflict.base, ...conflict.siblings])
        ? NO_VALUE
        : result;
    if (['merge-nondeterministic', 'merge-outside-variable'].includes(result.error.reasonData?.code ?? ''))
      missingFeature ??= `The function cannot run in the sandbox (${formatMergeError(result.error)}). ${USE_MODULE}`;
    return sandboxFailure(result.error);
  };
  // A module may parse the text in a helper, but a function in the sandbox has all of its source here.
  const json =
    direct !== undefined || merge.includes('JSON.parse') ? findJsonStrings({ base, siblings }, model) : undefined;
  const parseResult = (result: MergeResult): MergeResult => {
    if ('error' in result) return result;
    // If the whole value is JSON text, the function may return it parsed, or inside a wrapper.
    const isText = typeof siblings.find(isPresent) === 'string';
    return isText || textOf(json?.print(result.value)) === textOf(result.value)
      ? { ...result, value: json?.parse(result.value) }
      : {
          error: `it returns ${valueText(result.value)}, with an array or object in place of JSON text`,
          kind: 'crashed',
        };
  };
  const calledAs = (signature: string, run: Sandbox = isolated): UserCode => ({
    editNames: [...edits.keys()],
    merge(conflict) {
      if (json === undefined) return callMerge(run, signature, conflict);
      const result = callMerge(run, signature, mapConflict(conflict, json.print));
      return isPromise(result) ? result.then(parseResult) : parseResult(result);
    },
    isEqual(...values) {
      if (!signature.startsWith('rxdb')) return false;
      const states = values.map((one) => json?.print(one) ?? one);
      const stateOf = (one: OptionalJson) => ({ _deleted: one === undefined, ...[one, ...states].find(isObject) });
      const args = [...states.map(stateOf), 'upstream-check-if-equal'];
      if (direct === undefined) return merge.includes('isEqual') && callIsEqual(run, merge, args);
      const result = direct.isEqual?.call(args, signature.endsWith(WITH_DATES));
      return isPromise(result) ? 'promise' : result !== undefined && 'value' in result && Boolean(result.value);
    },
    edit(name, value, { tick, ...args }) {
      const context = { ...args, time: startTime + tick };
      const result = callUserFunction(run, edits.get(name) ?? '', value, [context], EDIT_ADAPTER);
      if (result.ok) return result.value;
      const reason = formatMergeError(result.error);
      throw new LabError('bad-config', `The edit "${name}" failed on ${valueText(value)}: ${reason}.`);
    },
    checkInvariant(merged, { base, siblings }) {
      if (invariant === undefined || merged === undefined) return undefined;
      const result = callUserFunction(run, invariant, base, [merged, ...siblings], INVARIANT_ADAPTER);
      if (!result.ok) return formatMergeError(result.error);
      if (result.value === true) return undefined;
      return typeof result.value === 'string' ? result.value : `it returned ${valueText(result.value)}`;
    },
  });
  return {
    name,
    parameters: parseParameters(source),
    source: direct === undefined ? merge : source,
    functionSource: source,
    isDirect: direct !== undefined,
    isHandler: direct?.isEqual !== undefined,
    json,
    sandbox: isolated,
    canBatch: () => !isAsync && (direct === undefined || invariant !== undefined || edits.size > 0),
    missingFeature: () => missingFeature,
    calledAs,
  };
}
