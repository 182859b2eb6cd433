// Internal keys: user key, then sequence number and type. Newer versions of a key sort first (leveldb db/dbformat.h).

import { KEY_TRAILER_BYTES, TYPE_DELETION, TYPE_VALUE } from './constants';
import { corruptionError } from './corruption';

export type ValueType = typeof TYPE_DELETION | typeof TYPE_VALUE;

export function internalKey(userKey: Uint8Array, sequence: number, type: ValueType): Uint8Array {
  const key = new Uint8Array(userKey.length + KEY_TRAILER_BYTES);
  key.set(userKey);
  key[userKey.length] = type;
  let rest = sequence;
  for (let i = 1; i < KEY_TRAILER_BYTES; i++) {
    key[userKey.length + i] = rest % 256;
    rest = Math.floor(rest / 256);
  }
  return key;
}

export const typeOfValue = (value: Uint8Array | undefined): ValueType =>
  value === undefined ? TYPE_DELETION : TYPE_VALUE;

/** Returns the seek target for the newest version of `userKey` at or before `sequence` (default: the latest). */
export function seekKey(userKey: Uint8Array, sequence?: number): Uint8Array {
  if (sequence !== undefined) return internalKey(userKey, sequence, TYPE_VALUE);
  const key = new Uint8Array(userKey.length + KEY_TRAILER_BYTES).fill(0xff);
  key.set(userKey);
  key[userKey.length] = TYPE_VALUE;
  return key;
}

/** Returns the user key as a view, without copying. REQUIRES: an internal key. */
export const userKeyOf = (key: Uint8Array): Uint8Array => key.subarray(0, key.length - KEY_TRAILER_BYTES);

/** Returns an internal key's type: value or deletion. Throws a LabError if the key is malformed. */
export const typeOf = (key: Uint8Array): ValueType => typeAt(key, key.length);

/** Like `typeOf`, for the key in the first `length` bytes. */
export function typeAt(bytes: Uint8Array, length: number): ValueType {
  const type = length < KEY_TRAILER_BYTES ? undefined : bytes[length - KEY_TRAILER_BYTES];
  if (type === TYPE_DELETION || type === TYPE_VALUE) return type;
  throw corruptionError('a stored key', 'key-type', type);
}

/** REQUIRES: an internal key. */
export function sequenceOf(key: Uint8Array): number {
  let sequence = 0;
  for (let i = key.length - 1; i > key.length - KEY_TRAILER_BYTES; i--) sequence = sequence * 256 + (key[i] ?? 0);
  return sequence;
}

/** Compares a user key with an internal key's user key, without allocating a view. */
export function compareUserKey(userKey: Uint8Array, key: Uint8Array): number {
  const end = key.length - KEY_TRAILER_BYTES;
  const shared = Math.min(userKey.length, end);
  for (let i = 0; i < shared; i++) {
    const difference = (userKey[i] ?? 0) - (key[i] ?? 0);
    if (difference !== 0) return difference;
  }
  return userKey.length - end;
}

/** Whether two internal keys are versions of one user key. */
export const sameUserKey = (a: Uint8Array, b: Uint8Array): boolean => sameUserKeyAt(a, a.length, b);

/** Like `sameUserKey`, for the key in the first `length` bytes. */
export function sameUserKeyAt(bytes: Uint8Array, length: number, key: Uint8Array): boolean {
  if (length !== key.length) return false;
  for (let i = 0; i < length - KEY_TRAILER_BYTES; i++) if (bytes[i] !== key[i]) return false;
  return true;
}

/** Orders by user key ascending, then sequence number descending. */
export const compareInternalKeys = (a: Uint8Array, b: Uint8Array): number => compareInternalKeyAt(a, 0, a.length, b);

/** Compares the internal key of `length` bytes at `start` with `key`. Does not allocate: this is a hot path. */
export function compareInternalKeyAt(bytes: Uint8Array, start: number, length: number, key: Uint8Array): number {
  const end = length - KEY_TRAILER_BYTES;
  const keyEnd = key.length - KEY_TRAILER_BYTES;
  const shared = Math.min(end, keyEnd);
  for (let i = 0; i < shared; i++) {
    const difference = (bytes[start + i] as number) - (key[i] as number);
    if (difference !== 0) return difference;
  }
  if (end !== keyEnd) return end - keyEnd;
  for (let i = KEY_TRAILER_BYTES - 1; i >= 0; i--) {
    const difference = (key[keyEnd + i] ?? 0) - (bytes[start + end + i] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Returns a short internal key k with a <= k < b, as an index separator. REQUIRES: a < b. */
export function shortestSeparator(a: Uint8Array, b: Uint8Array): Uint8Array {
  const low = userKeyOf(a);
  const high = userKeyOf(b);
  let shared = 0;
  while (shared < Math.min(low.length, high.length) && low[shared] === high[shared]) shared++;
  const byte = low[shared];
  if (byte === undefined || shared >= high.length || byte + 1 >= (high[shared] ?? 0)) return a;
  return shortenKey(low, shared, a);
}

/** Returns a short internal key k with a <= k, for the last index entry. */
export function shortSuccessor(a: Uint8Array): Uint8Array {
  const low = userKeyOf(a);
  const index = low.findIndex((byte) => byte !== 0xff);
  return index < 0 ? a : shortenKey(low, index, a);
}

// Truncates the user key after `index` and increments that byte. Returns `fallback` if the result would be no shorter.
function shortenKey(userKey: Uint8Array, index: number, fallback: Uint8Array): Uint8Array {
  if (index + 1 >= userKey.length) return fallback;
  const short = userKey.slice(0, index + 1);
  short[index] = (short[index] ?? 0) + 1;
  return seekKey(short);
}
