// SHA-256 with one reused hasher, because creating a hasher costs as much as hashing a hundred bytes.

import { sha256 } from '@noble/hashes/sha2.js';
import { hexOf, utf8 } from './bytes';

const initialState = sha256.create();
const hasher = sha256.create();

/** Hashes the concatenation of `first` and `second`. */
export function sha256Of(first: Uint8Array, second?: Uint8Array): Uint8Array {
  initialState._cloneInto(hasher).update(first);
  if (second !== undefined) hasher.update(second);
  return hasher.digest();
}

/** The SHA-256 of the text's UTF-8, in hex. */
export const textDigest = (text: string): string => hexOf(sha256Of(utf8(text)));
