// Loads a source file and its imports into the sandbox, and evaluates code in the file's top-level scope. All user code
// runs through this file: on nodes, in coding exercises, in the checker and in the debugger.

import { z } from 'zod';
import { expectSync, runSteps } from '#base/maybe-promise.ts';
import { describeReason, reasonFor } from '#base/reasons.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import type { Json } from '#store/protocol/value.ts';
import { prelude, scriptsNeededBy, UNSUPPORTED } from '../built-ins/prelude';
import { ENGINE_FAILURE, isEngineFailure, MAX_MESSAGE_LENGTH, sandboxErrorReason } from '../call-error';
import { type Sandbox, type SandboxError, toSandboxError } from '../sandbox';
import { encodeValue } from '../value-codec';
import { describeFailingExpression } from './failing-expression';
import { moduleFactory } from './module-factory';
import {
  type Codec,
  evaluateScript,
  IGNORE_SCRIPT,
  INFLUENCE_SCRIPT,
  INSPECT_SCRIPT,
  LINK_SCRIPT,
  MISSING_IMPORT,
  TAGGED_CODEC,
} from './module-scripts';
import { importPathsOf, parseFile, specifiersOf } from './parse-source';
import { isRelative, joinPath, missingPath, resolveImport } from './resolve-import';
import { avoidEngineGaps, markDiscardedResults } from './rewrite-script';

export interface CodeFailure {
  /** The message, with its file and line. */
  readonly error: string;
  /** The type of the thrown error, such as `TypeError`. `InternalError` means an exceeded limit. */
  readonly name?: string | undefined;
  /** The imported file that `line` is in. Empty for the main source. */
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  readonly missingImport?: string | undefined;
  /** True if the user's program may supply what the code lacked: a variable, an import, the clock or random numbers. */
  readonly needsProgram?: boolean | undefined;
  /** As for `CallOutput`. */
  readonly unsupported?: string | undefined;
  /** The sandbox's own error. Its position refers to the linked code, not to the source. */
  readonly thrown?: SandboxError | undefined;
}

export interface CallOutput {
  readonly logs?: readonly string[] | undefined;
  /** The time that the code read, if it did. */
  readonly nowMs?: number | undefined;
  /** A time without a zone that the code parsed. */
  readonly localTime?: string | undefined;
  /** The calls of ignored imports. `name` is the member, such as `log.debug`, and is empty for a default export. */
  readonly ignored?: readonly { readonly path: string; readonly name: string }[] | undefined;
  /** What the code used that the sandbox lacks or only approximates, such as `Intl`. Node's result may differ. */
  readonly unsupported?: string | undefined;
}

/** `value` is tagged JSON, or what the codec made. */
export type Evaluated = ({ readonly value: Json } | CodeFailure) & CallOutput;

const functionSchema = z.object({
  /** An expression such as `merge` or `new Resolver().resolve`. */
  callee: z.string(),
  /** Every such expression for this function. */
  aliases: z.array(z.string()),
  /** The top-level name in `callee`. */
  root: z.string(),
  source: z.string(),
  isDefault: z.boolean(),
  isExported: z.boolean(),
  /** True for a `resolve` method beside an `isEqual`, as in an RxDB conflict handler. */
  isHandler: z.boolean(),
});
export type FoundFunction = z.output<typeof functionSchema>;

const bindingSchema = z.object({ name: z.string(), exportedAs: z.string().optional() });
/** A name that a call can use. */
export type Binding = z.output<typeof bindingSchema>;

export interface LoadOptions {
  /** The sources of the files that can be imported, by path. */
  readonly imports?: Readonly<Record<string, string>> | undefined;
  /** The time of the stopped clock. Without it, the clock and Math.random fail. */
  readonly nowMs?: number | undefined;
  /** Keeps ES modules out of strict mode. Saved runs and handed-in exercises may assign undeclared variables. */
  readonly isSloppy?: boolean;
  /** Reports every result that an ignored import may have affected as `unsupported`. It adds steps, so nodes omit it. */
  readonly tracksInfluence?: boolean;
  /** Raises the limit on a result, in characters. */
  readonly maxReplyLength?: number;
}

export interface LoadedModules {
  readonly functions: readonly FoundFunction[];
  readonly bindings: readonly Binding[];
  /** The top-level statements that failed. A deferred failure recurs when a name that it declares is used. */
  readonly skipped: readonly (CodeFailure & { readonly isDeferred: boolean })[];
  /** The imports that are missing, ignored or unused, and the packages for which the user gave a replacement. */
  readonly skippedImports: readonly string[];
  /** The characters that each isolated call compiles. */
  readonly length: number;
  /** Calls the function whose source is `caller`. The arguments may hold tags and undefined. */
  evaluate(run: Sandbox, caller: string, args: readonly unknown[]): Evaluated;
  /** Like `evaluate`, but `codec` turns the JSON `payload` into arguments. `nowMs` overrides the option. */
  evaluateWith(run: Sandbox, codec: Codec, caller: string, payload: unknown, nowMs?: number): Evaluated;
  /** Adds the expression that failed to the message. This parses all of the code again. */
  explain<T extends CodeFailure>(failure: T): T;
}

export const NO_FUNCTION: CodeFailure = { error: describeReason(reasonFor('merge-not-a-function')) };

// The user's code can redefine the built-ins that the scripts use, so their replies are validated.
const inspectionSchema = z.object({
  functions: z.array(functionSchema),
  bindings: z.array(bindingSchema),
  skipped: z.array(z.object({ thrown: z.unknown(), isDeferred: z.boolean() })),
});
const replySchema = z.object({
  value: z.custom<Json>().optional(),
  thrown: z.unknown().optional(),
  logs: z.array(z.string()).optional(),
  nowMs: z.number().optional(),
  localTime: z.string().optional(),
  ignored: z.array(z.object({ path: z.string(), name: z.string() })).optional(),
  unsupported: z.string().optional(),
  influence: z.string().optional(),
});

const MAX_REPLY_LENGTH = 1_000_000;
const UNREADABLE = { name: 'TypeError', error: 'the result cannot be read, because the code redefines built-ins' };
const TOO_LONG = { name: 'RangeError', error: 'the result is longer than a million characters' };
/** Globals that Node or a browser has, so their absence is not the code's mistake. */
const HOST_GLOBAL =
  /^'?(Buffer|URL(SearchParams)?|Text(En|De)coder|atob|btoa|crypto|fetch|Blob|File|queueMicrotask|(set|clear)(Timeout|Interval|Immediate)|performance|document|navigator|localStorage)'? is not defined/;

function failureAt(thrown: SandboxError, file?: string, line?: number): CodeFailure {
  const { name } = thrown;
  const missingImport = name === MISSING_IMPORT ? thrown.message.slice(0, MAX_MESSAGE_LENGTH) : undefined;
  const hostGlobal = name === 'ReferenceError' ? HOST_GLOBAL.exec(thrown.message)?.[1] : undefined;
  const feature = name === UNSUPPORTED ? thrown.message : hostGlobal;
  const unsupported = isEngineFailure(thrown) ? 'this code' : feature;

  const message =
    missingImport === undefined
      ? describeReason(sandboxErrorReason(thrown, 'merge'))
      : `the import "${missingImport}" is missing`;
  const place = file ? `${file}, line ${line}` : `line ${line}`;
  const error = line === undefined ? message : `${place}: ${message}`;
  const needsProgram = [MISSING_IMPORT, 'ReferenceError', 'Refused'].includes(name ?? '');
  return { error, name, file, line, missingImport, needsProgram, thrown, ...(unsupported && { unsupported }) };
}

/**
 * The source has been parsed, and its top-level statements are guarded. So while it loads, the only error of the user's
 * making is an exceeded limit in one of those statements, or nesting that overflows the stack.
 */
function blameForLoading(thrown: SandboxError): SandboxError {
  const isUsers = thrown.message === 'stack overflow' || (thrown.name === 'InternalError' && thrown.line !== undefined);
  return isUsers ? thrown : { ...thrown, name: ENGINE_FAILURE };
}

interface LinkedFile {
  readonly path: string;
  /** The file's item in the argument of `$link`. */
  readonly entry: string;
  readonly lineCount: number;
  readonly skippedImports: readonly string[];
}

/** Compiles the main source and the files that its imports reach. */
function compileFiles(source: string, options: LoadOptions): readonly LinkedFile[] | CodeFailure {
  const { imports = {}, isSloppy, tracksInfluence } = options;
  const pasted = Object.entries(imports).filter(([, text]) => text.trim() !== '');
  const byPath = new Map(pasted.map((file) => [isRelative(file[0]) ? joinPath('.', file[0]) : file[0], file]));
  // `utils.js` may stand for `./utils.js`.
  const find = (path: string) => byPath.get(path) ?? byPath.get(path.replace(/^\.\//, ''));
  const resolve = (path: string, text: string, specifier: string) =>
    expectSync(runSteps(resolveImport({ path, text }, specifier, (one) => find(one)?.[1])));

  const reached: [string, string][] = [['', source]];
  const files: LinkedFile[] = [];
  for (const [path, text] of reached) {
    const parsed = parseFile(path, text, isSloppy);
    if ('message' in parsed) return failureAt({ ...parsed, name: 'SyntaxError' }, path, parsed.line);

    const resolved = specifiersOf(parsed).map((specifier) => [specifier, resolve(path, text, specifier)] as const);
    const ambiguous = resolved.find(([, paths]) => paths.length > 1);
    if (ambiguous !== undefined) {
      const [specifier, paths] = ambiguous;
      const message = `the import "${specifier}" is ambiguous: it can mean ${paths.join(' or ')}. Remove one of these files`;
      return failureAt({ name: 'Error', message, line: undefined }, path);
    }

    const targets = resolved.map(([specifier, [target]]) => {
      const file = target === undefined ? undefined : find(target);
      if (file !== undefined && !reached.includes(file)) reached.push(file);
      return [specifier, file === undefined ? missingPath(path, specifier) : reached.indexOf(file)];
    });
    const script = avoidEngineGaps(parsed);
    const factory = moduleFactory(tracksInfluence ? markDiscardedResults(script) : script);
    const entry = `[${JSON.stringify(path)}, ${factory}, ${JSON.stringify(Object.fromEntries(targets))}]`;
    const loaded = resolved.flatMap(([specifier, [target = '']]) =>
      isRelative(target) && !find(target)?.[1].includes('$ignoreImport') ? specifier : [],
    );
    const skippedImports = [...(importPathsOf(text) ?? []), ...specifiersOf(parsed)].filter(
      (one) => !loaded.includes(one),
    );
    files.push({ path, entry, lineCount: entry.split('\n').length, skippedImports });
  }
  return files;
}

export function loadModules(isolated: Sandbox, source: string, options: LoadOptions = {}): LoadedModules | CodeFailure {
  const hasStubs = Object.values(options.imports ?? {}).some((text) => text.includes('$ignoreImport'));
  const tracksInfluence = hasStubs && options.tracksInfluence === true;
  const files = compileFiles(source, { ...options, tracksInfluence });
  if ('error' in files) return files;

  const locate = (thrown: SandboxError): CodeFailure => {
    // Whether the parser or the host's stack overflows first depends on the browser, so neither has a line.
    if (thrown.name === 'SyntaxError' && thrown.message === 'stack overflow') return failureAt(thrown);

    let line = thrown.line ?? 0;
    for (const { path, lineCount } of files) {
      if (line > 0 && line < lineCount) return failureAt(thrown, path, line);
      line -= lineCount;
    }
    return failureAt(thrown);
  };

  const own = `$link([${files.map(({ entry }) => entry).join(',\n')}])`;
  const needed = scriptsNeededBy(own);
  const stubs = tracksInfluence || own.includes('$ignoreImport') ? IGNORE_SCRIPT : '';
  const runtime = stubs + LINK_SCRIPT + (tracksInfluence ? INFLUENCE_SCRIPT : '');

  const inspected = isolated({
    before: prelude(needed, options.nowMs) + runtime,
    own,
    after: INSPECT_SCRIPT,
    given: '',
  });
  if (!inspected.ok) return locate(blameForLoading(inspected.thrown));
  const inspection = inspectionSchema.safeParse(tryParseJson(inspected.text)).data;
  if (inspection === undefined) return UNREADABLE;

  const evaluateWith: LoadedModules['evaluateWith'] = (run, codec, caller, payload, nowMs = options.nowMs) => {
    const given = JSON.stringify([caller, payload]);
    // A Date among the arguments is a "Date" in their text.
    const mentions = given.includes('"Date"') ? `${caller} Date` : caller;
    const before = prelude([...needed, ...scriptsNeededBy(mentions)], nowMs) + runtime;

    const ran = run({ before, own, after: evaluateScript(codec), given });
    // No reply says what influenced this call. A stub is always truthy, so it may have kept a loop from ending.
    if (!ran.ok) return { ...locate(ran.thrown), ...(tracksInfluence && { unsupported: 'an ignored import' }) };
    if (codec === TAGGED_CODEC && ran.text.length > (options.maxReplyLength ?? MAX_REPLY_LENGTH)) return TOO_LONG;

    const reply = replySchema.safeParse(tryParseJson(ran.text)).data;
    if (reply === undefined) return UNREADABLE;
    const { value, thrown, influence, ...output } = reply;
    if (influence !== undefined) output.unsupported ??= influence;
    if (value !== undefined) return { ...output, value };

    // The source has compiled, so a syntax error comes from something that it calls, such as JSON.parse.
    const failure = locate(toSandboxError(thrown));
    const error =
      codec === TAGGED_CODEC ? failure.error.replace('syntax error:', 'it throws SyntaxError:') : failure.error;
    return { ...output, ...failure, error };
  };

  return {
    // The compiler adds names that start with an underscore.
    functions: inspection.functions.filter(({ root }) => !root.startsWith('_') || source.includes(root)),
    bindings: inspection.bindings,
    skipped: inspection.skipped.map(({ thrown, isDeferred }) => ({ ...locate(toSandboxError(thrown)), isDeferred })),
    skippedImports: [...new Set(files.flatMap((file) => file.skippedImports))],
    length: own.length,
    evaluate: (run, caller, args) => evaluateWith(run, TAGGED_CODEC, caller, encodeValue(args)),
    evaluateWith,
    explain(failure) {
      const cause = failure.thrown && describeFailingExpression(own, failure.thrown);
      return cause === undefined ? failure : { ...failure, error: `${failure.error}, because ${cause}` };
    },
  };
}
