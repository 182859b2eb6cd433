// Converts between input text and stored values.
import { keepsDigits } from '#base/text/json-number.ts';
import { type JsonText, parseJson } from '#base/text/json-text.ts';
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { isPreviewTruncated } from '#simulator/lab/inspection/whole-values.ts';
import type { Clock, ValueSummary } from '#simulator/trace/events/event.ts';

export type ValueType = 'auto' | 'string' | 'json' | 'bytes';

export type ParsedValue =
  | { readonly ok: true; readonly value: PlainValue; readonly as: string; readonly note?: string | undefined }
  | { readonly ok: false; readonly problem: string };

/** Parses text as the given type. `auto` picks JSON if the text survives JSON parsing unaltered, otherwise text. */
export function parseValueInput(text: string, type: ValueType): ParsedValue {
  switch (type) {
    case 'string':
      return { ok: true, value: text, as: 'text' };
    case 'bytes':
      return parseAsBytes(text);
    case 'json':
      return parseAsJson(text);
    case 'auto':
      return parseAuto(text);
  }
}

function parseAuto(text: string): ParsedValue {
  const asText = { ok: true, value: text, as: 'text' } as const;
  const json = tryParseJson(text);
  if (json instanceof Error)
    return /^\s*[[{]/.test(text) ? { ...asText, note: 'Not valid JSON: it will be stored as text.' } : asText;
  if (typeof json.value === 'string') return asText;

  const { value, lost, respelt } = json;
  if (lost !== undefined) return { ...asText, note: `As JSON, ${lost.what}.` };
  if (typeof value === 'number' && respelt !== undefined)
    return { ...asText, note: `As JSON it would be ${respelt.becomes}.` };
  return jsonToParsedValue(json);
}

function parseAsJson(text: string): ParsedValue {
  const json = tryParseJson(text);
  if (json instanceof Error) return { ok: false, problem: `Not JSON: ${json.message}.` };
  const { lost } = json;
  return lost === undefined
    ? jsonToParsedValue(json)
    : { ok: false, problem: `At ${lost.at}, ${lost.what}: ${lost.advice}.` };
}

function jsonToParsedValue({ value, respelt }: JsonText): ParsedValue {
  const note = respelt && `${respelt.written} is stored as ${respelt.becomes}.`;
  return { ok: true, value: value as PlainValue, as: `JSON ${jsonKind(value as PlainValue)}`, note };
}

function tryParseJson(text: string): JsonText | Error {
  try {
    return parseJson(text, keepsDigits);
  } catch (thrown) {
    return thrown instanceof Error ? thrown : new Error(String(thrown));
  }
}

function jsonKind(value: PlainValue): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return `array of ${value.length}`;
  return typeof value;
}

function parseAsBytes(text: string): ParsedValue {
  const hex = text.replace(/\s+|0x/g, '');
  if (!/^(?:[0-9a-f]{2})*$/i.test(hex))
    return { ok: false, problem: 'Enter bytes as pairs of hex digits, such as de ad be ef.' };
  const value = Uint8Array.from({ length: hex.length / 2 }, (_, i) => Number.parseInt(hex.slice(2 * i, 2 * i + 2), 16));
  return { ok: true, value, as: value.length === 1 ? '1 byte' : `${value.length} bytes` };
}

/** Returns the input text and type that parse back to this value. */
export function toValueInput(value: PlainValue): { readonly text: string; readonly type: ValueType } {
  if (value instanceof Uint8Array) return { text: hexText(value), type: 'bytes' };
  if (typeof value === 'string') return { text: value, type: 'string' };
  return { text: JSON.stringify(value), type: 'json' };
}

const hexText = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');

/**
 * Formats a value preview on one line. Text is quoted, unless it already is. A truncated preview ends in
 * the start of the value's digest, as in `valueLabel`. Undefined means a tombstone.
 */
export function valuePreviewText(value: ValueSummary | undefined): string {
  if (value === undefined) return 'deleted';
  const { type, preview, digest } = value;
  const text = type === 'string' && !/^".*"$/s.test(preview) ? `"${preview}"` : preview;
  return isPreviewTruncated(value) ? `${text} #${digest.slice(0, 4)}` : text;
}

/** Formats a vector clock as `n2:2 n4:1`, or `none` if it is empty. */
export const vectorClockText = (clock: Clock): string =>
  clock.length === 0 ? 'none' : clock.map((pair) => `${pair.actor}:${pair.counter}`).join(' ');
