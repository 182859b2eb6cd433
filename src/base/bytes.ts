// Byte codecs shared by the protocol's records and the engine's keys.

const encoder = new TextEncoder();
/** Preserves a leading U+FEFF: in keys and values it is an ordinary character, not a byte-order mark. */
const strictDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

// Each TextEncoder call has almost a microsecond of overhead, so short ASCII strings are encoded in a loop.
const SHORT_TEXT = 256;

export function utf8(text: string): Uint8Array {
  if (text.length > SHORT_TEXT) return encoder.encode(text);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < bytes.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return encoder.encode(text);
    bytes[i] = code;
  }
  return bytes;
}

export function utf8Length(text: string): number {
  return isAscii(text) ? text.length : encoder.encode(text).length;
}

const NON_ASCII = /[\u0080-\uffff]/;

export const isAscii = (text: string): boolean => !NON_ASCII.test(text);

/** Encodes `text` into `bytes` without allocating, and returns the number of bytes written. REQUIRES: the text fits. */
export const utf8Into = (text: string, bytes: Uint8Array): number => encoder.encodeInto(text, bytes).written;

/** Throws a TypeError on bytes that are not UTF-8. */
export const textOf = (bytes: Uint8Array): string => strictDecoder.decode(bytes);

/** Compares bytewise and returns a negative number, zero or a positive number. A prefix sorts first. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  let size = 0;
  for (const part of parts) size += part.length;
  const all = new Uint8Array(size);
  let offset = 0;
  for (const part of parts) {
    all.set(part, offset);
    offset += part.length;
  }
  return all;
}

const DIGITS = Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0));

/** Digits per `String.fromCharCode` call, to stay under the argument limit. */
const MAX_DIGITS_PER_CALL = 4096;

export function hexOf(bytes: Uint8Array): string {
  let text = '';
  let digits: number[] = [];
  for (const byte of bytes) {
    digits.push(DIGITS[byte >>> 4] as number, DIGITS[byte & 15] as number);
    if (digits.length < MAX_DIGITS_PER_CALL) continue;
    text += String.fromCharCode(...digits);
    digits = [];
  }
  return text + String.fromCharCode(...digits);
}

/** Returns undefined if the bytes are not valid UTF-8. */
export function tryTextOf(bytes: Uint8Array): string | undefined {
  try {
    return textOf(bytes);
  } catch {
    return undefined;
  }
}

export const beginsWith = (bytes: Uint8Array, prefix: readonly number[]): boolean =>
  prefix.every((byte, i) => bytes[i] === byte);
