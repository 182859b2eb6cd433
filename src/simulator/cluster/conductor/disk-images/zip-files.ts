import { beginsWith } from '#base/bytes.ts';
import { tryIgnoringLabError } from '#base/lab-error.ts';
import { zipEntries } from '#base/zip-entries.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';

/** Other archive formats, by magic number. */
const OTHER_ARCHIVES: readonly (readonly [name: string, begin: readonly number[]])[] = [
  ['7z', [0x37, 0x7a, 0xbc, 0xaf]],
  ['RAR', [0x52, 0x61, 0x72, 0x21]],
  ['gzip', [0x1f, 0x8b]],
  ['bzip2', [0x42, 0x5a, 0x68]],
  ['xz', [0xfd, 0x37, 0x7a, 0x58]],
  ['Zstandard', [0x28, 0xb5, 0x2f, 0xfd]],
];

/** The names of unsupported compression methods, for error messages. */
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

const DAMAGED = 'this zip file is damaged, or its end is missing';

/** Extracts all files and converts backslashes in paths to slashes. On failure, calls `reject` with the reason. */
export function unzipFiles(zip: Uint8Array, maxMiB: number, reject: (why: string) => never): ExportedFile[] {
  if (!beginsWith(zip, [0x50, 0x4b])) return reject(`it is ${otherArchiveAdvice(zip) ?? 'not a zip file'}`);

  const entries = tryIgnoringLabError(() => zipEntries(zip)) ?? reject(DAMAGED);
  const bytes = entries.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const [method] = entries.flatMap(({ unsupportedMethod }) => unsupportedMethod ?? []);
  if (entries.some(({ isEncrypted }) => isEncrypted))
    return reject('it is protected by a password: zip the files without one');
  if (bytes > maxMiB * 1024 * 1024) return reject(`it holds more than ${maxMiB} MiB`);
  if (method !== undefined)
    return reject(
      `it is packed with ${METHODS[method] ?? `method ${method}`}, which cannot be read: zip the files with Deflate`,
    );

  // A stored file is a view of the caller's bytes, so it is copied. Of two files with one path, the last counts.
  const files = tryIgnoringLabError(() => new Map(entries.map(({ path, read }) => [path, new Uint8Array(read())])));
  return [...(files ?? reject(DAMAGED))];
}

function otherArchiveAdvice(bytes: Uint8Array): string | undefined {
  const [name] = OTHER_ARCHIVES.find(([, begin]) => beginsWith(bytes, begin)) ?? [];
  return name && `packed with ${name}: zip the files instead`;
}
