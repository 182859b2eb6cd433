// Encodes a causal context as an opaque, URL-safe token, and validates tokens that clients send back. A token includes
// a digest of its key, because a context from another key would supersede versions that were never read.

import { z } from 'zod';
import { fromBase64, toBase64 } from '#base/base64.ts';
import { hexOf, textOf, utf8 } from '#base/bytes.ts';
import { LabError } from '#base/lab-error.ts';
import { sha256Of } from '#base/sha256.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';

const PREFIX = 'ctx1:';
const MAX_TEXT = 100_000;
/** The largest counter or time in a token: far above any real value, yet low enough that sums stay exact. */
const MAX_NUMBER = 2 ** 48;
const contextSchema = z.object({
  key: z.string(),
  pairs: z
    .array(
      z.tuple([
        z.string().min(1).max(64),
        z.number().int().min(1).max(MAX_NUMBER),
        z.number().int().min(0).max(MAX_NUMBER),
      ]),
    )
    .max(10_000),
});

/** Encodes a key's vector clock as a context token. Returns undefined for an empty clock. */
export function encodeContext(key: string, clock: Clock): string | undefined {
  if (clock.length === 0) return undefined;
  const pairs = clock.map(({ actor, counter, timeMs }) => [actor, counter, timeMs]);
  return PREFIX + toBase64Url(JSON.stringify({ key: digestOf(key), pairs }));
}

/** Throws LabError `bad-context` unless the text came from `encodeContext` for the same key. */
export function decodeContext(key: string, text: unknown): Clock {
  const parsed =
    typeof text === 'string' && text.length <= MAX_TEXT && text.startsWith(PREFIX)
      ? parseToken(text.slice(PREFIX.length))
      : undefined;
  if (parsed === undefined) {
    throw new LabError(
      'bad-context',
      'Invalid context: pass the unchanged context of an earlier get or put of the same key, or omit it for a blind write.',
    );
  }
  if (parsed.key !== digestOf(key)) {
    throw new LabError(
      'bad-context',
      `This context does not belong to key ${JSON.stringify(key)}. Get this key and pass the returned context, or omit it for a blind write.`,
    );
  }
  return parsed.pairs
    .map(([actor, counter, timeMs]) => ({ actor, counter, timeMs }))
    .sort((a, b) => (a.actor < b.actor ? -1 : 1));
}

/** A program often reads a key and then writes it, which needs its digest three times. */
let lastDigest: { readonly key: string; readonly digest: string } | undefined;

function digestOf(key: string): string {
  if (lastDigest?.key !== key) lastDigest = { key, digest: hexOf(sha256Of(utf8(key)).subarray(0, 8)) };
  return lastDigest.digest;
}

function parseToken(encoded: string): z.output<typeof contextSchema> | undefined {
  try {
    const parsed = contextSchema.safeParse(JSON.parse(fromBase64Url(encoded)));
    if (!parsed.success) return undefined;
    const actors = new Set(parsed.data.pairs.map(([actor]) => actor));
    return actors.size === parsed.data.pairs.length ? parsed.data : undefined;
  } catch {
    return undefined;
  }
}

const toBase64Url = (text: string): string =>
  toBase64(utf8(text)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

const fromBase64Url = (encoded: string): string =>
  textOf(fromBase64(encoded.replaceAll('-', '+').replaceAll('_', '/')));
