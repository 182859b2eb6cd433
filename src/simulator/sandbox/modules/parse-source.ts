// Turns a source file (TypeScript, JSX, an ES module, CommonJS or one expression) into a script with the same line numbers.

import { type AnyNode, type Program, parse, parseExpressionAt } from 'acorn';
import { type Transform, transform } from 'sucrase';

export interface ParsedSource {
  readonly code: string;
  readonly program: Program;
}

export interface SyntaxProblem {
  readonly message: string;
  /** Undefined if the source is nested too deeply to parse. */
  readonly line: number | undefined;
}

interface ParserError extends Error {
  readonly pos?: number;
  /** How far acorn had read. */
  readonly raisedAt?: number;
  readonly loc?: { readonly line: number };
}

export const PARSER_OPTIONS = { ecmaVersion: 'latest', sourceType: 'commonjs' } as const;
const DIALECTS: readonly (readonly Transform[])[] = [['typescript'], ['typescript', 'jsx'], ['flow', 'jsx'], []];
const MAX_REWRITES = 500;

/** Lists a syntax tree's nodes, each before the nodes inside it. It does not look inside a node that `isLeaf`. */
export function nodesIn(root: AnyNode, isLeaf?: (node: AnyNode) => boolean): readonly AnyNode[] {
  const nodes = [root];
  for (const node of nodes) {
    const parts = isLeaf?.(node) ? [] : Object.values(node).flat();
    for (const part of parts) if (typeof part?.type === 'string') nodes.push(part);
  }
  return nodes;
}

/** Returns undefined if the source is not plain JavaScript of that type. */
export function tryParse(source: string, sourceType: 'module' | 'commonjs'): Program | undefined {
  try {
    return parse(source, { ...PARSER_OPTIONS, sourceType });
  } catch {
    return undefined;
  }
}

/** The paths in a plain JavaScript module's import and export statements, even the unused ones that `parseFile` drops. */
export const importPathsOf = (source: string): readonly string[] | undefined =>
  tryParse(source, 'module')?.body.flatMap((node) =>
    'source' in node && node.source ? String(node.source.value) : [],
  );

/** A parser's message without its position. */
export const syntaxMessage = ({ message }: Error): string => message.replace(/ \(\d+:\d+\)$/, '');

/** Word processors replace quotes and minus signs with characters that look almost the same. */
function punctuationHint(text: string, line: number): string {
  const code = text.split('\n')[line - 1]?.replace(/(["'`]).*?\1|\/\/.*/g, '');
  const [character] = code?.match(/[‘’“”–—−]/) ?? [];
  return character === undefined ? '' : `. Replace the typographic ${character} with a plain quote or minus sign`;
}

const IMPORT_META = /^import(\s*)\.(\s*)meta/;
const AWAIT = /\bawait((?:\s|\/\*.*?\*\/|\/\/.*\n)+)$/;
const STRING = /^(["'])(?:\\.|.)*?\1/;

const ASSIGNMENT = /^[\s)]*(([-+*/%&|^]|\*\*|<<|>>>?)?=|\+\+|--|in\b|of\b)/;
const INVALID_TARGET = "[(() => { throw new ReferenceError('Invalid left-hand side in assignment'); })()]";

/** Node compiles an assignment to a call, such as `f() = 1`. If it runs, Node makes the call and then throws. */
function rewriteCallTarget(code: string, start: number, limit: number): string | undefined {
  const options = { ...PARSER_OPTIONS, allowSuperOutsideMethod: true, checkPrivateFields: false };
  const isUpdated = /(\+\+|--)[\s(]*$/.test(code.slice(0, start));

  for (let end = limit; end > start; end--) {
    if (code[end - 1] !== ')' || !(isUpdated || ASSIGNMENT.test(code.slice(end)))) continue;
    try {
      const nodes = nodesIn(parse(`async function* f() { (${code.slice(start, end)}); }`, options));
      const isCall = nodes.find((node) => node.type === 'ExpressionStatement')?.expression.type === 'CallExpression';
      return isCall ? code.slice(0, end) + INVALID_TARGET + code.slice(end) : undefined;
    } catch {} // this parenthesis does not end the call
  }
  return undefined;
}

/** Rewrites the syntax at which a parser stopped, if Node accepts it. Returns undefined for a real syntax error. */
function rewriteUnsupported(code: string, { message, pos: position = 0, raisedAt = 0 }: ParserError) {
  if (message.startsWith('Assigning to rvalue')) return rewriteCallTarget(code, position, raisedAt);

  const before = code.slice(0, position);
  const rest = code.slice(position);

  if (rest.startsWith('@')) {
    const { end } = parseExpressionAt(code, position + 1, PARSER_OPTIONS);
    return before + code.slice(position, end).replace(/./g, '') + code.slice(end);
  }
  if (IMPORT_META.test(rest)) return before + rest.replace(IMPORT_META, '$importMeta$1$2');
  if (/\bfor\s*$/.test(before) && rest.startsWith('await'))
    return before.replace(/for(\s*)$/, 'if ($await()); else for$1') + rest.slice('await'.length);
  if (/^await\s+using\b/.test(rest)) return before + rest.slice('await'.length);
  if (AWAIT.test(before)) return before.replace(AWAIT, '$await() +$1') + rest;
  // Sucrase writes an import or export whose name is a string as `exports."name"`.
  if (before.endsWith('.') && STRING.test(rest)) return before.slice(0, -1) + rest.replace(STRING, '[$&]');
  return undefined;
}

/** Applies a parser, and rewrites each piece of unsupported syntax at which it stops. */
function withRewrites<T>(text: string, read: (code: string) => T): T {
  let code = text;
  for (let rewrites = 0; ; rewrites++) {
    try {
      return read(code);
    } catch (thrown) {
      const rewritten = rewriteUnsupported(code, thrown as ParserError);
      if (rewritten === undefined || rewrites === MAX_REWRITES) throw thrown;
      code = rewritten;
    }
  }
}

const parseScript = (text: string): ParsedSource =>
  withRewrites(text, (code) => ({ code, program: parse(code, PARSER_OPTIONS) }));

/** Sucrase declares only the first name of `export const a = 1, b = 2`, so each name gets its own statement. */
function separateExports(module: string): string {
  let code = module;
  for (const node of tryParse(module, 'module')?.body.toReversed() ?? []) {
    if (node.type !== 'ExportNamedDeclaration' || node.declaration?.type !== 'VariableDeclaration') continue;

    const { kind, declarations } = node.declaration;
    for (const [i, { start }] of [...declarations.slice(1).entries()].toReversed()) {
      const end = declarations[i]?.end;
      code = `${code.slice(0, end)};${code.slice(end, start).replace(/./g, '')}export ${kind} ${code.slice(start)}`;
    }
  }
  return code;
}

function parseDialect(text: string, dialect: readonly Transform[], isSloppy: boolean): ParsedSource {
  const compile = (source: string, ...transforms: Transform[]) =>
    transforms.length === 0
      ? source
      : withRewrites(
          source,
          (code) => transform(code, { transforms, disableESTransforms: true, production: true }).code,
        );

  const script = compile(text, ...dialect);
  try {
    return parseScript(script);
  } catch (thrown) {
    // Converting a module turns on strict mode, which would break an old script.
    if (!String(thrown).includes('sourceType: module')) throw thrown;
    const separated = separateExports(script);
    const converted = separated === script ? compile(text, ...dialect, 'imports') : compile(separated, 'imports');
    return parseScript(isSloppy ? converted.replace(/^"use strict";/, '') : converted);
  }
}

/**
 * Sucrase reports an error in an arrow function's body on the line of the parameters. Parsing the code again with plain
 * functions finds the real line.
 */
const withoutArrows = (source: string): string => source.replace(/(^|= *)(\(.*\)(?::.*?)?) *=> *\{/gm, '$1function$2{');

/** How engines and acorn word an overflow of the host's stack. */
const STACK_OVERFLOW = /call stack|too much recursion|stack space/i;

/** Sucrase needs quadratic time for this, and QuickJS cannot run it. */
const DEEP_NESTING = /(?:[([{]\s*){1000}/;
const TOO_DEEP = { message: 'stack overflow', line: undefined };

/** If no dialect fits, returns the error of the one that read furthest. `isSloppy` keeps a module out of strict mode. */
function parseSource(source: string, isSloppy = false): ParsedSource | SyntaxProblem {
  if (DEEP_NESTING.test(source)) return TOO_DEEP;

  const text = source.replace(/^\uFEFF?(#!.*)?/, '').trimEnd();
  // An anonymous function or an object is valid only as an expression.
  const expression = `(${text.replace(/;$/, '')}\n)`;
  const lineCount = text.split('\n').length;

  let furthest = { message: '', line: 0 };
  for (const form of text.trimStart().startsWith('{') ? [expression, text] : [text, expression])
    for (const dialect of DIALECTS) {
      try {
        return parseDialect(form, dialect, isSloppy);
      } catch (thrown) {
        const error = thrown as ParserError;
        if (STACK_OVERFLOW.test(error.message)) return TOO_DEEP;

        const line = Math.min(error.loc?.line ?? 1, lineCount);
        if (line > furthest.line) furthest = { message: syntaxMessage(error) + punctuationHint(text, line), line };
      }
    }

  const plain = withoutArrows(text);
  const retried = plain === text ? furthest : parseSource(plain, isSloppy);
  return 'line' in retried && (retried.line ?? 0) > furthest.line ? retried : furthest;
}

/** Parses an imported file, which may also be JSON. */
export const parseFile = (path: string, text: string, isSloppy = false): ParsedSource | SyntaxProblem =>
  parseSource(path.endsWith('.json') ? `module.exports = ${text.replace(/^\uFEFF/, '')}` : text, isSloppy);

/** The paths that a parsed source imports. Imports of types are gone by then. */
export const specifiersOf = ({ code }: ParsedSource): readonly string[] => [
  ...new Set([...code.matchAll(/\brequire\(\s*(['"`])([^'"`\n]+)\1\s*\)/g)].flatMap(([, , path]) => path ?? [])),
];
