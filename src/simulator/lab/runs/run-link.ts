// Encodes a run as a URL fragment: the fields of a run file, with delta-encoded times, deflated with a preset
// dictionary and written in base64url. Decoding repairs common damage from mail and chat programs.
import { sha256 } from '@noble/hashes/sha2.js';
import { deflateSync, inflateSync } from 'fflate';
import { z } from 'zod';
import { fromBase64, toBase64 } from '#base/base64.ts';
import { compareBytes, concatBytes, textOf, utf8 } from '#base/bytes.ts';
import { LabError } from '#base/lab-error.ts';
import { parseExactJson } from '#base/text/json-text.ts';
import { LINK_DICTIONARY } from './link-dictionary';
import { findLinkParameter } from './link-parameter';
import { hasInitialDiskData, NEWEST_VERSION, RUN_FORMAT, type Run, runToJson, validateRun } from './run-file';

const VERSION = '1';
/** Hex digits of the trace hash to keep, enough to make accidental collisions negligible. */
const TRACE_DIGITS = 12;
/** Length of the payload checksum (a SHA-256 prefix), which detects a corrupted link. */
const CHECK_BYTES = 3;
/** Limit on the uncompressed payload, which guards against decompression bombs. */
const MAX_TEXT_BYTES = 4 * 1024 * 1024;
/** The highest compression ratio that deflate can reach. */
const MAX_DEFLATE_RATIO = 1032;
/** The length limit of a link. Browsers accept longer URLs, but few mail and chat programs do. */
const MAX_CHARACTERS = 16_000;
/** Input limit for decoding, far above the length of any shareable link. */
const MAX_READ_CHARACTERS = 100_000;

/** Moodle replaces these with pictures, even inside a link. */
const EMOTICON = /8-o|xx-P/;
/** A deflate block without content. Its five bytes shift what follows, so that base64 spells it differently. */
const EMPTY_BLOCK = Uint8Array.of(0, 0, 0, 0xff, 0xff);

interface PlainCommand {
  readonly at: number;
  readonly command: unknown;
}

/** Returns the URL fragment `run=1…`. Throws LabError `long-link` if the run is too large or has disk snapshots. */
export function encodeRunLink(run: Run): string {
  if (hasInitialDiskData(run))
    throw new LabError(
      'long-link',
      "This run cannot be shared as a link, because it begins with data on the nodes' disks: share it as a file.",
    );
  const { format: _, version: __, commands, ...rest } = runToJson(run);
  const trace = run.trace?.slice(0, TRACE_DIGITS);
  const spans = (commands as readonly PlainCommand[]).map(({ at, command }, i, all) => ({
    at: at - (all[i - 1]?.at ?? 0),
    command,
  }));
  return `run=${packPayload(utf8(JSON.stringify({ ...rest, trace, commands: spans })), 'run')}`;
}

/** Returns the URL fragment `own-lesson=1…` for a lesson's text. Throws LabError `long-link`. */
export const encodeLessonLink = (text: string): string => `own-lesson=${packPayload(utf8(text), 'lesson')}`;

/** Returns the URL parameter `name=1…` for any text. Throws LabError `long-link`. */
export const encodeLinkParameter = (name: string, text: string, what = name): string =>
  `${name}=${packPayload(utf8(text), what)}`;

/** Like `encodeLinkParameter`, for a link that is a storage key, and so must stay as earlier releases spelled it. */
export const encodeKeyParameter = (name: string, text: string, what = name): string =>
  `${name}=${packPayload(utf8(text), what, false)}`;

/** The inverse of `encodeLinkParameter`; undefined if the address has no such parameter. Throws LabError `bad-link`. */
export function decodeLinkParameter(name: string, address: string): string | undefined {
  const text = extractPayload(name, address);
  return text && textOf(text);
}

function packPayload(text: Uint8Array, what: string, avoidsEmoticons = true): string {
  if (text.length > MAX_TEXT_BYTES)
    throw new LabError('long-link', `This ${what} is too large for a link: share it as a file.`);
  const deflated = deflateSync(text, { level: 9, dictionary: LINK_DICTIONARY });
  const checksum = checksumOf(text);
  const encode = (padding: readonly Uint8Array[]): string =>
    toBase64(concatBytes([checksum, ...padding, deflated]))
      .replaceAll('+', '-')
      .replaceAll('/', '_');

  let encoded = encode([]);
  for (const padding of [[EMPTY_BLOCK], [EMPTY_BLOCK, EMPTY_BLOCK]])
    if (avoidsEmoticons && EMOTICON.test(encoded)) encoded = encode(padding);
  if (encoded.length > MAX_CHARACTERS)
    throw new LabError(
      'long-link',
      `A link to this ${what} would have ${encoded.length.toLocaleString('en')} characters, and many apps truncate links longer than ${MAX_CHARACTERS.toLocaleString('en')}: share it as a file.`,
    );
  return `${VERSION}${encoded.replaceAll('=', '')}`;
}

const checksumOf = (text: Uint8Array): Uint8Array => sha256(text).subarray(0, CHECK_BYTES);

/** Decodes a pasted URL or fragment; undefined if it has no run parameter. Throws LabError `bad-link`. */
export function decodeRunLink(address: string): Run | undefined {
  const text = extractPayload('run', address);
  if (text === undefined) return undefined;
  try {
    return validateRun(runFieldsFromPayload(text));
  } catch (thrown) {
    throw linkError('it uses features that this version does not support', UPDATE, thrown);
  }
}

/** Decodes a lesson's text from a URL or fragment; undefined if it has none. */
export const decodeLessonLink = (address: string): string | undefined => decodeLinkParameter('own-lesson', address);

function extractPayload(name: string, address: string): Uint8Array | undefined {
  const parameter = findLinkParameter(name, address);
  if (parameter === undefined) return undefined;
  const { version, encoded } = parameter;
  if (encoded === '') throw linkError('it is empty', ASK_AGAIN);
  if (version !== VERSION) throw linkError('a newer Ringside made it', UPDATE);
  return unpackPayload(encoded);
}

const ASK_AGAIN = 'copy the original link again, or ask its sender for a new one';
const UPDATE = 'open it on the site that created it, or update Ringside';

const linkError = (why: string, advice: string, cause?: unknown): LabError =>
  new LabError('bad-link', `This link cannot be opened, because ${why}: ${advice}.`, { cause });

/** Decodes and inflates a link's payload. Trailing text is harmless, because a deflate stream marks its own end. */
function unpackPayload(encoded: string): Uint8Array {
  if (encoded.length > MAX_READ_CHARACTERS) throw linkError('it exceeds the maximum link length', ASK_AGAIN);
  const whole = encoded.length % 4 === 1 ? encoded.slice(0, -1) : encoded;
  const bytes = fromBase64(whole.replaceAll('-', '+').replaceAll('_', '/'));
  let text: Uint8Array;
  try {
    // Output beyond the fixed buffer is silently dropped, so one spare byte is added to detect an oversized payload.
    const out = new Uint8Array(Math.min(MAX_TEXT_BYTES, MAX_DEFLATE_RATIO * bytes.length) + 1);
    text = inflateSync(bytes.subarray(CHECK_BYTES), { dictionary: LINK_DICTIONARY, out });
  } catch (thrown) {
    throw linkError('it is truncated or was modified', ASK_AGAIN, thrown);
  }
  if (text.length > MAX_TEXT_BYTES) throw linkError('its content exceeds the size limit', ASK_AGAIN);
  if (compareBytes(checksumOf(text), bytes.subarray(0, CHECK_BYTES)) !== 0)
    throw linkError('it was modified', ASK_AGAIN);
  return text;
}

const spansSchema = z.looseObject({ commands: z.array(z.looseObject({ at: z.number() })) });

/** Converts a link payload to the run file's structure. */
function runFieldsFromPayload(text: Uint8Array): unknown {
  const { commands, ...rest } = spansSchema.parse(parseExactJson(textOf(text)).value);
  let at = 0;
  const timed = commands.map((span) => {
    at += span.at;
    return { ...span, at };
  });
  return { format: RUN_FORMAT, version: NEWEST_VERSION, ...rest, commands: timed };
}
