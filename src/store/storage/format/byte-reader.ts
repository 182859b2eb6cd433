// Decodes LevelDB's number formats from possibly corrupt bytes. Reading past the end throws a LabError.
import { decodeUint8Array } from 'uint8-varint';
import type { LabError } from '#base/lab-error.ts';
import { corruptionError } from './corruption';

export class ByteReader {
  offset: number;

  /** `what` names the data in error messages. */
  constructor(
    private readonly bytes: Uint8Array,
    private readonly what: string,
    start = 0,
    private readonly end = bytes.length,
  ) {
    this.offset = start;
  }

  get remaining(): number {
    return this.end - this.offset;
  }

  byte(): number {
    if (this.remaining < 1) throw this.truncationError();
    return this.bytes[this.offset++] ?? 0;
  }

  fixed16(): number {
    return this.byte() | (this.byte() << 8);
  }

  fixed32(): number {
    return (this.fixed16() | (this.fixed16() << 16)) >>> 0;
  }

  fixed64(): number {
    const low = this.fixed32();
    return this.requireSafeInteger(low + this.fixed32() * 2 ** 32);
  }

  varint(): number {
    const short = this.bytes[this.offset] ?? 0x80;
    if (short < 0x80 && this.remaining > 0) {
      this.offset++;
      return short;
    }
    let length = 1;
    while (length < 9 && ((this.bytes[this.offset + length - 1] ?? 0) & 0x80) !== 0) length++;
    if (length > this.remaining || length > 8) throw this.truncationError();
    const value = decodeUint8Array(this.bytes, this.offset);
    this.offset += length;
    return this.requireSafeInteger(value);
  }

  /** Reads `length` bytes as a view, without copying them. */
  raw(length: number): Uint8Array {
    if (length > this.remaining) throw this.truncationError();
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  skip(length: number): void {
    if (length > this.remaining) throw this.truncationError();
    this.offset += length;
  }

  lengthPrefixed(): Uint8Array {
    return this.raw(this.varint());
  }

  truncationError(): LabError {
    return corruptionError(this.what, 'read-past-end', this.offset);
  }

  private requireSafeInteger(value: number): number {
    if (!Number.isSafeInteger(value)) throw this.truncationError();
    return value;
  }
}
