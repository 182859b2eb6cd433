// Searches and lists the entries of a block (leveldb table/block.cc). Lengths are validated even though the checksum
// matched, so a malformed block throws instead of yielding entries.
import { ByteReader } from '../format/byte-reader';
import { TYPE_VALUE } from '../format/constants';
import { corruptionError } from '../format/corruption';
import { compareInternalKeyAt, sameUserKeyAt, typeAt } from '../format/internal-key';

export interface BlockEntry {
  readonly key: Uint8Array;
  /** The entry's value, as a view into the block. */
  readonly value: Uint8Array;
}

/** Searches rebuild prefix-compressed keys in this shared buffer, to avoid one allocation per key. */
let keyScratch = new Uint8Array(256);

export class BlockReader {
  private readonly restarts: number[] = [];
  private readonly entriesEnd: number;

  /** `what` names the block in error messages. */
  constructor(
    private readonly bytes: Uint8Array,
    private readonly what: string,
  ) {
    const count = bytes.length < 4 ? 0 : new ByteReader(bytes, what, bytes.length - 4).fixed32();
    this.entriesEnd = bytes.length - 4 * (count + 1);
    if (count < 1 || this.entriesEnd < 0) throw corruptionError(what, 'restart-points');
    const reader = new ByteReader(bytes, what, this.entriesEnd);
    for (let i = 0; i < count; i++) {
      const restart = reader.fixed32();
      if (restart > this.entriesEnd) throw reader.truncationError();
      this.restarts.push(restart);
    }
  }

  get sizeBytes(): number {
    return this.bytes.length;
  }

  /** Returns the first key and the key at the last restart point. Throws a LabError if the block is empty. */
  firstAndLastRestartKeys(): { first: Uint8Array; lastRestart: Uint8Array } {
    const first = this.readEntry(this.readerAt(0));
    const last = this.readEntry(this.readerAt(this.restarts.length - 1));
    if (!first || !last) throw corruptionError(this.what, 'block-empty');
    return { first: first.key, lastRestart: last.key };
  }

  /**
   * Finds the newest version of `key`'s user key at or below `key`'s sequence number. The returned `value` is a copy,
   * or undefined for a tombstone. REQUIRES: `key` and the block's keys are internal keys.
   */
  findVersion(key: Uint8Array): { value: Uint8Array | undefined } | undefined {
    const reader = this.readerAt(this.findRestartPoint(key));
    let length = 0;
    while (reader.remaining > 0) {
      const shared = reader.varint();
      const unshared = reader.varint();
      const valueLength = reader.varint();
      if (shared > length) throw reader.truncationError();
      const start = reader.offset;
      reader.skip(unshared);
      length = shared + unshared;
      if (length > keyScratch.length) {
        const larger = new Uint8Array(2 * length);
        larger.set(keyScratch);
        keyScratch = larger;
      }
      for (let i = 0; i < unshared; i++) keyScratch[shared + i] = this.bytes[start + i] as number;
      if (compareInternalKeyAt(keyScratch, 0, length, key) >= 0) {
        if (!sameUserKeyAt(keyScratch, length, key)) return undefined;
        const valueStart = reader.offset;
        reader.skip(valueLength);
        const isValue = typeAt(keyScratch, length) === TYPE_VALUE;
        return { value: isValue ? this.bytes.slice(valueStart, reader.offset) : undefined };
      }
      reader.skip(valueLength);
    }
    return undefined;
  }

  entries(): BlockEntry[] {
    const entries: BlockEntry[] = [];
    const reader = this.readerAt(0);
    for (let entry = this.readEntry(reader); entry; entry = this.readEntry(reader, entry.key)) entries.push(entry);
    return entries;
  }

  private readerAt(restart: number): ByteReader {
    return new ByteReader(this.bytes, this.what, this.restarts[restart], this.entriesEnd);
  }

  // Decodes the next entry. `before` is the previous key, which supplies the shared prefix.
  private readEntry(reader: ByteReader, before?: Uint8Array): BlockEntry | undefined {
    if (reader.remaining <= 0) return undefined;
    const shared = reader.varint();
    const unshared = reader.varint();
    const valueLength = reader.varint();
    if (shared > (before?.length ?? 0)) throw reader.truncationError();
    const rest = reader.raw(unshared);
    const key = new Uint8Array(shared + unshared);
    // Copy in a loop: keys are short, so this is faster than creating subarrays.
    for (let i = 0; before && i < shared; i++) key[i] = before[i] ?? 0;
    for (let i = 0; i < unshared; i++) key[shared + i] = rest[i] ?? 0;
    return { key, value: reader.raw(valueLength) };
  }

  // Returns the last restart point whose key is below `key`, or the first restart point if there is none.
  private findRestartPoint(key: Uint8Array): number {
    let low = 0;
    let high = this.restarts.length - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (this.isRestartBelow(middle, key)) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  private isRestartBelow(restart: number, key: Uint8Array): boolean {
    const reader = this.readerAt(restart);
    if (reader.remaining <= 0) return false;
    // A key at a restart point has no shared prefix, so it can be compared in place.
    if (reader.varint() > 0) throw reader.truncationError();
    const length = reader.varint();
    reader.varint();
    const start = reader.offset;
    reader.skip(length);
    return compareInternalKeyAt(this.bytes, start, length, key) < 0;
  }
}
