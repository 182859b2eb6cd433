// Decodes all text files: by the byte-order mark, else by the chosen encoding, else as UTF-8. No encoding is guessed,
// and invalid bytes are never replaced. In a browser, the library uses the built-in decoder.
import { getBOMEncoding, normalizeEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { LabError } from '../lab-error';

export interface DecodeOptions {
  /** An Encoding Standard label, used if the file has no byte-order mark. */
  readonly encoding?: string | undefined;
  /** The command's option for the encoding, which error messages then name. */
  readonly option?: string | undefined;
}

/** Throws LabError `bad-encoding`. The message does not include the file name. */
export function decodeText(bytes: Uint8Array, { encoding, option }: DecodeOptions = {}): string {
  const marked = getBOMEncoding(bytes);
  const name = normalizeEncoding(marked ?? encoding ?? 'utf-8');
  if (name === null)
    throw new LabError('bad-encoding', `there is no encoding '${encoding}'. Use a name such as windows-1252`);

  const encodingError = (cause: string, example: string): LabError => {
    const choice = option && !marked ? `, or give its encoding with ${option}, such as ${example}` : '';
    return new LabError('bad-encoding', `${cause}. Save it as UTF-8${choice}`);
  };

  let text: string;
  try {
    text = new TextDecoder(name, { fatal: true }).decode(bytes);
  } catch {
    throw encodingError(`its encoding is not ${name.toUpperCase()}`, 'windows-1252');
  }

  // UTF-32's mark reads as that of UTF-16 and a zero. UTF-16 without a mark can be valid UTF-8.
  if (marked ? text.startsWith('\0') : encoding === undefined && text.includes('\0'))
    throw encodingError('it has zero bytes, so it may be binary or in another encoding', 'utf-16le');
  return text;
}
