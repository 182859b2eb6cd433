// Locates the first invalid UTF-8 sequence in a file, for an error message.
import { utf8 } from '../bytes';

interface InvalidUtf8 {
  /** The line number, counted from 1. */
  readonly line: number;
  /** The word around the invalid bytes, decoded in the most likely encoding. */
  readonly word: string;
  /** True if most non-ASCII characters in the file are valid UTF-8. */
  readonly isMixed: boolean;
}

/** Bytes decoded on each side of the error; enough for most words. */
const CONTEXT_BYTES = 24;
/** Word delimiters in JSON and CSV. */
const DELIMITERS = String.raw`\s"',;:{}\[\]`;
const LAST_WORD = new RegExp(`[^${DELIMITERS}]*$`);
const FIRST_WORD = new RegExp(`^[^${DELIMITERS}]*`);

/**
 * Finds the line and word of the first invalid sequence. `read` decodes bytes in the file's most likely encoding.
 * REQUIRES: `bytes` is not valid UTF-8.
 */
export function locateInvalidUtf8(bytes: Uint8Array, read: (bytes: Uint8Array) => string): InvalidUtf8 {
  const lossy = new TextDecoder('utf-8').decode(bytes);
  const at = firstInvalidOffset(bytes, lossy);
  const before = read(bytes.subarray(Math.max(0, at - CONTEXT_BYTES), at));
  const after = read(bytes.subarray(at, at + CONTEXT_BYTES));
  return {
    line: read(bytes.subarray(0, at)).split(/\r\n|\r|\n/).length,
    word: `${LAST_WORD.exec(before)?.[0] ?? ''}${FIRST_WORD.exec(after)?.[0] ?? ''}`,
    isMixed: countMatches(lossy, /[^\0-\x7f\ufffd]/g) > countMatches(lossy, /\ufffd/g),
  };
}

const countMatches = (text: string, what: RegExp): number => text.match(what)?.length ?? 0;

/** Returns the byte offset of the first U+FFFD inserted by the decoder, skipping any that the file really contains. */
function firstInvalidOffset(bytes: Uint8Array, lossy: string): number {
  let offset = 0;
  let from = 0;
  for (;;) {
    const at = lossy.indexOf('\ufffd', from);
    offset += utf8(lossy.slice(from, at)).length;
    const isOwn = bytes[offset] === 0xef && bytes[offset + 1] === 0xbf && bytes[offset + 2] === 0xbd;
    if (!isOwn) return offset;
    offset += 3;
    from = at + 1;
  }
}
