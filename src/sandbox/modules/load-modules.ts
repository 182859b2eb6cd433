// Loads a source file and its imports into the sandbox, and evaluates code in the file's top-level scope.

import { z } from 'zod';
import { tryParseJson } from '../../base/text/json-text';
import type { Json } from '../../protocol/value';
import { callError, MAX_MESSAGE_LENGTH } from '../call-error';
import { DETERMINISM_PRELUDE, GLOBALS_PRELUDE } from '../guest-scripts';
import { type Sandbox, type SandboxError, toSandboxError } from '../sandbox';
import { encodeValue } from '../value-codec';
import { moduleFactory } from './module-factory';
import { EVALUATE_SCRIPT, fixedClockScript, INSPECT_SCRIPT, LINK_SCRIPT, MISSING_IMPORT } from './module-scripts';
import { parseSource } from './parse-source';

export interface CodeFailure {
  /** The message, with its file and line. */
  readonly error: string;
  /** The type of the thrown error, such as `TypeError`. `InternalError` means an exceeded limit. */
  readonly name?: string | undefined;
  /** The imported file that `line` is in. Empty for the main source. */
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  readonly missingImport?: string | undefined;
}

export interface CallOutput {
  readonly logs?: readonly string[] | undefined;
  /** The time that the code read, if it did. */
  readonly nowMs?: number | undefined;
}

/** `value` is tagged JSON. */
export type Evaluated = ({ readonly value: Json } | CodeFailure) & CallOutput;

const functionSchema = z.object({
  /** An expression such as `merge` or `new Resolver().resolve`. */
  callee: z.string(),
  /** The top-level name in `callee`. */
  root: z.string(),
  source: z.string(),
  isDefault: z.boolean(),
  isExported: z.boolean(),
  /** True for a `resolve` method beside an `isEqual`, as in an RxDB conflict handler. */
  isHandler: z.boolean(),
});
export type FoundFunction = z.output<typeof functionSchema>;

export interface LoadedModules {
  readonly functions: readonly FoundFunction[];
  /** The top-level statements that failed. A deferred failure recurs when a name that it declares is used. */
  readonly skipped: readonly (CodeFailure & { readonly isDeferred: boolean })[];
  /** The characters that each isolated call compiles. */
  readonly length: number;
  /** Calls the function whose source is `caller`. The arguments may hold tags and undefined. */
  evaluate(run: Sandbox, caller: string, args: readonly unknown[]): Evaluated;
  /** Returns one self-contained expression for that function, for a cluster's nodes. */
  bundle(caller: string): string;
}

// The user's code can redefine the built-ins that the scripts use, so their replies are validated.
const inspectionSchema = z.object({
  functions: z.array(functionSchema),
  skipped: z.array(z.object({ thrown: z.unknown(), isDeferred: z.boolean() })),
});
const replySchema = z.object({
  value: z.custom<Json>().optional(),
  thrown: z.unknown().optional(),
  logs: z.array(z.string()).optional(),
  nowMs: z.number().optional(),
});

const NEEDS_GLOBALS = /console|structuredClone/;
const MAX_REPLY_LENGTH = 1_000_000;
const UNREADABLE = { name: 'TypeError', error: 'the result cannot be read, because the code redefines built-ins' };
const TOO_LONG = { name: 'RangeError', error: 'the result is longer than a million characters' };

function failureAt(thrown: SandboxError, file?: string, line?: number): CodeFailure {
  const missingImport = thrown.name === MISSING_IMPORT ? thrown.message.slice(0, MAX_MESSAGE_LENGTH) : undefined;
  const message =
    missingImport === undefined ? callError(thrown, '', 'merge').message : `the import "${missingImport}" is missing`;
  const place = file ? `${file}, line ${line}` : `line ${line}`;
  const error = line === undefined ? message : `${place}: ${message}`;
  return { error, name: thrown.name, file, line, missingImport };
}

/** `imports` holds sources by path. Without `nowMs`, the clock and Math.random fail, as they do on a node. */
export function loadModules(
  isolated: Sandbox,
  source: string,
  imports: Readonly<Record<string, string>> = {},
  nowMs?: number,
): LoadedModules | CodeFailure {
  const files: { readonly path: string; readonly entry: string }[] = [];
  const pasted = Object.entries(imports).filter(([, text]) => text.trim() !== '');
  for (const [path, text] of [['', source] as const, ...pasted]) {
    const parsed = parseSource(path.endsWith('.json') ? `module.exports = ${text}` : text);
    if ('message' in parsed) return failureAt({ ...parsed, name: 'SyntaxError' }, path, parsed.line);
    files.push({ path, entry: `[${JSON.stringify(path)}, ${moduleFactory(parsed)}]` });
  }

  const locate = (thrown: SandboxError): CodeFailure => {
    let line = thrown.line ?? 0;
    for (const { path, entry } of files) {
      const lineCount = entry.split('\n').length;
      if (line > 0 && line < lineCount) return failureAt(thrown, path, line);
      line -= lineCount;
    }
    return failureAt(thrown);
  };

  const own = `$link([${files.map(({ entry }) => entry).join(',\n')}])`;
  const runtime = (nowMs === undefined ? '' : fixedClockScript(nowMs)) + LINK_SCRIPT;
  // Each isolated call compiles the prelude, so the extra globals are included only if the code uses them.
  const fullPrelude = DETERMINISM_PRELUDE + GLOBALS_PRELUDE + runtime;
  const before = NEEDS_GLOBALS.test(own) ? fullPrelude : DETERMINISM_PRELUDE + runtime;

  const inspected = isolated({ before, own, after: INSPECT_SCRIPT, given: '' });
  if (!inspected.ok) return locate(inspected.thrown);
  const inspection = inspectionSchema.safeParse(tryParseJson(inspected.text)).data;
  if (inspection === undefined) return UNREADABLE;

  return {
    // The compiler adds names that start with an underscore.
    functions: inspection.functions.filter(({ root }) => !root.startsWith('_') || source.includes(root)),
    skipped: inspection.skipped.map(({ thrown, isDeferred }) => ({ ...locate(toSandboxError(thrown)), isDeferred })),
    length: own.length,
    evaluate(run, caller, args) {
      const given = JSON.stringify(encodeValue([caller, ...args]));
      const ran = run({
        before: NEEDS_GLOBALS.test(caller) ? fullPrelude : before,
        own,
        after: EVALUATE_SCRIPT,
        given,
      });
      if (!ran.ok) return locate(ran.thrown);
      if (ran.text.length > MAX_REPLY_LENGTH) return TOO_LONG;

      const reply = replySchema.safeParse(tryParseJson(ran.text)).data;
      if (reply === undefined) return UNREADABLE;
      const { value, thrown, ...output } = reply;
      return { ...(value === undefined ? locate(toSandboxError(thrown)) : { value }), ...output };
    },
    bundle: (caller) => `async (...args) => { const load = () => ${own};
${runtime}
const result = await load().evaluate(${JSON.stringify(caller)})(...args);
return result && JSON.parse(JSON.stringify(result));
}`,
  };
}
