// Snappy compression as in LevelDB: each block is compressed only if that saves at least an eighth of its size (leveldb
// table/table_builder.cc, WriteBlock).
import { compress, uncompress } from 'snappyjs';
import { COMPRESSION_NONE, COMPRESSION_SNAPPY } from './constants';
import { corruptionError } from './corruption';

export type Compression = 'none' | 'snappy';

/** Blocks that declare a larger uncompressed size are rejected. */
const MAX_BLOCK_BYTES = 256 * 1024 * 1024;

/** Returns the bytes to store and their compression type. */
export function compressBlock(contents: Uint8Array, compression: Compression): { type: number; packed: Uint8Array } {
  if (compression === 'snappy') {
    const packed = compress(contents);
    if (packed.length < contents.length - contents.length / 8) return { type: COMPRESSION_SNAPPY, packed };
  }
  return { type: COMPRESSION_NONE, packed: contents };
}

/** Throws a LabError if the type is unknown or decompression fails. */
export function decompressBlock(type: number, packed: Uint8Array, what: string): Uint8Array {
  if (type === COMPRESSION_NONE) return packed;
  if (type !== COMPRESSION_SNAPPY) throw corruptionError(what, 'compression-type', type);
  try {
    return uncompress(packed, MAX_BLOCK_BYTES);
  } catch {
    throw corruptionError(what, 'decompression');
  }
}
