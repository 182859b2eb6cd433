// Estimates the wire size of anti-entropy messages, to compare their cost with that of copying the whole range.
import { utf8 } from '#base/bytes.ts';
import type { Message } from '../messages';
import { encodeSet } from '../records';
import type { RoundRequest } from './anti-entropy-state';
import type { ReplicaEntry } from './repair-messages';

/** The size of the fields that every message has: kind, round, step, range and layout. */
const HEADER_BYTES = 32;
const INDEX_BYTES = 2;
const HASH_BYTES = 32;

type RoundMessage =
  RoundRequest | Extract<Message, { readonly kind: 'AnswerMerkle' | 'AnswerBucket' | 'ReturnCopies' }>;

export function sizeOfMessage(message: RoundMessage): number {
  switch (message.kind) {
    case 'CompareMerkle':
      return HEADER_BYTES + message.nodes.length * (INDEX_BYTES + HASH_BYTES);
    case 'AnswerMerkle':
      return HEADER_BYTES + (message.differing ?? []).length * (INDEX_BYTES + HASH_BYTES);
    case 'ListBucket':
      return HEADER_BYTES + sumSizes(message.entries, ({ key }) => keyBytes(key) + HASH_BYTES);
    case 'AnswerBucket':
      return HEADER_BYTES + sumSizes(message.differing ?? [], ({ key }) => keyBytes(key) + 1);
    case 'ExchangeCopies':
      return HEADER_BYTES + sumSizes(message.entries, entryBytes);
    case 'ReturnCopies':
      return HEADER_BYTES + sumSizes(message.entries, entryBytes) + sumSizes(message.left, keyBytes);
  }
}

export const entryBytes = ({ key, set }: ReplicaEntry): number =>
  keyBytes(key) + (set === undefined ? 0 : encodeSet(set).length);

const keyBytes = (key: string): number => utf8(key).length + 1;

const sumSizes = <T>(items: readonly T[], size: (item: T) => number): number =>
  items.reduce((sum, item) => sum + size(item), 0);
