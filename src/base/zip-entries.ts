// Lists a zip's entries from its central directory (APPNOTE.TXT, 4.3). Unlike fflate's `unzipSync`, this reads entries
// one at a time, keeps duplicate names, and stops inflating an entry that is larger than it declares.
import { Inflate, strFromU8 } from 'fflate';
import { concatBytes, tryTextOf } from './bytes';
import { LabError } from './lab-error';

export interface FileEntry {
  readonly path: string;
  readonly sizeBytes: number;
  /** Throws if the content cannot be read. */
  readonly read: () => Uint8Array | Promise<Uint8Array>;
  /** Reads only the first bytes, enough for `isZip`. */
  readonly readStart?: () => Promise<Uint8Array>;
}

export interface ZipEntry extends FileEntry {
  readonly read: () => Uint8Array;
  readonly isEncrypted: boolean;
  /** The ID of the compression method (APPNOTE.TXT, 4.4.5), unless it is one that `read` supports. */
  readonly unsupportedMethod: number | undefined;
}

const END_RECORD = 0x06054b50;
const ZIP64_LOCATOR = 0x07064b50;
const CENTRAL_HEADER = 0x02014b50;
/** A header field with this value has its real value in the Zip64 extra field. */
const OVERFLOW = 0xffffffff;
const STORED = 0;
const DEFLATE = 8;
/** Compressed data is fed in chunks of this size, because one chunk can inflate to at most 4 MiB. */
const CHUNK_BYTES = 4096;

export const isZip = ([first, second, third]: Uint8Array): boolean =>
  first === 0x50 && second === 0x4b && (third === 3 || third === 5);

const damagedZipError = (): LabError => new LabError('bad-archive', 'The zip is damaged or incomplete.');
const readUint64 = (view: DataView, at: number): number => Number(view.getBigUint64(at, true));

/** Lists the files in a zip, without folders. Throws LabError `bad-archive`. */
export function zipEntries(zip: Uint8Array, maxEntries = Infinity): readonly ZipEntry[] {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.byteLength);
  try {
    let end = zip.length - 22;
    while (view.getUint32(end, true) !== END_RECORD) end--;
    const end64 =
      end >= 20 && view.getUint32(end - 20, true) === ZIP64_LOCATOR ? readUint64(view, end - 12) : undefined;
    const count = end64 === undefined ? view.getUint16(end + 10, true) : readUint64(view, end64 + 32);
    if (count > maxEntries)
      throw new LabError('bad-archive', `The zip has ${count} entries, and the limit is ${maxEntries}.`);
    let at = end64 === undefined ? view.getUint32(end + 16, true) : readUint64(view, end64 + 48);
    const entries: ZipEntry[] = [];
    while (entries.length < count) {
      entries.push(parseZipEntry(zip, view, at));
      at += 46 + view.getUint16(at + 28, true) + view.getUint16(at + 30, true) + view.getUint16(at + 32, true);
    }
    return entries.filter(({ path }) => !path.endsWith('/'));
  } catch (thrown) {
    throw thrown instanceof RangeError ? damagedZipError() : thrown;
  }
}

function parseZipEntry(zip: Uint8Array, view: DataView, at: number): ZipEntry {
  if (view.getUint32(at, true) !== CENTRAL_HEADER) throw damagedZipError();
  const nameEnd = at + 46 + view.getUint16(at + 28, true);
  const extraEnd = nameEnd + view.getUint16(at + 30, true);
  let zip64 = nameEnd;
  while (zip64 < extraEnd && view.getUint16(zip64, true) !== 1) zip64 += 4 + view.getUint16(zip64 + 2, true);
  let overflows = 0;
  const [sizeBytes = 0, packedBytes = 0, header = 0] = [24, 20, 42].map((offset) => {
    const value = view.getUint32(at + offset, true);
    return value === OVERFLOW ? readUint64(view, zip64 + 4 + 8 * overflows++) : value;
  });

  const isEncrypted = (view.getUint16(at + 8, true) & 1) !== 0;
  const method = view.getUint16(at + 10, true);
  const unsupportedMethod = method === STORED || method === DEFLATE ? undefined : method;
  const read = (): Uint8Array => {
    if (isEncrypted) throw new LabError('bad-archive', 'The file is protected by a password.');
    if (unsupportedMethod !== undefined)
      throw new LabError('bad-archive', 'The compression method is not supported: zip the file with Deflate.');
    if (header + 30 > zip.length || packedBytes > 2 * sizeBytes + 64) throw damagedZipError();
    const start = header + 30 + view.getUint16(header + 26, true) + view.getUint16(header + 28, true);
    const packed = zip.subarray(start, start + packedBytes);
    return method === STORED ? packed : inflateEntry(packed, sizeBytes);
  };

  const path = decodeName(zip.subarray(at + 46, nameEnd)).replaceAll('\\', '/');
  return { path, sizeBytes, isEncrypted, unsupportedMethod, read };
}

/** Decodes a name as UTF-8 if possible, else as Latin-1. Many archivers write UTF-8 without setting the UTF-8 flag. */
const decodeName = (bytes: Uint8Array): string => tryTextOf(bytes) ?? strFromU8(bytes, true);

function inflateEntry(packed: Uint8Array, sizeBytes: number): Uint8Array {
  const parts: Uint8Array[] = [];
  let size = 0;
  const stream = new Inflate((part) => {
    size += part.length;
    parts.push(part);
  });
  try {
    for (let at = 0; at < packed.length && size <= sizeBytes; at += CHUNK_BYTES)
      stream.push(packed.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= packed.length);
  } catch {
    throw damagedZipError();
  }
  if (size !== sizeBytes) throw damagedZipError();
  return concatBytes(parts);
}
