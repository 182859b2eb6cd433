// Incremental SHA-256 of UTF-8 text. Node's built-in hash is used where it exists, because it is several times faster.
// Browsers have no synchronous or incremental hash API.
import { sha256 } from '@noble/hashes/sha2.js';
import { hexOf, utf8 } from './bytes';

export interface TextHasher {
  update(text: string): void;
  /** Returns the hash of all text so far. More text can follow. */
  hex(): string;
}

interface NodeHash {
  update(text: string): void;
  copy(): NodeHash;
  digest(encoding: 'hex'): string;
}

interface NodeGlobals {
  readonly process?: { getBuiltinModule?(name: 'node:crypto'): { createHash(name: 'sha256'): NodeHash } };
}

export function textHasher(): TextHasher {
  const native = (globalThis as NodeGlobals).process?.getBuiltinModule?.('node:crypto').createHash('sha256');
  if (native !== undefined) return { update: (text) => native.update(text), hex: () => native.copy().digest('hex') };
  const portable = sha256.create();
  return { update: (text) => portable.update(utf8(text)), hex: () => hexOf(portable.clone().digest()) };
}
