// CRC-32C using slicing-by-8 (Kounavis and Berry, "A systematic approach to building high performance software-based
// CRC generators", 2005). Existing packages either need Node's Buffer or iterate bytewise at a tenth of the speed.
import { CRC_MASK_DELTA } from './constants';

const POLYNOMIAL = 0x82f63b78;
const SLICES = 8;
const TABLES = buildSlicingTables();

/** Returns the CRC of `bytes`. `before` is the CRC of any preceding bytes. */
export function crc32c(bytes: Uint8Array, before = 0): number {
  let crc = ~before;
  let i = 0;
  for (const last = bytes.length - SLICES; i <= last; i += SLICES) {
    crc ^= byteAt(bytes, i) | (byteAt(bytes, i + 1) << 8) | (byteAt(bytes, i + 2) << 16) | (byteAt(bytes, i + 3) << 24);
    crc =
      tableEntry(7, crc & 0xff) ^
      tableEntry(6, (crc >>> 8) & 0xff) ^
      tableEntry(5, (crc >>> 16) & 0xff) ^
      tableEntry(4, crc >>> 24) ^
      tableEntry(3, byteAt(bytes, i + 4)) ^
      tableEntry(2, byteAt(bytes, i + 5)) ^
      tableEntry(1, byteAt(bytes, i + 6)) ^
      tableEntry(0, byteAt(bytes, i + 7));
  }
  for (; i < bytes.length; i++) crc = tableEntry(0, (crc ^ byteAt(bytes, i)) & 0xff) ^ (crc >>> 8);
  return ~crc >>> 0;
}

const byteAt = (bytes: Uint8Array, index: number): number => bytes[index] as number;
const tableEntry = (number: number, byte: number): number => TABLES[256 * number + byte] as number;

/** Builds the concatenated lookup tables. Table k holds the CRC of each byte followed by k zero bytes. */
function buildSlicingTables(): Int32Array {
  const tables = new Int32Array(256 * SLICES);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
    tables[byte] = crc;
  }
  for (let i = 256; i < tables.length; i++) {
    const shorter = tables[i - 256] as number;
    tables[i] = (tables[shorter & 0xff] as number) ^ (shorter >>> 8);
  }
  return tables;
}

/**
 * Returns the masked CRC-32C of `bytes`, as stored with every log record and table block (leveldb util/crc32c.h).
 * `before` is the unmasked CRC of any preceding bytes.
 */
export function maskedCrc(bytes: Uint8Array, before = 0): number {
  const crc = crc32c(bytes, before);
  return (((crc >>> 15) | (crc << 17)) + CRC_MASK_DELTA) >>> 0;
}
