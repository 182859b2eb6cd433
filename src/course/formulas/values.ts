// Compares and formats formula values.

import { LabError } from '#base/lab-error.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import type { ValueSummary } from '#simulator/trace/events/event.ts';

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const isValueSummary = (value: unknown): value is ValueSummary =>
  isObject(value) && 'digest' in value && 'preview' in value;

/** Compares two stored values by digest. Compares a stored value with a literal by the value's preview text. */
export function areValuesEqual(a: unknown, b: unknown): boolean {
  if (isValueSummary(a)) return isValueSummary(b) ? a.digest === b.digest : a.preview === String(b);
  if (isValueSummary(b)) return areValuesEqual(b, a);
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((one, i) => areValuesEqual(one, b[i]));
  return a === b;
}

export const isLess = (a: unknown, b: unknown): boolean => requireNumber(a) < requireNumber(b);

export function requireNumber(value: unknown): number {
  if (typeof value === 'number') return value;
  throw new LabError('bad-claim', `${formatForError(value)} is not a number`);
}

/** Subtracts two numbers, or removes the items of list `b` from list `a`. A short stored JSON array is a list too. */
export function subtract(a: unknown, b: unknown): unknown {
  const [left, right] = [a, b].map((value) => (isValueSummary(value) ? tryParseJson(value.preview) : value));
  if (!Array.isArray(left) || !Array.isArray(right)) return requireNumber(a) - requireNumber(b);
  return left.filter((item) => !right.some((other) => areValuesEqual(item, other)));
}

/** Formats a value for lesson text: lists as `n1, n3 and n4`, strings unquoted. */
export function formatForLesson(value: unknown): string {
  if (value === undefined || value === null) throw new LabError('bad-claim', 'the placeholder has no value');
  if (typeof value === 'number') return numberText(value);
  if (isValueSummary(value)) return value.preview;
  if (Array.isArray(value)) return value.length === 0 ? 'none' : joinWithAnd(value.map(formatForLesson));
  if (isObject(value))
    throw new LabError('bad-claim', `the value is an object; select one of its fields: ${memberNamesText(value)}`);
  return String(value);
}

const numberText = (value: number): string =>
  Number.isInteger(value) ? String(value) : value.toFixed(Math.abs(value) < 10 ? 1 : 0).replace(/\.0$/, '');

/** Formats a value for error messages to the lesson's author. */
export function formatForError(value: unknown): string {
  if (value === undefined) return 'none';
  if (isValueSummary(value)) return `'${value.preview}'`;
  if (typeof value === 'string') return `'${value}'`;
  if (Array.isArray(value))
    return value.length > 9 ? `a list of ${value.length}` : `[${value.map(formatForError).join(', ')}]`;
  return isObject(value) ? `an object with ${memberNamesText(value)}` : String(value);
}

const memberNamesText = (value: object): string =>
  (value instanceof Map ? [...value.keys()] : Object.keys(value)).slice(0, 30).join(', ');
