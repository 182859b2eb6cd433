// File input for the command line. Turns system errors into readable messages.
import { createReadStream } from 'node:fs';
import { getStreamAsArrayBuffer, MaxBufferError } from 'get-stream';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { decodeText } from '#base/text/decode-text.ts';
import { type JsonText, parseJsonFile } from '#base/text/json-text.ts';

export const MAX_INPUT_MIB = 128;

/** Throws LabError `no-file` or `bad-encoding`. `checkBytes` may throw a better reason why they are not text. */
export async function readText(
  path: string,
  encoding?: string,
  checkBytes?: (bytes: Uint8Array) => void,
): Promise<string> {
  const bytes = await readBytes(path);
  try {
    checkBytes?.(bytes);
    return decodeText(bytes, { encoding, option: '--encoding' });
  } catch (thrown) {
    throw new LabError('bad-encoding', `${path} cannot be read: ${thrownMessage(thrown)}.`, { cause: thrown });
  }
}

/** Parses JSON from the source called `name`. Throws LabError `no-json` with the line, column and cause. */
export const parseJsonInput = (text: string, name: string): JsonText =>
  parseJsonFile(text, 'no-json', `${name} cannot be read`);

/** Throws LabError `no-file` if the file is unreadable or too large. */
export async function readBytes(path: string): Promise<Uint8Array> {
  try {
    return new Uint8Array(await getStreamAsArrayBuffer(createReadStream(path), { maxBuffer: MAX_INPUT_MIB * 2 ** 20 }));
  } catch (thrown) {
    const reason =
      thrown instanceof MaxBufferError ? `it has more than ${MAX_INPUT_MIB} MiB` : fileErrorReason(thrown, 'file');
    throw new LabError('no-file', `${path} cannot be read: ${reason}.`, { cause: thrown });
  }
}

const REASONS: Readonly<Record<string, string>> = {
  ENOTDIR: 'there is no such folder',
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
  ENOSPC: 'the disk is full',
};

/** Describes a file system error. For ENOENT, `missing` says whether the file or its folder does not exist. */
export function fileErrorReason(thrown: unknown, missing: 'file' | 'folder'): string {
  const { code = '' } = thrown as NodeJS.ErrnoException;
  return code === 'ENOENT' ? `there is no such ${missing}` : (REASONS[code] ?? thrownMessage(thrown));
}
