// Writes data as a formatter would write it in a JavaScript file.

import { isIdentifier } from '#simulator/sandbox/modules/call-line.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isArray, isObject } from '../model/field';
import { asTagged, literalText } from '../model/tagged';
import { hasLines } from '../model/text-edits';

/** Leaves room for the test's own indentation. */
const MAX_WIDTH = 96;

export function quote(text: string): string {
  const json = JSON.stringify(text);
  return text.includes("'") ? json : `'${json.slice(1, -1).replace(/\\./g, (one) => (one === '\\"' ? '"' : one))}'`;
}

/** In a literal, a plain `__proto__` would set the prototype. */
function labelOf(name: string): string {
  if (name === '__proto__') return `[${quote(name)}]: `;
  return `${isIdentifier(name) ? name : quote(name)}: `;
}

export const indent = (code: string): string => code.replace(/(?<=^|\n)(?=[^\n])/g, '  ');

/** `column` is where the value begins in its line, and `margin` the indentation of that line. */
export function sourceText(value: OptionalJson, column = 0, margin = 0): string {
  const tagged = asTagged(value);
  if (typeof value === 'string') {
    const [first = '', ...rest] = (hasLines(value) ? value.split(/(?<=\n)/) : [value]).map(quote);
    return [first, ...rest.map(indent)].join(' +\n');
  }
  if (tagged?.$js === 'Date' || tagged?.$js === 'Map' || tagged?.$js === 'Set')
    return `new ${tagged.$js}(${sourceText(tagged.value, column + 'new Set('.length, margin)})`;
  if (tagged !== undefined || !(isArray(value) || isObject(value))) return literalText(value);

  const parts = Object.entries(value).map(([name, part]) => {
    const label = isArray(value) ? '' : labelOf(name);
    return label + sourceText(part, margin + 2 + label.length, margin + 2);
  });
  const [open, close, space] = isArray(value) ? ['[', ']', ''] : ['{', '}', parts.length > 0 ? ' ' : ''];
  const line = open + space + parts.join(', ') + space + close;
  if (!line.includes('\n') && column + line.length <= MAX_WIDTH) return line;
  return [open, ...parts.map((part) => `${indent(part)},`), close].join('\n');
}
