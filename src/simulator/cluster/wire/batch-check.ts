// Validates the message batches received on a node's BroadcastChannel, because any page of this origin can post to it.
// The checks are written by hand, because a schema library would make up a third of each node worker's bundle.
import { type Batch, MESSAGE_CLASS } from './envelope';

const MAX_ENVELOPES = 1_000_000;

type Fields = Readonly<Record<string, unknown>>;
type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isInteger: Check = (value) => Number.isSafeInteger(value);
const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
const isMessage: Check = (value) =>
  isObject(value) && typeof value.kind === 'string' && Object.hasOwn(MESSAGE_CLASS, value.kind);

const ENVELOPE: Readonly<Record<string, Check>> = {
  id: isText,
  order: isInteger,
  due: isInteger,
  message: isMessage,
  untraced: (value) => value === undefined || value === true,
};
const BATCH: Readonly<Record<string, Check>> = {
  session: isInteger,
  window: isInteger,
  from: isText,
  to: isText,
  source: isInteger,
  envelopes: (value) => Array.isArray(value) && value.length <= MAX_ENVELOPES,
};

/**
 * Returns the batch, or the reason why it is invalid. Checks only its structure and message kinds, not the payloads.
 */
export function parseBatch(data: unknown): Batch | string {
  const wrong = findInvalidField(data, BATCH);
  if (wrong !== undefined) return wrong;
  const { envelopes } = data as Batch;
  for (const [i, envelope] of envelopes.entries()) {
    const wrongInside = findInvalidField(envelope, ENVELOPE);
    if (wrongInside !== undefined) return `envelopes.${i}: ${wrongInside}`;
  }
  return data as Batch;
}

function findInvalidField(data: unknown, checks: Readonly<Record<string, Check>>): string | undefined {
  if (!isObject(data)) return 'the message is not a batch';
  for (const name in checks) if (checks[name]?.(data[name]) !== true) return `${name} is not valid in a batch`;
  for (const name in data)
    if (!Object.hasOwn(checks, name)) return `a batch has the unknown field ${name.slice(0, 40)}`;
  return undefined;
}
