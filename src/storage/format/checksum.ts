// The checksum that precedes every log record and follows every table block: CRC-32C, rotated and masked (leveldb
// util/crc32c.h).

import { CRC_MASK_DELTA } from './constants';
import { crc32c } from './crc32c';

/** Returns the masked CRC-32C of `bytes`. `before` is the unmasked CRC of any preceding bytes. */
export function maskedCrc(bytes: Uint8Array, before = 0): number {
  const crc = crc32c(bytes, before);
  return (((crc >>> 15) | (crc << 17)) + CRC_MASK_DELTA) >>> 0;
}
