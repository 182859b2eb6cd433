// File input for the command line. Turns system errors into readable messages.
import { createReadStream } from 'node:fs';
import { concatBytes } from '../base/bytes';
import { LabError, thrownMessage } from '../base/lab-error';
import { decodeText } from '../base/text/decode-text';
import { type JsonText, parseJsonFile } from '../base/text/json-text';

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
  const parts: Uint8Array[] = [];
  let size = 0;
  try {
    for await (const part of createReadStream(path) as AsyncIterable<Uint8Array>) {
      size += part.length;
      if (size > MAX_INPUT_MIB * 1024 * 1024) throw new Error(`it has more than ${MAX_INPUT_MIB} MiB`);
      parts.push(part);
    }
  } catch (thrown) {
    throw new LabError('no-file', `${path} cannot be read: ${fileErrorReason(thrown, 'file')}.`, { cause: thrown });
  }
  return concatBytes(parts);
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
