// A growable buffer that writes LevelDB's number formats (util/coding.h): little-endian integers and varints.
import { encodeUint8Array, encodingLength } from 'uint8-varint';
import { isAscii, utf8, utf8Into, utf8Length } from './bytes';

/** Up to this length, a loop copies faster than `set` or a TextEncoder. */
const SHORT_BYTES = 32;
/** When the writer is emptied for reuse, a buffer larger than this is released to free memory. */
const MAX_KEPT_BYTES = 512 * 1024;

export class ByteWriter {
  private bytes: Uint8Array;
  private used = 0;

  constructor(capacityBytes = 64) {
    this.bytes = new Uint8Array(capacityBytes);
  }

  get length(): number {
    return this.used;
  }

  /** Empties the writer and reuses its buffer unless it is large. REQUIRES: no view of the buffer is in use. */
  restart(): this {
    this.used = 0;
    if (this.bytes.length > MAX_KEPT_BYTES) this.bytes = new Uint8Array(64);
    return this;
  }

  byte(value: number): this {
    this.reserve(1);
    this.bytes[this.used++] = value;
    return this;
  }

  fixed16(value: number): this {
    return this.byte(value & 0xff).byte((value >>> 8) & 0xff);
  }

  fixed32(value: number): this {
    this.reserve(4);
    this.bytes[this.used++] = value;
    this.bytes[this.used++] = value >>> 8;
    this.bytes[this.used++] = value >>> 16;
    this.bytes[this.used++] = value >>> 24;
    return this;
  }

  /** Writes 8 little-endian bytes. REQUIRES: a whole number up to 2⁵³−1. */
  fixed64(value: number): this {
    return this.fixed32(value >>> 0).fixed32(Math.floor(value / 2 ** 32));
  }

  /** Writes a varint: 7 bits per byte, lowest first. REQUIRES: a whole number up to 2⁵³−1. */
  varint(value: number): this {
    if (value < 0x80) return this.byte(value);
    const length = encodingLength(value);
    this.reserve(length);
    encodeUint8Array(value, this.bytes, this.used);
    this.used += length;
    return this;
  }

  raw(value: Uint8Array): this {
    if (value.length <= SHORT_BYTES) return this.rawRange(value, 0, value.length);
    this.reserve(value.length);
    this.bytes.set(value, this.used);
    this.used += value.length;
    return this;
  }

  /** Copies `value[start, end)` byte by byte. For short ranges this is cheaper than creating a subarray. */
  rawRange(value: Uint8Array, start: number, end: number): this {
    this.reserve(end - start);
    for (let i = start; i < end; i++) this.bytes[this.used++] = value[i] as number;
    return this;
  }

  /** Writes the length as a varint, then the bytes. */
  lengthPrefixed(value: Uint8Array): this {
    return this.varint(value.length).raw(value);
  }

  /** Writes the text's UTF-8 length as a varint, then its bytes. */
  text(text: string): this {
    return this.varint(utf8Length(text)).unprefixedText(text);
  }

  unprefixedText(text: string): this {
    if (!isAscii(text)) return this.raw(utf8(text));
    this.reserve(text.length);
    if (text.length > SHORT_BYTES) this.used += utf8Into(text, this.bytes.subarray(this.used));
    else for (let i = 0; i < text.length; i++) this.bytes[this.used++] = text.charCodeAt(i);
    return this;
  }

  /** Writes the bytes that a hex string encodes. REQUIRES: an even number of digits. */
  hex(digits: string): this {
    this.reserve(digits.length / 2);
    for (let i = 0; i < digits.length; i += 2)
      this.bytes[this.used++] = 16 * hexDigitAt(digits, i) + hexDigitAt(digits, i + 1);
    return this;
  }

  /** Returns the written bytes without copying. Later writes leave them unchanged. The caller must not modify them. */
  view(): Uint8Array {
    return this.bytes.subarray(0, this.used);
  }

  /** Returns a copy of the bytes in `[start, end)`, by default all of them. */
  copyBytes(start = 0, end = this.used): Uint8Array {
    return this.bytes.slice(start, Math.min(end, this.used));
  }

  private reserve(more: number): void {
    if (this.used + more <= this.bytes.length) return;
    const larger = new Uint8Array(Math.max(this.used + more, 2 * this.bytes.length));
    larger.set(this.view());
    this.bytes = larger;
  }
}

// The low four bits of a character code are 0–9 for the digits and 1–6 for a–f and A–F, so letters need 9 added.
const hexDigitAt = (hex: string, index: number): number => {
  const code = hex.charCodeAt(index);
  return (code & 0xf) + (code > 0x39 ? 9 : 0);
};
