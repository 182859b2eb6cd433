// Integrity records: the newest log's length and the MANIFEST's checksum, updated in every transaction that extends
// those files. They detect whole records missing from the end of a file, which LevelDB's log format cannot. They are
// stored outside the files, so the files stay LevelDB-compatible.
import { ByteWriter } from '#base/byte-writer.ts';
import { ByteReader } from './byte-reader';
import { corruptionError } from './corruption';
import { maskedCrc } from './crc32c';

/** The `meta` key under which the `mark` argument of the last commit is stored. */
export const MARK = 'MARK';

/** The `meta` keys of the two integrity records. */
export const LOG_END = 'LOG-END';
export const MANIFEST_SUM = 'MANIFEST-SUM';

export interface LogEnd {
  /** The newest non-empty log. */
  readonly file: number;
  readonly bytes: number;
}

export interface ManifestSum {
  readonly file: number;
  /** The CRC-32C of the whole MANIFEST. */
  readonly crc: number;
}

/** The value of an integrity record when it is unknown, as on a disk whose files were imported. */
export const UNKNOWN_END = new Uint8Array(0);

export const encodeLogEnd = ({ file, bytes }: LogEnd): Uint8Array => encodeWithChecksum(file, bytes);
export const encodeManifestSum = ({ file, crc }: ManifestSum): Uint8Array => encodeWithChecksum(file, crc);

/** Returns undefined if the log's end is unknown. Throws a LabError if the record is corrupt. */
export function decodeLogEnd(stored: Uint8Array | undefined): LogEnd | undefined {
  const numbers = decodeWithChecksum(stored, LOG_END);
  return numbers && { file: numbers[0], bytes: numbers[1] };
}

/** Returns undefined if the checksum is unknown. Throws a LabError if the record is corrupt. */
export function decodeManifestSum(stored: Uint8Array | undefined): ManifestSum | undefined {
  const numbers = decodeWithChecksum(stored, MANIFEST_SUM);
  return numbers && { file: numbers[0], crc: numbers[1] };
}

// Encodes two numbers with a checksum. Without the checksum, corruption that reduces a length would go unnoticed.
function encodeWithChecksum(first: number, second: number): Uint8Array {
  const writer = new ByteWriter(20).varint(first).varint(second);
  return writer.fixed32(maskedCrc(writer.copyBytes())).copyBytes();
}

function decodeWithChecksum(stored: Uint8Array | undefined, name: string): readonly [number, number] | undefined {
  if (stored === undefined || stored.length === 0) return undefined;
  const reader = new ByteReader(stored, name);
  const numbers = [reader.varint(), reader.varint()] as const;
  const checksum = maskedCrc(stored.subarray(0, reader.offset));
  if (reader.fixed32() !== checksum || reader.remaining > 0) throw corruptionError(name, 'record-checksum');
  return numbers;
}
