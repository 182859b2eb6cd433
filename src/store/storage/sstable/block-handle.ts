// Block handles (leveldb table/format.h) and block trailers, which hold the compression type and checksum.

import { ByteWriter } from '#base/byte-writer.ts';
import type { ByteReader } from '../format/byte-reader';
import { type Compression, compressBlock, decompressBlock } from '../format/compression';
import { BLOCK_TRAILER_BYTES } from '../format/constants';
import { corruptionError } from '../format/corruption';
import { crc32c, maskedCrc } from '../format/crc32c';

export interface BlockHandle {
  offset: number;
  /** The block's size, excluding its trailer. */
  size: number;
}

export const encodeHandle = (handle: BlockHandle): Uint8Array =>
  new ByteWriter(16).varint(handle.offset).varint(handle.size).view();

export const readHandle = (reader: ByteReader): BlockHandle => ({ offset: reader.varint(), size: reader.varint() });

/** Appends a block to `out` in its stored form: contents, compression type, checksum. */
export function writeBlock(contents: Uint8Array, compression: Compression, out: ByteWriter): BlockHandle {
  const { type, packed } = compressBlock(contents, compression);
  const handle = { offset: out.length, size: packed.length };
  out
    .raw(packed)
    .byte(type)
    .fixed32(maskedCrc(Uint8Array.of(type), crc32c(packed)));
  return handle;
}

/** Verifies and decompresses a stored block. Throws a LabError if it is corrupt. */
export function decodeBlock(stored: Uint8Array, what: string): Uint8Array {
  const size = stored.length - BLOCK_TRAILER_BYTES;
  if (size < 0) throw corruptionError(what, 'block-size');
  const trailer = new DataView(stored.buffer, stored.byteOffset + size, BLOCK_TRAILER_BYTES);
  if (trailer.getUint32(1, true) !== maskedCrc(stored.subarray(0, size + 1))) {
    throw corruptionError(what, 'block-checksum');
  }
  return decompressBlock(trailer.getUint8(0), stored.subarray(0, size), what);
}
