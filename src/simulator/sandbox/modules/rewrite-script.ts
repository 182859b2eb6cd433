// Rewrites a parsed script for the sandbox. Every rewrite keeps the line numbers.
import { type AnyNode, type ForOfStatement, type LabeledStatement, parse } from 'acorn';
import { nodesIn, PARSER_OPTIONS, type ParsedSource } from './parse-source';

/** Replaces the code from `start` to `end`. */
type Edit = readonly [start: number, end: number, text: string];

const insertAt = (position: number, text: string): Edit => [position, position, text];

/** REQUIRES: the edits do not overlap. */
function applyEdits(source: ParsedSource, edits: readonly Edit[]): ParsedSource {
  if (edits.length === 0) return source;

  let { code } = source;
  for (const [start, end, text] of edits.toSorted((a, b) => b[0] - a[0] || b[1] - a[1]))
    code = code.slice(0, start) + text + code.slice(end);
  return { code, program: parse(code, PARSER_OPTIONS) };
}

/** Walking the tree is slow, so it is done only if the code has the token. */
const nodesIfMentioned = ({ code, program }: ParsedSource, token: string) =>
  code.includes(token) ? nodesIn(program) : [];

function statementsIn(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'SwitchCase') return node.consequent;
  return node.type === 'Program' || node.type === 'BlockStatement' || node.type === 'StaticBlock' ? node.body : [];
}

/** Inside `with`, which encloses every module, `f?.()` leaves a value on the engine's stack. `(0, f)?.()` does not. */
function detachOptionalCalls(source: ParsedSource): ParsedSource {
  const nodes = nodesIfMentioned(source, '?.');
  const statementStarts = new Set(nodes.flatMap(statementsIn).map(({ start }) => start));

  const edits = nodes.flatMap((node): Edit[] => {
    if (node.type !== 'CallExpression' || !node.optional || node.callee.type !== 'Identifier') return [];
    const { start, end, name } = node.callee;
    // Without a semicolon, the parenthesis would continue the previous line.
    return [[start, end, `${statementStarts.has(start) ? ';' : ''}(0, ${name})`]];
  });
  return applyEdits(source, edits);
}

const yieldsInHead = (node: AnyNode): node is ForOfStatement =>
  node.type === 'ForOfStatement' && nodesIn(node.right).some(({ type }) => type === 'YieldExpression');

/** At a `yield` in the head of `for…of`, QuickJS closes an iterator that does not exist yet. So the head moves out. */
function hoistYields(source: ParsedSource): ParsedSource {
  const nodes = nodesIfMentioned(source, 'yield');
  const loop = nodes.find(yieldsInHead);
  if (loop === undefined) return source;

  const isLoop = (node: AnyNode): boolean => node === loop || (node.type === 'LabeledStatement' && isLoop(node.body));
  const { start, end } = nodes.find(isLoop) ?? loop;
  const { right } = loop;
  const opening = insertAt(start, `{ const $items = (${source.code.slice(right.start, right.end)}); `);
  return hoistYields(applyEdits(source, [opening, [right.start, right.end, '$items'], insertAt(end, ' }')]));
}

const isFunction = ({ type }: AnyNode): boolean => type.includes('Function');

/** QuickJS can `continue` only to the last label of a loop. */
function continueAtLastLabel(source: ParsedSource): ParsedSource {
  const lastLabel = ({ label, body }: LabeledStatement): string =>
    body.type === 'LabeledStatement' ? lastLabel(body) : label.name;

  const edits = nodesIfMentioned(source, 'continue').flatMap((outer) => {
    if (outer.type !== 'LabeledStatement' || outer.body.type !== 'LabeledStatement') return [];
    const isInOtherScope = (node: AnyNode) => isFunction(node) || node.type === 'StaticBlock';
    return nodesIn(outer, isInOtherScope).flatMap((node): Edit[] =>
      node.type === 'ContinueStatement' && node.label?.name === outer.label.name
        ? [[node.label.start, node.label.end, lastLabel(outer)]]
        : [],
    );
  });
  return applyEdits(source, edits);
}

/** QuickJS takes a class field that is named `async` for the start of a method. */
function quoteAsyncFields(source: ParsedSource): ParsedSource {
  const edits = nodesIfMentioned(source, 'async').flatMap((node): Edit[] => {
    if (node.type !== 'PropertyDefinition' || node.computed || node.value) return [];
    const { key } = node;
    return key.type === 'Identifier' && key.name === 'async' ? [[key.start, key.end, "'async'"]] : [];
  });
  return applyEdits(source, edits);
}

/** QuickJS lacks `using`. As a constant, the resource is never disposed, so a result that needs it gets no verdict. */
function replaceUsing(source: ParsedSource): ParsedSource {
  const edits = nodesIfMentioned(source, 'using').flatMap((node): Edit[] => {
    if (node.type !== 'VariableDeclaration' || !node.kind.endsWith('using')) return [];
    const [first] = node.declarations;
    const notice = first?.init ? "{} = [$approximate('a using declaration')], " : '';
    return [[node.start, first?.start ?? node.start, `const ${notice}`]];
  });
  return applyEdits(source, edits);
}

/** A CommonJS file may return early. Its wrapper must still return the function that evaluates code in its scope. */
function keepEvaluator(source: ParsedSource): ParsedSource {
  const edits = nodesIn(source.program, isFunction).flatMap((node): Edit[] =>
    node.type === 'ReturnStatement'
      ? [
          [node.start, node.start + 'return'.length, node.argument ? '{ 0,' : '{'],
          insertAt(node.end, '; return ($code) => eval($code); }'),
        ]
      : [],
  );
  return applyEdits(source, edits);
}

const REWRITES = [detachOptionalCalls, hoistYields, continueAtLastLabel, quoteAsyncFields, replaceUsing, keepEvaluator];

/**
 * Rewrites JavaScript that Node runs, but that QuickJS or the wrapper of a module cannot. It adds no steps to code that
 * compiled without it, so saved runs keep their results.
 */
export const avoidEngineGaps = (source: ParsedSource): ParsedSource =>
  REWRITES.reduce((code, rewrite) => rewrite(code), source);

/** Passes the result of each call that is a whole statement to `$discard`, for INFLUENCE_SCRIPT. */
export function markDiscardedResults(source: ParsedSource): ParsedSource {
  const edits = nodesIn(source.program).flatMap((node): Edit[] => {
    if (node.type !== 'ExpressionStatement') return [];

    const { expression } = node;
    const isVoid = expression.type === 'UnaryExpression' && expression.operator === 'void';
    const { type, start, end } = isVoid ? expression.argument : expression;
    const mayCall = /^(Call|Chain|Await|Logical|Conditional)Expression$/.test(type);
    return mayCall ? [insertAt(start, ' $discard('), insertAt(end, ')')] : [];
  });
  return applyEdits(source, edits);
}
