// The watermark is stored with each commit and records the lab time up to which the node's writes are on its disk. A
// resumed cluster continues from that time, and a replay uses it to find each disk's last write.
import { ByteWriter } from '#base/byte-writer.ts';
import { type LabTime, labTime } from '#base/ids.ts';
import { ByteReader } from '#store/storage/format/byte-reader.ts';

export interface Watermark {
  readonly session: number;
  /** How many times the node had started in that session. */
  readonly start: number;
  /** The last simulation window with a write. All of the node's writes before `until` are on disk. */
  readonly from: LabTime;
  readonly until: LabTime;
  /** How many events at exactly `until` have their writes on disk. Non-zero only during single-stepping. */
  readonly events: number;
  /** Number of commands applied in the session. */
  readonly commands: number;
  /** Number of bits flipped on the disk since this commit (flip-bit.ts). */
  readonly flips: number;
}

const FORMAT = 1;

export const encodeWatermark = (mark: Omit<Watermark, 'flips'>): Uint8Array =>
  new ByteWriter(40)
    .varint(FORMAT)
    .varint(mark.session)
    .varint(mark.start)
    .varint(mark.from)
    .varint(mark.until)
    .varint(mark.events)
    .varint(mark.commands)
    .copyBytes();

/** Returns undefined for a newer format. Throws a LabError if the bytes are corrupt. */
export function decodeWatermark(bytes: Uint8Array): Watermark | undefined {
  const reader = new ByteReader(bytes, 'MARK');
  if (reader.varint() !== FORMAT) return undefined;
  const session = reader.varint();
  const start = reader.varint();
  const from = labTime(reader.varint());
  const until = labTime(reader.varint());
  const events = reader.varint();
  const commands = reader.varint();
  return { session, start, from, until, events, commands, flips: reader.remaining };
}
