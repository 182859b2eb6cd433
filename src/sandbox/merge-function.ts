// Compiles a user's merge function, `(base, siblings) => value`, into a sandboxed function that nodes can call.
// Saved traces depend on its messages and step counts. The merge checker loads code with modules/load-modules.ts.

import { isPromise, type MaybePromise } from '../base/maybe-promise';
import { messageFields, reasonFor } from '../base/reasons';
import { soleExportedFunction } from '../base/text/main-function';
import { declaredSignature, SIGNATURES, withoutSignature, withSignature } from '../base/text/merge-signature';
import type { CustomMerge, CustomMergeResult, MergeError } from '../protocol/versions/custom-merge';
import type { OptionalJson } from '../protocol/versions/three-way';
import { callError, MAX_MESSAGE_LENGTH } from './call-error';
import { prepareCall } from './calling-conventions';
import {
  adaptedCallScript,
  CALL_SCRIPT,
  consoleAdapter,
  DETERMINISM_PRELUDE,
  GLOBALS_PRELUDE,
  NAME_ADAPTER,
  SIGNATURE_ADAPTERS,
  SPREAD_ADAPTER,
  TYPE_CHECK_SCRIPT,
  UNDEFINED_MARK,
  withRxdbHandlerSupport,
} from './guest-scripts';
import { type Program, type Sandbox, type SandboxResult, sandbox } from './sandbox';

/** Limits the result cache. Results are cached because a cluster merges the same siblings repeatedly. */
const MAX_CACHED_RESULTS = 1000;

const compiled = new Map<string, CustomMerge>();
const MAX_CACHED_FUNCTIONS = 20;

/**
 * Compiles a merge function. Returns a promise only if the sandbox must be loaded or TypeScript types must be stripped.
 * Invalid source yields a function that always returns an error.
 */
export function compileCustomMerge(text: string): MaybePromise<CustomMerge> {
  const run = sandbox();
  if (isPromise(run)) return run.then(() => compileCustomMerge(text));
  const compileAndCache = (code: string): CustomMerge => {
    const merge = memoise((base, siblings) => callMergeFunction(run, code, base, siblings));
    if (compiled.size >= MAX_CACHED_FUNCTIONS) compiled.clear();
    compiled.set(text, merge);
    return merge;
  };
  return (
    compiled.get(text) ??
    (firstNonJavaScriptLine(run, text) === undefined ? compileAndCache(text) : toJavaScript(text).then(compileAndCache))
  );
}

/**
 * Detects source that may be TypeScript. Returns the line of its first JavaScript syntax error, or undefined for plain
 * JavaScript. Returns 1 for `new Set<string>(x)`, which is TypeScript but also parses as JavaScript.
 */
function firstNonJavaScriptLine(run: Sandbox, text: string): number | undefined {
  const called = callInSandbox(run, text, TYPE_CHECK_SCRIPT, '');
  if ('message' in called && called.reasonData?.code === 'merge-syntax')
    return called.message.endsWith('stack overflow') ? undefined : (called.line ?? 1);
  return /\bnew \w+<.+>\(/.test(text) ? 1 : undefined;
}

/** Strips TypeScript types. JavaScript is returned unchanged. */
export async function toJavaScript(text: string): Promise<string> {
  const line = firstNonJavaScriptLine(await sandbox(), text);
  if (line === undefined) return text;
  const stripped = await stripTypes(text);
  const signature = declaredSignature(text);
  if ('code' in stripped) return signature === undefined ? stripped.code : withSignature(stripped.code, signature);
  if (stripped.line <= line || stripped.line > text.trimEnd().split('\n').length) return text;
  // Both parsers failed. QuickJS stopped at the first type annotation, so the TypeScript parser's later error is the
  // real one. Return code that throws that error on the same line.
  return `${'\n'.repeat(stripped.line - 1)}(() => { throw new SyntaxError(${JSON.stringify(stripped.message)}); })()`;
}

function memoise(merge: CustomMerge): CustomMerge {
  const results = new Map<string, CustomMergeResult>();
  return (base, siblings) => {
    const given = encodeArguments(base, siblings);
    let result = results.get(given);
    if (result === undefined) {
      if (results.size >= MAX_CACHED_RESULTS) results.clear();
      result = merge(base, siblings);
      results.set(given, result);
    }
    return result;
  };
}

const encodeArguments = (base: OptionalJson, siblings: readonly OptionalJson[]): string =>
  JSON.stringify([wrapInArray(base), siblings.map(wrapInArray)]);

/** Encodes undefined as `[]` and any other value as `[value]`, because JSON cannot represent undefined. */
const wrapInArray = (part: OptionalJson): readonly OptionalJson[] => (part === undefined ? [] : [part]);

const signatureOf = (text: string): string => declaredSignature(text) ?? SIGNATURES[0];

const encodeArgumentList = (args: readonly unknown[]): string =>
  JSON.stringify(args, (_, part) => (part === undefined ? UNDEFINED_MARK : part));

/** Calls a merge function's JavaScript source once. REQUIRES: the signature is valid. */
function callMergeFunction(
  run: Sandbox,
  text: string,
  base: OptionalJson,
  siblings: readonly OptionalJson[],
): CustomMergeResult {
  const signature = signatureOf(text);
  if (Object.hasOwn(SIGNATURE_ADAPTERS, signature))
    return callUserFunction(run, text, base, siblings, SIGNATURE_ADAPTERS[signature]);
  const call = prepareCall(signature, base, siblings);
  if (!('args' in call)) return { ok: true, ...call };
  const called = callUserFunction(run, text, encodeArgumentList(call.args), [call.wrapper], SPREAD_ADAPTER);
  if (!called.ok) return called;
  const { json } = called.value as { readonly json?: string };
  const resolution = call.read(json === undefined ? undefined : JSON.parse(json));
  return resolution.isDeclined
    ? { ok: false, error: invalidValueError({ path: '', is: 'nothing' }, text) }
    : { ok: true, ...resolution };
}

/** Returns the name of the function that a node would call, or undefined if a node cannot load the source. */
export async function functionNameOnNodes(text: string): Promise<string | undefined> {
  const result = callUserFunction(await sandbox(), await toJavaScript(text), undefined, [], NAME_ADAPTER);
  return result.ok ? String(result.value) : undefined;
}

/** Calls JavaScript source once. `adapter` is sandbox code that wraps the function to take `(base, siblings)`. */
export function callUserFunction(
  run: Sandbox,
  text: string,
  base: OptionalJson,
  siblings: readonly OptionalJson[],
  adapter: string | undefined,
): CustomMergeResult {
  const script = adapter === undefined ? CALL_SCRIPT : adaptedCallScript(adapter);
  const called = callInSandbox(run, text, script, encodeArguments(base, siblings));
  if ('message' in called) return { ok: false, error: called };
  const { value, flaw } = called;
  return flaw === undefined ? { ok: true, value } : { ok: false, error: invalidValueError(flaw, text) };
}

/** Returns the lines that the function logs during one merge, even if it throws. */
export async function consoleOutput(
  text: string,
  base: OptionalJson,
  siblings: readonly OptionalJson[],
): Promise<readonly string[]> {
  if (!text.includes('console')) return [];
  const run = await sandbox();
  const code = await toJavaScript(text);
  const signature = signatureOf(text);
  const call = Object.hasOwn(SIGNATURE_ADAPTERS, signature) ? undefined : prepareCall(signature, base, siblings);
  if (call !== undefined && !('args' in call)) return [];
  const result =
    call === undefined
      ? callUserFunction(run, code, base, siblings, consoleAdapter(SIGNATURE_ADAPTERS[signature]))
      : callUserFunction(run, code, encodeArgumentList(call.args), [], consoleAdapter(SPREAD_ADAPTER));
  return result.ok && Array.isArray(result.value) ? result.value.map(String) : [];
}

/** Returns an error if the source does not evaluate to a function. Does not call the function. */
export async function validateMergeSource(text: string): Promise<MergeError | undefined> {
  const called = callInSandbox(await sandbox(), await toJavaScript(text), TYPE_CHECK_SCRIPT, '');
  return 'message' in called ? called : undefined;
}

/** Matches the source of an RxDB conflict handler. */
const HANDLER = /realMasterState|newDocumentState/;

const FULL_PRELUDE = DETERMINISM_PRELUDE + GLOBALS_PRELUDE;

function callInSandbox(run: Sandbox, text: string, after: string, given: string): CallResult | MergeError {
  if (text.trim() === '') return NOT_A_FUNCTION;
  // The prelude is compiled on every call, so the extra globals are included only if the function uses them.
  const before = /console|structuredClone/.test(text) ? FULL_PRELUDE : DETERMINISM_PRELUDE;
  const ran = runExpressionOrModule(run, text, {
    before,
    after: HANDLER.test(text) ? withRxdbHandlerSupport(after) : after,
    given,
  });
  if (!ran.ok) return callError(ran.thrown, text, 'merge');
  const called = JSON.parse(ran.text) as CallResult;
  return called.isFunction === false ? NOT_A_FUNCTION : called;
}

let lastModule: { readonly text: string; readonly script: string | undefined } | undefined;

// Runs the source as an expression. If that is a syntax error, runs it as a module with declarations.
function runExpressionOrModule(run: Sandbox, text: string, program: Omit<Program, 'own'>): SandboxResult {
  if (lastModule?.text !== text) lastModule = { text, script: moduleAsScript(text) };
  const asFile = lastModule.script;
  const ran = run({ ...program, own: `(${withoutSignature(text).replace(/;+$/, '')}\n)` });
  return ran.ok || ran.thrown.name !== 'SyntaxError' || asFile === undefined ? ran : run({ ...program, own: asFile });
}

const EXPORTED = '$exported';
const DECLARED =
  /^(?:async\s+)?(?:function\s*\*?\s*([\w$]+)|(?:const|let|var)\s+([\w$]+)\s*=\s*(?:async\s*)?(?:function\b|\(|[\w$]+\s*=>))/gm;

/**
 * Rewrites a module as a script that evaluates to its merge function, keeping line numbers. In order of preference,
 * that is the default export, the only export, a function named `merge`, or the last function.
 */
function moduleAsScript(text: string): string | undefined {
  const script = text
    .replace(/^(?:export\s+default\b|module\.exports\s*=)/m, `const ${EXPORTED} =`)
    .replace(/^export\s+(?=async|function|const|let|var|class)|^export\s*\{[^}\n]*\};?/gm, '');
  const names = [...script.matchAll(DECLARED)].flatMap(([, a, b]) => a ?? b ?? []);
  const handler = HANDLER.test(text)
    ? /^export\s+const\s+([\w$]+)\s*=\s*\{[\s\S]*\bresolve\b/m.exec(text)?.[1]
    : undefined;
  // If the only export is also the last function, leave it to the fallback below. Selecting it here would change the
  // sandbox's step count, and therefore the line reported for an infinite loop.
  const exported = [soleExportedFunction(text)].find((name) => name !== names.at(-1) || names.includes('merge'));
  const main = [EXPORTED, handler, exported, 'merge'].find(
    (one) => one !== undefined && (one === handler || names.includes(one) || script.includes(`const ${one} =`)),
  );
  if (main !== undefined) return `${script}\n;${main}`;
  if (names.length === 0 && !script.includes('function merge')) return script === text ? undefined : `${script}\n;null`;
  // If the script ends in an anonymous arrow function, it already evaluates to that. Otherwise look for `merge` at run
  // time, because DECLARED misses declarations in the middle of a line.
  if (/;\s*\n\(.*\)\s*=>/.test(script)) return script;
  return `${script}\n;typeof merge === 'function' ? merge : ${names.at(-1)}`;
}

interface InvalidValue {
  readonly path: string;
  readonly is: string;
}

interface CallResult {
  readonly value?: OptionalJson;
  readonly flaw?: InvalidValue;
  readonly isFunction?: boolean;
}

const NOT_A_FUNCTION: MergeError = { ...messageFields(reasonFor('merge-not-a-function')), line: undefined };

function invalidValueError({ path, is }: InvalidValue, text: string): MergeError {
  const reason =
    is === 'nothing' && path === ''
      ? reasonFor('merge-no-result')
      : reasonFor('merge-not-json', is, path.slice(0, MAX_MESSAGE_LENGTH));
  return { ...messageFields(reason), line: lineOfOnlyReturn(text) };
}

/** Returns the line to blame for an invalid result: that of the `return` statement, if there is exactly one. */
function lineOfOnlyReturn(text: string): number | undefined {
  const lines = text.split('\n').flatMap((line, i) => (/\breturn\b/.test(line) ? [i + 1] : []));
  return lines.length === 1 ? lines[0] : undefined;
}

type Stripped = { readonly code: string } | { readonly message: string; readonly line: number };

/**
 * Sucrase reports an error in an arrow function's body on the line of the parameters. Parsing the code again with plain
 * functions finds the real line.
 */
export const withoutArrows = (source: string): string =>
  source.replace(/(^|= *)(\(.*\)(?::.*?)?) *=> *\{/gm, '$1function$2{');

/** Strips TypeScript types from user code, keeping line numbers. The parser is large, so it loads on first use. */
async function stripTypes(source: string): Promise<Stripped> {
  const { transform } = await import('sucrase');
  // An anonymous function parses only as an expression.
  const program = /^\s*function\s*[(<]/.test(source) ? `export default ${source}` : source;
  try {
    return { code: transform(program, { transforms: ['typescript'], disableESTransforms: true }).code };
  } catch (thrown) {
    const plain = withoutArrows(source);
    const retried = plain === source ? undefined : await stripTypes(plain);
    if (retried !== undefined && 'line' in retried) return retried;
    const { message, loc } = thrown as Error & { readonly loc?: { readonly line: number } };
    return { message, line: loc?.line ?? 0 };
  }
}
