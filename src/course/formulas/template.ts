// Parses and fills in text with placeholders, such as `{owners('cart')} keep the cart`. A doubled brace is a literal.
import { LabError } from '#base/lab-error.ts';
import { evaluate } from './evaluate';
import { type Expression, parseExpression } from './expression';
import type { FormulaScope } from './scope';
import { formatForLesson } from './values';

export type Template = readonly (string | Expression)[];

const PARTS = /\{\{|\}\}|\{([^{}]*)\}|\{/g;

/** Returns the template that shows `text` as it is. */
export const escapeTemplate = (text: string): string => text.replace(/[{}]/g, '$&$&');

/** Splits text into literals and formulas. Throws LabError `bad-claim`. */
export function parseTemplate(text: string, names: ReadonlySet<string>): Template {
  const parts: Template[number][] = [];
  let end = 0;
  for (const match of text.matchAll(PARTS)) {
    const [whole, formula] = match;
    if (match.index > end) parts.push(text.slice(end, match.index));
    end = match.index + whole.length;
    if (whole === '{{' || whole === '}}') parts.push(whole.charAt(0));
    else if (formula === undefined)
      throw new LabError('bad-claim', `a placeholder has no closing } (write {{ for a literal brace), in “${text}”`);
    else parts.push(parseExpression(formula, names));
  }
  if (end < text.length) parts.push(text.slice(end));
  return parts;
}

/** Substitutes placeholder values into lesson text and step arguments. Throws LabError `bad-claim`. */
export const interpolate = (text: string, scope: FormulaScope): string =>
  parseTemplate(text, new Set(scope.names.keys()))
    .map((part) => (typeof part === 'string' ? part : formatForLesson(evaluate(part, scope))))
    .join('');

/** Interpolates every string in a nested value. A lone placeholder keeps the type of a number or a control's value. */
export function interpolateDeep(given: unknown, scope: FormulaScope): unknown {
  if (typeof given === 'string') return /[{}]/.test(given) ? interpolateArgument(given, scope) : given;
  if (Array.isArray(given)) return given.map((one) => interpolateDeep(one, scope));
  if (typeof given !== 'object' || given === null) return given;
  return Object.fromEntries(Object.entries(given).map(([field, one]) => [field, interpolateDeep(one, scope)]));
}

function interpolateArgument(text: string, scope: FormulaScope): unknown {
  const [only, ...more] = parseTemplate(text, new Set(scope.names.keys()));
  if (typeof only !== 'object' || more.length > 0) return interpolate(text, scope);
  const value = evaluate(only, scope);
  const isControl = only.type === 'Identifier' && scope.names.get(only.name)?.kind === 'value';
  return typeof value === 'number' || isControl ? value : formatForLesson(value);
}
