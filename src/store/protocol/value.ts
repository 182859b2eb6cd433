// Values: a string, any JSON value, or bytes. They are opaque to the store (rule 1).
import { ByteWriter } from '#base/byte-writer.ts';
import { hexOf, textOf, utf8Length } from '#base/bytes.ts';
import { LabError } from '#base/lab-error.ts';
import { sha256Of } from '#base/sha256.ts';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [field: string]: Json };

export type Value =
  | { readonly type: 'string'; readonly text: string }
  | { readonly type: 'json'; readonly json: Json }
  | { readonly type: 'bytes'; readonly bytes: Uint8Array };

/** A small summary of a value for events, sufficient to display and compare it. */
export interface ValueSummary {
  readonly type: Value['type'];
  /** At most 240 characters; bytes as hex. */
  readonly preview: string;
  readonly sizeBytes: number;
  /** First 16 hex digits of the SHA-256 of the encoded value. */
  readonly digest: string;
}

const MAX_KEY_BYTES = 1024;
export const MAX_VALUE_BYTES = 1024 * 1024;
export const PREVIEW_CHARACTERS = 240;
const TYPE_TAGS = { string: 1, json: 2, bytes: 3 } as const;

/** A value is encoded as a type byte followed by the payload: UTF-8 text or raw bytes. */
export interface EncodedParts {
  readonly tag: number;
  readonly payload: string | Uint8Array;
  readonly payloadBytes: number;
}

export function toTagAndPayload(value: Value): EncodedParts {
  const payload = value.type === 'bytes' ? value.bytes : textForm(value);
  const payloadBytes = typeof payload === 'string' ? utf8Length(payload) : payload.length;
  return { tag: TYPE_TAGS[value.type], payload, payloadBytes };
}

/** Writes directly to `out`, because allocating a temporary array would cost more than the encoding. */
export const writeTagAndPayload = (out: ByteWriter, { tag, payload }: EncodedParts): ByteWriter =>
  typeof payload === 'string' ? out.byte(tag).unprefixedText(payload) : out.byte(tag).raw(payload);

/** Throws LabError `corrupt-record` on an invalid encoding. */
export function decodeValue(bytes: Uint8Array): Value {
  const payload = bytes.subarray(1);
  switch (bytes[0]) {
    case TYPE_TAGS.string:
      return { type: 'string', text: textOf(payload) };
    case TYPE_TAGS.json:
      return { type: 'json', json: JSON.parse(textOf(payload)) as Json };
    case TYPE_TAGS.bytes:
      return { type: 'bytes', bytes: payload.slice() };
    default:
      throw new LabError('corrupt-record', `a stored value starts with the unknown type tag ${bytes[0]}`);
  }
}

// Summaries are cached, because a value appears in several events and hashing it is expensive. The cache is reset after
// this many entries: it never shrinks by itself, because the command log keeps every value alive.
const MAX_KNOWN_SUMMARIES = 10_000;
let knownSummaries = new WeakMap<Value, ValueSummary>();
let known = 0;

/** Returns the summary of a value for trace events. Pass `digest`, if known, to skip hashing. */
export function summarise(value: Value, digest?: string): ValueSummary {
  let summary = knownSummaries.get(value);
  if (summary === undefined) {
    summary = buildSummary(value, digest ?? computeDigest(value));
    if (known++ % MAX_KNOWN_SUMMARIES === 0) knownSummaries = new WeakMap();
    knownSummaries.set(value, summary);
  }
  return summary;
}

/** First 16 hex digits of the SHA-256 of the encoded value. */
export const digestOf = (value: Value): string => knownSummaries.get(value)?.digest ?? computeDigest(value);

const hashed = new ByteWriter();
const computeDigest = (value: Value): string =>
  hexOf(sha256Of(writeTagAndPayload(hashed.restart(), toTagAndPayload(value)).view()).subarray(0, 8));

function buildSummary(value: Value, digest: string): ValueSummary {
  const text = value.type === 'bytes' ? hexOf(value.bytes.subarray(0, PREVIEW_CHARACTERS / 2)) : textForm(value);
  return {
    type: value.type,
    preview: text.length > PREVIEW_CHARACTERS ? `${text.slice(0, PREVIEW_CHARACTERS - 1)}…` : text,
    sizeBytes: toTagAndPayload(value).payloadBytes,
    digest,
  };
}

const textForm = (value: Exclude<Value, { type: 'bytes' }>): string =>
  value.type === 'string' ? value.text : JSON.stringify(value.json);

/** Throws LabError `bad-key` unless the key is a non-empty, well-formed string of at most 1 KiB in UTF-8 (rule 1). */
export function checkKey(key: unknown): asserts key is string {
  if (typeof key !== 'string' || key === '') throw new LabError('bad-key', 'A key must be a non-empty string.');
  if (!isWellFormed(key)) {
    throw new LabError('bad-key', 'A key must be valid Unicode text: this one holds half of a surrogate pair.');
  }
  const size = utf8Length(key);
  if (size > MAX_KEY_BYTES) {
    throw new LabError(
      'bad-key',
      `A key may have at most ${MAX_KEY_BYTES} bytes of UTF-8; this one has ${size}. Shorten it.`,
    );
  }
}

/** Validates and copies a client's value. Throws LabError `bad-value` for a bad type or over 1 MiB (rule 1). */
export function valueFrom(given: unknown): Value {
  const value = toTypedValue(given);
  const size = toTagAndPayload(value).payloadBytes;
  if (size > MAX_VALUE_BYTES) {
    throw new LabError(
      'bad-value',
      `A value may have at most ${MAX_VALUE_BYTES} bytes; this one has ${size}. Split it over several keys.`,
    );
  }
  return value;
}

export function unwrapValue(value: Value): Json | Uint8Array {
  switch (value.type) {
    case 'string':
      return value.text;
    case 'json':
      return value.json;
    case 'bytes':
      return value.bytes;
  }
}

function toTypedValue(given: unknown): Value {
  if (given instanceof Uint8Array) return { type: 'bytes', bytes: new Uint8Array(given) }; // Buffer.slice does not copy
  if (typeof given === 'string') {
    if (!isWellFormed(given)) {
      throw new LabError(
        'bad-value',
        'A string value must be valid Unicode text: this one holds half of a surrogate pair. Store it as bytes.',
      );
    }
    return { type: 'string', text: given };
  }
  checkJson(given, '', 0);
  return { type: 'json', json: JSON.parse(JSON.stringify(given)) as Json };
}

const MAX_JSON_DEPTH = 200;
/** The most characters of a JSON path in an error message. A circular value has a very long path. */
const MAX_PATH = 80;

function checkJson(given: unknown, path: string, depth: number): void {
  const place = path.length > MAX_PATH ? `${path.slice(0, MAX_PATH)}…` : path;
  const where = path === '' ? 'The value' : `The value at ${place}`;
  if (depth > MAX_JSON_DEPTH)
    throw new LabError('bad-value', `${where} is nested more than ${MAX_JSON_DEPTH} deep, or refers to itself.`);
  if (given === null || typeof given === 'boolean') return;
  if (typeof given === 'number') {
    if (!Number.isFinite(given)) throw new LabError('bad-value', `${where} is ${given}, which JSON cannot hold.`);
    return;
  }
  if (typeof given === 'string') {
    if (!isWellFormed(given))
      throw new LabError('bad-value', `${where} holds half of a surrogate pair, which is not valid text.`);
    return;
  }
  if (Array.isArray(given)) {
    given.forEach((item, i) => {
      checkJson(item, `${path}[${i}]`, depth + 1);
    });
    return;
  }
  if (typeof given === 'object') {
    const prototype: unknown = Object.getPrototypeOf(given);
    if (prototype === null || prototype === Object.prototype || Object.getPrototypeOf(prototype) === null) {
      for (const [field, item] of Object.entries(given))
        checkJson(item, path === '' ? field : `${path}.${field}`, depth + 1);
      return;
    }
  }
  throw new LabError(
    'bad-value',
    `${where} is ${describeType(given)}${path === '' ? SUPPORTED_TYPES_HINT : unsupportedTypeAdvice(given)}.`,
  );
}

const SUPPORTED_TYPES_HINT = '; store a string, a JSON value or a Uint8Array';

const unsupportedTypeAdvice = (inside: unknown): string =>
  `, which JSON cannot hold: ${inside === undefined ? 'leave it out, or store null' : 'store a string, an array or a plain object instead'}`;

/** Describes a value's type for an error message: `of type Date`. */
function describeType(given: unknown): string {
  if (given === undefined) return 'undefined';
  const { constructor: made } = Object(given) as { readonly constructor?: { readonly name: string } };
  return `of type ${typeof given === 'object' ? (made?.name ?? 'object') : typeof given}`;
}

// Replaces String.prototype.isWellFormed, which some supported JavaScript engines lack.
const isWellFormed = (text: string): boolean =>
  !/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/.test(text);
