// Reads and saves small text files, such as assignments and lessons.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { decodeText } from '#base/text/decode-text.ts';
import { toFileName } from '../format/file-name';
import { download } from './download';
import { toast } from './toast';

const MAX_MIB = 8;
const MEDIA_TYPES = { json: 'application/json', csv: 'text/csv', txt: 'text/plain' };

/** Passes the first file's text to `open`, and shows any error. */
export async function openTextFile([file]: Iterable<File>, open: (text: string) => unknown): Promise<void> {
  if (file === undefined) return;
  try {
    if (file.size > MAX_MIB * 1024 * 1024) throw new LabError('no-file', `it is larger than ${MAX_MIB} MiB.`);
    await open(decodeText(new Uint8Array(await file.arrayBuffer())));
  } catch (thrown) {
    toast.error(`“${file.name}” cannot be opened: ${thrownMessage(thrown)}`);
  }
}

export const saveTextFile = (text: string, name: string, extension: keyof typeof MEDIA_TYPES): void =>
  download(new Blob([text], { type: MEDIA_TYPES[extension] }), `${toFileName(name, 'ringside')}.${extension}`);
