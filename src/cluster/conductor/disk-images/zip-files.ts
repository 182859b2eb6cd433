// Extracts the files of a zip from any archiver, and explains what to do if it cannot be read.
import { unzipSync } from 'fflate';
import { beginsWith } from '../../../base/bytes';
import type { ExportedFile } from '../../../storage/import-export/export-files';

/** Other archive formats, by magic number. */
const OTHER_ARCHIVES: readonly (readonly [name: string, begin: readonly number[]])[] = [
  ['7z', [0x37, 0x7a, 0xbc, 0xaf]],
  ['RAR', [0x52, 0x61, 0x72, 0x21]],
  ['gzip', [0x1f, 0x8b]],
  ['bzip2', [0x42, 0x5a, 0x68]],
  ['xz', [0xfd, 0x37, 0x7a, 0x58]],
  ['Zstandard', [0x28, 0xb5, 0x2f, 0xfd]],
];

/** Zip compression method IDs (APPNOTE.TXT, 4.4.5). `METHODS` names the unsupported ones for error messages. */
const STORED = 0;
const DEFLATE = 8;
const METHODS: Readonly<Record<number, string>> = {
  1: 'Shrink',
  6: 'Implode',
  9: 'Deflate64',
  12: 'bzip2',
  14: 'LZMA',
  93: 'Zstandard',
  95: 'XZ',
  98: 'PPMd',
  99: 'AES',
};

/** Extracts all files and converts backslashes in paths to slashes. On failure, calls `reject` with the reason. */
export function unzipFiles(zip: Uint8Array, maxMiB: number, reject: (why: string) => never): ExportedFile[] {
  let remainingBytes = maxMiB * 1024 * 1024;
  if (!beginsWith(zip, [0x50, 0x4b])) return reject(`it is ${otherArchiveAdvice(zip) ?? 'not a zip file'}`);
  if (hasPassword(zip)) return reject('it is protected by a password: zip the files without one');
  let unknown: number | undefined;
  let files: Record<string, Uint8Array>;
  try {
    files = unzipSync(zip, {
      filter({ originalSize, compression }) {
        remainingBytes -= originalSize;
        if (compression !== STORED && compression !== DEFLATE) unknown ??= compression;
        return remainingBytes >= 0 && unknown === undefined;
      },
    });
  } catch {
    return reject('this zip file is damaged, or its end is missing');
  }
  if (remainingBytes < 0) return reject(`it holds more than ${maxMiB} MiB`);
  if (unknown !== undefined)
    return reject(
      `it is packed with ${METHODS[unknown] ?? `method ${unknown}`}, which cannot be read: zip the files with Deflate`,
    );
  return Object.entries(files).map(([path, bytes]) => [path.replaceAll('\\', '/'), bytes]);
}

function otherArchiveAdvice(bytes: Uint8Array): string | undefined {
  const [name] = OTHER_ARCHIVES.find(([, begin]) => beginsWith(bytes, begin)) ?? [];
  return name && `packed with ${name}: zip the files instead`;
}

const CENTRAL_HEADER = 0x02014b50;
const END_RECORD = 0x06054b50;
const END_BYTES = 22;
const ENCRYPTED = 1;

/** The unzip library ignores the encryption flag and would report a password-protected zip as damaged. */
function hasPassword(zip: Uint8Array): boolean {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.byteLength);
  let end = zip.length - END_BYTES;
  while (end > 0 && view.getUint32(end, true) !== END_RECORD) end--;
  if (end <= 0) return false;
  for (let at = view.getUint32(end + 16, true); at + 46 <= end && view.getUint32(at, true) === CENTRAL_HEADER; ) {
    if ((view.getUint16(at + 8, true) & ENCRYPTED) !== 0) return true;
    at += 46 + view.getUint16(at + 28, true) + view.getUint16(at + 30, true) + view.getUint16(at + 32, true);
  }
  return false;
}
