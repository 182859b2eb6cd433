// Names the expression behind a TypeError. QuickJS says "cannot read property 'tags' of undefined" or "not a function",
// but not what was undefined or was called.
import { type AnyNode, parseExpressionAt } from 'acorn';
import type { SandboxError } from '../sandbox';
import { nodesIn, PARSER_OPTIONS } from './parse-source';

const MAX_EXPRESSION_LENGTH = 60;

/** Returns the operand of `node` that can cause an error with this message. */
function suspectIn(node: AnyNode, message: string): AnyNode | undefined {
  if (/Symbol\.iterator|not iterable/.test(message)) {
    if (node.type === 'SpreadElement') return node.argument;
    return node.type === 'ForOfStatement' ? node.right : undefined;
  }
  if (/^cannot (read|set) property/.test(message)) {
    if (node.type !== 'MemberExpression' || node.optional) return undefined;
    const name = /'(.*)'/.exec(message)?.[1];
    const isMatch = node.computed || (node.property.type === 'Identifier' && node.property.name === name);
    return isMatch ? node.object : undefined;
  }
  if (message === "invalid 'in' operand")
    return node.type === 'BinaryExpression' && node.operator === 'in' ? node.right : undefined;

  if (node.type !== 'CallExpression') return undefined;
  if (message === 'not a function') return node.callee;
  const { callee } = node;
  const isObjectMethod =
    callee.type === 'MemberExpression' && callee.object.type === 'Identifier' && callee.object.name === 'Object';
  return message === 'cannot convert to object' && isObjectMethod ? node.arguments[0] : undefined;
}

function problemOf(message: string): string {
  const value = / of (undefined|null)$/.exec(message)?.[1];
  if (value !== undefined) return value;
  if (message === 'not a function') return message;
  return message.includes('iterable') ? 'not iterable' : 'not an object';
}

/** Returns a clause such as `local.items is undefined`. `code` is the expression to which the error's position refers. */
export function describeFailingExpression(code: string, thrown: SandboxError): string | undefined {
  const { name, message, line, column = 1 } = thrown;
  if (name !== 'TypeError' || line === undefined) return undefined;

  const lines = code.split('\n');
  const lineStart = lines.slice(0, line - 1).reduce((length, text) => length + text.length + 1, 0);
  const position = lineStart + column - 1;

  // QuickJS reports the position of the operation, which is just after its operand or inside it.
  const distance = ({ end }: AnyNode) => Math.abs(end - position);
  const around = nodesIn(parseExpressionAt(code, 0, PARSER_OPTIONS)).filter(
    ({ start, end }) => start <= position && position <= end,
  );
  const [nearest] = around
    // For a tail call, that is the position of the `return`.
    .map((node) => (node.type === 'ReturnStatement' && node.start === position ? (node.argument ?? node) : node))
    .flatMap((node) => suspectIn(node, message) ?? [])
    .sort((a, b) => distance(a) - distance(b));
  if (nearest === undefined) return undefined;

  // The compiler turns an imported `pick` into `_lodash.pick`, and calls it with `.call(void 0, …)`.
  const text = code
    .slice(nearest.start, nearest.end)
    .replace(/\s*\n\s*/g, '')
    .replace(/\.call\(void 0, /g, '(')
    .replace(/(?<![\w$.])(_[\w$]+|exports)\.(?=[\w$])/g, '')
    .replace(/^0, |\.call$/g, '');
  const shown = text.length > MAX_EXPRESSION_LENGTH ? `…${text.slice(-MAX_EXPRESSION_LENGTH)}` : text;
  return `${shown} is ${problemOf(message)}`;
}
