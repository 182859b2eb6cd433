// A sequential reader for binary records.
import { decode as decodeVarint } from 'uint8-varint';
import { textOf } from '#base/bytes.ts';
import { LabError } from '#base/lab-error.ts';

/** Node names of up to this many bytes are cached. They occur in every record, and decoding is ten times slower. */
const NAME_BYTES = 6;
const MAX_CACHED_NAMES = 4096;
const names = new Map<number, string>();

export class RecordReader {
  private offset = 0;
  constructor(private readonly all: Uint8Array) {}

  get isAtEnd(): boolean {
    return this.offset >= this.all.length;
  }

  /** Skips the next byte if it has this value. Returns true if it did. */
  skipByte(value: number): boolean {
    if (this.all[this.offset] !== value) return false;
    this.offset++;
    return true;
  }

  number(): number {
    const value = decodeVarint(this.all, this.offset);
    while ((this.all[this.offset] ?? 0) >= 0x80) this.offset++;
    this.offset++;
    return value;
  }

  /** Reads a length-prefixed string through the name cache. */
  name(): string {
    const size = this.number();
    if (size > NAME_BYTES || this.offset + size > this.all.length) return textOf(this.bytes(size));
    let code = size;
    for (let i = 0; i < size; i++) code = 256 * code + (this.all[this.offset + i] ?? 0);
    const known = names.get(code);
    if (known !== undefined) {
      this.offset += size;
      return known;
    }
    const name = textOf(this.bytes(size));
    if (names.size >= MAX_CACHED_NAMES) names.clear();
    names.set(code, name);
    return name;
  }

  bytes(size: number): Uint8Array {
    if (this.offset + size > this.all.length)
      throw new LabError('corrupt-record', 'a record ends before its last field');
    const part = this.all.subarray(this.offset, this.offset + size);
    this.offset += size;
    return part;
  }
}
