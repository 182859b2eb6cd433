// Decodes all text files: UTF-8, UTF-16 with or without a byte-order mark, or an explicitly given encoding. Ambiguous
// input is rejected instead of guessed, and invalid bytes are never replaced by U+FFFD.
import { beginsWith } from '../bytes';
import { LabError } from '../lab-error';
import { didYouMean } from './did-you-mean';
import { locateInvalidUtf8 } from './invalid-utf8';

export interface DecodeOptions {
  /** An Encoding Standard label, used if the file has no byte-order mark. Default: detect UTF-8 or UTF-16. */
  readonly encoding?: string | undefined;
  /** The name of the encoding option that error messages tell the user to set. */
  readonly option?: string;
}

// Longest first, because the UTF-32LE mark starts with the UTF-16LE mark.
const BYTE_ORDER_MARKS: readonly (readonly [encoding: string, mark: readonly number[]])[] = [
  ['utf-32', [0xff, 0xfe, 0, 0]],
  ['utf-32', [0, 0, 0xfe, 0xff]],
  ['utf-8', [0xef, 0xbb, 0xbf]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];

/** Throws LabError `bad-encoding`. The message does not include the file name. */
export function decodeText(bytes: Uint8Array, { encoding, option = 'the encoding' }: DecodeOptions = {}): string {
  const marked = BYTE_ORDER_MARKS.find(([, mark]) => beginsWith(bytes, mark))?.[0];
  const detected = marked ?? (encoding === undefined ? detectEncoding(bytes) : canonicalEncoding(encoding));
  if (detected === 'utf-32') throw encodingError('it is in UTF-32: save it as UTF-8');
  if (detected === undefined) throw encodingError('it is binary or in an unsupported encoding: save it as UTF-8');
  try {
    return decodeStrictly(detected, bytes);
  } catch {
    if (detected !== 'utf-8')
      throw encodingError(`it is damaged, or not in ${detected.toUpperCase()}: save it as UTF-8`);
    const { line, word, isMixed } = locateInvalidUtf8(bytes, (part) => decodeStrictly('windows-1252', part));
    throw encodingError(
      isMixed
        ? `it is in UTF-8, but line ${line} has invalid bytes (“${word}” in Windows-1252): retype that text`
        : `it is not in UTF-8. If line ${line} should have “${word}”, it is in Windows-1252 (or Latin-1): specify ${option} windows-1252. Otherwise specify its encoding, or save it as UTF-8`,
    );
  }
}

/**
 * Detects UTF-16 by its zero bytes. Data files start with an ASCII character, which includes a zero byte in UTF-16.
 * UTF-8 text has no zero bytes.
 */
function detectEncoding(bytes: Uint8Array): string | undefined {
  if (!bytes.includes(0)) return 'utf-8';
  const [first = 0, second = 0, third = 0, fourth = 0] = bytes;
  if (first > 0 && first < 0x80 && second === 0) return third === 0 && fourth === 0 ? 'utf-32' : 'utf-16le';
  if (first === 0 && second > 0 && second < 0x80) return 'utf-16be';
  return undefined;
}

const COMMON = ['utf-8', 'utf-16le', 'windows-1252', 'latin1', 'windows-1251', 'macintosh', 'shift_jis', 'gb18030'];

/** Returns the canonical name of an encoding label: `latin1` becomes `windows-1252`. */
function canonicalEncoding(label: string): string {
  try {
    return new TextDecoder(label).encoding;
  } catch {
    throw encodingError(
      `there is no encoding '${label}'${didYouMean(label, COMMON)}: common ones are ${COMMON.join(', ')}`,
    );
  }
}

/** Throws a TypeError on bytes that are invalid in the encoding. */
function decodeStrictly(encoding: string, bytes: Uint8Array): string {
  const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  if (encoding !== 'windows-1252') return text;
  return text.replace(/[\x80-\x9f]/g, (sign) => WINDOWS_1252_CHARACTERS[sign.charCodeAt(0) - 0x80] ?? sign);
}

// The Windows-1252 characters 0x80 to 0x9F. Node 20 wrongly decodes them as Latin-1 control characters.
const WINDOWS_1252_CHARACTERS = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

const encodingError = (why: string): LabError => new LabError('bad-encoding', why);
